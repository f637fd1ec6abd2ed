//! Counts the effort of the analyses, so that their results do not depend on the speed of a machine.

use std::cell::Cell;

/// The unit is about one operation on a vector.
#[derive(Default)]
pub(super) struct Work {
    spent: Cell<usize>,
    limit: Cell<usize>,
}

impl Work {
    /// Allows an amount of work from now on. Anything that is left of the previous budget is forgotten.
    pub(super) fn start_budget(&self, amount: usize) {
        self.limit.set(self.spent() + amount);
    }

    pub(super) fn add(&self, amount: usize) {
        self.spent.set(self.spent() + amount);
    }

    pub(super) fn spent(&self) -> usize {
        self.spent.get()
    }

    pub(super) fn is_used_up(&self) -> bool {
        self.spent() > self.limit.get()
    }
}
