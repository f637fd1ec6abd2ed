//! The *stems* from which the search for a row that waits forever starts: runs of that row, taken from other methods.
//!
//! A row *waits* if it has met the premise of a liveness rule, and not yet its goal. A *walk* is an executed run of one
//! row. A poor choice of stems only loses counterexamples.

use super::HangSearch;
use super::random_stems::MAX_ADDED;
use super::walk::RowWalk;
use crate::evidence::Hang;
use crate::simulation::{Run, RunStep};
use selvedge_spec::ir::System;
use selvedge_spec::values::nth;
use std::collections::BTreeSet;

/// The maximum number of repeats of a command that uses something up.
const MAX_EXHAUSTING: usize = 600;

/// Returns true for more steps than the search adds to a stem at random. Fewer need no stem of their own.
fn is_beyond_random_commands(steps: usize) -> bool {
    steps > MAX_ADDED
}

impl<'a> HangSearch<'_, '_, 'a> {
    /// Makes stems of the `suspects`, the last one first, and then of the known runs to *cells*, the shortest first. A
    /// cell is an outcome with a state in which it answers, such as `Pay.paid` in `Open`.
    pub(super) fn first_stems(&mut self, suspects: &[Run]) -> Vec<RowWalk<'a>> {
        let system = self.rule.system;
        let runs: Vec<_> = self.runs.runs_to_cells().map(|run| steps_of_last_row(system, run)).collect();
        let mut stems: Vec<_> = runs.iter().map(|steps| self.walk_free_of_charge(steps)).collect();
        stems.sort_by_key(|stem| stem.steps.len());

        // Of the stems that end alike, the shortest stays.
        let mut endings = BTreeSet::new();
        stems.retain(|stem| endings.insert((stem.last_cell, stem.row().map(|row| row.state), stem.waits)));

        for run in suspects {
            stems.insert(0, self.with_plain_key(&steps_of_last_row(system, run)));
        }
        stems
    }

    /// Takes steps that come from another method. These can be many, and must not use up the budget.
    fn walk_free_of_charge(&mut self, steps: &[RunStep]) -> RowWalk<'a> {
        let work_before = self.work;
        let walk = self.walk(steps);
        self.work = work_before;
        walk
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

        let [walk, plain] = [steps, &renamed].map(|steps| self.walk_free_of_charge(steps));
        let content = |walk: &RowWalk<'_>| walk.row().map(|row| (row.state, row.fields.clone()));
        if content(&plain) == content(&walk) { plain } else { walk }
    }

    /// Lists long walks that have taken some part of a guard to its other value, such as one that fills a table.
    pub(super) fn stems_at_limits(&mut self) -> Vec<RowWalk<'a>> {
        let system = self.rule.system;
        let runs = self.runs.runs_to_guards();
        let mut stems: Vec<_> =
            runs.iter().map(|run| self.walk_free_of_charge(&steps_of_last_row(system, run))).collect();

        let mut seen = BTreeSet::new();
        stems.retain(|stem| is_beyond_random_commands(stem.steps.len()) && seen.insert(stem.row().cloned()));
        stems
    }

    /// Lists walks that repeat a command after a stem until it changes nothing more. That may use up a supply, such as
    /// free ids, which the row needs to reach its goal.
    pub(super) fn exhausted_stems(&mut self, stems: &[RowWalk<'a>], max_work: usize) -> Vec<RowWalk<'a>> {
        let mut exhausted = Vec::new();
        for id in self.commands.clone() {
            // This makes `random_command` choose only this command.
            self.inputs.change_style_to_only([id].into_iter());
            for stem in stems {
                if !self.has_budget(max_work) {
                    return exhausted;
                }
                let Some(step) = self.random_command(stem) else { continue };
                let mut walk = stem.clone();
                match self.repeat_until_idle(&mut walk, &step) {
                    Some(repeats) if is_beyond_random_commands(repeats) => exhausted.push(walk),
                    Some(_) => {}
                    // The command would hardly come to an end after another stem.
                    None => break,
                }
            }
        }
        exhausted
    }

    /// Repeats a step until it changes nothing, and returns how often it has had an effect; `None` if it does not stop
    /// within [`MAX_EXHAUSTING`] repeats.
    fn repeat_until_idle(&mut self, walk: &mut RowWalk<'a>, step: &RunStep) -> Option<usize> {
        (0..MAX_EXHAUSTING).position(|_| !self.take(walk, step))
    }

    /// Tries the runs after which the *swarm*, a set of long random runs, got stuck when it sent only fair commands.
    /// They are few, so the budget does not apply.
    pub(super) fn try_stuck_rows(&mut self) -> Option<Hang> {
        self.runs.runs_to_stuck_rows(self.rule).iter().find_map(|run| {
            let stem = self.walk(&steps_of_last_row(self.rule.system, run));
            if stem.waits { self.hang_with_fair_commands(&stem) } else { None }
        })
    }
}

/// Returns the commands of a run to the row that its last command addresses, and the steps in which time passes.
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
