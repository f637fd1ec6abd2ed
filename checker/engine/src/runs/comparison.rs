//! Compares generated code with its declaration in random runs, and asks nothing about the design.
//!
//! A proof is about the declaration. It says something about a program only if the generated code does the same, so a
//! user's plain `cargo test` runs this comparison. It has to be quick in an unoptimised build, and needs no solver.

use super::with_runs;
use crate::declaration::{CommandError, Declaration};
use crate::evidence::{MakeSubject, Purpose, proof_file_problems};
use crate::options::Options;
use crate::report::internal::violation_text;
use crate::report::{Report, Style};
use crate::rules::Builtin;
use crate::verdict::Verdict;
use selvedge_spec::internal::{ExemptionOrigin, forbids_outcome};
use selvedge_spec::ir::{CommandId, ExemptPart, OutcomeId, RuleBody, System};
use std::collections::BTreeSet;

/// The number of random runs. A guided search follows for the outcomes and the parts of guards that these have missed.
const RUNS: usize = 200;

/// Runs keep one in this many of the steps that change nothing. Faulty code may act just where the declaration does not.
const IDLE_SHARE: u8 = 3;

/// The result of the runs.
pub(crate) struct Comparison {
    /// The description of a difference, with the path to it.
    pub(crate) difference: Option<String>,
    /// The names of the outcomes that have not answered.
    pub(crate) unexecuted: Vec<String>,
    /// The parts of the proof file that could not be read. The runs follow its paths.
    pub(crate) proof_file_problems: Vec<String>,
}

/// Executes the runs, until one shows a difference.
///
/// # Errors
/// If the declaration is too large.
pub(crate) fn compare(declaration: &Declaration, make: MakeSubject<'_>) -> Result<Comparison, CommandError> {
    // The `selected` rules get a verdict, and `unexecuted` needs the coverage among them. The first violation of a
    // `sought` rule ends the runs.
    let selected = &|name: &str| concerns_code(name) || name == Builtin::EveryOutcomeReached.name();
    let purpose = Purpose::Comparison { selected, sought: &concerns_code };

    let report = with_runs(declaration, &Options::default(), make, purpose, |mut runs| {
        runs.corpus.idle_share = Some(IDLE_SHARE);

        runs.follow_kept_paths(); // The paths of the proof file.
        runs.run_up_to(RUNS); // Random runs.
        runs.cover_guards(); // A path to each value of each part of a guard.
        runs.run_at_edges(); // Variations of short runs.
        runs.evidence.report()
    })?;

    // One difference often causes others, whose paths are longer.
    let violated = report.rules.iter().filter(|rule| concerns_code(&rule.name) && rule.verdict == Verdict::Violated);
    let first = violated.min_by_key(|rule| rule.path.as_ref().map_or(0, Vec::len));
    let style = Style { colour: false, width: 100, verbose: false };
    let difference = first.map(|rule| violation_text(&report, rule, style));
    Ok(Comparison {
        difference,
        unexecuted: unexecuted(&report),
        proof_file_problems: proof_file_problems(declaration),
    })
}

/// Names the written outcomes that have not answered, even those that the declaration exempts from coverage.
fn unexecuted(report: &Report) -> Vec<String> {
    let system = report.declaration.system.as_declared();
    let answered: BTreeSet<_> = report.coverage.reached.cells.iter().map(|(id, _, outcome)| (*id, *outcome)).collect();

    let mut names = Vec::new();
    for (index, command) in system.commands.iter().enumerate().filter(|(_, it)| !system.is_outside(it.entity)) {
        let id = CommandId(index);
        let missed = command.outcome_ids().filter(|it| !answered.contains(&(id, *it)) && is_written(system, id, *it));
        names.extend(missed.map(|outcome| format!("{}.{}", command.name, command.outcome(outcome).wire)));
    }
    names
}

/// Returns false for an outcome that is implicit, or declared as impossible.
fn is_written(system: &System, id: CommandId, outcome: OutcomeId) -> bool {
    let mut exemptions = system.exemptions.iter().filter(|it| it.part == ExemptPart::Outcome(id, outcome));
    let is_implicit = exemptions.any(|it| ExemptionOrigin::of(system, it) == ExemptionOrigin::Implicit);
    let is_impossible = system.rules.iter().filter(|rule| forbids_outcome(rule)).any(
        |rule| matches!(&rule.body, RuleBody::Step(body) if body.command == Some(id) && body.outcome == Some(outcome)),
    );
    !is_implicit && !is_impossible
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
