//! Makes runs across a migration from the paths of one version, by putting the step between any two of their commands.
//!
//! A check has found `Reserve`, `PickUp`, `ChargeLateFee`. One of the results is `old Reserve`, `old PickUp`, the step,
//! `new ChargeLateFee`. The engine skips the commands that are not possible, so a result that makes no sense does no harm.

use super::phases::RunSystem;
use super::union::Union;
use crate::diff::convert_input;
use selvedge_engine::unbounded::internal::{TimedCommand, TimedRun};
use selvedge_spec::interpret::{Input, Value};
use selvedge_spec::ir::{CommandId, System};

/// The most places of the step in one path, apart from its beginning.
const MAX_PLACES: usize = 16;

/// The commands that convert the rows, and commit the step.
const ADVANCES: usize = 2;

/// Returns the runs for the paths of a version.
pub(super) fn spliced_runs(
    union: &Union<'_>,
    phased: &RunSystem,
    version: &System,
    paths: &[TimedRun],
) -> Vec<TimedRun> {
    let splicer = Splicer { union, phased, version };
    let mut runs = Vec::new();
    for path in paths {
        let [old, new] = [true, false].map(|is_old| splicer.commands(path, is_old));
        let length = path.commands.len();
        for place in (1..=length).rev().step_by(length.div_ceil(MAX_PLACES).max(1)).chain([0]) {
            let commands = old[..place].iter().flatten().cloned().chain(splicer.step());
            let commands = commands.chain(new[place..].iter().flatten().cloned()).collect();
            runs.push(TimedRun { first: path.first, commands });
        }
    }
    runs
}

/// Drops each run with which another one begins, and puts the short ones first.
pub(super) fn without_prefixes(mut runs: Vec<TimedRun>) -> Vec<TimedRun> {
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
    phased: &'a RunSystem,
    version: &'a System,
}

impl Splicer<'_> {
    /// Returns each command of a path as the old or the new code executes it, if that has it.
    fn commands(&self, path: &TimedRun, is_old: bool) -> Vec<Option<TimedCommand>> {
        path.commands.iter().map(|command| self.command(command, is_old)).collect()
    }

    fn command(&self, command: &TimedCommand, is_old: bool) -> Option<TimedCommand> {
        let Union { old, new, .. } = self.union;
        let (code, offset) = if is_old { (*old, new.commands.len()) } else { (*new, 0) };
        let name = &self.version.command(command.id).name.text;
        let own = CommandId(code.commands.iter().position(|it| it.name.text == *name)?);
        let id = self.phased.places[offset + own.0]?;

        let input = convert_input((self.version, command.id), &command.input, (code, own))?;
        let input = convert_input((code, own), &input, (&self.phased.system, id))?;
        Some(TimedCommand { at: command.at, id, input })
    }

    /// The commands of the step, for which no time passes.
    fn step(&self) -> impl Iterator<Item = TimedCommand> {
        let id = self.phased.places[self.union.system.commands.len()].expect("the migration itself has no sender");
        let advance = TimedCommand { at: self.phased.system.clock_start, id, input: Input(vec![Some(Value::Int(1))]) };
        std::iter::repeat_n(advance, ADVANCES)
    }
}
