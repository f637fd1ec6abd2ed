//! Random runs without searches and proofs, for callers that only ask whether faulty code is caught, or need examples.
//!
//! A *mutant* is the system with one planted fault.

use super::inputs::RandomInputs;
use super::{RandomRuns, with_runs};
use crate::declaration::{CommandError, Declaration};
use crate::evidence::{MakeSubject, Purpose, Violation, interpreter};
use crate::ledger::Origin;
use crate::options::Options;
use crate::simulation::{Run, RunStep};
use selvedge_report::declaration::without_text;
use selvedge_spec::interpret::{Input, World, step_at};
use selvedge_spec::ir::{CommandId, LoweredSystem, System};
use selvedge_spec::sort::inserted;
use std::collections::{BTreeMap, BTreeSet};

/// The number of runs that all mutants share, for each short run.
const SHARED_RUNS_PER_SHORT_RUN: usize = 100;

/// One in this many shared runs is not aimed at a changed command.
const PLAIN_SHARE: usize = 8;

/// A mutant is given up after this many runs in which it has another result, and yet is not caught.
const MAX_MISSES: usize = 50;

/// The index of each mutant that is neither caught nor given up, with its number of [misses](MAX_MISSES).
type OpenMutants = BTreeMap<usize, usize>;

/// Commands, by the world before them.
type CommandsByWorld = BTreeMap<World, BTreeSet<(CommandId, Input)>>;

/// The number of runs that seek a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunEffort {
    /// Those with which a check begins.
    First,
    /// About ten times as many.
    Longest,
}

/// A mutant whose fault lies in the declaration of some commands.
#[expect(missing_debug_implementations, reason = "it has a function")]
pub struct ChangedCommands<'a> {
    /// The changed declaration.
    pub system: &'a System,
    /// The commands that differ in it.
    pub commands: Vec<CommandId>,
    /// Creates the mutant.
    pub make: MakeSubject<'a>,
}

/// Executes the random runs of a check without a bound, until one breaks a rule that `is_sought`.
///
/// # Errors
/// As a check without a bound.
pub fn seek_violation(
    declaration: &Declaration,
    options: &Options,
    make: MakeSubject<'_>,
    is_sought: &dyn Fn(&str) -> bool,
    effort: RunEffort,
) -> Result<Vec<Violation>, CommandError> {
    with_runs(declaration, options, make, Purpose::violation_of(is_sought), |mut runs| {
        runs.explore();
        if effort == RunEffort::Longest {
            runs.run_longest();
        }
        runs.evidence.violations()
    })
}

/// Seeks violations for several mutants in many further runs, which are drawn once for all. A mutant executes only those
/// in which one of its commands has another result. `is_caught` gets its index and the violations of such a run.
///
/// # Errors
/// As [`seek_violation`].
pub fn seek_violations_together(
    declaration: &Declaration,
    options: &Options,
    mutants: &[ChangedCommands<'_>],
    is_sought: &dyn Fn(&str) -> bool,
    is_caught: &mut dyn FnMut(usize, &[Violation]) -> bool,
) -> Result<(), CommandError> {
    let execute = |mutant: usize, run: &Run| {
        with_runs(declaration, options, mutants[mutant].make, Purpose::violation_of(is_sought), |runs| {
            runs.evidence.follow(run.clone(), Origin::Run);
            runs.evidence.violations()
        })
    };

    with_runs(declaration, options, &interpreter, Purpose::violation_of(is_sought), |mut runs| {
        runs.explore();
        let short = runs.short_runs();
        let mut inputs = runs.random_inputs();
        let mut open: OpenMutants = inserted((0..mutants.len()).map(|mutant| (mutant, 0)));

        for number in 0..SHARED_RUNS_PER_SHORT_RUN * short.len() {
            // A run is aimed at a command that an open mutant has changed. Without one, nothing is left to do.
            let aims: BTreeSet<&CommandId> = inserted(open.keys().flat_map(|mutant| &mutants[*mutant].commands));
            let Some(aim) = inputs.random.choice(aims) else { break };
            if runs.evidence.stop().is_some() {
                break;
            }

            let aimed = if number % PLAIN_SHARE == 0 { None } else { runs.aimed_run(*aim, &short, &mut inputs) };
            let run = aimed.unwrap_or_else(|| runs.plain_run(&short, &mut inputs));

            for mutant in runs.differing(&run, mutants, &open) {
                let misses = open[&mutant] + 1;
                if is_caught(mutant, &execute(mutant, &run)?) || misses == MAX_MISSES {
                    open.remove(&mutant);
                } else {
                    open.insert(mutant, misses);
                }
            }
        }
        Ok(())
    })?
}

/// Returns examples of commands: the steps of runs to as many cells as possible, and
/// then each command for each row at the end of such a run. The worlds also have rows of hidden entities, after those
/// of the declared ones. There are no examples if a check of the system cannot begin.
#[must_use]
pub fn example_steps(system: &System) -> CommandsByWorld {
    let declaration = without_text(LoweredSystem::without_messages(system.as_declared().clone()));
    let collect = |mut runs: RandomRuns<'_, '_>| {
        runs.explore();

        let mut examples = CommandsByWorld::new();
        let mut ends = BTreeSet::new();
        for run in &runs.corpus.runs_to_new_cells {
            let mut simulation = runs.setting.simulation(run.first);
            for step in &run.steps {
                if let RunStep::Command(id, input) = step {
                    examples.entry(simulation.world.clone()).or_default().insert((*id, input.clone()));
                }
                simulation.take(step);
            }
            ends.insert(simulation.world);
        }

        add_examples_for_all_rows(runs.setting.declared_system, ends, &mut examples);
        examples
    };
    with_runs(&declaration, &Options::default(), &interpreter, Purpose::violation_of(&|_| false), collect)
        .unwrap_or_default()
}

/// Sends each command of the examples to each row of some worlds. No run sends a message to a row that cannot have
/// caused it, but the command has an answer for that too.
fn add_examples_for_all_rows(system: &System, worlds: BTreeSet<World>, examples: &mut CommandsByWorld) {
    let input_by_command: BTreeMap<_, _> = inserted(examples.values().flatten().cloned());
    for world in worlds {
        let mut commands = Vec::new();
        for (id, input) in &input_by_command {
            let command = system.command(*id);
            for row in world.rows(command.entity) {
                let mut input = input.clone();
                input.0[command.key_input] = Some(row.key.clone());
                commands.push((*id, input));
            }
        }
        examples.entry(world).or_default().extend(commands);
    }
}

impl RandomRuns<'_, '_> {
    /// Adds random steps to one of the short runs.
    fn plain_run(&mut self, short: &[Run], inputs: &mut RandomInputs<'_>) -> Run {
        let beginning = short[inputs.random.usize(..short.len())].clone();
        self.extended(beginning, inputs)
    }

    /// Lists the open mutants that have another result for some command of a run.
    fn differing(&self, run: &Run, mutants: &[ChangedCommands<'_>], open: &OpenMutants) -> BTreeSet<usize> {
        let mut simulation = self.setting.simulation(run.first);
        let mut found = BTreeSet::new();
        for step in &run.steps {
            let mut at_this_step = Vec::new();
            if let RunStep::Command(id, input) = step {
                let result = |system| step_at(system, &simulation.world, *id, input, simulation.now).ok();
                let declared = std::cell::LazyCell::new(|| result(self.setting.declared_system));
                let concerned = open.keys().copied().filter(|mutant| mutants[*mutant].commands.contains(id));
                at_this_step.extend(concerned.filter(|mutant| result(mutants[*mutant].system) != *declared));
            }
            // The results need the world before the step, but count only if the step turns out to be possible.
            if simulation.take(step).is_some() {
                found.extend(at_this_step);
            }
        }
        found
    }
}
