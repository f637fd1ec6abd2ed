//! Limits the number of rows that a rule over several rows reads.
//!
//! Each step adds to the budget. If it runs out, the rule is *paused* until later steps have filled it again.

use crate::follow::index::Meter;
use std::cell::Cell;

/// The initial number of rows. A paused rule resumes when its budget is back at this level.
const FULL: usize = 20_000_000;

/// The number of rows that each step adds.
const PER_STEP: usize = 1_000;

/// The number of rows that a rule may read after the last line.
const LAST: usize = 100_000_000;

pub(super) struct Budget {
    rows: Cell<usize>,
    is_paused: Cell<bool>,
}

/// The result of work within a budget.
pub(super) enum Metered<T> {
    Done(T),
    /// The work has needed more rows, and the rule is paused from here on.
    RanOut,
    /// The work was not begun.
    Paused,
}

impl Budget {
    pub(super) fn new() -> Self {
        Self { rows: FULL.into(), is_paused: false.into() }
    }

    /// Adds the rows of one step, or ends the pause if the budget is full.
    pub(super) fn refill(&self) {
        if self.rows.get() < FULL {
            self.rows.update(|rows| rows + PER_STEP);
        } else {
            self.is_paused.set(false);
        }
    }

    /// Overfills the budget, so that the next [`Self::refill`] ends a pause.
    pub(super) fn grant_last(&self) {
        self.rows.set(LAST);
    }

    pub(super) fn spend<T>(&self, work: impl FnOnce(&Meter) -> T) -> Metered<T> {
        if self.is_paused.get() {
            return Metered::Paused;
        }

        let meter = Meter::new(self.rows.get());
        let result = work(&meter);
        let Some(left) = meter.left() else {
            self.rows.set(0);
            self.is_paused.set(true);
            return Metered::RanOut;
        };
        self.rows.set(left);
        Metered::Done(result)
    }
}
