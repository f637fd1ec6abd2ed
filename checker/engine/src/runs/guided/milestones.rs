//! Chooses the paths that get systematic variations, since chance seldom picks the likeliest ones.
//!
//! A *feature* is something that a step can show, such as an outcome or the value of a comparison. The *pool* keeps the
//! best path to each feature. A *milestone* is a feature whose path has got somewhere new, and so gets one turn:
//!
//! | the path has | its variations |
//! |---|---|
//! | shown a new outcome or number | other inputs for its last step; the same steps for a second row |
//! | brought the sides of a comparison closer | numbers at the boundaries of guards; its last steps again |
//!
//! A short path that is still stuck at a guard is also tried with other *settings*, if one row is not enough: larger
//! numbers in its early steps, such as the capacity of a room, and other variants of its enums.
//!
//! In both cases, each command is then tried as the next step. The varied paths are not returned, because taking a step
//! also offers the result to the pool. All of this only guesses.

use super::GuidedSearch;
use super::features::{Feature, FeatureKind, Sighting};
use super::pool::{Gain, ListedPath, Path, Pool};
use std::rc::Rc;

/// The maximum number of steps of a path that is executed again from its start.
const MAX_STEPS: usize = 40;

/// The maximum number of steps of a path whose last steps are repeated.
const MAX_STEPS_BEFORE_REPEATS: usize = 4_000;

/// The number of other inputs for the last step.
const OTHER_INPUTS: usize = 8;

/// The features whose paths have not had their turn.
#[derive(Default)]
pub(super) struct Milestones {
    waiting: Vec<Feature>,
    /// The work that these turns have taken.
    pub(super) work: usize,
}

impl Milestones {
    /// Adds the feature of a sighting if it is a milestone. A *sighting* is a feature that one step has shown, and
    /// `gain` compares it with the pool's best: from `Nothing` over `Shorter` and `Closer` to `New`. A milestone is:
    ///
    /// - a new outcome or number (`Cell`, `Number`) of a step with an effect;
    /// - a new or closer part of a guard, in a command with an outcome that no path has reached (`Goal`);
    /// - a new or closer comparison of numbers in a rule (`Rule`). Only comparisons have a positive distance.
    pub(super) fn add(&mut self, Sighting { feature, distance }: Sighting, gain: Gain, has_effect: bool) {
        let is_milestone = match feature.kind {
            FeatureKind::Cell | FeatureKind::Number => gain == Gain::New && has_effect,
            FeatureKind::Goal(_) => gain >= Gain::Closer,
            FeatureKind::Rule => gain >= Gain::Closer && distance > 0,
            FeatureKind::Guard | FeatureKind::Rows => false,
        };
        if is_milestone && !self.waiting.contains(&feature) {
            self.waiting.push(feature);
        }
    }

    /// Removes the next milestone, and those of its kind with the same path. Outcomes come first, and then long paths,
    /// which random runs are the least likely to have taken.
    fn pop<'a>(&mut self, pool: &Pool<'a>) -> Option<(Feature, Rc<Path<'a>>)> {
        let priority = |feature: &&Feature| (feature.kind == FeatureKind::Cell, pool.path_to(**feature).length);
        let next = *self.waiting.iter().max_by_key(priority)?;
        let path = pool.path_to(next);
        self.waiting.retain(|feature| feature.kind != next.kind || !Rc::ptr_eq(pool.path_to(*feature), path));
        Some((next, Rc::clone(path)))
    }
}

impl<'a> GuidedSearch<'_, '_, 'a> {
    /// Gives one milestone its turn. Returns false if there is none left.
    pub(super) fn vary_milestone(&mut self) -> bool {
        let Some((feature, kept)) = self.milestones.pop(&self.pool) else { return false };
        let work_before = self.work;
        if matches!(feature.kind, FeatureKind::Cell | FeatureKind::Number) {
            self.vary_path_to_news(&kept);
        } else {
            self.vary_path_to_condition(feature, &kept);
        }
        self.try_next_steps(&kept, feature.kind);

        self.milestones.work += self.work - work_before;
        self.last_progress = self.work;
        true
    }

    /// Varies a path that has shown a new outcome or number: with other inputs, and for a second row.
    fn vary_path_to_news(&mut self, kept: &Path<'a>) {
        if kept.length > MAX_STEPS {
            return;
        }
        let run = self.pool.listed(kept);
        self.try_other_inputs(&run);
        if !self.needs_one_row {
            self.try_second_rows(&run, kept);
        }
    }

    /// Varies the closest path to a part of a guard or a rule, in order to give that part its other value.
    fn vary_path_to_condition(&mut self, feature: Feature, kept: &Rc<Path<'a>>) {
        if kept.length > MAX_STEPS_BEFORE_REPEATS {
            return;
        }
        let is_short = kept.length <= MAX_STEPS;
        let run = self.pool.listed(kept);
        if is_short {
            self.try_boundaries(&run);
        }
        self.try_last_steps_again(&run, feature, kept);

        let is_stuck_at_guard = matches!(feature.kind, FeatureKind::Goal(_)) && self.pool.can_come_closer(feature);
        if is_short && !self.needs_one_row && is_stuck_at_guard {
            self.try_other_settings(&run);
        }
    }

    /// Gives the last step of a path other inputs.
    fn try_other_inputs(&mut self, run: &ListedPath) {
        let (earlier, last) = run.steps.split_at(run.steps.len() - 1);
        let before = self.replayed(run.beginning, earlier);
        for _ in 0..OTHER_INPUTS {
            if let Some(step) = self.inputs.varied(last, &before.end) {
                self.take_exactly(&mut before.clone(), step);
            }
        }
    }
}
