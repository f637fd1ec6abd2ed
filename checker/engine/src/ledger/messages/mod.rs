//! Says why messages leave a rule open, or a whole check incomplete.
//!
//! The checker keeps the messages for a command in a bounded number of hidden rows, its *inbox*. Where these cannot
//! follow the real outbox, a row of the entity `inbox.keys` takes one of these states:
//!
//! | state | event |
//! |---|---|
//! | `FULL` | a message found no free slot |
//! | `STRAY` | a message was addressed to a key that the bound lacks |
//! | `ROLLED_BACK` | a command rejected a message that another had accepted, which the checker cannot undo |
//! | `MERGED` | a message found no free slot, and an equal one that waits already stands for it |
//!
//! In the first three (`Inbox::LOST`) the message counts as *lost*, which is also called an *overflow*.

mod blocked;
mod copies;
mod rollback;

pub(crate) use blocked::blocked_messages;

use super::{SearchInput, declared_rule};
use crate::explored::Explored;
use crate::rules::{Builtin, RuleId, RuleResult};
use crate::state_graph::PathStep;
use copies::uncounted_reason;
use rollback::{rollback_text, undone_reason};
use selvedge_spec::interpret::World;
use selvedge_spec::ir::{Bound, Command, Inbox, RuleBody, StateId, System};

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

/// Says why the result for a rule does not count, if it relies on messages that the search has not followed exactly.
pub(super) fn inexact_reason(
    input: SearchInput<'_>,
    explored: &Explored,
    rule: RuleId,
    rule_result: &RuleResult,
) -> Option<String> {
    let system = &input.declaration.lowered;
    let merged = match rule_result.path() {
        // Merging adds runs, so a path that goes on after a merge may not be real.
        Some(path) => merged_on(system, path),
        // It can also hide a run that waits forever, so the absence of such a run proves nothing.
        None if is_about_endless_runs(input, rule, rule_result) => first_merged(system, explored),
        None => None,
    };

    merged
        .map(merged_text)
        .or_else(|| uncounted_reason(system, input.commands, rule_result))
        .or_else(|| undone_reason(system, input.commands, rule_result))
}

/// Returns true for a liveness rule that the check has to decide.
fn is_about_endless_runs(input: SearchInput<'_>, rule: RuleId, rule_result: &RuleResult) -> bool {
    match declared_rule(&input.declaration.lowered, rule) {
        Some(declared) => matches!(declared.body, RuleBody::Run(_)) && declared.is_decided_within(input.bound),
        // `rows_come_back` applies to some entities only.
        None => rule == Builtin::RowsComeBack.into() && rule_result.exercised > 0,
    }
}

/// The first command whose messages were merged before some step of a path.
fn merged_on<'s>(system: &'s System, path: &[PathStep]) -> Option<&'s Command> {
    let mut rows = path.iter().flat_map(|step| step.before.all_rows());
    rows.find_map(|(entity, row)| merged_command(system, entity.0, row.state))
}

/// The first command whose messages were merged in any world.
fn first_merged<'s>(system: &'s System, explored: &Explored) -> Option<&'s Command> {
    explored.states.iter().find_map(|(entity, state)| merged_command(system, *entity, *state))
}

/// Lists the reasons why messages leave a search unfinished for all rules: some did not fit into the bound, were rolled
/// back, or were merged although messages have a `delay`.
pub(super) fn overflow_reasons(system: &System, bound: &Bound, explored: &Explored) -> Vec<String> {
    let mut reasons = Vec::new();
    for (command, room) in system.commands.iter().zip(&bound.messages) {
        let Some(inbox) = &command.inbox else { continue };
        let name = &command.name;
        let has_occurred = |state| explored.states.contains(&(inbox.keys.0, state));

        if has_occurred(Inbox::FULL) {
            reasons.push(format!(
                "`{name}` gets more different messages than the {room} of `{name}.messages` in the bound: raise that, \
                 or let the sender wait for an answer if it can send for ever"
            ));
        }
        if has_occurred(Inbox::ROLLED_BACK) {
            reasons.push(rollback_text(system, command));
        }
        if has_occurred(Inbox::STRAY) {
            let entity = &system.entity(command.entity).name;
            reasons.push(format!("a message for `{name}` names a key of `{entity}` that the bound lacks: list more keys in its entry `{entity}`"));
        }
    }

    // A message that should wait for a merged one would get its deadline too early.
    let has_delay = system.commands.iter().zip(&bound.delay).any(|(it, delay)| it.inbox.is_some() && delay.is_some());
    if has_delay {
        reasons.extend(first_merged(system, explored).map(merged_text));
    }
    reasons
}

/// Forgets the paths on which a message was lost. No real run need follow them.
pub(super) fn forget_paths_with_lost_messages(system: &System, explored: &mut Explored) {
    for rule_result in &mut explored.rule_results {
        if rule_result.unevaluable.as_ref().is_some_and(|path| goes_on_after_loss(system, path, false)) {
            rule_result.unevaluable = None;
            rule_result.detail.clear();
        }

        let is_endless = rule_result.again.is_some();
        if rule_result.decided.as_ref().is_some_and(|path| goes_on_after_loss(system, path, is_endless)) {
            rule_result.decided = None;
            if rule_result.unevaluable.is_none() {
                rule_result.detail.clear();
            }
        }
    }

    // A path for `rows_come_back` ends at a row that seems unable to return to an initial state. Its way back can need
    // a message that was lost after the end of the path, so that path never counts.
    let come_back = &mut explored.rule_results[Builtin::RowsComeBack.index()];
    come_back.decided = None;
    come_back.detail.clear();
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

/// Returns the true time at the end of a path.
fn time_after(system: &System, path: &[PathStep]) -> i64 {
    path.iter().fold(system.clock_start, |now, step| step.action.time_after(now))
}

fn listed<'s>(commands: impl Iterator<Item = &'s Command>) -> String {
    commands.map(|command| format!("`{}`", command.name)).collect::<Vec<_>>().join(" and ")
}
