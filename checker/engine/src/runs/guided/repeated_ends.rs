//! Repeats the ends of a promising path.
//!
//! Take the path `OpenAccount, Reserve, PickUp, Settle`. Repeated from `Reserve` on with a fresh key, it settles a
//! second rental of the same account. That shows `balance = share` to be a fault, which the first rental cannot tell
//! from `balance = balance + share`.
//!
//! The new paths are not returned, because taking a step also offers the result to the pool.

use super::GuidedSearch;
use super::features::Feature;
use super::pool::{ListedPath, Path};
use super::stretch::Stretch;
use crate::runs::stored::wait_for_last_instant;
use crate::simulation::{RunStep, Simulation};
use std::rc::Rc;

/// The maximum number of ends of a path that are repeated.
const MAX_ENDS: usize = 8;

/// The number of consecutive rounds without progress after which a repetition ends.
const IDLE_ROUNDS: usize = 1;

/// Replaces [`IDLE_ROUNDS`] while the inputs count up, because the path may have used the next numbers already.
const IDLE_COUNTING_ROUNDS: usize = 4;

/// A step of a path that creates a row.
pub(super) struct Creation<'a> {
    /// The index of the step.
    pub(super) position: usize,
    /// The simulation before the step.
    pub(super) before: Simulation<'a>,
}

impl<'a> GuidedSearch<'_, '_, 'a> {
    /// Repeats ever longer ends of `kept`, which is the pool's path to a feature. `run` lists its steps.
    pub(super) fn try_last_steps_again(&mut self, run: &ListedPath, feature: Feature, kept: &Rc<Path<'a>>) {
        for from in starts_of_stretches(&run.steps).take(MAX_ENDS) {
            // Once the pool has a better path, that one will be varied, and may need far fewer repeats.
            if !Rc::ptr_eq(self.pool.path_to(feature), kept) {
                return;
            }
            let before = self.replayed(run.beginning, &run.steps[..from]).end;
            self.repeat_end(kept, &before, &run.steps[from..]);
        }
    }

    /// Repeats the last `steps` of a path in up to three ways, each on a copy. `before` is the simulation before them.
    fn repeat_end(&mut self, kept: &Path<'a>, before: &Simulation<'_>, steps: &[RunStep]) {
        let system = self.runs.setting.declared_system;

        // First, inputs follow the stored numbers that they matched, as in `Ack(4), Ack(5)`, and rows get new keys.
        let mut stretch = Stretch::new(system, before, steps).with_echoes(before);
        if !self.is_one_row_enough {
            stretch = stretch.with_fresh_keys(&before.world, &kept.end.world);
        }
        self.repeat_while_closer(&mut kept.clone(), &mut stretch, IDLE_ROUNDS);

        // Second, each new row also refers to the one before it, as in `Reply(8, to 7), Reply(9, to 8)`.
        if let Some(mut chained) = stretch.chained() {
            self.repeat_while_closer(&mut kept.clone(), &mut chained, IDLE_ROUNDS);
        }

        // Third, the numbers of a single step rise by one in each round, as in `Add(4), Add(5)`.
        if steps.len() == 1
            && let Some(mut counting) = Stretch::new(system, before, steps).counting_up()
        {
            self.repeat_while_closer(&mut kept.clone(), &mut counting, IDLE_COUNTING_ROUNDS);
        }
    }

    /// Repeats a path once from each step that creates a row, with new keys. `run` lists the steps of `kept`.
    pub(super) fn try_second_rows(&mut self, run: &ListedPath, kept: &Path<'a>) {
        for Creation { position, before } in self.creations(run) {
            let stretch = Stretch::new(self.runs.setting.declared_system, &before, &run.steps[position..]);
            let mut stretch = stretch.with_fresh_keys(&before.world, &kept.end.world);
            self.take_round(&mut kept.clone(), &mut stretch);

            // A second booking is often refused until the first is over.
            let mut later = kept.clone();
            if self.runs.setting.uses_time
                && let Some(wait) = wait_for_last_instant(&later.end)
                && self.take_and_offer(&mut later, wait).is_some()
            {
                self.take_round(&mut later, &mut stretch);
            }
        }
    }

    /// Lists the steps of a path that increase the number of rows.
    pub(super) fn creations(&mut self, run: &ListedPath) -> Vec<Creation<'a>> {
        let mut simulation = self.empty_path(run.beginning).end;
        let mut creations = Vec::new();
        for (position, step) in run.steps.iter().enumerate() {
            let before = simulation.clone();
            simulation.take(step);
            if simulation.row_count() > before.row_count() {
                creations.push(Creation { position, before });
            }
        }
        creations
    }
}

/// Lists the positions from which the end of some steps is worth repeating, the last first. Equal steps in a row stay
/// together, because the 300 ticks of a timeout are of use only as a whole. Only the very last step is always
/// tried alone. So `Start, Tick, Tick, Tick` gives 3, 1 and 0.
fn starts_of_stretches(steps: &[RunStep]) -> impl Iterator<Item = usize> {
    (0..steps.len()).rev().filter(|&index| {
        let is_last = index + 1 == steps.len();
        let repeats_previous = index > 0 && steps[index - 1] == steps[index];
        is_last || !repeats_previous
    })
}
