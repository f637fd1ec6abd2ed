//! Judges the rules that need messages or outside systems, in the [mixed system](super::mixed).
//!
//! For example, "each charge at the provider has an order" must survive a migration, although an old command may have
//! sent the message that leads to a charge. Such a rule of the new version is a *claim*. The provider is an *outside*
//! system: the declaration describes its rows, but the database does not have them.
//!
//! The mixed system runs the commands of both versions at once. Not all its runs are real, so a violation there only
//! leaves a claim *open*, which means without a finding. The *step* is the SQL that converts the stored rows.
//!
//! A *premise* is an assumption about the stored data. Each invariant of a proof becomes one: the step tests it if it
//! can, and one about messages or outside rows is only printed.

use super::bounds::BoundChoice;
use super::claim::RuleClaim;
use super::engine::MigrationEngine;
use super::evidence::{ClaimEvidence, Conclusion};
use super::influence::Cone;
use super::mixed::MixedSystem;
use super::premises::{RowPremises, is_obstacle};
use super::union::Union;
use selvedge_engine::report::Report;
use selvedge_engine::unbounded::Induction;
use selvedge_engine::unbounded::internal::{Inference, ProofTask, Proofs};
use selvedge_engine::verdict::Verdict;
use selvedge_spec::ir::{Expr, Rule, RuleBody, RuleKind};
use std::collections::BTreeMap;

/// The premise of a search. Tests of the stored rows alone would not show that they fit the rest.
const SEARCH_PREMISE: &str =
    "that the commands of the two versions can produce the stored rows, the messages and the outside rows together";

/// An open claim that a search of the mixed system can establish.
struct SearchGoal<'c, 'a> {
    claim: &'c mut RuleClaim<'a>,
    /// Its rule without `within`, because the searched system has only one bound.
    rule: Rule,
}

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
        match claim.finding {
            _ if !is_safety_rule || claim.has_within() => Self::Unused,
            None if claim.needs_messages() => Self::Goal,
            None | Some(Conclusion::Established(_)) => Self::Lemma,
            Some(_) => Self::Unused,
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

/// The methods that work on the mixed system. Each adds to `premises` what its findings assume of the stored data.
pub(super) struct MessageJudge<'j> {
    pub(super) engine: &'j MigrationEngine<'j>,
    /// The union of both versions with their outside items.
    pub(super) with_outside: &'j Union<'j>,
}

impl MessageJudge<'_> {
    /// Proves some goals. Returns the proofs if an induction has run.
    ///
    /// A goal gets a reason if the induction fails on it or cannot run. It gets none if it alone is left out of the
    /// induction.
    pub(super) fn prove(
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

        premises.add_proof(self.with_outside, &proofs);
        // These invariants read messages or outside rows, as "each charge at the provider has an order" does. The
        // database has neither, so they cannot be tested.
        proofs.beyond_service.iter().for_each(|invariant| premises.assume(format!("`{invariant}`")));
        Some(proofs)
    }

    /// Runs one induction over the goals and the lemmas. Returns its rules, and the proofs with a result for each.
    fn induction(&self, claims: &[RuleClaim<'_>], inference: Inference) -> Result<(Vec<Rule>, Proofs), String> {
        let mixed = MixedSystem::new(self.with_outside)?;
        let used = claims.iter().filter(|claim| ProofRole::of(claim) != ProofRole::Unused).filter_map(RuleClaim::rule);
        // `goals` leaves out a rule that reads a field which the step fills, or an input which the old command lacks. A
        // proof in the mixed system would not establish such a rule.
        let rules: Vec<_> = used.filter_map(|rule| mixed.goals(rule)).flatten().collect();
        let is_rule_of_goal = |rule: &Rule| claims.iter().any(|claim| is_goal(claim) && claim.name() == rule.name.text);
        if !rules.iter().any(is_rule_of_goal) {
            return Err("it reads a field that the step fills, or an input that the old command lacks".to_owned());
        }

        let avoided = AvoidedInvariants::choose(self.with_outside, claims);
        let task = ProofTask {
            inference,
            is_goal: &is_rule_of_goal,
            is_costly: &|invariant| avoided.includes(self.with_outside, invariant),
            // The mixed system does not model the filling of new fields, which could make such an invariant false.
            is_forbidden: &|invariant| mixed.reads_filled_field(&Cone::of_condition(self.with_outside, invariant)),
        };
        let proofs = self.engine.prove_with_messages(mixed.for_induction(rules.clone())?, task)?;
        Ok((rules, proofs))
    }

    /// Establishes some open claims within their bounds, and gives the others a reason.
    pub(super) fn search_bounds(&self, claims: &mut [RuleClaim<'_>], premises: &mut RowPremises) {
        let user_names_bound = self.engine.options.bound.is_some();
        let mut by_bound: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for goal in claims.iter_mut().filter_map(search_goal) {
            // A bound establishes a safety rule only if the user asks for that, by `within` or `--bound`.
            if !goal.claim.is_unbounded_safety() || user_names_bound {
                by_bound.entry(goal.claim.bound).or_default().push(goal);
            }
        }

        for (bound_index, mut open) in by_bound {
            if let Err(reason) = self.search(bound_index, &mut open) {
                open.iter_mut().for_each(|goal| give_up(goal.claim, &reason));
            } else if open.iter().any(|goal| goal.claim.finding.is_some()) {
                premises.assume(SEARCH_PREMISE.to_owned());
            }
        }
    }

    /// Searches the declared bound at an index. Fails with the reason if the search cannot run.
    fn search(&self, bound_index: Option<usize>, open: &mut [SearchGoal<'_, '_>]) -> Result<(), String> {
        let mixed = MixedSystem::new(self.with_outside)?;
        let bound_index = bound_index.ok_or("the new version has no bound; `selvedge check` prints one")?;
        let choice = BoundChoice::Declared(bound_index);
        let within = choice.describe(self.with_outside.new);
        let mut cone = Cone::new(self.with_outside);
        open.iter().for_each(|goal| cone.add_rule(&goal.rule));
        let cone = cone.closed();

        self.engine.announce(&within, open.iter().map(|goal| goal.claim.name()));
        let system = mixed.for_search(rules_of(open), bound_index, &cone)?;
        let report = self.engine.check(&self.engine.declaration(system), None)?;
        for SearchGoal { claim, .. } in open.iter_mut() {
            if let Some(reason) = self.failure_of_search(claim, &report, choice) {
                claim.failures.mixed = Some(reason);
            } else {
                let evidence = ClaimEvidence::of_search(&report, claim.name(), choice, self.with_outside.new);
                claim.finding = evidence.map(established_with_messages);
            }
        }
        Ok(())
    }

    /// The reason why a search does not establish a claim, or `None` if it does.
    fn failure_of_search(&self, claim: &RuleClaim<'_>, report: &Report, choice: BoundChoice) -> Option<String> {
        let within = choice.describe(self.with_outside.new);
        let verdict = report.rules.iter().find(|rule| rule.name == claim.name()).map(|rule| rule.verdict);
        match (verdict, &report.incomplete) {
            // The claim holds in a complete search. That suffices unless the bound leaves out a command.
            (Some(Verdict::Holds), None) => claim.gap_in_bound(self.with_outside, choice),
            (Some(Verdict::Violated), _) => {
                Some(format!("it fails within {within} if both versions go on running, with any delays"))
            }
            (_, Some(reason)) => Some(format!("the search within {within} is incomplete: {reason}")),
            // In this message, "premise" means the `P` of a rule `P implies Q`.
            (Some(Verdict::Vacuous), None) => Some(format!("its premise never holds within {within}")),
            (Some(Verdict::Incomplete) | None, None) => Some(format!("the search within {within} does not decide it")),
        }
    }
}

/// Records in a claim what an induction over these rules has shown about it, if anything.
fn record_induction(claim: &mut RuleClaim<'_>, rules: &[Rule], proofs: &Proofs) {
    // A rule can have copies for old commands, and needs a proof of each. `false` sorts first, so a failure wins.
    let results = rules.iter().zip(&proofs.rules).filter(|(rule, _)| rule.name.text == claim.name());
    let Some((_, result)) = results.min_by_key(|(_, result)| **result == Induction::Proved) else { return };

    claim.is_inductive |= *result == Induction::Proved;
    if !is_goal(claim) {
        return;
    }

    // The verdict mentions the messages only if the proof assumes something about them or about outside rows.
    let conclusion = if proofs.beyond_service.is_empty() { Conclusion::Established } else { established_with_messages };
    claim.finding = ClaimEvidence::of_induction(result).map(conclusion);
    if let Induction::Failed { reason, .. } = result
        && !reason.is_empty()
    {
        claim.failures.mixed = Some(format!("with the commands of both versions at once, {reason}"));
    }
}

/// Selects a claim that a search of the mixed system can establish.
fn search_goal<'c, 'a>(claim: &'c mut RuleClaim<'a>) -> Option<SearchGoal<'c, 'a>> {
    let rule = claim.rule()?;

    // The system does not know when the rows are converted, so the rule must hold from every point of a run on. A rule
    // about single commands (`RuleBody::Step`) would not see the old commands.
    let is_suitable = match &rule.body {
        RuleBody::World(_) => true,
        RuleBody::Run(run) => run.premise.is_some() && run.nested.is_empty(),
        RuleBody::Step(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => false,
    };
    if is_suitable && claim.needs_messages() && claim.is_open() {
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
    claim.failures.mixed = Some(format!("its messages are not followed across this migration: {reason}"));
}
