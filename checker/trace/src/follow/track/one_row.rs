//! Follows one row apart from the others, so that the orders of its lines can be tried on cheap copies.
//!
//! The *shared* tracker has all rows. If two lines of one row have the same instant, `of_row` makes a tracker with just
//! that row, and each order of the lines gets a copy. While these disagree, the shared tracker *lends* the row, which
//! means that it treats the row as unknown. `take_back` copies the result into the shared tracker.
//!
//! Only independent rows are lent. Their steps change one row each, so the shared tracker then has no *pending* lines,
//! which wait for the end of a step of several rows.

use super::{TraceSetup, Tracker};
use crate::follow::moves::add_moves;
use crate::line::RowId;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::EntityId;

impl<'a> Tracker<'a> {
    /// A tracker that has only this row, as its last line has left it.
    pub(crate) fn of_row(&self, setup: &'a TraceSetup<'a>, row @ (entity, key): &RowId) -> Self {
        let mut row_tracker = Self::new(setup);
        // The habits are the conventions that the log has shown so far, such as having a line for each creation.
        row_tracker.habits = self.habits;
        row_tracker.knowledge.copy_row(setup.system, &self.knowledge, *entity, key);

        // A line that waits for the end of a step of several rows is newer than `knowledge`.
        if let Some(seen) = self.pending.line_of(row) {
            row_tracker.store(seen.clone());
        }
        row_tracker
    }

    /// Forgets a row while its own trackers disagree on it. `row_tracker` is one of them.
    pub(crate) fn lend(&mut self, (entity, key): &RowId, row_tracker: &Self) {
        self.catch_up_with(row_tracker);
        self.focus(*entity, key);
        self.knowledge.forget(self.setup.system, *entity, key);
    }

    /// Takes over a row from its own tracker.
    ///
    /// The broken rules and undecided lines of that tracker are not copied, because the module `order` reports them
    /// from the row's own trackers. Nor are its transactions, which matter only to rules over several rows.
    pub(crate) fn take_back(&mut self, (entity, key): &RowId, row_tracker: &Self) {
        self.catch_up_with(row_tracker);
        self.focus(*entity, key);
        self.knowledge.copy_row(self.setup.system, &row_tracker.knowledge, *entity, key);
        // The changes of state (`moves`) and the assumptions are counted. The row's tracker began at zero, and this is
        // its end, so its counts are added exactly once.
        add_moves(&mut self.knowledge.moves, &row_tracker.knowledge.moves);
        self.assumptions.merge(row_tracker.assumptions);
    }

    /// Takes over what the row's tracker has learnt of the log, because the lines of other rows need it at once.
    fn catch_up_with(&mut self, row_tracker: &Self) {
        self.line = self.line.max(row_tracker.line);
        self.habits.merge(row_tracker.habits);
    }

    /// Prepares `knowledge` for a change of this row. If nothing reads another row than that of a line, `knowledge`
    /// saves time by keeping only one row in its world, and the others in a hash map.
    fn focus(&mut self, entity: EntityId, key: &Value) {
        if self.setup.reads_one_row {
            self.knowledge.focus(entity, key);
        }
    }
}
