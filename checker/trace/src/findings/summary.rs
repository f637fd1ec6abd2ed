//! The totals of a log, as the reports show them. The module `counter` fills them in.

use super::advice::Advice;
use crate::follow::moves::StateChange;
use crate::read::flaw::Cause;
use serde::Serialize;

/// The totals of a log.
#[derive(Debug, Default, Serialize)]
pub struct LogSummary {
    /// The number of rows that lines show or address.
    pub(crate) rows: u64,
    /// The numbers of rows and lines that are unexplained or break a rule.
    pub(crate) deviating_rows: u64,
    pub(crate) deviating_lines: u64,
    /// The number of unreadable lines after which every row was unknown.
    pub(crate) lines_that_hide_all_rows: u64,
    /// The cause for the first line that was not checked.
    #[serde(skip)]
    pub(crate) first_cause: Option<Cause>,
    /// The kinds of findings, the most frequent first.
    pub(crate) kinds: Vec<FindingKind>,
    pub(crate) entities: Vec<EntityTotals>,
    #[serde(skip)]
    pub(crate) advice: Option<Advice>,
    /// The signs that the log was misread, each with the options that settle it. Nothing is established with one.
    #[serde(skip)]
    pub(crate) doubts: Vec<String>,
    /// Remarks on the options, and on what the proposal leaves open.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) notes: Vec<String>,
    /// Every finding, if that was asked for.
    #[serde(skip)]
    pub(crate) findings: Option<Vec<FindingReport>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum FindingClass {
    Unexplained,
    BrokenRule,
    /// The line is unreadable, or was not decided.
    Unchecked,
}

/// One finding.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct FindingReport {
    pub(crate) line: u64,
    pub(crate) finding: FindingClass,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) entity: Option<String>,
    /// The key, as in the wire format.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) key: Option<serde_json::Value>,
    /// What the findings of its kind have in common.
    pub(crate) kind: String,
    /// The fields that differ from what the closest outcome leaves.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) fields: Vec<String>,
    pub(crate) detail: String,
}

/// The findings with the same class, entity and words.
#[derive(Debug, Serialize)]
pub(crate) struct FindingKind {
    pub(crate) lines: u64,
    pub(crate) rows: u64,
    /// The first of them.
    pub(crate) example: FindingReport,
    /// The change of state, if no outcome makes it.
    #[serde(skip)]
    pub(crate) undeclared: Option<StateChange>,
    /// The line that was counted last.
    #[serde(skip)]
    pub(super) last_line: u64,
}

#[derive(Debug, Serialize)]
pub(crate) struct EntityTotals {
    pub(crate) entity: String,
    /// The number of rows in each state after the last line, in declared order.
    pub(crate) states: Vec<StateTotal>,
    /// The number of rows whose last state the log leaves open.
    pub(crate) unknown: u64,
    pub(crate) moves: Vec<MoveTotal>,
}

#[derive(Debug, Serialize)]
pub(crate) struct StateTotal {
    pub(crate) state: String,
    pub(crate) rows: u64,
}

/// The number of changes from one state to another. `None` is the absence of the row.
#[derive(Debug, Serialize)]
pub(crate) struct MoveTotal {
    pub(crate) from: Option<String>,
    pub(crate) to: Option<String>,
    pub(crate) count: u64,
    #[serde(skip)]
    pub(crate) change: StateChange,
}

impl LogSummary {
    /// The kinds that are faults of the system.
    pub(crate) fn deviations(&self) -> impl Iterator<Item = &FindingKind> + Clone {
        self.kinds.iter().filter(|kind| kind.example.finding != FindingClass::Unchecked)
    }

    pub(crate) fn unchecked(&self) -> impl Iterator<Item = &FindingKind> + Clone {
        self.kinds.iter().filter(|kind| kind.example.finding == FindingClass::Unchecked)
    }
}
