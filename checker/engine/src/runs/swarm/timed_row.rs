//! The one row that a swarm follows, with the time.

use selvedge_spec::interpret::Row;
use selvedge_spec::ir::{EntityId, StateId, System};
use selvedge_spec::values::nth;

/// A row at an instant.
#[derive(Clone)]
pub(super) struct TimedRow {
    /// Unless it `exists`, only its key has a meaning, and all its fields are absent. Keeping it saves an allocation
    /// when it is created.
    pub(super) row: Row,
    pub(super) exists: bool,
    pub(super) now: i64,
}

impl TimedRow {
    pub(super) fn uncreated(system: &System, entity: EntityId) -> Self {
        let entity = system.entity(entity);
        let row =
            Row { key: nth(system, &entity.key.ty, 0), state: StateId(0), fields: vec![None; entity.fields.len()] };
        Self { row, exists: false, now: system.clock_start }
    }

    /// Returns the state; `None` if the row does not exist.
    pub(super) fn state(&self) -> Option<StateId> {
        self.existing().map(|row| row.state)
    }

    pub(super) fn existing(&self) -> Option<&Row> {
        if self.exists { Some(&self.row) } else { None }
    }
}

/// Numbers the states from 1, and the absence of the row as 0.
pub(super) fn state_index(state: Option<StateId>) -> usize {
    state.map_or(0, |state| state.0 + 1)
}
