//! Variations of the runs that have got furthest.
//!
//! A random run seldom gets through the twenty steps before a late outcome, and then with only one set of values. So a
//! short run to such an outcome is changed a little at a time, and each change stays with which it still gets there.

use super::inputs::RandomInputs;
use super::{FOUND_BY_RUN, RandomRuns};
use crate::evidence::PathGoal;
use crate::simulation::{Run, RunStep, Simulation, TakenStep};
use crate::state_graph::Cell;

/// The most runs that are varied.
const MAX_RUNS: usize = 6;

/// The fewest steps of such a run. Chance varies the shorter ones enough.
const MIN_STEPS: usize = 8;

/// The times that a run is varied from its short form.
const ROUNDS: usize = 10;

/// The changes that are tried each time.
const CHANGES: usize = 60;

/// The changes each time, if the last command of the run has an outcome that is not reached yet.
const CHANGES_FOR_OUTCOME: usize = 400;

impl RandomRuns<'_, '_> {
    pub(crate) fn vary_runs(&mut self) {
        let mut inputs = self.random_inputs();
        let mut runs = self.short_runs();
        runs.retain(|run| run.steps.len() >= MIN_STEPS);
        runs.sort_by_cached_key(|run| (self.lacks_sibling(run), run.steps.len()));

        let mut aims = Vec::new();
        while aims.len() < MAX_RUNS
            && let Some(short) = runs.pop()
        {
            let (_, mut cells) = self.repaired(&short);
            let Some(aim) = cells.pop().filter(|aim| !aims.contains(aim)) else { continue };
            aims.push(aim);
            for _ in 0..ROUNDS {
                if self.evidence.stop().is_some() || !self.evidence.lacks_path() {
                    return;
                }
                let varied = self.varied(short.clone(), aim, &mut inputs, &mut runs);
                self.continue_run(varied, &mut inputs);
            }
        }
    }

    /// Returns true if the last command of a run has an outcome that is not reached yet.
    fn lacks_sibling(&self, run: &Run) -> bool {
        let Some(RunStep::Command(last, _)) = run.steps.last() else { return false };
        self.evidence
            .coverage_goals()
            .iter()
            .any(|goal| matches!(goal, PathGoal::Outcome(id, _) | PathGoal::Cell((id, ..)) if id == last))
    }

    /// Changes a run many times, so that it still reaches a cell. It adds those to `new` that reach another for the first time.
    fn varied(&mut self, mut run: Run, aim: Cell, inputs: &mut RandomInputs<'_>, new: &mut Vec<Run>) -> Run {
        let changes = if self.lacks_sibling(&run) { CHANGES_FOR_OUTCOME } else { CHANGES };
        for _ in 0..changes {
            let (changed, cells) = self.repaired(&self.changed(run.clone(), inputs));
            if self.corpus.add_cells(&cells) {
                self.corpus.beginnings.push(changed.clone());
                self.evidence.follow(changed.clone(), FOUND_BY_RUN);
                new.push(changed.clone());
            }
            if cells.contains(&aim) {
                run = changed;
            }
        }
        run
    }

    /// Inserts a random step or a varied copy of an earlier one, drops a step, or gives one another input.
    fn changed(&self, mut run: Run, inputs: &mut RandomInputs<'_>) -> Run {
        let mut rest = run.steps.split_off(inputs.random.usize(..run.steps.len()));
        let simulation = self.setting.end_of(&run);
        inputs.change_style();

        match inputs.random.u8(..8) {
            0 | 1 => run.steps.extend(inputs.command(&simulation)),
            2 => run.steps.extend(inputs.varied(&run.steps, &simulation)),
            3 if rest.len() > 1 => _ = rest.remove(0),
            _ => rest[0] = inputs.varied(&rest[..1], &simulation).unwrap_or_else(|| rest[0].clone()),
        }
        run.steps.extend(rest);
        run
    }

    /// Returns a run without the steps that do nothing, and the cells that it reaches. A delivery whose message has
    /// changed takes another that is owed to its command.
    fn repaired(&self, run: &Run) -> (Run, Vec<Cell>) {
        let mut simulation = self.setting.simulation(run.first);
        let mut steps = Vec::new();
        let mut cells = Vec::new();
        for (index, step) in run.steps.iter().enumerate() {
            let Some((step, taken)) = take_or_replace(&mut simulation, step) else { continue };

            let is_new = taken.cells.iter().any(|cell| !self.corpus.cells.contains(cell));
            if taken.has_effect || is_new || index + 1 == run.steps.len() {
                steps.push(step);
                cells.extend(taken.cells);
            }
        }
        (Run { first: run.first, steps }, cells)
    }
}

/// Takes a step, or else a delivery that is owed to its command. Returns the one that it took.
fn take_or_replace(simulation: &mut Simulation<'_>, step: &RunStep) -> Option<(RunStep, TakenStep)> {
    if let Some(taken) = simulation.take(step) {
        return Some((step.clone(), taken));
    }

    let RunStep::Command(wanted, _) = step else { return None };
    let mut deliveries = simulation.deliveries().into_iter();
    let other = deliveries.find(|delivery| delivery.command == *wanted && delivery.is_owed)?.into_step();
    let taken = simulation.take(&other)?;
    Some((other, taken))
}
