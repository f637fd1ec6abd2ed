//! Makes runs across a migration from the paths of one version, by putting the *step*, which converts the stored rows,
//! between any two of their commands.
//!
//! A check has found `Reserve`, `PickUp`, `ChargeLateFee`. One of the results is `old Reserve`, `old PickUp`, the step,
//! `new ChargeLateFee`. The engine skips the commands that are not possible, so a result that makes no sense does no harm.

use super::influence::changed_commands;
use super::phases::{PHASE_KEY, RunSystem};
use super::union::{CodeVersion, Union};
use crate::diff::convert_input;
use selvedge_engine::__private::unbounded::{TimedCommand, TimedRun};
use selvedge_spec::interpret::{Input, Value};
use selvedge_spec::ir::System;
use std::collections::BTreeSet;

/// The maximum number of places of the step in one path, apart from its beginning.
const MAX_PLACES: usize = 16;

/// The number of commands that the step takes: one converts the rows, and one commits.
const ADVANCES: usize = 2;

/// Returns the runs for the paths of the old version and of the new one.
pub(super) fn spliced_runs(union: &Union<'_>, phased: &RunSystem, paths: [&[TimedRun]; 2]) -> Vec<TimedRun> {
    let changed = changed_commands(union).into_iter().map(|index| union.declared_command(index).name.as_str());
    let changed = &changed.collect();

    let mut runs = Vec::new();
    for (version, paths) in [union.old, union.new].into_iter().zip(paths) {
        let splicer = Splicer { union, phased, version, changed };
        runs.extend(paths.iter().flat_map(|path| splicer.runs(path)));
    }
    without_prefixes(runs)
}

/// Drops each run that is the beginning of another one. The shortest of the remaining runs comes first.
fn without_prefixes(mut runs: Vec<TimedRun>) -> Vec<TimedRun> {
    runs.sort_by_key(|run| run.commands.len());
    let mut kept: Vec<TimedRun> = Vec::new();
    for run in runs.into_iter().rev() {
        if !kept.iter().any(|longer| longer.first == run.first && longer.commands.starts_with(&run.commands)) {
            kept.push(run);
        }
    }
    kept.reverse();
    kept
}

struct Splicer<'a> {
    union: &'a Union<'a>,
    /// The system that executes the runs: old commands, the step, and new commands.
    phased: &'a RunSystem,
    /// The version whose paths are spliced.
    version: &'a System,
    /// The names of the commands in which the versions differ.
    changed: &'a BTreeSet<&'a str>,
}

impl Splicer<'_> {
    fn runs(&self, path: &TimedRun) -> Vec<TimedRun> {
        // The path as old code and as new code would execute it. Both keep the positions of its commands.
        let [old, new] = [CodeVersion::Old, CodeVersion::New].map(|executor| self.commands(path, executor));
        let step = vec![Some(self.advance()); ADVANCES];
        let run_of = |parts: [&[Option<TimedCommand>]; 3]| {
            let entries = parts.into_iter().flatten();
            let executable = entries.filter_map(Option::as_ref);
            TimedRun { first: path.first, commands: executable.cloned().collect() }
        };

        // In the first run, the step precedes the whole path.
        let mut runs = vec![run_of([&[], &step, &new])];
        for place in self.places(path) {
            runs.push(run_of([&old[..place], &step, &new[place..]]));

            // Online, old code also goes on with the rows of new code: it takes over at the changed command.
            let last_before_place = place - 1;
            if !self.union.offline && self.is_changed(&path.commands[last_before_place]) {
                runs.push(run_of([&step, &new[..last_before_place], &old[last_before_place..]]));
            }
        }
        runs
    }

    /// Lists the places of the step, each as the number of commands before it, the latest first. A step that converts
    /// no row commutes with an unchanged command, so it is placed only after changed commands.
    fn places(&self, path: &TimedRun) -> Vec<usize> {
        let conversions = &self.union.conversions;
        let fills_fields = conversions.iter().any(|conversion| !conversion.defaults.is_empty());
        let converts_rows = fills_fields || !conversions.iter().all(|conversion| self.union.keeps_states(conversion));

        let mut places: Vec<_> = (1..=path.commands.len()).rev().collect();
        places.retain(|place| converts_rows || self.is_changed(&path.commands[place - 1]));

        // Of too many places, evenly spaced ones remain.
        let distance = places.len().div_ceil(MAX_PLACES).max(1);
        places.into_iter().step_by(distance).collect()
    }

    fn is_changed(&self, command: &TimedCommand) -> bool {
        self.changed.contains(self.version.command(command.id).name.as_str())
    }

    /// Translates each command of a path for the old or the new code. An entry is `None` if that code cannot execute
    /// it.
    fn commands(&self, path: &TimedRun, executor: CodeVersion) -> Vec<Option<TimedCommand>> {
        path.commands.iter().map(|command| self.command(command, executor)).collect()
    }

    /// Translates a command of the path's version in two steps: to its namesake in the executing version, which must
    /// accept the input as it is declared there, and on to the phased system.
    fn command(&self, command: &TimedCommand, executor: CodeVersion) -> Option<TimedCommand> {
        let union_index = self.union.namesake_of(self.version.command(command.id), executor)?;
        let (_, executor_id) = self.union.locate(union_index);
        let phased_id = self.phased.command_for(union_index)?;

        let in_executor = (self.union.version(executor), executor_id);
        let input = convert_input((self.version, command.id), &command.input, in_executor)?;
        let input = convert_input(in_executor, &input, (&self.phased.system, phased_id))?;
        Some(TimedCommand { at: command.at, id: phased_id, input })
    }

    /// The command that advances the phase of the migration. Its input is the key of the row that holds the phase. No
    /// time passes for it.
    fn advance(&self) -> TimedCommand {
        let input = Input(vec![Some(Value::Int(PHASE_KEY))]);
        TimedCommand { at: self.phased.system.clock_start, id: self.phased.advance(self.union), input }
    }
}
