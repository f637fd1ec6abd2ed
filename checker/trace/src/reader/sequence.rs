//! Hands the lines to the searches in the order of their instants, and those of a tie together.
//!
//! A line that may be part of a tie is held until a line with another instant comes. With `--sort`, all lines are.
//!
//! A *tie* is a run of lines with one instant, which may have happened in any order. The *window* of a line is the
//! range of instants at which its step may have read the clock.

use super::LogReader;
use crate::follow::LogFinding;
use crate::line::{LogLine, LogRecord, RowScope, Window, positions_by_row};
use selvedge_core::internal::sort_by_key;
use selvedge_engine::progress::Watch;
use std::rc::Rc;

impl LogReader<'_> {
    /// Takes the next line of the file.
    pub(super) fn enqueue(&mut self, line: LogLine) {
        if self.mapping.sorts {
            self.unsorted.push(line);
        } else {
            self.take_in_order(line);
        }
    }

    /// Takes the lines that `--sort` has kept. A line without a comparable time is reported, and counts as unreadable.
    pub(super) fn take_sorted(&mut self, watch: &Watch, notify: &mut dyn FnMut(&LogFinding)) {
        let mut lines = std::mem::take(&mut self.unsorted);
        // Dates alone can be sorted, but not among times of day.
        let has_times = lines.iter().any(|line| line.at.is_some() && line.span == 0);
        for line in lines.iter_mut().filter(|line| line.at.is_none() || (has_times && line.span > 0)) {
            let row = line.row_id(self.setup.system);
            if !matches!(line.record, LogRecord::Unreadable(_)) {
                let problem = match line.at {
                    Some(_) => "`--sort` cannot place a date among times of day: add its time",
                    None => "`--sort` needs its `at`: fill it in, or name it with `--column at=COLUMN`",
                };
                self.search.findings.push(LogFinding::Unchecked(line.number, problem.to_owned()));
                line.record = LogRecord::Unreadable(row.clone());
            }
            let affected =
                if self.search.relates_rows() { RowScope::All } else { row.map_or(RowScope::All, RowScope::Row) };
            self.unplaced.insert(affected);
        }

        sort_by_key(&mut lines, |line| (line.at.is_none(), line.at));
        for line in lines.into_iter().take_while(|_| !watch.is_interrupted()) {
            self.take_in_order(line);
            self.settle(u64::MAX, notify);
        }
    }

    /// Takes the line that comes next in time. Holds it if it may be part of a tie, and else hands it to the searches.
    fn take_in_order(&mut self, mut line: LogLine) {
        // `--reordered` has its own search of orders.
        line.may_tie &= self.setup.options.reordered == 0;
        if self.tie.last().is_some_and(|last| !last.ties_with(&line)) {
            self.end_tie();
        }

        if !matches!(line.record, LogRecord::Unreadable(_)) {
            self.count_line(&line);
            if !self.timeline.place(&mut line) {
                let problem = "it has no `at`, and the declaration reads `now`".to_owned();
                self.search.findings.push(LogFinding::Unchecked(line.number, problem));
            }
        }
        if line.may_tie {
            self.tie.push(line);
        } else {
            self.add_to_searches(&[Rc::new(line)]);
        }
    }

    /// Hands the lines that are held to the searches. If rows are independent, each row gets a tie of its own.
    pub(super) fn end_tie(&mut self) {
        self.chronology.end_tie();
        if self.tie.len() <= 1 {
            if let Some(line) = self.tie.pop() {
                self.add_to_searches(&[Rc::new(line)]);
            }
            return;
        }

        let mut lines = std::mem::take(&mut self.tie);
        let by_row = positions_by_row(self.setup.system, lines.iter());
        for positions in &by_row {
            share_window(&mut lines, positions);
        }

        let lines: Vec<_> = lines.into_iter().map(Rc::new).collect();
        if self.search.relates_rows() {
            return self.add_to_searches(&lines);
        }
        for positions in by_row {
            self.add_to_searches(&positions.iter().map(|position| Rc::clone(&lines[*position])).collect::<Vec<_>>());
        }
    }

    /// Hands a line or a tie to the searches. Delays are checked on the rows before it, and updated from those after it.
    fn add_to_searches(&mut self, lines: &[Rc<LogLine>]) {
        let mut overdue = self.timeline.before(&lines[0], self.search.certain());
        overdue.extend(self.messages.before(&lines[0]));
        match lines {
            [line] => self.search.add(line),
            _ => self.search.add_tie(lines),
        }

        for line in lines {
            overdue.extend(self.messages.after(line, self.search.certain()));
            overdue.extend(self.timeline.after(line, self.search.certain()));
            if let Some(search) = &mut self.for_rules {
                search.add(line);
            }
            self.count_row(line);
        }
        self.search.findings.extend(overdue.into_iter().map(LogFinding::Overdue));
        self.search.findings.extend(self.messages.take_misdelivery().map(LogFinding::Misdelivered));
    }
}

/// Gives the tied lines of one row the window of the first, because any of them may have been the first.
fn share_window(lines: &mut [LogLine], positions: &[usize]) {
    let window = lines[positions[0]].window;
    let has_only_rows = positions.iter().all(|position| matches!(lines[*position].record, LogRecord::Row(_)));
    if has_only_rows && positions.len() > 1 && window != Window::default() {
        for position in positions {
            lines[*position].window = window;
            lines[*position].shares_window = true;
        }
    }
}
