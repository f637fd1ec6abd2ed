//! Finds short runs whose keys and values are worth putting into a bound for a liveness rule.
//!
//! They are picked from the random runs that `runs_to_cells` lists, which has a run to each outcome in each state that
//! any run has reached. A list of *stages* has conditions that a run has to satisfy one after another, and `up_to` cuts
//! a run off where it has done so.

use crate::runs::RandomRuns;
use crate::simulation::{Run, RunStep, TakenStep};
use selvedge_spec::ir::build::{self, not};
use selvedge_spec::ir::{CommandId, Expr, RunBody};

/// The number of runs that seek the goal after a premise.
const RUNS_TO_GOAL: usize = 20;

/// A longer run is shortened by lowering its numbers before they go into a bound.
const LONG_RUN: usize = 40;

/// Returns a short run that reaches the premise of a rule, and if possible its goal afterwards.
pub(super) fn run_through(runs: &mut RandomRuns<'_, '_>, rule: &RunBody) -> Option<Run> {
    let is_waiting = build::all(rule.premise.iter().cloned().chain([not(rule.goal.clone())]));
    let some_row_waits = for_some_row(rule, is_waiting);
    let some_row_has_goal = for_some_row(rule, rule.goal.clone());

    runs.run_at_least_once();
    let to_premise = run_to(runs, &some_row_waits)?;
    let to_goal = continued(runs, &to_premise, &[some_row_waits, some_row_has_goal]);
    Some(to_goal.unwrap_or(to_premise))
}

/// Turns a condition of a rule into one about the whole world.
fn for_some_row(rule: &RunBody, condition: Expr) -> Expr {
    match rule.entity {
        Some(entity) => Expr::Quantified { all: false, entity, body: condition.into() },
        None => condition,
    }
}

/// Returns a short run to a world that satisfies a condition.
fn run_to(runs: &RandomRuns<'_, '_>, condition: &Expr) -> Option<Run> {
    let stages = std::slice::from_ref(condition);
    let reaching = runs.runs_to_cells().filter_map(|run| runs.setting.up_to(run, stages));
    let shortest = reaching.min_by_key(|run| run.steps.len())?;
    Some(shortened(runs, with_smaller_numbers(runs, shortest, stages), stages))
}

/// Continues a run at random, and returns a short run through all stages.
fn continued(runs: &mut RandomRuns<'_, '_>, start: &Run, stages: &[Expr]) -> Option<Run> {
    let mut inputs = runs.random_inputs();
    let longer: Vec<_> = (0..RUNS_TO_GOAL).map(|_| runs.extended(start.clone(), &mut inputs)).collect();
    let reaching = longer.iter().filter_map(|run| runs.setting.up_to(run, stages));
    let shortest = reaching.min_by_key(|run| run.steps.len())?;
    Some(shortened(runs, shortest, stages))
}

/// Shortens a long run by lowering a number at its beginning to a constant of the guards. A download of the largest size
/// needs thousands of chunks, and a bound with that size has as many worlds.
fn with_smaller_numbers(runs: &RandomRuns<'_, '_>, run: Run, stages: &[Expr]) -> Run {
    if run.steps.len() <= LONG_RUN {
        return run;
    }

    let variants = runs.with_lower_numbers(&run).into_iter().filter_map(|variant| runs.setting.up_to(&variant, stages));
    let effective = variants.map(|variant| runs.without_idle_steps(variant));
    effective.min_by_key(|variant| variant.steps.len()).unwrap_or(run)
}

fn shortened(runs: &RandomRuns<'_, '_>, run: Run, stages: &[Expr]) -> Run {
    run.shortened(|shorter| runs.evidence.stop().is_none() && runs.setting.up_to(shorter, stages).is_some())
}

/// Returns a short run whose last step is a command with an effect.
pub(super) fn run_to_effect(runs: &RandomRuns<'_, '_>, id: CommandId) -> Option<Run> {
    let ends_with_effect = |run: &Run| {
        matches!(run.steps.last(), Some(RunStep::Command(last, _)) if *last == id)
            && last_step(runs, run).is_some_and(|taken| taken.has_effect)
    };
    let run = runs.runs_to_cells().filter(|run| ends_with_effect(run)).min_by_key(|run| run.steps.len())?;
    Some(run.clone().shortened(ends_with_effect))
}

/// Executes a run, and returns the result of its last step.
pub(super) fn last_step(runs: &RandomRuns<'_, '_>, run: &Run) -> Option<TakenStep> {
    let (last, earlier) = run.steps.split_last()?;
    runs.setting.end_of(&Run { first: run.first, steps: earlier.to_vec() }).take(last)
}
