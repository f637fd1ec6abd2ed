//! Random runs. They go deeper than a search, and have more rows and other values. They prove nothing; they find paths,
//! and their worlds refute most wrong guesses of invariants. The seeds are fixed, so a check has the same runs each time.

use super::UnboundedCheck;
use super::run_inputs::{RandomInputs, constants_of};
use crate::state_graph::Cell;
use selvedge_spec::interpret::{self, Input, StepResult, World};
use selvedge_spec::ir::{CommandId, Effect, ValueExpr};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The number of runs at first.
const RUNS: usize = 100;

/// The steps of a run, and the further ones for each command of the declaration.
const STEPS: (usize, usize) = (24, 2);

/// The most commands that add to the steps.
const MAX_COMMANDS: usize = 50;

/// The commands that a run tries to find one that changes a row.
const TRIES: usize = 10;

/// The most times that a run repeats one command to reach the limit of a counter.
const MAX_REPEATS: usize = 20_000;

/// The grounds of a path from a run.
const FOUND_BY_RUN: &str = "a random run found the path, so a shorter one may exist";

/// Commands from a first world.
#[derive(Clone)]
pub(super) struct Run {
    /// The index of the first world.
    pub(super) first: usize,
    pub(super) commands: Vec<(CommandId, Input)>,
}

/// The results of the runs so far.
#[derive(Default)]
pub(super) struct RandomRuns {
    pub(super) count: usize,
    /// Some of the worlds that they reached, each with an instant at which it existed.
    pub(super) worlds: Vec<(Arc<World>, i64)>,
    cells: BTreeSet<Cell>,
    /// The runs up to each step that reached a cell first. Half of the later runs continue one of them.
    beginnings: Vec<Run>,
}

impl<'a> UnboundedCheck<'a> {
    /// Executes the first runs, unless that has happened or nothing needs them.
    pub(super) fn run_randomly(&mut self) {
        if self.uses_time {
            return self.run_with_clock();
        }
        let is_needed = |check: &Self| {
            check.uses_elements
                || check.has_open_rule()
                || !check.rule_goals().is_empty()
                || !check.coverage_goals().is_empty()
        };
        if self.runs.count > 0 || !is_needed(self) {
            return;
        }
        let mut inputs = self.random_inputs();
        self.run_while(RUNS, &mut inputs, &is_needed);
        for run in self.runs.beginnings.clone() {
            if !self.coverage_goals().is_empty() && self.stop().is_none() {
                self.repeat_last_command(run, &mut inputs);
            }
        }
    }

    /// Adds runs while a rule is open. The solver needs far longer to give up on a false rule than a run to break it.
    #[cfg(feature = "solver")]
    pub(super) fn run_longer(&mut self) {
        if !self.uses_time {
            self.run_while(4 * RUNS, &mut self.random_inputs(), &Self::has_open_rule);
        }
    }

    fn run_while(&mut self, most: usize, inputs: &mut RandomInputs<'_>, is_needed: &dyn Fn(&Self) -> bool) {
        while self.runs.count < most && self.stop().is_none() && is_needed(self) {
            let beginning = inputs.random.choice(&self.runs.beginnings).filter(|_| self.runs.count % 2 == 1).cloned();
            let first = inputs.random.usize(..self.first.len());
            self.continue_run(beginning.unwrap_or(Run { first, commands: Vec::new() }), inputs);
        }
    }

    pub(super) fn random_inputs(&self) -> RandomInputs<'a> {
        RandomInputs::new(self.places.system, constants_of(self.places.system), self.runs.count as u64)
    }

    /// Returns the most steps that the limits allow a path.
    pub(super) fn max_depth(&self) -> usize {
        self.options.limits.depth.map_or(usize::MAX, |depth| depth as usize)
    }

    /// Adds random steps to a run, and executes it on the system under check.
    pub(super) fn continue_run(&mut self, mut run: Run, inputs: &mut RandomInputs<'_>) {
        let system = self.places.system;
        let mut world = self.last_world(&run);
        inputs.change_style();
        for _ in 0..STEPS.0 + STEPS.1 * system.commands.len().min(MAX_COMMANDS) {
            for _ in 0..TRIES {
                let Some((command, input)) = inputs.command(&world) else { break };
                let step = interpret::step(system, &world, command, &input).ok();
                let is_new = step.as_ref().is_some_and(|step| self.runs.cells.insert(cell(&world, step)));
                let before = world.clone();
                step.iter().for_each(|step| interpret::apply(&mut world, step));
                // Rules also speak about steps that change nothing, and a built-in rule reports a step without a result.
                if world != before || is_new || step.is_none() || inputs.random.u8(..32) == 0 {
                    run.commands.push((command, input));
                    self.runs.beginnings.extend(is_new.then(|| run.clone()));
                    break;
                }
            }
        }
        self.runs.count += 1;
        self.follow(run, FOUND_BY_RUN);
    }

    /// Repeats a command that computes a field, until another outcome answers.
    fn repeat_last_command(&mut self, mut run: Run, inputs: &mut RandomInputs<'_>) {
        let system = self.places.system;
        let Some((id, input)) = run.commands.pop() else { return };
        let command = system.command(id);
        let mut world = self.last_world(&run);
        let mut repeated = None;
        for _ in 0..MAX_REPEATS {
            let Ok(step) = interpret::step(system, &world, id, &input) else { return };
            run.commands.push((id, input.clone()));
            if *repeated.get_or_insert(step.outcome) != step.outcome {
                run.commands.pop();
                return self.follow_if_new(run, &world, (id, input), inputs);
            }
            let mut changes = command.outcome(step.outcome).changes(command.entity);
            let counts = changes.any(|change| {
                !matches!(change.effect, Effect::Create)
                    && change.sets.iter().any(|set| matches!(set.value, ValueExpr::Number(_)))
            });
            let before = world.clone();
            interpret::apply(&mut world, &step);
            // A list or a table that grows with each step would make the time quadratic.
            if !counts || world == before || self.uses_elements || world.all_rows().count() > before.all_rows().count()
            {
                return;
            }
        }
    }

    /// Executes a long run only if one more command, the given one or a random one, reaches a new cell after it.
    fn follow_if_new(&mut self, mut run: Run, world: &World, next: (CommandId, Input), inputs: &mut RandomInputs<'_>) {
        if run.commands.len() >= self.max_depth() {
            return;
        }
        let mut commands = vec![next];
        for _ in 0..TRIES {
            inputs.change_style();
            commands.extend((0..TRIES).filter_map(|_| inputs.command(world)));
        }
        for (command, input) in commands {
            let step = interpret::step(self.places.system, world, command, &input);
            if step.is_ok_and(|step| !self.found.cells.contains(&cell(world, &step))) && self.stop().is_none() {
                run.commands.push((command, input));
                self.follow(run.clone(), FOUND_BY_RUN);
                run.commands.pop();
            }
        }
    }

    fn last_world(&self, run: &Run) -> World {
        let mut world = self.first[run.first].clone();
        for (command, input) in &run.commands {
            if let Ok(step) = interpret::step(self.places.system, &world, *command, input) {
                interpret::apply(&mut world, &step);
            }
        }
        world
    }
}

fn cell(before: &World, step: &StepResult) -> Cell {
    (step.command, before.row(step.entity, &step.key).map(|row| row.state), step.outcome)
}
