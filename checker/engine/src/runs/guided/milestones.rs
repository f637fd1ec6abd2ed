//! The queue of milestones.
//!
//! A milestone holds only its feature, so its turn goes to the path that is best by then.

use super::features::{Feature, FeatureKind, Sighting};
use super::pool::{Gain, Path, Pool};
use std::rc::Rc;

/// The progress that makes a path a milestone.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum MilestoneProgress {
    /// An outcome has answered in a new state, or after another outcome than before.
    NewOutcome,
    /// A stored number is positive for the first time, or in a new order with another.
    NewNumber,
    /// A part of a guard has a new value or is closer to one, and its command has an outcome that no path has reached.
    CloserToOutcome,
    /// A comparison of numbers in a rule has a new value, or is closer to one.
    CloserInRule,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) struct Milestone {
    pub(super) feature: Feature,
    pub(super) progress: MilestoneProgress,
}

impl Milestone {
    /// Returns the milestone that a step has reached by showing a feature, if any. `gain` compares the step's path with
    /// the one that the pool had for this feature.
    pub(super) fn reached_by(sighting: Sighting, gain: Gain, step_has_effect: bool) -> Option<Self> {
        let is_new_effect = gain == Gain::New && step_has_effect;
        let is_comparison_of_numbers = sighting.distance != Sighting::NO_DISTANCE;

        let (progress, is_reached) = match sighting.feature.kind {
            // A cell is an outcome together with the state in which it answers, or with the outcome before it.
            FeatureKind::Cell => (MilestoneProgress::NewOutcome, is_new_effect),
            FeatureKind::Number => (MilestoneProgress::NewNumber, is_new_effect),
            // A part of a guard is a `Goal` while its command has an unreached outcome, and otherwise only a `Guard`.
            FeatureKind::Goal(_) => (MilestoneProgress::CloserToOutcome, gain.is_new_or_closer()),
            FeatureKind::Rule => (MilestoneProgress::CloserInRule, gain.is_new_or_closer() && is_comparison_of_numbers),
            // The pool keeps the paths to these features too, but they get no turn.
            FeatureKind::Guard | FeatureKind::Rows => return None,
        };
        if is_reached { Some(Self { feature: sighting.feature, progress }) } else { None }
    }

    /// Returns the path that the pool currently keeps for the milestone.
    pub(super) fn best_path<'p, 'a>(self, pool: &'p Pool<'a>) -> &'p Rc<Path<'a>> {
        pool.path_to(self.feature)
    }

    fn priority(self, pool: &Pool<'_>) -> TurnPriority {
        TurnPriority {
            is_outcome: self.progress == MilestoneProgress::NewOutcome,
            path_length: self.best_path(pool).length,
        }
    }

    /// Returns true if the turns of two milestones would vary the same path in the same way.
    fn has_same_turn(self, other: Self, pool: &Pool<'_>) -> bool {
        self.feature.kind == other.feature.kind && Rc::ptr_eq(self.best_path(pool), other.best_path(pool))
    }
}

/// Outcomes come first, and then long paths, which random runs are the least likely to have taken.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct TurnPriority {
    is_outcome: bool,
    path_length: usize,
}

/// The milestones that wait for their turn.
#[derive(Default)]
pub(super) struct MilestoneQueue {
    waiting: Vec<Milestone>,
}

impl MilestoneQueue {
    pub(super) fn push(&mut self, milestone: Milestone) {
        if !self.waiting.contains(&milestone) {
            self.waiting.push(milestone);
        }
    }

    /// Removes the milestone with the highest priority, and all whose turns would be the same.
    pub(super) fn pop(&mut self, pool: &Pool<'_>) -> Option<Milestone> {
        let next = *self.waiting.iter().max_by_key(|milestone| milestone.priority(pool))?;
        self.waiting.retain(|milestone| !milestone.has_same_turn(next, pool));
        Some(next)
    }
}
