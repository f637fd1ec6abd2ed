//! Checks the liveness rules within *derived* bounds, which the checker makes up from the values of random runs.
//!
//! It first searches a *joint* bound for all rules. If that is too large, each rule gets a bound with only the commands
//! that it needs, which grows while the budget lasts. Either kind is also tried with a second row, which can starve the
//! first. If the user has declared bounds, these searches only add counterexamples.

use super::budget::{BoundBudget, FOR_PATHS, LARGE_FOR_LIVENESS, SMALL_FOR_LIVENESS};
use super::derived::{MAY_LACK_INPUT, limited_engine};
use super::run::PlanRun;
use crate::derived_bounds::{
    BoundSketch, DerivedBound, RuleBounds, bounds_of_rule, endless_counters, joint_bounds, take_paths,
};
use crate::evidence::Evidence;
use crate::limits::Stop;
use crate::report::internal::with_rules;
use crate::report::{Report, RuleReport};
use crate::rules::Kind;
use crate::runs::RandomRuns;
use crate::verdict::Verdict;
use crate::zones::ENDLESS_RUN;
use selvedge_spec::ir::{Rule, RuleBody};

/// The factor by which second rows are assumed to multiply the worlds. They are tried only if the budget allows that.
const WIDER_FACTOR: usize = 100;

/// The words before the counters in the reason for an undecided rule.
pub(super) const KEPT_GROWING: &str = ", since the fair commands keep changing ";

/// A derived bound, and the report on it.
struct SearchedBound {
    bound: DerivedBound,
    report: Report,
}

/// The way in which the search of a bound for one rule has ended.
enum Ending {
    /// The search has found a counterexample.
    Refuted,
    /// The search has visited the whole bound without a counterexample. The rule need not hold there: the bound may lack
    /// its premise, or an input that a fair command needs. A larger bound can have these.
    Exhausted,
    /// The search is incomplete, and has seen a run that may break the rule.
    CutWithDoubt,
    /// The search is incomplete, and has seen nothing against the rule.
    Cut,
}

impl SearchedBound {
    fn results(&self) -> impl Iterator<Item = &RuleReport> {
        self.report.rules.iter().filter(|rule| rule.kind == Kind::Eventually)
    }

    fn count(&self, verdict: Verdict) -> usize {
        self.results().filter(|rule| rule.verdict == verdict).count()
    }

    fn is_complete(&self) -> bool {
        self.report.incomplete.is_none()
    }

    fn ending(&self) -> Ending {
        if self.count(Verdict::Violated) > 0 {
            Ending::Refuted
        } else if self.is_complete() {
            Ending::Exhausted
        } else if self.results().any(is_in_doubt) {
            Ending::CutWithDoubt
        } else {
            Ending::Cut
        }
    }

    /// Adds to the result of a rule the values for which it has held, or the counters that have kept it undecided.
    fn explained(&self, rule: &RuleReport) -> RuleReport {
        let counters = endless_counters(self.bound.declaration.system.as_declared());
        let detail = match rule.verdict {
            Verdict::Holds => format!("checked only for `{}`", self.bound.entries),
            Verdict::Incomplete if rule.detail.contains(Stop::Worlds.reason()) && !counters.is_empty() => {
                format!("{}{KEPT_GROWING}{}", rule.detail, counters.join(" or "))
            }
            _ => return rule.clone(),
        };
        RuleReport { detail, ..rule.clone() }
    }

    /// Describes the bound after a title.
    fn note(&self, title: &str) -> String {
        match &self.bound.clients_stop {
            None => format!("{title}, ready to paste: {}", self.bound.text),
            Some(end) => format!("{title}, whose clients stop once `{end}`: {}", self.bound.text),
        }
    }
}

/// Returns true if a search has seen a run that may break a rule, but could not confirm it. A result has its cause only
/// as text, and there are two such causes.
fn is_in_doubt(rule: &RuleReport) -> bool {
    // The run is fair within the derived bound, but a fair command might end it with an input that the bound lacks.
    let may_be_unfair = rule.detail == MAY_LACK_INPUT;
    // The search over ranges of instants allows the run, but no execution with real instants was found.
    let may_be_unreal = rule.detail.contains(ENDLESS_RUN);
    may_be_unfair || may_be_unreal
}

impl PlanRun<'_> {
    pub(super) fn check_liveness_in_derived_bounds(&self, runs: &mut RandomRuns<'_, '_>) {
        let Some(joint) = self.search_joint_bounds(runs) else { return };
        let mut report = joint.report.clone();
        let mut notes_on_own_bounds = Vec::new();

        for (index, rule) in runs.setting.declared_system.rules.iter().enumerate() {
            let Some(result) = report.rules.iter_mut().find(|it| it.name == rule.name.text) else { continue };
            if !runs.evidence.is_open_liveness(index) {
                continue;
            }

            // After a run that breaks the rule or may do so, a bound with fewer commands must not make it pass.
            let is_final = joint.is_complete() || result.verdict == Verdict::Violated || is_in_doubt(result);
            *result = joint.explained(result);
            if !is_final
                && let Some(own) = self.search_own_bounds(runs, rule)
                && let Some(own_result) = own.results().next()
            {
                *result = own.explained(own_result);
                notes_on_own_bounds.push(own.note(&format!("The derived bound for `{}`", rule.name)));
            }
        }

        if self.decides_in_derived_bounds() {
            let rules_with_own_bound = notes_on_own_bounds.len();
            if rules_with_own_bound < joint.results().count() {
                runs.evidence.note(joint.note("The derived bound"));
            }
            notes_on_own_bounds.into_iter().for_each(|note| runs.evidence.note(note));
            runs.evidence.fall_back_on(report);
        }
    }

    /// Returns true if the results within derived bounds become verdicts. Otherwise only their paths count.
    fn decides_in_derived_bounds(&self) -> bool {
        self.declaration.system.bounds.is_empty()
    }

    /// Searches the bound for all rules. Returns the search with second rows in its place, if that decides as much.
    fn search_joint_bounds(&self, runs: &mut RandomRuns<'_, '_>) -> Option<SearchedBound> {
        let mut bounds = joint_bounds(runs).into_iter();
        let narrow_bound = bounds.next()?;
        let with_second_rows = bounds.next();

        // A small budget is enough, because the bounds of the single rules take over if it runs out.
        let narrow = self.search_for_cycles(runs.evidence, narrow_bound, SMALL_FOR_LIVENESS)?;

        let large_limit = LARGE_FOR_LIVENESS.worlds_in(&narrow.bound.declaration.system, narrow.bound.bound());
        let can_afford_wider = narrow.report.worlds <= self.options.limits.worlds.unwrap_or(large_limit) / WIDER_FACTOR;
        if narrow.count(Verdict::Violated) > 0 || !narrow.is_complete() || !can_afford_wider {
            return Some(narrow);
        }

        // This search is expected to end within the large budget.
        let wider = with_second_rows.and_then(|bound| self.search_for_cycles(runs.evidence, bound, LARGE_FOR_LIVENESS));
        let is_no_worse = |wider: &SearchedBound| {
            wider.count(Verdict::Violated) > 0
                || wider.is_complete() && wider.count(Verdict::Incomplete) <= narrow.count(Verdict::Incomplete)
        };
        Some(wider.filter(is_no_worse).unwrap_or(narrow))
    }

    /// Searches the bounds of one rule, and returns the search that gives its result.
    fn search_own_bounds<'a>(&self, runs: &mut RandomRuns<'_, 'a>, rule: &'a Rule) -> Option<SearchedBound> {
        let RuleBody::Run(body) = &rule.body else { return None };
        let RuleBounds { growing, with_second_row } = bounds_of_rule(runs, body);
        let best = self.search_growing_bounds(runs.evidence, &growing, rule)?;

        if best.count(Verdict::Holds) > 0
            && let Some(sketch) = &with_second_row
            && let Some(wider) = self.search_for_rule(runs.evidence, sketch, rule, SMALL_FOR_LIVENESS)
            && wider.count(Verdict::Violated) > 0
        {
            return Some(wider);
        }
        Some(best)
    }

    /// Searches ever larger bounds for one rule, until one refutes the rule or cannot be searched to its end.
    fn search_growing_bounds(
        &self,
        evidence: &mut Evidence<'_>,
        growing: &[BoundSketch],
        rule: &Rule,
    ) -> Option<SearchedBound> {
        let mut largest_exhausted: Option<SearchedBound> = None;
        for sketch in growing {
            // Once the rule holds in some bound, a larger one is only a further test.
            let has_held = largest_exhausted.as_ref().is_some_and(|it| it.count(Verdict::Holds) > 0);
            let budget = if has_held { SMALL_FOR_LIVENESS } else { LARGE_FOR_LIVENESS };
            let Some(searched) = self.search_for_rule(evidence, sketch, rule, budget) else { continue };

            match searched.ending() {
                Ending::Exhausted => largest_exhausted = Some(searched),
                Ending::Refuted | Ending::CutWithDoubt => return Some(searched),
                Ending::Cut => return largest_exhausted.or(Some(searched)),
            }
        }
        largest_exhausted
    }

    /// Searches a bound without the other rules, apart from the hidden rule that stands for its `until`.
    fn search_for_rule(
        &self,
        evidence: &mut Evidence<'_>,
        sketch: &BoundSketch,
        rule: &Rule,
        budget: BoundBudget,
    ) -> Option<SearchedBound> {
        let mut bound = sketch.bound(evidence.setting)?;
        let is_kept = |other: &Rule| other.name.text == rule.name.text || other.end_of_runs().is_some();
        bound.declaration = with_rules(&bound.declaration, &is_kept);
        self.search_for_cycles(evidence, bound, budget)
    }

    /// Searches a derived bound, and adds its paths to the evidence; `None` if the bound is too large.
    fn search_for_cycles(
        &self,
        evidence: &mut Evidence<'_>,
        bound: DerivedBound,
        budget: BoundBudget,
    ) -> Option<SearchedBound> {
        let system = &bound.declaration.system;
        let options = if self.decides_in_derived_bounds() {
            let mut options = self.remaining_options(Some(bound.bound().name.as_str()));
            options.limits.worlds.get_or_insert(budget.worlds_in(system, bound.bound()));
            options.engine = limited_engine(system);
            options
        } else {
            self.options_for_paths(&bound, budget.min(FOR_PATHS))?
        };

        let report = self.search_derived(&bound, options)?;
        // A check that is restricted to proofs takes no path as evidence. It shows a counterexample only through the
        // returned report, as a result within this bound.
        if self.mode.uses_all_methods() {
            take_paths(evidence, &bound, &report);
        }
        Some(SearchedBound { bound, report })
    }
}
