//! Evaluates the rules `step of E by C` on the change of a row, whose line does not name its command.
//!
//! Each cause that may explain the change is a *candidate*. It keeps such a rule if it is not `C`, or if one of its
//! inputs both leaves the row and satisfies the rule. The rule is broken if no candidate keeps it.

use super::Tracker;
use super::rules::LineKind;
use crate::follow::explain::Candidate;
use crate::follow::judge::{JudgedStep, RuleFailure, RuleSubject};
use crate::follow::standing::Doubt;
use crate::follow::symbolic::{Satisfiable, Solver, Term};
use crate::line::ObservedRow;
use selvedge_spec::interpret::Row;

impl<'a> Tracker<'a> {
    /// The candidates for the change of a known row that is not stored yet. There are none if no rule needs them.
    pub(super) fn candidates(&self, before: Option<&Row>, seen: &ObservedRow) -> Vec<Candidate<'a>> {
        let setup = self.setup;
        let is_needed = setup.judge.rules.iter().any(|rule| {
            matches!(rule.subject, RuleSubject::Step(body) if body.entity == seen.entity && body.command.is_some())
        });
        if is_needed {
            setup.explainer.candidates(self.others(), before, seen, self.window, |_| true).collect()
        } else {
            Vec::new()
        }
    }

    /// Records the rules about one command that a step breaks. `knowledge` is the world after the step.
    pub(super) fn judge_candidates(&mut self, step: JudgedStep, candidates: &[Candidate]) {
        if candidates.is_empty() {
            return;
        }
        let is_impossible = |cases: &[Term]| cases.iter().all(|case| Solver::default().solve(case) == Satisfiable::No);

        // For each candidate, the condition under which it explains the step and keeps all rules that are not broken.
        let mut keeps_all: Vec<_> = candidates.iter().map(|candidate| candidate.condition.clone()).collect();
        let mut at_stake = Vec::new();
        let judge = self.setup.judge;
        for rule in &judge.rules {
            let keeps = |candidate| judge.when_kept(self.line, &self.knowledge, rule, step, candidate);
            let kept: Vec<_> = candidates.iter().map(keeps).collect();
            if kept.iter().all(|kept| kept.is(true)) {
                continue;
            }

            let failure = RuleFailure::broken_by(rule, step);
            let cases = candidates.iter().zip(&kept).map(|(it, kept)| it.condition.clone().and(|| kept.clone()));
            if is_impossible(&cases.collect::<Vec<_>>()) {
                self.record(vec![failure], LineKind::Row);
            } else if !rule.is_hazard {
                keeps_all = keeps_all.into_iter().zip(kept).map(|(all, kept)| all.and(|| kept)).collect();
                at_stake.push(failure);
            }
        }

        if at_stake.len() > 1 && is_impossible(&keeps_all) {
            at_stake.into_iter().for_each(|failure| self.record_one(failure, Some(Doubt::OneOfSeveral)));
        }
    }
}
