//! Limits the number of rows that an evaluation reads, and records what it has read.

use super::IndexSource;
use std::cell::{Cell, RefCell};

/// Limits and records the reads of an evaluation.
pub(crate) struct Meter {
    /// The number of rows that may still be read; `None` after a read was refused.
    left: Cell<Option<usize>>,
    sources: RefCell<Vec<IndexSource>>,
}

impl Meter {
    pub(crate) fn new(rows: usize) -> Self {
        Self { left: Some(rows).into(), sources: RefCell::default() }
    }

    /// Charges for reading some rows. Returns false if they exceed the limit, and from then on for any number.
    pub(crate) fn pay(&self, rows: usize) -> bool {
        self.left.update(|left| left?.checked_sub(rows));
        self.left().is_some()
    }

    pub(crate) fn left(&self) -> Option<usize> {
        self.left.get()
    }

    pub(crate) fn record(&self, source: IndexSource) {
        let mut sources = self.sources.borrow_mut();
        if sources.last() != Some(&source) {
            sources.push(source);
        }
    }

    pub(crate) fn take_sources(&self) -> Box<[IndexSource]> {
        self.sources.take().into()
    }
}
