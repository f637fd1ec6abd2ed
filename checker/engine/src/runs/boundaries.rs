//! The boundary values of a declaration, near which random inputs are drawn.

use selvedge_spec::internal::{constants_in, outcome_conditions, searched_condition};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Expr, Outcome, Path, Root, System};
use std::collections::BTreeSet;

/// Lists the constants of the guards, effects, rules and bounds.
pub(super) fn constants_of(system: &System) -> Vec<Value> {
    let outcomes = || system.commands.iter().flat_map(|command| &command.outcomes);
    let rules = system.rules.iter().filter_map(searched_condition);
    let conditions: Vec<_> = outcomes().flat_map(outcome_conditions).chain(rules).collect();
    let values: Vec<_> = outcomes().filter(|outcome| !outcome.is_rejection()).flat_map(Outcome::sources).collect();
    let bounded = system.bounds.iter().flat_map(|bound| bound.inputs.iter().flatten().flatten().flatten());

    let constants: BTreeSet<_> = constants_in(&conditions, &values).iter().chain(bounded).map(Value::from).collect();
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
