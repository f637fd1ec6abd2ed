//! The invariants that a migration assumes of the stored rows, and therefore has to test.
//!
//! A proof of a migration starts from the rows in a database, so the invariants that it uses must hold there. Here
//! the caller says which invariants count as costly, and the proofs do without those where they can.
//!
//! [`Prover::fewer_invariants`] shortens the list of invariants for proofs that exist. [`Prover::prove_guesses`] finds
//! all invariants of a declaration that it can, without any goal.

use super::ROUND_WORK;
use super::candidates::Candidates;
use super::selection::Selection;
use crate::induction::Prover;
use crate::induction::claims::InductiveClaim;
use crate::induction::session::SmtSession;
use crate::induction::solver::{SmtSolver, SolverError};
use selvedge_smt::guesses::candidates::Breadth;
use selvedge_smt::guesses::flow::ValueFlow;
use selvedge_spec::ir::{Expr, Rule};

/// The maximum number of candidates that are screened, that is, tested by the solver in small worlds before the proof.
const MAX_CANDIDATES: usize = 1_500;

impl<'a> Prover<'_, 'a> {
    /// Proves the proved goals again, with as few of the costly ones among `self.state.invariants` as the solver finds.
    /// Returns the invariants of the new proof; `None` if that fails, or no invariant is costly.
    pub(in crate::induction) fn fewer_invariants(
        &mut self,
        is_goal: &dyn Fn(&Rule) -> bool,
        is_costly: &dyn Fn(&Expr) -> bool,
    ) -> Result<Option<Vec<Expr>>, SolverError> {
        let (costly, free): (Vec<_>, Vec<_>) = self.state.invariants.iter().cloned().partition(is_costly);
        if costly.is_empty() {
            return Ok(None);
        }

        let claims = self.claims_to_prove_again(is_goal, free);
        // The goals and the types must be proved. The facts and the free invariants are proved only if these need them.
        let is_required = |index: &usize| claims[*index].is_rule() || claims[*index].is_about_types();
        let required: Vec<_> = (0..claims.len()).filter(is_required).collect();

        // A selection takes a candidate only if a proof needs it. So the costly invariants are its only candidates.
        let mut session = SmtSession::start(self.setting.options, self.setting.started, ROUND_WORK)?;
        let flow = ValueFlow::new(self.setting.places);
        let mut selection = Selection::new(claims, Candidates::only(&flow, costly));
        let Some(needed) = selection.prove(self.evidence, &mut session, &required)? else { return Ok(None) };

        // The selection only suggests claims. They count if the induction proves every one of them.
        let suggested = needed.iter().map(|index| selection.claims[*index].clone()).collect();
        let mut solver = SmtSolver::start(self.setting.options, self.setting.started)?;
        let proved = self.prove_all(&mut solver, suggested)?.proved;
        if proved.len() < needed.len() {
            return Ok(None);
        }
        Ok(Some(proved.iter().filter_map(InductiveClaim::condition).collect()))
    }

    /// Lists the proved goals, the types and the facts, and then the `free` invariants, which are not costly. All count
    /// as unproved, since their proofs may have used a costly invariant.
    fn claims_to_prove_again(&self, is_goal: &dyn Fn(&Rule) -> bool, free: Vec<Expr>) -> Vec<InductiveClaim<'a>> {
        let rules = &self.setting.system_with_logs.rules;
        let mut claims = self.claims();
        claims.retain(|claim| {
            if let Some(rule) = claim.rule() {
                return claim.is_proved && is_goal(&rules[rule]);
            }
            // An invariant is left out here, since a proved one comes back among the free or the costly ones. That leaves
            // the types, the facts, and any rule about steps that the check skips.
            let is_invariant = claim.condition().is_some();
            !is_invariant
        });
        claims.iter_mut().for_each(|claim| claim.is_proved = false);

        let of_goals: Vec<_> = claims.iter().filter_map(InductiveClaim::condition).collect();
        claims.extend(free.into_iter().filter(|it| !of_goals.contains(it)).map(InductiveClaim::guess));
        claims
    }

    /// Returns each wanted rule and guess that is an invariant, whether or not a rule needs it.
    pub(in crate::induction) fn prove_guesses(
        &mut self,
        is_wanted: &dyn Fn(&Expr) -> bool,
    ) -> Result<Vec<Expr>, SolverError> {
        let mut solver = SmtSolver::start(self.setting.options, self.setting.started)?;
        let mut session = SmtSession::start(self.setting.options, self.setting.started, ROUND_WORK)?;

        // Observed rows refute most guesses cheaply, so runs are made even if no rule needs them. `explore` would
        // skip them in that case.
        self.runs().explore();
        self.runs().run_at_least_once();
        let mut candidates = Candidates::new(self.evidence, &ValueFlow::new(self.setting.places), Breadth::Plain).all();
        candidates.retain(|candidate| is_wanted(&candidate.invariant(self.setting.system_with_logs)));
        // Those with a premise go last, so they are the first to be cut off.
        candidates.sort_by_key(|candidate| candidate.rows.as_ref().is_some_and(|rows| rows.premise.is_some()));
        candidates.truncate(MAX_CANDIDATES);

        let mut claims = self.claims();
        claims.retain(|claim| claim.condition().is_none_or(|condition| is_wanted(&condition)));
        let surviving_claims_and_guesses = self.screen(&mut session, claims, &candidates)?;

        // The induction collects the condition of each claim that it proves in `self.state.invariants`.
        self.prove_all(&mut solver, surviving_claims_and_guesses)?;
        Ok(std::mem::take(&mut self.state.invariants))
    }
}
