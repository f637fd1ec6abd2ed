//! Short runs on which other methods build: one to each reached cell.

use super::RandomRuns;
use crate::simulation::{Run, RunStep};
use crate::state_graph::Cell;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::System;
use selvedge_spec::places::sort_of;
#[cfg(feature = "solver")]
use {
    selvedge_spec::ir::{CommandId, OutcomeId},
    std::collections::BTreeMap,
};

/// The maximum number of cells that get a short run.
const MAX_CELLS: usize = 128;

/// The maximum number of steps of such a run. A few longer ones would use up the work of a search that begins with
/// them.
const MAX_STEPS: usize = 5_000;

impl RandomRuns<'_, '_> {
    /// Returns a short run to each of the most recently reached cells. If a copy with small numbers reaches the same
    /// cell, it is listed before that run.
    pub(crate) fn short_runs(&self) -> Vec<Run> {
        let mut short = Vec::new();
        let affordable = self.corpus.runs_to_new_cells.iter().rev().filter(|run| run.steps.len() <= MAX_STEPS);
        for run in affordable.take(MAX_CELLS).take_while(|_| self.evidence.stop().is_none()) {
            let run = self.shortened_to_cell(run.clone());
            let small = with_small_numbers(self.setting.declared_system, run.clone());
            if self.last_cells(&small) == self.last_cells(&run) {
                short.push(small);
            }
            short.push(run);
        }
        short
    }

    /// Drops the steps of a run without which its last one gets the same answer.
    pub(super) fn shortened_to_cell(&self, mut run: Run) -> Run {
        let Some(last) = run.steps.pop() else { return run };
        let mut run = self.shortened_before(run, &last);
        run.steps.push(last);
        run
    }

    /// Returns the shortest known run to each outcome.
    #[cfg(feature = "solver")]
    pub(crate) fn shortest_runs_to_outcomes(&self) -> BTreeMap<(CommandId, OutcomeId), Run> {
        let mut shortest: BTreeMap<_, Run> = BTreeMap::new();
        for run in self.runs_to_cells().filter(|run| run.steps.len() <= MAX_STEPS) {
            for (command, _, outcome) in self.last_cells(run).unwrap_or_default() {
                if shortest.get(&(command, outcome)).is_none_or(|known| run.steps.len() < known.steps.len()) {
                    shortest.insert((command, outcome), run.clone());
                }
            }
        }
        shortest
    }

    /// Returns the cells that the last step of a run reaches; `None` if that step is not possible.
    fn last_cells(&self, run: &Run) -> Option<Vec<Cell>> {
        let mut simulation = self.setting.simulation(run.first);
        let mut last = None;
        for step in &run.steps {
            last = simulation.take(step);
        }
        last.map(|taken| taken.cells)
    }
}

/// Brings each number as near to 1 as its type allows, so that few further steps reach a limit.
fn with_small_numbers(system: &System, mut run: Run) -> Run {
    for step in &mut run.steps {
        let RunStep::Command(id, input) = step else { continue };
        for (field, value) in system.command(*id).inputs.iter().zip(&mut input.0) {
            if let Some(Value::Int(_)) = value {
                let (sort, (low, high)) = sort_of(system, &field.ty);
                *value = Some(sort.value(1.clamp(low, high)));
            }
        }
    }
    run
}
