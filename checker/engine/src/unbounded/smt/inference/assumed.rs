//! The invariants that a migration assumes of the stored rows, and therefore has to test.

use super::{MAX_WORK, selection};
use crate::unbounded::UnboundedCheck;
use crate::unbounded::smt::induction::InductiveClaim;
use crate::unbounded::smt::session::SmtSession;
use crate::unbounded::smt::solver::SmtSolver;
use selvedge_smt::guesses::candidates::Breadth;
use selvedge_spec::ir::{Expr, Rule};

impl UnboundedCheck<'_> {
    /// Proves the goals that have a proof once more, with as few costly invariants as the solver finds. Afterwards
    /// `self.invariants` has those of the new proof. It stays as it is if there is none.
    pub(in crate::unbounded) fn reduce_invariants(
        &mut self,
        is_goal: &dyn Fn(&Rule) -> bool,
        is_costly: &dyn Fn(&Expr) -> bool,
    ) -> Result<(), String> {
        let (costly, free): (Vec<_>, Vec<_>) = self.invariants.iter().cloned().partition(is_costly);
        if costly.is_empty() {
            return Ok(());
        }

        // The types and the facts have no condition. The goals become open again.
        let rules = &self.places.system.rules;
        let mut claims = self.claims();
        claims.retain(|it| it.rule.map_or(it.condition().is_none(), |rule| it.is_proved && is_goal(&rules[rule])));
        claims.iter_mut().for_each(|claim| claim.is_proved = false);
        let goals = count_rules(&claims);
        let known: Vec<_> = claims.iter().filter_map(InductiveClaim::condition).collect();
        claims.extend(free.into_iter().filter(|it| !known.contains(it)).map(unnamed));

        let mut session = SmtSession::start(self.options, self.started, MAX_WORK)?;
        let chosen = selection::select(&mut session, self.places, &mut claims, &costly)?;
        claims.extend(chosen.into_iter().map(unnamed));

        let mut solver = SmtSolver::start(self.options, self.started)?;
        if self.prove_all(&mut solver, &mut claims, &mut Vec::new())? && count_rules(&claims) == goals {
            self.invariants = claims.iter().filter_map(InductiveClaim::condition).collect();
        }
        Ok(())
    }

    /// Adds each wanted guess that is an invariant to `self.invariants`, whether or not a rule needs it. The work goes
    /// on only while some rule is open, so the declaration needs one that no step breaks.
    pub(in crate::unbounded) fn prove_guesses(&mut self, is_wanted: &dyn Fn(&Expr) -> bool) -> Result<(), String> {
        let mut solver = SmtSolver::start(self.options, self.started)?;
        let mut session = SmtSession::start(self.options, self.started, MAX_WORK)?;

        self.run_randomly();
        let mut candidates = self.candidates(Breadth::Plain).list;
        candidates.retain(|candidate| is_wanted(&candidate.invariant(self.places.system)));

        let mut claims = self.claims();
        claims.retain(|claim| claim.condition().is_none_or(|condition| is_wanted(&condition)));
        let screened = self.screen(&mut session, &mut claims, &candidates, &mut [])?;
        claims.extend(screened.into_iter().map(unnamed));
        self.prove_all(&mut solver, &mut claims, &mut Vec::new()).map(drop)
    }
}

fn unnamed<'a>(condition: Expr) -> InductiveClaim<'a> {
    InductiveClaim::invariant(String::new(), condition)
}

fn count_rules(claims: &[InductiveClaim<'_>]) -> usize {
    claims.iter().filter(|claim| claim.rule.is_some()).count()
}
