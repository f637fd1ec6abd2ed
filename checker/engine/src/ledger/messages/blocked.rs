//! Names the messages that wait at the end of a path, because their commands reject them.

use super::{listed, time_after};
use crate::state_graph::PathStep;
use selvedge_report::report::{command_text, siblings};
use selvedge_spec::interpret::{self, Input, World, is_repeat};
use selvedge_spec::ir::{CommandId, System};

/// Describes the messages of the outbox that are rejected at the end of a path, and everything that waits for them.
pub(crate) fn blocked_messages(system: &System, commands: &[(CommandId, Input)], path: &[PathStep]) -> String {
    let Some(world) = path.last().and_then(|step| step.after.as_deref()) else { return String::new() };
    let now = time_after(system, path);

    let blocked = commands.iter().filter_map(|delivery| blocked_message(system, now, world, delivery));
    blocked.collect::<Vec<_>>().join("; ")
}

/// Describes the message of a delivery, if it is ordered and its command rejects it.
fn blocked_message(system: &System, now: i64, world: &World, delivery: &(CommandId, Input)) -> Option<String> {
    let (id, input) = delivery;
    let command = system.command(*id);
    let inbox = command.inbox.as_ref()?;
    // A repeat delivers a message that has been accepted before, and so waits no more.
    if !inbox.is_ordered() || is_repeat(command, input) {
        return None;
    }
    let step = interpret::step_at(system, world, *id, input, now).ok()?;
    let (error, _) = step.error?;

    let call = command_text(system, *id, &interpret::declared_input(command, world, input));
    let event = &command.from.as_ref()?.name;
    let mut parts =
        vec![format!("the message `{event}` waits, because {call} rejects it with `{}`", system.errors[error.0].name)];

    // The outbox executes the siblings of a command in the same transaction.
    let others = listed(siblings(system, command));
    if !others.is_empty() {
        parts.push(format!("which rolls back {others}"));
    }
    let behind = interpret::held_back_by(system, world, inbox, input);
    if !behind.is_empty() {
        let events: Vec<_> = behind.iter().map(|event| format!("`{event}`")).collect();
        parts.push(format!("and it holds back {} of the same row", events.join(", ")));
    }
    Some(parts.join(", "))
}
