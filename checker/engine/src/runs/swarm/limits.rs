//! The limits on the paths of a swarm, which follow from its purpose.
//!
//! A path that decides a rule is executed in full and printed, so it must not be too long, and should be *regular*: the
//! result of a policy that leaves nothing to chance, whose rounds a report can fold. A path to an outcome need only be
//! taken by the interpreter, and may contain a *leap*, which skips many equal rounds by computing their result.

use super::program::RowProgram;
use super::{RolloutPlan, SwarmEffort, SwarmPurpose};
use crate::evidence::Setting;
use crate::runs::MAX_COUNTEREXAMPLE_STEPS;

/// The maximum number of commands of a path that only the interpreter takes in full.
const MAX_INTERPRETED_STEPS: usize = 1_000_000;

/// The maximum number of steps under an irregular policy, while regular paths are preferred.
const MAX_IRREGULAR_STEPS: usize = 400;

pub(super) struct PathLimits {
    /// The maximum number of commands of a path.
    max_length: usize,
    /// True if only regular policies get long rollouts.
    prefers_regular_paths: bool,
    may_leap: bool,
}

impl PathLimits {
    pub(super) fn new(setting: &Setting<'_>, program: &RowProgram<'_>, purpose: SwarmPurpose) -> Self {
        let mut goals = program.transitions.iter().flat_map(|transition| &transition.goals);
        let seeks_rule = goals.any(|(goal, _)| goal.is_about_rule());
        let has_depth_limit = setting.options.limits.depth.is_some();
        // The last swarm also takes paths that are too long to print, so that the report can at least mention them.
        let needs_printable_paths = seeks_rule && purpose != SwarmPurpose::ReachGoals(SwarmEffort::Last);

        // Under a limit on the depth, each path is executed in full.
        let max_length = if needs_printable_paths || has_depth_limit {
            MAX_COUNTEREXAMPLE_STEPS.min(setting.max_depth())
        } else {
            MAX_INTERPRETED_STEPS
        };
        let prefers_regular_paths = needs_printable_paths;
        match purpose {
            // A leap could pass the user's limit on the depth, and its rows would displace those with a path for a
            // rule.
            SwarmPurpose::ReachGoals(_) => {
                Self { max_length, prefers_regular_paths, may_leap: !seeks_rule && !has_depth_limit }
            }
            SwarmPurpose::FillArchive { max_steps } => {
                Self { max_length: max_length.min(max_steps), prefers_regular_paths, may_leap: false }
            }
        }
    }

    /// Returns the maximum number of commands of any path.
    pub(super) fn max_length(&self) -> usize {
        self.max_length
    }

    /// Returns the length of the path at which the rollout of a plan ends.
    pub(super) fn final_length_of(&self, plan: &RolloutPlan) -> usize {
        if self.prefers_regular_paths && !plan.policy.is_regular {
            self.max_length.min(plan.start.length + MAX_IRREGULAR_STEPS)
        } else {
            self.max_length
        }
    }

    pub(super) fn may_leap(&self) -> bool {
        self.may_leap
    }

    pub(super) fn lower_max_length(&mut self, length: usize) {
        self.max_length = self.max_length.min(length);
    }
}
