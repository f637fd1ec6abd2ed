//! Deliveries of messages, and commands that copy inputs from their row.

use super::{Input, Row, Scope, Value, World};
use crate::ir::{Command, CommandId, EntityId, Inbox, Name, OPEN, System, WAITING};

/// Returns true if a command delivers a message that has been accepted before.
#[must_use]
pub fn is_repeat(command: &Command, input: &Input) -> bool {
    command.inbox.as_ref().is_some_and(|inbox| input.0[inbox.inputs + 1] == Some(Value::Bool(true)))
}

/// Returns true if a command delivers a message that waits to be accepted, and that no other holds back.
#[must_use]
pub fn is_owed(system: &System, world: &World, command: CommandId, input: &Input) -> bool {
    let command = system.command(command);
    let scope = Scope::guard(system, world, command, input, None);
    command.inbox.as_ref().is_some_and(|inbox| scope.holds(&inbox.is_owed).unwrap_or(false))
}

/// Returns the inputs as the declaration has them: for a delivery, those of its message.
#[must_use]
pub fn declared_input(command: &Command, world: &World, input: &Input) -> Input {
    let Some(inbox) = &command.inbox else { return input.clone() };
    let stored = chosen_slot(inbox, world, input).map(|slot| &slot.fields[inbox.first_field..]);
    let stored = stored.filter(|stored| stored[command.key_input] == input.0[command.key_input]);
    Input(stored.unwrap_or(&input.0)[..inbox.inputs].to_vec())
}

fn chosen_slot<'w>(inbox: &Inbox, world: &'w World, input: &Input) -> Option<&'w Row> {
    world.row(inbox.slots, input.0[inbox.inputs].as_ref()?)
}

/// Returns true if an outside command gets a message for the first time, and the worker does not learn of it.
#[must_use]
pub fn misses_answer(command: &Command, world: &World, input: &Input) -> bool {
    let slot = command.inbox.as_ref().filter(|inbox| !inbox.is_routed).and_then(|it| chosen_slot(it, world, input));
    is_repeat(command, input) && slot.is_some_and(|slot| slot.state == WAITING)
}

/// Returns true if more equal messages wait in a slot than it counts: in the slot that `input` chooses, or else in any.
#[must_use]
pub fn has_uncounted_copies(inbox: &Inbox, world: &World, input: Option<&Input>) -> bool {
    let Some(queue) = &inbox.queue else { return false };
    let room = world.rows(inbox.slots).len() as i128;
    let is_uncounted = |slot: &Row| matches!(slot.fields[queue.copies], Some(Value::Int(copies)) if copies > room);

    match input {
        Some(input) => chosen_slot(inbox, world, input).is_some_and(is_uncounted),
        None => world.rows(inbox.slots).any(is_uncounted),
    }
}

fn transaction_entity(system: &System) -> Option<EntityId> {
    system.commands.iter().find_map(|command| command.inbox.as_ref())?.transaction
}

/// Returns true if the outbox executes several commands for some event.
#[must_use]
pub fn has_transactions(system: &System) -> bool {
    transaction_entity(system).is_some()
}

/// Returns true between two commands that the outbox executes together. Nobody else sees such a world.
#[must_use]
pub fn is_in_transaction(system: &System, world: &World) -> bool {
    transaction_entity(system).is_some_and(|entity| world.rows(entity).any(|row| row.state == OPEN))
}

/// Returns true if the `delay` of a timer or a delivery starts again with a step that [fires](Command::fires), and
/// that leads to the world `after`. For a message, that is the end of an attempt to deliver it.
#[must_use]
pub fn restarts_delay(
    system: &System,
    after: &World,
    fired: &(CommandId, Input),
    delayed: &(CommandId, Input),
) -> bool {
    let command = system.command(fired.0);
    let Some((inbox, other)) = command.inbox.as_ref().zip(system.command(delayed.0).inbox.as_ref()) else {
        return fired == delayed;
    };

    let is_same_slot = inbox.slots == other.slots && fired.1.0[inbox.inputs] == delayed.1.0[other.inputs];
    let is_same_attempt = fired.0 == delayed.0 || (inbox.is_routed && other.is_routed);
    let counts = !is_repeat(command, &fired.1) || has_uncounted_copies(inbox, after, Some(&fired.1));
    is_same_slot && is_same_attempt && counts && !is_in_transaction(system, after)
}

/// Lists the events of the messages that wait behind the one which a delivery chooses, in their order.
#[must_use]
pub fn held_back_by<'s>(system: &'s System, world: &World, inbox: &Inbox, input: &Input) -> Vec<&'s Name> {
    let position = |inbox: &Inbox, slot: &Row| {
        let queue = inbox.queue.as_ref()?;
        let origin = queue.origins.iter().find_map(|(entity, field)| Some((*entity, slot.fields[*field].clone()?)))?;
        Some((origin, slot.fields[queue.place].clone()?))
    };
    let Some((row, first)) = chosen_slot(inbox, world, input).and_then(|slot| position(inbox, slot)) else {
        return Vec::new();
    };

    let mut events = std::collections::BTreeMap::new();
    for (other, from) in system.commands.iter().filter_map(|it| it.inbox.as_ref().zip(it.from.as_ref())) {
        let positions = world.rows(other.slots).filter_map(|slot| position(other, slot));
        events.extend(
            positions.filter(|(origin, place)| *origin == row && *place > first).map(|(_, place)| (place, &from.name)),
        );
    }
    events.into_values().collect()
}

/// Returns false if a command `reads` inputs from its row, and the row does not have these values.
#[must_use]
pub fn can_be_sent(command: &Command, world: &World, input: &Input) -> bool {
    let row = input.0[command.key_input].as_ref().and_then(|key| world.row(command.entity, key));
    command.reads.iter().all(|(index, field)| row.is_some_and(|row| row.fields[field.0] == input.0[*index]))
}
