//! Faults in the changes of rows that the command does not address.

use super::rewrite::{GuardRewrite, rewrites};
use super::{Mutant, OutcomeRef, Variation, outcomes_of};
use selvedge_spec::ir::{Command, Effect, Lookup, MoveId, Path, RelatedChange, Root, Step, System, Target};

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

    for Variation { words, value: target } in wrong_targets(system, outcome_ref.command, &also.target) {
        let place = format!("{place}/{words}");
        mutants.push(outcome_ref.mutant("also-misplaced", &place, move |outcome| {
            outcome.also[index].target = target.clone();
        }));
    }
    mutants
}

/// The targets that select another row, or other rows.
fn wrong_targets(system: &System, command: &Command, target: &Target) -> Vec<Variation<Target>> {
    match target {
        Target::One(lookup) => lookups_by_other_inputs(system, command, lookup),
        Target::Each { entity, condition } => {
            let as_target = |GuardRewrite { words, changed, .. }| {
                Variation::new(words, Target::Each { entity: *entity, condition: changed })
            };
            rewrites(system, command.entity, Some(*entity), condition).into_iter().map(as_target).collect()
        }
    }
}

/// The lookups whose key is another input with the type of the row's identity.
fn lookups_by_other_inputs(system: &System, command: &Command, lookup: &Lookup) -> Vec<Variation<Target>> {
    let identity = system.identity(lookup.entity);
    let mut targets = Vec::new();
    for (index, input) in command.inputs.iter().enumerate() {
        let key = Path { root: Root::Input, steps: vec![Step::Input(index)] };
        if !input.optional && system.are_interchangeable(&input.ty, identity) && key != lookup.key {
            let target = Target::One(Lookup { entity: lookup.entity, key });
            targets.push(Variation::new(format!("input.{}", input.name), target));
        }
    }
    targets
}
