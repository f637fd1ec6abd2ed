//! Compares generated code with its declaration, and asks nothing about the design.
//!
//! A proof is about the declaration. It says something about a program only if the generated code does the same, so a
//! user's plain `cargo test` runs this comparison. It has to be quick in an unoptimised build, and to need no solver.
//!
//! Runs and single steps from made-up rows come first. If they miss an outcome, the whole plan of a check seeks it.

use crate::declaration::{CommandError, Declaration};
use crate::evidence::{MakeSubject, Purpose};
use crate::options::Options;
use crate::plan::CheckPlan;
use crate::report::{Demands, Report, Style, violation_text};
use crate::rules::Builtin;
use crate::runs::with_runs;
use crate::verdict::Verdict;
use selvedge_spec::ir::{CommandId, OutcomeId, Role, System};

/// The result of a comparison.
#[derive(Debug, PartialEq, Eq)]
pub enum Comparison {
    /// The code differs. The text describes how, with the steps that show it.
    Differs(String),
    /// These outcomes have not been executed, and the declaration does not excuse that. Each has its name and its line.
    Incomplete(Vec<String>),
    /// No difference has shown.
    Matches {
        /// The names of the outcomes that have not been executed, and need not be.
        excused: Vec<String>,
    },
}

/// Compares a subject with the interpreter, until a step shows a difference.
///
/// # Errors
/// If the declaration is too large.
pub fn compare(
    declaration: &Declaration,
    options: &Options,
    make: MakeSubject<'_>,
) -> Result<Comparison, CommandError> {
    let system = &*declaration.system;
    let demands = Demands::new(&declaration.system);
    let is_wanted = |(command, outcome): &(CommandId, OutcomeId)| demands.is_wanted(*command, *outcome);
    let coverage = [Builtin::EveryOutcomeReached.name().to_owned()];

    // The `selected` rules get a verdict. The first violation of a `sought` rule ends the work.
    let selected = &|name: &str| concerns_code(name) || name == coverage[0];
    let purpose = Purpose::Comparison { selected, sought: &concerns_code };
    let mut report = with_runs(declaration, options, make, purpose, |mut runs| {
        runs.test_code();
        runs.evidence.report()
    })?;

    let mut unexecuted = written_outcomes(system);
    unexecuted.retain(|outcome| !has_executed(&report, *outcome));
    if difference(&report).is_none() && unexecuted.iter().any(is_wanted) {
        report = CheckPlan::new().only_rules(&coverage).check(declaration, options, make)?;
        unexecuted.retain(|outcome| !has_executed(&report, *outcome));
    }
    if let Some(difference) = difference(&report) {
        return Ok(Comparison::Differs(difference));
    }

    let mut missing = Vec::new();
    let mut excused = Vec::new();
    for (id, outcome) in unexecuted {
        let command = system.command(id);
        let name = format!("{}.{}", command.name, command.outcome(outcome).wire);
        if is_wanted(&(id, outcome)) {
            let (line, source) = declaration.line(command.outcome(outcome).name.at);
            missing.push(format!("`{name}`, {}:{line}  {}", declaration.path, source.trim()));
        } else {
            excused.push(name);
        }
    }
    Ok(if missing.is_empty() { Comparison::Matches { excused } } else { Comparison::Incomplete(missing) })
}

/// Describes the difference with the shortest path. One difference often causes others, whose paths are longer.
fn difference(report: &Report) -> Option<String> {
    let violated = report.rules.iter().filter(|rule| concerns_code(&rule.name) && rule.verdict == Verdict::Violated);
    let first = violated.min_by_key(|rule| rule.path.as_ref().map_or(0, |path| path.len()))?;
    Some(violation_text(report, first, Style { colour: false, width: 100, verbose: false }))
}

fn has_executed(report: &Report, sought: (CommandId, OutcomeId)) -> bool {
    report.coverage.reached.cells.iter().any(|(command, _, outcome)| (*command, *outcome) == sought)
}

/// Lists the outcomes that have generated code, apart from those that are implicit or declared as impossible.
fn written_outcomes(system: &System) -> Vec<(CommandId, OutcomeId)> {
    let mut outcomes = Vec::new();
    for (index, command) in system.commands.iter().enumerate().filter(|(_, it)| !system.is_outside(it.entity)) {
        let id = CommandId(index);
        outcomes.extend(
            command.outcome_ids().filter(|it| command.outcome(*it).role == Role::Declared).map(|outcome| (id, outcome)),
        );
    }
    outcomes
}

/// Returns true for the name of a rule that right code satisfies, whatever the design is.
fn concerns_code(name: &str) -> bool {
    let Some(rule) = Builtin::ALL.iter().find(|rule| rule.name() == name) else { return false };
    match rule {
        Builtin::OneOutcome
        | Builtin::DeclaredMoves
        | Builtin::RejectionsChangeNothing
        | Builtin::KeepsChangeNothing
        | Builtin::EffectsAsDeclared
        | Builtin::OthersUntouched
        | Builtin::EventsAsDeclared
        | Builtin::ErrorsAsDeclared
        | Builtin::DeletedRowsGone
        | Builtin::ReadYourWrites
        | Builtin::EventualViewsConverge
        | Builtin::FactsHold
        | Builtin::WireAsDeclared => true,
        Builtin::EventsRebuildRows
        | Builtin::RowsComeBack
        | Builtin::EveryOutcomeReached
        | Builtin::EveryMoveReached
        | Builtin::EveryStateReached
        | Builtin::EveryCellReached => false,
    }
}
