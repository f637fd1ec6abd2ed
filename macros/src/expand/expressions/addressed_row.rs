//! An emitted function's knowledge of the row that `self` names.

use selvedge_spec::ir::{Command, Outcome, StateId};

/// The addressed row, as far as it is known where an expression is evaluated.
///
/// It has no default: each function states what it knows, and every expression gets that through its
/// [`Roots`](super::place::Roots).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AddressedRow {
    /// There is no row.
    Absent,
    /// The row is in this state.
    In(StateId),
    /// There is a row in some state.
    Present,
    /// The function runs with and without the row, which it has as an `Option<&_>`.
    Optional,
}

impl AddressedRow {
    /// The row in the method of an outcome, which all states share.
    pub(crate) fn of_outcome(command: &Command, outcome: &Outcome) -> Self {
        if outcome.effect.creates() {
            return Self::Absent;
        }
        let mut without_row = command.answers.absent.iter().map(|id| command.outcome(*id));
        if without_row.any(|other| other.name.text == outcome.name.text) { Self::Optional } else { Self::Present }
    }
}

impl From<Option<StateId>> for AddressedRow {
    fn from(state: Option<StateId>) -> Self {
        state.map_or(Self::Absent, Self::In)
    }
}
