//! Establishes claims within their bounds, by a search of the *mixed system*, which runs the commands of both versions
//! at once.
//!
//! A *claim* is a rule of the new version. Not all runs of that system are real, so a violation only leaves a claim
//! *open*, which means without a finding.

use super::{MessageJudge, established_with_messages, give_up};
use crate::migrate::bounds::BoundChoice;
use crate::migrate::claim::RuleClaim;
use crate::migrate::evidence::ClaimEvidence;
use crate::migrate::influence::Cone;
use crate::migrate::mixed::MixedSystem;
use crate::migrate::premises::RowPremises;
use selvedge_engine::report::Report;
use selvedge_engine::verdict::Verdict;
use selvedge_spec::ir::{Rule, RuleBody};
use std::collections::BTreeMap;

/// The assumption about the stored data on which a search rests. Tests of the stored rows alone would not show that
/// they fit the rest.
const SEARCH_PREMISE: &str =
    "that the commands of the two versions can produce the stored rows, the messages and the outside rows together";

/// An open claim that a search of the mixed system can establish.
struct SearchGoal<'c, 'a> {
    claim: &'c mut RuleClaim<'a>,
    /// Its rule without `within`, because the searched system has only one bound.
    rule: Rule,
}

impl MessageJudge<'_> {
    /// Establishes some open claims within their bounds, and gives the others a reason. If it establishes any, it adds
    /// [`SEARCH_PREMISE`] to `premises`, the assumptions about the stored data.
    pub(in crate::migrate) fn search_bounds(&self, claims: &mut [RuleClaim<'_>], premises: &mut RowPremises) {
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

/// Selects a claim that a search of the mixed system can establish.
fn search_goal<'c, 'a>(claim: &'c mut RuleClaim<'a>) -> Option<SearchGoal<'c, 'a>> {
    let rule = claim.rule()?;
    if suits_mixed_system(rule) && claim.needs_messages() && claim.is_open() {
        Some(SearchGoal { claim, rule: Rule { within: Vec::new(), ..rule.clone() } })
    } else {
        None
    }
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

fn rules_of(open: &[SearchGoal<'_, '_>]) -> Vec<Rule> {
    open.iter().map(|goal| goal.rule.clone()).collect()
}
