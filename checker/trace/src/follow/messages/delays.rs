//! Watches the `delay` of each *owed* delivery: a command whose message has no earlier message waiting before it.
//!
//! The *limit* of a delivery is the last instant that its `delay` allows. To *excuse* a delivery is not to watch it,
//! because the log cannot show whether it is late. The report gives one such reason for each command.
//!
//! For example, a delivery with a `delay` of one minute is owed from 10:00, so `start` gives it the limit 10:01. Unless
//! `end` is called for it, `pop_overdue` returns it at the first line after 10:01.

use super::MessageDelivery;
use crate::follow::timeline::{LineInstant, Tolerance};
use selvedge_spec::ir::{Command, CommandId, Outcome, System};
use std::collections::{BTreeMap, BTreeSet};

/// The greatest number of owed deliveries that are tested for a rejection after each line. Further ones are excused.
const MAX_REJECTABLE: usize = 100;

/// The reason why some message of a command was not watched.
#[derive(Clone, Copy)]
pub(super) enum Excuse {
    /// It may have waited for a delivery that the log does not show.
    HeldBack,
    /// An equal message waited at the same time, and a line may belong to either.
    Equal,
    /// An attempt may have been rejected and rolled back without a line.
    Rejectable,
}

/// The way in which a delivery can be watched. A rejected attempt is rolled back and may have no line, so a delivery
/// that may have been rejected may have been tried in time.
enum Watch {
    /// No command of its message can reject.
    UntilLimit,
    /// Its command can reject, but only the rows decide that. So a test after each line shows whether it would.
    WhileAcceptable,
    /// It may be rejected without any test showing that.
    Impossible,
}

/// The limits of the watched deliveries, and the excuses for the others.
pub(super) struct Delays<'a> {
    system: &'a System,
    /// The commands whose delay is watched.
    tolerances: BTreeMap<CommandId, Tolerance>,
    /// The watched deliveries, by their limits.
    by_limit: BTreeSet<(i64, MessageDelivery)>,
    /// Those of them that are watched [while they are acceptable](Watch::WhileAcceptable).
    rejectable: BTreeSet<MessageDelivery>,
    excuses: BTreeMap<CommandId, Excuse>,
}

impl<'a> Delays<'a> {
    pub(super) fn new(system: &'a System, tolerances: BTreeMap<CommandId, Tolerance>) -> Self {
        Self { system, tolerances, by_limit: BTreeSet::new(), rejectable: BTreeSet::new(), excuses: BTreeMap::new() }
    }

    /// Returns true if the delay of any command is watched.
    pub(super) fn is_watching(&self) -> bool {
        !self.tolerances.is_empty()
    }

    /// Gives up all delays for the rest of the log.
    pub(super) fn stop_watching(&mut self) {
        self.tolerances.clear();
        self.by_limit.clear();
        self.rejectable.clear();
    }

    /// The time by which a command may be late, if it is watched.
    pub(super) fn tolerance(&self, command: CommandId) -> Option<Tolerance> {
        self.tolerances.get(&command).copied()
    }

    /// Starts the delay of a delivery. `message` has all deliveries that its message has left, including this one.
    pub(super) fn start(&mut self, delivery: &MessageDelivery, message: &[MessageDelivery], owed_since: i64) {
        let Some(tolerance) = self.tolerance(delivery.command) else { return };
        match self.way_to_watch(message) {
            Watch::UntilLimit => {}
            Watch::WhileAcceptable => _ = self.rejectable.insert(delivery.clone()),
            Watch::Impossible => return self.note_excuse(delivery.command, Excuse::Rejectable),
        }
        self.by_limit.insert((tolerance.limit(owed_since), delivery.clone()));
    }

    fn way_to_watch(&self, message: &[MessageDelivery]) -> Watch {
        let command = |delivery: &MessageDelivery| self.system.command(delivery.command);
        if !message.iter().map(command).any(can_reject) {
            return Watch::UntilLimit;
        }

        // A test after each line covers the time between two lines only if the command does not read the clock. It
        // covers the whole message only if that sends no other command.
        let is_predictable = matches!(message, [only] if !command(only).reads_clock());
        if is_predictable && self.rejectable.len() < MAX_REJECTABLE {
            Watch::WhileAcceptable
        } else {
            Watch::Impossible
        }
    }

    /// Stops watching a delivery. `owed_since` is the instant that `start` got, or `None` if it was never owed.
    pub(super) fn end(&mut self, delivery: &MessageDelivery, owed_since: Option<i64>) {
        self.rejectable.remove(delivery);
        if let Some(since) = owed_since
            && let Some(tolerance) = self.tolerance(delivery.command)
        {
            self.by_limit.remove(&(tolerance.limit(since), delivery.clone()));
        }
    }

    /// Returns a delivery whose limit has certainly passed, and stops watching it.
    pub(super) fn pop_overdue(&mut self, now: LineInstant) -> Option<MessageDelivery> {
        let (limit, _) = self.by_limit.first()?;
        if *limit >= now.earliest {
            return None;
        }
        let (_, delivery) = self.by_limit.pop_first()?;
        self.rejectable.remove(&delivery);
        Some(delivery)
    }

    /// The deliveries that have to be excused as soon as their command may reject them.
    pub(super) fn rejectable(&self) -> &BTreeSet<MessageDelivery> {
        &self.rejectable
    }

    /// The reason that the report gives for a command.
    pub(super) fn excuse_of(&self, command: CommandId) -> Option<Excuse> {
        self.excuses.get(&command).copied()
    }

    /// Notes the reason for the report, unless the command has one.
    pub(super) fn note_excuse(&mut self, command: CommandId, excuse: Excuse) {
        self.excuses.entry(command).or_insert(excuse);
    }

    /// Notes the reason for the report, in place of an earlier one. Either is true, so only the words differ.
    pub(super) fn replace_excuse(&mut self, command: CommandId, excuse: Excuse) {
        self.excuses.insert(command, excuse);
    }
}

pub(super) fn can_reject(command: &Command) -> bool {
    command.outcomes.iter().any(Outcome::is_rejection)
}
