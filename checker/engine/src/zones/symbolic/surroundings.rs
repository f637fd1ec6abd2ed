//! The context in which an expression is evaluated.

use selvedge_spec::interpret::{Scope, Value, World};
use selvedge_spec::ir::{EntityId, System};

/// The context of an expression: the rows and inputs that it can name, and the clock that it reads.
#[derive(Clone)]
pub(in crate::zones) struct Surroundings<'w> {
    pub(super) scope: Scope<'w>,
    /// The rows over which quantifiers range.
    pub(in crate::zones) rows: &'w World,
    /// The largest amount by which the clock that `now` reads differs from the true time.
    pub(super) skew: i64,
    /// True if `basis`, the row that the sender of a command has seen, is an earlier row whose instants are not kept.
    pub(super) has_old_basis: bool,
}

impl<'w> Surroundings<'w> {
    /// Creates surroundings in which `now` is the true time.
    pub(in crate::zones) fn new(scope: Scope<'w>, rows: &'w World) -> Self {
        Self { scope, rows, skew: 0, has_old_basis: false }
    }

    /// Creates the surroundings of a condition on a whole world.
    pub(in crate::zones) fn world(system: &'w System, rows: &'w World) -> Self {
        Self::new(Scope::world(system, rows), rows)
    }

    pub(in crate::zones) fn with_skew(self, skew: i64) -> Self {
        Self { skew, ..self }
    }

    pub(in crate::zones) fn with_old_basis(self, has_old_basis: bool) -> Self {
        Self { has_old_basis, ..self }
    }

    /// Iterates over the rows of an entity, each bound in surroundings of its own.
    pub(in crate::zones) fn each(&self, entity: EntityId) -> impl Iterator<Item = Self> {
        let bind = move |row| Self { scope: self.scope.clone().with_bound_row(entity, row), ..*self };
        self.rows.rows(entity).map(bind)
    }

    /// Binds an element of a list.
    pub(super) fn with_element(&self, index: usize, element: &'w Value) -> Self {
        Self { scope: self.scope.clone().with_element(index, element), ..*self }
    }
}
