//! Takes the steps of a new path on the interpreter, and offers the path after each step to the pool.
//!
//! A *feature* is something that a step can show, such as its *cell* (its outcome in a state) or the value of a
//! comparison. The *pool* keeps the best path to each feature. A step passes through four stages:
//!
//! 1. `observe_step` lets the observer list the step's features, as *sightings*. They stay there until the next step.
//! 2. The pool rates each sighting with a [`Gain`]: `Nothing` < `Shorter` < `Closer` < `New`. If the pool has a path on
//!    which `count < 10` is true with a count of 7, then a count of 8 is `Closer`, and a count of 10 is `New`.
//! 3. `choose_execution` decides whether the path may add to the report, and so is executed on the system under check.
//!    Only that execution counts for a verdict.
//! 4. `append` adds the step to the path, stores the path wherever it is of use, and executes it if that was chosen.
//!
//! In the first three stages, `path.end` is already the simulation after the step. All else in the path, such as its steps
//! and its length, is still without the step.
//!
//! A path begins in an initial world, or after a *leap* that has skipped many equal rounds of steps. Its *unfolded*
//! length includes the skipped steps. The *corpus* records the cells that any run has reached.

use super::GuidedSearch;
use super::execution::PathExecution;
use super::features::{FeatureKind, Sighting};
use super::pool::{Gain, Path, PathBeginning};
use super::work::{REPLAYS_PER_WORK, SIGHTINGS_PER_WORK};
use crate::runs::MAX_SHORT_PATH_STEPS;
use crate::simulation::{Run, RunStep, Simulation, TakenStep};
use selvedge_spec::interpret::{World, due_at};
use std::rc::Rc;
use std::sync::Arc;

/// The inference of invariants gets one in this many worlds as a sample. It also gets each world with a new feature,
/// whatever its size.
const STEPS_PER_SAMPLE: usize = 4;

/// The maximum number of rows and messages of a sample. Testing a guess about pairs in a larger one costs too much.
const MAX_SAMPLE_SIZE: usize = 40;

/// The result of a step that was possible.
#[derive(Clone, Copy)]
pub(super) struct StepGain {
    pub(super) has_effect: bool,
    /// The greatest gain among the step's sightings.
    pub(super) gain: Gain,
}

/// The findings about a step, as they were before its path was offered to the pool.
#[derive(Clone, Copy)]
pub(super) struct StepNews {
    pub(super) result: StepGain,
    /// True if the step seems to decide an open rule, or to reach a missing premise.
    pub(super) may_reach_goal: bool,
    /// True if the step has added a cell to the corpus.
    pub(super) has_new_cell: bool,
    /// True if the rows after the step have a shape that the pool lacks.
    pub(super) has_new_rows: bool,
}

impl<'a> GuidedSearch<'_, '_, 'a> {
    /// Offers all beginnings of a run to the pool.
    pub(super) fn try_run(&mut self, run: &Run) {
        let mut path = self.empty_path(PathBeginning::FirstWorld(run.first));
        for step in &run.steps {
            self.take_exactly(&mut path, step.clone());
        }
    }

    /// Returns the path of some steps that the pool has seen.
    pub(super) fn replayed(&mut self, beginning: PathBeginning, steps: &[RunStep]) -> Path<'a> {
        let mut path = self.empty_path(beginning);
        for step in steps {
            self.work += self.nested_work(&path.end);
            if path.end.take(step).is_some() {
                self.pool.push(&mut path, step.clone());
            }
        }
        self.work += steps.len() / REPLAYS_PER_WORK;
        path
    }

    /// Takes a step that comes from another path, as nearly as this one allows: a timer waits until it is due, and a
    /// delivery that changes nothing takes another message that is owed to its command.
    pub(super) fn take_adapted(&mut self, path: &mut Path<'a>, step: RunStep) -> Option<StepGain> {
        let RunStep::Command(id, _) = step else { return self.take_exactly(path, step) };
        if let Some(wait) = self.wait_for_timer(&path.end, &step) {
            self.take_exactly(path, wait);
        }

        let taken = self.take_exactly(path, step);
        if taken.is_some_and(|taken| taken.has_effect) || self.runs.setting.system.command(id).from.is_none() {
            return taken;
        }
        let owed = path.end.deliveries().into_iter().find(|delivery| delivery.command == id && delivery.is_owed);
        owed.and_then(|other| self.take_exactly(path, other.into_step())).or(taken)
    }

    fn wait_for_timer(&self, simulation: &Simulation<'_>, step: &RunStep) -> Option<RunStep> {
        let RunStep::Command(id, input) = step else { return None };
        let system = self.runs.setting.system;
        let command = system.command(*id);
        let row = simulation.world.row(command.entity, input.0[command.key_input].as_ref()?)?;
        let due = due_at(system, *id, row).ok()??;
        if due > simulation.now { Some(RunStep::Wait(due - simulation.now)) } else { None }
    }

    /// Takes a step, appends it to the path if it has an effect, and offers the result to the pool. Returns `None` if
    /// the step is not possible.
    pub(super) fn take_exactly(&mut self, path: &mut Path<'a>, step: RunStep) -> Option<StepGain> {
        self.work += self.work_of_step(&path.end);
        if path.length >= self.runs.setting.max_depth() {
            return None;
        }

        let command = if let RunStep::Command(id, input) = &step { Some((*id, input)) } else { None };
        self.observer.begin_step(&path.end, command);
        let world_before = path.end.world.clone();
        // Of a long path, it is often enough to execute the last step. That needs the simulation from before it.
        let simulation_before_step = if path.length > MAX_SHORT_PATH_STEPS { Some(path.end.clone()) } else { None };
        let taken = path.end.take(&step)?;

        let news = self.observe_step(path, &world_before, &taken);
        let execution = self.choose_execution(path, news, simulation_before_step);
        if taken.has_effect {
            path.last_cell = taken.cells.first().copied().or(path.last_cell);
            self.append(path, step, news, execution);
        } else if news.may_reach_goal || news.result.gain > Gain::Nothing {
            // Longer paths do not need a step that changes nothing, so only a copy of the path gets it.
            self.append(&mut path.clone(), step, news, execution);
        }
        Some(news.result)
    }

    /// Completes and rates the sightings of a step that has been taken but not appended. Adds its cells to the corpus.
    fn observe_step(&mut self, path: &Path<'a>, before: &World, taken: &TakenStep) -> StepNews {
        self.observer.observe_result(taken, &path.end.world);
        let may_reach_goal = self.observer.observe_rules(before, taken, &path.end);
        if taken.has_effect {
            self.observe_change(path, taken);
        }
        let sightings = self.observer.sightings();
        self.work += sightings.len() / SIGHTINGS_PER_WORK;

        // The corpus holds runs from an initial world, so it gets no path that has skipped steps by a leap.
        let has_new_cell = !path.begins_after_leap() && self.runs.corpus.add_cells(&taken.cells);

        let length_with_step = path.unfolded_length() + 1;
        let gain_of = |sighting: &Sighting| self.pool.gain(*sighting, length_with_step);
        let gain = sightings.iter().map(gain_of).max().unwrap_or(Gain::Nothing);
        let mut of_rows = sightings.iter().filter(|it| it.feature.kind == FeatureKind::Rows);
        let has_new_rows = gain == Gain::New && of_rows.any(|it| gain_of(it) == Gain::New);
        StepNews { result: StepGain { has_effect: taken.has_effect, gain }, may_reach_goal, has_new_cell, has_new_rows }
    }

    /// Appends the observed step, offers the path to the pool and the corpus, and executes it if that was chosen.
    fn append(&mut self, path: &mut Path<'a>, step: RunStep, news: StepNews, execution: Option<PathExecution<'a>>) {
        self.pool.push(path, step);
        self.sample_world(&path.end, news.result);

        if news.result.gain > Gain::Nothing {
            self.keep(path, news.result.has_effect);
        }
        if news.has_new_cell {
            self.runs.corpus.runs_to_new_cells.push(self.pool.run(path));
        }
        if let Some(execution) = execution {
            self.execute(path, execution);
        }
    }

    /// Observes the features that only a step with an effect has.
    fn observe_change(&mut self, path: &Path<'a>, taken: &TakenStep) {
        if let Some(cell) = taken.cells.first()
            && let Some(earlier) = path.last_cell
        {
            self.observer.observe_outcome_pair(earlier, *cell);
        }

        let Some((id, input)) = taken.commands.first() else { return };
        let command = self.runs.setting.system.command(*id);
        if let Some(row) = input.0[command.key_input].as_ref().and_then(|key| path.end.world.row(command.entity, key)) {
            self.observer.observe_addressed_row(&path.end, command.entity, row);
        }
    }

    /// Hands some worlds to the inference. They refute guessed invariants that hold only because no random run got there.
    fn sample_world(&mut self, end: &Simulation<'_>, step: StepGain) {
        self.effective_steps += usize::from(step.has_effect);
        let is_sample = step.has_effect && self.effective_steps.is_multiple_of(STEPS_PER_SAMPLE);
        if step.gain == Gain::New || (is_sample && end.size() <= MAX_SAMPLE_SIZE) {
            self.runs.evidence.keep_world(Arc::new(end.world.clone()), end.now);
        }
    }

    /// Keeps a path for each feature of its last step, which is already appended, for which it is the best.
    fn keep(&mut self, path: &Path<'a>, has_effect: bool) {
        let shared = Rc::new(path.clone());
        let mut best = Gain::Nothing;
        for sighting in self.observer.sightings() {
            // The gain is rated again, because an earlier sighting of this step may have had the same feature.
            let gain = self.pool.gain(*sighting, path.unfolded_length());
            if gain > Gain::Nothing {
                self.pool.keep(*sighting, gain, &shared);
            }
            self.milestones.add(*sighting, gain, has_effect);
            best = best.max(gain);
        }

        if best >= Gain::Closer {
            self.last_progress = self.work;
        }
    }
}
