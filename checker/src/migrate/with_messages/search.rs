//! Establishes claims within their bounds, by a search of the *mixed system*, which runs the commands of both versions
//! at once.
//!
//! A *claim* is a rule of the new version. Not all runs of that system are real, so a violation only leaves a claim
//! *open*, which means without a finding.

use super::{MessageJudge, established_with_messages, give_up};
use crate::migrate::bound_results::BoundResult;
use crate::migrate::bounds::BoundChoice;
use crate::migrate::claim::RuleClaim;
use crate::migrate::evidence::ClaimEvidence;
use crate::migrate::influence::Cone;
use crate::migrate::mixed::MixedSystem;
use crate::migrate::premises::RowPremises;
use selvedge_spec::ir::{Rule, RuleBody};

/// The assumption about the stored data on which a search rests. Tests of the stored rows alone would not show that
/// they fit the rest.
const SEARCH_PREMISE: &str =
    "that the commands of the two versions can produce the stored rows, the messages and the outside rows together";

impl MessageJudge<'_> {
    /// Searches the bounds of the open claims that need messages, and establishes those that are limited to them. If it
    /// establishes any, it adds [`SEARCH_PREMISE`] to `premises`, the assumptions about the stored data.
    pub(in crate::migrate) fn search_bounds(&self, claims: &mut [RuleClaim<'_>], premises: &mut RowPremises) {
        let new = self.with_outside.new;
        let mut goals: Vec<_> = claims.iter_mut().filter(|claim| is_goal(claim)).collect();
        if new.bounds.is_empty() {
            let reason = MixedSystem::new(self.with_outside).err();
            let reason = reason.as_deref().unwrap_or("the new version has no bound; `selvedge check` prints one");
            goals.iter_mut().for_each(|claim| give_up(claim, reason));
        }

        for bound in 0..new.bounds.len() {
            let mut open: Vec<_> =
                goals.iter_mut().filter(|it| it.bounds.contains(&bound)).map(|it| &mut **it).collect();
            if !open.is_empty()
                && let Err(reason) = self.search(bound, &mut open)
            {
                open.iter_mut().for_each(|claim| give_up(claim, &reason));
            }
        }

        for claim in goals {
            if let Some(evidence) = ClaimEvidence::of_searches(&claim.searches, &claim.limits, new) {
                claim.finding = Some(established_with_messages(evidence));
                premises.assume(SEARCH_PREMISE.to_owned());
            }
        }
    }

    /// Searches the declared bound at an index. Fails with the reason if the search cannot run.
    fn search(&self, bound: usize, claims: &mut [&mut RuleClaim<'_>]) -> Result<(), String> {
        let mixed = MixedSystem::new(self.with_outside)?;
        let choice = BoundChoice::Declared(bound);
        let within = choice.describe(self.with_outside.new);

        // The searched system has only one bound, so its rules have no `within`.
        let rules = claims.iter().filter_map(|claim| claim.rule());
        let rules: Vec<_> = rules.map(|rule| Rule { within: Vec::new(), ..rule.clone() }).collect();
        let mut cone = Cone::new(self.with_outside);
        rules.iter().for_each(|rule| cone.add_rule(rule));

        self.engine.announce(&within, claims.iter().map(|claim| claim.name()));
        let system = mixed.for_search(rules, bound, &cone.closed())?;
        let report = self.engine.check(&self.engine.declaration(system), None)?;
        for claim in claims {
            let result = if claim.violation(&report).is_some() {
                BoundResult::Incomplete(format!(
                    "it fails within {within} if both versions go on running, with any delays"
                ))
            } else {
                BoundResult::of(&report, claim.name(), &within)
            };
            claim.searches.record(choice, result);
        }
        Ok(())
    }
}

/// Returns true for an open claim that this search can establish, or could if the user named its bound. A rule of
/// safety is not worth that: it should get a proof.
fn is_goal(claim: &RuleClaim<'_>) -> bool {
    let is_worth_search = claim.is_liveness() || !claim.limits.is_empty();
    claim.is_open() && claim.needs_messages() && is_worth_search && claim.rule().is_some_and(suits_mixed_system)
}

/// Returns true if the mixed system can speak for a rule. That system does not know when the rows are converted, so the
/// rule must say the same from every point of a run on.
fn suits_mixed_system(rule: &Rule) -> bool {
    match &rule.body {
        RuleBody::World(_) => true,
        // Only the form `P leads to Q`, with a single `leads to`.
        RuleBody::Run(run) => run.premise.is_some() && run.nested.is_empty(),
        // A rule about single commands (`Step`) would not see the old commands.
        RuleBody::Step(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => false,
    }
}
