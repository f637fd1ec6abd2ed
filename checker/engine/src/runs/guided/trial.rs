//! Executes the steps of a new path, and offers each of its beginnings to the pool.

use super::GuidedSearch;
use super::features::FeatureKind;
use super::pool::{Gain, Path};
use crate::entity_reads::quantifier_depth;
use crate::runs::FOUND_BY_RUN;
use crate::runs::stored::stored_elements;
use crate::simulation::{Run, RunStep, Simulation};
use selvedge_spec::internal::{operands, searched_condition};
use selvedge_spec::interpret::due_at;
use selvedge_spec::ir::{Expr, Outcome, System, Target};
use std::rc::Rc;
use std::sync::Arc;

/// A step costs one more unit of work for this many rows and messages.
const SIZE_PER_WORK: usize = 8;

/// It costs another for this many elements of lists.
const ELEMENTS_PER_WORK: usize = 48;

/// Nested quantifiers cost another for this many combinations of rows.
const EVALUATIONS_PER_WORK: usize = 64;

/// A step costs another for this many features. A rule about pairs of rows has them for each pair.
const SIGHTINGS_PER_WORK: usize = 32;

/// The number of replayed steps that cost one unit of work, because nothing observes them.
const REPLAYS_PER_WORK: usize = 3;

/// The inference gets one in this many worlds, besides those with a new feature.
const STEPS_PER_SAMPLE: usize = 4;

/// The most rows and messages of such a world. Testing a guess about pairs in a larger one costs too much.
const MAX_SAMPLE_SIZE: usize = 40;

/// The most steps of a path that is executed from its start for each new outcome. The interpreter has taken them all.
const MAX_EXECUTED_STEPS: usize = 1_000;

/// The result of a step that was possible.
#[derive(Clone, Copy)]
pub(super) struct StepGain {
    pub(super) has_effect: bool,
    pub(super) gain: Gain,
}

impl<'a> GuidedSearch<'_, '_, 'a> {
    /// Returns the further work of a step if quantifiers are nested. Each level multiplies it by the number of rows.
    fn nested_work(&self, simulation: &Simulation<'_>) -> usize {
        let evaluations = if self.nesting < 2 { 0 } else { simulation.size().saturating_pow(self.nesting) };
        (evaluations / EVALUATIONS_PER_WORK).min(self.max_work)
    }

    /// Offers all beginnings of a run to the pool.
    pub(super) fn try_run(&mut self, run: &Run) {
        let mut path = self.empty_path(run.first);
        for step in &run.steps {
            self.take(&mut path, step.clone());
        }
    }

    /// Returns the path of some steps that the pool has seen.
    pub(super) fn replayed(&mut self, first: usize, steps: &[RunStep]) -> Path<'a> {
        let mut path = self.empty_path(first);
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

    /// Takes a step, and appends it to the path if it changes or shows anything. Returns `None` if it is not possible.
    pub(super) fn take(&mut self, path: &mut Path<'a>, step: RunStep) -> Option<StepGain> {
        self.work += 1 + path.end.size() / SIZE_PER_WORK + self.nested_work(&path.end);
        self.work += stored_elements(&path.end.world) / ELEMENTS_PER_WORK;
        if path.length >= self.runs.setting.max_depth() {
            return None;
        }

        self.observer.sightings.clear();
        if let RunStep::Command(id, input) = &step {
            self.observer.before(&path.end, *id, input);
        }
        let before = path.end.world.clone();
        let before_last_step = if path.length > MAX_EXECUTED_STEPS { Some(path.end.clone()) } else { None };
        let taken = path.end.take(&step)?;
        let is_hit = self.observer.after(&before, &taken, &path.end);
        if taken.has_effect
            && let Some(cell) = taken.cells.first()
            && let Some(earlier) = path.last_cell.replace(*cell)
        {
            self.observer.observe_order(earlier, *cell);
        }
        if taken.has_effect
            && let Some((id, input)) = taken.commands.first()
            && let command = self.runs.setting.system.command(*id)
            && let Some(row) =
                input.0[command.key_input].as_ref().and_then(|key| path.end.world.row(command.entity, key))
        {
            self.observer.look_ahead(&path.end, command.entity, row);
            self.observer.observe_orders(command.entity, row);
            self.observer.observe_view(command.entity, row);
        }
        self.work += self.observer.sightings.len() / SIGHTINGS_PER_WORK;
        let has_leapt = self.leap_before(path.first).is_some();
        let has_new_cell = !has_leapt && self.runs.corpus.add_cells(&taken.cells);

        let length = path.unfolded_length() + 1;
        let gain = self.observer.sightings.iter().map(|it| self.pool.gain(*it, length)).max().unwrap_or(Gain::Nothing);
        if !taken.has_effect && !is_hit && gain == Gain::Nothing {
            return Some(StepGain { has_effect: false, gain });
        }

        // A step that changes nothing ends the path to what it shows, and is no part of the longer ones.
        let mut only_shown;
        let path = if taken.has_effect {
            path
        } else {
            only_shown = path.clone();
            &mut only_shown
        };
        self.pool.push(path, step);

        self.effective_steps += usize::from(taken.has_effect);
        let is_sample = taken.has_effect && self.effective_steps.is_multiple_of(STEPS_PER_SAMPLE);
        // Such worlds refute the guesses of invariants that hold only because no random run got there.
        if gain == Gain::New || is_sample && path.end.size() <= MAX_SAMPLE_SIZE {
            self.runs.evidence.keep_world(Arc::new(path.end.world.clone()), path.end.now);
        }

        let has_new_rows = gain > Gain::Nothing && self.keep(path, taken.has_effect);
        if has_new_cell {
            self.runs.corpus.beginnings.push(self.pool.run(path));
        }
        // Only the execution tells which moves an `also` has taken.
        if is_hit || has_new_cell || (has_new_rows && self.observer.seeks_move()) || (has_leapt && gain == Gain::New) {
            self.execute(path, if is_hit { None } else { before_last_step });
        }
        Some(StepGain { has_effect: taken.has_effect, gain })
    }

    /// Executes a path on the system under check, and forgets the goals that it reaches. With the simulation before the last
    /// step, it executes only that step unless this decides a rule.
    fn execute(&mut self, path: &Path<'a>, before_last_step: Option<Simulation<'a>>) {
        if self.leap_before(path.first).is_some() {
            self.execute_after_leap(path);
        } else if before_last_step
            .is_none_or(|start| !self.runs.evidence.follow_after(&start, &self.pool.last_steps(path, 1)).is_empty())
        {
            self.runs.evidence.follow(self.pool.run(path), FOUND_BY_RUN);
        }
        self.observer.update(self.runs.evidence);
        self.pool.drop_reached_goals(&self.observer);
    }

    /// Keeps a path for each feature of its last step for which it is the best. Returns true if its rows are of a new kind.
    fn keep(&mut self, path: &Path<'a>, has_effect: bool) -> bool {
        let shared = Rc::new(path.clone());
        let mut best = Gain::Nothing;
        let mut has_new_rows = false;
        for sighting in &self.observer.sightings {
            let gain = self.pool.gain(*sighting, path.unfolded_length());
            if gain > Gain::Nothing {
                self.pool.keep(*sighting, gain, &shared);
            }
            self.milestones.add(*sighting, gain, has_effect);
            best = best.max(gain);
            has_new_rows |= gain == Gain::New && sighting.feature.kind == FeatureKind::Rows;
        }

        if best >= Gain::Closer {
            self.last_progress = self.work;
        }
        has_new_rows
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

/// Takes each computed key to stand within the innermost quantifier.
fn depth_with_keys(expr: &Expr) -> u32 {
    let mut of_keys = 0;
    expr.visit_paths(&mut |path| of_keys = of_keys.max(path.root.computed_key().map_or(0, quantifier_depth)));
    quantifier_depth(expr) + of_keys
}
