//! The findings at one line of a log.

use super::why::Deviation;
use crate::line::RowId;
use crate::read::flaw::Flaw;
use serde::Serialize;

/// A declared rule that a log violates, or a hazard that occurs in it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Broken {
    /// The number of the line.
    pub line: u64,
    /// The name of the rule.
    pub rule: String,
    /// True for a hazard: the declaration permits it.
    #[serde(rename = "hazard")]
    pub is_hazard: bool,
}

/// A result for one line. Each `u64` is the number of that line.
pub(crate) enum LogFinding {
    /// No run of the declaration produces the line.
    Unexplained(u64, Box<Deviation>),
    /// The line is invalid or could not be decided.
    Unchecked(u64, Flaw),
    /// The first line that breaks a rule or meets a hazard.
    Broken(Broken),
    /// Any line at which rows break a rule about each row alone.
    OffendingRows { line: u64, rule: String, rows: Vec<RowId> },
    /// A timer or a message is later than the bounds assume.
    Overdue(String),
    /// A message is delivered out of order, or twice.
    Misdelivered(String),
    /// The rule of this name is not decided, for this reason.
    Doubted(String, String),
    /// The line fits the declaration only if the log lacks some lines before it, which `--gaps` permits.
    Gap,
}

impl LogFinding {
    /// A line that was not checked, for a reason that has no further advice.
    pub(crate) fn unchecked(line: u64, words: impl Into<String>) -> Self {
        Self::Unchecked(line, Flaw::from(words.into()))
    }
}
