//! The kinds of features, and their sightings.

use crate::state_graph::Cell;
use crate::support::fast_map::hash;
use selvedge_spec::ir::{CommandId, EntityId, FieldId, OutcomeId, StateId};
use std::cmp::Ordering;
use std::hash::Hash;

/// Each number of rows up to this one is a feature. Beyond it, only each doubling is.
const EXACT_COUNTS: usize = 4;

/// The kinds of features, which get equal shares of the search.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum FeatureKind {
    /// An outcome answers in a state, or right after another of its command.
    Cell,
    /// A part of a guard has a value.
    Guard,
    /// A part of a guard has a value, in a command with an outcome that no path has reached yet.
    Goal(CommandId),
    /// A part of an open rule has a value, or counts a number of rows.
    Rule,
    /// A number of rows is in a state, a row in a state refers to one in another, or a list is long.
    Rows,
    /// A row in a state has a positive number in a field, or a number of an open rule in some order with another.
    Number,
}

impl FeatureKind {
    pub(super) const COUNT: usize = 6;

    pub(super) fn index(self) -> usize {
        match self {
            Self::Cell => 0,
            Self::Guard => 1,
            Self::Goal(_) => 2,
            Self::Rule => 3,
            Self::Rows => 4,
            Self::Number => 5,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Feature {
    pub(super) kind: FeatureKind,
    /// A hash of the outcome, the condition or the rows that the feature is about. A collision only costs a path.
    pub(super) subject: u64,
    /// The value of the condition, or true if the list is long. It is true for all other features.
    pub(super) value: bool,
}

impl Feature {
    pub(super) fn opposite(self) -> Self {
        Self { value: !self.value, ..self }
    }
}

/// A feature that a step has shown.
#[derive(Clone, Copy)]
pub(super) struct Sighting {
    pub(super) feature: Feature,
    /// For a comparison of numbers, one more than the difference of its sides. For a list that is not yet long, the
    /// number of elements that it lacks. Else 0.
    pub(super) distance: u128,
}

impl Sighting {
    /// The distance of a condition that is no comparison of numbers.
    pub(super) const NO_DISTANCE: u128 = 0;

    /// Returns the distance of a comparison of two numbers. It differs from [`Self::NO_DISTANCE`] even if they are
    /// equal.
    pub(super) fn distance_between(left: i128, right: i128) -> u128 {
        left.abs_diff(right).saturating_add(1)
    }

    /// Returns how far apart the sides of an observed condition were; `None` if it is no comparison of numbers, or if
    /// the result is too large.
    pub(super) fn difference_of_sides(&self) -> Option<i64> {
        i64::try_from(self.distance.checked_sub(1)?).ok()
    }
}

/// A fact about a step or about the rows after it. The parts of conditions have their features in `conditions`.
#[derive(Clone, Copy)]
pub(super) enum StepFact {
    /// A command has had an outcome in a state of its row.
    Outcome(Cell),
    /// Two consecutive steps of one command have had these outcomes.
    OutcomePair { command: CommandId, earlier: OutcomeId, later: OutcomeId },
    /// An entity has `count` rows in a state. Large counts share a feature; see [`bucket`].
    RowCount { entity: EntityId, state: StateId, count: usize },
    /// A field of a row in `state` refers to a row in `target_state`, which is `None` if that row does not exist.
    Reference { entity: EntityId, state: StateId, field: FieldId, target_state: Option<StateId> },
    /// A list lacks this many elements to count as long.
    ListLength { entity: EntityId, field: FieldId, missing: usize },
    /// A row in a state has a positive number in a field.
    PositiveNumber { entity: EntityId, state: StateId, field: FieldId },
    /// In a row in a state, the number in `field` is less than, equal to or greater than the one in `other`.
    NumberOrder { entity: EntityId, state: StateId, field: FieldId, other: FieldId, order: Ordering },
}

impl StepFact {
    /// Returns the sighting of the feature that stands for this fact. Equal facts give the same feature.
    pub(super) fn sighting(self) -> Sighting {
        match self {
            Self::Outcome(cell) => plain(FeatureKind::Cell, cell),
            Self::OutcomePair { command, earlier, later } => {
                plain(FeatureKind::Cell, ("order", command, earlier, later))
            }
            Self::RowCount { entity, state, count } => plain(FeatureKind::Rows, (entity, state, bucket(count))),
            Self::Reference { entity, state, field, target_state } => {
                plain(FeatureKind::Rows, (entity, state, field, target_state))
            }
            Self::ListLength { entity, field, missing } => {
                let feature = Feature { kind: FeatureKind::Rows, subject: hash((entity, field)), value: missing == 0 };
                Sighting { feature, distance: missing as u128 }
            }
            Self::PositiveNumber { entity, state, field } => plain(FeatureKind::Number, (entity, state, field)),
            Self::NumberOrder { entity, state, field, other, order } => {
                plain(FeatureKind::Number, (entity, state, field, other, order))
            }
        }
    }
}

/// Returns the sighting of a feature that has neither an opposite nor a distance.
pub(super) fn plain(kind: FeatureKind, subject: impl Hash) -> Sighting {
    Sighting { feature: Feature { kind, subject: hash(subject), value: true }, distance: Sighting::NO_DISTANCE }
}

/// Rounds a large number of rows down to a power of two.
pub(super) fn bucket(count: usize) -> usize {
    if count <= EXACT_COUNTS { count } else { 1 << count.ilog2() }
}
