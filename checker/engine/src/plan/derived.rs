//! Searches within *derived* bounds, which the checker makes up, such as `bound derived { Seat: 2; }`.
//!
//! The choice of such a bound must never cause a violation. Each of its runs is real, so a finite path counts. An
//! endless run may not: an order stays unpaid forever if the bound lacks the one amount that `Pay` accepts. With all
//! amounts, a fair `Pay` would end that run, so the liveness rule is left undecided.

use super::budget::{BoundBudget, FOR_PATHS, SHORT, caches_steps};
use super::methods::Methods;
use super::run::PlanRun;
use crate::derived_bounds::{DerivedBound, MAX_SMALL_ROWS, may_be_due_to_bound, small_bound, take_paths, take_proofs};
use crate::evidence::Evidence;
use crate::options::{EngineChoice, Options};
use crate::report::{Report, RuleReport};
use crate::rules::Kind;
use crate::verdict::Verdict;
use selvedge_spec::ir::{Root, System, Target};

/// A search that cannot afford this many worlds would not get beyond its first steps.
const MIN_WORLDS: usize = 50;

/// The maximum number of steps of a search for paths if rows get computed keys. The bound does not limit those, so each
/// step can add one.
const GROWING_DEPTH: u32 = 24;

/// The reason why a liveness rule that fails in a derived bound is not violated.
pub(super) const MAY_LACK_INPUT: &str =
    "it fails in the derived bound, which may lack an input that a fair command needs";

impl PlanRun<'_> {
    /// Looks for paths with more and more rows, and with values on both sides of each constant.
    pub(super) fn search_small_bounds(&self, methods: &mut Methods<'_, '_>) {
        let evidence = &mut *methods.evidence;
        for rows in 1..=MAX_SMALL_ROWS {
            // Liveness needs a second row, which can starve the first. It gets no third, because a search for cycles
            // among three rows rarely ends within its budget.
            let is_useful = evidence.lacks_path()
                || rows < MAX_SMALL_ROWS && evidence.has_open_liveness()
                || rows == 1 && evidence.has_open_reset();
            if !is_useful || evidence.stop().is_some() {
                return;
            }

            let Some(derived) = small_bound(evidence, rows) else { continue };
            let is_complete = self.search_small_bound(evidence, &derived, SHORT);
            methods.is_one_row_visited |= is_complete && rows == 1;
            // Two rows are tried even if the search of one was cut off, since they may break a rule in a few steps.
            // After a cut with two rows, a third hardly helps.
            if !is_complete && rows > 1 {
                return;
            }
        }
    }

    /// Tries to visit all that one row can reach, if the bound has every run of a row. That proves rules about one row.
    pub(super) fn visit_one_row(&self, evidence: &mut Evidence<'_>) {
        if let Some(derived) = small_bound(evidence, 1).filter(DerivedBound::has_every_run) {
            self.search_small_bound(evidence, &derived, FOR_PATHS);
        }
    }

    /// Adds the paths and the proofs of a search. Returns true if it is complete.
    fn search_small_bound(&self, evidence: &mut Evidence<'_>, derived: &DerivedBound, budget: BoundBudget) -> bool {
        let Some(options) = self.options_for_paths(derived, budget) else { return false };
        let Some(report) = self.search_derived(derived, options) else { return false };
        take_paths(evidence, derived, &report);
        take_proofs(evidence, derived, &report);
        report.incomplete.is_none()
    }

    /// Returns the options of a search that only looks for paths; `None` if it is not worth beginning.
    pub(super) fn options_for_paths(&self, derived: &DerivedBound, budget: BoundBudget) -> Option<Options> {
        let system = &derived.declaration.lowered;
        let worlds = budget.worlds_in(system, derived.bound());
        if worlds < MIN_WORLDS {
            return None;
        }

        // A limit that the user has raised for their own bound is not meant for this one.
        let mut options = self.remaining_options(Some(derived.bound().name.as_str()));
        options.limits.worlds = Some(options.limits.worlds.map_or(worlds, |limit| limit.min(worlds)));
        if creates_numbered_rows(system.as_declared()) {
            options.limits.depth = Some(options.limits.depth.map_or(GROWING_DEPTH, |limit| limit.min(GROWING_DEPTH)));
        }
        options.engine = limited_engine(system);
        Some(options)
    }

    /// Searches a derived bound, and withdraws the verdicts on liveness that may be due to its choice. Returns `None`
    /// if the search fails with an error: the user has not asked for this bound, so it just adds no evidence.
    pub(super) fn search_derived(&self, derived: &DerivedBound, mut options: Options) -> Option<Report> {
        // With time, `fail_fast` would repeat the search at several depths, each with the whole budget.
        options.limits.fail_fast = false;
        let mut report = self.search(&derived.declaration, &options).ok()?;

        for rule in report.rules.iter_mut().filter(|rule| rule.kind == Kind::Eventually) {
            let detail = match rule.verdict {
                // The endless run counts only if it stays fair with the inputs that the bound lacks.
                Verdict::Violated if may_be_due_to_bound(&derived.declaration.lowered, derived.bound(), rule) => {
                    MAY_LACK_INPUT.to_owned()
                }
                Verdict::Vacuous => "the derived bound does not reach its premise".to_owned(),
                Verdict::Incomplete if rule.detail.is_empty() => report.incomplete.clone().unwrap_or_default(),
                Verdict::Holds | Verdict::Violated | Verdict::Incomplete => continue,
            };
            *rule = RuleReport {
                verdict: Verdict::Incomplete,
                detail,
                path: None,
                loop_from: None,
                explanation: None,
                ..rule.clone()
            };
        }
        Some(report)
    }
}

/// Returns an engine that obeys a limit of worlds. `Exact` does so with related rows or time (`caches_steps`). In any
/// other system it tests that the rows are independent, and that test ignores the limit.
pub(super) fn limited_engine(system: &System) -> EngineChoice {
    if caches_steps(system) { EngineChoice::Exact } else { EngineChoice::Walk }
}

/// Returns true if an `also` creates a row whose key is no input.
fn creates_numbered_rows(system: &System) -> bool {
    let has_computed_key = |target: &Target| matches!(target, Target::One(row) if row.key.root != Root::Input);
    let outcomes = system.commands.iter().flat_map(|command| &command.outcomes);
    outcomes.flat_map(|outcome| &outcome.also).any(|also| also.effect.creates() && has_computed_key(&also.target))
}
