//! The changes that a step makes, from which the world after it is defined.
//!
//! For `set { paid = true }` on the row `k`, a change selects `(= key k)` and writes 1 to the value of `paid`.

use super::signature::RowFunction;
use selvedge_spec::ir::{CommandId, EntityId, OutcomeId};

/// The new value of each function for some rows. A later entry overrides an earlier one.
pub(super) type Writes = Vec<(RowFunction, String)>;

/// A change of the rows whose key satisfies a formula.
#[derive(Clone)]
pub(super) struct EncodedChange {
    pub origin: ChangeOrigin,
    pub entity: EntityId,
    /// The formula over [`super::KEY`] that is true for the changed rows.
    pub selects: String,
    /// The named key of the only row that it can change; `None` if it can change several.
    pub only_key: Option<String>,
    pub writes: Writes,
}

/// The part of the declaration that makes a change.
#[derive(Clone, Copy)]
pub(super) struct ChangeOrigin {
    pub command: CommandId,
    pub outcome: OutcomeId,
    pub part: OutcomePart,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum OutcomePart {
    /// The effect on the row that the command addresses. Each outcome has exactly one, which may write nothing.
    Addressed,
    Also,
}

/// The changes of all outcomes that can answer in one step.
#[derive(Clone, Default)]
pub(super) struct Changes(Vec<EncodedChange>);

impl Changes {
    pub(super) fn add(&mut self, changes: impl IntoIterator<Item = EncodedChange>) {
        self.0.extend(changes);
    }

    /// Lists the changes that the step makes to the rows of an entity.
    pub(super) fn of(&self, entity: EntityId) -> impl Iterator<Item = &EncodedChange> {
        self.0.iter().filter(move |change| change.entity == entity)
    }

    /// Returns true if the step may change a function.
    pub(super) fn is_written(&self, entity: EntityId, function: RowFunction) -> bool {
        self.of(entity).flat_map(|change| &change.writes).any(|(written, _)| *written == function)
    }
}
