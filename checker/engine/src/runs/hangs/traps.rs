//! Asks the solver whether a row that keeps waiting for its goal, but does not repeat, is in a *trap*: a set of waiting
//! rows that no fair command and no timer leaves. A run into a trap is a *hang*, a counterexample of a liveness rule.
//!
//! The *tail* is the part of the run since the row has begun to wait. A *cell* is the command, state and outcome of a
//! step.

use super::HangSearch;
use super::tail::{Tail, WaitEnded};
use crate::evidence::{Hang, HangEnd};
use crate::simulation::RunStep;
use crate::state_graph::Cell;
use selvedge_spec::places::number;
use std::collections::{BTreeMap, BTreeSet};

/// The number of times that `let_time_pass` advances the clock, unless the row stops waiting earlier.
const MAX_TIMED_ROUNDS: usize = 40;

/// A larger constant is not taken for a duration. In milliseconds, this is about 50 days.
const MAX_DURATION: i64 = 1 << 32;

/// The number of the last steps of a tail by whose cells similar runs are recognised.
const COMPARED_STEPS: usize = 8;

/// The maximum number of runs with the same cells in their last steps that the solver tests for a trap.
const MAX_TRAP_TRIES: usize = 4;

/// The maximum number of runs that the solver tests for a trap.
const MAX_TRAPS: usize = 16;

/// The number of runs that the solver has tested for a trap, by the cells of their last steps.
#[derive(Default)]
pub(super) struct TrapTries(BTreeMap<BTreeSet<Cell>, usize>);

impl TrapTries {
    /// Counts a test of a tail. Returns false if there have been too many, of similar tails or in all.
    fn take_one_for(&mut self, tail: &Tail<'_>) -> bool {
        let total: usize = self.0.values().sum();
        let last_cells = tail.cells.iter().rev().take(COMPARED_STEPS).flatten().copied().collect();
        let similar = self.0.entry(last_cells).or_default();
        if total >= MAX_TRAPS || *similar >= MAX_TRAP_TRIES {
            return false;
        }

        *similar += 1;
        true
    }
}

impl<'a> HangSearch<'_, '_, 'a> {
    /// Seeks a trap after a tail of fair commands. If the declaration uses time, its timers first get their chance.
    pub(super) fn seek_trap(&mut self, mut tail: Tail<'a>) -> Option<Hang> {
        if self.runs.setting.uses_time {
            // A row that meets its goal in that time, or is deleted, is in no trap.
            self.let_time_pass(&mut tail).ok()?;
        }
        self.hang_with_trap(&tail)
    }

    /// Repeats the timers and the fair commands, each round after the next deadline or the longest duration.
    fn let_time_pass(&mut self, tail: &mut Tail<'a>) -> Result<(), WaitEnded> {
        // One input for each command is enough, since these rounds only suggest a trap. The solver tests it for all inputs.
        let round: Vec<_> = self
            .values
            .of_fair_and_timers
            .iter()
            .map(|(id, listed)| RunStep::Command(*id, listed.inputs[0].clone()))
            .collect();
        let constants = self.inputs.constants.iter().filter_map(number).filter_map(|it| i64::try_from(it).ok());
        let longest = constants.filter(|constant| *constant < MAX_DURATION).max().unwrap_or(0).max(1);

        for _ in 0..MAX_TIMED_ROUNDS {
            let end = &tail.walk.end;
            let wait = end.timers().map(|(_, due)| due - end.now).min().unwrap_or(longest);
            self.take_in_tail(tail, &[RunStep::Wait(wait)])?;
            self.take_in_tail(tail, &round)?;
        }
        Ok(())
    }

    /// Asks the solver whether the rows of a tail lie in a trap, unless it has been asked too often.
    fn hang_with_trap(&mut self, tail: &Tail<'a>) -> Option<Hang> {
        if !self.trap_tries.take_one_for(tail) {
            return None;
        }

        // The first rows may be on their way into the trap, and have other values. So the second half of the rows
        // is tried alone too.
        let starts = BTreeSet::from([0, tail.middle_index()]);
        let solver = self.solver.as_mut()?;
        let (start, states) = starts.into_iter().find_map(|start| Some((start, solver.trap(&tail.rows[start..])?)))?;

        // The *stem* of a hang is the part before its cycle. A run into a trap ends there, so all of it is the stem.
        let run = self.stem_to(tail, start);
        Some(Hang { stem: run.steps.len(), run, end: HangEnd::Trap(states) })
    }
}
