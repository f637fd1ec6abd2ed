//! The limits on the paths of a swarm, which follow from its purpose.
//!
//! A path that decides a rule is executed in full and printed, so it must not be too long. It should also come from a
//! regular policy, so that it repeats the same steps, which a report can fold. A path to an outcome need only be taken
//! by the interpreter, and may contain a leap.
//!
//! | purpose | a goal is about a rule | length | prefers regular paths | may leap |
//! |---|---|---|---|---|
//! | reach goals | no | longest | no | yes |
//! | reach goals, in the last swarm of a check | yes | longest | no | no |
//! | reach goals, in an earlier swarm | yes | printable | yes | no |
//! | fill the archive | no | longest, up to `max_steps` | no | no |
//! | fill the archive | yes | printable, up to `max_steps` | yes | no |

use super::program::RowProgram;
use super::{RolloutPlan, SwarmEffort, SwarmPurpose};
use crate::evidence::{PathGoal, Setting};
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
        let seeks_rule = program.goals().any(PathGoal::is_about_rule);

        // Under the user's limit on the depth, each path is executed in full, and a leap could pass the limit.
        let has_depth_limit = setting.options.limits.depth.is_some();
        let printable = MAX_COUNTEREXAMPLE_STEPS.min(setting.max_depth());
        let longest = if has_depth_limit { printable } else { MAX_INTERPRETED_STEPS };

        // A swarm that seeks a rule never leaps. The rows after a leap have no path that can be printed, and would take
        // the places of rows with such a path in the archive.
        match (purpose, seeks_rule) {
            (SwarmPurpose::ReachGoals(_), false) => {
                Self { max_length: longest, prefers_regular_paths: false, may_leap: !has_depth_limit }
            }
            // The last swarm also takes paths that are too long to print, so that the report can at least mention them.
            (SwarmPurpose::ReachGoals(SwarmEffort::Last), true) => {
                Self { max_length: longest, prefers_regular_paths: false, may_leap: false }
            }
            (SwarmPurpose::ReachGoals(_), true) => {
                Self { max_length: printable, prefers_regular_paths: true, may_leap: false }
            }
            (SwarmPurpose::FillArchive { max_steps }, false) => {
                Self { max_length: longest.min(max_steps), prefers_regular_paths: false, may_leap: false }
            }
            (SwarmPurpose::FillArchive { max_steps }, true) => {
                Self { max_length: printable.min(max_steps), prefers_regular_paths: true, may_leap: false }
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
