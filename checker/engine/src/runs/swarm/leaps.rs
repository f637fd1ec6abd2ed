//! Skips the many equal rounds that a run would need to reach a distant limit.
//!
//! For example, a node renews its key after 8 million packets. A run that queues 32 packets and then sends them repeats
//! a round of 33 steps. A leap [computes](crate::runs::acceleration) the row after the last round before the limit, and
//! offers it to the archive. What rollouts reach from there counts only for the coverage.

use super::archive::RowOrigin;
use super::paths::RowAddress;
use super::policy::RunPolicy;
use super::rollout::Rollout;
use super::timed_row::TimedRow;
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

impl<'a> Swarm<'_, '_, 'a> {
    /// Ends a rollout with a leap towards the point where a margin is 0, and offers the row there to the archive.
    /// Returns false if it has not leapt.
    pub(super) fn try_leap(
        &mut self,
        plan: &RolloutPlan,
        origin: RowOrigin,
        rollout: &mut Rollout<'_>,
        margin: usize,
    ) -> bool {
        let has_budget_for_leaps = self.work_of_leaps <= self.work / LEAP_SHARE;
        if !(self.limits.may_leap() && plan.policy.is_regular && has_budget_for_leaps) {
            return false;
        }

        let work_before = rollout.work;
        let seed = find_round(rollout, &plan.policy).and_then(|round| self.leap(rollout, origin, &round, margin));
        self.work_of_leaps += rollout.work - work_before;

        let Some(seed) = seed else { return false };
        self.add_seed(seed, rollout.length);
        true
    }

    /// Computes the world after as many further rounds of a rollout as leave the sign of a margin unchanged.
    fn leap(
        &self,
        rollout: &mut Rollout<'_>,
        origin: RowOrigin,
        round: &[RunStep],
        margin: usize,
    ) -> Option<SwarmSeed<'a>> {
        rollout.work += WORK_PER_INTERPRETED_STEP * (rollout.length + ROUNDS_PER_LEAP * round.len());

        // The leap must start from a row that the interpreter has reached.
        let start = self.simulation_after(RowAddress { origin, length: rollout.length });
        // The next `alike.count` rounds take the same branches, so the row after any of them can be computed.
        let alike = accelerate(self.program.system, &start, round, u64::MAX)?;
        let margin_sign_after = |rounds: u64| {
            let row = alike.after(rounds).world.row(self.program.entity, &rollout.row().row.key)?.clone();
            Some(self.margins.value(margin, &TimedRow { row, exists: true, now: start.now }).signum())
        };

        let rounds = last_where(|rounds| rounds <= alike.count && margin_sign_after(rounds) == margin_sign_after(0));
        let skipped = self.skipped_steps(origin) + u128::from(rounds) * round.len() as u128;
        Some(SwarmSeed::AfterLeap { end: alike.after(rounds), skipped })
    }
}

/// Advances a rollout by [`SAMPLE_STEPS`], and returns their last round; `None` if it gets stuck or does not repeat.
fn find_round(rollout: &mut Rollout<'_>, policy: &RunPolicy) -> Option<Vec<RunStep>> {
    let mut steps = Vec::new();
    for _ in 0..SAMPLE_STEPS {
        rollout.advance(policy)?.append_to(&mut steps);
    }

    let period = period_of_second_half(&steps)?;
    Some(steps.split_off(steps.len() - period))
}

/// Returns the least distance at which each step of the second half equals an earlier one, with all its inputs.
fn period_of_second_half(steps: &[RunStep]) -> Option<usize> {
    let half = steps.len() / 2;
    (1..=half).find(|period| steps[half..] == steps[half - period..steps.len() - period])
}
