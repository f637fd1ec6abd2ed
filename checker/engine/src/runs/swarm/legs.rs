//! Runs one rollout, and decides how long it goes on.
//!
//! Say that a guard has `used <= 100`, and a leg of 24 steps has moved `used` from 0 to 48. At that pace, the boundary
//! is 26 steps away, so the rollout gets another leg. Its work is then charged to the *account* of that margin, which
//! limits the share of the search that one boundary can get.

use super::archive::RowOrigin;
use super::margin_values::MarginValues;
use super::pace::RolloutPace;
use super::rollout::Rollout;
use super::{RolloutPlan, Swarm};
use crate::runs::odds::Odds;

/// The steps of the first legs of a rollout. A later one has half as many as all before it.
const FIRST_LEG: usize = 24;

/// One in this many rollouts gets another leg without a reason. A round of an outer loop may be longer than the last
/// leg.
const FREE_LEG_ODDS: u8 = 3;

/// The work of offering a row to the archive.
const WORK_OF_ARCHIVING: usize = 2;

/// A rollout in progress, with its measurements.
struct MeasuredRollout<'p> {
    rollout: Rollout<'p>,
    /// The name of the rollout in the rows that it reaches.
    origin: RowOrigin,
    /// The length of the path at which the rollout has started.
    first_length: usize,
    /// The length of the path at which it ends at the latest.
    final_length: usize,
    /// The margins of its current row.
    distances: MarginValues,
    pace: RolloutPace,
    /// True if the archive has kept one of its rows.
    has_added: bool,
}

impl MeasuredRollout<'_> {
    fn steps_taken(&self) -> usize {
        self.rollout.length - self.first_length
    }

    fn steps_left(&self) -> usize {
        self.final_length - self.rollout.length
    }
}

/// The decision about a rollout after a leg.
enum LegVerdict {
    /// It goes on, because it nears the boundaries of these margins fast enough, and their accounts have credit.
    Approach(Vec<usize>),
    /// It goes on by chance.
    FreeLeg,
    /// It nears the boundary of this margin of a goal, but too slowly. It ends, and the swarm tries to compute the row
    /// at that boundary.
    Leap(usize),
    Stop,
}

impl<'p> Swarm<'p, '_, '_> {
    /// Runs a plan, and adds its work to the swarm's. Returns true if it has added to the archive.
    pub(super) fn roll_out(&mut self, plan: &RolloutPlan) -> bool {
        let origin = self.store_plan(plan.clone());
        let mut current = self.begin_rollout(plan, origin);
        self.try_goals(&plan.start);

        let mut last_approached = Vec::new();
        while self.has_budget_after(current.rollout.work) && current.rollout.length < current.final_length {
            let leg_steps = FIRST_LEG.max(current.steps_taken() / 2).min(current.steps_left());
            if !self.run_leg(plan, &mut current, leg_steps) {
                break;
            }
            match self.judge_leg(&current, leg_steps) {
                LegVerdict::Approach(margins) => last_approached = margins,
                LegVerdict::FreeLeg => {}
                LegVerdict::Leap(margin) => {
                    current.has_added |= self.try_leap(plan, origin, &mut current.rollout, margin);
                    break;
                }
                LegVerdict::Stop => break,
            }
            current.pace.begin_leg();
        }

        self.accounts.charge(&last_approached, current.rollout.work, &current.pace);
        self.work += current.rollout.work;
        if !current.has_added {
            // No archived row names the plan as its origin, so `store_plan` is undone.
            self.plans.pop();
        }
        current.has_added
    }

    fn begin_rollout(&self, plan: &RolloutPlan, origin: RowOrigin) -> MeasuredRollout<'p> {
        let rollout = plan.begin(self.program);
        let distances = MarginValues::of(self.margins, rollout.row());
        MeasuredRollout {
            first_length: plan.start.length,
            final_length: self.limits.final_length_of(plan),
            pace: RolloutPace::new(&distances.values),
            rollout,
            origin,
            distances,
            has_added: false,
        }
    }

    /// Takes the steps of a leg. Returns false if the rollout gets stuck or meets a limit before their end.
    fn run_leg(&mut self, plan: &RolloutPlan, current: &mut MeasuredRollout<'_>, leg_steps: usize) -> bool {
        let MeasuredRollout { rollout, origin, distances, pace, has_added, .. } = current;
        for _ in 0..leg_steps {
            // The swarm's limit can fall below `final_length`: a counterexample that is too long lowers it.
            if self.work + rollout.work > self.max_work || rollout.length > self.limits.max_length() {
                return false;
            }
            let Some(step) = rollout.advance(&plan.policy) else { return false };

            let changed = &self.margins.changed_by[step.transition];
            distances.update(self.margins, changed, step.after);
            pace.observe(changed, &distances.values);

            self.execute_if_at_goal(*origin, step);
            *has_added |= self.archive.offer(step.after, step.length, *origin, distances);
            rollout.work += changed.len() + WORK_OF_ARCHIVING;
        }
        true
    }

    /// Decides what follows a complete leg of some steps.
    fn judge_leg(&mut self, current: &MeasuredRollout<'_>, leg_steps: usize) -> LegVerdict {
        let affordable = self.affordable_steps(current).min(current.steps_left());
        let mut in_reach: Vec<_> = current.pace.approached(leg_steps, affordable as u64).collect();

        // Of the margins that shrink at all, only the first that belongs to a goal is considered for a leap.
        let mut shrinking = current.pace.approached(leg_steps, u64::MAX);
        let of_goal = shrinking.find(|margin| self.margins.is_of_goal(*margin));
        let too_far = of_goal.filter(|margin| !in_reach.contains(margin));

        in_reach.retain(|margin| self.accounts.has_credit(*margin, self.work));
        if !in_reach.is_empty() {
            LegVerdict::Approach(in_reach)
        } else if self.policies.random.one_in(FREE_LEG_ODDS) {
            LegVerdict::FreeLeg
        } else {
            too_far.map_or(LegVerdict::Stop, LegVerdict::Leap)
        }
    }

    /// Returns the further steps that a rollout may plan. They may cost as much as the whole search has spent so far,
    /// so near boundaries come first.
    fn affordable_steps(&self, current: &MeasuredRollout<'_>) -> usize {
        let spent = self.work + current.rollout.work;
        let work_per_step = current.rollout.work.div_ceil(current.steps_taken());
        let work_left = self.max_work.saturating_sub(spent);
        spent.min(work_left) / work_per_step
    }
}
