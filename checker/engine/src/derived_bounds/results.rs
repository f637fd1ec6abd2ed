//! Adds to the evidence what a search within a derived bound shows about the system without that bound.

use super::exhaustive::is_about_any_row;
use super::{DerivedBound, may_be_due_to_bound};
use crate::evidence::{DerivedResult, Evidence, RuleEvidence};
use crate::report::Report;
use crate::rules::{RuleId, TimerRule, rules_of};
use crate::support::numbers::plural;
use crate::verdict::Verdict;

/// The grounds of a path from a derived bound.
const FOUND_IN_BOUND: &str = "a search within a derived bound found the path, so a shorter one may exist";

/// Takes what a search has reached. Each run of a derived bound is a run of the system, so its paths count. What the
/// search has not reached says nothing.
pub(crate) fn take_paths(evidence: &mut Evidence<'_>, derived: &DerivedBound, report: &Report) {
    let system = evidence.setting.declared_system;
    // A report has one start of the clock for all its paths.
    if derived.declaration.lowered.clock_start != system.clock_start {
        return;
    }

    let reached = &report.coverage.reached;
    evidence.found.cells.extend(&reached.cells);
    evidence.found.moves.extend(&reached.moves);
    evidence.found.states.extend(&reached.states);

    // `rules_of` lists all rules, the built-in ones too, in the order of their ids.
    for (index, info) in rules_of(system).iter().enumerate() {
        let id = RuleId(index);
        let Some(rule) = report.rules.iter().find(|rule| rule.name == info.name) else { continue };

        // Such a path ends where something is impossible, which may be due to the bound.
        let is_about_passing_time = TimerRule::of(system, id) == Some(TimerRule::TimePasses);
        if is_about_passing_time || may_be_due_to_bound(&derived.declaration.lowered, derived.bound(), rule) {
            continue;
        }
        if rule.path.is_some() && evidence.accepts_path(id) {
            evidence.rules[id.0].from_derived_bound = Some(rule.clone());
            evidence.rules[id.0].path_origin = Some(FOUND_IN_BOUND);
        } else if rule.verdict == Verdict::Holds && evidence.rules[id.0].is_inductive {
            // Induction has proved the rule, which is vacuous unless its premise occurs. One such world is enough.
            evidence.found.rule_results[id.0].exercised += rule.worlds_exercised.min(1);
        }
    }
}

/// Takes the open rules that have held in a complete search. If its bound has every run of a row (`has_every_run`), that
/// proves the rules about single rows (`is_about_any_row`): a real violation lies in the run of one row, so the search
/// would have found it. The other rules hold at least within that bound.
pub(crate) fn take_proofs(evidence: &mut Evidence<'_>, derived: &DerivedBound, report: &Report) {
    if report.incomplete.is_some() {
        return;
    }

    let system = evidence.setting.declared_system;
    let has_every_run = derived.declaration.lowered.clock_start == system.clock_start && derived.has_every_run();
    for (index, info) in rules_of(system).iter().enumerate() {
        let id = RuleId(index);
        let holds = report.rules.iter().any(|it| it.name == info.name && it.verdict == Verdict::Holds);
        if !holds || !evidence.lacks_proof(id) {
            continue;
        }

        // The built-in rules that need a proof are about single rows.
        if has_every_run && evidence.setting.declared_rule(id).is_none_or(|rule| is_about_any_row(system, rule)) {
            let grounds = vec![format!(
                "visited all {} that one row can reach with any input, which is enough for any number",
                plural(report.worlds, "world")
            )];
            // The proof replaces the obstacles that earlier methods have met.
            evidence.rules[id.0] = RuleEvidence { grounds, is_exhausted: true, ..RuleEvidence::default() };
            // The verdict was `Holds` and not `Vacuous`, so the premise occurs.
            evidence.found.rule_results[id.0].exercised += 1;
        } else {
            evidence.rules[id.0].in_derived_bound = derived.entries_to_declare(report).map(DerivedResult::Holds);
        }
    }
}
