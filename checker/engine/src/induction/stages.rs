//! Runs the induction over all claims of a declaration, in two parts.
//!
//! A *claim* is a statement to prove. The first part tries the auxiliary claims, such as the types and the references.
//! The second adds the rules, and the lemmas and invariants of the proof file, which are in `evidence.kept`.
//!
//! An induction for a service asks hundreds of questions. If a rule fails in such a long one, that rule may be false,
//! which random runs find out sooner. So the second part can be *postponed* until they have tried.

use super::Prover;
use super::claims::InductiveClaim;
use super::proof::{FailedClaim, InductionResult};
use super::solver::{SmtSolver, SolverError};
use std::mem::take;

/// The number of questions after which the failure of a rule postpones the induction. They take about a second.
const MANY_QUESTIONS: usize = 100;

/// The progress of the induction of a check.
#[derive(Default)]
pub(super) enum InductionStage<'a> {
    /// No induction has run, or the solver has failed during it.
    #[default]
    NotBegun,
    /// The first part has run, and the second waits for the random runs.
    Postponed(BegunInduction<'a>),
    Done(InductionState<'a>),
}

/// An induction after its first part.
pub(super) struct BegunInduction<'a> {
    solver: SmtSolver<'a>,
    /// The proved auxiliary claims, and then the failed ones, whose proofs may succeed together with the rules.
    auxiliary: Vec<InductiveClaim<'a>>,
}

/// An induction that has run. The inference moves claims from `failures` to `proved`, and adds its invariants.
pub(super) struct InductionState<'a> {
    pub(super) solver: SmtSolver<'a>,
    pub(super) proved: Vec<InductiveClaim<'a>>,
    pub(super) failures: Vec<FailedClaim<'a>>,
}

impl<'a> Prover<'_, 'a> {
    /// Runs the whole induction, however long it is.
    pub(super) fn induce(&mut self) -> Result<InductionState<'a>, SolverError> {
        let begun = self.begin_induction()?;
        self.end_induction(begun)
    }

    /// Runs the induction, but postpones its second part if a rule fails after many questions.
    pub(super) fn induce_or_postpone(&mut self) -> Result<InductionStage<'a>, SolverError> {
        let mut begun = self.begin_induction()?;
        let claims = self.with_rules_and_kept_claims(&begun.auxiliary);
        Ok(match self.prove_all_unless_rule_fails_after(&mut begun.solver, claims, MANY_QUESTIONS)? {
            Some(result) => InductionStage::Done(self.record_induction(begun.solver, result)),
            None => InductionStage::Postponed(begun),
        })
    }

    /// Runs the second part of the induction if it is postponed, and otherwise does nothing.
    pub(super) fn end_postponed_induction(&mut self, stage: &mut InductionStage<'a>) -> Result<(), SolverError> {
        *stage = match take(stage) {
            InductionStage::Postponed(begun) => InductionStage::Done(self.end_induction(begun)?),
            other => other,
        };
        Ok(())
    }

    /// Returns the induction, after running the parts that are still missing.
    pub(super) fn finished_induction<'s>(
        &mut self,
        stage: &'s mut InductionStage<'a>,
    ) -> Result<&'s mut InductionState<'a>, SolverError> {
        *stage = InductionStage::Done(match take(stage) {
            InductionStage::NotBegun => self.induce()?,
            InductionStage::Postponed(begun) => self.end_induction(begun)?,
            InductionStage::Done(state) => state,
        });
        let InductionStage::Done(state) = stage else { unreachable!("the stage was just set") };
        Ok(state)
    }

    /// Runs the first part. The auxiliary claims seldom need a rule, and once they are proved, a rule that fails does
    /// not make their proofs start again.
    fn begin_induction(&mut self) -> Result<BegunInduction<'a>, SolverError> {
        let mut solver = SmtSolver::start(self.setting.options, self.setting.started)?;
        let mut claims = self.claims();
        claims.retain(|claim| !claim.is_rule());
        let result = self.prove_all(&mut solver, claims)?;

        let mut auxiliary = result.proved;
        auxiliary.extend(result.failures.into_iter().map(|failure| failure.claim));
        Ok(BegunInduction { solver, auxiliary })
    }

    /// Runs the second part, which also tries the auxiliary claims that have failed on their own.
    fn end_induction(&mut self, mut begun: BegunInduction<'a>) -> Result<InductionState<'a>, SolverError> {
        let claims = self.with_rules_and_kept_claims(&begun.auxiliary);
        let result = self.prove_all(&mut begun.solver, claims)?;
        Ok(self.record_induction(begun.solver, result))
    }

    fn with_rules_and_kept_claims(&self, auxiliary: &[InductiveClaim<'a>]) -> Vec<InductiveClaim<'a>> {
        let mut claims = auxiliary.to_vec();
        claims.extend(self.claims().into_iter().filter(InductiveClaim::is_rule));
        for kept in &self.evidence.kept.invariants {
            claims.push(InductiveClaim::invariant(kept.name.clone(), kept.condition.clone()));
        }
        claims
    }

    /// Notes which claims of the proof file a complete induction has proved, and returns that induction.
    fn record_induction(&mut self, solver: SmtSolver<'a>, result: InductionResult<'a>) -> InductionState<'a> {
        self.evidence.kept.is_examined = true;
        self.report_kept(&result.proved);
        InductionState { solver, proved: result.proved, failures: result.failures }
    }

    /// Lists the proved claims, and then the failed ones, apart from the rules that a path breaks.
    pub(super) fn unbroken_claims(&self, state: &InductionState<'a>) -> Vec<InductiveClaim<'a>> {
        let failed = state.failures.iter().map(|failure| &failure.claim);
        let unbroken = failed.filter(|claim| claim.rule().is_none_or(|rule| self.evidence.is_unbroken(rule)));
        state.proved.iter().chain(unbroken).cloned().collect()
    }
}
