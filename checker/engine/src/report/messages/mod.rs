//! Says why messages leave a rule open, and which of them wait at the end of a path.
//!
//! The checker keeps messages in a bounded number of hidden rows. Where these cannot follow the real outbox, a result
//! may not count:
//!
//! | what happened | consequence | function |
//! |---|---|---|
//! | in any world, a message was lost, or a merge affects a `delay` | the check is incomplete | [`overflow_reason`] |
//! | a path goes on after a message was lost | that path does not count | [`without_lost_messages`] |
//! | equal messages were merged | paths after that do not count, nor proofs of liveness | [`merged_reason`] |
//! | a path delivers copies that were not counted | that path does not count | [`uncounted_reason`] |
//! | a path ends in a transaction that is rolled back | that path does not count | [`undone_reason`] |
//!
//! A command's *inbox* names its hidden entities. A row of `slots` holds a waiting message, and the state of a row of
//! `keys` records these events:
//!
//! | state | event |
//! |---|---|
//! | `FULL` | a message found no free slot |
//! | `STRAY` | a message was addressed to a key that the bound lacks |
//! | `ROLLED_BACK` | a command rejected a message that another had accepted, which the checker cannot undo |
//! | `MERGED` | a message found no free slot, and an equal one that waits already stands for it |
//!
//! In the first three (`Inbox::LOST`) the message counts as *lost*, which is also called an *overflow*. A *ruling* is the
//! result of the search for one rule.

mod copies;

pub(super) use copies::uncounted_reason;

use crate::explored::Explored;
use crate::report::internal::{command_text, siblings};
use crate::rules::{Builtin, Ruling};
use crate::state_graph::PathStep;
use selvedge_spec::interpret::{self, Input, World, is_repeat};
use selvedge_spec::ir::{Bound, Command, CommandId, Inbox, StateId, System};

/// Returns true if a row in this state records that a message was lost, in any of the three ways.
pub(crate) fn is_overflow(system: &System, entity: usize, state: StateId) -> bool {
    let mut inboxes = system.commands.iter().filter_map(|command| command.inbox.as_ref());
    Inbox::LOST.contains(&state) && inboxes.any(|inbox| inbox.keys.0 == entity)
}

/// Returns true if a row in this state records that a message was merged with an equal one.
pub(crate) fn is_merged(system: &System, entity: usize, state: StateId) -> bool {
    merged_command(system, entity, state).is_some()
}

fn merged_command(system: &System, entity: usize, state: StateId) -> Option<&Command> {
    let has_keys = |command: &&Command| command.inbox.as_ref().is_some_and(|inbox| inbox.keys.0 == entity);
    if state == Inbox::MERGED { system.commands.iter().find(has_keys) } else { None }
}

fn merged_text(command: &Command) -> String {
    let name = &command.name;
    format!(
        "more messages can wait for `{name}` than `{name}.messages` has room for, and beyond that the checker forgets \
         their order and number: raise it in the bound, or let the sender wait for an answer if it can send for ever"
    )
}

/// Says why merged messages leave a rule open, if they do. Merging adds runs, so a path that goes on after a merge does
/// not count. It also removes waiting, so a rule that `depends_on_waiting` is not proved.
pub(super) fn merged_reason(
    system: &System,
    explored: &Explored,
    ruling: &Ruling,
    depends_on_waiting: bool,
) -> Option<String> {
    let command = match &ruling.decided {
        Some(path) => path
            .iter()
            .flat_map(|step| step.before.all_rows())
            .find_map(|(entity, row)| merged_command(system, entity.0, row.state)),
        None if depends_on_waiting => first_merged(system, explored),
        None => None,
    };
    command.map(merged_text)
}

fn first_merged<'s>(system: &'s System, explored: &Explored) -> Option<&'s Command> {
    explored.states.iter().find_map(|(entity, state)| merged_command(system, *entity, *state))
}

/// Says why messages make the whole check incomplete, if they do: some did not fit into the bound, were rolled back, or
/// were merged although messages have a `delay`.
pub(super) fn overflow_reason(system: &System, bound: &Bound, explored: &Explored) -> Option<String> {
    let mut reasons = Vec::new();
    for (command, most) in system.commands.iter().zip(&bound.messages) {
        let Some(inbox) = &command.inbox else { continue };
        let name = &command.name;
        if explored.states.contains(&(inbox.keys.0, Inbox::FULL)) {
            reasons.push(format!(
                "`{name}` gets more different messages than the {most} of `{name}.messages` in the bound: raise that, \
                 or let the sender wait for an answer if it can send for ever"
            ));
        }
        if explored.states.contains(&(inbox.keys.0, Inbox::ROLLED_BACK)) {
            reasons.push(rollback_text(system, command));
        }
        if explored.states.contains(&(inbox.keys.0, Inbox::STRAY)) {
            let entity = &system.entity(command.entity).name;
            reasons.push(format!("a message for `{name}` names a key of `{entity}` that the bound lacks: list more keys in its entry `{entity}`"));
        }
    }

    // A message that should wait for a merged one would get its deadline too early.
    let has_delay = system.commands.iter().zip(&bound.delay).any(|(it, delay)| it.inbox.is_some() && delay.is_some());
    if has_delay {
        reasons.extend(first_merged(system, explored).map(merged_text));
    }
    if reasons.is_empty() { None } else { Some(reasons.join("; ")) }
}

fn rollback_text(system: &System, command: &Command) -> String {
    let name = &command.name;
    let others = listed(siblings(system, command));
    format!(
        "`{name}` can reject a message that {others} has accepted, for a reason that may depend on that step, and the \
         checker cannot roll it back: put a rejection that reads nothing of what {others} changes first, or give \
         `{name}` an event of its own"
    )
}

/// Says why the path of a ruling is no real run, if it ends within a transaction that is then rolled back.
///
/// For example, `Reserve` and `Charge` both receive the event `Ordered`, so the outbox executes them in one transaction.
/// A path breaks a rule right after `Reserve`. If `Charge` then rejects the message, nobody ever sees that world.
///
/// Only a rollback that the interpreter reaches discounts a path. If it cannot continue the path, the result is `None`.
pub(super) fn undone_reason(system: &System, commands: &[(CommandId, Input)], ruling: &Ruling) -> Option<String> {
    let path = ruling.decided.as_ref()?;
    if !interpret::internal::has_transactions(system) {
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
    let command = commands.get(step.act.command as usize)?;
    world_after(system, step.act.reading(now), &step.before, command)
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
        if !interpret::internal::is_in_transaction(system, &world) {
            return None;
        }

        // Within a transaction only the command whose turn it is changes the world, and each does so once.
        world = routed
            .clone()
            .filter_map(|command| world_after(system, now, &world, command))
            .find(|after| *after != world)?;
    }
}

/// Returns the true time at the end of a path.
fn time_after(system: &System, path: &[PathStep]) -> i64 {
    path.iter().fold(system.clock_start, |now, step| step.act.time_after(now))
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

/// Forgets the paths on which a message was lost. No real run need follow them.
pub(super) fn without_lost_messages(system: &System, explored: &Explored) -> Explored {
    let mut explored = explored.clone();
    for ruling in &mut explored.rulings {
        let is_endless = ruling.again.is_some();
        if ruling.decided.take_if(|path| goes_on_after_loss(system, path, is_endless)).is_some() {
            ruling.detail.clear();
        }
    }

    // The way back can need a message that was lost after the end of the path.
    let come_back = &mut explored.rulings[Builtin::RowsComeBack.index()];
    come_back.decided = None;
    come_back.detail.clear();
    explored
}

/// Returns true if a run continues after a message was lost. A finite path is still real if only its last step loses
/// one.
fn goes_on_after_loss(system: &System, path: &[PathStep], is_endless: bool) -> bool {
    path.iter().any(|step| {
        has_lost_message(system, &step.before)
            || (is_endless && step.after.as_deref().is_some_and(|after| has_lost_message(system, after)))
    })
}

fn has_lost_message(system: &System, world: &World) -> bool {
    world.all_rows().any(|(entity, row)| is_overflow(system, entity.0, row.state))
}

/// Describes the messages of the outbox that are rejected at the end of a path, and everything that waits for them.
pub(super) fn blocked_messages(system: &System, commands: &[(CommandId, Input)], path: &[PathStep]) -> String {
    let Some(world) = path.last().and_then(|step| step.after.as_deref()) else { return String::new() };
    let now = time_after(system, path);

    let blocked = commands.iter().filter_map(|delivery| blocked_message(system, now, world, delivery));
    blocked.collect::<Vec<_>>().join("; ")
}

/// Describes the message of a delivery, if it is ordered and its command rejects it.
fn blocked_message(system: &System, now: i64, world: &World, delivery: &(CommandId, Input)) -> Option<String> {
    let (id, input) = delivery;
    let command = system.command(*id);
    let inbox = command.inbox.as_ref().filter(|inbox| inbox.is_ordered() && !is_repeat(command, input))?;
    let (error, _) = interpret::step_at(system, world, *id, input, now).ok()?.error?;

    let call = command_text(system, *id, &interpret::declared_input(command, world, input));
    let event = &command.from.as_ref()?.name;
    let mut parts =
        vec![format!("the message `{event}` waits, because {call} rejects it with `{}`", system.errors[error.0].name)];

    let others = listed(siblings(system, command));
    if !others.is_empty() {
        parts.push(format!("which rolls back {others}"));
    }
    let behind = interpret::internal::held_back_by(system, world, inbox, input);
    if !behind.is_empty() {
        let events: Vec<_> = behind.iter().map(|event| format!("`{event}`")).collect();
        parts.push(format!("and it holds back {} of the same row", events.join(", ")));
    }
    Some(parts.join(", "))
}

fn listed<'s>(commands: impl Iterator<Item = &'s Command>) -> String {
    commands.map(|command| format!("`{}`", command.name)).collect::<Vec<_>>().join(" and ")
}
