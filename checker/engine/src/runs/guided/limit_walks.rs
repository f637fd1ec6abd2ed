//! Random walks of one row from limit to limit.
//!
//! A mower must keep enough charge to drive home, and the guard for driving outwards is off by two. That shows only if it mows
//! until it hardly may go on, drives outwards, and then all the way home. On most of these 1,500 steps nothing comes closer.
//! But they are only four choices for a walk that repeats a command until just before, or just after, some guard changes its value.
//!
//! A *round* is the last few chosen commands. A *limit* is a number of rounds after which a guard changes its value. A
//! walk *leaps* over most rounds before a far limit: it computes their result without taking them.

use super::GuidedSearch;
use super::acceleration::accelerate;
use super::leaps::Leap;
use super::pool::Path;
use crate::simulation::RunStep;

/// The walks end after this much work without a far limit.
const PATIENCE: usize = 3_000;

/// The maximum number of steps of a walk. A longer counterexample takes seconds to execute and to report.
const MAX_STEPS: u128 = 20_000;

/// The maximum number of commands that a walk chooses.
const MAX_CHOICES: usize = 48;

/// The commands that a walk tries to find one that changes something.
const TRIES: usize = 12;

/// The choices for the number of last commands that are repeated.
const ROUND_LENGTHS: [usize; 8] = [0, 0, 1, 1, 1, 1, 2, 3];

/// The rounds before a limit that are not skipped.
const MARGIN: u64 = 4;

/// The choices for the distance from the limit, in rounds, at which the repeats end.
const OVERSHOOTS: [i64; 8] = [-3, -2, -1, 0, 0, 0, 1, 1];

impl<'a> GuidedSearch<'_, '_, 'a> {
    /// Spends some work on walks from the kept paths.
    pub(super) fn walk_between_limits(&mut self, work: usize) {
        // A leap computes only one row, and could pass the user's limit on the depth.
        if !self.needs_one_row || self.runs.setting.options.limits.depth.is_some() {
            return;
        }

        let end = self.work + work;
        let mut last_limit = self.work;
        while self.may_work_until(end.min(last_limit + PATIENCE)) {
            let Some(kept) = self.pool.choose(&mut self.inputs.random) else { return };
            self.inputs.change_style();
            if self.walk_from(Path::clone(&kept.path)) {
                last_limit = self.work;
            }
            self.work += 1;
        }
    }

    /// Returns true if the walk has met a limit that lies more than a few rounds away.
    fn walk_from(&mut self, mut path: Path<'a>) -> bool {
        let mut has_gone_far = false;
        let mut chosen = Vec::new();
        while chosen.len() < MAX_CHOICES
            && let Some(step) = self.take_effective_step(&mut path, TRIES)
        {
            chosen.push(step);
            let round = &chosen[chosen.len().saturating_sub(self.inputs.one_of(&ROUND_LENGTHS))..];
            has_gone_far |= self.repeat_to_limit(&mut path, round).is_some_and(|rounds| rounds > MARGIN);
        }
        has_gone_far
    }

    /// Repeats a round until about a random limit, in the guards of any command. Returns the rounds to that limit;
    /// `None` if the round is empty, cannot be accelerated, or meets no limit within [`MAX_STEPS`].
    fn repeat_to_limit(&mut self, path: &mut Path<'a>, round: &[RunStep]) -> Option<u64> {
        let system = self.runs.setting.system;
        let room = MAX_STEPS.checked_sub(path.unfolded_length())?;
        let max_rounds = u64::try_from(room.checked_div(round.len() as u128)?).ok()?;
        self.work += round.len();
        let alike = accelerate(system, &path.end, round, max_rounds)?;
        // Limits are found by bisection.
        self.work += round.len() * if alike.count < max_rounds { alike.count.ilog2() as usize } else { 1 };

        let mut limits = alike.turning_points(system);
        limits.push(alike.count);
        limits.retain(|rounds| *rounds < max_rounds);
        let limit = self.inputs.random.choice(limits)?;

        let mut left = limit;
        if limit > 4 * MARGIN {
            *path = self.path_after(Leap::new(path, round.to_vec(), &alike, limit - MARGIN));
            left = MARGIN;
        }
        for _ in 0..left.saturating_add_signed(self.inputs.one_of(&OVERSHOOTS)) {
            for step in round {
                self.take(path, step.clone());
            }
        }
        Some(limit)
    }
}
