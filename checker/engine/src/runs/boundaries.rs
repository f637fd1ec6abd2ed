//! The boundary values of a declaration, near which random inputs are drawn.

pub(crate) use crate::simulation::numbers::{constants_of, number_inputs, set_number};

use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Command, Expr, Path, Root, System, constants_in, outcome_conditions};
use selvedge_spec::places::number;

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
