//! Proves claims by induction over the *mixed system*, which runs the commands of both versions at once.
//!
//! A *claim* is a rule of the new version, and is *open* while it has no finding. Each invariant of a proof becomes a
//! *premise*, an assumption about the stored data. The *step*, the SQL that converts the rows, tests it if it can. One
//! about messages or the rows of *outside* systems is only printed.

use super::{MessageJudge, established_with_messages, give_up};
use crate::migrate::claim::RuleClaim;
use crate::migrate::evidence::{ClaimEvidence, Conclusion};
use crate::migrate::influence::Cone;
use crate::migrate::mixed::MixedSystem;
use crate::migrate::premises::{RowPremises, is_obstacle};
use crate::migrate::union::Union;
use selvedge_engine::__private::unbounded::{Induction, Inference, ProofTask, Proofs};
use selvedge_spec::ir::{Expr, Rule, RuleKind};

/// The part that a claim has in an induction.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ProofRole {
    /// An open safety rule that needs messages.
    Goal,
    /// Another safety rule that is open or established. It may help to prove a goal.
    Lemma,
    Unused,
}

impl ProofRole {
    fn of(claim: &RuleClaim<'_>) -> Self {
        let is_safety_rule = claim.rule().is_some_and(|rule| matches!(rule.kind, RuleKind::Always | RuleKind::Never));
        if !is_safety_rule || claim.has_within {
            return Self::Unused;
        }

        match claim.finding {
            None if claim.needs_messages() => Self::Goal,
            None | Some(Conclusion::Established(_) | Conclusion::AwaitsCheck(_)) => Self::Lemma,
            Some(Conclusion::LeftOut { .. } | Conclusion::Incomplete { .. } | Conclusion::Refuted { .. }) => {
                Self::Unused
            }
        }
    }
}

fn is_goal(claim: &RuleClaim<'_>) -> bool {
    ProofRole::of(claim) == ProofRole::Goal
}

/// The invariants that the prover tries to do without once it has a proof, so that there are fewer premises. Trying
/// takes twice as long as the proof, so it needs a reason.
#[derive(Clone, Copy)]
enum AvoidedInvariants {
    All,
    /// Only those about stored rows that the step cannot test in SQL.
    Untestable,
}

impl AvoidedInvariants {
    fn choose(union: &Union<'_>, claims: &[RuleClaim<'_>]) -> Self {
        // The user does not want the step to test a skipped rule, and any invariant may be such a rule.
        let skips_rules = !union.options.skipped_rules.is_empty();
        // A goal about outside rows needs premises about them anyway, such as "each charge at the provider has an
        // order". Without such a goal, a smaller proof may need none of these, which nothing can test.
        let has_outside_goal = claims.iter().any(|claim| is_goal(claim) && claim.is_outside());
        if skips_rules || !has_outside_goal { Self::All } else { Self::Untestable }
    }

    fn includes(self, union: &Union<'_>, invariant: &Expr) -> bool {
        match self {
            Self::All => true,
            Self::Untestable => is_obstacle(union, invariant),
        }
    }
}

impl MessageJudge<'_> {
    /// Proves some goals. Returns the proofs if an induction has run.
    ///
    /// If the induction fails on a goal or cannot run, the reason goes into the goal's `failures`. If it runs for other
    /// goals but leaves this one out, nothing is recorded.
    pub(in crate::migrate) fn prove(
        &self,
        claims: &mut [RuleClaim<'_>],
        premises: &mut RowPremises,
        inference: Inference,
    ) -> Option<Proofs> {
        if !claims.iter().any(is_goal) {
            return None;
        }
        self.engine.announce("induction with messages", claims.iter().filter(|it| is_goal(it)).map(RuleClaim::name));

        let (rules, proofs) = match self.induction(claims, inference) {
            Ok(results) => results,
            Err(reason) => {
                claims.iter_mut().filter(|claim| is_goal(claim)).for_each(|claim| give_up(claim, &reason));
                return None;
            }
        };
        for claim in claims {
            record_induction(claim, &rules, &proofs);
        }

        let union = self.with_outside;
        premises.add_proof(union, &proofs);
        // These invariants read messages or outside rows, as "each charge at the provider has an order" does. The
        // database has neither, so they cannot be tested.
        proofs.beyond_service.iter().for_each(|invariant| premises.assume(format!("`{invariant}`")));
        Some(proofs)
    }

    /// Runs one induction over the goals and the lemmas. Returns its rules, and the proofs with a result for each.
    fn induction(&self, claims: &[RuleClaim<'_>], inference: Inference) -> Result<(Vec<Rule>, Proofs), String> {
        let union = self.with_outside;
        let mixed = MixedSystem::new(union)?;
        let used = claims.iter().filter(|claim| ProofRole::of(claim) != ProofRole::Unused).filter_map(RuleClaim::rule);
        // `goals` leaves out a rule that reads a field which the step fills, or an input which the old command lacks. A
        // proof in the mixed system would not establish such a rule.
        let rules: Vec<_> = used.filter_map(|rule| mixed.goals(rule)).flatten().collect();
        let is_rule_of_goal = |rule: &Rule| claims.iter().any(|claim| is_goal(claim) && claim.name() == rule.name.text);
        if !rules.iter().any(is_rule_of_goal) {
            return Err("it reads a field that the step fills, or an input that the old command lacks".to_owned());
        }

        let avoided = AvoidedInvariants::choose(union, claims);
        let task = ProofTask {
            inference,
            is_goal: &is_rule_of_goal,
            is_costly: &|invariant| avoided.includes(union, invariant),
            // The mixed system does not model the filling of new fields, which could make such an invariant false.
            is_forbidden: &|invariant| mixed.reads_filled_field(&Cone::of_condition(union, invariant)),
        };
        let proofs = self.engine.prove_with_messages(mixed.for_induction(rules.clone())?, task)?;
        Ok((rules, proofs))
    }
}

/// Records in a claim what an induction over these rules has shown about it, if anything.
fn record_induction(claim: &mut RuleClaim<'_>, rules: &[Rule], proofs: &Proofs) {
    let Some(result) = result_for(claim.name(), rules, proofs) else { return };

    // A proved lemma keeps its finding. It is only marked, which can spare it a later check.
    claim.is_inductive |= *result == Induction::Proved;
    if !is_goal(claim) {
        return;
    }

    // The verdict mentions the messages only if the proof assumes something about them or about outside rows.
    let evidence = ClaimEvidence::of_induction(result);
    claim.finding = if proofs.beyond_service.is_empty() {
        evidence.map(Conclusion::Established)
    } else {
        evidence.map(established_with_messages)
    };
    if let Induction::Failed { reason, .. } = result
        && !reason.is_empty()
    {
        claim.failures.mixed = Some(format!("with the commands of both versions at once, {reason}"));
    }
}

/// The result for the rule with a name; `None` if the induction has left it out. A rule about one command has copies
/// with its name for the old command. It needs a proof of each, so the first failure counts.
fn result_for<'p>(name: &str, rules: &[Rule], proofs: &'p Proofs) -> Option<&'p Induction> {
    let named = rules.iter().zip(&proofs.rules).filter(|(rule, _)| rule.name.text == name);
    let results: Vec<_> = named.map(|(_, result)| result).collect();
    let first_failure = results.iter().find(|result| ***result != Induction::Proved);
    first_failure.or(results.first()).copied()
}
