//! Guesses runs of one row after which that row waits forever for the goal of a liveness rule.
//!
//! Take a loop that copies only whole blocks of 512 bytes, and the rule that it finishes. After `start(513)`, `copy`
//! can repeat forever with one byte left. `start(513)` is the *stem*, the repeated commands are the *round*, and a fair
//! run of this form is a *hang*. This file guesses stems and rounds, and `hang_after` tests them. Stems come from the
//! random runs, first with boundary values in place of their numbers, and then varied and extended at random.
//!
//! A *walk* is any executed run of one row. It `waits` if the row has met the rule's premise and not yet its goal. Its
//! `last_cell` says how its last command was answered. A step in which time passes is a *delay*.
//!
//! `self.work` is the budget spent so far. `take` tries a step, adds 1 to `work`, and returns true if the step changed
//! anything. `walk` replays steps, and so is charged for each.

use super::HangSearch;
use super::values::reads_key;
use super::walk::RowWalk;
use crate::evidence::Hang;
use crate::runs::boundaries::{number_inputs, set_number};
use crate::simulation::{Run, RunStep};
use selvedge_spec::internal::values::nth;
use selvedge_spec::ir::{FieldId, System};
use std::collections::BTreeSet;

/// The maximum number of steps of a stem in which each value is tried.
const MAX_VARIED_STEPS: usize = 4;

/// The maximum number of random commands that extend a stem at once.
const MAX_ADDED: usize = 6;

/// The maximum number of repeats of a command that uses something up.
const MAX_EXHAUSTING: usize = 600;

/// The maximum number of commands that a round has besides those that fairness asks for.
const MAX_UNFAIR: usize = 3;

/// The maximum length of a round in which each command changes the row and keeps it waiting.
const MAX_FITTING: usize = 6;

/// The number of draws for each step of such a round, per usable command.
const TRIES_PER_COMMAND: usize = 2;

/// Copying this many steps of a stem is charged like taking one step.
const COPIED_STEPS_PER_WORK: usize = 8;

impl<'a> HangSearch<'_, '_, 'a> {
    /// Makes stems of the `suspects`, and then of the known runs to outcomes, the shortest first.
    pub(super) fn first_stems(&mut self, suspects: &[Run]) -> Vec<RowWalk<'a>> {
        let system = self.rule.system;
        let runs: Vec<_> = self.runs.runs_to_cells().map(|run| steps_of_last_row(system, run)).collect();
        let mut stems: Vec<_> = runs.iter().map(|steps| self.walk(steps)).collect();
        stems.sort_by_key(|stem| stem.steps.len());

        let mut seen = BTreeSet::new();
        stems.retain(|stem| seen.insert((stem.last_cell, stem.row().map(|row| row.state), stem.waits)));
        for run in suspects {
            stems.insert(0, self.with_plain_key(&steps_of_last_row(system, run)));
        }
        // The budget begins here, so that long runs from other methods do not use it up.
        self.work = 0;
        stems
    }

    /// Returns the walk of some steps, with a simple key in place of theirs, if that gives the same state and fields.
    fn with_plain_key(&mut self, steps: &[RunStep]) -> RowWalk<'a> {
        let system = self.rule.system;
        let mut renamed = steps.to_vec();
        for step in &mut renamed {
            if let RunStep::Command(id, input) = step {
                let command = system.command(*id);
                input.0[command.key_input] = Some(nth(system, &system.entity(command.entity).key.ty, 0));
            }
        }

        let [walk, plain] = [steps, &renamed].map(|steps| self.walk(steps));
        let content = |walk: &RowWalk<'_>| walk.row().map(|row| (row.state, row.fields.clone()));
        if content(&plain) == content(&walk) { plain } else { walk }
    }

    /// Tries the stems as they are, and then with one number replaced. This gets half of the budget.
    pub(super) fn try_each_value(&mut self, stems: &[RowWalk<'a>]) -> Option<Hang> {
        // The first batch is the unchanged stems. Each later batch is the variants of one stem, until no stem is left.
        let mut variants: Vec<_> = stems.iter().map(|stem| stem.steps.clone()).collect();
        let mut to_vary = stems.iter();
        let mut seen_rows = BTreeSet::new();
        loop {
            for steps in variants {
                if !self.has_budget(self.effort.steps() / 2) {
                    return None;
                }
                let walk = self.walk(&steps);
                if walk.waits
                    && seen_rows.insert(walk.row().cloned())
                    && let Some(hang) = self.hang_after(&walk, Vec::new(), &BTreeSet::new())
                {
                    return Some(hang);
                }
            }
            let next_stem = to_vary.next()?;
            variants = self.with_each_number(&next_stem.steps);
        }
    }

    /// Lists the variants in which one number is a boundary value: the row's key, or an input in the last use of a
    /// command.
    fn with_each_number(&self, steps: &[RunStep]) -> Vec<Vec<RunStep>> {
        let system = self.rule.system;
        let mut variants = Vec::new();
        if let Some(RunStep::Command(id, input)) = steps.first()
            && self.commands.iter().any(|id| reads_key(system.command(*id)))
        {
            // The later steps follow the row that the first creates.
            let command = system.command(*id);
            for number in self.values.numbers_for(system, command, command.key_input) {
                let mut changed = input.clone();
                set_number(system, command, &mut changed, command.key_input, number);
                variants.push([&[RunStep::Command(*id, changed)], &steps[1..]].concat());
            }
        }

        let mut varied = BTreeSet::new();
        for (position, step) in steps.iter().enumerate().rev() {
            let RunStep::Command(id, input) = step else { continue };
            let command = system.command(*id);
            if number_inputs(command, input).next().is_none() || varied.len() >= MAX_VARIED_STEPS || !varied.insert(id)
            {
                continue;
            }

            for (index, _) in number_inputs(command, input) {
                for number in self.values.numbers_for(system, command, index) {
                    let mut changed = input.clone();
                    set_number(system, command, &mut changed, index, number);
                    let mut variant = steps.to_vec();
                    variant[position] = RunStep::Command(*id, changed);
                    variants.push(variant);
                }
            }
        }
        variants
    }

    /// Varies random stems, and tries each with a random round. A variation joins `stems` if its last two outcomes are
    /// a new pair.
    pub(super) fn try_at_random(&mut self, stems: &mut Vec<RowWalk<'a>>, max_work: usize) -> Option<Hang> {
        let system = self.rule.system;
        stems.push(self.walk(&[]));
        let mut seen = BTreeSet::new();
        while self.has_budget(max_work) {
            // Fair commands get small and large inputs in turn. With one byte at a time, the rounds would end long
            // before a window of 65,535 is used up.
            self.prefers_large_inputs = !self.prefers_large_inputs;
            self.inputs.keep_to(self.commands.iter().copied());
            let mut stem = self.inputs.random.choice(&*stems)?.clone();
            self.work += 1 + stem.steps.len() / COPIED_STEPS_PER_WORK;
            if self.inputs.one_in(3) {
                stem = self.with_one_number_changed(stem.steps);
            }

            for _ in 0..self.inputs.random.usize(..=MAX_ADDED) {
                let earlier = stem.last_cell;
                self.extend(&mut stem);
                if seen.insert((earlier, stem.last_cell, stem.waits)) {
                    stems.push(stem.clone());
                }
            }

            let round = self.random_round(&stem);
            // `hang_after` repeats the round until the fields that matter to the rule repeat. Sometimes all others must
            // repeat too, since a step that changes any field can satisfy fairness.
            let extra_fields = if self.inputs.one_in(4) { system.entity(self.rule.entity).fields.len() } else { 0 };
            if stem.waits
                && let Some(hang) = self.hang_after(&stem, round, &(0..extra_fields).map(FieldId).collect())
            {
                return Some(hang);
            }
        }
        None
    }

    /// Draws a few commands. Half of the time they fit together: each changes the row after those before it, and keeps
    /// it waiting.
    fn random_round(&mut self, stem: &RowWalk<'a>) -> Vec<RunStep> {
        if !stem.waits || self.inputs.random.bool() {
            let count = self.inputs.random.usize(..=MAX_UNFAIR);
            return (0..count).filter_map(|_| self.random_command(stem)).collect();
        }

        let mut walk = RowWalk { steps: Vec::new(), end: stem.end.clone(), ..*stem };
        for _ in 0..self.inputs.random.usize(1..=MAX_FITTING) {
            for _ in 0..TRIES_PER_COMMAND * self.commands.len() {
                let Some(step) = self.random_command(&walk) else { continue };
                let mut next = walk.clone();
                let has_effect = self.take(&mut next, &step);
                if has_effect && next.waits {
                    walk = next;
                    break;
                }
            }
        }
        walk.steps
    }

    /// Lists long walks that have taken some part of a guard to its other value, such as one that fills a table. They
    /// are not charged to the budget.
    pub(super) fn stems_at_limits(&mut self) -> Vec<RowWalk<'a>> {
        let work_before_replays = self.work;
        let runs = self.runs.runs_to_guards();
        let mut stems: Vec<_> = runs.iter().map(|run| self.walk(&steps_of_last_row(self.rule.system, run))).collect();
        self.work = work_before_replays;

        // Random commands soon get as far as the short ones.
        let mut seen = BTreeSet::new();
        stems.retain(|stem| stem.steps.len() > MAX_ADDED && seen.insert(stem.row().cloned()));
        stems
    }

    /// Lists walks that repeat a command after a stem until it changes nothing more. That may use up a supply, such as
    /// free ids, which the row needs to reach its goal.
    pub(super) fn exhausted_stems(&mut self, stems: &[RowWalk<'a>], max_work: usize) -> Vec<RowWalk<'a>> {
        let mut exhausted = Vec::new();
        for id in self.commands.clone() {
            self.inputs.keep_to([id].into_iter());
            for stem in stems {
                if !self.has_budget(max_work) {
                    return exhausted;
                }
                let Some(step) = self.random_command(stem) else { continue };
                let mut walk = stem.clone();
                match (0..MAX_EXHAUSTING).position(|_| !self.take(&mut walk, &step)) {
                    Some(repeats) if repeats > MAX_ADDED => exhausted.push(walk),
                    Some(_) => {}
                    // The command would hardly come to an end after another stem.
                    None => break,
                }
            }
        }
        exhausted
    }

    /// Tries the runs after which `swarm` got stuck when it sent only fair commands, each with a fresh budget.
    pub(super) fn try_dead_ends(&mut self) -> Option<Hang> {
        self.runs.runs_to_dead_ends(self.rule).iter().find_map(|run| {
            let stem = self.walk(&steps_of_last_row(self.rule.system, run));
            self.work = 0;
            if stem.waits { self.hang_after(&stem, Vec::new(), &BTreeSet::new()) } else { None }
        })
    }

    fn with_one_number_changed(&mut self, mut steps: Vec<RunStep>) -> RowWalk<'a> {
        if let Some(position) = self.inputs.random.choice(0..steps.len()) {
            self.change_number(&mut steps[position]);
        }
        self.walk(&steps)
    }

    /// Adds a random command, sometimes after a delay, and sometimes as often as a constant says.
    fn extend(&mut self, stem: &mut RowWalk<'a>) {
        if let Some(delay) = self.inputs.wait(&stem.end) {
            self.take(stem, &delay);
        }
        let Some(step) = self.random_command(stem) else { return };
        let count = if self.inputs.one_in(8) { self.inputs.count_of_repeats() } else { None };
        // The count is a possible limit plus 1. Subtracting 0, 1 or 2 ends just above, at or just below that limit.
        let count = count.map_or(1, |count| count.saturating_sub(self.inputs.random.usize(..3)));
        for _ in 0..count {
            if !self.take(stem, &step) {
                break;
            }
        }
    }

    fn random_command(&mut self, stem: &RowWalk<'a>) -> Option<RunStep> {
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

/// Returns the delays of a run, and the commands to the row that its last command addresses.
fn steps_of_last_row(system: &System, run: &Run) -> Vec<RunStep> {
    let addressed = |step: &RunStep| match step {
        RunStep::Command(id, input) => {
            Some((system.command(*id).entity, input.0[system.command(*id).key_input].clone()))
        }
        RunStep::Wait(_) => None,
    };
    let last = run.steps.iter().rev().find_map(addressed);
    run.steps.iter().filter(|step| addressed(step).is_none() || addressed(step) == last).cloned().collect()
}
