//! Counts the changes of state in a log, for its summary.

use selvedge_spec::ir::{EntityId, StateId};
use std::collections::BTreeMap;

/// A change of a row from one state to another. `None` is the absence of the row.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct StateChange {
    pub(crate) entity: EntityId,
    pub(crate) from: Option<StateId>,
    pub(crate) to: Option<StateId>,
}

/// The number of times that each change was made.
pub(crate) type Moves = BTreeMap<StateChange, u64>;

pub(crate) fn add_moves(sum: &mut Moves, more: &Moves) {
    for (change, count) in more {
        *sum.entry(*change).or_default() += count;
    }
}

/// The change that a line states, with the state before it.
#[derive(Clone, Copy)]
pub(crate) struct StatedMove {
    pub(crate) change: StateChange,
    /// The change from the state that the earlier lines have left, if that is known. Storing the row counts this one.
    pub(crate) inferred: Option<StateChange>,
}

impl StatedMove {
    /// Counts it in the place of the inferred change, after the row is stored.
    pub(crate) fn count(self, moves: &mut Moves) {
        if let Some(count) = self.inferred.and_then(|inferred| moves.get_mut(&inferred)) {
            *count -= 1;
            moves.retain(|_, count| *count > 0);
        }
        if self.change.from != self.change.to {
            *moves.entry(self.change).or_default() += 1;
        }
    }
}
