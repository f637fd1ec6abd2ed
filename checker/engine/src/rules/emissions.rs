//! The outcomes that send a message, and whether a rule about progress can count on its arrival.

use selvedge_spec::ir::{
    Command, CommandId, Effect, Emission, EntityId, EventId, Outcome, Path, Root, Step, System, Target,
};

/// An event in an outcome, with the row that emits it.
pub(crate) struct EmittedBy<'o> {
    pub(crate) emission: &'o Emission,
    pub(crate) entity: EntityId,
    pub(crate) key: Path,
}

pub(crate) fn emissions_of(system: &System, event: EventId) -> impl Iterator<Item = EmittedBy<'_>> {
    let outcomes = system.commands.iter().flat_map(|command| command.outcomes.iter().map(move |it| (command, it)));
    outcomes.filter_map(move |(command, outcome)| emitted_by(command, outcome, event))
}

/// Finds an event in an outcome. If the event sends a command, the analysis allows it only once in an outcome, and
/// never within `also each`.
pub(crate) fn emitted_by<'o>(command: &Command, outcome: &'o Outcome, event: EventId) -> Option<EmittedBy<'o>> {
    if let Some(emission) = outcome.emits.iter().find(|emission| emission.event == event) {
        let key = Path { root: Root::Input, steps: vec![Step::Input(command.key_input)] };
        return Some(EmittedBy { emission, entity: command.entity, key });
    }

    outcome.also.iter().find_map(|also| {
        let emission = also.emits.iter().find(|emission| emission.event == event)?;
        let Target::One(row) = &also.target else { unreachable!("`also each` emits no message") };
        Some(EmittedBy { emission, entity: row.entity, key: row.key.clone() })
    })
}

/// Returns true if a command has `from`, and accepts each of its messages in the end, in every fair run.
///
/// Only a rejection holds a message back for ever: by the command itself, by another that gets the same event of the
/// outbox, or by one that gets an earlier event of the same queue.
pub(crate) fn is_sure_to_arrive(system: &System, id: CommandId) -> bool {
    let command = system.command(id);
    let Some(event) = command.from.as_ref().and_then(|from| from.event) else { return false };

    let is_always_accepted = |event| system.commands.iter().filter(|it| it.comes_from(event)).all(never_rejects);
    let is_in_queue_of = |event: EventId, sender| {
        !system.events[event.0].is_unordered && emissions_of(system, event).any(|emitted| emitted.entity == sender)
    };
    let mut of_outbox = emissions_of(system, event).map(|it| it.entity).filter(|sender| !system.is_outside(*sender));

    never_rejects(command)
        && of_outbox.all(|sender| {
            let received = system.commands.iter().filter_map(|other| other.from.as_ref()?.event);
            let mut earlier = received.filter(|other| is_in_queue_of(event, sender) && is_in_queue_of(*other, sender));
            is_always_accepted(event) && earlier.all(is_always_accepted)
        })
}

fn never_rejects(command: &Command) -> bool {
    !command.outcomes.iter().any(|outcome| matches!(outcome.effect, Effect::Reject { .. }))
}
