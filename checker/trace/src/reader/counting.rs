//! Counts the valid lines and their rows, and forgets deleted rows so that memory does not grow with the log.

use super::LogReader;
use crate::follow::LogFinding;
use crate::line::{ClaimedBefore, CommandResult, LogLine, LogRecord, RowId};

/// A row that a line has left absent.
pub(super) struct Absence {
    line: u64,
    row: RowId,
}

impl LogReader<'_> {
    /// Adds a valid line to the totals, and checks that its timestamp does not go back.
    pub(super) fn count_line(&mut self, line: &LogLine) {
        self.traced.read += 1;
        let shows_state_before = matches!(line.before, Some(ClaimedBefore::State(_) | ClaimedBefore::Row(_)));
        self.coverage.changes += u64::from(shows_state_before);

        let problem = self.chronology.add(line);
        self.search.findings.extend(problem.map(|problem| LogFinding::unchecked(line.number, problem)));

        if let LogRecord::Command(exchange) = &line.record {
            self.coverage.commands += 1;
            self.is_logged[exchange.command.0] = true;
            self.coverage.error_replies += u64::from(exchange.is_rejected(self.setup.system));
            let has_result = exchange.result.is_some_and(|result| result != CommandResult::AssumedSuccess);
            self.coverage.without_reply += u64::from(exchange.reply.is_none() && !has_result);
        }
    }

    /// Notes whether a valid line hides steps. A row either confirms the commands above it, or stands for steps that
    /// have no line. Such steps may have sent or received any message, so messages are not followed from then on.
    pub(super) fn note_hidden_steps(&mut self, line: &LogLine) {
        if matches!(line.record, LogRecord::Command(_)) {
            return;
        }

        let may_stand_for_steps = self.setup.max_steps(line.number) > 0;
        self.coverage.has_steps_without_command |= may_stand_for_steps;
        if self.coverage.has_steps_without_command {
            self.messages.lose_track(line.number);
        }
    }

    /// Counts the row of a line, if it exists. An absent row is queued to be forgotten instead, so that memory does not
    /// grow with deleted rows. That has to wait until the findings of its line are counted.
    pub(super) fn count_row(&mut self, line: &LogLine) {
        let Some((entity, key)) = line.record.row(self.setup.system) else { return };
        let is_absent = if let LogRecord::Row(seen) = &line.record {
            seen.row.is_none()
        } else {
            // Only the search knows what a command has left. With `--reordered`, it has not explained the line yet.
            let is_explained = self.setup.options.reordered == 0;
            is_explained && self.search.certain().is_some_and(|rows| rows.is_absent(entity, key))
        };

        let row = || (entity, key.clone());
        if is_absent {
            self.absences.push_back(Absence { line: line.number, row: row() });
        }
        let is_new = is_absent || self.counter.count_row(row());
        // A service writes its keys as they are.
        if is_new && self.lines.is_export() && !self.mapping.exact_keys {
            self.keys.add(line.number, &row(), &self.counter.rows);
        }
    }

    /// Frees the memory of the rows that the lines up to this number have left absent.
    pub(super) fn forget_absent_rows(&mut self, last: u64) {
        while let Some(Absence { row, .. }) = self.absences.pop_front_if(|absence| absence.line <= last) {
            self.counter.forget(&row);
            if !self.lines.is_export() {
                self.ignored_times.forget(&row);
            }

            // `tie` holds back the last lines if they have one instant and may have happened in any order. The log is
            // then an export, which may be unsorted: the deletion of a row at 10:05 may be followed by its line of
            // 10:00. To notice that, the row's last instant is kept for good.
            let may_be_unsorted = !self.tie.is_empty();
            if !may_be_unsorted {
                self.chronology.forget(row);
            }
        }
    }
}
