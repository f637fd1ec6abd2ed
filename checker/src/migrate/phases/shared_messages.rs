//! Lets the commands of both versions emit and receive the same messages, and pairs the old receivers with the new.
//!
//! A *receiver* is a command with `from`. A command that is given as a `usize` is an index into the [`Union`].
//!
//! An `outside` block declares the items of another service. A system lists these after its own items, and its
//! `boundary` has the numbers of its own. It has no boundary if nothing is outside.

use crate::migrate::events::{has_single_messages, with_new_events};
use crate::migrate::union::Union;
use selvedge_spec::ir::{Command, Effect, ErrorId, Payload, System};

/// A rejection with the only error of the system. No rule reads errors.
pub(super) const REJECTION: Effect = Effect::Reject { error: ErrorId(0), payload: Vec::new() };

pub(super) struct SharedMessages {
    /// The union with the events of the new version.
    pub(super) system: System,
    pub(super) receivers: Vec<Receivers>,
}

/// The commands that take one message of the outbox in the two versions.
pub(super) struct Receivers {
    pub(super) new: usize,
    pub(super) old: Option<usize>,
}

/// Lets the versions share their messages. The result is `None` if:
///
/// - no command has `from` or `reads`,
/// - an entity is removed, and the new version has outside items,
/// - an old message does not fit the new events,
/// - an outcome may emit one message several times, or
/// - an old receiver of the outbox has no successor.
pub(super) fn with_shared_messages(union: &Union<'_>) -> Option<SharedMessages> {
    let has_senders = union.system.command_with_sender().is_some();
    // The union appends a removed entity to all others, so it would lie beyond the boundary. It would count as outside,
    // and its messages would come in any order.
    let has_misplaced_entity = union.new.boundary.is_some() && union.removes_entity();
    if !has_senders || has_misplaced_entity {
        return None;
    }

    let system = union_with_new_events(union)?;
    let mut outcomes = system.commands.iter().flat_map(|command| &command.outcomes);
    if !outcomes.all(|outcome| has_single_messages(union, outcome)) {
        return None;
    }

    let receivers = receivers(union, &system)?;
    Some(SharedMessages { system, receivers })
}

/// Returns the union with the events of the new version and a single error. `None` if an old command does not fit those
/// events.
fn union_with_new_events(union: &Union<'_>) -> Option<System> {
    let new = union.new;
    let error = Payload {
        name: new.name.clone(),
        docs: String::new(),
        derives: Vec::new(),
        is_public: false,
        fields: Vec::new(),
        is_internal: false,
        is_unordered: false,
    };
    let mut system =
        System { events: new.events.clone(), errors: vec![error], boundary: new.boundary, ..union.system.clone() };
    for (index, command) in system.commands.iter_mut().enumerate() {
        if union.is_old(index) {
            *command = with_new_events(union, index).ok()?;
        }
        for outcome in command.outcomes.iter_mut().filter(|outcome| outcome.is_rejection()) {
            outcome.effect = REJECTION;
        }
    }
    Some(system)
}

/// Pairs the receivers of the outbox by their names; `None` if an old one has no [successor](is_successor).
fn receivers(union: &Union<'_>, system: &System) -> Option<Vec<Receivers>> {
    let of_outbox = (0..system.commands.len()).filter(|index| receives_from_outbox(system, &system.commands[*index]));
    let (old, new): (Vec<_>, Vec<_>) = of_outbox.partition(|index| union.is_old(*index));

    let mut pairs: Vec<_> = new.into_iter().map(|new| Receivers { new, old: None }).collect();
    for old in old {
        let pair = pairs.iter_mut().find(|pair| is_successor(union, system, old, pair.new))?;
        pair.old = Some(old);
    }
    Some(pairs)
}

/// Returns true if a command comes from an event of the service, and not from one of an outside system.
fn receives_from_outbox(system: &System, command: &Command) -> bool {
    let own_event_count = system.boundary.map_or(system.events.len(), |boundary| boundary.events);
    command.from.as_ref().and_then(|from| from.event).is_some_and(|event| event.0 < own_event_count)
}

/// Returns true if a new receiver has the name of an old one, addresses the same row, and is sent in the same way.
/// `Union::sending` has its timing, its inputs, and its place in the order of the receivers of its event.
fn is_successor(union: &Union<'_>, system: &System, old: usize, new: usize) -> bool {
    let before = &system.commands[old];
    let after = &system.commands[new];
    after.name.text == before.name.text
        && after.entity == before.entity
        && after.key_input == before.key_input
        && union.sending(new) == union.sending(old)
}
