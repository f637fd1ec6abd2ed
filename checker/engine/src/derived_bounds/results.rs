//! Adds to the ledger what a search within a derived bound shows about the system without that bound.

use super::DerivedBound;
use super::exhaustive::is_about_any_row;
use crate::evidence::Evidence;
use crate::ledger::{Asks, BoundResult, Entry, FoundPath, InDerivedBound, Origin, Proof, SearchAnswer};
use crate::rules::{Kind, RuleId, TimerRule};

/// Takes what a search has reached. Each run of a derived bound is a run of the system, so its paths count. What the
/// search has not reached says nothing.
pub(crate) fn take_paths(evidence: &mut Evidence<'_>, derived: &DerivedBound, result: &BoundResult) {
    let system = evidence.setting.declared_system;
    // A report has one start of the clock for all its paths.
    if derived.declaration.lowered.clock_start != system.clock_start {
        return;
    }

    evidence.ledger.attempt_mut().reached.extend(&result.search.reached);
    for (id, answer) in answers(evidence, result) {
        // Such a path ends where time cannot pass, which may be due to the bound.
        let is_about_passing_time = TimerRule::of(system, id) == Some(TimerRule::TimePasses);
        let accepts_path = !is_about_passing_time && evidence.open().accepts_path(id);

        let entry = &mut evidence.ledger[id];
        if accepts_path && let Some(path) = &answer.path {
            entry.path = Some(FoundPath::clone(path).with_origin(Origin::DerivedBound));
        } else if answer.is_clear() && entry.rule.kind != Kind::Builtin {
            entry.exercised += answer.exercised.min(1);
        }
    }
}

/// Takes the open rules that have held in a finished search. If its bound has every run of a row (`has_every_run`), that
/// proves the rules about single rows (`is_about_any_row`): a real violation lies in the run of one row, so the search
/// would have found it. The other rules hold at least within that bound.
pub(crate) fn take_proofs(evidence: &mut Evidence<'_>, derived: &DerivedBound, result: &BoundResult) {
    if !result.search.is_finished() {
        return;
    }

    let system = evidence.setting.declared_system;
    let has_every_run = derived.declaration.lowered.clock_start == system.clock_start && derived.has_every_run();
    for (id, answer) in answers(evidence, result) {
        if !holds(&evidence.ledger[id], answer) || !evidence.open().contains(id) {
            continue;
        }

        // The built-in rules that need a proof are about single rows.
        if has_every_run && evidence.setting.declared_rule(id).is_none_or(|rule| is_about_any_row(system, rule)) {
            evidence.prove(id, Proof::OneRow { worlds: result.search.worlds });
            evidence.ledger[id].exercised += 1;
        } else {
            evidence.ledger[id].gaps_mut().derived_bound =
                derived.entries_to_declare(result).map(InDerivedBound::Holds);
        }
    }
}

/// Lists the answers of a search, each with the id that its rule has in the ledger.
fn answers<'r>(evidence: &Evidence<'_>, result: &'r BoundResult) -> Vec<(RuleId, &'r SearchAnswer)> {
    evidence.ledger.entries().iter().filter_map(|entry| Some((entry.id, result.answer(&entry.rule.name)?))).collect()
}

/// Returns true if a rule holds in a search, and is not vacuous there.
fn holds(entry: &Entry, answer: &SearchAnswer) -> bool {
    let forbids_outcome =
        entry.rule.kind != Kind::Builtin && entry.asks == Asks::NoCounterexample { needs_premise: false };
    answer.is_clear() && (answer.exercised > 0 || forbids_outcome)
}
