//! Proves an invariant for which the proof of a liveness rule asks, such as "some fair command is enabled while a row
//! waits". It is a goal like a rule, but has no verdict, and gets only the cheaper inferences.

use super::InvariantSearch;
use crate::induction::claims::InductiveClaim;
use crate::induction::proof::{GiveUp, Houdini, ProofTarget};
use crate::induction::solver::SolverError;
use selvedge_smt::guesses::candidates::Breadth;
use selvedge_smt::guesses::flow::ValueFlow;
use selvedge_spec::ir::Expr;

/// Adds a condition to the proved claims if it can be proved, with the invariants that it needs.
pub(in crate::induction) fn prove_lemma(
    inference: &mut InvariantSearch<'_, '_>,
    condition: Expr,
) -> Result<(), SolverError> {
    let InvariantSearch { setting, evidence, state } = inference;
    let is_known = state.proved.iter().any(|claim| claim.condition().as_ref() == Some(&condition));
    let lemma = InductiveClaim::invariant(format!("lemma {} of the ranks", state.proved.len()), condition);
    if is_known
        || evidence.seen_worlds.iter().any(|(world, now)| !lemma.holds_at(setting.system_with_logs, world, *now))
    {
        return Ok(());
    }

    let mut claims = [&state.proved[..], std::slice::from_ref(&lemma)].concat();
    let mut houdini = Houdini::new(evidence, &mut state.solver);
    let mut failures = houdini.prove_until(&mut claims, ProofTarget::Only(&lemma), GiveUp::Never)?;
    state.proved.extend(claims.into_iter().filter(|claim| claim.is_same(&lemma) && claim.is_proved));

    // The inference works on the step at which a claim fails.
    let Some(failure) = failures.pop().filter(|failure| failure.step.is_some()) else { return Ok(()) };
    state.failures.push(failure);
    let result = infer_for_lemma(inference, &lemma);
    inference.state.failures.retain(|failure| !failure.claim.is_same(&lemma));
    result
}

fn infer_for_lemma<'a>(inference: &mut InvariantSearch<'_, 'a>, lemma: &InductiveClaim<'a>) -> Result<(), SolverError> {
    let flow = ValueFlow::with_pending_messages(inference.setting.places);
    for breadth in [Breadth::Plain, Breadth::Pairs] {
        inference.infer_for(std::slice::from_ref(lemma), breadth, &flow)?;
        if inference.state.proved.iter().any(|claim| claim.is_same(lemma)) {
            return Ok(());
        }
    }

    let proved_at_start = inference.state.proved.clone();
    inference.infer_for_single_row(lemma, &proved_at_start)
}
