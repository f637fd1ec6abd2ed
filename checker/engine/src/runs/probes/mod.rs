//! Tests generated code in single steps from made-up rows.
//!
//! A run to `balance == 5_000_000` is hard to find, but code and interpreter have to agree on a step from such a row
//! whether or not it is reachable. A *probe* is such a step: some rows, an instant, and a command with its input. Its
//! *branches* are the decisions that the generated code has to make on the way, such as that comparison. Its *dials*
//! are the numbers that can be varied one at a time, such as `balance`.
//!
//! Each command is searched on its own, on the interpreter. A probe that shows something new is executed and kept. Each
//! kept probe is *swept*: one dial after the other moves through its range, to both sides of each boundary. Here that
//! gives the balances 4,999,999, 5,000,000 and 5,000,001. Random changes supply the values that have no order, such as
//! texts and further rows.
//!
//! | module | job |
//! |---|---|
//! | `probe` | a probe, and the places of its values |
//! | `branches` | the outcome of a probe, and the result of each comparison on the way |
//! | `dials` | the numbers of a probe that can be varied |
//! | `sweep` | moves them to boundaries and to their ends |
//! | `mutation` | makes probes at random |

mod branches;
mod dials;
mod mutation;
mod probe;
mod sweep;

use super::RandomRuns;
use crate::evidence::Evidence;
use crate::simulation::{Run, RunStep};
use crate::state_graph::Cell;
use crate::support::fast_map::Set;
use branches::{BranchSide, ProbeAnswer};
use dials::{DialEnd, DialId};
use mutation::Mutator;
use probe::Probe;
use selvedge_spec::ir::{CommandId, OutcomeId, StateId, System};

/// The number of random changes for each outcome of a command.
const MUTATIONS_PER_OUTCOME: usize = 24;

/// The number of probes of one command that are interpreted, for each of its outcomes. Few commands use them up.
const WORK_PER_OUTCOME: usize = 2_000;

/// The number of further probes for a command that still lacks an outcome.
const FURTHER_WORK: usize = 30_000;

/// The maximum number of rows with which a probe is taken from a run. Each of its variants has to be loaded.
const MAX_ROWS: usize = 24;

impl RandomRuns<'_, '_> {
    /// Probes each command that has generated code. It begins with the last steps of some runs.
    pub(super) fn probe_commands(&mut self, runs: &[Run]) {
        let system = self.setting.declared_system;
        let last_steps: Vec<_> = runs.iter().filter_map(|run| self.last_step(run)).collect();

        for id in (0..system.commands.len()).map(CommandId).filter(|id| !system.is_outside(system.command(*id).entity))
        {
            let mut mutator = Mutator::new(system, id, self.random_inputs());
            let mut search = ProbeSearch::new(self.evidence, id);
            let of_runs = last_steps.iter().filter(|probe| probe.command == id).cloned();
            for probe in of_runs.chain(mutator.for_each_state()) {
                search.try_probe(&probe);
            }
            search.run(&mut mutator);
        }
    }

    /// Returns the last step of a run as a probe; `None` if that is a wait, or has too many rows.
    fn last_step(&self, run: &Run) -> Option<Probe> {
        let (RunStep::Command(id, input), earlier) = run.steps.split_last()? else { return None };
        let before = self.setting.end_of(&Run { first: run.first, steps: earlier.to_vec() });
        let probe = Probe::new(self.setting.declared_system, &before.world, before.now, *id, input.clone());
        if probe.world.all_rows().count() <= MAX_ROWS { Some(probe) } else { None }
    }
}

/// Something that one probe is enough to show.
#[derive(PartialEq, Eq, Hash)]
enum ProbeFeature {
    Cell(Cell),
    /// A branch is taken for a row in this state, or without a row.
    Branch(Option<StateId>, BranchSide),
    Combination(Cell, Vec<BranchSide>),
    /// Two neighbouring numbers, each with its cell and the first branch in which it differs from the other. A side is
    /// `None` if its probe is illegal.
    Boundary([Option<(Cell, Option<BranchSide>)>; 2]),
    /// A dial is at one end of its range, in a probe that had this outcome before.
    End(OutcomeId, DialId, DialEnd),
    /// All dials are at one end, as far as the outcome stays the same.
    Corner(OutcomeId, DialEnd),
}

/// The probes of one command.
struct ProbeSearch<'s, 'a> {
    system: &'a System,
    evidence: &'s mut Evidence<'a>,
    command: CommandId,
    /// The probes that have shown something new, with their answers.
    kept: Vec<(Probe, ProbeAnswer)>,
    features: Set<ProbeFeature>,
    /// True if a new combination of known branches counts as new. A guard such as `a == b && a > 9` needs that.
    keeps_combinations: bool,
    /// The number of probes that may still be interpreted.
    work_left: usize,
}

impl<'s, 'a> ProbeSearch<'s, 'a> {
    fn new(evidence: &'s mut Evidence<'a>, command: CommandId) -> Self {
        let system = evidence.setting.declared_system;
        let work_left = WORK_PER_OUTCOME * system.command(command).outcomes.len();
        let features = Set::default();
        Self { system, evidence, command, kept: Vec::new(), features, keeps_combinations: false, work_left }
    }

    fn run(&mut self, mutator: &mut Mutator<'a>) {
        let mut swept = 0;
        for _ in 0..MUTATIONS_PER_OUTCOME * self.system.command(self.command).outcomes.len() {
            while self.sweep_next(&mut swept) {}
            self.mutate(mutator);
        }
        while self.sweep_next(&mut swept) {}

        self.keeps_combinations = true;
        self.work_left = FURTHER_WORK;
        let mut swept = 0;
        while self.has_budget() && self.lacks_outcome() {
            self.sweep_next(&mut swept);
            self.mutate(mutator);
        }
    }

    /// Sweeps the kept probe after those that are `swept`. Returns false if there is none, or no budget.
    fn sweep_next(&mut self, swept: &mut usize) -> bool {
        if *swept == self.kept.len() || !self.has_budget() {
            return false;
        }

        let (probe, answer) = self.kept[*swept].clone();
        *swept += 1;
        sweep::sweep(self, &probe, &answer);
        true
    }

    fn mutate(&mut self, mutator: &mut Mutator<'a>) {
        let probe = mutator.variant_of_any(&self.kept);
        self.try_probe(&probe);
    }

    /// Interprets a probe, and executes and keeps it if it shows something new. Returns `None` if it is illegal.
    fn try_probe(&mut self, probe: &Probe) -> Option<ProbeAnswer> {
        self.work_left = self.work_left.saturating_sub(1);
        let answer = ProbeAnswer::to(self.system, probe)?;

        let (_, state, _) = answer.cell;
        let mut is_new = self.is_new(ProbeFeature::Cell(answer.cell));
        for branch in &answer.branches {
            is_new |= self.is_new(ProbeFeature::Branch(state, branch.side()));
        }
        // The code may refuse to load a row. The next probe of the cell then takes its place.
        if is_new || !self.evidence.ledger.attempt().reached.cells.contains(&answer.cell) {
            self.execute(probe);
        }
        if is_new || self.keeps_combinations && self.is_new(ProbeFeature::Combination(answer.cell, answer.sides())) {
            self.kept.push((probe.clone(), answer.clone()));
        }
        Some(answer)
    }

    /// Executes a legal probe on the generated code.
    fn execute(&mut self, probe: &Probe) {
        if self.evidence.stop().is_none() {
            self.evidence.probe(&probe.world, probe.now, (probe.command, probe.input.clone()));
        }
    }

    /// Records a feature, and returns true the first time.
    fn is_new(&mut self, feature: ProbeFeature) -> bool {
        self.features.insert(feature)
    }

    fn has_budget(&self) -> bool {
        self.work_left > 0 && self.evidence.stop().is_none()
    }

    fn lacks_outcome(&self) -> bool {
        let demands = self.evidence.ledger.demands();
        let mut outcomes = self.system.command(self.command).outcome_ids();
        outcomes.any(|outcome| {
            !self.evidence.ledger.attempt().reached.has_outcome(self.command, outcome)
                && demands.is_wanted(self.command, outcome)
        })
    }
}
