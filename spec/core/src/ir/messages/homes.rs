//! Gives each message a slot of its own, its *home*, so that worlds do not differ by the order in which slots were filled.
//!
//! A slot has constant fields with the inputs of the message whose home it is. A message whose home is taken, or that has
//! none, takes the first free slot, and the slots without a home come first. All free slots behave alike, so homes change
//! neither the runs nor the room: only the number of worlds.

use super::hidden::field;
use crate::internal::sort;
use crate::ir::{Bound, CommandId, EntityId, Fact, Known, Literal, Presence, System, Type, TypeKind};

/// The most values of an input that get homes. Homes tell them apart, and with more, symmetry reduction saves as much.
const MOST_VALUES: usize = 4;

/// Adds the fields for homes to the slots of a command. Returns each with the index of its input, which comes first.
pub(super) fn add_to(system: &mut System, slots: EntityId, command: CommandId) -> Vec<(usize, usize)> {
    let chosen: Vec<_> = system.bounds.iter().map(|bound| choose_inputs(system, bound, command)).collect();
    let mut inputs: Vec<usize> = chosen.iter().flatten().map(|(input, _)| *input).collect();
    sort(&mut inputs);
    inputs.dedup();

    let entity = &mut system.entities[slots.0];
    let homes: Vec<_> = inputs.into_iter().zip(entity.fields.len()..).collect();
    for (input, _) in &homes {
        let input = &system.commands[command.0].inputs[*input];
        entity.fields.push(field(&format!("home of {}", input.name), input.ty.clone(), input.name.at));
        for facts in entity.facts.iter_mut().flatten() {
            facts.fields.push(Fact { presence: Presence::Either, value: Known::Any });
        }
    }

    for (bound, chosen) in system.bounds.iter_mut().zip(&chosen) {
        for start in &mut bound.start {
            for (number, slot) in start.rows.iter_mut().filter(|row| row.entity == slots).rev().enumerate() {
                slot.fields.extend(homes.iter().map(|(input, _)| vec![value_in_combination(chosen, number, *input)]));
            }
        }
    }
    homes
}

/// Chooses inputs, the key first, for as long as each combination of their values has a slot, and one is spare.
fn choose_inputs(system: &System, bound: &Bound, id: CommandId) -> Vec<(usize, Vec<Literal>)> {
    let command = system.command(id);
    let others = (0..command.inputs.len()).filter(|input| *input != command.key_input);
    let mut room = bound.messages[id.0].saturating_sub(1);
    let mut chosen = Vec::new();

    for input in [command.key_input].into_iter().chain(others) {
        let values = possible_values(system, bound, id, input);
        if (2..=room.min(MOST_VALUES)).contains(&values.len()) {
            room /= values.len();
            chosen.push((input, values));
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
            TypeKind::Newtype(Type::Int, Some(range)) => {
                let numbers = (range.low..=range.high).take(MOST_VALUES + 1);
                numbers.map(|number| Literal::Newtype(*id, Box::new(Literal::Int(number)))).collect()
            }
            TypeKind::Enum(_) | TypeKind::Newtype(Type::Int | Type::String, _) => listed(),
            TypeKind::Newtype(..) | TypeKind::Record(_) | TypeKind::External(_) => Vec::new(),
        },
        Type::Bool | Type::Int | Type::String | Type::Ref(_) => listed(),
        Type::Timestamp | Type::Json | Type::List(_) | Type::Set(_) => Vec::new(),
    }
}

/// Returns the value of an input in the combination with this number, if there are so many and it is among the chosen.
fn value_in_combination(chosen: &[(usize, Vec<Literal>)], mut number: usize, input: usize) -> Option<Literal> {
    let mut value = None;
    for (own, values) in chosen {
        if *own == input {
            value = Some(values[number % values.len()].clone());
        }
        number /= values.len();
    }
    value.filter(|_| number == 0)
}
