//! Recognises a path that relies on copies of a message which the checker has not counted.
//!
//! The messages for a command wait in the *slots* of its *inbox*. Equal messages share a slot, which counts these
//! *copies*. The count ends at one more than the number of slots, and then means "that many or more": the copies are
//! *uncounted*. The search allows any number of them, which is enough for a proof but not for an example.
//!
//! With one slot, two equal messages bring the count to its end at 2. A regular delivery then counts down to 1, as in a
//! real run. But the path need not be real in two cases:
//!
//! - The delivery is a *repeat*, which leaves the count at 2. That assumes a third message, which nobody has sent.
//! - A third message has arrived before, and the count has stayed at 2, so the inbox is *miscounted*. The delivery then
//!   counts down to 1, although two messages are left.

use crate::rules::RuleResult;
use crate::state_graph::{Delivery, PathStep};
use selvedge_spec::interpret::{self, Input, World, has_uncounted_copies, is_repeat};
use selvedge_spec::ir::{Command, CommandId, EntityId, Outcome, System};
use std::collections::BTreeSet;

/// Says why no real run need follow the path that decides a rule, if that path relies on uncounted copies.
pub(super) fn uncounted_reason(
    system: &System,
    commands: &[(CommandId, Input)],
    rule_result: &RuleResult,
) -> Option<String> {
    if system.commands.iter().all(|command| command.inbox.is_none()) {
        return None;
    }
    let path = rule_result.path()?;

    // Each inbox is identified by the entity of its slots.
    let mut miscounted = BTreeSet::new();
    let cycle_start = if rule_result.unevaluable.is_some() { None } else { rule_result.again };
    for (step, now) in steps_with_times(system, path, cycle_start) {
        let Some(executed) = ExecutedCommand::of(system, commands, step, now) else { continue };
        if executed.relies_on_uncounted_copy(&miscounted) {
            let name = &executed.command.name;
            return Some(format!(
                "a path was found on which more equal messages wait for `{name}` than the checker counts, so it may not \
                 be real: raise `{name}.messages` in the bound"
            ));
        }
        miscounted.extend(executed.miscounted_inboxes(system));
    }
    None
}

/// Lists the steps of a path, each with the true time after it. If the path ends in a cycle, a second round of that
/// follows at the final time, because it can deliver what the first round has emitted.
fn steps_with_times<'p>(system: &System, path: &'p [PathStep], cycle_start: Option<usize>) -> Vec<(&'p PathStep, i64)> {
    let mut steps = Vec::new();
    let mut now = system.clock_start;
    for step in path {
        now = step.action.time_after(now);
        steps.push((step, now));
    }

    let cycle = cycle_start.and_then(|start| path.get(start..)).unwrap_or_default();
    steps.extend(cycle.iter().map(|step| (step, now)));
    steps
}

/// A command that a step of a path has executed, with its result.
struct ExecutedCommand<'a> {
    command: &'a Command,
    input: &'a Input,
    before: &'a World,
    outcome: &'a Outcome,
    is_accepted: bool,
}

impl<'a> ExecutedCommand<'a> {
    /// Interprets the command of a step; `None` if the step executes none, or the command has no answer.
    fn of(system: &'a System, commands: &'a [(CommandId, Input)], step: &'a PathStep, now: i64) -> Option<Self> {
        if !matches!(step.action.way, Delivery::AtOnce | Delivery::Late(_) | Delivery::Skewed(_)) {
            return None;
        }

        let (id, input) = &commands[step.action.command as usize];
        let command = system.command(*id);
        let result = interpret::step_at(system, &step.before, *id, input, step.action.reading(now)).ok()?;
        let outcome = command.outcome(result.outcome);
        Some(Self { command, input, before: &step.before, outcome, is_accepted: result.error.is_none() })
    }

    /// Returns true if the command accepts an uncounted copy, either as a repeat or from a miscounted inbox.
    fn relies_on_uncounted_copy(&self, miscounted: &BTreeSet<EntityId>) -> bool {
        let Some(inbox) = &self.command.inbox else { return false };
        // The input chooses the slot from which the message comes, and only that slot matters.
        let takes_uncounted_copy = self.is_accepted && has_uncounted_copies(inbox, self.before, Some(self.input));
        takes_uncounted_copy && (is_repeat(self.command, self.input) || miscounted.contains(&inbox.slots))
    }

    /// Lists the inboxes to which the command sends a message while they have uncounted copies. Any of their slots counts,
    /// because the message may have joined that one.
    fn miscounted_inboxes(&self, system: &System) -> Vec<EntityId> {
        let mut inboxes = Vec::new();
        for receiver in &system.commands {
            if let Some(inbox) = &receiver.inbox
                && self.outcome.emissions().any(|emission| receiver.comes_from(emission.event))
                && has_uncounted_copies(inbox, self.before, None)
            {
                inboxes.push(inbox.slots);
            }
        }
        inboxes
    }
}
