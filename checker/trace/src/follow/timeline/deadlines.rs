//! The pending timers, which can be looked up by their rows and by their limits. All instants are milliseconds.

use selvedge_spec::interpret::Value;
use selvedge_spec::ir::CommandId;
use std::collections::{BTreeMap, BTreeSet};

/// The timer of a command for the row with a key.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct RowTimer {
    pub(super) command: CommandId,
    pub(super) key: Value,
}

#[derive(Clone, Copy)]
pub(super) struct Deadline {
    pub(super) due: i64,
    /// The last instant at which the bounds allow the timer to fire.
    pub(super) limit: i64,
}

#[derive(Default)]
pub(super) struct Deadlines {
    by_timer: BTreeMap<RowTimer, Deadline>,
    /// The timers that `next_expired` has not returned yet.
    by_limit: BTreeSet<(i64, RowTimer)>,
}

impl Deadlines {
    pub(super) fn get(&self, timer: &RowTimer) -> Option<Deadline> {
        self.by_timer.get(timer).copied()
    }

    /// Gives a timer a deadline, in place of any that it has.
    pub(super) fn set(&mut self, timer: &RowTimer, deadline: Deadline) {
        self.remove(timer);
        self.by_timer.insert(timer.clone(), deadline);
        self.by_limit.insert((deadline.limit, timer.clone()));
    }

    pub(super) fn remove(&mut self, timer: &RowTimer) {
        if let Some(Deadline { limit, .. }) = self.by_timer.remove(timer) {
            self.by_limit.remove(&(limit, timer.clone()));
        }
    }

    /// Returns a timer whose limit is before an instant, once for each deadline. The timer stays pending.
    pub(super) fn next_expired(&mut self, instant: i64) -> Option<RowTimer> {
        let (limit, _) = self.by_limit.first()?;
        if *limit >= instant {
            return None;
        }
        self.by_limit.pop_first().map(|(_, timer)| timer)
    }
}
