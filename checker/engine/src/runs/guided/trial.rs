//! Takes the steps of a new path on the interpreter, and offers the path after each step to the pool.
//!
//! The pool rates each sighting with a [`Gain`]. If it has a path on which `count < 10` is true with a count of 7, then
//! a count of 8 is `Closer`, and a count of 10 is `New`.

use super::GuidedSearch;
use super::execution::{PathExecution, PathToExecute};
use super::features::{FeatureKind, Sighting};
use super::milestones::Milestone;
use super::observer::SimulatedStep;
use super::pool::{Gain, Path, PathBeginning};
use crate::runs::stored::addressed_row;
use crate::simulation::{Run, RunStep, Simulation, TakenStep};
use selvedge_spec::interpret::due_at;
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
    /// True if the step has reached a cell that no run had.
    pub(super) has_new_cell: bool,
    /// True if the rows after the step have a shape that the pool lacks.
    pub(super) has_new_rows: bool,
}

/// A step that is observed and rated, and ready to join its path.
struct RatedStep<'s, 'a> {
    step: RunStep,
    sightings: &'s [Sighting],
    news: StepNews,
    /// `None` if the path with this step can add nothing to the report.
    execution: Option<PathExecution<'a>>,
}

impl<'a> GuidedSearch<'_, '_, 'a> {
    /// Offers all beginnings of a run to the pool.
    pub(super) fn try_run(&mut self, run: &Run) {
        let mut path = self.empty_path(PathBeginning::FirstWorld(run.first));
        for step in &run.steps {
            self.take_and_offer(&mut path, step.clone());
        }
    }

    /// Returns the path of some steps that the pool has seen.
    pub(super) fn replayed(&mut self, beginning: PathBeginning, steps: &[RunStep]) -> Path<'a> {
        let mut path = self.empty_path(beginning);
        for step in steps {
            self.budget.charge_nested_quantifiers(&path.end);
            if path.end.take(step).is_some() {
                self.pool.push(&mut path, step.clone());
            }
        }
        self.budget.charge_replayed_steps(steps.len());
        path
    }

    /// Takes a step that comes from another path, as nearly as this one allows: a timer waits until it is due, and a
    /// delivery that changes nothing takes another message that is owed to its command.
    pub(super) fn adapt_and_offer(&mut self, path: &mut Path<'a>, step: RunStep) -> Option<StepGain> {
        let RunStep::Command(id, _) = step else { return self.take_and_offer(path, step) };
        if let Some(wait) = self.wait_for_timer(&path.end, &step) {
            self.take_and_offer(path, wait);
        }

        let taken = self.take_and_offer(path, step);
        let is_delivery = self.runs.setting.declared_system.command(id).from.is_some();
        if !is_delivery || taken.is_some_and(|taken| taken.has_effect) {
            return taken;
        }

        let owed = path.end.deliveries().into_iter().find(|delivery| delivery.command == id && delivery.is_owed);
        owed.and_then(|other| self.take_and_offer(path, other.into_step())).or(taken)
    }

    fn wait_for_timer(&self, simulation: &Simulation<'_>, step: &RunStep) -> Option<RunStep> {
        let RunStep::Command(id, input) = step else { return None };
        let system = self.runs.setting.declared_system;
        let row = addressed_row(system.command(*id), input, &simulation.world)?;
        // There is nothing to wait for if the row has no such timer, or if its instant cannot be evaluated.
        let Ok(Some(due)) = due_at(system, *id, row) else { return None };
        if due > simulation.now { Some(RunStep::Wait(due - simulation.now)) } else { None }
    }

    /// Takes a step, appends it to the path if it has an effect, and offers the result to the pool. Returns `None` if
    /// the step is not possible.
    pub(super) fn take_and_offer(&mut self, path: &mut Path<'a>, step: RunStep) -> Option<StepGain> {
        self.budget.charge_step(&path.end);
        if path.length >= self.runs.setting.max_depth() {
            return None;
        }

        // All steps share one list, to save its allocation.
        let mut sightings = std::mem::take(&mut self.spare_sightings);
        let result = self.take_observed(path, step, &mut sightings);
        sightings.clear();
        self.spare_sightings = sightings;
        result
    }

    /// Takes a step, and collects its features in the empty list `sightings`.
    fn take_observed(&mut self, path: &mut Path<'a>, step: RunStep, sightings: &mut Vec<Sighting>) -> Option<StepGain> {
        if let RunStep::Command(id, input) = &step {
            self.observer.observe_command(&path.end, *id, input, sightings);
        }
        let world_before = path.end.world.clone();
        let size = PathToExecute::before_step(path);

        // From here until `append`, `path.end` is one step ahead of the steps and the length of the path.
        let taken = path.end.take(&step)?;
        let observed =
            SimulatedStep { before: &world_before, taken: &taken, after: &path.end, previous_cell: path.last_cell };
        let may_reach_goal = self.observer.observe_step(&observed, sightings);
        self.budget.charge_sightings(sightings.len());
        self.budget.charge_evaluations(std::mem::take(&mut self.observer.uncharged_rows));

        // A path may begin after a *leap*, which computes the row after many equal rounds of steps without taking them.
        // Its unfolded length includes these steps.
        let length_with_step = path.unfolded_length() + 1;
        let gain = self.pool.best_gain(sightings, length_with_step);
        let news = StepNews {
            result: StepGain { has_effect: taken.has_effect, gain },
            may_reach_goal,
            has_new_cell: self.add_cells_to_corpus(path, &taken),
            has_new_rows: gain == Gain::New && self.shows_new_rows(sightings),
        };

        let rated = RatedStep { step, sightings, news, execution: self.choose_execution(path, news, size) };
        if taken.has_effect {
            path.last_cell = taken.cells.first().copied().or(path.last_cell);
            self.append(path, rated);
        } else if may_reach_goal || gain != Gain::Nothing {
            // Longer paths do not need a step that changes nothing, so only a copy of the path gets it.
            self.append(&mut path.clone(), rated);
        }
        Some(news.result)
    }

    /// Records the cells of a step in the *corpus*, on which later methods build. Returns true if any is new.
    fn add_cells_to_corpus(&mut self, path: &Path<'a>, taken: &TakenStep) -> bool {
        // The corpus holds runs from a first world, and a path that begins after a leap has skipped steps.
        !path.begins_after_leap() && self.runs.corpus.add_cells(&taken.cells)
    }

    fn shows_new_rows(&self, sightings: &[Sighting]) -> bool {
        let mut features = sightings.iter().map(|sighting| sighting.feature);
        features.any(|feature| feature.kind == FeatureKind::Rows && !self.pool.has_path_to(feature))
    }

    /// Appends a step, offers the path to the pool and the corpus, and executes it if that was chosen.
    fn append(&mut self, path: &mut Path<'a>, rated: RatedStep<'_, 'a>) {
        let RatedStep { step, sightings, news, execution } = rated;
        self.pool.push(path, step);
        self.sample_world(&path.end, news.result);

        if news.result.gain != Gain::Nothing {
            self.keep_where_best(path, sightings, news.result);
        }
        if news.has_new_cell {
            self.runs.corpus.runs_to_new_cells.push(self.pool.run(path));
        }
        if let Some(execution) = execution {
            self.execute(path, execution);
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

    /// Keeps a path for each of the sightings of its last step for which it is the best.
    fn keep_where_best(&mut self, path: &Path<'a>, sightings: &[Sighting], last_step: StepGain) {
        let shared = Rc::new(path.clone());
        for sighting in sightings {
            // The gain is rated again, because an earlier sighting of this step may have had the same feature.
            let gain = self.pool.gain(*sighting, path.unfolded_length());
            if gain != Gain::Nothing {
                self.pool.keep(*sighting, gain, &shared);
            }
            if let Some(milestone) = Milestone::reached_by(*sighting, gain, last_step.has_effect) {
                self.milestones.push(milestone);
            }
            if gain.is_new_or_closer() {
                self.budget.note_progress();
            }
        }
    }
}
