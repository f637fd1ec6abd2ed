//! Judges the rules that need messages or outside systems, in the [mixed system](super::mixed).
//!
//! That system runs the commands of both versions at once. Not all its runs are real, so a violation there only leaves
//! a claim *open*, which means without a finding.

use super::bounds::BoundChoice;
use super::claim::{ClaimSubject, RuleClaim};
use super::engine::MigrationEngine;
use super::evidence::{ClaimEvidence, Conclusion};
use super::influence::Cone;
use super::mixed::MixedSystem;
use super::premises::{RowPremises, is_obstacle};
use super::union::Union;
use selvedge_engine::unbounded::Induction;
use selvedge_engine::unbounded::internal::{Inference, ProofTask, Proofs};
use selvedge_engine::verdict::Verdict;
use selvedge_spec::ir::{Rule, RuleBody, RuleKind};
use std::collections::BTreeMap;

/// What a search assumes. Tests of the stored rows alone would not show that they fit the rest.
const SEARCH_PREMISE: &str =
    "that the commands of the two versions can produce the stored rows, the messages and the outside rows together";

/// An open claim that a search of the mixed system can establish.
struct SearchGoal<'c, 'a> {
    claim: &'c mut RuleClaim<'a>,
    /// Its rule without `within`, because the searched system has only one bound.
    rule: Rule,
}

pub(super) struct MessageJudge<'j> {
    pub(super) engine: &'j MigrationEngine<'j>,
    /// The union of both versions with their outside items.
    pub(super) with_outside: &'j Union<'j>,
    pub(super) premises: &'j mut RowPremises,
    /// A result of `prove`: true once it has proved the built-in rule `timers_advance` for the new timers.
    pub(super) timers_advance: bool,
}

impl MessageJudge<'_> {
    /// Proves some open safety rules, and gives the others a reason.
    pub(super) fn prove(&mut self, claims: &mut [RuleClaim<'_>], inference: Inference) {
        if !claims.iter().any(is_goal) {
            return;
        }
        self.engine.announce("induction with messages", claims.iter().filter(|it| is_goal(it)).map(RuleClaim::name));

        if let Err(reason) = self.induction(claims, inference) {
            claims.iter_mut().filter(|claim| is_goal(claim)).for_each(|claim| give_up(claim, &reason));
        }
    }

    /// Establishes some open claims within their bounds, and gives the others a reason.
    pub(super) fn search_bounds(&mut self, claims: &mut [RuleClaim<'_>]) {
        let mut bounded: Vec<_> = claims.iter_mut().filter_map(search_goal).collect();
        // A bound establishes a safety rule only if the user asks for that, by `within` or `--bound`.
        // `claims_safety` is false for a rule with `within`, so such a rule always stays.
        bounded.retain(|goal| !goal.claim.claims_safety() || self.engine.options.bound.is_some());

        let mut by_bound: BTreeMap<_, Vec<_>> = BTreeMap::new();
        bounded.into_iter().for_each(|goal| by_bound.entry(goal.claim.bound).or_default().push(goal));
        for (bound, mut open) in by_bound {
            if let Err(reason) = self.search(bound, &mut open) {
                open.iter_mut().for_each(|goal| give_up(goal.claim, &reason));
            }
        }
    }

    /// Tries all safety rules. Those that are no goals serve as lemmas.
    fn induction(&mut self, claims: &mut [RuleClaim<'_>], inference: Inference) -> Result<(), String> {
        let mixed = MixedSystem::new(self.with_outside)?;
        let rules: Vec<_> =
            claims.iter().filter_map(safety_rule).filter_map(|rule| mixed.goals(rule)).flatten().collect();
        let is_wanted = |rule: &Rule| claims.iter().any(|claim| is_goal(claim) && claim.name() == rule.name.text);
        if !rules.iter().any(is_wanted) {
            return Err("it reads a field that the step fills, or an input that the old command lacks".to_owned());
        }

        // Each invariant of a proof becomes a premise about the stored data. The prover tries to do without the costly
        // ones, which takes twice as long as the proof. So an invariant counts as costly only in three cases.
        // 1. The user skips rules. Any invariant may be one of those rules.
        let skips_rules = !self.with_outside.options.skipped_rules.is_empty();
        // 2. No goal is about outside rows. A smaller proof may then need no premise about such rows at all.
        let has_outside_goal = claims.iter().any(|claim| is_goal(claim) && claim.is_outside);
        let are_all_costly = skips_rules || !has_outside_goal;
        let task = ProofTask {
            inference,
            is_goal: &is_wanted,
            // 3. The invariant is an obstacle: it is about stored rows, but no SQL can test it.
            is_costly: &|invariant| are_all_costly || is_obstacle(self.with_outside, invariant),
            is_forbidden: &|invariant| mixed.reads_filled_field(&Cone::of_condition(self.with_outside, invariant)),
        };
        let proofs = self.engine.prove_with_messages(mixed.for_induction(rules.clone())?, task)?;

        for claim in claims {
            // A rule can have copies for old commands, and needs a proof of each. `false` sorts first, so a failure
            // wins.
            let results = rules.iter().zip(&proofs.rules).filter(|(rule, _)| rule.name.text == claim.name());
            if let Some((_, weakest)) = results.min_by_key(|(_, result)| **result == Induction::Proved) {
                record(claim, weakest, &proofs);
            }
        }
        self.timers_advance |= proofs.timers_advance;
        self.premises.add_proof(self.with_outside, &proofs);
        proofs.beyond_service.iter().for_each(|invariant| self.premises.assume(format!("`{invariant}`")));
        Ok(())
    }

    fn search(&mut self, bound: Option<usize>, open: &mut [SearchGoal<'_, '_>]) -> Result<(), String> {
        let mixed = MixedSystem::new(self.with_outside)?;
        let bound = bound.ok_or("the new version has no bound; `selvedge check` prints one")?;
        let choice = BoundChoice::Declared(bound);
        let within = choice.describe(self.with_outside.new);
        let mut cone = Cone::new(self.with_outside);
        open.iter().for_each(|goal| cone.add_rule(&goal.rule));
        cone.close();

        self.engine.announce(&within, open.iter().map(|goal| goal.claim.name()));
        let system = mixed.for_search(rules_of(open), bound, &cone)?;
        let report = self.engine.check(&self.engine.declaration(system), None)?;
        for SearchGoal { claim, .. } in open.iter_mut() {
            let verdict = report.rules.iter().find(|rule| rule.name == claim.name()).map(|rule| rule.verdict);
            let failure = match (verdict, &report.incomplete) {
                (Some(Verdict::Holds), None)
                    if let Some(reason) = claim.gap_in_bound(self.engine, self.with_outside, choice) =>
                {
                    reason
                }
                // The only success: the claim gets a finding instead of a failure.
                (Some(Verdict::Holds), None) => {
                    claim.finding = ClaimEvidence::of_search(&report, claim.name(), choice, self.with_outside.new)
                        .map(established_with_messages);
                    continue;
                }
                (Some(Verdict::Violated), _) => {
                    format!("it fails within {within} if both versions go on running, with any delays")
                }
                (_, Some(reason)) => format!("the search within {within} is incomplete: {reason}"),
                // This premise is the rule's own condition, not an assumption about the stored data.
                (Some(Verdict::Vacuous), None) => format!("its premise never holds within {within}"),
                (Some(Verdict::Incomplete) | None, None) => format!("the search within {within} does not decide it"),
            };
            claim.mixed_failure = Some(failure);
        }

        if open.iter().any(|goal| goal.claim.finding.is_some()) {
            self.premises.assume(SEARCH_PREMISE.to_owned());
        }
        Ok(())
    }
}

/// Returns the rule of a claim that an induction may prove, as a goal or a lemma.
fn safety_rule<'a>(claim: &RuleClaim<'a>) -> Option<&'a Rule> {
    let ClaimSubject::Rule(rule) = claim.subject else { return None };
    let is_suitable = matches!(rule.kind, RuleKind::Always | RuleKind::Never) && !claim.has_within();
    (is_suitable && matches!(claim.finding, None | Some(Conclusion::Established(_)))).then_some(rule)
}

fn is_goal(claim: &RuleClaim<'_>) -> bool {
    claim.finding.is_none() && claim.needs_messages() && safety_rule(claim).is_some()
}

/// Records the result of an induction for a claim, which was a goal or a lemma.
fn record(claim: &mut RuleClaim<'_>, result: &Induction, proofs: &Proofs) {
    claim.is_inductive |= *result == Induction::Proved;
    if !is_goal(claim) {
        return;
    }

    let conclusion = if proofs.beyond_service.is_empty() { Conclusion::Established } else { established_with_messages };
    claim.finding = ClaimEvidence::of_induction(result).map(conclusion);
    if let Induction::Failed { reason, .. } = result
        && !reason.is_empty()
    {
        claim.mixed_failure = Some(format!("with the commands of both versions at once, {reason}"));
    }
}

/// Selects a claim that a search of the mixed system can establish.
fn search_goal<'c, 'a>(claim: &'c mut RuleClaim<'a>) -> Option<SearchGoal<'c, 'a>> {
    let ClaimSubject::Rule(rule) = claim.subject else { return None };

    // The system does not know when the rows are converted, so the rule must hold from every point of a run on. A rule
    // about single commands (`RuleBody::Step`) would not see the old commands.
    let is_suitable = match &rule.body {
        RuleBody::World(_) => true,
        RuleBody::Run(run) => run.premise.is_some() && run.nested.is_empty(),
        RuleBody::Step(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => false,
    };
    if is_suitable && claim.needs_messages() && claim.finding.is_none() {
        Some(SearchGoal { claim, rule: Rule { within: Vec::new(), ..rule.clone() } })
    } else {
        None
    }
}

fn rules_of(open: &[SearchGoal<'_, '_>]) -> Vec<Rule> {
    open.iter().map(|goal| goal.rule.clone()).collect()
}

fn established_with_messages(evidence: ClaimEvidence) -> Conclusion {
    Conclusion::Established(evidence.with_messages())
}

fn give_up(claim: &mut RuleClaim<'_>, reason: &str) {
    claim.mixed_failure = Some(format!("its messages are not followed across this migration: {reason}"));
}
