//! Deliveries of messages, and commands that copy inputs from their row.

use super::{Input, Scope, Value, World};
use crate::ir::{Command, CommandId, System};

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
    let slot = input.0[inbox.inputs].as_ref().and_then(|slot| world.row(inbox.slots, slot));
    let slot = slot.filter(|slot| slot.fields[command.key_input] == input.0[command.key_input]);
    Input(slot.map_or(&input.0, |slot| &slot.fields)[..inbox.inputs].to_vec())
}

/// Returns false if a command `reads` inputs from its row, and the row does not have these values.
#[must_use]
pub fn can_be_sent(command: &Command, world: &World, input: &Input) -> bool {
    let row = input.0[command.key_input].as_ref().and_then(|key| world.row(command.entity, key));
    command.reads.iter().all(|(index, field)| row.is_some_and(|row| row.fields[field.0] == input.0[*index]))
}
