//! The content of a line: a command with its reply, an observed row, or a deletion.

use super::symbolic::Window;
use selvedge_engine::rules::facts::contradiction;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{Input, Row, Value};
use selvedge_spec::ir::{CommandId, EntityId, System};
use std::rc::Rc;

/// The content of a line, with its number and its timestamp.
pub(super) struct LogLine {
    pub(super) number: u64,
    pub(super) record: LogRecord,
    pub(super) at: Option<jiff::Timestamp>,
    /// The instants of the steps that the line shows.
    pub(super) window: Window,
    /// An instant until which the rows were certainly as the lines before this one have left them, if no step is hidden.
    pub(super) waited_until: Option<i64>,
}

/// The content of a line.
pub(super) enum LogRecord {
    Command(Exchange),
    Row(Observation),
    /// A line that could not be read, with the row that it is about, if that much is clear.
    Unreadable(Option<(EntityId, Value)>),
}

impl LogRecord {
    /// The row that the line shows or addresses.
    pub(super) fn row(&self, system: &System) -> Option<(EntityId, &Value)> {
        match self {
            Self::Command(exchange) => Some((exchange.entity, exchange.key(system))),
            Self::Row(seen) => Some((seen.entity, &seen.key)),
            Self::Unreadable(row) => row.as_ref().map(|(entity, key)| (*entity, key)),
        }
    }
}

/// A command, and its reply if the log contains it.
pub(super) struct Exchange {
    pub(super) command: CommandId,
    pub(super) entity: EntityId,
    pub(super) input: Input,
    pub(super) reply: Option<Reply>,
    /// True if the command was sent, and may or may not have been executed.
    pub(super) is_uncertain: bool,
}

impl Exchange {
    /// The key of the addressed row.
    pub(super) fn key(&self, system: &System) -> &Value {
        self.input.0[system.command(self.command).key_input].as_ref().expect("a key is not optional")
    }
}

/// An observed row, or its absence.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Observation {
    pub(super) entity: EntityId,
    pub(super) key: Value,
    pub(super) row: Option<Row>,
    /// The identity that the source gives to the row until it is deleted.
    pub(super) uid: Option<Rc<str>>,
}

impl Observation {
    /// Describes how the row contradicts the facts of its state.
    pub(super) fn contradiction(&self, system: &System) -> Option<String> {
        contradiction(system.entity(self.entity), self.row.as_ref()?)
    }
}
