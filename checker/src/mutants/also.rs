//! Faults in the changes of rows that the command does not address.

use super::rewrite::{GuardRewrite, rewrites};
use super::{Mutant, OutcomeRef, outcomes_of};
use selvedge_spec::ir::{Effect, Lookup, MoveId, Path, RelatedChange, Root, Step, System, Target};

/// Every fault of this family.
pub(super) fn mutants(system: &System) -> Vec<Mutant> {
    let mut mutants = Vec::new();
    for outcome_ref in outcomes_of(system) {
        for (index, also) in outcome_ref.outcome.also.iter().enumerate() {
            mutants.extend(change_mutants(system, &outcome_ref, index, also));
        }
    }
    mutants
}

fn change_mutants(system: &System, outcome_ref: &OutcomeRef<'_>, index: usize, also: &RelatedChange) -> Vec<Mutant> {
    let entity = system.entity(also.entity());
    let place = format!("{}/{}", outcome_ref.name(), entity.name);
    let mut mutants = vec![outcome_ref.mutant("also-dropped", &place, move |outcome| {
        outcome.also.remove(index);
    })];

    for (number, set) in also.sets.iter().enumerate() {
        let place = format!("{place}.{}", entity.field(set.field).name);
        mutants.push(outcome_ref.mutant("set-dropped", &place, move |outcome| {
            outcome.also[index].sets.remove(number);
        }));
    }
    for (number, field) in also.clears.iter().enumerate() {
        let place = format!("{place}.{}", entity.field(*field).name);
        mutants.push(outcome_ref.mutant("clear-dropped", &place, move |outcome| {
            outcome.also[index].clears.remove(number);
        }));
    }
    for (number, emission) in also.emits.iter().enumerate() {
        let place = format!("{place}/{}", system.events[emission.event.0].name);
        mutants.push(outcome_ref.mutant("event-dropped", &place, move |outcome| {
            outcome.also[index].emits.remove(number);
        }));
    }

    if let Effect::Move(original) = also.effect {
        let from = &entity.move_(original).from;
        let others = entity.moves.iter().enumerate().filter(|(id, mv)| *id != original.0 && mv.from.is_superset(from));
        mutants.extend(others.map(|(id, mv)| {
            let place = format!("{place}/{}", mv.name);
            outcome_ref
                .mutant("move-exchanged", &place, move |outcome| outcome.also[index].effect = Effect::Move(MoveId(id)))
        }));
    }

    mutants.extend(target_mutants(system, outcome_ref, index, also, &place));
    mutants
}

/// The change affects another row, or other rows.
fn target_mutants(
    system: &System,
    outcome_ref: &OutcomeRef<'_>,
    index: usize,
    also: &RelatedChange,
    place: &str,
) -> Vec<Mutant> {
    match &also.target {
        Target::One(lookup) => other_keys(system, outcome_ref, lookup)
            .into_iter()
            .map(|(words, key)| {
                let target = Target::One(Lookup { entity: lookup.entity, key });
                let place = format!("{place}/{words}");
                outcome_ref.mutant("also-misplaced", &place, move |outcome| outcome.also[index].target = target.clone())
            })
            .collect(),
        Target::Each { entity, condition } => rewrites(system, outcome_ref.command.entity, Some(*entity), condition)
            .into_iter()
            .map(|GuardRewrite { words, changed: condition, .. }| {
                let target = Target::Each { entity: *entity, condition };
                let place = format!("{place}/{words}");
                outcome_ref.mutant("also-misplaced", &place, move |outcome| outcome.also[index].target = target.clone())
            })
            .collect(),
    }
}

/// Other inputs whose type allows them as the row's identity.
fn other_keys(system: &System, outcome_ref: &OutcomeRef<'_>, lookup: &Lookup) -> Vec<(String, Path)> {
    let identity = system.identity(lookup.entity);
    let inputs = outcome_ref.command.inputs.iter().enumerate();
    let named = inputs.map(|(index, input)| (input, Path { root: Root::Input, steps: vec![Step::Input(index)] }));
    let fits = named.filter(|(input, path)| {
        !input.optional && system.are_interchangeable(&input.ty, identity) && *path != lookup.key
    });
    fits.map(|(input, path)| (format!("input.{}", input.name), path)).collect()
}
