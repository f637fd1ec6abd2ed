//! Makes new paths by repeating a random stretch of a kept path.
//!
//! From `Found(1), Invite(7), Accept(7), Close(1)`, repeating the two steps in the middle may give
//! `Found(1), Invite(7), Accept(7), Invite(8), Accept(8), Close(1)`.
//!
//! Each step offers its path to the pool of kept paths.

use super::GuidedSearch;
use super::pool::Path;
use super::stretch::Stretch;
use super::variations::MAX_REPLAYED;
use crate::simulation::{RunStep, Simulation};
use std::ops::Range;

/// The choices for the number of consecutive rounds without progress after which a repetition ends.
const IDLE_ROUNDS: [usize; 8] = [1, 1, 1, 2, 2, 3, 5, 12];

impl<'a> GuidedSearch<'_, '_, 'a> {
    /// Repeats some steps of a path right after themselves, and then takes the remaining steps.
    pub(super) fn repeat_own_stretch(&mut self, kept: &Path<'a>) {
        let run = self.pool.listed(kept);
        let Range { start: from, end: to } = self.random_range(run.steps.len());

        let before = self.replayed(run.beginning, &run.steps[..from]).end;
        // The new path begins with all steps up to the end of the stretch, and so has its first round already.
        let mut path =
            if to == run.steps.len() { kept.clone() } else { self.replayed(run.beginning, &run.steps[..to]) };
        let mut stretch = self.random_stretch(&before, &run.steps[from..to], &path.end);
        self.repeat_often(&mut path, &mut stretch);
        for step in &run.steps[to..] {
            self.adapt_and_offer(&mut path, step.clone());
        }
    }

    /// Chooses the positions of some consecutive steps of a path, mostly at its end.
    fn random_range(&mut self, length: usize) -> Range<usize> {
        let starts_near_end = self.inputs.random.bool();
        let from = if starts_near_end {
            length - self.inputs.random.usize(1..=length.min(3))
        } else {
            self.inputs.random.usize(..length)
        };
        let to = if self.inputs.one_in(4) { self.inputs.random.usize(from + 1..=length) } else { length };
        from..to
    }

    /// Appends another path of the pool: its steps up to a random position once, with their keys as they are, and the
    /// rest as a repeated stretch. Does nothing if the chosen path is too long to be replayed.
    pub(super) fn splice(&mut self, kept: &Path<'a>) {
        let Some(other) = self.pool.choose(&mut self.inputs.random).filter(|it| it.path.length <= MAX_REPLAYED) else {
            return;
        };
        let run = self.pool.listed(&other.path);
        let from = self.inputs.random.usize(..run.steps.len());
        let before = self.replayed(run.beginning, &run.steps[..from]).end;
        let mut stretch = self.random_stretch(&before, &run.steps[from..], &other.path.end);

        let mut path = kept.clone();
        for step in &run.steps[..from] {
            self.adapt_and_offer(&mut path, step.clone());
        }
        self.repeat_often(&mut path, &mut stretch);
    }

    /// Makes a stretch of the steps between two simulations.
    fn random_stretch(&mut self, before: &Simulation<'_>, steps: &[RunStep], after: &Simulation<'_>) -> Stretch<'a> {
        let mut stretch = Stretch::new(self.runs.setting.declared_system, before, steps);
        // In half of the stretches, an input that matched a stored number, such as a sequence number, follows that
        // number.
        if self.inputs.random.bool() {
            stretch = stretch.with_echoes(before);
        }
        // Most stretches create new rows in each round, unless a second row would show nothing.
        if self.inputs.one_in(4) || self.is_one_row_enough {
            stretch
        } else {
            stretch.with_fresh_keys(&before.world, &after.world)
        }
    }

    /// Repeats a stretch until a random number of consecutive rounds have made no progress. Sometimes that number is
    /// one more than a constant of the declaration, which may limit a count.
    fn repeat_often(&mut self, path: &mut Path<'a>, stretch: &mut Stretch<'a>) {
        let mut idle_rounds = self.inputs.one_of(&IDLE_ROUNDS);
        if self.inputs.one_in(16) {
            idle_rounds = self.inputs.count_of_repeats().unwrap_or(idle_rounds);
        }
        self.repeat_while_closer(path, stretch, idle_rounds);
    }
}
