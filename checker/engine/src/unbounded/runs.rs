//! Random runs. They go deeper than a search, and have more rows and other values. They prove nothing; they find paths,
//! and their worlds refute most wrong guesses of invariants. The seeds are fixed, so a check has the same runs each time.

use super::UnboundedCheck;
use super::goals::PathGoal;
use super::run_inputs::{RandomInputs, constants_of};
use super::simulation::{RunStep, Simulation};
use crate::limits::Stop;
use crate::rules::RuleId;
use crate::state_graph::Cell;
use selvedge_spec::interpret::World;
use selvedge_spec::ir::ValueExpr;
use std::collections::BTreeSet;
use std::sync::Arc;

/// The number of runs at first.
const RUNS: usize = 100;

/// The most runs that are added while they reach new cells.
const MAX_RUNS: usize = 2_000;

/// The steps that every run gets.
const BASE_STEPS: usize = 24;

/// The further steps for each command of the declaration.
const STEPS_PER_COMMAND: usize = 2;

/// The most commands that add to the steps.
const MAX_COMMANDS: usize = 50;

/// The commands that a run tries to find one that changes a row.
const TRIES: usize = 10;

/// A run usually keeps one in this many of the steps that change nothing.
const IDLE_SHARE: u8 = 32;

/// The most times that a run repeats one command to reach the limit of a counter.
const MAX_REPEATS: usize = 20_000;

/// The most steps of a run that is shortened. The time for that is quadratic.
const MAX_SHORTENED: usize = 200;

/// The number of detours that are tried before a command of which an outcome has not answered.
const DETOURS: usize = 100;

/// The most steps of a detour.
const MAX_DETOUR_STEPS: usize = 6;

/// The grounds of a path from a run.
pub(super) const FOUND_BY_RUN: &str = "a random run found the path, so a shorter one may exist";

/// Steps from a first world.
#[derive(Clone)]
pub(super) struct Run {
    /// The index of the first world.
    pub(super) first: usize,
    pub(super) steps: Vec<RunStep>,
}

impl Run {
    /// Drops steps as long as the rest `is_enough`.
    ///
    /// Each pass tries to drop blocks of steps, large ones first and from the end. Passes repeat until one drops nothing.
    pub(super) fn shortened(mut self, mut is_enough: impl FnMut(&Self) -> bool) -> Self {
        let mut length = usize::MAX;
        while self.steps.len() < length && self.steps.len() <= MAX_SHORTENED {
            length = self.steps.len();
            for size in [length / 4, length / 8, 2, 1].into_iter().filter(|size| *size > 0) {
                let mut end = self.steps.len();
                while end >= size {
                    let shorter = Self { steps: [&self.steps[..end - size], &self.steps[end..]].concat(), ..self };
                    if is_enough(&shorter) {
                        self = shorter;
                        end -= size;
                    } else {
                        end -= if size > 2 { size } else { 1 };
                    }
                }
            }
        }

        let mut joined = self.clone();
        joined.join_waits();
        if joined.steps.len() < self.steps.len() && is_enough(&joined) { joined } else { self }
    }

    /// Replaces each sequence of waits by one.
    fn join_waits(&mut self) {
        self.steps.dedup_by(|later, earlier| {
            let (RunStep::Wait(later), RunStep::Wait(earlier)) = (later, earlier) else { return false };
            *earlier = earlier.saturating_add(*later);
            true
        });
    }
}

/// The results of the runs so far.
#[derive(Default)]
pub(super) struct RandomRuns {
    pub(super) count: usize,
    /// The rules whose violation ends the check, if it consists only of runs.
    pub(super) sought: Option<Vec<RuleId>>,
    /// Replaces [`IDLE_SHARE`].
    pub(super) idle_share: Option<u8>,
    /// The limit that ended the first runs early.
    pub(super) stop: Option<Stop>,
    /// Some of the worlds that they reached, each with an instant at which it existed.
    pub(super) worlds: Vec<(Arc<World>, i64)>,
    pub(super) cells: BTreeSet<Cell>,
    /// The runs up to each step that reached a cell first. Half of the later runs continue one of them.
    pub(super) beginnings: Vec<Run>,
}

impl RandomRuns {
    /// Records that some cells were reached. Returns true if any of them is new.
    pub(super) fn add_cells(&mut self, cells: &[Cell]) -> bool {
        let known = self.cells.len();
        self.cells.extend(cells);
        self.cells.len() > known
    }
}

impl<'a> UnboundedCheck<'a> {
    /// Executes the first runs, unless that has happened or nothing needs them.
    pub(super) fn run_randomly(&mut self) {
        let is_needed = |check: &Self| check.reason_for_runs.is_some() || check.lacks_path();
        if self.runs.count > 0 || !is_needed(self) {
            return;
        }
        let mut inputs = self.random_inputs();
        self.run_while(RUNS, &mut inputs, &is_needed);
        self.runs.stop = self.stop();

        // Without searches, only runs reach the outcomes, and a large declaration needs many.
        while !self.has_searches && self.runs.count < MAX_RUNS {
            let known = self.runs.cells.len();
            self.take_detours(&mut inputs);
            self.run_while(self.runs.count + RUNS, &mut inputs, &|check| !check.coverage_goals().is_empty());
            if self.runs.cells.len() == known {
                break;
            }
        }
        for run in self.runs.beginnings.clone() {
            if !self.coverage_goals().is_empty() && self.stop().is_none() {
                self.repeat_last_command(run, &mut inputs);
            }
        }
    }

    /// Executes the first runs, even if no rule needs them.
    pub(super) fn run_at_least_once(&mut self) {
        self.run_up_to(RUNS);
    }

    /// Adds runs until there are `count`.
    pub(crate) fn run_up_to(&mut self, count: usize) {
        self.run_while(count, &mut self.random_inputs(), &|_| true);
    }

    /// Seeks the outcomes that have not answered. A run that got one answer from their command has passed most of its
    /// guards, so this takes a few other steps before that command, and sends it again.
    fn take_detours(&mut self, inputs: &mut RandomInputs<'_>) {
        for mut run in self.runs.beginnings.clone().into_iter().rev() {
            let Some(last @ RunStep::Command(id, _)) = run.steps.pop() else { continue };
            let lacks_outcome = |goal: &PathGoal| matches!(goal, PathGoal::Outcome(command, _) if *command == id);
            if self.stop().is_some() || !self.coverage_goals().iter().any(lacks_outcome) {
                continue;
            }

            let start = self.end_of(&run);
            let needed = self.needed_for(run.clone(), &last).steps;
            for _ in 0..DETOURS {
                inputs.change_style();
                let mut simulation = start.clone();
                let mut detour = Vec::new();
                for _ in 0..inputs.random.usize(1..=MAX_DETOUR_STEPS) {
                    let is_varied = inputs.random.bool();
                    let step =
                        if is_varied { inputs.varied(&needed, &simulation) } else { inputs.command(&simulation) };
                    simulation.take_and_record(step, &mut detour);
                }

                let cells = simulation.take(&last).map(|taken| taken.cells).unwrap_or_default();
                if self.runs.add_cells(&cells) {
                    let steps = [&run.steps[..], &detour, std::slice::from_ref(&last)].concat();
                    self.runs.beginnings.push(Run { steps: steps.clone(), ..run });
                    self.follow(Run { steps, ..run }, FOUND_BY_RUN);
                }
            }
        }
    }

    /// Drops the steps of a run without which a further step gets the same answer.
    pub(super) fn needed_for(&self, run: Run, next: &RunStep) -> Run {
        let answers = |run: &Run| self.end_of(run).take(next).map(|taken| taken.cells);
        let expected = answers(&run);
        run.shortened(|shorter| answers(shorter) == expected)
    }

    /// Adds more runs while they are needed.
    pub(super) fn run_longer(&mut self, is_needed: &dyn Fn(&Self) -> bool) {
        self.run_while(4 * RUNS, &mut self.random_inputs(), is_needed);
    }

    /// Adds still more runs, for a caller that has no other method.
    pub(super) fn run_longest(&mut self) {
        self.run_up_to(10 * RUNS);
    }

    fn run_while(&mut self, most: usize, inputs: &mut RandomInputs<'_>, is_needed: &dyn Fn(&Self) -> bool) {
        while self.runs.count < most && self.stop().is_none() && is_needed(self) {
            let beginning = inputs.random.choice(&self.runs.beginnings);
            let first = inputs.random.usize(..self.first.len());
            let run = match beginning {
                Some(beginning) if self.runs.count % 2 == 1 => beginning.clone(),
                _ => Run { first, steps: Vec::new() },
            };
            self.continue_run(run, inputs);
        }
    }

    pub(super) fn random_inputs(&self) -> RandomInputs<'a> {
        RandomInputs::new(self.system(), constants_of(self.system()), self.runs.count as u64)
    }

    /// Returns the most steps that the limits allow a path.
    pub(super) fn max_depth(&self) -> usize {
        self.options.limits.depth.map_or(usize::MAX, |depth| depth as usize)
    }

    /// Adds random steps to a run, and executes it on the system under check.
    pub(super) fn continue_run(&mut self, run: Run, inputs: &mut RandomInputs<'_>) {
        let run = self.extended(run, inputs);
        self.runs.count += 1;
        self.follow(run, FOUND_BY_RUN);
    }

    /// Adds random steps to a run.
    pub(super) fn extended(&mut self, mut run: Run, inputs: &mut RandomInputs<'_>) -> Run {
        let mut simulation = self.end_of(&run);
        let idle_share = self.runs.idle_share.unwrap_or(IDLE_SHARE);
        inputs.change_style();

        for _ in 0..BASE_STEPS + STEPS_PER_COMMAND * inputs.command_count().min(MAX_COMMANDS) {
            simulation.take_and_record(inputs.wait(&simulation), &mut run.steps);
            for _ in 0..TRIES {
                let Some(step) = inputs.command(&simulation) else { break };
                let Some(taken) = simulation.take(&step) else { continue };
                let is_new = self.runs.add_cells(&taken.cells);

                // Rules also speak about steps that change nothing, and a built-in rule reports a step without a result.
                if taken.has_effect || is_new || taken.cells.is_empty() || inputs.one_in(idle_share) {
                    run.steps.push(step);
                    if is_new {
                        self.runs.beginnings.push(run.clone());
                    }
                    break;
                }
            }
        }
        run
    }

    /// Repeats a command that computes a field, until another outcome answers.
    fn repeat_last_command(&mut self, mut run: Run, inputs: &mut RandomInputs<'_>) {
        let Some(step) = run.steps.pop() else { return };
        let mut simulation = self.end_of(&run);
        let mut repeated = None;

        for _ in 0..MAX_REPEATS {
            let before = simulation.clone();
            let Some(taken) = simulation.take(&step) else { return };
            let [(id, _, outcome)] = taken.cells[..] else { return };
            if *repeated.get_or_insert(outcome) != outcome {
                return self.follow_if_new(run, &before, step, inputs);
            }
            run.steps.push(step.clone());

            let command = self.system().command(id);
            let counts = command.outcome(outcome).changes(command.entity).any(|change| {
                !change.effect.creates() && change.sets.iter().any(|set| matches!(set.value, ValueExpr::Number(_)))
            });
            // A list, a table or an outbox that grows with each step would make the time quadratic.
            let grows = self.uses_elements || simulation.size() > before.size();
            if !counts || !taken.has_effect || grows {
                return;
            }
        }
    }

    /// Executes a long run only if one more command, the given one or a random one, reaches a new cell after it.
    fn follow_if_new(&mut self, mut run: Run, end: &Simulation<'_>, next: RunStep, inputs: &mut RandomInputs<'_>) {
        if run.steps.len() >= self.max_depth() {
            return;
        }

        let mut steps = vec![next];
        for _ in 0..TRIES {
            inputs.change_style();
            steps.extend((0..TRIES).filter_map(|_| inputs.command(end)));
        }

        for step in steps {
            let cells = end.clone().take(&step).map(|taken| taken.cells).unwrap_or_default();
            if cells.iter().any(|cell| !self.found.cells.contains(cell)) && self.stop().is_none() {
                run.steps.push(step);
                self.follow(run.clone(), FOUND_BY_RUN);
                run.steps.pop();
            }
        }
    }

    /// Returns any world, and some to which random steps lead from it. They need not be reachable.
    #[cfg(feature = "solver")]
    pub(super) fn worlds_from(&self, world: World, now: i64, seed: u64) -> Vec<(Arc<World>, i64)> {
        let mut inputs = RandomInputs::new(self.system(), constants_of(self.system()), seed);
        let mut start = Simulation::new(self.system(), self.logs, &[], world);
        start.now = now;

        let mut worlds = vec![(Arc::new(start.world.clone()), now)];
        for _ in 0..TRIES {
            let mut simulation = start.clone();
            inputs.change_style();
            for _ in 0..BASE_STEPS {
                if let Some(wait) = inputs.wait(&simulation) {
                    simulation.take(&wait);
                }
                if let Some(command) = inputs.command(&simulation) {
                    simulation.take(&command);
                }
            }
            worlds.push((Arc::new(simulation.world), simulation.now));
        }
        worlds.dedup();
        worlds
    }

    /// Starts a simulation in the first world with this index.
    pub(super) fn simulation(&self, first: usize) -> Simulation<'a> {
        let delays = self.bound.map_or(&[][..], |bound| &bound.delay);
        Simulation::new(self.system(), self.logs, delays, self.first[first].clone())
    }

    pub(super) fn end_of(&self, run: &Run) -> Simulation<'a> {
        let mut simulation = self.simulation(run.first);
        for step in &run.steps {
            simulation.take(step);
        }
        simulation
    }
}
