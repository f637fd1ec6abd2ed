//! Keeps the explanations of an *independent* row apart from the others, while a tie leaves its content uncertain.
//!
//! Rows are independent if no command and no rule relates them. Searching a tie on copies of all rows would be slow, and
//! the explanations of different rows would multiply. So the `shared` histories, which have all rows, keep a single
//! tracker, and only the histories of one row branch.
//!
//! For example, two lines with one instant give row 7 the prices 1 and 2, so either may be its last. The row is then
//! *lent*: it has histories of its own, and the shared tracker forgets it. Once a later line shows its price, those
//! histories agree again, and the row is *taken back*.

use super::{Histories, Losses};
use crate::follow::LogFinding;
use crate::line::{LogLine, LogRecord, RowId};
use std::collections::BTreeMap;

/// The rows that are lent, each with its own histories.
#[derive(Default)]
pub(crate) struct LentRows<'a> {
    by_row: BTreeMap<RowId, Histories<'a>>,
}

impl<'a> LentRows<'a> {
    pub(crate) fn is_empty(&self) -> bool {
        self.by_row.is_empty()
    }

    pub(crate) fn histories_mut(&mut self) -> impl Iterator<Item = &mut Histories<'a>> {
        self.by_row.values_mut()
    }

    /// Adds a tie whose lines are all of this row, which may be lent already.
    pub(crate) fn add_tie(
        &mut self,
        row: RowId,
        lines: Vec<&LogLine>,
        shared: &mut Histories<'a>,
        findings: &mut Vec<LogFinding>,
    ) {
        let begin = || Histories::starting_with(shared.setup, shared.first().of_row(shared.setup, &row));
        let mut of_row = self.by_row.remove(&row).unwrap_or_else(begin);
        // Only a tie of related rows needs a second setup, to search each of its rows alone.
        let row_setup = None;
        of_row.add_tie(lines, row_setup, findings);
        self.keep_or_take_back(row, of_row, shared);
    }

    /// Adds a line if its row is lent. Returns false if the line is for the shared histories instead.
    pub(crate) fn try_add(
        &mut self,
        line: &LogLine,
        shared: &mut Histories<'a>,
        findings: &mut Vec<LogFinding>,
    ) -> bool {
        let Some(row) = line.row_id(shared.setup.system) else {
            // An unreadable line may have changed any row, including the lent ones.
            self.take_back_all(shared);
            return false;
        };
        let Some(mut of_row) = self.by_row.remove(&row) else { return false };

        of_row.add_in_order(line, findings);
        // A history that was dropped or never tried may have had the true content of the row. That loss does not matter
        // once a line shows all of the row.
        if matches!(line.record, LogRecord::Row(_)) {
            of_row.losses = Losses::default();
        }
        self.keep_or_take_back(row, of_row, shared);
        true
    }

    /// Takes back every row, as its best history has it. That is the `first` one, which follows the log most closely.
    pub(crate) fn take_back_all(&mut self, shared: &mut Histories<'a>) {
        for (row, of_row) in std::mem::take(&mut self.by_row) {
            take_back(&row, of_row, shared);
        }
    }

    /// Gives a row to the shared tracker if its histories agree, and else lends it. Both overwrite what that tracker
    /// has of the row, so it does not matter whether the row was lent before.
    fn keep_or_take_back(&mut self, row: RowId, of_row: Histories<'a>, shared: &mut Histories<'a>) {
        if of_row.certain().is_some() {
            take_back(&row, of_row, shared);
        } else {
            shared.first_mut().lend(&row, of_row.first());
            self.by_row.insert(row, of_row);
        }
    }
}

/// Ends the histories of one row, and copies the best of them into the shared tracker.
fn take_back<'a>(row: &RowId, mut of_row: Histories<'a>, shared: &mut Histories<'a>) {
    of_row.conclude();
    shared.first_mut().take_back(row, of_row.first());
}
