//! The notes on those entries of a proof file that are of no use: they cannot be read, are false, or are not proved.
//!
//! None of them fails a check. An example is "order.proof:7: the lemma `covered` is false in a world that a run reaches."

use super::kept::{KeptInvariant, KeptProofs};
use super::{Evidence, Purpose, interpreter, with_evidence};
use crate::declaration::Declaration;
use crate::ledger::Proof;
use crate::options::Options;
use crate::rules::RuleId;
use selvedge_report::declaration::proof_path;
use selvedge_spec::interpret::Scope;
use selvedge_spec::ir::Expr;

/// The maximum number of unreadable lines that get a note each.
const MAX_NOTES: usize = 5;

const REMEDY: &str = "`--keep-proofs` renews the file";

/// Describes each part of a declaration's proof file that cannot be read, for a caller that prints no report of a check.
///
/// The list is also empty if no check without a bound can begin, as for a declaration with too many fields.
#[must_use]
pub fn proof_file_problems(declaration: &Declaration) -> Vec<String> {
    let read = |evidence: &mut Evidence<'_>| {
        evidence.kept = KeptProofs::read(evidence.setting);
        notes_on_proof_file(evidence)
    };
    with_evidence(declaration, &Options::default(), &interpreter, Purpose::Inspection, read).unwrap_or_default()
}

pub(crate) fn notes_on_proof_file(evidence: &Evidence<'_>) -> Vec<String> {
    if let Some(problem) = &evidence.kept.unreadable {
        return vec![format!("The proof file is left out: {problem}.")];
    }
    let path = proof_path(evidence.setting.declaration).display().to_string();

    let mut notes = notes_on_unreadable_lines(evidence, &path);
    // Before the induction has tried the invariants, none of them is proved, and that says nothing about them.
    if evidence.kept.is_examined {
        notes.extend(notes_on_unproved_invariants(evidence, &path));
    }
    for (rule, (line, measures)) in &evidence.kept.ranks {
        if has_rank_failed(evidence, RuleId::declared(*rule), measures) {
            notes.push(format!("{path}:{line}: this rank does not prove its rule: {REMEDY}."));
        }
    }
    notes
}

fn notes_on_unreadable_lines(evidence: &Evidence<'_>, path: &str) -> Vec<String> {
    let problems = &evidence.kept.problems;
    let mut notes = Vec::new();
    for (line, problem) in problems.iter().take(MAX_NOTES) {
        notes.push(format!("{path}:{line} is left out: {problem}."));
    }
    if problems.len() > MAX_NOTES {
        notes.push(format!("{path} has {} more such lines.", problems.len() - MAX_NOTES));
    }
    notes
}

/// Writes a note for each unproved lemma, and one for all unproved inferred invariants.
fn notes_on_unproved_invariants(evidence: &Evidence<'_>, path: &str) -> Vec<String> {
    let unproved = evidence.kept.invariants.iter().filter(|kept| !kept.is_proved);
    let (lemmas, inferred): (Vec<_>, Vec<_>) = unproved.partition(|kept| kept.is_lemma);

    let mut notes = Vec::new();
    for lemma in lemmas {
        notes.push(format!("{path}:{}: {} {}.", lemma.line, lemma.name, failure_of(evidence, lemma)));
    }
    if let Some(first) = inferred.first() {
        notes.push(format!("{path}:{} is no longer proved: {REMEDY}.", first.line));
    }
    notes
}

fn failure_of(evidence: &Evidence<'_>, lemma: &KeptInvariant) -> String {
    if is_false_in_reached_world(evidence, &lemma.condition) {
        return "is false in a world that a run reaches".to_owned();
    }
    match &lemma.obstacle {
        Some(obstacle) => format!("is not proved: {obstacle}"),
        None => "is not proved".to_owned(),
    }
}

/// Returns true if the proof of a liveness rule has failed, or has needed a measure that the file lacks.
///
/// Such a proof is a *rank*: some numbers of a row, its *measures*, that fall while the row waits.
fn has_rank_failed(evidence: &Evidence<'_>, rule: RuleId, kept_measures: &[String]) -> bool {
    match evidence.ledger.proof(rule) {
        Some(Proof::Rank(needed)) => needed.measures.iter().any(|measure| !kept_measures.contains(measure)),
        Some(_) => false,
        None => evidence.ledger[rule].gaps().rank.is_some(),
    }
}

fn is_false_in_reached_world(evidence: &Evidence<'_>, condition: &Expr) -> bool {
    let system = evidence.setting.system_with_logs;
    let first = evidence.setting.first.iter().map(|world| (world, system.clock_start));
    let mut worlds = first.chain(evidence.seen_worlds.iter().map(|(world, now)| (&**world, *now)));
    worlds.any(|(world, now)| Scope::world(system, world).at(now).holds(condition).ok() == Some(false))
}
