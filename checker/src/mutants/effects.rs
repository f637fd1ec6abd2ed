//! Faults in the fields that an outcome writes: not set, not cleared, or set from a wrong value.

use super::sources::{Destination, wrong_values};
use super::{Mutant, OutcomeRef, Variation, outcomes_of};
use selvedge_spec::ir::System;

/// Every fault of this family.
pub(super) fn mutants(system: &System) -> Vec<Mutant> {
    outcomes_of(system).flat_map(|outcome_ref| write_mutants(system, &outcome_ref)).collect()
}

fn write_mutants(system: &System, outcome_ref: &OutcomeRef<'_>) -> Vec<Mutant> {
    let entity = system.entity(outcome_ref.command.entity);
    let mut mutants = Vec::new();
    for (index, set) in outcome_ref.outcome.sets.iter().enumerate() {
        let field = entity.field(set.field);
        let place = format!("{}/{}", outcome_ref.name(), field.name);
        mutants.push(outcome_ref.mutant("set-dropped", &place, move |outcome| {
            outcome.sets.remove(index);
        }));
        for Variation { words, value: source } in
            wrong_values(system, outcome_ref, &set.value, &Destination::from(field))
        {
            let place = format!("{place}{words}");
            mutants.push(
                outcome_ref.mutant("set-source", &place, move |outcome| outcome.sets[index].value = source.clone()),
            );
        }
    }
    for (index, field) in outcome_ref.outcome.clears.iter().enumerate() {
        let place = format!("{}/{}", outcome_ref.name(), entity.field(*field).name);
        mutants.push(outcome_ref.mutant("clear-dropped", &place, move |outcome| {
            outcome.clears.remove(index);
        }));
    }
    mutants
}
