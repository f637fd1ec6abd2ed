//! The content of a line: a command with its reply, an observed row, or a deletion.
//!
//! A line reports *steps*, which are executions of commands. Its timestamp may be later than its step, for two reasons:
//! the line was written late, by up to `--tolerance`, or it has only a date. With `--tolerance 2s`:
//!
//! | the line has | `at` | `span` | `lag` | the step was between |
//! |---|---|---|---|---|
//! | 10:00:05 | 10:00:05 | 0 | 2 s | 10:00:03 and `at` |
//! | 3 May | the last millisecond of 3 May | a day | a day and 2 s | 23:59:58 on 2 May and `at` |

mod window;

pub(crate) use window::Window;

use selvedge_engine::__private::rules::facts::contradiction;
use selvedge_engine::__private::support::fast_map::Map;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{Input, Row, Value};
use selvedge_spec::ir::{Command, CommandId, Due, Effect, EntityId, ErrorId, OutcomeId, StateId, System};
use std::rc::Rc;

/// A row, by its entity and its key.
pub(crate) type RowId = (EntityId, Value);

/// The rows to which something applies.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum RowScope {
    All,
    Row(RowId),
}

/// The milliseconds by which `--reordered` takes a line to be written late, unless `--tolerance` is greater. A log
/// whose lines are out of order has inexact timestamps too, even if the user states no tolerance.
const LEAST_TOLERANCE: i64 = 60_000;

/// The time of a line: an instant, or a whole day.
#[derive(Clone, Copy)]
pub(crate) struct LineTime {
    pub(crate) last: jiff::Timestamp,
    /// The milliseconds from the first instant to the last.
    pub(crate) span: i64,
}

/// The content of a line, with its number and its timestamp. Three stages fill in its fields.
pub(crate) struct LogLine {
    // These fields are set when the line is read.
    pub(crate) number: u64,
    pub(crate) record: LogRecord,
    /// The claim of the line about its row before the change.
    pub(crate) before: Option<ClaimedBefore>,
    /// The timestamp. For a date without a time, it is the end of that day.
    pub(crate) at: Option<jiff::Timestamp>,
    /// The length in milliseconds of the day that ends with `at`, or 0 if the line has a time of day.
    pub(crate) span: i64,
    /// The milliseconds by which `at` may be later than the step: `--tolerance` plus `span`.
    pub(crate) lag: i64,
    /// True if the line may be reordered among the lines with the same instant.
    pub(crate) may_tie: bool,
    /// True if the line is read as a deletion, but may only report a count, as `"deleted": 3` may.
    pub(crate) may_be_count: bool,

    // `Windows::place` sets these from the earlier lines, if the declaration reads the clock.
    /// The instants at which the steps of the line may have happened. A row may have changed at any time since its
    /// previous line: if it is shown at 10:00 and at 10:05, the second line has the window from 10:00 to 10:05.
    pub(crate) window: Window,
    /// For a command, the earliest instant of its step, if all earlier steps were certainly over by then. In a log that
    /// shows every step, the rows were still as those steps left them, so rules that read `now` can be evaluated there.
    pub(crate) waited_until: Option<i64>,

    // This is set when the tie of the line ends.
    /// True if the tie has several lines that show this row. Any of them may have come first, so each has the `window`
    /// that reaches back to the row's line before the tie. A search uses that only for the one that it puts first.
    pub(crate) shares_window: bool,
}

impl LogLine {
    pub(crate) fn new(number: u64, record: LogRecord) -> Self {
        Self {
            number,
            record,
            before: None,
            at: None,
            lag: 0,
            span: 0,
            may_tie: false,
            shares_window: false,
            may_be_count: false,
            window: Window::ALL,
            waited_until: None,
        }
    }

    pub(crate) fn row_id(&self, system: &System) -> Option<RowId> {
        self.record.row(system).map(|(entity, key)| (entity, key.clone()))
    }

    /// Returns true if the next line continues the tie of this one. Rows and commands never tie, because a row
    /// confirms the commands above it.
    pub(crate) fn ties_with(&self, next: &Self) -> bool {
        use LogRecord::{Command, Row};
        next.may_tie
            && self.at == next.at
            && !matches!((&self.record, &next.record), (Command(_), Row(_)) | (Row(_), Command(_)))
    }

    pub(crate) fn says_same_as(&self, other: &Self) -> bool {
        self.record == other.record && self.before == other.before
    }

    /// Returns true if the timestamps show that the step of this line came after that of another line of its row.
    ///
    /// The other step was no later than its `at`. So only this line's lateness matters: the gap must be greater.
    pub(crate) fn is_clearly_after(&self, other: &Self, system: &System) -> bool {
        let gap = self.at.zip(other.at).map(|(at, other)| at.as_millisecond() - other.as_millisecond());
        let stated_tolerance = self.lag - self.span;
        // A line with only a date may be from the start of its day, a whole `span` before `at`. That is ignored if the
        // other line has only a date too: 4 May then counts as after 3 May, although the two days touch.
        let other_has_time_of_day = other.span == 0;
        let span = if other_has_time_of_day { self.span } else { 0 };
        let lateness = stated_tolerance.max(LEAST_TOLERANCE) + span;
        gap.is_some_and(|gap| gap > lateness) && self.record.row(system) == other.record.row(system)
    }
}

/// The positions of the lines of each row, in the order of the rows' first lines.
pub(crate) fn positions_by_row<'l>(system: &System, lines: impl Iterator<Item = &'l LogLine>) -> Vec<Vec<usize>> {
    let mut indexes = Map::default();
    let mut rows: Vec<Vec<usize>> = Vec::new();
    for (position, line) in lines.enumerate() {
        let index = *indexes.entry(line.record.row(system)).or_insert(rows.len());
        let is_new_row = index == rows.len();
        if is_new_row {
            rows.push(vec![position]);
        } else {
            rows[index].push(position);
        }
    }
    rows
}

/// The content of the column that `--before` names.
#[derive(PartialEq)]
pub(crate) enum ClaimedBefore {
    /// The column is empty for a creation, but some sources also leave it empty for a change.
    Empty,
    State(StateId),
    Row(Box<Row>),
}

impl ClaimedBefore {
    pub(crate) fn state(&self) -> Option<StateId> {
        match self {
            Self::Empty => None,
            Self::State(state) => Some(*state),
            Self::Row(row) => Some(row.state),
        }
    }
}

/// A claim in the column of `--before` that contradicts the earlier lines. `None` is the absence of the row.
#[derive(Clone, Copy)]
pub(crate) struct BrokenChain {
    /// The state that the earlier lines have left.
    pub(crate) left: Option<StateId>,
    pub(crate) claimed: Option<StateId>,
}

/// The content of a line.
#[derive(PartialEq)]
pub(crate) enum LogRecord {
    Command(Exchange),
    Row(ObservedRow),
    /// A line that could not be read, with the row that it is about, if that much is clear.
    Unreadable(Option<RowId>),
}

impl LogRecord {
    /// The row that the line shows or addresses.
    pub(crate) fn row(&self, system: &System) -> Option<(EntityId, &Value)> {
        match self {
            Self::Command(exchange) => Some((exchange.entity, exchange.key(system))),
            Self::Row(seen) => Some((seen.entity, &seen.key)),
            Self::Unreadable(row) => row.as_ref().map(|(entity, key)| (*entity, key)),
        }
    }
}

/// A command, and its reply if the log contains it.
#[derive(PartialEq)]
pub(crate) struct Exchange {
    pub(crate) command: CommandId,
    pub(crate) entity: EntityId,
    pub(crate) input: Input,
    pub(crate) reply: Option<Reply>,
    /// All that is known of its outcome, if it has no reply.
    pub(crate) result: Option<CommandResult>,
}

/// The part of a reply that a log has instead of the whole.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum CommandResult {
    Success,
    /// The line says nothing, and the user has given `--succeeded`.
    AssumedSuccess,
    /// A rejection, or a timer that is not due.
    Refusal,
    Outcome(OutcomeId),
    Error(ErrorId),
    /// The command was sent, and may or may not have been executed.
    UnknownEffect,
}

impl CommandResult {
    /// Returns true if an outcome of a command has this result.
    pub(crate) fn admits(self, command: &Command, id: OutcomeId) -> bool {
        let outcome = command.outcome(id);
        match self {
            Self::Success | Self::AssumedSuccess => !Self::Refusal.admits(command, id),
            Self::Refusal => outcome.is_rejection() || (command.due.is_some() && id == Due::NOT_DUE),
            Self::Outcome(logged) => id == logged,
            Self::Error(logged) => matches!(outcome.effect, Effect::Reject { error, .. } if error == logged),
            Self::UnknownEffect => true,
        }
    }
}

impl Exchange {
    /// Returns true if the command may or may not have been executed.
    pub(crate) fn is_uncertain(&self) -> bool {
        self.result == Some(CommandResult::UnknownEffect)
    }

    /// Returns true if the line says that the command was rejected.
    pub(crate) fn is_rejected(&self, system: &System) -> bool {
        match self.result {
            Some(CommandResult::Refusal | CommandResult::Error(_)) => true,
            Some(CommandResult::Outcome(id)) => system.command(self.command).outcome(id).is_rejection(),
            _ => self.reply.as_ref().is_some_and(|reply| reply.error.is_some()),
        }
    }

    /// The key of the addressed row.
    pub(crate) fn key(&self, system: &System) -> &Value {
        self.input.0[system.command(self.command).key_input].as_ref().expect("a key is not optional")
    }
}

/// An observed row, or its absence.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct ObservedRow {
    pub(crate) entity: EntityId,
    pub(crate) key: Value,
    pub(crate) row: Option<Row>,
    /// The identity that the source gives to the row until it is deleted.
    pub(crate) uid: Option<Rc<str>>,
}

impl ObservedRow {
    /// The state, or `None` if the row is absent.
    pub(crate) fn state(&self) -> Option<StateId> {
        self.row.as_ref().map(|row| row.state)
    }

    /// Describes how the row contradicts the facts of its state.
    pub(crate) fn contradiction(&self, system: &System) -> Option<String> {
        contradiction(system.entity(self.entity), self.row.as_ref()?)
    }
}
