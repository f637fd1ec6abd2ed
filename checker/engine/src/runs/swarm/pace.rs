//! Decides which rollouts go on.
//!
//! A rollout is judged after each leg, and its legs grow. The guard `used <= 65000` has the [margin](super::margins)
//! `used - 65000`.
//!
//! Say that a leg of 32 steps has raised `used` from 0 to 16. At that pace, the boundary is 130,000 steps away. The
//! rollout goes on if the search can afford these, and if earlier rollouts towards the same boundary have not used up
//! its share of the work.

use super::margins::Margins;

/// The rollouts towards one boundary may use `work / OPEN_SHARE`, if it occurs in a goal or is not reached yet.
const OPEN_SHARE: usize = 4;

/// The divisor for any other boundary.
const REACHED_SHARE: usize = 10;

/// The divisor for every boundary, once rollouts towards boundaries have had two thirds of the work.
const LEAST_SHARE: usize = 100;

/// The least distance of one rollout from each boundary.
pub(super) struct RolloutPace {
    /// The value of `least` when the current leg began.
    before_leg: Vec<u64>,
    least: Vec<u64>,
}

impl RolloutPace {
    pub(super) fn new(values: &[i64]) -> Self {
        let least: Vec<_> = values.iter().map(|value| value.unsigned_abs()).collect();
        Self { before_leg: least.clone(), least }
    }

    pub(super) fn observe(&mut self, changed: &[usize], values: &[i64]) {
        for margin in changed.iter().copied() {
            self.least[margin] = self.least[margin].min(values[margin].unsigned_abs());
        }
    }

    /// Lists the margins that would be 0 within `max_steps` at the pace of the current leg.
    pub(super) fn approached(&self, steps_of_leg: usize, max_steps: u64) -> impl Iterator<Item = usize> {
        (0..self.least.len()).filter(move |margin| {
            let left = u128::from(self.least[*margin]);
            let gain = u128::from(self.before_leg[*margin]) - left;
            // This is `left / (gain / steps_of_leg) <= max_steps`, without rounding.
            gain > 0 && left * steps_of_leg as u128 <= gain * u128::from(max_steps)
        })
    }

    pub(super) fn begin_leg(&mut self) {
        self.before_leg.clone_from(&self.least);
    }
}

/// The work that finished rollouts have spent on the way to each boundary.
pub(super) struct BoundaryAccounts {
    by_margin: Vec<BoundaryAccount>,
    /// The work of all rollouts that went on for the sake of some boundary.
    total: usize,
}

struct BoundaryAccount {
    spent: usize,
    is_of_goal: bool,
    is_reached: bool,
}

impl BoundaryAccounts {
    pub(super) fn new(margins: &Margins) -> Self {
        let account = |margin| BoundaryAccount { spent: 0, is_of_goal: margins.is_of_goal(margin), is_reached: false };
        Self { by_margin: (0..margins.count()).map(account).collect(), total: 0 }
    }

    /// Returns true if a margin has had less than its share of `work`, which is that of the whole search so far.
    pub(super) fn has_credit(&self, margin: usize, work: usize) -> bool {
        let account = &self.by_margin[margin];
        let share = if self.total > work - work / 3 {
            // The last third is for short rollouts, and for boundaries that have had next to nothing.
            LEAST_SHARE
        } else if account.is_of_goal || !account.is_reached {
            OPEN_SHARE
        } else {
            REACHED_SHARE
        };
        account.spent <= work / share
    }

    /// Charges a rollout to the margins for whose sake it took its last leg.
    pub(super) fn charge(&mut self, margins: &[usize], work: usize, pace: &RolloutPace) {
        if !margins.is_empty() {
            self.total += work;
        }
        for margin in margins.iter().copied() {
            let account = &mut self.by_margin[margin];
            account.spent += work;
            account.is_reached |= pace.least[margin] == 0;
        }
    }
}
