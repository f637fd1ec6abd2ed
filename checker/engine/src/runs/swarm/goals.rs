//! Executes the paths on which a rollout seems to reach a *goal*: an outcome, or a rule that the report has no path
//! for.
//!
//! A *rollout* is a run of one row. It evaluates commands by itself, and may be wrong. So a goal counts only after the
//! interpreter has taken the steps again, and the system under check has executed at least the last. To decide a rule,
//! it must execute them all.
//!
//! A *transition* is an outcome of a command in one state. A *leap* skips many equal rounds of steps by computing their
//! result.

use super::archive::{ArchivedRow, RowOrigin};
use super::program::RowTransition;
use super::rollout::Rollout;
use super::{Swarm, WORK_PER_TRANSITION};
use crate::evidence::PathGoal;
use crate::runs::targets::MAX_HITS;
use crate::runs::{FOUND_BY_RUN, MAX_COUNTEREXAMPLE_STEPS, MAX_SHORT_PATH_STEPS};
use crate::simulation::Run;

/// A path that seems to reach a goal: the path to a row, and one more command.
#[derive(Clone, Copy)]
pub(super) struct CandidatePath<'r, 'p> {
    /// The rollout, or the starting world of rollouts, that has reached the row.
    pub(super) origin: RowOrigin,
    /// The number of commands before the last one.
    pub(super) length: usize,
    /// The rollout that has just taken the last command. Its `record` lists that command, after a wait if it needs one.
    pub(super) last: &'r Rollout<'p>,
}

/// The way in which a path is executed on the system under check.
enum GoalExecution {
    /// The path is short. All of it is executed, and later random runs may continue it.
    WholeAndKeep(Run),
    /// All of the path is executed, but it is too long for later runs to build on.
    Whole(Run),
    /// The interpreter takes the path, and only its last step is executed.
    LastStep,
}

impl Swarm<'_, '_, '_> {
    fn is_open(&self, goal: PathGoal) -> bool {
        self.false_alarms_by_open_goal.contains_key(&goal)
    }

    /// Returns an open goal that the last step of a rollout, which took `transition`, seems to reach.
    pub(super) fn reached_goal(&self, rollout: &Rollout<'_>, transition: usize) -> Option<PathGoal> {
        let mut goals = self.program.transitions[transition].goals.iter();
        goals.find(|(goal, condition)| self.is_open(*goal) && rollout.satisfies(condition)).map(|(goal, _)| *goal)
    }

    /// Returns true if a transition is worth trying as a single step. That is so if an open goal asks just for this
    /// transition. It is also so if it may reach an open goal but changes nothing, since a rollout would pass over it.
    fn deserves_single_step(&self, transition: &RowTransition<'_>) -> bool {
        let mut open_goals = transition.goals.iter().map(|(goal, _)| *goal).filter(|goal| self.is_open(*goal));
        open_goals.any(|goal| transition.covers(goal) || !transition.outcome.changes_rows())
    }

    /// Tries single steps from a row to open goals.
    pub(super) fn try_goals(&mut self, start: &ArchivedRow) {
        for (index, transition) in self.program.transitions.iter().enumerate() {
            if transition.from() != start.timed.state() || !self.deserves_single_step(transition) {
                continue;
            }

            let mut rollout =
                Rollout::new(self.program, &start.timed, start.length, Some(self.policies.random.u64(..)));
            if rollout.take_only_step(&self.policies.entry(index))
                && let Some(goal) = self.reached_goal(&rollout, index)
            {
                self.execute(goal, CandidatePath { origin: start.origin, length: start.length, last: &rollout });
            }
            self.work += WORK_PER_TRANSITION + rollout.work;
        }
    }

    /// Executes a path that seems to reach a goal. Forgets the goals that it does reach, and gives up a goal after
    /// [`MAX_HITS`] false alarms.
    pub(super) fn execute(&mut self, goal: PathGoal, path: CandidatePath<'_, '_>) {
        match self.choose_execution(goal, path) {
            GoalExecution::WholeAndKeep(run) => self.runs.follow_all(vec![run], FOUND_BY_RUN),
            GoalExecution::Whole(run) => self.runs.evidence.follow(run, FOUND_BY_RUN),
            GoalExecution::LastStep => self.execute_last_step(path),
        }

        let still_open = self.runs.evidence.path_goals();
        self.false_alarms_by_open_goal.entry(goal).and_modify(|false_alarms| *false_alarms += 1);
        self.false_alarms_by_open_goal
            .retain(|goal, false_alarms| still_open.contains(goal) && *false_alarms < MAX_HITS);
    }

    /// Chooses the execution of a path. A short path is cheap, but a long one is executed in full only for a reason.
    fn choose_execution(&self, goal: PathGoal, path: CandidatePath<'_, '_>) -> GoalExecution {
        let is_short = path.length < MAX_SHORT_PATH_STEPS;
        let can_be_evidence_of_rule = goal.is_about_rule() && path.length < MAX_COUNTEREXAMPLE_STEPS;
        // Only a whole path can be cut at the user's limit on the depth, in which waits count too.
        let has_depth_limit = self.runs.setting.options.limits.depth.is_some();
        if !(is_short || can_be_evidence_of_rule || has_depth_limit) {
            return GoalExecution::LastStep;
        }

        // The steps cannot be listed if a leap has skipped some.
        let Some(mut run) = self.run_to(path.origin, path.length) else { return GoalExecution::LastStep };
        path.last.record(&mut run.steps);
        if is_short { GoalExecution::WholeAndKeep(run) } else { GoalExecution::Whole(run) }
    }

    /// Adds only the last step to the coverage. If that decides a rule, the whole path is needed after all.
    fn execute_last_step(&mut self, path: CandidatePath<'_, '_>) {
        let mut steps = Vec::new();
        path.last.record(&mut steps);
        let decided = self.runs.evidence.follow_after(&self.simulation_after(path.origin, path.length), &steps);
        if decided.is_empty() {
            return;
        }

        // The whole path cannot be executed if it is too long, or if a leap has skipped some of its steps.
        if path.length < MAX_COUNTEREXAMPLE_STEPS
            && let Some(mut run) = self.run_to(path.origin, path.length)
        {
            run.steps.extend(steps);
            self.runs.evidence.follow(run, FOUND_BY_RUN);
        } else {
            let length_with_last = path.length as u128 + 1;
            self.runs.evidence.note_overlong_run(&decided, length_with_last + self.skipped_steps(path.origin));
            // A shorter path may yet exist, so later rollouts keep to those that can be executed.
            self.limits.lower_max_length(MAX_COUNTEREXAMPLE_STEPS);
        }
    }
}
