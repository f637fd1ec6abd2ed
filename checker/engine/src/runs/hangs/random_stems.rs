//! Guesses at random a *stem*, after which a row waits for the goal of a liveness rule, and a *round* of commands that
//! may then repeat forever. If that run is fair, it is a *hang*.
//!
//! A *walk* is an executed run of one row. It `waits` if the row has met the rule's premise and not yet its goal.

use super::HangSearch;
use super::rounds::RepeatedFields;
use super::walk::RowWalk;
use crate::evidence::Hang;
use crate::runs::boundaries::{number_inputs, set_number};
use crate::simulation::RunStep;
use std::collections::BTreeSet;

/// The maximum number of random commands that extend a stem at once.
pub(super) const MAX_ADDED: usize = 6;

/// The maximum number of commands that are drawn for a round without regard to their effect.
const MAX_ARBITRARY: usize = 3;

/// The maximum length of a round in which each command *fits*: it changes the row and keeps it waiting.
const MAX_FITTING: usize = 6;

/// The number of draws for each step of such a round, per usable command.
const TRIES_PER_COMMAND: usize = 2;

/// Copying this many steps of a stem is charged like taking one step.
const COPIED_STEPS_PER_WORK: usize = 8;

impl<'a> HangSearch<'_, '_, 'a> {
    /// Varies random stems, and tries each with a random round, until `max_work` is spent. A variation joins `stems` if
    /// its last two outcomes are a new pair.
    pub(super) fn try_at_random(&mut self, stems: &mut Vec<RowWalk<'a>>, max_work: usize) -> Option<Hang> {
        stems.push(self.walk(&[]));
        let mut seen_ends = BTreeSet::new();
        while self.has_budget(max_work) {
            self.input_order = self.input_order.reversed();
            // Random commands are drawn only from those that a walk may use.
            self.inputs.change_style_to_only(self.commands.iter().copied());

            let mut stem = self.varied_copy_of_one(stems)?;
            for _ in 0..self.inputs.random.usize(..=MAX_ADDED) {
                let previous_outcome = stem.last_cell;
                self.extend(&mut stem);
                let last_outcome = stem.last_cell;
                if seen_ends.insert((previous_outcome, last_outcome, stem.waits)) {
                    stems.push(stem.clone());
                }
            }

            let round = self.random_round(&stem);
            // Mostly it is enough for a cycle that the fields repeat which decide whether the row keeps waiting.
            let fields = if self.inputs.one_in(4) { RepeatedFields::All } else { RepeatedFields::Influential };
            if stem.waits
                && let Some(hang) = self.hang_after(&stem, round, fields)
            {
                return Some(hang);
            }
        }
        None
    }

    /// Copies a random stem, and sometimes changes a number in it.
    fn varied_copy_of_one(&mut self, stems: &[RowWalk<'a>]) -> Option<RowWalk<'a>> {
        let stem = self.inputs.random.choice(stems)?.clone();
        self.work += 1 + stem.steps.len() / COPIED_STEPS_PER_WORK;
        Some(if self.inputs.one_in(3) { self.with_one_number_changed(stem.steps) } else { stem })
    }

    /// Draws a few commands. If the row waits, half of the rounds have only commands that change it and keep it
    /// waiting.
    fn random_round(&mut self, stem: &RowWalk<'a>) -> Vec<RunStep> {
        if !stem.waits || self.inputs.random.bool() {
            let count = self.inputs.random.usize(..=MAX_ARBITRARY);
            return (0..count).filter_map(|_| self.random_command(stem)).collect();
        }

        let mut after_stem = RowWalk { steps: Vec::new(), end: stem.end.clone(), ..*stem };
        for _ in 0..self.inputs.random.usize(1..=MAX_FITTING) {
            if let Some(longer) = self.with_fitting_step(&after_stem) {
                after_stem = longer;
            }
        }
        after_stem.steps
    }

    /// Extends a copy of a walk by a random command that changes the row and keeps it waiting, if it finds one.
    fn with_fitting_step(&mut self, walk: &RowWalk<'a>) -> Option<RowWalk<'a>> {
        for _ in 0..TRIES_PER_COMMAND * self.commands.len() {
            let Some(step) = self.random_command(walk) else { continue };
            let mut longer = walk.clone();
            let has_effect = self.take(&mut longer, &step);
            if has_effect && longer.waits {
                return Some(longer);
            }
        }
        None
    }

    fn with_one_number_changed(&mut self, mut steps: Vec<RunStep>) -> RowWalk<'a> {
        if let Some(position) = self.inputs.random.choice(0..steps.len()) {
            self.change_number(&mut steps[position]);
        }
        self.walk(&steps)
    }

    /// Adds a random command, sometimes after a wait. Sometimes it repeats the command about as often as a constant of
    /// the declaration says, to reach a limit such as `retries < 5`.
    fn extend(&mut self, stem: &mut RowWalk<'a>) {
        if let Some(delay) = self.inputs.wait(&stem.end) {
            self.take(stem, &delay);
        }
        let Some(step) = self.random_command(stem) else { return };
        let limit_plus_one = if self.inputs.one_in(8) { self.inputs.count_of_repeats() } else { None };
        // Subtracting 0, 1 or 2 ends just above, at or just below the limit.
        let count = limit_plus_one.map_or(1, |count| count.saturating_sub(self.inputs.random.usize(..3)));
        for _ in 0..count {
            let has_effect = self.take(stem, &step);
            if !has_effect {
                break;
            }
        }
    }

    pub(super) fn random_command(&mut self, stem: &RowWalk<'a>) -> Option<RunStep> {
        let mut step = self.inputs.command(&stem.end)?;
        if self.inputs.random.bool() {
            self.change_number(&mut step);
        }
        Some(step)
    }

    fn change_number(&mut self, step: &mut RunStep) {
        let RunStep::Command(id, input) = step else { return };
        let system = self.rule.system;
        let command = system.command(*id);
        if let Some((index, _)) = self.inputs.random.choice(number_inputs(command, input).collect::<Vec<_>>())
            && let Some(number) = self.inputs.random.choice(self.values.numbers_for(system, command, index))
        {
            set_number(system, command, input, index, number);
        }
    }
}
