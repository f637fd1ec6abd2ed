//! Gives each line its *window*: the instants at which its steps may have read the clock. All instants are
//! milliseconds.
//!
//! A timestamp is inexact in three ways. The clock of an actor may be wrong by its *skew*. A line may be written after
//! its step, by up to the *tolerance* that the user gives. A date without a time stands for a whole day, whose length
//! is the *span* of the line; its timestamp is the end of that day. The `lag` of a line is the sum of the tolerance and
//! the span.
//!
//! For example, with a tolerance of 2 seconds, a command with the timestamp 10:00:00 has the window from 9:59:58 to
//! 10:00:00. A line that only shows a row does not say when that changed. If the row has lines at 10:00:00 and
//! 10:05:00, the first has a window without a start, and the second has the window from 9:59:58 to 10:05:00. If its
//! lines have only the dates 1 March and 3 March, the second has the window from 2 seconds before the start of 1 March
//! to the end of 3 March.

use super::instants::{LineInstant, millis};
use crate::line::{LogLine, LogRecord, ObservedRow, RowId, Window};
use selvedge_spec::ir::{Command, Rule, System};
use std::collections::BTreeMap;

/// The line that has shown a row last.
#[derive(Clone, Copy)]
struct LastLine {
    /// Its instant. For a date, that is the start of the day.
    start_of_span: i64,
    /// The `start_of_span` of an earlier line of the row, which is known to come before this one.
    predecessor: Option<i64>,
}

/// The error for a line without an instant, if the declaration reads the clock.
pub(crate) struct MissingInstant;

/// The timestamps so far, which limit the window of the next line.
pub(crate) struct Windows<'a> {
    system: &'a System,
    /// True if a command or a rule reads `now`.
    reads_clock: bool,
    /// The greatest skew of any actor.
    greatest_skew: i64,
    tolerance: i64,
    /// True if a line may stand before one whose steps came earlier.
    may_be_reordered: bool,
    /// The longest span of a line so far.
    longest_span: i64,
    /// The greatest instant that a line has shown.
    greatest_shown: Option<i64>,
    /// The last line of each row that exists.
    last_seen: BTreeMap<RowId, LastLine>,
}

impl<'a> Windows<'a> {
    pub(super) fn new(system: &'a System, tolerance: i64, may_be_reordered: bool) -> Self {
        let greatest_skew = system.bounds.iter().flat_map(|bound| &bound.skew).copied().max().unwrap_or(0);
        Self {
            system,
            reads_clock: system.commands.iter().any(Command::reads_clock) || system.rules.iter().any(Rule::uses_time),
            greatest_skew,
            tolerance,
            may_be_reordered,
            longest_span: 0,
            greatest_shown: None,
            last_seen: BTreeMap::new(),
        }
    }

    /// Sets the `window` and `waited_until` of a line. Lines must come in their order of time.
    pub(crate) fn place(&mut self, line: &mut LogLine) -> Result<(), MissingInstant> {
        if !self.reads_clock {
            return Ok(());
        }
        let timestamp = millis(line).ok_or(MissingInstant)?;

        // `waited_until` needs the span of this line, but only the timestamps of the lines before it.
        self.longest_span = self.longest_span.max(line.span);
        line.waited_until = self.waited_until(line);
        self.greatest_shown = self.greatest_shown.max(Some(timestamp));

        let first = timestamp - line.lag;
        line.window = match &line.record {
            // A command of unknown effect may have been executed at any later instant.
            LogRecord::Command(exchange) if exchange.is_uncertain() => Window { first, ..Window::ALL },
            LogRecord::Row(seen) => self.next_window_of_row(seen, timestamp, line.span),
            LogRecord::Command(_) | LogRecord::Unreadable(_) => Window { first, last: timestamp },
        };
        Ok(())
    }

    /// For a command, an instant at which the rows were still as the earlier lines have left them. A rule that reads
    /// `now` may have broken while they waited for the command, so it is evaluated at that instant.
    ///
    /// For example, with a tolerance of 2 seconds, a command at 10:00:10 ran at 10:00:08 or later. That is the result
    /// if the previous line is at 10:00:00. If it is at 10:00:09, its step may have come later, so there is none.
    fn waited_until(&self, line: &LogLine) -> Option<i64> {
        if !matches!(&line.record, LogRecord::Command(exchange) if !exchange.is_uncertain()) {
            return None;
        }

        let earliest = LineInstant::of(self.system, line)?.earliest;
        let error = self.clock_error();
        // Without any error, `earliest` is the instant of the step itself, which follows all earlier steps.
        let is_after_all_steps = error == 0 || self.greatest_shown.is_some_and(|latest| latest + error <= earliest);
        if is_after_all_steps { Some(earliest) } else { None }
    }

    /// Returns the window of a line that shows a row, and remembers its instant for the row's next line.
    fn next_window_of_row(&mut self, seen: &ObservedRow, timestamp: i64, span: i64) -> Window {
        let row = (seen.entity, seen.key.clone());
        let start_of_span = timestamp - span;
        let previous = self.last_seen.remove(&row);
        let predecessor = previous.and_then(|line| self.predecessor(line, start_of_span, timestamp));
        if seen.row.is_some() {
            self.last_seen.insert(row, LastLine { start_of_span, predecessor });
        }

        // The steps came after those of that line, which may have been written late too.
        let first = predecessor.map_or(Window::ALL.first, |instant| instant - self.tolerance);
        Window { first, last: timestamp }
    }

    /// Returns the instant of a line of the same row that is known to come before the current one.
    fn predecessor(&self, previous: LastLine, start_of_span: i64, timestamp: i64) -> Option<i64> {
        if !self.may_be_reordered {
            return Some(previous.start_of_span).filter(|instant| *instant <= timestamp);
        }

        // Only the timestamps tell the order now, and only if they are further apart than their errors.
        let mut candidates = std::iter::once(previous.start_of_span).chain(previous.predecessor);
        candidates.find(|instant| instant + self.longest_span + self.tolerance < start_of_span)
    }

    /// The greatest error of any timestamp so far.
    fn clock_error(&self) -> i64 {
        self.greatest_skew + self.tolerance + self.longest_span
    }

    /// The instant of the latest line, if no clock can be wrong.
    pub(crate) fn last_true_instant(&self) -> Option<i64> {
        if self.clock_error() == 0 { self.greatest_shown } else { None }
    }

    /// All instants up to that of the latest line.
    pub(crate) fn until_latest(&self) -> Window {
        self.greatest_shown.map_or(Window::ALL, |last| Window { last, ..Window::ALL })
    }
}
