//! Executes the paths on which a rollout seems to reach a goal.
//!
//! A rollout evaluates commands by itself, and may be wrong. So a goal counts only after the interpreter has taken the
//! steps again, and the system under check has executed at least the last. To decide a rule, it must execute them all.

use super::archive::{ArchivedRow, RowOrigin};
use super::paths::RowAddress;
use super::policy::Dice;
use super::program::RowTransition;
use super::rollout::{Rollout, RolloutStep};
use super::{Swarm, WORK_PER_TRANSITION};
use crate::evidence::PathGoal;
use crate::ledger::Origin;
use crate::runs::targets::MAX_HITS;
use crate::runs::{MAX_COUNTEREXAMPLE_STEPS, MAX_SHORT_PATH_STEPS};
use crate::simulation::Run;
use std::collections::BTreeMap;

/// The goals that a swarm still seeks.
#[derive(Default)]
pub(super) struct OpenGoals {
    /// For each, the number of paths that have seemed to reach it, but did not.
    false_alarms: BTreeMap<PathGoal, usize>,
}

impl OpenGoals {
    pub(super) fn new(goals: impl Iterator<Item = PathGoal>) -> Self {
        Self { false_alarms: goals.map(|goal| (goal, 0)).collect() }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.false_alarms.is_empty()
    }

    fn contains(&self, goal: PathGoal) -> bool {
        self.false_alarms.contains_key(&goal)
    }

    /// Notes that a path was executed for the goal `tried`. Keeps only the goals that the report is `still_lacking`,
    /// and gives up one after [`MAX_HITS`] false alarms.
    fn note_execution(&mut self, tried: PathGoal, still_lacking: &[PathGoal]) {
        self.false_alarms.entry(tried).and_modify(|count| *count += 1);
        self.false_alarms.retain(|goal, count| still_lacking.contains(goal) && *count < MAX_HITS);
    }
}

/// A path that seems to reach a goal: the path to a row, and one more step.
#[derive(Clone, Copy)]
struct CandidatePath<'r> {
    before_last: RowAddress,
    last: RolloutStep<'r>,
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
    /// Executes the path that ends with a step, if that seems to reach an open goal. `origin` has led to the row before
    /// the step.
    pub(super) fn execute_if_at_goal(&mut self, origin: RowOrigin, last: RolloutStep<'_>) {
        let mut reachable = self.program.transitions[last.transition].goals.iter();
        let reached = reachable.find(|it| self.open_goals.contains(it.goal) && last.satisfies(&it.condition));
        let Some(reached) = reached else { return };

        let before_last = RowAddress { origin, length: last.length - 1 };
        self.execute(reached.goal, CandidatePath { before_last, last });
    }

    /// Returns true if a transition is worth trying as a single step. That is so if an open goal asks just for this
    /// transition. It is also so if it may reach an open goal but changes nothing, since a rollout would pass over it.
    fn deserves_single_step(&self, transition: &RowTransition<'_>) -> bool {
        let mut open_goals = transition.goals.iter().map(|it| it.goal).filter(|goal| self.open_goals.contains(*goal));
        open_goals.any(|goal| transition.covers(goal) || !transition.outcome.changes_rows())
    }

    /// Tries single steps from a row to open goals.
    pub(super) fn try_goals(&mut self, start: &ArchivedRow) {
        for (index, transition) in self.program.transitions.iter().enumerate() {
            if transition.from() != start.timed.state() || !self.deserves_single_step(transition) {
                continue;
            }

            let dice = Dice::seeded(self.policies.random.u64(..));
            let mut rollout = Rollout::new(self.program, &start.timed, start.length, dice);
            if let Some(step) = rollout.take_only_step(&self.policies.entry(index)) {
                self.execute_if_at_goal(start.origin, step);
            }
            self.work += WORK_PER_TRANSITION + rollout.work;
        }
    }

    /// Executes a path that seems to reach a goal, and forgets the goals that it does reach.
    fn execute(&mut self, goal: PathGoal, path: CandidatePath<'_>) {
        match self.choose_execution(goal, path) {
            GoalExecution::WholeAndKeep(run) => self.runs.follow_all(vec![run], Origin::Run),
            GoalExecution::Whole(run) => self.runs.evidence.follow(run, Origin::Run),
            GoalExecution::LastStep => self.execute_last_step(path),
        }
        self.open_goals.note_execution(goal, &self.runs.evidence.goals().all());
    }

    /// Chooses the execution of a path. A short path is cheap, but a long one is executed in full only for a reason.
    fn choose_execution(&self, goal: PathGoal, path: CandidatePath<'_>) -> GoalExecution {
        let length = path.before_last.length;
        let is_short = length < MAX_SHORT_PATH_STEPS;
        let can_be_evidence_of_rule = goal.is_about_rule() && length < MAX_COUNTEREXAMPLE_STEPS;
        // Only a whole path can be cut at the user's limit on the depth, in which waits count too.
        let has_depth_limit = self.runs.setting.options.limits.depth.is_some();
        if !(is_short || can_be_evidence_of_rule || has_depth_limit) {
            return GoalExecution::LastStep;
        }

        // The steps cannot be listed if a leap has skipped some.
        let Some(mut run) = self.run_to(path.before_last) else { return GoalExecution::LastStep };
        path.last.append_to(&mut run.steps);
        if is_short { GoalExecution::WholeAndKeep(run) } else { GoalExecution::Whole(run) }
    }

    /// Adds only the last step to the coverage. If that decides a rule, the whole path is needed after all.
    fn execute_last_step(&mut self, path: CandidatePath<'_>) {
        let mut steps = Vec::new();
        path.last.append_to(&mut steps);
        let decided = self.runs.evidence.follow_after(&self.simulation_after(path.before_last), &steps);
        if decided.is_empty() {
            return;
        }

        // The whole path cannot be executed if it is too long, or if a leap has skipped some of its steps.
        if path.before_last.length < MAX_COUNTEREXAMPLE_STEPS
            && let Some(mut run) = self.run_to(path.before_last)
        {
            run.steps.extend(steps);
            self.runs.evidence.follow(run, Origin::Run);
        } else {
            let skipped = self.skipped_steps(path.before_last.origin);
            self.runs.evidence.note_overlong_run(&decided, skipped + path.last.length as u128);
            // A shorter path may yet exist, so later rollouts keep to those that can be executed.
            self.limits.lower_max_length(MAX_COUNTEREXAMPLE_STEPS);
        }
    }
}
