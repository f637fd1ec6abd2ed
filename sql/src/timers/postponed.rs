//! The timers that a worker has sent, and that are still due at the same instant.

use crate::backend::Cells;
use crate::pause;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// The pause between two attempts stops growing here.
const LONGEST_PAUSE: Duration = Duration::from_mins(1);
/// The same after a failure that passes by itself, such as a locked row. The timer fires soon after that has ended.
const LONGEST_TRANSIENT_PAUSE: Duration = Duration::from_secs(15);

/// The timers of one command that wait for another attempt. Each is a row of the view: the instant and then the key. So
/// a row that gets another instant has a new timer, which does not wait.
#[derive(Clone, Debug, Default)]
pub(super) struct Postponed {
    timers: BTreeSet<Cells>,
    /// The number of failures in a row, by the instant of the next attempt and the timer.
    attempts: BTreeMap<(i64, Cells), u32>,
}

impl Postponed {
    pub(super) fn contains(&self, timer: &Cells) -> bool {
        self.timers.contains(timer)
    }

    /// Adds a timer that does not wait yet. Without failures it waits as long as an idle worker.
    pub(super) fn insert(&mut self, timer: Cells, failures: u32, can_pass: bool, now: i64) {
        let longest = if can_pass { LONGEST_TRANSIENT_PAUSE } else { LONGEST_PAUSE };
        let until = now + pause::millis(pause::growing(pause::IDLE, longest, failures));
        self.timers.insert(timer.clone());
        self.attempts.insert((until, timer), failures);
    }

    /// Removes the timer whose pause has ended first. Returns it with the number of its failures.
    pub(super) fn pop(&mut self, now: i64) -> Option<(Cells, u32)> {
        let ((_, timer), failures) = self.attempts.first_entry().filter(|it| it.key().0 <= now)?.remove_entry();
        self.timers.remove(&timer);
        Some((timer, failures))
    }
}
