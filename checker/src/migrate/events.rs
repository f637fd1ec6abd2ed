//! Lets the commands of both versions share the events of the new one, so that each can receive the messages of the
//! other.
//!
//! The [`Union`] of both versions has no events. Each of its commands keeps the `EventId`s of its own version, although
//! its types and fields have the ids of the union. A *message* is an emitted event from which some command comes.

use super::renumber::Renumber;
use super::union::Union;
use selvedge_spec::ir::{Command, Emission, EventId, Field, Outcome, Target, TypeKind};
use std::collections::BTreeSet;

/// Returns the old command at an index of the union, with the ids of the new version's events. Fails with the reason if
/// one of its messages has no equal there.
pub(super) fn with_new_events(union: &Union<'_>, old_command: usize) -> Result<Command, String> {
    let mut command = union.system.commands[old_command].clone();
    if let Some(event) = command.from.as_mut().and_then(|from| from.event.as_mut()) {
        *event = new_event(union, *event)?;
    }

    for outcome in &mut command.outcomes {
        outcome.emits = as_new_messages(union, outcome.emits.iter())?;
        for also in &mut outcome.also {
            also.emits = as_new_messages(union, also.emits.iter())?;
        }
    }
    Ok(command)
}

/// Returns true if an outcome emits each message at most once. The engine relies on that, and the analysis ensures it
/// only for the commands of the same version.
///
/// The outcome must have the ids of new events: it is one of a new command, or comes from [`with_new_events`].
pub(super) fn has_single_messages(union: &Union<'_>, outcome: &Outcome) -> bool {
    let is_message = |emission: &&Emission| union.sends_command(&union.new.events[emission.event.0].name);
    let for_each_row = outcome.also.iter().filter(|also| matches!(also.target, Target::Each { .. }));
    // An `also each` emits once for every row that it selects.
    if for_each_row.flat_map(|also| &also.emits).any(|emission| is_message(&emission)) {
        return false;
    }

    let mut emitted = BTreeSet::new();
    outcome.emissions().filter(is_message).all(|emission| emitted.insert(emission.event.0))
}

/// Keeps the old emissions that send a command in either version, with the ids of the new events.
fn as_new_messages<'e>(
    union: &Union<'_>,
    emissions: impl Iterator<Item = &'e Emission>,
) -> Result<Vec<Emission>, String> {
    let mut kept = Vec::new();
    for emission in emissions {
        if union.sends_command(&union.old.events[emission.event.0].name) {
            kept.push(Emission { event: new_event(union, emission.event)?, ..emission.clone() });
        }
    }
    Ok(kept)
}

/// Finds the new event whose fields have the positions and the values of an old one's.
fn new_event(union: &Union<'_>, old_event: EventId) -> Result<EventId, String> {
    let old = &union.old.events[old_event.0];
    let found = union.new.events.iter().position(|new| {
        new.name.text == old.name.text
            && new.fields.len() == old.fields.len()
            && old.fields.iter().zip(&new.fields).all(|(old, new)| is_same_field(union, old, new))
    });
    found.map(EventId).ok_or_else(|| format!("the fields of `{}` may differ between the versions", old.name))
}

/// Returns true if the fields of an old and a new event have the same name on the wire, and the same values.
fn is_same_field(union: &Union<'_>, old: &Field, new: &Field) -> bool {
    let system = &union.system;
    let old_type = Renumber::new(union).ty(&old.ty);
    let has_same_values = match (system.underlying_kind(&old_type), system.underlying_kind(&new.ty)) {
        (Some(TypeKind::Enum(old)), Some(TypeKind::Enum(new))) => {
            old.iter().map(|(name, _)| &name.text).eq(new.iter().map(|(name, _)| &name.text))
        }
        _ => system.underlying_type(&old_type) == system.underlying_type(&new.ty),
    };
    has_same_values && old.wire == new.wire && old.optional == new.optional
}
