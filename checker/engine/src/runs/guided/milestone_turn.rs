//! Tries the likeliest variations of a path that has got somewhere new, since chance seldom picks them.
//!
//! Each variation offers its paths to the pool of kept paths. All are guesses, and a poor one only wastes work.

use super::GuidedSearch;
use super::features::Feature;
use super::milestones::{Milestone, MilestoneProgress};
use super::next_steps::NextStepRepeats;
use super::pool::{ListedPath, Path};
use std::rc::Rc;

/// The maximum number of steps of a path that is taken again from its start.
const MAX_STEPS: usize = 40;

/// The maximum number of steps of a path whose last steps are repeated.
const MAX_STEPS_BEFORE_REPEATS: usize = 4_000;

/// The number of other inputs for the last step.
const OTHER_INPUTS: usize = 8;

impl<'a> GuidedSearch<'_, '_, 'a> {
    /// Varies the path of a milestone, and then tries each command as its next step.
    pub(super) fn take_turn(&mut self, milestone: Milestone) {
        // The variations may replace the path in the pool, but the whole turn is about this one.
        let path = Rc::clone(milestone.best_path(&self.pool));
        let feature = milestone.feature;

        match milestone.progress {
            MilestoneProgress::NewOutcome => {
                self.try_other_inputs_and_rows(&path);
                self.try_next_steps(&path, NextStepRepeats::Once);
            }
            // A stored number is positive for the first time, or in a new order with another. A next step that counts
            // towards a limit is then repeated until it has passed that limit.
            MilestoneProgress::NewNumber => {
                self.try_other_inputs_and_rows(&path);
                self.try_next_steps(&path, NextStepRepeats::PastLimit);
            }
            MilestoneProgress::CloserToOutcome => {
                self.try_to_flip_condition(feature, &path);
                self.try_other_settings_if_stuck(feature, &path);
                self.try_next_steps(&path, NextStepRepeats::Once);
            }
            MilestoneProgress::CloserInRule => {
                self.try_to_flip_condition(feature, &path);
                self.try_next_steps(&path, NextStepRepeats::Once);
            }
        }
    }

    /// Gives the last step of a short path other inputs, and repeats the path for a second row.
    fn try_other_inputs_and_rows(&mut self, path: &Path<'a>) {
        if path.length > MAX_STEPS {
            return;
        }

        let listed = self.pool.listed(path);
        self.try_other_inputs(&listed);
        if !self.is_one_row_enough {
            self.try_second_rows(&listed, path);
        }
    }

    /// Gives the last step of a path other inputs.
    fn try_other_inputs(&mut self, run: &ListedPath) {
        let (earlier, last) = run.steps.split_at(run.steps.len() - 1);
        let before = self.replayed(run.beginning, earlier);
        for _ in 0..OTHER_INPUTS {
            if let Some(step) = self.inputs.varied(last, &before.end) {
                self.take_and_offer(&mut before.clone(), step);
            }
        }
    }

    /// Tries to give a part of a guard or a rule its other value, from the path that has come closest to it.
    fn try_to_flip_condition(&mut self, condition: Feature, closest: &Rc<Path<'a>>) {
        if closest.length > MAX_STEPS_BEFORE_REPEATS {
            return;
        }

        let listed = self.pool.listed(closest);
        if closest.length <= MAX_STEPS {
            self.try_boundaries(&listed);
        }
        self.try_last_steps_again(&listed, condition, closest);
    }

    /// Changes the early choices of a short path, such as the capacity of a room, if a comparison in a guard has still
    /// had only one value. The later steps are then repeated for further rows, which is useless if one row is enough.
    fn try_other_settings_if_stuck(&mut self, comparison: Feature, closest: &Path<'a>) {
        let has_had_one_value = self.pool.can_come_closer(comparison);
        if has_had_one_value && closest.length <= MAX_STEPS && !self.is_one_row_enough {
            self.try_other_settings(&self.pool.listed(closest));
        }
    }
}
