//! Runs that one system hands to another. `selvedge diff` replays them on a second version, and `selvedge migrate` puts
//! its step into them.

use super::filter::MethodFilter;
use super::methods::RunMethod;
use super::rounds::{Round, with_workspace};
use crate::declaration::{CommandError, Declaration};
use crate::evidence::{Purpose, Setting};
use crate::ledger::Origin;
use crate::options::Options;
use crate::report::Report;
use crate::runs::alone::RunEffort;
use crate::simulation::{Run, RunStep};
use selvedge_spec::interpret::Input;
use selvedge_spec::ir::CommandId;

/// A run with the instant of each command, so that it does not depend on where a system's clock starts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimedRun {
    /// The index of its first world among those of the bound.
    pub first: usize,
    /// The commands, in their order.
    pub commands: Vec<TimedCommand>,
}

/// A command of a [`TimedRun`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimedCommand {
    /// The instant, in milliseconds.
    pub at: i64,
    /// The command.
    pub id: CommandId,
    /// Its inputs.
    pub input: Input,
}

/// Returns a short run to each outcome, in each state, that the proof file, random runs or the guided search reach. There
/// are none if the declaration is too large.
#[must_use]
pub fn runs_to_outcomes(declaration: &Declaration, options: &Options) -> Vec<TimedRun> {
    let found = with_workspace(declaration, options, Purpose::Coverage, MethodFilter::default(), |attempt| {
        attempt.apply(&RunMethod, Round::Guided);
        attempt.runs().short_runs().iter().map(|run| timed(attempt.evidence.setting, run)).collect()
    });
    found.unwrap_or_default()
}

/// Seeks a violation of a declared safety rule along `seeds`, which are runs of another system. Steps that are
/// impossible in this one are skipped. With `RunEffort::Longest`, random runs and the guided search then go on from the
/// seeds. Only the violations in the report have a meaning.
///
/// # Errors
/// If the declaration is too large.
pub fn seek_violation_from(
    declaration: &Declaration,
    options: &Options,
    seeds: &[TimedRun],
    effort: RunEffort,
) -> Result<Report, CommandError> {
    let is_declared = |name: &str| declaration.lowered.rules.iter().any(|rule| rule.name.text == name);
    with_workspace(declaration, options, Purpose::violation_of(&is_declared), MethodFilter::default(), |attempt| {
        let seeds = seeds.iter().map(|seed| with_waits(attempt.evidence.setting, seed)).collect();
        attempt.runs().follow_all(seeds, Origin::Run);
        if effort == RunEffort::Longest {
            attempt.apply(&RunMethod, Round::Guided);
        }
        attempt.evidence.report()
    })
}

/// Executes a run to learn the instant of each command.
fn timed(setting: &Setting<'_>, run: &Run) -> TimedRun {
    let mut simulation = setting.simulation(run.first);
    let mut commands = Vec::new();
    for step in &run.steps {
        let executed = simulation.take(step).unwrap_or_default().commands;
        commands.extend(executed.into_iter().map(|(id, input)| TimedCommand { at: simulation.now, id, input }));
    }
    TimedRun { first: run.first, commands }
}

/// Turns the instants of a run into waits between its commands.
fn with_waits(setting: &Setting<'_>, run: &TimedRun) -> Run {
    let mut now = setting.declared_system.clock_start;
    let mut steps = Vec::new();
    for command in &run.commands {
        if command.at > now {
            steps.push(RunStep::Wait(command.at - now));
            now = command.at;
        }
        steps.push(RunStep::Command(command.id, command.input.clone()));
    }
    // The run comes from another system, which may have more first worlds.
    Run { first: run.first % setting.first.len(), steps }
}
