//! The faults that no declaration can express, and how each of them spoils a step or a view.
//!
//! Some need a memory. For example, `EventRepeated` on `Pay.paid` remembers the event of that outcome until the next
//! reply that has none.

use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{Row, RowChange, StepResult, Value, World};
use selvedge_spec::ir::{CommandId, EntityId, EventId, OutcomeId, System};
use std::borrow::Cow;

/// A fault in the execution of a declaration.
#[derive(Clone, Copy, Debug)]
pub(crate) enum InterpreterFault {
    /// The outcome does not change the state.
    StateKept((CommandId, OutcomeId)),
    /// The rejection deletes the row.
    RejectionDeletes((CommandId, OutcomeId)),
    /// The outcome's event is emitted again with the next reply that has no event.
    EventRepeated((CommandId, OutcomeId)),
    /// The change of the addressed row is also made to every other row of the entity.
    OthersWritten((CommandId, OutcomeId)),
    /// The command changes the first row instead of the addressed one.
    IdentitySkipped(CommandId),
    /// The command changes the addressed row and returns the reply for another row.
    AnswerForAnother(CommandId),
    /// The view with this index shows the rows before the last command.
    ViewLate(usize),
    /// The view with this index still shows deleted rows.
    ViewKeepsDeleted(usize),
    /// A created row keeps the fields of the deleted row of the same identity.
    DeletionRemembered(EntityId),
}

/// An event with its payload.
type RepeatedEvent = (EventId, Vec<Option<Value>>);

/// The state of a fault between commands.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum FaultMemory {
    Nothing,
    /// For `ViewLate`: the rows as they were before the last command.
    Before(World),
    /// For `ViewKeepsDeleted` and `DeletionRemembered`: the last deleted row of each identity.
    Deleted(World),
    /// For `EventRepeated`: the event to emit again.
    Event(RepeatedEvent),
}

impl FaultMemory {
    /// The event to add to a reply that has none.
    pub(super) fn event_to_repeat(&self) -> Option<&RepeatedEvent> {
        if let Self::Event(event) = self { Some(event) } else { None }
    }

    fn deleted_rows(&self) -> Option<&World> {
        if let Self::Deleted(deleted) = self { Some(deleted) } else { None }
    }
}

/// A step as the interpreter has executed it, before a fault spoils its result.
pub(super) struct FaultlessStep<'a> {
    pub(super) command: CommandId,
    pub(super) result: &'a StepResult,
    pub(super) rows_before: &'a World,
    pub(super) memory_before: &'a FaultMemory,
}

impl FaultlessStep<'_> {
    fn has_outcome(&self, outcome: (CommandId, OutcomeId)) -> bool {
        outcome == (self.command, self.result.outcome)
    }

    fn addressed_row<'w>(&self, rows: &'w World) -> Option<&'w Row> {
        rows.row(self.result.entity, &self.result.key)
    }

    /// The remembered deleted rows after this step. The row that it deletes joins them if it `matters`.
    fn deleted_rows_after(&self, system: &System, matters: impl Fn(&Row) -> bool) -> World {
        let StepResult { entity, key, change, .. } = self.result;
        let mut deleted = self.memory_before.deleted_rows().cloned().unwrap_or_else(|| World::empty(system));

        match (change, self.addressed_row(self.rows_before)) {
            (RowChange::Deleted, Some(row)) if matters(row) => deleted.put(*entity, row.clone()),
            (RowChange::Created(_) | RowChange::Deleted, _) => deleted.remove(*entity, key),
            _ => {}
        }
        deleted
    }
}

impl InterpreterFault {
    /// Returns true if a command affects rows of other identities.
    pub(super) fn crosses_rows(self) -> bool {
        matches!(self, Self::OthersWritten(_) | Self::IdentitySkipped(_) | Self::AnswerForAnother(_))
    }

    /// Spoils the `rows` after a step, if the fault concerns that step. `IdentitySkipped` and `AnswerForAnother` do
    /// nothing here: `super::subject` executes their command with another key.
    pub(super) fn corrupt_rows(self, step: &FaultlessStep<'_>, rows: &mut World) {
        match self {
            Self::StateKept(outcome) if step.has_outcome(outcome) => restore_state(step, rows),
            Self::RejectionDeletes(outcome) if step.has_outcome(outcome) => {
                rows.remove(step.result.entity, &step.result.key);
            }
            Self::OthersWritten(outcome) if step.has_outcome(outcome) => copy_to_all_rows(step, rows),
            Self::DeletionRemembered(entity) if entity == step.result.entity => revive_fields(step, rows),
            _ => {}
        }
    }

    /// The memory of the fault after a step, whose `reply` has no repeated event yet.
    pub(super) fn memory_after(self, step: &FaultlessStep<'_>, reply: &Reply, system: &System) -> FaultMemory {
        match self {
            Self::ViewLate(_) => FaultMemory::Before(step.rows_before.clone()),
            Self::ViewKeepsDeleted(_) => FaultMemory::Deleted(step.deleted_rows_after(system, |_| true)),
            Self::DeletionRemembered(entity) => {
                // An old value shows only in a field that the created row leaves absent, and such a field is optional.
                // Forgetting the other rows spares the search many worlds.
                let matters = |row: &Row| entity == step.result.entity && has_optional_value(system, entity, row);
                FaultMemory::Deleted(step.deleted_rows_after(system, matters))
            }
            Self::EventRepeated(outcome) => match &reply.event {
                Some(event) if outcome == (reply.command, reply.outcome) => FaultMemory::Event(event.clone()),
                Some(_) => step.memory_before.clone(),
                // This reply takes the remembered event, if there is one.
                None => FaultMemory::Nothing,
            },
            Self::StateKept(_)
            | Self::RejectionDeletes(_)
            | Self::OthersWritten(_)
            | Self::IdentitySkipped(_)
            | Self::AnswerForAnother(_) => FaultMemory::Nothing,
        }
    }

    /// The rows from which the view with this index is computed, in place of the true `rows`.
    pub(super) fn rows_seen_by_view<'w>(
        self,
        view: usize,
        memory: &'w FaultMemory,
        rows: &'w World,
        system: &System,
    ) -> Cow<'w, World> {
        match (self, memory) {
            (Self::ViewLate(faulty), FaultMemory::Before(before)) if faulty == view => Cow::Borrowed(before),
            (Self::ViewKeepsDeleted(faulty), FaultMemory::Deleted(deleted)) if faulty == view => {
                Cow::Owned(World::merge(system, [deleted, rows]))
            }
            _ => Cow::Borrowed(rows),
        }
    }
}

/// Gives the addressed row the state that it had before the step.
fn restore_state(step: &FaultlessStep<'_>, rows: &mut World) {
    if let (Some(before), Some(after)) = (step.addressed_row(step.rows_before), step.addressed_row(rows)) {
        let row = Row { state: before.state, ..after.clone() };
        rows.put(step.result.entity, row);
    }
}

/// Makes every row of the entity a copy of the addressed one, or deletes all if that is gone.
fn copy_to_all_rows(step: &FaultlessStep<'_>, rows: &mut World) {
    let entity = step.result.entity;
    let addressed = step.addressed_row(rows).cloned();
    let keys: Vec<Value> = rows.rows(entity).map(|row| row.key.clone()).collect();

    for key in keys {
        match &addressed {
            Some(row) => rows.put(entity, Row { key, ..row.clone() }),
            None => rows.remove(entity, &key),
        }
    }
}

/// Fills the absent fields of a created row from the deleted row of the same identity.
fn revive_fields(step: &FaultlessStep<'_>, rows: &mut World) {
    let RowChange::Created(created) = &step.result.change else { return };
    let Some(deleted) = step.memory_before.deleted_rows().and_then(|rows| step.addressed_row(rows)) else { return };

    let fields = created.fields.iter().zip(&deleted.fields).map(|(new, old)| new.clone().or(old.clone()));
    rows.put(step.result.entity, Row { fields: fields.collect(), ..created.clone() });
}

fn has_optional_value(system: &System, entity: EntityId, row: &Row) -> bool {
    let mut fields = system.entity(entity).fields.iter().zip(&row.fields);
    fields.any(|(field, value)| field.optional && value.is_some())
}
