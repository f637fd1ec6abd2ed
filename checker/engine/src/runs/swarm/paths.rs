//! Turns what rollouts have reached into evidence.
//!
//! A rollout does not store its steps. A row is therefore named by its `origin`, which is the rollout or the seed that
//! has reached it, and by the `length` of its path. To list that path, the rollouts since the seed are repeated.
//!
//! Rollouts evaluate commands by themselves, and may be wrong. So a goal counts only after the interpreter has taken the
//! steps again, and the system under check has executed at least the last. To decide a rule, it must execute them all.

use super::archive::{ArchivedRow, RowOrigin};
use super::program::TimedRow;
use super::rollout::Rollout;
use super::{Swarm, SwarmEffort, SwarmSeed, WORK_PER_TRANSITION};
use crate::evidence::PathGoal;
use crate::runs::targets::MAX_HITS;
use crate::runs::{FOUND_BY_RUN, MAX_COUNTEREXAMPLE_STEPS, MAX_EXECUTED_STEPS};
use crate::simulation::{Run, Simulation};
use selvedge_spec::interpret::World;
use std::sync::Arc;

/// The inference gets the rows of this many last steps of each path that ends near a goal.
const TRAIL: usize = 48;

/// The maximum length of a path that is repeated for the sake of these rows.
const MAX_TRAILED_LENGTH: usize = 5_000;

impl<'a> Swarm<'_, '_, 'a> {
    /// Returns an open goal that the last step of a rollout, which took `transition`, seems to reach.
    pub(super) fn reached_goal(&self, rollout: &Rollout<'_>, transition: usize) -> Option<PathGoal> {
        let mut goals = self.program.transitions[transition].goals.iter();
        goals
            .find(|(goal, condition)| self.goals.contains_key(goal) && rollout.satisfies(condition))
            .map(|(goal, _)| *goal)
    }

    /// Tries single steps from a row to open goals: each transition that is itself a goal, and each with a goal that
    /// changes nothing, since a rollout would pass over it.
    pub(super) fn try_goals(&mut self, start: &ArchivedRow) {
        for (index, transition) in self.program.transitions.iter().enumerate() {
            let mut open = transition.goals.iter().map(|(goal, _)| *goal).filter(|goal| self.goals.contains_key(goal));
            if transition.from() != start.timed.state()
                || !open.any(|goal| transition.covers(goal) || !transition.outcome.changes_rows())
            {
                continue;
            }

            let mut rollout =
                Rollout::new(self.program, &start.timed, start.length, Some(self.policies.random.u64(..)));
            if rollout.take(&self.policies.entry(index))
                && let Some(goal) = self.reached_goal(&rollout, index)
            {
                self.execute(goal, start.origin, start.length, &rollout);
            }
            self.work += WORK_PER_TRANSITION + rollout.work;
        }
    }

    fn seed_of(&self, mut origin: RowOrigin) -> &SwarmSeed<'a> {
        loop {
            match origin {
                RowOrigin::Seed(index) => return &self.seeds[index],
                RowOrigin::Rollout(index) => origin = self.plans[index].start.origin,
            }
        }
    }

    /// Repeats the rollouts that have led from a seed to a row, and calls a function after each step.
    fn retrace(&self, mut origin: RowOrigin, mut length: usize, visit: &mut dyn FnMut(&Rollout<'_>)) {
        let mut backwards = Vec::new();
        while let RowOrigin::Rollout(index) = origin {
            let plan = &self.plans[index];
            backwards.push((plan, length));
            origin = plan.start.origin;
            length = plan.start.length;
        }

        for (plan, length) in backwards.into_iter().rev() {
            let mut rollout = plan.begin(self.program);
            while rollout.length < length && rollout.advance(&plan.policy).is_some() {
                visit(&rollout);
            }
        }
    }

    /// Lists the steps to a row; `None` if a leap has skipped some.
    pub(super) fn run_to(&self, origin: RowOrigin, length: usize) -> Option<Run> {
        let SwarmSeed::AfterRun(seed) = self.seed_of(origin) else { return None };
        let mut run = seed.clone();
        self.retrace(origin, length, &mut |rollout| rollout.record(&mut run.steps));
        Some(run)
    }

    /// Lets the interpreter take the steps to a row. So the result is reachable, even if a rollout has computed another row.
    pub(super) fn simulation_after(&self, origin: RowOrigin, length: usize) -> Simulation<'a> {
        let mut simulation = match self.seed_of(origin) {
            SwarmSeed::AfterRun(run) => self.runs.setting.end_of(run),
            SwarmSeed::AfterLeap { end, .. } => end.clone(),
        };
        let mut steps = Vec::new();
        self.retrace(origin, length, &mut |rollout| {
            rollout.record(&mut steps);
            steps.drain(..).for_each(|step| _ = simulation.take(&step));
        });
        simulation
    }

    /// Executes the path to a row and then the last step of a rollout, which seems to reach a goal. Forgets the goals that
    /// it does reach, and gives up a goal after [`MAX_HITS`] false alarms.
    pub(super) fn execute(&mut self, goal: PathGoal, origin: RowOrigin, length: usize, last: &Rollout<'_>) {
        // Only a whole path can be cut at the user's limit on the depth, in which waits count too.
        let has_depth_limit = self.runs.setting.options.limits.depth.is_some();
        let max_executed_length = if goal.is_about_rule() { MAX_COUNTEREXAMPLE_STEPS } else { MAX_EXECUTED_STEPS };
        if (length < max_executed_length || has_depth_limit)
            && let Some(mut run) = self.run_to(origin, length)
        {
            last.record(&mut run.steps);
            if length < MAX_EXECUTED_STEPS {
                self.runs.follow_all(vec![run], FOUND_BY_RUN);
            } else {
                // It is too long for later runs to build on.
                self.runs.evidence.follow(run, FOUND_BY_RUN);
            }
        } else {
            self.execute_last_step(origin, length, last);
        }

        let open = self.runs.evidence.path_goals();
        self.goals.entry(goal).and_modify(|hits| *hits += 1);
        self.goals.retain(|goal, hits| open.contains(goal) && *hits < MAX_HITS);
    }

    /// Adds only the last step to the coverage. If that decides a rule, the whole path is needed after all.
    fn execute_last_step(&mut self, origin: RowOrigin, length: usize, last: &Rollout<'_>) {
        let mut steps = Vec::new();
        last.record(&mut steps);
        let decided = self.runs.evidence.follow_after(&self.simulation_after(origin, length), &steps);
        if decided.is_empty() {
            return;
        }

        if length < MAX_COUNTEREXAMPLE_STEPS
            && let Some(mut run) = self.run_to(origin, length)
        {
            run.steps.extend(steps);
            self.runs.evidence.follow(run, FOUND_BY_RUN);
        } else {
            self.runs.evidence.note_overlong_run(&decided, length as u128 + 1 + self.skipped_steps(origin));
            // A shorter path may yet exist.
            self.max_length = self.max_length.min(MAX_COUNTEREXAMPLE_STEPS);
        }
    }

    /// Returns the steps before a row that leaps have skipped.
    pub(super) fn skipped_steps(&self, origin: RowOrigin) -> u128 {
        if let SwarmSeed::AfterLeap { skipped, .. } = self.seed_of(origin) { *skipped } else { 0 }
    }

    /// Hands the rows at the boundaries to the inference. They refute guesses that hold only near the start.
    pub(super) fn keep_worlds(&mut self, effort: SwarmEffort) {
        // Only the wide inference, which follows the usual search, looks at all rows.
        let archived = if effort == SwarmEffort::Usual { self.archive.rows() } else { self.archive.nearest_rows() };
        let mut rows: Vec<_> = archived.iter().map(|row| row.timed.clone()).collect();
        if effort == SwarmEffort::Usual {
            rows.extend(self.rows_on_ways_to_goals());
        }

        for timed in rows.into_iter().filter(|timed| timed.exists) {
            let mut world = World::clone(&self.runs.setting.first[0]);
            world.put(self.program.entity, timed.row);
            self.runs.evidence.keep_world(Arc::new(world), timed.now);
        }
    }

    /// Lists the last rows before those that are nearest to breaking a rule. They lie on the edge of its invariant.
    fn rows_on_ways_to_goals(&self) -> Vec<TimedRow> {
        let mut rows = Vec::new();
        for end in self.archive.rows_nearest_to_goals().iter().filter(|end| end.length <= MAX_TRAILED_LENGTH) {
            self.retrace(end.origin, end.length, &mut |rollout| {
                if rollout.length + TRAIL > end.length {
                    rows.push(rollout.after.clone());
                }
            });
        }
        rows
    }
}
