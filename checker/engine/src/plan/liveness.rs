//! Checks the liveness rules within *derived* bounds, which the checker makes up from the values of random runs.
//!
//! It first searches a *joint* bound for all rules. If that is too large, each rule gets a bound with only the commands
//! that it needs, and further commands while the budget lasts. If a rule holds there, the report proposes that bound for
//! its `within`. These searches can also refute a rule, and alone find the cycles in which time passes across rows.

use super::budget::{BoundBudget, FOR_PATHS, LARGE_FOR_LIVENESS, SMALL_FOR_LIVENESS};
use super::derived::DerivedSearch;
use crate::derived_bounds::{DerivedBound, bounds_of_rule, endless_counters, joint_bounds};
use crate::evidence::Evidence;
use crate::ledger::{BoundResult, InDerivedBound, SearchAnswer, SearchGap};
use crate::limits::Stop;
use crate::report::why_unfinished;
use crate::rules::RuleId;
use crate::runs::RandomRuns;
use selvedge_report::declaration::with_rules;
use selvedge_spec::ir::{Rule, RuleBody, RuleKind};

/// The factor by which second rows are assumed to multiply the worlds. They are tried only if the budget allows that.
const WIDER_FACTOR: usize = 100;

/// A derived bound, and its search.
struct SearchedBound {
    bound: DerivedBound,
    result: BoundResult,
}

impl SearchedBound {
    /// Lists the answers for the liveness rules.
    fn answers(&self) -> impl Iterator<Item = &SearchAnswer> {
        let rules = self.bound.declaration.system.rules.iter().filter(|rule| rule.kind == RuleKind::Eventually);
        rules.filter_map(|rule| self.result.answer(rule.name.as_str()))
    }

    fn is_refuted(&self) -> bool {
        self.answers().any(SearchAnswer::has_counterexample)
    }

    fn is_finished(&self) -> bool {
        self.result.search.is_finished()
    }

    /// Counts the rules that hold in the bound, which has reached their premises.
    fn holding(&self) -> usize {
        self.answers().filter(|answer| answer.is_clear() && answer.exercised > 0).count()
    }

    /// Returns the result for a rule that is still open after the search; `None` if it has none to offer.
    fn result_of(&self, rule: &Rule) -> Option<InDerivedBound> {
        let answer = self.result.answer(rule.name.as_str())?;
        let search = &self.result.search;
        let reason = match &answer.gap {
            _ if answer.has_counterexample() => return Some(InDerivedBound::FailsAtOtherTime),
            None if answer.exercised == 0 => return Some(InDerivedBound::NoPremise),
            None => return self.bound.entries_to_declare(&self.result).map(InDerivedBound::Holds),
            Some(SearchGap::MayLackInput | SearchGap::MayLackWayBack(_)) => return Some(InDerivedBound::MayLackInput),
            Some(SearchGap::Imprecise(reason) | SearchGap::UnconfirmedRun(reason)) => reason.clone(),
            Some(SearchGap::Unfinished) => why_unfinished(&self.bound.declaration.lowered, search)?,
        };

        let has_too_many_worlds = search.stop == Some(Stop::Worlds);
        let counters = if has_too_many_worlds { endless_counters(&self.bound.declaration.system) } else { Vec::new() };
        Some(InDerivedBound::Unfinished { reason, stop: search.stop, counters })
    }
}

/// Returns true if a search has seen a run that breaks a rule, or may do so.
fn has_run_against(answer: &SearchAnswer) -> bool {
    answer.has_counterexample() || matches!(answer.gap, Some(SearchGap::MayLackInput | SearchGap::UnconfirmedRun(_)))
}

pub(super) fn search_liveness_bounds(runs: &mut RandomRuns<'_, '_>) {
    let Some(joint) = search_joint_bounds(runs) else { return };
    let system = runs.setting.declared_system;
    for (index, rule) in system.rules.iter().enumerate() {
        let Some(answer) = joint.result.answer(rule.name.as_str()) else { continue };
        if !runs.evidence.open().is_liveness(index) {
            continue;
        }

        // After a run against the rule, a bound with fewer commands must not be proposed.
        let is_final = joint.is_finished() || has_run_against(answer);
        let own = if is_final { None } else { search_own_bounds(runs, rule) };
        let searched = own.as_ref().unwrap_or(&joint);

        let result = searched.result_of(rule);
        let is_undecided = result.as_ref().is_some_and(|result| !matches!(result, InDerivedBound::Holds(_)));
        if is_undecided && system.bounds.is_empty() && runs.evidence.open().is_liveness(index) {
            runs.evidence.ledger.note(format!("The derived bound, ready to paste: `{}`", searched.bound.text()));
        }
        runs.evidence.ledger[RuleId::declared(index)].gaps_mut().derived_bound = result;
    }
}

/// Searches the bound for all rules. Returns the search with second rows in its place, if that decides as much.
fn search_joint_bounds(runs: &mut RandomRuns<'_, '_>) -> Option<SearchedBound> {
    let mut bounds = joint_bounds(runs).into_iter();
    let narrow_bound = bounds.next()?;
    let with_second_rows = bounds.next();

    // A small budget is enough, because the bounds of the single rules take over if it runs out.
    let narrow = search_for_cycles(runs.evidence, narrow_bound, SMALL_FOR_LIVENESS)?;

    let large_limit = LARGE_FOR_LIVENESS.worlds_in(&narrow.bound.declaration.lowered, narrow.bound.bound());
    let affordable = runs.setting.options.limits.worlds.unwrap_or(large_limit) / WIDER_FACTOR;
    if narrow.is_refuted() || !narrow.is_finished() || narrow.result.search.worlds > affordable as u64 {
        return Some(narrow);
    }

    // This search is expected to end within the large budget.
    let wider = with_second_rows.and_then(|bound| search_for_cycles(runs.evidence, bound, LARGE_FOR_LIVENESS));
    let is_no_worse =
        |wider: &SearchedBound| wider.is_refuted() || (wider.is_finished() && wider.holding() >= narrow.holding());
    Some(wider.filter(is_no_worse).unwrap_or(narrow))
}

/// Searches ever larger bounds for one rule, until one refutes the rule or cannot be searched to its end. Returns the
/// search that gives its result.
fn search_own_bounds<'a>(runs: &mut RandomRuns<'_, 'a>, rule: &'a Rule) -> Option<SearchedBound> {
    let RuleBody::Run(body) = &rule.body else { return None };
    let mut largest_finished: Option<SearchedBound> = None;
    for sketch in &bounds_of_rule(runs, body) {
        // The search needs no other rule, apart from the hidden one that stands for its `until`.
        let Some(mut bound) = sketch.bound(runs.setting) else { continue };
        let is_kept = |other: &Rule| other.name.text == rule.name.text || other.end_of_runs().is_some();
        bound.declaration = with_rules(&bound.declaration, &is_kept);

        // Once the rule holds in some bound, a larger one is only a further test.
        let has_held = largest_finished.as_ref().is_some_and(|it| it.holding() > 0);
        let budget = if has_held { SMALL_FOR_LIVENESS } else { LARGE_FOR_LIVENESS };
        let Some(searched) = search_for_cycles(runs.evidence, bound, budget) else { continue };

        // A larger bound can have the premise or the input that a finished one lacks.
        if searched.is_finished() && !searched.is_refuted() {
            largest_finished = Some(searched);
        } else if searched.answers().any(has_run_against) {
            return Some(searched);
        } else {
            return largest_finished.or(Some(searched));
        }
    }
    largest_finished
}

/// Searches a derived bound; `None` if it is too large. The budget is cut if the user has declared bounds too.
fn search_for_cycles(evidence: &mut Evidence<'_>, bound: DerivedBound, budget: BoundBudget) -> Option<SearchedBound> {
    let has_declared_bounds = !evidence.setting.declared_system.bounds.is_empty();
    let mut search = DerivedSearch::new(evidence);
    let options = if has_declared_bounds {
        search.options_for_paths(&bound, budget.min(FOR_PATHS))?
    } else {
        search.options(&bound, budget)
    };
    let result = search.search(&bound, &options)?;
    Some(SearchedBound { bound, result })
}
