//! The steps of a path as reports show them: command, outcome, every changed row, and the outcome's text.

mod describe;

pub(crate) use describe::{ValueText, call_text, wire_text};
pub use describe::{command_text, describe_path, describe_path_from};

use crate::report::flow::StepFlow;
use serde::{Deserialize, Serialize};

/// The state of a row that does not exist.
const ABSENT: &str = "absent";

/// One step of a path.
#[derive(Clone, Debug, Serialize)]
pub struct StepReport {
    /// The command with its input: `RecordCheck(name: "a", generation: 1)`.
    pub command: String,
    /// The command as JSON.
    pub wire: serde_json::Value,
    /// The entity that the command addresses.
    pub entity: String,
    /// The identity of the row that it addresses: `"a"`.
    pub row: String,
    /// The phase of an asynchronous command: issued or executed. `None` if this step does both.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub late: Option<Late>,
    /// The actor that issues the command; `None` if any client may.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// The outcome that the declaration requires, by its name on the wire; `under way` for a command that is only
    /// issued.
    pub outcome: String,
    /// The emitted event: `LoomAgentApplied(name: "a", generation: 1)`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event: Option<String>,
    /// The other events. That of another row starts with the row: `Seat[2]: SeatFreed(seat: 2)`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub more_events: Vec<String>,
    /// The reported error.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    /// The state of the row before the step, or `absent`.
    pub from: String,
    /// The state of the row after the step, or `absent`.
    pub to: String,
    /// The move, if the outcome makes one.
    #[serde(rename = "move", skip_serializing_if = "Option::is_none")]
    pub taken: Option<String>,
    /// The changed fields of the addressed row.
    pub changes: Vec<Change>,
    /// The other rows that the step changed, by entity and key.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub others: Vec<ChangedRow>,
    /// The deciding line of the declaration, as `path:line`.
    pub line: String,
    /// The text of the whole outcome that begins there, on one line.
    pub source: String,
    /// The milliseconds that pass, if the step is no command but a wait.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub passes_ms: Option<i64>,
    /// The milliseconds by which the clock of the command's actor is ahead, if it is not right.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub skew_ms: Option<i64>,
    /// The sender and the emitted messages, for the sequence diagram.
    #[doc(hidden)]
    #[serde(skip)]
    pub flow: StepFlow,
}

impl StepReport {
    /// The outcome as text for people. For a command that is only issued it is `issued`; the JSON format keeps the
    /// name `under way` of the first release.
    #[must_use]
    pub fn outcome_text(&self) -> &str {
        if self.late == Some(Late::Issued) { "issued" } else { &self.outcome }
    }

    /// Lists the changes of all rows. Those of another row than the addressed one name it: `Stock[1]` for its state,
    /// and `Stock[1].left` for a field.
    #[must_use]
    pub fn all_changes(&self) -> Vec<Change> {
        let mut all = self.changes.clone();
        for changed in &self.others {
            let name = format!("{}[{}]", changed.entity, changed.row);
            if changed.from != changed.to {
                let state = |state: &String| Some(state.clone()).filter(|state| state != ABSENT);
                all.push(Change {
                    field: name.clone(),
                    before: state(&changed.from),
                    after: state(&changed.to),
                    lengths: None,
                });
            }
            for change in &changed.changes {
                all.push(Change { field: format!("{name}.{}", change.field), ..change.clone() });
            }
        }
        all
    }

    /// The events and the error, each after its verb: `emits` or `reports`.
    pub fn messages(&self) -> impl Iterator<Item = (&'static str, &str)> {
        let events = self.event.iter().chain(&self.more_events).map(|event| ("emits", event.as_str()));
        events.chain(self.error.as_deref().map(|error| ("reports", error)))
    }

    /// A step that addresses no row.
    #[must_use]
    pub fn bare(command: String, wire: serde_json::Value, outcome: String) -> Self {
        Self {
            command,
            wire,
            entity: String::new(),
            row: String::new(),
            late: None,
            by: None,
            outcome,
            event: None,
            more_events: Vec::new(),
            error: None,
            from: String::new(),
            to: String::new(),
            taken: None,
            changes: Vec::new(),
            others: Vec::new(),
            line: String::new(),
            source: String::new(),
            passes_ms: None,
            skew_ms: None,
            flow: StepFlow::default(),
        }
    }
}

/// The phase of a command that is delivered after it was issued.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Late {
    /// The command is issued, based on the current content of the views.
    Issued,
    /// The command is delivered and executed.
    Lands,
}

/// The value of a field before and after a step; `None` if the field is absent.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Change {
    /// The field.
    pub field: String,
    /// Its value before.
    pub before: Option<String>,
    /// Its value after.
    pub after: Option<String>,
    /// Both values in milliseconds, if the field is a duration.
    #[doc(hidden)]
    #[serde(skip)]
    pub lengths: Option<[Option<i128>; 2]>,
}

/// A row that a step changed although its command addresses another.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ChangedRow {
    /// The entity.
    pub entity: String,
    /// The key, as JSON.
    pub row: String,
    /// The state before the step, or `absent`.
    pub from: String,
    /// The state after the step, or `absent`.
    pub to: String,
    /// The changed fields.
    pub changes: Vec<Change>,
}
