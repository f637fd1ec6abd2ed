//! Follows one row apart from the others, so that the orders of its lines can be tried on cheap copies.
//!
//! `of_row` makes a tracker for the row. While several such trackers disagree, the shared tracker *lends* the row,
//! which means that it treats the row as unknown. `take_back` copies the result into the shared tracker.

use super::{TraceSetup, Tracker};
use crate::follow::knowledge::add_moves;
use crate::line::RowId;

impl<'a> Tracker<'a> {
    /// A tracker that has only this row, as its last line has left it.
    pub(crate) fn of_row(&self, setup: &'a TraceSetup<'a>, row @ (entity, key): &RowId) -> Self {
        let mut row_tracker = Self::new(setup);
        row_tracker.shows_creations = self.shows_creations;
        row_tracker.shows_old_states = self.shows_old_states;
        row_tracker.knowledge.copy_row(setup.system, &self.knowledge, *entity, key);

        let shown = self.shown.iter().find(|seen| seen.entity == *entity && seen.key == *key);
        if let Some(seen) = shown.or(self.sighted.get(row).map(|sighting| &sighting.seen)) {
            row_tracker.store(seen.clone());
        }
        row_tracker
    }

    /// Forgets a row while its own trackers disagree on it. `row_tracker` is one of them.
    pub(crate) fn lend(&mut self, row @ (entity, key): &RowId, row_tracker: &Self) {
        self.turn_to(row, row_tracker);
        self.knowledge.forget(self.setup.system, *entity, key);
    }

    /// Takes over a row from its own tracker.
    pub(crate) fn take_back(&mut self, row @ (entity, key): &RowId, row_tracker: &Self) {
        self.turn_to(row, row_tracker);
        self.knowledge.copy_row(self.setup.system, &row_tracker.knowledge, *entity, key);
        add_moves(&mut self.knowledge.moves, &row_tracker.knowledge.moves);
        self.assumptions.merge(row_tracker.assumptions);
    }

    /// Prepares a change of a row, and takes over what its tracker has learnt of the log.
    fn turn_to(&mut self, (entity, key): &RowId, row_tracker: &Self) {
        if self.setup.reads_one_row {
            self.knowledge.focus(*entity, key);
        }
        self.line = self.line.max(row_tracker.line);
        self.shows_creations |= row_tracker.shows_creations;
        self.shows_old_states |= row_tracker.shows_old_states;
    }
}
