//! Hands the lines to the searches for explanations, and those of a tie together.
//!
//! A line that may be part of a tie is held in `tie` until a line comes that does not continue it.

use super::LogReader;
use crate::follow::LogFinding;
use crate::follow::timeline::MissingInstant;
use crate::line::{LogLine, LogRecord, Window, positions_by_row};
use std::rc::Rc;

impl LogReader<'_> {
    /// Takes the line that comes next in time. Holds it if it may be part of a tie, and else hands it to the searches.
    pub(super) fn take_in_order(&mut self, mut line: LogLine) {
        // `--reordered` has its own search of orders.
        line.may_tie &= self.setup.options.reordered == 0;
        if self.tie.last().is_some_and(|last| !last.ties_with(&line)) {
            self.end_tie();
        }

        if !matches!(line.record, LogRecord::Unreadable(_)) {
            self.count_line(&line);
            // A line that only shows a row may stand for steps that have no line of their own.
            self.note_hidden_steps(&line);
            if let Err(MissingInstant) = self.timeline.windows.place(&mut line) {
                let problem = "it has no `at`, and the declaration reads `now`";
                self.search.findings.push(LogFinding::unchecked(line.number, problem));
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
        // A later line with the same instant is then apart from its tie, which shows that the log needs sorting.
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

    /// Hands a line or a tie to the searches. Overdue timers and messages are sought before it, on the old rows, and
    /// after it, on the new ones. `search.certain()` gives these rows, if the lines so far have only one explanation.
    fn add_to_searches(&mut self, lines: &[Rc<LogLine>]) {
        let mut overdue = self.timeline.take_overdue_before(&lines[0], self.search.certain());
        overdue.extend(self.messages.take_overdue_before(&lines[0]));
        match lines {
            [line] => self.search.add(line),
            _ => self.search.add_tie(lines),
        }

        for line in lines {
            overdue.extend(self.messages.add_line(line, self.search.certain()));
            overdue.extend(self.timeline.add_line(line, self.search.certain()));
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
///
/// For example, a row is shown at 10:00, and twice at 10:05. The first tied line has the window from 10:00 to 10:05,
/// and the second would have only 10:05. Commands need no sharing, since their windows do not depend on earlier lines.
fn share_window(lines: &mut [LogLine], positions: &[usize]) {
    let window = lines[positions[0]].window;
    let has_only_rows = positions.iter().all(|position| matches!(lines[*position].record, LogRecord::Row(_)));
    let limits_instants = window != Window::ALL;
    if has_only_rows && positions.len() > 1 && limits_instants {
        for position in positions {
            lines[*position].window = window;
            lines[*position].shares_window = true;
        }
    }
}
