//! The things that a run can show.

use crate::ledger::{is_merged, is_overflow};
use crate::rules::RuleId;
use crate::state_graph::{Cell, StateGraph};
use selvedge_spec::ir::{MoveId, StateId, System};

/// Something that a run can show, and on which a verdict depends.
///
/// An approximation has more runs than the system. So an observation that it lacks is impossible, but one that it has
/// counts only after a real run has shown it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Observation {
    /// A rule is violated, or its example is found.
    Decides(RuleId),
    /// A rule cannot be evaluated.
    Fails(RuleId),
    /// The premise of a declared rule holds.
    Exercises(RuleId),
    /// A command has an outcome for a row in a state, or for an absent row.
    Cell(Cell),
    /// A row of the entity with this index takes a move.
    Move(usize, MoveId),
    /// A row of the entity with this index is in a state.
    State(usize, StateId),
}

impl Observation {
    /// Iterates over the cells, moves and states that a graph covers.
    pub(crate) fn coverage_of(graph: &StateGraph) -> impl Iterator<Item = Self> {
        let moves = graph.moves.iter().map(|(entity, taken)| Self::Move(*entity, *taken));
        let states = graph.states.iter().map(|(entity, state)| Self::State(*entity, *state));
        graph.cells.iter().copied().map(Self::Cell).chain(moves).chain(states)
    }

    /// Returns true if it records that a message was lost or merged with an equal one, because the hidden rows that
    /// hold waiting messages could not follow the real outbox.
    pub(crate) fn is_beyond_bound(self, system: &System) -> bool {
        let Self::State(entity, state) = self else { return false };
        is_overflow(system, entity, state) || is_merged(system, entity, state)
    }

    /// Returns true if it is a reached outcome, move or state.
    pub(crate) fn is_about_coverage(self) -> bool {
        self.rule().is_none()
    }

    /// Returns the rule that it is about; `None` if it is about coverage.
    pub(crate) fn rule(self) -> Option<RuleId> {
        match self {
            Self::Decides(rule) | Self::Fails(rule) | Self::Exercises(rule) => Some(rule),
            Self::Cell(_) | Self::Move(..) | Self::State(..) => None,
        }
    }

    /// Returns true if a report shows the path to it.
    pub(crate) fn has_path(self) -> bool {
        matches!(self, Self::Decides(_) | Self::Fails(_))
    }
}
