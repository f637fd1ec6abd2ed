//! The numbers in the inputs of a run, and the constants with which they are worth replacing.

use selvedge_spec::interpret::{Input, Value};
use selvedge_spec::ir::{Command, Outcome, System, constants_in, outcome_conditions};
use selvedge_spec::places::{ValueSort, sort_of};
use selvedge_spec::proof_scope::searched_condition;
use std::collections::BTreeSet;

/// Lists the constants of the guards, effects, rules and bounds.
pub(crate) fn constants_of(system: &System) -> Vec<Value> {
    let outcomes = || system.commands.iter().flat_map(|command| &command.outcomes);
    let rules = system.rules.iter().filter_map(searched_condition);
    let conditions: Vec<_> = outcomes().flat_map(outcome_conditions).chain(rules).collect();
    let values: Vec<_> = outcomes().filter(|outcome| !outcome.is_rejection()).flat_map(Outcome::sources).collect();
    // A bound has a list of values for each input of each command. `None` in that list stands for an absent input.
    let value_lists = system.bounds.iter().flat_map(|bound| &bound.inputs).flatten();
    let of_bounds = value_lists.flatten().filter_map(Option::as_ref);

    let constants: BTreeSet<_> = constants_in(&conditions, &values).iter().chain(of_bounds).map(Value::from).collect();
    constants.into_iter().collect()
}

/// Lists the inputs of a command that are numbers, but not its key.
pub(crate) fn number_inputs<'i>(command: &Command, input: &'i Input) -> impl Iterator<Item = (usize, i128)> + use<'i> {
    let key = command.key_input;
    let others = input.0.iter().enumerate().filter(move |(index, _)| *index != key);
    others.filter_map(|(index, value)| if let Some(Value::Int(number)) = value { Some((index, *number)) } else { None })
}

/// Stores a number in an integer input, clamped to the range of its type. An input with a tenant is left unchanged,
/// because the server puts the same tenant into all inputs of a command.
pub(crate) fn set_number(system: &System, command: &Command, input: &mut Input, index: usize, number: i128) {
    if let (ValueSort::Int, (low, high)) = sort_of(system, &command.inputs[index].ty)
        && !system.contains_tenant(&command.inputs[index].ty)
    {
        input.0[index] = Some(ValueSort::Int.value(number.clamp(low, high)));
    }
}
