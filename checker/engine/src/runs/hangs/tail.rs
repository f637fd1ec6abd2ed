//! A *tail* records a run of one row after its *stem*, the steps that have made the row wait for the goal of a liveness
//! rule. It keeps the row after each step, so that a cycle can be found among them.

use super::HangSearch;
use super::cycle::Cycle;
use super::walk::RowWalk;
use crate::simulation::{Run, RunStep};
use crate::state_graph::Cell;
use selvedge_spec::interpret::Row;

/// The row has met its goal, or is deleted. Its tail is of no further use.
pub(super) struct WaitEnded;

pub(super) struct Tail<'a> {
    /// The whole run, including the stem.
    pub(super) walk: RowWalk<'a>,
    /// The row at the end of the stem, and after each later step.
    pub(super) rows: Vec<Row>,
    /// The command, state and outcome of each step after the stem; `None` for a wait.
    pub(super) cells: Vec<Option<Cell>>,
}

impl<'a> Tail<'a> {
    /// Begins a tail without steps; `None` if the stem has no row.
    pub(super) fn after(stem: &RowWalk<'a>) -> Option<Self> {
        Some(Self { walk: stem.clone(), rows: vec![stem.row()?.clone()], cells: Vec::new() })
    }

    /// Returns the index of the current row in `rows`.
    pub(super) fn last_index(&self) -> usize {
        self.cells.len()
    }

    /// Returns the index in `rows` of the row after half of the steps.
    pub(super) fn middle_index(&self) -> usize {
        self.last_index() / 2
    }

    /// Returns the number of steps of the walk before the row with an index.
    pub(super) fn steps_before(&self, index: usize) -> usize {
        let steps_of_stem = self.walk.steps.len() - self.cells.len();
        steps_of_stem + index
    }

    pub(super) fn cycle_from(&self, start: usize) -> Cycle<'_> {
        Cycle { rows: &self.rows[start..], cells: &self.cells[start..] }
    }
}

impl<'a> HangSearch<'_, '_, 'a> {
    /// Takes some steps while the row waits, and records those that change something.
    pub(super) fn take_in_tail(&mut self, tail: &mut Tail<'a>, steps: &[RunStep]) -> Result<(), WaitEnded> {
        for step in steps {
            let has_effect = self.take(&mut tail.walk, step);
            if !has_effect {
                continue;
            }

            match tail.walk.row() {
                Some(row) if tail.walk.waits => tail.rows.push(row.clone()),
                Some(_) | None => return Err(WaitEnded),
            }
            tail.cells.push(tail.walk.last_cell);
        }
        Ok(())
    }

    /// Returns a short run after which the row waits, and equals `tail.rows[index]`.
    pub(super) fn stem_to(&mut self, tail: &Tail<'a>, index: usize) -> Run {
        // Every walk starts in the first world with the index 0, which has no rows.
        let run = Run { first: 0, steps: tail.walk.steps[..tail.steps_before(index)].to_vec() };
        let run = run.shortened(|shorter| {
            let walk = self.walk(&shorter.steps);
            walk.waits && walk.row() == Some(&tail.rows[index])
        });

        // A walk sends each command to its one row, and leaves out the steps that change nothing. So only the steps that
        // it has really taken are sure to lead to that row when they are executed as they are.
        let effective_steps = self.walk(&run.steps).steps;
        Run { first: 0, steps: effective_steps }
    }
}
