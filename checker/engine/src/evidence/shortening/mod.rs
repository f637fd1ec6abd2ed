//! Shortens the path of a rule before it is recorded, so that all formats show the same one.
//!
//! A run *shows* something if it is a counterexample, or the example that a rule asks for. It gets shorter in two ways,
//! which take turns:
//!
//! - Blocks of steps are dropped ([`Run::shortened`]).
//! - An [edit](edits) changes a number or drops a command, after which other steps have no effect or come too late. So 64
//!   writes of 2 bytes become one of 128.
//!
//! The result need not be the shortest. It counts only after the system under check has executed it.

mod edits;
mod hang;

pub(super) use hang::shortened_hang;

use super::Setting;
use crate::rules::RuleId;
use crate::simulation::{MAX_SHORTENED, Run, Simulation};
use edits::edits_of;
use selvedge_spec::interpret::Scope;
use selvedge_spec::ir::{Expr, RuleBody, RuleKind};

/// The maximum number of steps that are tried to rid a long run of its detours.
const MAX_DETOUR_WORK: usize = 500_000;

/// The maximum number of steps of all edited runs, if the interpreter alone tests them.
const MAX_EDIT_WORK: usize = 200_000;

/// The same if the system under check executes them.
const MAX_EXECUTED_EDIT_WORK: usize = 5_000;

/// For each this many rows and messages in the last world, a step counts once more against these limits. A guard that
/// counts rows makes each step as dear as the world is large.
const SIZE_PER_STEP: usize = 8;

/// This many elements of lists count as one row.
const ELEMENTS_PER_ROW: usize = 4;

/// Shortens a run for a rule. `decides` executes a run on the system under check, and tells whether it shows the rule.
pub(super) fn shortened_run(
    setting: &Setting<'_>,
    rule: RuleId,
    run: Run,
    decides: &mut dyn FnMut(&Run) -> bool,
) -> Run {
    let Some(rule) = setting.declared_rule(rule) else { return run.shortened(decides) };
    let RuleBody::World(condition) = &rule.body else { return shortened_for_step(setting, run, decides) };

    // The interpreter alone can try many more runs. Only an `always` is decided where its condition is false.
    match shortened_for_world(setting, &run, condition, rule.kind != RuleKind::Always) {
        Some(shorter) if shorter.steps.len() == run.steps.len() => run,
        Some(shorter) if decides(&shorter) => shorter,
        _ => run.shortened(decides),
    }
}

/// Shortens a run to a world in which a condition has a value; `None` if the interpreter finds no such world in it.
fn shortened_for_world(setting: &Setting<'_>, run: &Run, condition: &Expr, value: bool) -> Option<Run> {
    let is_sought = |simulation: &Simulation<'_>| {
        Scope::world(setting.declared_system, &simulation.world).at(simulation.now).holds(condition).ok() == Some(value)
    };
    let needed_part = |run: &Run, max_size: usize| {
        let (part, end) =
            effective_steps(setting, run, &mut |now| size_with_elements(now) <= max_size && is_sought(now));
        if is_sought(&end) { Some(part) } else { None }
    };

    // A rule can be dear to evaluate in a large world, so a variant is then judged only at its end.
    let run = needed_part(run, usize::MAX)?;
    Some(Shortener { setting, needed_part: &mut |run| needed_part(run, SIZE_PER_STEP) }.shorten(run, MAX_EDIT_WORK))
}

/// Shortens a run to a step that decides a rule.
fn shortened_for_step(setting: &Setting<'_>, run: Run, decides: &mut dyn FnMut(&Run) -> bool) -> Run {
    let run = run.shortened(&mut *decides);
    let needed_part = &mut |run: &Run| {
        if !decides(run) {
            return None;
        }
        let prefix = |length: usize| Run { first: run.first, steps: run.steps[..length].to_vec() };
        let indices = Vec::from_iter(0..run.steps.len());
        let deciding = indices.partition_point(|index| !decides(&prefix(index + 1)));

        // That step may decide the rule although it has no effect.
        let (mut part, _) = effective_steps(setting, &prefix(deciding), &mut |_| false);
        part.steps.push(run.steps.get(deciding)?.clone());
        Some(part)
    };
    Shortener { setting, needed_part }.with_edits(run, MAX_EXECUTED_EDIT_WORK)
}

/// Takes the steps of a run until a world `is_end`. Returns those that had an effect, and the simulation after them.
fn effective_steps<'a>(
    setting: &Setting<'a>,
    run: &Run,
    is_end: &mut dyn FnMut(&Simulation<'a>) -> bool,
) -> (Run, Simulation<'a>) {
    let mut simulation = setting.simulation(run.first);
    let mut effective = Run { first: run.first, steps: Vec::new() };
    let mut rest = run.steps.iter();
    while !is_end(&simulation)
        && let Some(step) = rest.find(|step| simulation.take(step).is_some_and(|taken| taken.has_effect))
    {
        effective.steps.push(step.clone());
    }
    (effective, simulation)
}

/// The search for a shorter run that shows the same.
struct Shortener<'s, 'a> {
    setting: &'s Setting<'a>,
    /// Returns the part of a run that shows it, if there is one.
    needed_part: &'s mut dyn FnMut(&Run) -> Option<Run>,
}

impl Shortener<'_, '_> {
    /// Shortens a run in both ways. The edits get `max_work` steps.
    fn shorten(mut self, mut run: Run, max_work: usize) -> Run {
        if run.steps.len() > MAX_SHORTENED {
            let max_detour_work = MAX_DETOUR_WORK / self.cost_of_step(&run);
            run = run.without_detours(max_detour_work, |shorter| self.test(shorter).is_some());
        }
        let run = self.without_blocks(run);
        self.with_edits(run, max_work)
    }

    fn without_blocks(&mut self, run: Run) -> Run {
        let run = run.shortened(|shorter| self.test(shorter).is_some());
        self.test(&run).unwrap_or(run)
    }

    /// Applies the best edit and drops blocks, as long as some edit helps.
    fn with_edits(&mut self, mut run: Run, max_work: usize) -> Run {
        let mut work_left = max_work / self.cost_of_step(&run);
        while let Some(shorter) = self.after_best_edit(&run, &mut work_left) {
            run = self.without_blocks(shorter);
        }
        run
    }

    /// Returns the result of the first edit that leaves the fewest steps; `None` if none makes the run shorter.
    fn after_best_edit(&mut self, run: &Run, work_left: &mut usize) -> Option<Run> {
        let mut best: Option<Run> = None;
        let system = self.setting.declared_system;
        for edit in edits_of(system, run) {
            let Some(rest) = work_left.checked_sub(run.steps.len()) else { break };
            *work_left = rest;

            let length_to_beat = best.as_ref().unwrap_or(run).steps.len();
            if let Some(part) = self.test(&edit.apply(system, run))
                && part.steps.len() < length_to_beat
            {
                best = Some(part);
            }
        }
        best
    }

    fn test(&mut self, run: &Run) -> Option<Run> {
        let options = self.setting.options;
        if options.limits.over(self.setting.started, &options.watch).is_some() { None } else { (self.needed_part)(run) }
    }

    fn cost_of_step(&self, run: &Run) -> usize {
        1 + size_with_elements(&self.setting.end_of(run)) / SIZE_PER_STEP
    }
}

fn size_with_elements(simulation: &Simulation<'_>) -> usize {
    simulation.size() + simulation.element_count() / ELEMENTS_PER_ROW
}
