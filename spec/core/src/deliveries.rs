//! The commands that an event sends.

use crate::interpret::{Input, Value};
use crate::ir::{CommandId, EventId, System};

/// The commands that come from an event with these values, each with its input. `system` is as declared.
pub fn deliveries(
    system: &System,
    event: EventId,
    values: &[Option<Value>],
) -> impl Iterator<Item = (CommandId, Input)> {
    let receivers = system.commands.iter().enumerate().filter(move |(_, command)| command.comes_from(event));
    receivers.map(|(index, command)| (CommandId(index), Input::from_event(command, values)))
}
