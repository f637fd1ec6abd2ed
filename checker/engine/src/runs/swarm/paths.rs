//! Recovers the path to a row that the swarm has reached.
//!
//! A rollout starts at a row of an earlier rollout or of a *seed*, a reachable world. It does not store its steps, but
//! its *plan* determines them.
//!
//! Say that rollout 0 starts at a seed of 5 steps, and rollout 1 at its row of length 40. The path to the row of
//! rollout 1 with the length 100 has the steps of the seed, then 35 steps of plan 0, and then 60 of plan 1.
//!
//! A seed is the end of a run or of a leap.

use super::archive::RowOrigin;
use super::rollout::RolloutStep;
use super::{Swarm, SwarmSeed};
use crate::simulation::{Run, Simulation};

/// Names a row that the swarm has reached.
#[derive(Clone, Copy)]
pub(super) struct RowAddress {
    /// The rollout or the seed that has reached it.
    pub(super) origin: RowOrigin,
    /// The number of commands since the first world.
    pub(super) length: usize,
}

impl<'a> Swarm<'_, '_, 'a> {
    fn seed_of(&self, mut origin: RowOrigin) -> &SwarmSeed<'a> {
        loop {
            match origin {
                RowOrigin::Seed(index) => return &self.seeds[index],
                RowOrigin::Rollout(index) => origin = self.plans[index].start.origin,
            }
        }
    }

    /// Repeats the rollouts that have led from a seed to a row, and calls a function for each step.
    pub(super) fn retrace(&self, row: RowAddress, visit: &mut dyn FnMut(RolloutStep<'_>)) {
        let mut backwards = Vec::new();
        let mut end = row;
        while let RowOrigin::Rollout(index) = end.origin {
            let plan = &self.plans[index];
            backwards.push((plan, end.length));
            end = plan.start.address();
        }

        for (plan, final_length) in backwards.into_iter().rev() {
            let mut rollout = plan.begin(self.program);
            while rollout.length < final_length
                && let Some(step) = rollout.advance(&plan.policy)
            {
                visit(step);
            }
        }
    }

    /// Lists the steps to a row; `None` if a leap has skipped some.
    pub(super) fn run_to(&self, row: RowAddress) -> Option<Run> {
        let SwarmSeed::AfterRun(seed) = self.seed_of(row.origin) else { return None };
        let mut run = seed.clone();
        self.retrace(row, &mut |step| step.append_to(&mut run.steps));
        Some(run)
    }

    /// Lets the interpreter take the steps to a row. So the result is reachable, even if a rollout has computed another row.
    pub(super) fn simulation_after(&self, row: RowAddress) -> Simulation<'a> {
        let mut simulation = match self.seed_of(row.origin) {
            SwarmSeed::AfterRun(run) => self.runs.setting.end_of(run),
            SwarmSeed::AfterLeap { end, .. } => end.clone(),
        };
        let mut steps = Vec::new();
        self.retrace(row, &mut |taken| {
            taken.append_to(&mut steps);
            steps.drain(..).for_each(|step| _ = simulation.take(&step));
        });
        simulation
    }

    /// Returns the steps before a row that leaps have skipped.
    pub(super) fn skipped_steps(&self, origin: RowOrigin) -> u128 {
        if let SwarmSeed::AfterLeap { skipped, .. } = self.seed_of(origin) { *skipped } else { 0 }
    }
}
