//! The commands that an event sends.

use crate::interpret::{Input, Value};
use crate::ir::{CommandId, EventId, System};

/// The commands that come from an event with these values, each with its input. `system` is as declared.
pub fn deliveries(
    system: &System,
    event: EventId,
    values: &[Option<Value>],
) -> impl Iterator<Item = (CommandId, Input)> {
    system.commands.iter().enumerate().filter_map(move |(index, command)| {
        let from = command.from.as_ref().filter(|from| from.event == Some(event))?;
        let input = from.fields.iter().map(|field| values[*field].clone());
        Some((CommandId(index), Input(input.collect())))
    })
}
