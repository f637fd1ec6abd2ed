//! The remarks on a whole check.

use crate::ledger::{BoundSearch, Entry, Gaps, Ground, Judge, Ledger, Origin, declared_rule};
use crate::state_graph::Delivery;
use crate::support::numbers::grouped;
use std::collections::BTreeSet;

pub(super) fn notes(judge: &Judge<'_>) -> Vec<String> {
    let ledger = judge.ledger;
    let mut notes = ledger.notes.clone();
    if let Some(limits) = row_limits_text(ledger) {
        notes.push(format!("The proofs assume {limits}, so that sums fit into 64 bits."));
    }

    let unproved: Vec<_> =
        judge.verdicts().filter_map(|(entry, it)| Some((entry, gaps_of(entry, it.ground)?))).collect();
    let out_of_budget = unproved.iter().filter(|(_, gaps)| gaps.is_inference_cut);
    let names: Vec<_> = out_of_budget.map(|(entry, _)| entry.rule.name.as_str()).collect();
    if !names.is_empty() {
        notes.push(format!("Inference reached its budget for `{}`.", names.join("`, `")));
    }
    for (entry, gaps) in unproved {
        if let Some(steps) = gaps.overlong_run.map(grouped) {
            let verb = if entry.rule.kind.is_search() { "reaches" } else { "breaks" };
            notes.push(format!(
                "A run of {steps} steps {verb} `{}`, but is too long to be executed. With smaller limits in the guards, the check shows it.",
                entry.rule.name
            ));
        }
    }

    notes.extend(ledger.attempts.first().into_iter().flat_map(|attempt| attempt.proof_file_notes.iter().cloned()));
    notes.extend(on_results_of_functions(judge));
    notes.extend(on_paths_beyond_main_bound(judge));
    notes
}

/// Says which paths contain a result of a Rust function.
fn on_results_of_functions(judge: &Judge<'_>) -> Vec<String> {
    let system = &judge.ledger.declaration.system;
    let calls = system.machine().map_or(&[][..], |machine| &machine.calls);
    let mut notes = Vec::new();
    for (entry, judgement) in judge.verdicts() {
        let Ground::Path(path) = judgement.ground else { continue };
        let taken: BTreeSet<_> = path
            .steps
            .iter()
            .filter(|step| matches!(step.action.way, Delivery::AtOnce | Delivery::Skewed(_)))
            .map(|step| path.commands[step.action.command as usize].0)
            .collect();
        let functions: BTreeSet<_> =
            calls.iter().filter(|call| taken.contains(&call.command)).map(|call| call.function.as_str()).collect();
        if !functions.is_empty() {
            notes.push(format!("The path for `{}` assumes results of `{}`. A check takes any value of the type as possible, so see whether your code can return these.", entry.rule.name, Vec::from_iter(functions).join("` and `")));
        }
    }
    notes
}

/// Returns the gaps of a rule that has neither a proof nor a path.
fn gaps_of<'l>(entry: &'l Entry, ground: Ground<'_>) -> Option<&'l Gaps> {
    let findings = match ground {
        Ground::Path(_) | Ground::FullCoverage | Ground::Proof(_) => return None,
        Ground::Unproved(attempt) => &entry.attempted[attempt?],
        Ground::Search(_) => entry.attempted.first()?,
    };
    findings.proof.is_none().then_some(&findings.gaps)
}

/// Words the greatest numbers of rows that the proofs assume; `None` if there is no such limit.
pub(crate) fn row_limits_text(ledger: &Ledger) -> Option<String> {
    let limits = ledger.row_limits.values().map(|(entity, rows)| format!("{} rows of `{entity}`", grouped(*rows)));
    let limits: Vec<_> = limits.collect();
    if limits.is_empty() { None } else { Some(format!("at most {}", limits.join(" and "))) }
}

/// Says how to limit a rule to the main bound, if its search is finished and a counterexample lies elsewhere.
fn on_paths_beyond_main_bound(judge: &Judge<'_>) -> Vec<String> {
    let Some(main) = judge.demand.main.filter(|main| judge.ledger.search(*main).is_some_and(BoundSearch::is_finished))
    else {
        return Vec::new();
    };
    let system = &judge.ledger.declaration.system;

    let mut notes = Vec::new();
    for (entry, judgement) in judge.verdicts().filter(|(entry, _)| entry.within.is_empty()) {
        let Ground::Path(path) = judgement.ground else { continue };
        if !path.is_counterexample || path.origin == Origin::Bound(main) {
            continue;
        }

        if notes.is_empty() {
            let bound = &system.bounds[main].name;
            notes.push(format!(
                "A path leaves the bound `{bound}`. To claim only that bound, write `within {bound}` after the rule's name, or use `--bound {bound}`."
            ));
        }
        if declared_rule(system, entry.id).is_some_and(|rule| rule.row_constraint().is_some()) {
            notes.push(format!("With `within`, the SQL schema has no constraint for `{}`.", entry.rule.name));
        }
    }
    notes
}
