//! Takes a regular rollout to a boundary that is too far for it.
//!
//! A node renews its key after 8 million packets. A rollout that queues 32 packets and sends them has a period of 33 steps. So
//! the swarm [computes](crate::runs::acceleration) the row just before the boundary, and puts it into the archive. What is
//! reached from there counts only for the coverage.
//!
//! A *rollout* is a run of one row under a policy, and is *regular* if that policy leaves nothing to chance. A *margin*
//! is a number that is 0 at a boundary. The *archive* keeps the rows from which later rollouts start.

use super::archive::RowOrigin;
use super::program::TimedRow;
use super::rollout::Rollout;
use super::{RolloutPlan, Swarm, SwarmSeed};
use crate::runs::acceleration::{accelerate, last_where};
use crate::simulation::RunStep;

/// The steps in which a period is sought.
const SAMPLE_STEPS: usize = 1_200;

/// The work of one step of the interpreter.
const WORK_PER_INTERPRETED_STEP: usize = 25;

/// The approximate number of rounds that the interpreter takes to compute a leap.
const ROUNDS_PER_LEAP: usize = 60;

/// Leaps get one in this many parts of the work.
const LEAP_SHARE: usize = 5;

impl Swarm<'_, '_, '_> {
    /// Returns true if the current rollout has ended with a leap.
    pub(super) fn try_leap(&mut self, plan: &RolloutPlan, rollout: &mut Rollout<'_>, margin: usize) -> bool {
        if !self.limits.may_leap() || !plan.policy.is_regular || self.work_of_leaps > self.work / LEAP_SHARE {
            return false;
        }
        let work_before = rollout.work;
        let has_leapt = self.leap(plan, rollout, margin).is_some();
        self.work_of_leaps += rollout.work - work_before;
        has_leapt
    }

    /// Goes on with the current rollout, and leaps towards the boundary of a margin if its steps repeat.
    fn leap(&mut self, plan: &RolloutPlan, rollout: &mut Rollout<'_>, margin: usize) -> Option<()> {
        let mut steps = Vec::new();
        for _ in 0..SAMPLE_STEPS {
            rollout.advance(&plan.policy)?;
            rollout.record(&mut steps);
        }
        let round = last_round(&steps)?;
        rollout.work += WORK_PER_INTERPRETED_STEP * (rollout.length + ROUNDS_PER_LEAP * round.len());

        // The leap must start from a row that the interpreter has reached.
        let origin = RowOrigin::Rollout(self.plans.len() - 1);
        let start = self.simulation_after(origin, rollout.length);
        let alike = accelerate(self.program.system, &start, round, u64::MAX)?;
        let side_after = |rounds: u64| {
            let row = alike.after(rounds).world.row(self.program.entity, &rollout.row().row.key)?.clone();
            Some(self.margins.value(margin, &TimedRow { row, exists: true, now: start.now }).signum())
        };
        let rounds = last_where(|rounds| rounds <= alike.count && side_after(rounds) == side_after(0));
        let skipped = self.skipped_steps(origin) + u128::from(rounds) * round.len() as u128;
        self.add_seed(SwarmSeed::AfterLeap { end: alike.after(rounds), skipped }, rollout.length);
        Some(())
    }
}

/// Returns the last round of some steps, if their second half has a period. Steps count as equal if their inputs are.
fn last_round(steps: &[RunStep]) -> Option<&[RunStep]> {
    let half = steps.len() / 2;
    let period = (1..=half).find(|period| steps[half..] == steps[half - period..steps.len() - period])?;
    Some(&steps[steps.len() - period..])
}
