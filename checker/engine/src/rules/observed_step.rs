//! One executed step, with the results of the system under check and of the interpreter.

use crate::state_graph::{InFlightCommand, Witness};
use crate::subject::OpaqueWorld;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{Input, OtherChange, Row, Value, World};
use selvedge_spec::ir::{Entity, EntityId, Outcome, Slot, StateId, StepBody};
use std::collections::BTreeSet;

/// One executed step. Rows, views and reply are those of the system under check.
pub(crate) struct ObservedStep<'a> {
    /// The store after the step.
    pub(crate) store: &'a OpaqueWorld,
    pub(crate) witness: Witness,
    /// The entity of the addressed row.
    pub(crate) entity: EntityId,
    /// The key of the addressed row.
    pub(crate) key: &'a Value,
    /// The outcome that answered.
    pub(crate) outcome: &'a Outcome,
    pub(crate) input: &'a Input,
    pub(crate) reply: &'a Reply,
    /// The command as it was issued, if it was in flight before this step.
    pub(crate) in_flight: Option<&'a InFlightCommand>,
    /// The changes of other rows that the interpreter computed; empty if another outcome answered than it expects.
    pub(crate) related_changes: &'a [OtherChange],
    pub(crate) before: &'a World,
    pub(crate) after: &'a World,
}

impl<'a> ObservedStep<'a> {
    /// Returns the addressed row before the step.
    pub(crate) fn row_before(&self) -> Option<&'a Row> {
        self.before.row(self.entity, self.key)
    }

    /// Returns the addressed row after the step.
    pub(crate) fn row_after(&self) -> Option<&'a Row> {
        self.after.row(self.entity, self.key)
    }

    /// Returns the state of the addressed row before the step.
    pub(crate) fn state_before(&self) -> Option<StateId> {
        self.row_before().map(|row| row.state)
    }

    /// Returns the state of the addressed row after the step.
    pub(crate) fn state_after(&self) -> Option<StateId> {
        self.row_after().map(|row| row.state)
    }

    /// Returns true if a rule over steps applies to this command and outcome.
    pub(crate) fn is_subject_of(&self, rule: &StepBody) -> bool {
        rule.command.is_none_or(|command| command == self.reply.command)
            && rule.outcome.is_none_or(|outcome| outcome == self.reply.outcome)
    }

    /// Returns the rows of a world that the step must not change.
    pub(crate) fn unrelated_rows<'w>(&self, world: &'w World) -> Vec<(EntityId, &'w Row)> {
        world.all_rows().filter(|(entity, row)| !self.may_change(*entity, &row.key)).collect()
    }

    fn may_change(&self, entity: EntityId, key: &Value) -> bool {
        let is_addressed = entity == self.entity && key == self.key;
        is_addressed || self.related_changes.iter().any(|related| related.entity == entity && related.key == *key)
    }

    pub(crate) fn has_event(&self) -> bool {
        self.reply.event.is_some() || !self.reply.more_events.is_empty()
    }

    /// Describes a change by an outcome that must change nothing.
    pub(crate) fn describe_change(&self, verb: &str) -> String {
        let what = if self.has_event() { "emitted an event" } else { "changed a row" };
        format!("`{}`, which {verb}, {what}", self.outcome.wire)
    }
}

/// Returns true if two rows agree in these columns, or both are absent.
pub(crate) fn agree_in(columns: &BTreeSet<Slot>, left: Option<&Row>, right: Option<&Row>) -> bool {
    match (left, right) {
        (Some(left), Some(right)) => columns.iter().all(|column| left.slot(*column) == right.slot(*column)),
        (left, right) => left.is_none() == right.is_none(),
    }
}

/// Describes a difference between the event or error that was found and the expected one, given by their names.
pub(crate) fn describe_message(what: &str, found: &str, expected: &str) -> String {
    if found == expected {
        format!("the payload of the {what} `{found}` is not as declared")
    } else {
        format!("the {what} is `{found}` instead of `{expected}`")
    }
}

/// Describes the difference between the expected row and the one that was found.
pub(crate) fn describe_row(entity: &Entity, expected: Option<&Row>, found: Option<&Row>) -> String {
    match (expected, found) {
        (None, None) => "nothing differs".to_owned(),
        (None, Some(_)) => "a row exists that should not".to_owned(),
        (Some(_), None) => "the expected row does not exist".to_owned(),
        (Some(expected), Some(found)) if expected.state != found.state => {
            let found = &entity.state(found.state).name;
            let expected = &entity.state(expected.state).name;
            format!("the row is in state `{found}` instead of `{expected}`")
        }
        (Some(expected), Some(found)) => {
            let fields = entity.fields.iter().zip(expected.fields.iter().zip(&found.fields));
            let wrong: Vec<String> = fields
                .filter(|(_, (expected, found))| expected != found)
                .map(|(field, _)| format!("`{}`", field.name))
                .collect();
            format!("these fields are not as declared: {}", wrong.join(", "))
        }
    }
}
