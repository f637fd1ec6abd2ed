//! Describes why a line of a log is unexplained, and which changes were possible instead.
//!
//! The search has refuted the line already; nothing here explains it after all. `rows` describes observed rows,
//! `closest` the outcome that nearly explains one, and `replies` commands. The summary groups deviations by their
//! `kind`, so that text has no key or value.
//!
//! For example, for order 7, `found` may be "it was Open and is now Shipped: no step leads there". Its `kind` is then
//! "Open -> Shipped, which is not declared".

mod closest;
mod replies;
mod rows;

pub(crate) use replies::other_reply;
pub(crate) use rows::{no_step, other_start, unfinished_step};

use super::explain::{ChangeCause, Explainer};
use super::knowledge::Knowledge;
use super::moves::StateChange;
use super::symbolic::TermEvaluator;
use super::timeline::instant;
use crate::line::{RowId, Window};
use selvedge_spec::interpret::{self, Row, Value, wire};
use selvedge_spec::ir::{Change, CommandId, EntityId, Field, StateId, System};
use selvedge_spec::print::duration;
use serde::Serialize;
use std::collections::BTreeSet;

/// The reason why a line is unexplained.
#[derive(Clone, Debug, Serialize)]
pub struct Why {
    /// The entity.
    pub entity: String,
    /// The identity, as JSON.
    pub row: String,
    /// The observation, and the previous state of the row.
    pub found: String,
    /// The outcome that is closest to explaining the line, and the difference.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nearest: Option<String>,
    /// The changes that were possible.
    pub instead: Vec<Instead>,
}

/// A possible next state of a row, and the outcomes that lead to it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Instead {
    /// The state, or `absent`.
    pub to: String,
    /// The outcomes, as `Command.outcome`.
    pub by: Vec<String>,
}

/// An unexplained line, with what a summary needs.
pub(crate) struct Deviation {
    pub(crate) why: Why,
    pub(crate) row: RowId,
    /// The words that it shares with the others of its kind.
    pub(crate) kind: String,
    /// The fields that differ from what the closest outcome leaves.
    pub(crate) fields: Vec<String>,
    /// The change of state, if no outcome makes it.
    pub(crate) undeclared: Option<StateChange>,
    /// True if the row differs from what the commands left only in instants, which are slightly earlier.
    pub(crate) is_slightly_early: bool,
    /// The second fault of a line that breaks the chain of `--before`: the move that it states is not declared.
    pub(crate) stated_move: Option<Box<Deviation>>,
}

impl Deviation {
    fn new(system: &System, entity: EntityId, key: &Value, kind: String, found: String) -> Self {
        let declared = system.entity(entity);
        let why = Why {
            entity: declared.name.text.clone(),
            row: wire::encode_value(system, &declared.key.ty, key).to_string(),
            found,
            nearest: None,
            instead: Vec::new(),
        };
        let row = (entity, key.clone());
        Self { why, row, kind, fields: Vec::new(), undeclared: None, is_slightly_early: false, stated_move: None }
    }

    pub(crate) fn entity(&self) -> EntityId {
        let (entity, _) = self.row;
        entity
    }

    /// Adds the fields that differ, by their positions.
    fn with_fields(mut self, system: &System, fields: &[usize]) -> Self {
        let declared = &system.entity(self.entity()).fields;
        self.fields = fields.iter().map(|index| declared[*index].name.text.clone()).collect();
        if !fields.is_empty() {
            self.kind = format!("{}, with another `{}`", self.kind, self.fields.join("`, `"));
        }
        self
    }
}

/// Describes a timer that becomes due only after the window of a line, the span in which its step can have happened.
fn early_timer(explainer: &Explainer, command: CommandId, row: Option<&Row>, window: Window) -> Option<String> {
    let Ok(Some(due)) = interpret::due_at(explainer.system, command, row?) else {
        // The command is no timer of this row, or its instant cannot be computed.
        return None;
    };

    let gap = due - window.last;
    if gap <= 0 {
        return None;
    }
    Some(format!("it is {} early, because the timer is due at {}", duration(gap), instant(due)))
}

/// The name of a state, or `absent`.
fn state_name(system: &System, entity: EntityId, state: Option<StateId>) -> String {
    state.map_or("absent".to_owned(), |state| system.entity(entity).state(state).name.text.clone())
}

/// The states that a row may have, in words such as `Open or Shut`.
fn possible_states(system: &System, knowledge: &Knowledge, entity: EntityId, key: &Value) -> String {
    let states: BTreeSet<_> =
        knowledge.possibilities(system, entity, key).iter().map(|possibility| possibility.row().state()).collect();
    states.into_iter().map(|state| state_name(system, entity, state)).collect::<Vec<_>>().join(" or ")
}

/// The name of the state to which a change leads. `None` if the change is impossible in the state `before`.
fn state_name_after(system: &System, change: Change, before: Option<StateId>) -> Option<String> {
    let mut states_or_absent = system.entity(change.entity).state_ids().map(Some).chain([None]);
    states_or_absent
        .find(|to| TermEvaluator::can_lead(system, change, before, *to))
        .map(|to| state_name(system, change.entity, to))
}

fn value_text(system: &System, field: &Field, value: Option<&Value>) -> String {
    value.map_or("absent".to_owned(), |value| wire::encode_value(system, &field.ty, value).to_string())
}

fn outcome_name(cause: &ChangeCause) -> String {
    format!("{}.{}", cause.command.name, cause.outcome().name)
}
