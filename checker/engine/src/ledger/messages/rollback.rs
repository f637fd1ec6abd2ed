//! Recognises a path that ends within a transaction which is then rolled back.

use super::{listed, time_after};
use crate::rules::RuleResult;
use crate::state_graph::PathStep;
use selvedge_report::report::siblings;
use selvedge_spec::interpret::{self, Input, World};
use selvedge_spec::ir::{Command, CommandId, Inbox, System};

/// Says that a command can undo the steps of the others that receive the same message.
pub(super) fn rollback_text(system: &System, command: &Command) -> String {
    let name = &command.name;
    let others = listed(siblings(system, command));
    format!(
        "`{name}` can reject a message that {others} has accepted, for a reason that may depend on that step, and the \
         checker cannot roll it back: put a rejection that reads nothing of what {others} changes first, or give \
         `{name}` an event of its own"
    )
}

/// Says why the path of a result is no real run, if it ends within a transaction that is then rolled back.
///
/// For example, `Reserve` and `Charge` both receive the event `Ordered`, so the outbox executes them in one transaction.
/// A path breaks a rule right after `Reserve`. If `Charge` then rejects the message, nobody ever sees that world.
///
/// Only a rollback that the interpreter reaches discounts a path. If it cannot continue the path, the result is `None`.
pub(super) fn undone_reason(
    system: &System,
    commands: &[(CommandId, Input)],
    rule_result: &RuleResult,
) -> Option<String> {
    let path = rule_result.path()?;
    if !interpret::has_transactions(system) {
        return None;
    }

    let now = time_after(system, path);
    let world = world_after_step(system, commands, now, path.last()?)?;
    let rejecting = command_that_rolls_back(system, commands, now, world)?;
    Some(rollback_text(system, rejecting))
}

/// Returns the world after the last step of a path, which happens at the true time `now`.
fn world_after_step(system: &System, commands: &[(CommandId, Input)], now: i64, step: &PathStep) -> Option<World> {
    if let Some(after) = &step.after {
        return Some(World::clone(after));
    }

    // If the step itself decides the rule, the path has no world after it. Repeat the step with the time that its clock
    // showed, which may be skewed.
    let command = commands.get(step.action.command as usize)?;
    world_after(system, step.action.reading(now), &step.before, command)
}

/// Runs the open transaction of a world to its end, and returns the command that rolls it back, if one does.
fn command_that_rolls_back<'s>(
    system: &'s System,
    commands: &[(CommandId, Input)],
    now: i64,
    mut world: World,
) -> Option<&'s Command> {
    // The outbox itself executes the routed commands, all those for one message in one transaction. So the rest of an
    // open transaction consists of them.
    let routed = commands.iter().filter(|(id, _)| system.command(*id).inbox.as_ref().is_some_and(Inbox::is_routed));
    loop {
        if let Some(command) = system.commands.iter().find(|command| has_rolled_back(command, &world)) {
            return Some(command);
        }
        if !interpret::is_in_transaction(system, &world) {
            return None;
        }

        // Within a transaction only the command whose turn it is changes the world, and each does so once.
        world = routed
            .clone()
            .filter_map(|command| world_after(system, now, &world, command))
            .find(|after| *after != world)?;
    }
}

/// Interprets a command at an instant; `None` if it has no answer.
fn world_after(system: &System, now: i64, world: &World, command: &(CommandId, Input)) -> Option<World> {
    let (id, input) = command;
    let mut after = world.clone();
    interpret::apply(&mut after, &interpret::step_at(system, world, *id, input, now).ok()?);
    Some(after)
}

/// Returns true if a world records that a command has rejected a message which another had accepted.
fn has_rolled_back(command: &Command, world: &World) -> bool {
    let mut keys = command.inbox.iter().flat_map(|inbox| world.rows(inbox.keys));
    keys.any(|row| row.state == Inbox::ROLLED_BACK)
}
