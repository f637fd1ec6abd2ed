//! A periodic check of time limit and interruption for the liveness search.

use crate::limits::Stop;
use std::cell::Cell;

/// The usual number of worlds and steps between two checks.
pub(super) const USUAL_INTERVAL: u32 = 1 << 14;

/// Ends the search when its time is over. The search visits worlds and steps through the [`ProductGraph`], which calls
/// [`SearchBudget::admit_visit`] for each and returns none once the budget is over.
///
/// [`ProductGraph`]: crate::liveness::graph::ProductGraph
pub(super) struct SearchBudget<'a> {
    reason_to_end: &'a dyn Fn() -> Option<Stop>,
    interval: u32,
    visited_since_check: Cell<u32>,
    stop: Cell<Option<Stop>>,
}

impl<'a> SearchBudget<'a> {
    /// Creates a budget that calls `reason_to_end` each time after `interval` worlds and steps.
    pub(super) fn new(reason_to_end: &'a dyn Fn() -> Option<Stop>, interval: u32) -> Self {
        Self { reason_to_end, interval, visited_since_check: Cell::new(0), stop: Cell::new(None) }
    }

    /// Counts one more world or step, and returns false if the search has to end.
    pub(super) fn admit_visit(&self) -> bool {
        if self.stop.get().is_none() {
            self.visited_since_check.set(self.visited_since_check.get() + 1);
            if self.visited_since_check.get() >= self.interval {
                self.visited_since_check.set(0);
                self.stop.set((self.reason_to_end)());
            }
        }
        self.stop.get().is_none()
    }

    /// Returns the reason why the search ended early, if it did. Its results are then invalid.
    pub(super) fn stop(&self) -> Option<Stop> {
        self.stop.get()
    }
}
