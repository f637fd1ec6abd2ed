//! Holds all lines back for `--sort`, and passes them on in the order of their instants when the log has ended.
//!
//! A line is *unplaced* if it has no time that can be compared with the others. It may belong anywhere, so it may be
//! the missing step before any line of its row. Such a line is reported itself, and the other lines of that row are
//! then not held against the system.

use super::LogReader;
use crate::follow::LogFinding;
use crate::line::{LogLine, LogRecord, RowId, RowScope};
use selvedge_engine::__private::progress::Watch;
use selvedge_spec::sort::sort_by_key;
use std::collections::BTreeSet;

/// The state of `--sort`. Without that option, it stays empty.
#[derive(Default)]
pub(super) struct Sorting {
    /// The lines that are held back, in the order in which they were read.
    held: Vec<LogLine>,
    /// The rows that an unplaced line may have changed.
    unplaced: BTreeSet<RowScope>,
}

impl Sorting {
    pub(super) fn first_held(&self) -> Option<&LogLine> {
        self.held.first()
    }

    /// Returns true if an unplaced line may have changed this row.
    pub(super) fn may_lack_line_of(&self, row: &RowId) -> bool {
        self.unplaced.contains(&RowScope::All) || self.unplaced.contains(&RowScope::Row(row.clone()))
    }
}

impl LogReader<'_> {
    /// Takes the next line of the file.
    pub(super) fn enqueue(&mut self, line: LogLine) {
        if self.mapping.sorts {
            self.sorting.held.push(line);
        } else {
            self.take_in_order(line);
        }
    }

    /// Sorts the lines that are held back, and checks them. Those without any time come last.
    pub(super) fn take_sorted(&mut self, watch: &Watch, notify: &mut dyn FnMut(&LogFinding)) {
        let mut lines = std::mem::take(&mut self.sorting.held);
        // Dates alone can be sorted, but not among times of day. Only a date has a `span` above 0.
        let has_times = lines.iter().any(|line| line.at.is_some() && line.span == 0);
        for line in lines.iter_mut().filter(|line| line.at.is_none() || (has_times && line.span > 0)) {
            self.mark_unplaced(line);
        }

        sort_by_key(&mut lines, |line| (line.at.is_none(), line.at));
        for line in lines.into_iter().take_while(|_| !watch.is_interrupted()) {
            self.take_in_order(line);
            // `settle` finishes the lines up to a line number, and reports their findings. Sorted lines have their
            // numbers in any order, so the greatest number is passed to cover all that were taken.
            self.settle(u64::MAX, notify);
        }
    }

    /// Reports an unplaced line, makes it unreadable, and notes the rows that it may have changed.
    fn mark_unplaced(&mut self, line: &mut LogLine) {
        let row = line.row_id(self.setup.system);
        let is_reported = matches!(line.record, LogRecord::Unreadable(_));
        if !is_reported {
            let problem = match line.at {
                Some(_) => "`--sort` cannot place a date among times of day: add its time",
                None => "`--sort` needs its `at`: fill it in, or name it with `--column at=COLUMN`",
            };
            self.search.findings.push(LogFinding::unchecked(line.number, problem));
            line.record = LogRecord::Unreadable(row.clone());
        }

        let affected =
            if self.search.relates_rows() { RowScope::All } else { row.map_or(RowScope::All, RowScope::Row) };
        self.sorting.unplaced.insert(affected);
    }
}
