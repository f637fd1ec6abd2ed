//! Random runs. They go deeper than a search, and have more rows and other values. They prove nothing; they find paths,
//! and their worlds refute most wrong guesses of invariants. Their generators have fixed seeds, so a check has the same
//! runs each time.
//!
//! Take a team that may have at most ten members. Plain random runs soon find `Found, Invite, Accept`, and keep a
//! *short run* to each cell that they have reached. The other searches build on these. Each seeks *goals*: the paths
//! that the report still lacks, such as one to an unreached cell, or one that breaks the rule about ten members.
//!
//! Such a goal often lies just beyond a *boundary*, at which a comparison changes its answer. Getting there may take
//! many *rounds*, which are repetitions of the same steps, here of `Invite, Accept`. If it takes millions, a *leap*
//! computes the row after them instead of taking them.
//!
//! All these searches only propose paths, and a path counts once it has been executed. So a poor choice here only
//! wastes work. But adding, removing or moving a random draw changes all later runs, and with them the paths in
//! reports.
//!
//! | modules | job |
//! |---|---|
//! | `inputs`, `style`, `odds`, `boundaries`, `stored`, `text_lengths` | draw commands |
//! | `seeds` | short runs to all that has been reached |
//! | `guided` | makes further paths from those that have shown something new |
//! | `swarm` | takes a single row through long paths under random policies |
//! | `targets` | the conditions that these two seek |
//! | `acceleration` | computes the row after many equal rounds, for both |
//! | `hangs` | seeks a fair run in which one row waits forever |
//! | `lassos` | seeks such a run among any number of rows |
//! | `aimed` | runs towards the command that a mutant has changed |
//! | `shrinking` | makes a long run shorter by other numbers |
//! | `alone` | the runs without other methods, for `selvedge mutants` and the test vectors |
//! | `known_steps` | finds the first step at which a mutant differs |
//! | `probes` | single steps from made-up rows, as a test of generated code |

mod acceleration;
mod aimed;
pub(crate) mod alone;
mod boundaries;
mod guided;
mod hangs;
mod inputs;
pub(crate) mod known_steps;
mod lassos;
mod odds;
mod probes;
mod seeds;
mod shrinking;
mod stored;
mod style;
mod swarm;
mod targets;
mod text_lengths;

pub(crate) use boundaries::constants_of;
#[cfg(feature = "solver")]
pub(crate) use hangs::HangSolver;
pub(crate) use lassos::seek_hangs;
pub(crate) use swarm::SwarmEffort;

use crate::declaration::{CommandError, Declaration};
use crate::evidence::{Evidence, MakeSubject, Purpose, Setting, with_evidence};
use crate::ledger::{Origin, RunTests};
use crate::options::Options;
#[cfg(feature = "solver")]
use crate::simulation::MAX_SHORTENED;
use crate::simulation::{Run, RunStep, Simulation};
use crate::state_graph::Cell;
use inputs::RandomInputs;
#[cfg(feature = "solver")]
use selvedge_spec::interpret::World;
use std::collections::BTreeSet;
#[cfg(feature = "solver")]
use std::sync::Arc;

/// The number of runs at first.
const RUNS: usize = 100;

/// The runs that continue a path from the solver.
#[cfg(feature = "solver")]
const FURTHER_RUNS: usize = 4;

/// One in this many cells counts as rare.
#[cfg(feature = "solver")]
const RARE_SHARE: usize = 4;

/// The steps that every run gets.
const BASE_STEPS: usize = 24;

/// The further steps that a run gets for each command among which it chooses.
const STEPS_PER_COMMAND: usize = 2;

/// The number of commands beyond which [`STEPS_PER_COMMAND`] makes a run no longer.
const MAX_COMMANDS: usize = 50;

/// The commands that a run tries to find one that changes a row.
const TRIES: usize = 10;

/// The number of runs that start from a given world, to find others like it.
#[cfg(feature = "solver")]
const RUNS_FROM_WORLD: usize = 10;

/// A run usually keeps one in this many of the steps that change nothing.
const IDLE_SHARE: u8 = 32;

/// Runs that test generated code keep more of them. Faulty code may act just where the declaration does not.
const IDLE_SHARE_FOR_CODE: u8 = 3;

/// The number of steps up to which a path is short. Of a longer path to a new outcome, only the last step is executed.
/// The interpreter has taken all others.
const MAX_SHORT_PATH_STEPS: usize = 1_000;

/// The maximum number of steps of a path that is executed in full. That is enough for a `u16` to wrap around.
const MAX_COUNTEREXAMPLE_STEPS: usize = 150_000;

/// The results of the runs so far, on which later ones build.
#[derive(Default)]
pub(crate) struct RunCorpus {
    /// Replaces [`IDLE_SHARE`]. The comparison of generated code sets it before its first run.
    idle_share: Option<u8>,
    /// The number of guided searches so far. Each has its own seed.
    searches: usize,
    /// The cells that the interpreter has reached.
    cells: BTreeSet<Cell>,
    /// The runs up to each step that reached a cell first. Half of the later runs continue one of them.
    runs_to_new_cells: Vec<Run>,
    /// The shortest run to each cell that the last guided search has.
    shortest: Vec<Run>,
}

impl RunCorpus {
    pub(crate) fn cell_count(&self) -> usize {
        self.cells.len()
    }

    /// Records that some cells were reached. Returns true if any of them is new.
    fn add_cells(&mut self, cells: &[Cell]) -> bool {
        let known = self.cells.len();
        self.cells.extend(cells);
        self.cells.len() > known
    }
}

/// The random runs, at work on the evidence of a check.
pub(crate) struct RandomRuns<'e, 'a> {
    pub(crate) setting: &'a Setting<'a>,
    pub(crate) evidence: &'e mut Evidence<'a>,
    corpus: &'e mut RunCorpus,
}

impl<'e, 'a> RandomRuns<'e, 'a> {
    pub(crate) fn new(evidence: &'e mut Evidence<'a>, corpus: &'e mut RunCorpus) -> Self {
        Self { setting: evidence.setting, evidence, corpus }
    }

    #[cfg(feature = "solver")]
    pub(crate) fn parts(&mut self) -> (&mut Evidence<'a>, &mut RunCorpus) {
        (self.evidence, self.corpus)
    }

    /// Lists runs whose last steps together reach every cell, and every premise of liveness, that any run has.
    pub(crate) fn runs_to_cells(&self) -> impl Iterator<Item = &Run> {
        self.corpus.shortest.iter().chain(&self.corpus.runs_to_new_cells).chain(self.evidence.runs_to_premises.values())
    }

    /// Executes the first runs, as far as they test the built-in rules or some goal needs them.
    pub(crate) fn run_randomly(&mut self) {
        let is_needed = |evidence: &Evidence<'_>| evidence.ledger.attempt().tests_by_runs || evidence.goals().exist();
        self.run_while(RUNS, &mut self.random_inputs(), &is_needed);

        let tests = RunTests { count: self.evidence.run_count, stop: self.evidence.stop() };
        self.evidence.ledger.attempt_mut().first_runs = Some(tests);
    }

    /// Executes the first runs and a short guided search, for a caller that has no plan.
    pub(crate) fn explore(&mut self) {
        self.run_randomly();
        self.search_guided_briefly();
    }

    /// Executes the first runs, even if no rule needs them.
    pub(crate) fn run_at_least_once(&mut self) {
        self.run_up_to(RUNS);
    }

    /// Adds runs until there are `count`.
    pub(crate) fn run_up_to(&mut self, count: usize) {
        self.run_while(count, &mut self.random_inputs(), &|_| true);
    }

    /// Puts generated code to the test, until the evidence has a difference: in the paths of the proof file, in random
    /// runs, in a run to each value of each part of a guard, and in [probes].
    pub(crate) fn test_code(&mut self) {
        self.corpus.idle_share = Some(IDLE_SHARE_FOR_CODE);
        self.follow_kept_paths();
        self.run_up_to(2 * RUNS);

        let to_guards = self.runs_to_guards();
        for run in &to_guards {
            self.evidence.follow(run.clone(), Origin::Run);
        }
        self.probe_commands(&to_guards);
    }

    /// Drops steps from a run as long as the step `next` still gets the same answer after it.
    fn shortened_before(&self, run: Run, next: &RunStep) -> Run {
        let answers = |run: &Run| self.setting.end_of(run).take(next).map(|taken| taken.cells);
        let expected = answers(&run);
        run.shortened(|shorter| answers(shorter) == expected)
    }

    /// Adds many more runs, for a caller that has no other method.
    fn run_longest(&mut self) {
        self.run_up_to(10 * RUNS);
    }

    /// Adds runs as long as they are needed, until there are `most` in all or a limit is reached.
    fn run_while(&mut self, most: usize, inputs: &mut RandomInputs<'_>, is_needed: &dyn Fn(&Evidence<'_>) -> bool) {
        while self.evidence.run_count < most && self.evidence.stop().is_none() && is_needed(self.evidence) {
            // Every second run continues one that has reached a new cell. Both choices are drawn for each run,
            // although it uses only one: without a draw, all later runs would change.
            let beginning = inputs.random.choice(&self.corpus.runs_to_new_cells);
            let first = inputs.random.usize(..self.setting.first.len());
            let run = match beginning {
                Some(beginning) if self.evidence.run_count % 2 == 1 => beginning.clone(),
                _ => Run { first, steps: Vec::new() },
            };
            self.continue_run(run, inputs);
        }
    }

    /// Creates a source of commands. Its seed changes with each random run and each guided search.
    pub(crate) fn random_inputs(&self) -> RandomInputs<'a> {
        let seed = self.evidence.run_count + self.corpus.searches;
        RandomInputs::new(self.setting.declared_system, constants_of(self.setting.declared_system), seed as u64)
    }

    /// Adds random steps to a run, and executes it on the system under check.
    pub(crate) fn continue_run(&mut self, run: Run, inputs: &mut RandomInputs<'_>) {
        let run = self.extended(run, inputs);
        self.evidence.run_count += 1;
        self.evidence.follow(run, Origin::Run);
    }

    /// Adds random steps to a run on the interpreter alone, and records its new cells in the corpus.
    pub(crate) fn extended(&mut self, mut run: Run, inputs: &mut RandomInputs<'_>) -> Run {
        let mut simulation = self.setting.end_of(&run);
        inputs.change_style();

        for _ in 0..BASE_STEPS + STEPS_PER_COMMAND * inputs.command_count().min(MAX_COMMANDS) {
            simulation.take_and_record(inputs.wait(&simulation), &mut run.steps);
            self.append_command(&mut run, &mut simulation, inputs);
        }
        run
    }

    /// Takes random commands at the `end` of a run until one is worth appending to it, or [`TRIES`] are used up.
    fn append_command(&mut self, run: &mut Run, end: &mut Simulation<'_>, inputs: &mut RandomInputs<'_>) {
        let idle_share = self.corpus.idle_share.unwrap_or(IDLE_SHARE);
        for _ in 0..TRIES {
            let Some(step) = inputs.command(end) else { return };
            let Some(taken) = end.take(&step) else { continue };
            let has_new_cell = self.corpus.add_cells(&taken.cells);

            // A built-in rule reports a step without an outcome, and rules also speak about steps that change nothing.
            let lacks_outcome = taken.cells.is_empty();
            if taken.has_effect || has_new_cell || lacks_outcome || inputs.one_in(idle_share) {
                run.steps.push(step);
                if has_new_cell {
                    self.corpus.runs_to_new_cells.push(run.clone());
                }
                return;
            }
        }
    }

    /// Executes a path from the solver, and some random steps after it.
    #[cfg(feature = "solver")]
    pub(crate) fn follow_and_continue(&mut self, run: &Run, origin: Origin) {
        self.follow_all(vec![run.clone()], origin);
        let mut inputs = self.random_inputs();
        for _ in 0..FURTHER_RUNS {
            if run.steps.len() <= MAX_SHORTENED && !self.evidence.ledger.has_failed_fast() {
                self.continue_run(run.clone(), &mut inputs);
            }
        }
    }

    /// Executes random steps after the runs to the rarest cells, which are those that were reached last.
    #[cfg(feature = "solver")]
    pub(crate) fn continue_runs_to_rare_cells(&mut self) {
        let runs = &self.corpus.runs_to_new_cells;
        let mut rare = runs[runs.len() - runs.len().div_ceil(RARE_SHARE)..].to_vec();
        // Each continuation executes the whole run again.
        rare.retain(|run| run.steps.len() <= MAX_SHORTENED);

        let mut inputs = self.random_inputs();
        for _ in 0..RUNS {
            if self.evidence.stop().is_some() {
                return;
            }
            let Some(run) = inputs.random.choice(&rare) else { return };
            self.continue_run(run.clone(), &mut inputs);
        }
    }

    /// Executes the paths of the proof file.
    pub(crate) fn follow_kept_paths(&mut self) {
        let paths = std::mem::take(&mut self.evidence.kept.paths);
        self.follow_all(paths, Origin::ProofFile);
    }

    /// Executes some runs, which random runs can then continue.
    pub(crate) fn follow_all(&mut self, runs: Vec<Run>, origin: Origin) {
        for run in runs {
            if self.evidence.stop().is_some() {
                return;
            }

            let mut simulation = self.setting.simulation(run.first);
            for (index, step) in run.steps.iter().enumerate() {
                let cells = simulation.take(step).map(|taken| taken.cells).unwrap_or_default();
                if self.corpus.add_cells(&cells) {
                    self.corpus.runs_to_new_cells.push(Run { first: run.first, steps: run.steps[..=index].to_vec() });
                }
            }
            self.evidence.follow(run, origin);
        }
    }
}

/// Returns the given world and some to which random steps lead from it, each with its time. They need not be reachable.
#[cfg(feature = "solver")]
pub(crate) fn worlds_from(setting: &Setting<'_>, world: World, now: i64, seed: u64) -> Vec<(Arc<World>, i64)> {
    let mut inputs = RandomInputs::new(setting.declared_system, constants_of(setting.declared_system), seed);
    let mut start = Simulation::new(setting.declared_system, setting.logs, &[], world);
    start.now = now;

    let mut worlds = vec![(Arc::new(start.world.clone()), now)];
    for _ in 0..RUNS_FROM_WORLD {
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

/// Begins a check that consists only of runs, and hands them to `work`.
pub(crate) fn with_runs<T>(
    declaration: &Declaration,
    options: &Options,
    make: MakeSubject<'_>,
    purpose: Purpose<'_>,
    work: impl FnOnce(RandomRuns<'_, '_>) -> T,
) -> Result<T, CommandError> {
    with_evidence(declaration, options, make, purpose, |evidence| {
        work(RandomRuns::new(evidence, &mut RunCorpus::default()))
    })
}
