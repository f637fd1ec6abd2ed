//! Runs the induction over all claims of a declaration, in two parts.
//!
//! The first part tries the auxiliary claims, such as the types and the references. They seldom need a rule, and once
//! they are proved, a rule that fails does not make their proofs start again. The second part adds the rules, and the
//! lemmas and invariants of the proof file.
//!
//! An induction for a service asks hundreds of questions. If a rule fails in such a long one, that rule may be false,
//! which random runs find out sooner. So the induction can pause before its second part.

use super::claims::{InductiveClaim, claims_of};
use super::inference::report_kept;
use super::proof::{FailedClaim, Houdini, InductionResult};
use super::solver::{SmtSolver, SolverError};
use crate::evidence::Evidence;
use crate::rules::RuleId;
use std::mem::take;

/// The number of questions after which the failure of a rule pauses the induction. They take about a second.
const MANY_QUESTIONS: usize = 100;

/// The progress of the induction of an attempt.
#[derive(Default)]
pub(super) enum InductionStage<'a> {
    /// No induction has run, or the solver has failed during it.
    #[default]
    NotBegun,
    Paused(FirstPart<'a>),
    Done(InductionState<'a>),
}

/// An induction after its first part.
pub(super) struct FirstPart<'a> {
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

impl<'a> InductionStage<'a> {
    /// Runs the induction. With `may_pause`, it pauses if a rule fails after many questions.
    pub(super) fn begin(&mut self, evidence: &mut Evidence<'a>, may_pause: bool) -> Result<(), SolverError> {
        let mut first = FirstPart::run(evidence)?;
        let claims = first.claims_of_second_part(evidence);
        let max_questions = if may_pause { MANY_QUESTIONS } else { usize::MAX };

        *self =
            match Houdini::new(evidence, &mut first.solver).prove_all_unless_rule_fails_after(claims, max_questions)? {
                Some(result) => Self::Done(InductionState::record(evidence, first.solver, result)),
                None => Self::Paused(first),
            };
        Ok(())
    }

    /// Returns the induction, after running the parts that are still missing.
    pub(super) fn finished(&mut self, evidence: &mut Evidence<'a>) -> Result<&mut InductionState<'a>, SolverError> {
        *self = Self::Done(match take(self) {
            Self::NotBegun => FirstPart::run(evidence)?.finish(evidence)?,
            Self::Paused(first) => first.finish(evidence)?,
            Self::Done(state) => state,
        });
        let Self::Done(state) = self else { unreachable!("the stage was just set") };
        Ok(state)
    }
}

impl<'a> FirstPart<'a> {
    fn run(evidence: &mut Evidence<'a>) -> Result<Self, SolverError> {
        let mut solver = SmtSolver::start(evidence.setting.options, evidence.setting.started)?;
        let mut claims = claims_of(evidence);
        claims.retain(|claim| !claim.is_rule());
        let result = Houdini::new(evidence, &mut solver).prove_all(claims)?;

        let mut auxiliary = result.proved;
        auxiliary.extend(result.failures.into_iter().map(|failure| failure.claim));
        Ok(Self { solver, auxiliary })
    }

    fn finish(mut self, evidence: &mut Evidence<'a>) -> Result<InductionState<'a>, SolverError> {
        let claims = self.claims_of_second_part(evidence);
        let result = Houdini::new(evidence, &mut self.solver).prove_all(claims)?;
        Ok(InductionState::record(evidence, self.solver, result))
    }

    fn claims_of_second_part(&self, evidence: &Evidence<'a>) -> Vec<InductiveClaim<'a>> {
        let mut claims = self.auxiliary.clone();
        claims.extend(claims_of(evidence).into_iter().filter(InductiveClaim::is_rule));
        for kept in &evidence.kept.invariants {
            claims.push(InductiveClaim::invariant(kept.name.clone(), kept.condition.clone()));
        }
        claims
    }
}

impl<'a> InductionState<'a> {
    /// Records which claims of the proof file a complete induction has proved, and at which step each rule fails.
    fn record(evidence: &mut Evidence<'a>, solver: SmtSolver<'a>, result: InductionResult<'a>) -> Self {
        evidence.kept.is_examined = true;
        report_kept(evidence, &result.proved);
        for failure in &result.failures {
            if let Some(rule) = failure.claim.rule() {
                evidence.ledger[RuleId::declared(rule)].gaps_mut().induction = Some(failure.gap.clone());
            }
        }
        Self { solver, proved: result.proved, failures: result.failures }
    }

    pub(super) fn has_failed_open_rule(&self, evidence: &Evidence<'_>) -> bool {
        self.failures.iter().filter_map(|failure| failure.claim.rule()).any(|rule| evidence.open().is_safety(rule))
    }

    /// Lists the proved claims, and then the failed ones, apart from the rules that a path breaks.
    pub(super) fn unbroken_claims(&self, evidence: &Evidence<'_>) -> Vec<InductiveClaim<'a>> {
        let failed = self.failures.iter().map(|failure| &failure.claim);
        let unbroken = failed.filter(|claim| claim.rule().is_none_or(|rule| evidence.open().is_unbroken(rule)));
        self.proved.iter().chain(unbroken).cloned().collect()
    }
}
