//! The invariants that a migration assumes of the stored rows, and therefore has to test.
//!
//! A proof of a migration starts from the rows in a database, so the invariants that it uses must hold there. The
//! caller says which invariants are *costly*, and the proofs do without those where they can. A *claim* is a statement
//! of the induction: a rule, an invariant, or the types or facts of an entity. A *goal* is a rule whose proof the
//! caller wants.

use super::ROUND_WORK;
use super::candidates::Candidates;
use super::selection::Selection;
use crate::induction::Prover;
use crate::induction::claims::InductiveClaim;
use crate::induction::session::SmtSession;
use crate::induction::solver::SmtSolver;
use selvedge_smt::guesses::candidates::Breadth;
use selvedge_smt::guesses::flow::ValueFlow;
use selvedge_spec::ir::{Expr, Rule};

/// The maximum number of candidates that are screened.
const MAX_CANDIDATES: usize = 1_500;

impl Prover<'_, '_> {
    /// Proves the proved goals again, with as few costly invariants as the solver finds. If that succeeds, the
    /// invariants of the new proof replace `self.state.invariants`.
    pub(in crate::induction) fn reduce_invariants(
        &mut self,
        is_goal: &dyn Fn(&Rule) -> bool,
        is_costly: &dyn Fn(&Expr) -> bool,
    ) -> Result<(), String> {
        let (costly, free): (Vec<_>, Vec<_>) = self.state.invariants.iter().cloned().partition(is_costly);
        if costly.is_empty() {
            return Ok(());
        }

        // Start from the proved goals, the claims without a condition (such as types and facts), and the invariants
        // that are not costly. All count as unproved, since their proofs may have used a costly invariant.
        let rules = &self.setting.places.system.rules;
        let mut claims = self.claims();
        claims.retain(|claim| match claim.rule {
            Some(rule) => claim.is_proved && is_goal(&rules[rule]),
            None => claim.condition().is_none(),
        });
        claims.iter_mut().for_each(|claim| claim.is_proved = false);
        let known: Vec<_> = claims.iter().filter_map(InductiveClaim::condition).collect();
        claims.extend(free.into_iter().filter(|it| !known.contains(it)).map(InductiveClaim::guess));

        let mut session = SmtSession::start(self.setting.options, self.setting.started, ROUND_WORK)?;
        let flow = ValueFlow::new(self.setting.places);
        let mut candidates = Candidates::none(&flow);
        candidates.of_worlds = costly;
        let goals: Vec<_> =
            (0..claims.len()).filter(|it| claims[*it].rule.is_some() || claims[*it].is_about_types()).collect();
        let mut selection = Selection::new(claims, candidates);
        let Some(needed) = selection.prove(self.evidence, &mut session, &goals)? else { return Ok(()) };

        // The selection only suggests claims. `prove_all` proves them, and removes each that fails.
        let mut claims = needed.iter().map(|index| selection.claims[*index].clone()).collect();
        self.prove_all(&mut SmtSolver::start(self.setting.options, self.setting.started)?, &mut claims, &|_| true)?;
        if claims.len() == needed.len() {
            self.state.invariants = claims.iter().filter_map(InductiveClaim::condition).collect();
        }
        Ok(())
    }

    /// Adds each wanted guess that is an invariant to `self.state.invariants`, whether or not a rule needs it.
    pub(in crate::induction) fn prove_guesses(&mut self, is_wanted: &dyn Fn(&Expr) -> bool) -> Result<(), String> {
        let mut solver = SmtSolver::start(self.setting.options, self.setting.started)?;
        let mut session = SmtSession::start(self.setting.options, self.setting.started, ROUND_WORK)?;

        // Observed rows refute most guesses cheaply, so runs are made even if no rule needs them.
        self.runs().explore();
        self.runs().run_at_least_once();
        let mut candidates = Candidates::new(self.evidence, &ValueFlow::new(self.setting.places), Breadth::Plain).all();
        candidates.retain(|candidate| is_wanted(&candidate.invariant(self.setting.places.system)));
        // Those with a premise go last, so they are the first to be cut off.
        candidates.sort_by_key(|candidate| candidate.rows.as_ref().is_some_and(|rows| rows.premise.is_some()));
        candidates.truncate(MAX_CANDIDATES);

        let mut claims = self.claims();
        claims.retain(|claim| claim.condition().is_none_or(|condition| is_wanted(&condition)));
        let screened = self.screen(&mut session, &mut claims, &candidates)?;
        claims.extend(screened.into_iter().map(InductiveClaim::guess));
        self.prove_all(&mut solver, &mut claims, &|_| true).map(drop)
    }
}
