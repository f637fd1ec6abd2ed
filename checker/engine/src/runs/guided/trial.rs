//! Takes the steps of a new path on the interpreter, and offers each prefix to the pool.
//!
//! The observer lists the *features* that a step shows (its *sightings*): its *cell*, which is its outcome in a state,
//! the values of conditions, and so on. The *pool* keeps the best path to each feature. Only a path that may add to the
//! report is *executed* on the system under check, and only that execution counts for a verdict.
//!
//! A *leap* skips many equal rounds of steps; the *unfolded* length of a path includes the skipped steps. The *corpus*
//! records the cells that runs have reached, and the runs to new cells.
//!
//! *Work* is the search's measure of effort. A step on a small world costs one unit.

use super::GuidedSearch;
use super::features::FeatureKind;
use super::pool::{Gain, Path, PathBeginning};
use crate::entity_reads::quantifier_depth;
use crate::runs::stored::stored_elements;
use crate::runs::{FOUND_BY_RUN, MAX_EXECUTED_STEPS};
use crate::simulation::{Run, RunStep, Simulation, TakenStep};
use selvedge_spec::internal::{operands, searched_condition};
use selvedge_spec::interpret::{World, due_at};
use selvedge_spec::ir::{Expr, Outcome, System, Target};
use std::rc::Rc;
use std::sync::Arc;

/// A step costs one more unit of work for this many rows and messages.
const SIZE_PER_WORK: usize = 8;

/// A step costs one more unit for this many elements of lists.
const ELEMENTS_PER_WORK: usize = 48;

/// Nested quantifiers cost another for this many combinations of rows.
const EVALUATIONS_PER_WORK: usize = 64;

/// A step costs another for this many features. A rule about pairs of rows has them for each pair.
const SIGHTINGS_PER_WORK: usize = 32;

/// The number of replayed steps that cost one unit of work, because nothing observes them.
const REPLAYS_PER_WORK: usize = 3;

/// The inference gets one in this many worlds, besides those with a new feature.
const STEPS_PER_SAMPLE: usize = 4;

/// The maximum number of rows and messages of such a world. Testing a guess about pairs in a larger one costs too much.
const MAX_SAMPLE_SIZE: usize = 40;

/// The result of a step that was possible.
#[derive(Clone, Copy)]
pub(super) struct StepGain {
    pub(super) has_effect: bool,
    pub(super) gain: Gain,
}

/// The steps of a path from a first world that the system under check executes.
enum StepsToExecute<'a> {
    All,
    /// The last step, from this state before it. If that decides a rule, the whole path is executed as its evidence.
    LastFrom(Simulation<'a>),
}

/// The news that a step has brought.
#[derive(Clone, Copy)]
struct StepNews {
    result: StepGain,
    may_reach_goal: bool,
    has_new_cell: bool,
}

impl<'a> GuidedSearch<'_, '_, 'a> {
    /// Returns the further work of a step if quantifiers are nested. Each level multiplies it by the number of rows.
    fn nested_work(&self, simulation: &Simulation<'_>) -> usize {
        let evaluations = if self.nesting < 2 { 0 } else { simulation.size().saturating_pow(self.nesting) };
        (evaluations / EVALUATIONS_PER_WORK).min(self.max_work)
    }

    /// Offers all beginnings of a run to the pool.
    pub(super) fn try_run(&mut self, run: &Run) {
        let mut path = self.empty_path(PathBeginning::FirstWorld(run.first));
        for step in &run.steps {
            self.take(&mut path, step.clone());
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
    pub(super) fn take_alike(&mut self, path: &mut Path<'a>, step: RunStep) -> Option<StepGain> {
        let RunStep::Command(id, _) = step else { return self.take(path, step) };
        if let Some(wait) = self.wait_for_timer(&path.end, &step) {
            self.take(path, wait);
        }

        let taken = self.take(path, step);
        if taken.is_some_and(|taken| taken.has_effect) || self.runs.setting.system.command(id).from.is_none() {
            return taken;
        }
        let owed = path.end.deliveries().into_iter().find(|delivery| delivery.command == id && delivery.is_owed);
        owed.and_then(|other| self.take(path, other.into_step())).or(taken)
    }

    fn wait_for_timer(&self, simulation: &Simulation<'_>, step: &RunStep) -> Option<RunStep> {
        let RunStep::Command(id, input) = step else { return None };
        let system = self.runs.setting.system;
        let command = system.command(*id);
        let row = simulation.world.row(command.entity, input.0[command.key_input].as_ref()?)?;
        let due = due_at(system, *id, row).ok()??;
        if due > simulation.now { Some(RunStep::Wait(due - simulation.now)) } else { None }
    }

    /// Takes a step, and appends it to the path if it has an effect. Returns `None` if it is not possible.
    pub(super) fn take(&mut self, path: &mut Path<'a>, step: RunStep) -> Option<StepGain> {
        self.work += 1 + path.end.size() / SIZE_PER_WORK + self.nested_work(&path.end);
        self.work += stored_elements(&path.end.world) / ELEMENTS_PER_WORK;
        if path.length >= self.runs.setting.max_depth() {
            return None;
        }

        self.observer.sightings.clear();
        if let RunStep::Command(id, input) = &step {
            self.observer.observe_command(&path.end, *id, input);
        }
        let before = path.end.world.clone();
        let to_execute = if path.length > MAX_EXECUTED_STEPS {
            StepsToExecute::LastFrom(path.end.clone())
        } else {
            StepsToExecute::All
        };
        let taken = path.end.take(&step)?;
        let news = self.observe_step(path, &before, &taken);

        if taken.has_effect {
            self.append(path, step, news, to_execute);
        } else if news.may_reach_goal || news.result.gain > Gain::Nothing {
            // Longer paths do not need a step that changes nothing, so only a copy of the path gets it.
            self.append(&mut path.clone(), step, news, to_execute);
        }
        Some(news.result)
    }

    /// Completes the sightings of a step that has been taken but not appended, and adds its cells to the corpus.
    fn observe_step(&mut self, path: &mut Path<'a>, before: &World, taken: &TakenStep) -> StepNews {
        let may_reach_goal = self.observer.observe_result(before, taken, &path.end);
        if taken.has_effect {
            self.observe_change(path, taken);
        }
        self.work += self.observer.sightings.len() / SIGHTINGS_PER_WORK;

        // The corpus holds runs from a first world, so it gets no path that has skipped steps by a leap.
        let has_leapt = matches!(path.beginning, PathBeginning::AfterLeap(_));
        let has_new_cell = !has_leapt && self.runs.corpus.add_cells(&taken.cells);

        let length = path.unfolded_length() + 1;
        let gain = self.observer.sightings.iter().map(|it| self.pool.gain(*it, length)).max().unwrap_or(Gain::Nothing);
        StepNews { result: StepGain { has_effect: taken.has_effect, gain }, may_reach_goal, has_new_cell }
    }

    /// Appends the observed step, offers the path to the pool and the corpus, and executes it if it may add to the report.
    fn append(&mut self, path: &mut Path<'a>, step: RunStep, news: StepNews, to_execute: StepsToExecute<'a>) {
        let StepGain { has_effect, gain } = news.result;
        self.pool.push(path, step);
        self.sample_world(&path.end, news.result);

        let has_new_rows = gain == Gain::New && self.shows_new_rows(path);
        if gain > Gain::Nothing {
            self.keep(path, has_effect);
        }
        if news.has_new_cell {
            self.runs.corpus.runs_to_new_cells.push(self.pool.run(path));
        }

        // Only the execution tells which moves an `also` has taken.
        let may_show_move = has_new_rows && self.observer.seeks_move();
        let is_new_after_leap = gain == Gain::New && matches!(path.beginning, PathBeginning::AfterLeap(_));
        if news.may_reach_goal {
            self.execute(path, StepsToExecute::All);
        } else if news.has_new_cell || may_show_move || is_new_after_leap {
            self.execute(path, to_execute);
        }
    }

    /// Returns true if the last step of a path leads to rows of a kind that the pool does not have yet.
    fn shows_new_rows(&self, path: &Path<'a>) -> bool {
        let mut of_rows = self.observer.sightings.iter().filter(|it| it.feature.kind == FeatureKind::Rows);
        of_rows.any(|it| self.pool.gain(*it, path.unfolded_length()) == Gain::New)
    }

    /// Observes the features that only a step with an effect has, and notes its outcome in the path.
    fn observe_change(&mut self, path: &mut Path<'a>, taken: &TakenStep) {
        if let Some(cell) = taken.cells.first()
            && let Some(earlier) = path.last_cell.replace(*cell)
        {
            self.observer.observe_outcome_pair(earlier, *cell);
        }

        let Some((id, input)) = taken.commands.first() else { return };
        let command = self.runs.setting.system.command(*id);
        if let Some(row) = input.0[command.key_input].as_ref().and_then(|key| path.end.world.row(command.entity, key)) {
            self.observer.look_ahead(&path.end, command.entity, row);
            self.observer.observe_number_orders(command.entity, row);
        }
    }

    /// Hands some worlds to the inference. They refute guessed invariants that hold only because no random run got there.
    fn sample_world(&mut self, end: &Simulation<'_>, step: StepGain) {
        self.effective_steps += usize::from(step.has_effect);
        let is_sample = step.has_effect && self.effective_steps.is_multiple_of(STEPS_PER_SAMPLE);
        if step.gain == Gain::New || is_sample && end.size() <= MAX_SAMPLE_SIZE {
            self.runs.evidence.keep_world(Arc::new(end.world.clone()), end.now);
        }
    }

    /// Executes a path on the system under check, and forgets the goals that it reaches.
    fn execute(&mut self, path: &Path<'a>, to_execute: StepsToExecute<'a>) {
        match (path.beginning, to_execute) {
            (PathBeginning::AfterLeap(_), _) => self.execute_after_leap(path),
            (PathBeginning::FirstWorld(_), StepsToExecute::All) => {
                self.runs.evidence.follow(self.pool.run(path), FOUND_BY_RUN);
            }
            (PathBeginning::FirstWorld(_), StepsToExecute::LastFrom(start)) => {
                let decided = self.runs.evidence.follow_after(&start, &self.pool.last_steps(path, 1));
                if !decided.is_empty() {
                    self.runs.evidence.follow(self.pool.run(path), FOUND_BY_RUN);
                }
            }
        }
        self.observer.update(self.runs.evidence);
        self.pool.drop_reached_goals(&self.observer);
    }

    /// Keeps a path for each feature of its last step for which it is the best.
    fn keep(&mut self, path: &Path<'a>, has_effect: bool) {
        let shared = Rc::new(path.clone());
        let mut best = Gain::Nothing;
        for sighting in &self.observer.sightings {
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

/// Returns the deepest nesting of quantifiers in a step. One level of a rule is paid for by its features.
pub(super) fn nesting_of(system: &System) -> u32 {
    let outcomes = system.commands.iter().flat_map(|command| &command.outcomes);
    let rules = system.rules.iter().filter_map(searched_condition).map(|it| depth_with_keys(it).saturating_sub(1));
    outcomes.map(nesting_in).chain(rules).max().unwrap_or(0)
}

fn nesting_in(outcome: &Outcome) -> u32 {
    let values = outcome.sources().flat_map(operands).chain(outcome.guard.clone()).map(|it| depth_with_keys(&it));
    let targets = outcome.also.iter().map(|also| match &also.target {
        Target::One(lookup) => depth_with_keys(&Expr::Path(lookup.key.clone())),
        Target::Each { condition, .. } => 1 + depth_with_keys(condition),
    });
    values.chain(targets).max().unwrap_or(0)
}

/// Returns the depth of the quantifiers, as if each computed key stood within the innermost one.
fn depth_with_keys(expr: &Expr) -> u32 {
    let mut of_keys = 0;
    expr.visit_paths(&mut |path| of_keys = of_keys.max(path.root.computed_key().map_or(0, quantifier_depth)));
    quantifier_depth(expr) + of_keys
}
