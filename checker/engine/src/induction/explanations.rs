//! Records in the evidence why the induction fails for each open rule, and for each lemma of the proof file.
//!
//! The best explanation is a step that breaks the rule, with the world in which it does so. If the solver is not
//! available, the explanation is the plain reason of the failure, such as "Z3 could not prove that `Ship.shipped` keeps
//! the rule".

use super::Prover;
use super::claims::InductiveClaim;
use super::session::SmtSession;
use super::stages::InductionState;
use crate::rules::RuleId;

/// The integers in the world and the input of a step at which the induction fails for a rule.
pub(super) struct FailingNumbers {
    pub(super) rule: usize,
    pub(super) numbers: Vec<i128>,
}

/// A statement of the user whose failure gets an explanation.
#[derive(Clone, Copy)]
enum Explained {
    /// The rule with this index.
    Rule(usize),
    /// The lemma with this index among the invariants of the proof file.
    Lemma(usize),
}

impl<'a> Prover<'_, 'a> {
    /// Records why each rule and lemma that is still unproved fails. Returns these rules, with the integers of their steps.
    pub(super) fn explain_failures(&mut self, state: &InductionState<'a>) -> Vec<FailingNumbers> {
        let failures: Vec<_> =
            state.failures.iter().filter_map(|failure| Some((failure, self.to_explain(&failure.claim)?))).collect();
        if failures.is_empty() {
            return Vec::new();
        }

        let claims = self.unbroken_claims(state);
        // The budget begins at 0, because `counterexample` renews it for each failure. Without a session, each failure
        // gets its plain reason below.
        let mut session = SmtSession::start(self.setting.options, self.setting.started, 0);
        let mut numbers = Vec::new();
        for (failure, explained) in failures {
            let shown = match &mut session {
                Ok(session) => self.counterexample(session, failure, &claims),
                Err(error) => Err(error.clone()),
            };
            let shown = match shown {
                Ok(shown) => shown,
                Err(error) => {
                    // If the solver has ended before, a note says so already.
                    if !self.state.has_ended {
                        self.evidence.note(format!("The search for a failing step ended early: {error}."));
                    }
                    // An explanation from an earlier call stays.
                    self.explanation_of(explained).get_or_insert_with(|| failure.reason.clone());
                    continue;
                }
            };

            *self.explanation_of(explained) = Some(shown.text);
            if let Explained::Rule(rule) = explained {
                self.evidence.rules[RuleId::declared(rule).0].fails_with_mixed_tenants = shown.mixes_tenants;
                numbers.push(FailingNumbers { rule, numbers: shown.numbers });
            }
        }
        numbers
    }

    /// Returns the rule or lemma that a failed claim stands for; `None` if the failure needs no explanation.
    fn to_explain(&self, claim: &InductiveClaim<'_>) -> Option<Explained> {
        let Some(rule) = claim.rule() else { return self.evidence.kept.lemma(&claim.name).map(Explained::Lemma) };

        // A caller without a report, such as a migration, wants the integers even for a rule that a run has broken.
        let is_wanted = !self.evidence.is_part_of_check || self.evidence.is_open(rule);
        if is_wanted { Some(Explained::Rule(rule)) } else { None }
    }

    fn explanation_of(&mut self, explained: Explained) -> &mut Option<String> {
        match explained {
            Explained::Rule(rule) => &mut self.evidence.rules[RuleId::declared(rule).0].failed_induction,
            Explained::Lemma(lemma) => &mut self.evidence.kept.invariants[lemma].obstacle,
        }
    }
}
