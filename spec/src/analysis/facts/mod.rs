//! Abstract interpretation: facts about the fields of a row in each state.
//!
//! The analysis starts without any row. Each outcome that can answer in a state takes the facts of that state, refines
//! them by its guard, applies its effects, and joins the result into the target state, until a fixpoint is reached.
//! [`super::exhaustiveness`] decides exactly which outcomes can answer; [`refine`] approximates the facts that a guard
//! establishes.
//!
//! An optional field does not count as present because an `also` sets it. That fact would make decoders
//! refuse rows that were stored without the field.

mod answers;
mod first_rows;
mod old_rows;
mod refine;
mod transfer;

use super::exhaustiveness::{CaseAnalysis, GuardReads};
use super::scope::GlobalScope;
use crate::ast::Context;
use crate::ir::{
    Command, CommandId, Effect, EntityId, Fact, Facts, Field, FieldId, Known, Presence, RelatedChange, StateId, System,
};
use crate::storage::record_fields;
pub(super) use first_rows::assume_first_rows;
pub(super) use old_rows::ABSENT_IN_OLD_ROWS;
use refine::AbstractState;
pub(super) use refine::path_field;
use std::collections::BTreeSet;

/// Derives facts and possible outcomes for every entity, and reports outcomes that are missing, shadowed or misplaced.
/// `sound` tells which commands were resolved completely. Entities with other commands get no facts.
pub(super) fn analyse(
    context: &Context,
    system: &mut System,
    sound: &[bool],
    by_entity: &[Vec<CommandId>],
    scope: &GlobalScope<'_>,
) {
    // The guards do not change during the analysis.
    let commands = system.commands.clone();
    let reads: Vec<GuardReads<'_>> = commands.iter().map(GuardReads::new).collect();
    let also = related_changes_by_entity(&commands, system.entities.len());
    for (index, commands) in by_entity.iter().enumerate() {
        let entity = EntityId(index);
        let others = also[index].iter().map(|(command, _)| command);
        // An entity without states has been reported already. Its rows cannot be created.
        let has_states = !system.entity(entity).states.is_empty();
        if has_states && commands.iter().chain(others).all(|id| sound[id.0]) {
            let lacking = old_rows::lacking_fields(context, system.entity(entity));
            run_to_fixpoint(system, entity, commands, &also[index], &reads, &lacking);
        } else {
            let top = Facts { fields: system.entity(entity).fields.iter().map(unknown).collect() };
            let states = system.entity(entity).states.len();
            system.entities[index].facts = vec![Some(top); states];
        }
        let before = scope.problems();
        for id in commands.iter().filter(|id| sound[id.0]) {
            let answers = answers::answering_outcomes(system, *id, &reads[id.0], scope);
            system.commands[id.0].answers = answers;
        }
        if scope.problems() > before {
            scope.mark_incomplete(&system.entities[index].name);
        }
    }
}

/// The facts that follow from the declaration of a field alone.
pub(super) fn unknown(field: &Field) -> Fact {
    Fact { presence: if field.optional { Presence::Either } else { Presence::Present }, value: Known::Any }
}

fn absent() -> Fact {
    Fact { presence: Presence::Absent, value: Known::Any }
}

/// The changes that commands on other rows make to each entity, with the command.
fn related_changes_by_entity(commands: &[Command], entities: usize) -> Vec<Vec<(CommandId, &RelatedChange)>> {
    let mut by_entity = vec![Vec::new(); entities];
    for (index, command) in commands.iter().enumerate() {
        for also in command.outcomes.iter().flat_map(|outcome| &outcome.also) {
            by_entity[also.entity().0].push((CommandId(index), also));
        }
    }
    by_entity
}

/// Applies all outcomes until the facts no longer change. Only states whose facts have changed are processed again.
fn run_to_fixpoint(
    system: &mut System,
    entity: EntityId,
    commands: &[CommandId],
    also: &[(CommandId, &RelatedChange)],
    reads: &[GuardReads<'_>],
    lacking: &[FieldId],
) {
    // Rows exist where there are facts already, and nowhere else.
    let first = system.entity(entity);
    let mut changed: BTreeSet<StateId> = first.state_ids().filter(|state| first.facts[state.0].is_some()).collect();
    let mut next = Some(None);
    while let Some(place) = next {
        let own = commands.iter().flat_map(|id| successors(system, *id, &reads[id.0], place));
        let others = also.iter().filter_map(|(id, also)| transfer::related_change(system, *id, also, place));
        for (target, facts) in own.chain(others).collect::<Vec<_>>() {
            let mut facts = old_rows::without_presence(facts, lacking);
            forget_composites(system, &system.entity(entity).fields, &mut facts.fields);
            if transfer::join_into(&mut system.entities[entity.0].facts[target.0], facts) {
                changed.insert(target);
            }
        }
        next = changed.pop_first().map(Some);
    }
}

/// Forgets what is known inside arrays and enums with data, because no decoder or schema checks it.
fn forget_composites(system: &System, fields: &[Field], facts: &mut [Fact]) {
    for (field, fact) in fields.iter().zip(facts) {
        match &mut fact.value {
            value if system.is_composite(&field.ty) => *value = Known::Any,
            Known::Record(inner) => forget_composites(system, record_fields(system, &field.ty), inner),
            Known::Any | Known::Bool(_) | Known::Int(_) | Known::Enum(_) => {}
        }
    }
}

/// The facts that the outcomes of a command produce from one state, with their target states.
fn successors(system: &System, id: CommandId, reads: &GuardReads<'_>, place: Option<StateId>) -> Vec<(StateId, Facts)> {
    let command = system.command(id);
    let entity = system.entity(command.entity);
    let Ok(found) = CaseAnalysis::new(system, command, reads, place).evaluate() else { return Vec::new() };
    let mut carried = Vec::new();
    // The facts if none of the outcomes so far answered.
    let mut rest = Some(AbstractState::new(system, command, place));
    for id in reads.candidates(place) {
        let Some(before) = rest else { break };
        let outcome = command.outcome(id);
        let target = match outcome.effect {
            Effect::Create(initial) => Some(initial),
            Effect::Move(id) => Some(entity.move_(id).to),
            Effect::Update => place,
            _ => None,
        };
        if let (Some(target), Ok(_)) = (target, found.outcomes.binary_search(&id)) {
            let env = match &outcome.guard {
                Some(guard) => before.clone().refine(guard, true),
                None => Some(before.clone()),
            };
            carried.extend(env.map(|env| (target, transfer::facts_after(system, command, id, &env))));
        }
        rest = outcome.guard.as_ref().and_then(|guard| before.refine(guard, false));
    }
    carried
}
