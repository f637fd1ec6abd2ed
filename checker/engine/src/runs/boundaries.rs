//! The boundary values of a declaration, near which random inputs are drawn.

use selvedge_spec::interpret::{Input, Value};
use selvedge_spec::ir::{Command, Expr, Outcome, Path, Root, System, constants_in, outcome_conditions};
use selvedge_spec::places::{ValueSort, number, sort_of};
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

/// Returns true if a condition names a row by a computed number, so that the ends of the key's range matter.
pub(super) fn computes_keys(system: &System) -> bool {
    let mut is_found = false;
    let mut visit = |path: &Path| {
        is_found |=
            matches!(&path.root, Root::Key(_, key) if key.contains(|part| matches!(part, Expr::Arithmetic(..))));
    };
    let outcomes = system.commands.iter().flat_map(|command| &command.outcomes);
    outcomes.flat_map(outcome_conditions).for_each(|condition| condition.visit_paths(&mut visit));
    is_found
}

/// Lists, for each command, the numbers in its guards.
pub(super) fn numbers_in_guards(system: &System) -> Vec<Vec<i128>> {
    let numbers = |command: &Command| {
        let guards: Vec<_> = command.outcomes.iter().filter_map(|outcome| outcome.guard.as_ref()).collect();
        let constants = constants_in(&guards, &[]);
        let values = constants.iter().map(Value::from).filter(|value| matches!(value, Value::Int(_)));
        values.filter_map(|value| number(&value)).collect()
    };
    system.commands.iter().map(numbers).collect()
}

/// Lists the inputs of a command that are numbers, but not its key.
pub(super) fn number_inputs<'i>(command: &Command, input: &'i Input) -> impl Iterator<Item = (usize, i64)> + use<'i> {
    let key = command.key_input;
    let others = input.0.iter().enumerate().filter(move |(index, _)| *index != key);
    others.filter_map(|(index, value)| if let Some(Value::Int(number)) = value { Some((index, *number)) } else { None })
}

/// Stores a number in an integer input, clamped to the range of its type. An input with a tenant is left unchanged,
/// because the server puts the same tenant into all inputs of a command.
pub(super) fn set_number(system: &System, command: &Command, input: &mut Input, index: usize, number: i128) {
    if let (ValueSort::Int, (low, high)) = sort_of(system, &command.inputs[index].ty)
        && !system.contains_tenant(&command.inputs[index].ty)
    {
        input.0[index] = Some(ValueSort::Int.value(number.clamp(low, high)));
    }
}
