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
