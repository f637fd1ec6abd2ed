//! Faults in guards: negated, weakened, strengthened, or with another comparison.

use super::rewrite::{GuardRewrite, rewrites};
use super::{Mutant, OutcomeRef, outcomes_of};
use selvedge_spec::ir::System;

/// Every fault of this family.
pub(super) fn mutants(system: &System) -> Vec<Mutant> {
    outcomes_of(system).flat_map(|outcome_ref| guard_mutants(system, &outcome_ref)).collect()
}

fn guard_mutants(system: &System, outcome_ref: &OutcomeRef<'_>) -> Vec<Mutant> {
    let Some(guard) = &outcome_ref.outcome.guard else { return Vec::new() };
    let name = outcome_ref.name();
    let mut mutants = vec![outcome_ref.mutant("guard-always", &name, |outcome| outcome.guard = None)];
    for GuardRewrite { operator, words, changed } in rewrites(system, outcome_ref.command.entity, None, guard) {
        let place = if words.is_empty() { name.clone() } else { format!("{name}/{words}") };
        mutants.push(outcome_ref.mutant(operator, &place, move |outcome| outcome.guard = Some(changed.clone())));
    }
    mutants
}
