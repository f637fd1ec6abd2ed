//! Skips the many equal rounds that a run would need to reach a distant limit.
//!
//! For example, a node renews its key after 8 million packets. A run that queues 32 packets and then sends them repeats
//! a *round* of 33 steps. A *leap* [computes](crate::runs::acceleration) the row after the last round before the limit,
//! and offers it to the *archive*, from whose rows later runs start. What they reach counts only for the coverage.
//!
//! Such a run of one row is a *rollout*. Its *policy* chooses the steps, and is *regular* if it leaves nothing to
//! chance. A *margin* is a number that is 0 at the limit, here `sent - 8_000_000`; `margin` is the index of one.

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

    /// Goes on with the current rollout, and leaps towards the point where a margin is 0, if its steps repeat.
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
        // The next `alike.count` rounds take the same branches, so the row after any of them can be computed.
        let alike = accelerate(self.program.system, &start, round, u64::MAX)?;
        let margin_sign_after = |rounds: u64| {
            let row = alike.after(rounds).world.row(self.program.entity, &rollout.row().row.key)?.clone();
            Some(self.margins.value(margin, &TimedRow { row, exists: true, now: start.now }).signum())
        };
        let rounds = last_where(|rounds| rounds <= alike.count && margin_sign_after(rounds) == margin_sign_after(0));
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
