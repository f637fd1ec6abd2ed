//! Checks the liveness rules within *derived* bounds, which the checker makes up from the values of random runs.
//!
//! It first searches a *joint* bound for all rules. If that is too large, each rule gets a bound with only the commands
//! that it needs, and further commands while the budget lasts. If a rule holds there, the report proposes that bound for
//! its `within`. These searches can also refute a rule, and alone find the cycles in which time passes across rows.

use super::budget::{BoundBudget, FOR_PATHS, LARGE_FOR_LIVENESS, SMALL_FOR_LIVENESS};
use super::derived::{MAY_LACK_INPUT, limited_engine};
use super::run::PlanRun;
use crate::derived_bounds::{BoundSketch, DerivedBound, bounds_of_rule, endless_counters, joint_bounds, take_paths};
use crate::evidence::{DerivedResult, Evidence};
use crate::limits::Stop;
use crate::report::{Report, RuleReport};
use crate::rules::{Kind, RuleId};
use crate::runs::RandomRuns;
use crate::verdict::Verdict;
use crate::zones::ENDLESS_RUN;
use selvedge_report::declaration::with_rules;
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

    /// Returns the result for a rule that is still open after the search; `None` if it has none to offer.
    fn result_of(&self, rule: &Rule) -> Option<DerivedResult> {
        let result = self.results().find(|result| result.name == rule.name.text)?;
        let counters = endless_counters(&self.bound.declaration.system);
        let reason = match result.verdict {
            Verdict::Holds => return self.bound.entries_to_declare(&self.report).map(DerivedResult::Holds),
            // The path was not taken, because it needs another start of the clock.
            Verdict::Violated => "it fails in the derived bound".to_owned(),
            _ if result.detail.contains(Stop::Worlds.reason()) && !counters.is_empty() => {
                format!("{}{KEPT_GROWING}{}", result.detail, counters.join(" or "))
            }
            Verdict::Incomplete | Verdict::Vacuous => result.detail.clone(),
        };
        Some(DerivedResult::Undecided(reason))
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
        for (index, rule) in runs.setting.declared_system.rules.iter().enumerate() {
            let Some(result) = joint.results().find(|it| it.name == rule.name.text) else { continue };
            if !runs.evidence.is_open_liveness(index) {
                continue;
            }

            // After a run that breaks the rule or may do so, a bound with fewer commands must not be proposed.
            let is_final = joint.is_complete() || result.verdict == Verdict::Violated || is_in_doubt(result);
            let own = if is_final { None } else { self.search_own_bounds(runs, rule) };
            let searched = own.as_ref().unwrap_or(&joint);

            let result = searched.result_of(rule);
            let is_undecided = matches!(result, Some(DerivedResult::Undecided(_)));
            if is_undecided && self.has_only_derived_bounds() && runs.evidence.is_open_liveness(index) {
                runs.evidence.note(format!("The derived bound, ready to paste: `{}`", searched.bound.text()));
            }
            runs.evidence.rules[RuleId::declared(index).0].in_derived_bound = result;
        }
    }

    /// Returns true if the user has declared no bound. The derived ones then get a larger budget.
    fn has_only_derived_bounds(&self) -> bool {
        self.declaration.lowered.bounds.is_empty()
    }

    /// Searches the bound for all rules. Returns the search with second rows in its place, if that decides as much.
    fn search_joint_bounds(&self, runs: &mut RandomRuns<'_, '_>) -> Option<SearchedBound> {
        let mut bounds = joint_bounds(runs).into_iter();
        let narrow_bound = bounds.next()?;
        let with_second_rows = bounds.next();

        // A small budget is enough, because the bounds of the single rules take over if it runs out.
        let narrow = self.search_for_cycles(runs.evidence, narrow_bound, SMALL_FOR_LIVENESS)?;

        let large_limit = LARGE_FOR_LIVENESS.worlds_in(&narrow.bound.declaration.lowered, narrow.bound.bound());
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

    /// Searches ever larger bounds for one rule, until one refutes the rule or cannot be searched to its end. Returns
    /// the search that gives its result.
    fn search_own_bounds<'a>(&self, runs: &mut RandomRuns<'_, 'a>, rule: &'a Rule) -> Option<SearchedBound> {
        let RuleBody::Run(body) = &rule.body else { return None };
        let mut largest_exhausted: Option<SearchedBound> = None;
        for sketch in &bounds_of_rule(runs, body) {
            // Once the rule holds in some bound, a larger one is only a further test.
            let has_held = largest_exhausted.as_ref().is_some_and(|it| it.count(Verdict::Holds) > 0);
            let budget = if has_held { SMALL_FOR_LIVENESS } else { LARGE_FOR_LIVENESS };
            let Some(searched) = self.search_for_rule(runs.evidence, sketch, rule, budget) else { continue };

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
        let system = &bound.declaration.lowered;
        let options = if self.has_only_derived_bounds() {
            let mut options = self.remaining_options(Some(bound.bound().name.as_str()));
            options.limits.worlds.get_or_insert(budget.worlds_in(system, bound.bound()));
            options.engine = limited_engine(system);
            options
        } else {
            self.options_for_paths(&bound, budget.min(FOR_PATHS))?
        };

        let report = self.search_derived(&bound, options)?;
        take_paths(evidence, &bound, &report);
        Some(SearchedBound { bound, report })
    }
}
