//! Encodes `basis`: the addressed row in the world in which its command was issued.
//!
//! That world is the one before the step, or an earlier one. So it satisfies the claims of the induction, and the row
//! has since taken only declared moves, unless it is gone. Nothing else relates the two worlds, which only adds runs.

use super::formula::{Moment, TermScope};
use super::signature::RowFunction;
use super::world::Worlds;
use super::{and, is_among, or};
use selvedge_spec::ir::{Effect, Entity, EntityId, StateId, System};
use std::collections::BTreeSet;

/// The term for `basis is gone`.
pub(super) const GONE: &str = "gone";

/// States what is known of the basis of a command, in a step to which a rule about it applies.
///
/// Each part must hold in every such step, and a missing one can only lose a proof:
///
/// 1. The row existed when the command was issued.
/// 2. It is not gone, if no outcome deletes rows of its entity.
/// 3. Unless it is gone, moves lead from its state then to its state before the step.
/// 4. An input that the sender copies from the row (`command.reads`) has the value that the field had then. This is
///    left out for records.
pub(super) fn known_basis(worlds: &mut Worlds<'_>, scope: &TermScope) -> String {
    let places = worlds.signature.places;
    let command = places.system.command(scope.roots.command);
    let entity = command.entity;
    let key = &scope.key;

    // The rule skips a command that was issued without a row.
    let mut parts = vec![worlds.read(entity, RowFunction::Exists, key, Moment::Issued)];
    if !deletes_rows(places.system, entity) {
        parts.push(format!("(not {GONE})"));
    }

    let declared = places.system.entity(entity);
    let earlier = worlds.read(entity, RowFunction::State, key, Moment::Issued);
    let current = worlds.read(entity, RowFunction::State, key, Moment::Before);
    let mut cases = vec![GONE.to_owned()];
    for state in declared.state_ids() {
        let later: Vec<_> = states_from(declared, state).iter().map(|it| it.0.to_string()).collect();
        cases.push(and(&[format!("(= {earlier} {})", state.0), is_among(&current, &later)]));
    }
    parts.push(or(&cases));

    for (input, field) in &command.reads {
        let stored = places.field(entity, *field);
        if !places.is_record(stored) {
            let (is_sent, sent) = worlds.input(places.input(scope.roots.command, *input));
            let has = worlds.read(entity, RowFunction::Has(stored), key, Moment::Issued);
            let value = worlds.read(entity, RowFunction::At(stored), key, Moment::Issued);
            parts.extend([format!("(= {is_sent} {has})"), format!("(=> {has} (= {sent} {value}))")]);
        }
    }
    and(&parts)
}

fn deletes_rows(system: &System, entity: EntityId) -> bool {
    system.commands.iter().any(|command| {
        let mut changes = command.outcomes.iter().flat_map(|outcome| outcome.changes(command.entity));
        changes.any(|change| change.entity == entity && matches!(change.effect, Effect::Delete))
    })
}

/// Lists the states to which any number of moves lead.
fn states_from(entity: &Entity, first: StateId) -> BTreeSet<StateId> {
    let mut reached = BTreeSet::new();
    let mut waiting = vec![first];
    while let Some(state) = waiting.pop() {
        if reached.insert(state) {
            waiting.extend(entity.moves.iter().filter(|it| it.from.contains(&state)).map(|it| it.to));
        }
    }
    reached
}
