//! Gives each message a slot of its own, its *home*, so that worlds do not differ by the order in which slots were filled.
//!
//! A slot has constant fields with the inputs of the message whose home it is. A message whose home is taken, or that has
//! none, takes the first free slot, and the slots without a home come first. All free slots behave alike, so homes change
//! neither the runs nor the capacity: only the number of worlds.
//!
//! Each bound chooses some inputs, and numbers the combinations of their values from the last slot backwards. With four
//! slots and one chosen input with the values `a` and `b`, slot 4 is the home of `a`, and slot 3 that of `b`. No two slots
//! may get the same combination, or a message would fill both.

use super::hidden::field;
use crate::ir::{Bound, CommandId, EntityId, Fact, Known, Limit, Literal, Presence, System, Type, TypeKind};
use crate::sort::sort;

/// The most values of an input that get homes. Homes distinguish them, and with more, symmetry reduction saves as much.
const MAX_VALUES: usize = 4;

/// A constant field of the slots, with one input of the message whose home the slot is. It is absent if the slot is no
/// home, or if the bound has not chosen that input.
pub(super) struct HomeField {
    /// The index among the inputs of the command.
    pub(super) input: usize,
    /// The index among the fields of the slot.
    pub(super) field: usize,
}

/// An input by which one bound assigns homes.
struct ChosenInput {
    input: usize,
    values: Vec<Literal>,
}

/// Adds a field to the slots of a command for each input that some bound chooses, and fills it in the first rows.
pub(super) fn add_to(system: &mut System, slots: EntityId, command: CommandId) -> Vec<HomeField> {
    let chosen_by_bound: Vec<_> = system.bounds.iter().map(|bound| choose_inputs(system, bound, command)).collect();
    let mut inputs: Vec<usize> = chosen_by_bound.iter().flatten().map(|chosen| chosen.input).collect();
    sort(&mut inputs);
    inputs.dedup();

    let entity = &mut system.entities[slots.0];
    let mut homes = Vec::new();
    for input in inputs {
        homes.push(HomeField { input, field: entity.fields.len() });
        let declared = &system.commands[command.0].inputs[input];
        entity.fields.push(field(&format!("home of {}", declared.name), declared.ty.clone(), declared.name.at));
        for facts in entity.facts.iter_mut().flatten() {
            facts.fields.push(Fact { presence: Presence::Either, value: Known::Any });
        }
    }

    for (bound, chosen) in system.bounds.iter_mut().zip(&chosen_by_bound) {
        for start in &mut bound.start {
            let slots_from_last = start.rows.iter_mut().filter(|row| row.entity == slots).rev();
            for (combination, slot) in slots_from_last.enumerate() {
                for home in &homes {
                    slot.fields.push(vec![value_in_combination(chosen, combination, home.input)]);
                }
            }
        }
    }
    homes
}

/// Chooses inputs, the key first, for as long as each combination of their values has a slot, and one is spare.
fn choose_inputs(system: &System, bound: &Bound, id: CommandId) -> Vec<ChosenInput> {
    let command = system.command(id);
    let others = (0..command.inputs.len()).filter(|input| *input != command.key_input);
    let mut slots_per_combination = bound.messages[id.0].saturating_sub(1);
    let mut chosen = Vec::new();

    for input in [command.key_input].into_iter().chain(others) {
        let values = possible_values(system, bound, id, input);
        if (2..=slots_per_combination.min(MAX_VALUES)).contains(&values.len()) {
            slots_per_combination /= values.len();
            chosen.push(ChosenInput { input, values });
        }
    }
    chosen
}

/// Lists the values of an input, if they are known without a search.
fn possible_values(system: &System, bound: &Bound, id: CommandId, input: usize) -> Vec<Literal> {
    let command = system.command(id);
    let ty = &command.inputs[input].ty;
    let listed = || bound.inputs[id.0][input].iter().flatten().cloned().collect();

    match ty {
        _ if system.is_duration(ty) || *system.underlying_type(ty) == Type::Timestamp => Vec::new(),
        _ if input == command.key_input => listed(),
        Type::Named(_) if let Some(entity) = system.entities.iter().position(|it| it.key.ty == *ty) => {
            bound.keys[entity].clone()
        }
        Type::Named(id) => match &system.type_def(*id).kind {
            TypeKind::Newtype(Type::Int, Limit::Range(range) | Limit::Duration(range)) => {
                // One value too many is enough for `choose_inputs` to skip the input.
                let numbers = (range.low..=range.high).take(MAX_VALUES + 1);
                numbers.map(|number| Literal::Newtype(*id, Box::new(Literal::Int(number)))).collect()
            }
            TypeKind::Enum(_) | TypeKind::Newtype(Type::Int | Type::String, _) => listed(),
            TypeKind::Newtype(..) | TypeKind::Record(_) | TypeKind::External(_) => Vec::new(),
        },
        Type::Bool | Type::Int | Type::String | Type::Ref(_) => listed(),
        Type::Timestamp | Type::Json | Type::List(_) | Type::Set(_) => Vec::new(),
    }
}

/// Returns the value of an input in a combination; `None` if the input is not chosen, or there are fewer combinations.
///
/// `combination` is a mixed-radix number with one digit for each chosen input, the least significant first.
fn value_in_combination(chosen: &[ChosenInput], combination: usize, input: usize) -> Option<Literal> {
    let mut value = None;
    let mut higher_digits = combination;
    for digit in chosen {
        let radix = digit.values.len();
        if digit.input == input {
            value = Some(digit.values[higher_digits % radix].clone());
        }
        higher_digits /= radix;
    }
    if higher_digits == 0 { value } else { None }
}
