//! Watches the delays of *owed* messages: those whose row has no earlier message that still waits.
//! A *delivery* is one command that a message sends, and its *limit* is the last instant that its `delay` allows.
//!
//! To remove a delivery from `by_limit`, `unwatch` computes its limit again from its entry in `waiting`. So it must be
//! called while that entry exists. To *excuse* a delivery is to stop watching it, noting the reason for the report.
//!
//! A rejected attempt is rolled back, and may have no line. So a delivery that may have been rejected is excused: it
//! may have been tried in time.

use super::{Excuse, MessageDelivery, Messages, Origin, Queued, Waiting};
use crate::follow::knowledge::Knowledge;
use crate::follow::timeline::{LineInstant, instant};
use crate::line::{LogLine, LogRecord};
use selvedge_spec::interpret::step_at;
use selvedge_spec::ir::{Command, Outcome};
use selvedge_spec::print::duration;
use std::collections::VecDeque;

/// The greatest number of owed deliveries that are tested for a rejection after each line. Further ones are excused.
const MAX_REJECTABLE: usize = 100;

impl Messages<'_> {
    /// Finds the messages that were not delivered in time before a command.
    pub(crate) fn before(&mut self, line: &LogLine) -> Vec<String> {
        let mut found = Vec::new();
        if self.watched.is_empty() || !matches!(line.record, LogRecord::Command(_)) {
            return found;
        }
        let Some(now) = LineInstant::of(self.system, line) else { return found };

        while self.by_limit.first().is_some_and(|(limit, _)| *limit < now.earliest) {
            let Some((_, delivery)) = self.by_limit.pop_first() else { break };
            self.rejectable.remove(&delivery);
            found.extend(self.report(&delivery, line.number, now));
        }
        found
    }

    /// Gives up all delays at a line without an instant. The report names that line.
    pub(super) fn stop_watching(&mut self, line: u64) {
        self.timeless_at.get_or_insert(line);
        self.watched.clear();
        self.by_limit.clear();
        self.rejectable.clear();
    }

    /// Starts the delays of the first message of a row, unless they run already.
    pub(super) fn owe_first(&mut self, origin: &Origin, now: LineInstant) {
        let Some(Queued::Shown(deliveries)) = self.queues.get(origin).and_then(VecDeque::front) else { return };
        let system = self.system;
        let has_rejection = deliveries.iter().any(|delivery| can_reject(system.command(delivery.command)));

        for delivery in deliveries {
            let Some(waiting) = self.waiting.get_mut(delivery) else { continue };
            if waiting.owed_since.is_some() {
                continue;
            }
            waiting.owed_since = Some(now.latest);
            let Some(tolerance) = self.watched.get(&delivery.command) else { continue };

            // `after` tests at each line whether the command would reject. That covers the time between two lines only
            // if the command does not read the clock, and the whole message only if that sends no other command.
            let is_predictable = deliveries.len() == 1 && !system.command(delivery.command).reads_clock();
            if has_rejection && (!is_predictable || self.rejectable.len() == MAX_REJECTABLE) {
                self.excuses.entry(delivery.command).or_insert(Excuse::Rejectable);
                continue;
            }
            if has_rejection {
                self.rejectable.insert(delivery.clone());
            }
            self.by_limit.insert((tolerance.limit(now.latest), delivery.clone()));
        }
    }

    /// Returns true if a command accepts its message late, while the only other command of the event still rejects it.
    ///
    /// The two should run in one transaction, so that a rejection by one delays the other and excuses it. But here one
    /// is accepted without the other. So the logged program runs them apart, and the rejections were no reason to wait.
    pub(super) fn is_late_alone(&self, delivery: &MessageDelivery, now: LineInstant, rows: Option<&Knowledge>) -> bool {
        let Some(Waiting { origin, owed_since: Some(since) }) = self.waiting.get(delivery) else { return false };
        let is_late =
            self.watched.get(&delivery.command).is_some_and(|tolerance| tolerance.limit(*since) < now.earliest);
        if !is_late || can_reject(self.system.command(delivery.command)) {
            return false;
        }

        let Some(Queued::Shown(deliveries)) = self.queues.get(origin).and_then(VecDeque::front) else { return false };
        let others: Vec<_> = deliveries.iter().filter(|other| *other != delivery).collect();
        matches!(others[..], [other] if self.rejects(other, now, rows) == Some(true))
    }

    /// Returns true if the command would reject the delivery now; `None` if that depends on unknown rows.
    pub(super) fn rejects(
        &self,
        delivery: &MessageDelivery,
        now: LineInstant,
        rows: Option<&Knowledge>,
    ) -> Option<bool> {
        let rows = rows.filter(|rows| rows.knows_all())?;
        let step = step_at(self.system, &rows.world, delivery.command, &delivery.input, now.shown).ok()?;
        Some(step.error.is_some())
    }

    pub(super) fn excuse(&mut self, delivery: &MessageDelivery, excuse: Excuse) {
        self.unwatch(delivery);
        self.excuses.entry(delivery.command).or_insert(excuse);
    }

    pub(super) fn unwatch(&mut self, delivery: &MessageDelivery) {
        self.rejectable.remove(delivery);
        if let Some(Waiting { owed_since: Some(since), .. }) = self.waiting.get(delivery)
            && let Some(tolerance) = self.watched.get(&delivery.command)
        {
            self.by_limit.remove(&(tolerance.limit(*since), delivery.clone()));
        }
    }

    /// Describes a message that is overdue, if it is the first of its command.
    pub(super) fn report(&mut self, delivery: &MessageDelivery, line: u64, now: LineInstant) -> Option<String> {
        let id = &delivery.command;
        if self.overdue.contains_key(id) {
            return None;
        }

        let since = self.waiting.get(delivery)?.owed_since?;
        let words = format!(
            "at line {line} `{}` is overdue for {}: its message has waited for {}, since {}, and {}",
            self.system.command(*id).name,
            self.row_name(delivery)?,
            duration(now.earliest - since),
            instant(since),
            self.watched[id].words(),
        );
        self.overdue.insert(*id, words.clone());
        Some(words)
    }
}

fn can_reject(command: &Command) -> bool {
    command.outcomes.iter().any(Outcome::is_rejection)
}
