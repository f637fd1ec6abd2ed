//! Proves an invariant for which the proof of a liveness rule asks, such as "some fair command is enabled while a row
//! waits". It is a goal like a rule, but has no verdict, and gets only the cheaper inferences.

use crate::induction::Prover;
use crate::induction::claims::InductiveClaim;
use crate::induction::proof::{GiveUp, ProofTarget};
use crate::induction::solver::SolverError;
use crate::induction::stages::InductionState;
use crate::induction::strategy::PLAIN;
use selvedge_smt::guesses::flow::ValueFlow;
use selvedge_spec::ir::Expr;

impl<'a> Prover<'_, 'a> {
    /// Adds a condition to `state.proved` if it can be proved, with the invariants that it needs.
    pub(in crate::induction) fn prove_lemma(
        &mut self,
        condition: Expr,
        state: &mut InductionState<'a>,
    ) -> Result<(), SolverError> {
        let is_known = state.proved.iter().any(|claim| claim.condition().as_ref() == Some(&condition));
        let lemma = InductiveClaim::invariant(format!("lemma {} of the ranks", state.proved.len()), condition);
        let system = self.setting.system_with_logs;
        if is_known || self.evidence.seen_worlds.iter().any(|(world, now)| !lemma.holds_at(system, world, *now)) {
            return Ok(());
        }

        let mut claims = [&state.proved[..], std::slice::from_ref(&lemma)].concat();
        let mut failures =
            self.prove_until(&mut state.solver, &mut claims, ProofTarget::Only(&lemma), GiveUp::Never)?;
        state.proved.extend(claims.into_iter().filter(|claim| claim.is_same(&lemma) && claim.is_proved));

        // The inference works on the step at which a claim fails.
        let Some(failure) = failures.pop().filter(|failure| failure.step.is_some()) else { return Ok(()) };
        state.failures.push(failure);
        let result = self.infer_for_lemma(&lemma, state);
        state.failures.retain(|failure| !failure.claim.is_same(&lemma));
        result
    }

    fn infer_for_lemma(
        &mut self,
        lemma: &InductiveClaim<'a>,
        state: &mut InductionState<'a>,
    ) -> Result<(), SolverError> {
        let is_proved = |state: &InductionState<'a>| state.proved.iter().any(|claim| claim.is_same(lemma));
        let flow = ValueFlow::new(self.setting.places);
        for breadth in PLAIN {
            self.infer_for(std::slice::from_ref(lemma), breadth, &flow, state)?;
            if is_proved(state) {
                return Ok(());
            }
        }

        let proved_at_start = state.proved.clone();
        self.infer_for_single_row(lemma, state, &proved_at_start)
    }
}
