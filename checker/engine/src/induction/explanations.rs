//! Gives the failure of each open rule, and of each lemma of the proof file, a world from which its step breaks it.
//!
//! Until then, a rule has only the name of that step, as in "Z3 could not prove that `Ship.shipped` keeps the rule".

use super::counterexample::StepSearch;
use super::session::SmtSession;
use super::solver::SolverError;
use super::stages::InductionState;
use crate::evidence::Evidence;
use crate::rules::RuleId;

pub(super) fn explain_failures<'a>(evidence: &mut Evidence<'a>, state: &InductionState<'a>) -> Result<(), SolverError> {
    let mut failures: Vec<_> = state.failures.iter().collect();
    failures.retain(|failure| match failure.claim.rule() {
        // A migration wants the integers of the step even for a rule that a run has broken.
        Some(rule) if !evidence.purpose.knows_history() => evidence.ledger[RuleId::declared(rule)].is_selected,
        Some(rule) => evidence.open().is_safety(rule),
        None => evidence.kept.lemma(&failure.claim.name).is_some(),
    });
    if failures.is_empty() {
        return Ok(());
    }

    let setting = evidence.setting;
    let claims = state.unbroken_claims(evidence);
    // The search renews the budget for each failure.
    let mut session = SmtSession::start(setting.options, setting.started, 0)?;
    for failure in failures {
        let gap = StepSearch::new(setting, &mut session).failing_step(failure, &claims)?;
        if let Some(rule) = failure.claim.rule() {
            evidence.ledger[RuleId::declared(rule)].gaps_mut().induction = Some(gap);
        } else if let Some(lemma) = evidence.kept.lemma(&failure.claim.name) {
            evidence.kept.invariants[lemma].obstacle = Some(gap.description);
        }
    }
    Ok(())
}
