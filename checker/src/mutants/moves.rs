//! Faults in moves, and in the effect of an outcome on the row as a whole.
//!
//! A *mutant* is the system with one fault. Its name has the kind of fault and a `place`. For example,
//! `move-retargeted:Order.pay/Open` lets the move `pay` end in `Open`. Most faults edit the declaration, but
//! `Mutant::planted` puts one into the interpreter.

use super::fault::InterpreterFault;
use super::{Mutant, OutcomeRef, outcomes_of};
use selvedge_spec::ir::{Change, Effect, Entity, EntityId, Move, MoveId, StateId, System};
use std::collections::BTreeSet;

/// Every fault of this family.
pub(super) fn mutants(system: &System) -> Vec<Mutant> {
    let mut mutants = Vec::new();
    for (index, entity) in system.entities.iter().enumerate() {
        if needs_initial_mutants(system, EntityId(index)) {
            mutants.extend(initial_mutants(index, entity));
        }
        for (move_index, mv) in entity.moves.iter().enumerate() {
            mutants.extend(move_mutants(index, entity, move_index, mv));
        }
    }
    for outcome_ref in outcomes_of(system) {
        mutants.extend(effect_mutants(system.entity(outcome_ref.command.entity), &outcome_ref));
    }
    mutants
}

/// Returns false if the entity is only ever created in a named state. `effect_mutants` changes that state instead.
fn needs_initial_mutants(system: &System, id: EntityId) -> bool {
    let is_only_initial = |state| system.entity(id).is_only_initial(state);
    let uses_initial =
        |change: Change<'_>| change.entity == id && change.effect.created_state().is_some_and(is_only_initial);
    !system.creates_rows(id) || system.changes().any(uses_initial)
}

fn initial_mutants(index: usize, entity: &Entity) -> impl Iterator<Item = Mutant> + '_ {
    entity.state_ids().filter(|state| *state != entity.initial[0]).map(move |state| {
        let place = format!("{}/{}", entity.name, entity.state(state).name);
        Mutant::declared("initial-changed", &place, move |system| replace_initial(system, EntityId(index), state))
    })
}

/// Replaces the first initial state of an entity, also in each plain `create`.
fn replace_initial(system: &mut System, id: EntityId, state: StateId) {
    let entity = &mut system.entities[id.0];
    let declared = std::mem::replace(&mut entity.initial[0], state);
    if entity.initial.len() > 1 {
        return;
    }

    let redirect = |entity: EntityId, effect: &mut Effect| {
        if entity == id && effect.created_state() == Some(declared) {
            *effect = Effect::Create(state);
        }
    };
    for command in &mut system.commands {
        for outcome in &mut command.outcomes {
            redirect(command.entity, &mut outcome.effect);
            for also in &mut outcome.also {
                redirect(also.entity(), &mut also.effect);
            }
        }
    }
}

fn move_mutants(entity_index: usize, entity: &Entity, move_index: usize, mv: &Move) -> Vec<Mutant> {
    let with_ends = |operator, place: &str, to: StateId, from: BTreeSet<StateId>| {
        Mutant::declared(operator, place, move |system| {
            let mv = &mut system.entities[entity_index].moves[move_index];
            mv.to = to;
            mv.from.clone_from(&from);
        })
    };

    let name = format!("{}.{}", entity.name, mv.name);
    let mut mutants = Vec::new();
    for state in entity.state_ids().filter(|state| *state != mv.to) {
        let place = format!("{name}/{}", entity.state(state).name);
        mutants.push(with_ends("move-retargeted", &place, state, mv.from.clone()));
    }
    if let Some(first) = mv.from.iter().find(|state| **state != mv.to) {
        mutants.push(with_ends("move-reversed", &name, *first, BTreeSet::from([mv.to])));
    }
    if mv.from.len() > 1 {
        for state in &mv.from {
            let place = format!("{name}/{}", entity.state(*state).name);
            let fewer = mv.from.iter().copied().filter(|other| other != state).collect();
            mutants.push(with_ends("move-source-dropped", &place, mv.to, fewer));
        }
    }
    mutants
}

fn effect_mutants(entity: &Entity, outcome_ref: &OutcomeRef<'_>) -> Vec<Mutant> {
    let name = outcome_ref.name();
    let effect_dropped = || outcome_ref.mutant("effect-dropped", &name, |outcome| outcome.effect = Effect::Keep);
    match &outcome_ref.outcome.effect {
        Effect::Create(declared) if !entity.is_only_initial(*declared) => {
            let others = entity.state_ids().filter(|state| state != declared).map(|state| {
                let place = format!("{name}/{}", entity.state(state).name);
                outcome_ref.mutant("initial-changed", &place, move |outcome| outcome.effect = Effect::Create(state))
            });
            others.chain([effect_dropped()]).collect()
        }
        Effect::Create(_) | Effect::Update | Effect::Delete => vec![effect_dropped()],
        // Without a row there is nothing to delete.
        Effect::Keep | Effect::Reject { .. } if outcome_ref.is_absent_only() => Vec::new(),
        Effect::Keep => vec![outcome_ref.mutant("keep-deletes", &name, |outcome| outcome.effect = Effect::Delete)],
        Effect::Move(id) => {
            let mut mutants = exchanged(entity, outcome_ref, *id);
            let mv = entity.move_(*id);
            if mv.from.iter().any(|from| *from != mv.to) {
                mutants.push(Mutant::planted("state-kept", &name, InterpreterFault::StateKept(outcome_ref.id)));
            }
            mutants.push(effect_dropped());
            mutants
        }
        Effect::Reject { .. } => {
            vec![Mutant::planted("rejection-deletes", &name, InterpreterFault::RejectionDeletes(outcome_ref.id))]
        }
    }
}

/// The outcome makes another move that starts in the same states.
fn exchanged(entity: &Entity, outcome_ref: &OutcomeRef<'_>, original: MoveId) -> Vec<Mutant> {
    let from = &entity.move_(original).from;
    let others =
        entity.moves.iter().enumerate().filter(|(index, mv)| *index != original.0 && mv.from.is_superset(from));
    let mutants = others.map(|(index, mv)| {
        let place = format!("{}/{}", outcome_ref.name(), mv.name);
        outcome_ref.mutant("move-exchanged", &place, move |outcome| outcome.effect = Effect::Move(MoveId(index)))
    });
    mutants.collect()
}
