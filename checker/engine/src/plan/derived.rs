//! Searches within bounds that the user has not declared. The choice of such a bound must never cause a violation.

use super::run::{BoundBudget, PlanRun, caches_steps};
use crate::derived_bounds::{DerivedBound, bounds_of_runs, small_bound, take_paths, take_proofs};
use crate::evidence::Evidence;
use crate::options::{EngineChoice, Options};
use crate::report::{Report, RuleReport};
use crate::rules::Kind;
use crate::runs::RandomRuns;
use crate::verdict::Verdict;
use selvedge_spec::ir::{Root, System, Target};

/// The budget of a search that only looks for paths.
const FOR_PATHS: BoundBudget = BoundBudget { worlds_with_time: 5_000, worlds: 20_000, steps: 1_000_000 };

/// A search that cannot afford this many worlds would not get beyond its first steps.
const MIN_WORLDS: usize = 50;

/// The most steps of such a search if rows get computed keys. The bound does not limit those, so each step can add one.
const GROWING_DEPTH: u32 = 24;

/// The budget of a search that is to decide the liveness rules.
const FOR_LIVENESS: BoundBudget = BoundBudget { worlds_with_time: 10_000, worlds: 200_000, steps: u128::MAX };

/// The wider bound is tried only if the budget leaves room for this many times the worlds of the narrow one.
const WIDER_FACTOR: usize = 100;

impl PlanRun<'_> {
    /// Looks for paths with some rows, and with values on both sides of each constant.
    pub(super) fn search_small_bound(&self, evidence: &mut Evidence<'_>, rows: usize) {
        if let Some(derived) = small_bound(evidence, rows) {
            self.seek_paths(evidence, &derived);
        }
    }

    fn seek_paths(&self, evidence: &mut Evidence<'_>, derived: &DerivedBound) {
        let system = &derived.declaration.system;
        let budget = FOR_PATHS.worlds_in(system, derived.bound());
        if budget < MIN_WORLDS {
            return;
        }

        // A limit that the user has raised for their own bound is not meant for this one.
        let mut options = self.remaining(Some(derived.bound().name.as_str()));
        options.limits.worlds = Some(options.limits.worlds.map_or(budget, |limit| limit.min(budget)));
        if creates_numbered_rows(system.as_declared()) {
            options.limits.depth = Some(options.limits.depth.map_or(GROWING_DEPTH, |limit| limit.min(GROWING_DEPTH)));
        }
        // Where the exact engine does not cache steps, it tests that the rows are independent.
        // No limit of worlds ends that.
        options.engine = if caches_steps(system) { EngineChoice::Exact } else { EngineChoice::Walk };
        if let Some(report) = self.search_derived(derived, options) {
            take_paths(evidence, derived, &report);
            take_proofs(evidence, derived, &report);
        }
    }

    /// Searches the bounds that have the values of short runs.
    pub(super) fn search_bounds_of_runs(&self, runs: &mut RandomRuns<'_, '_>) {
        if self.declaration.system.bounds.is_empty() {
            self.decide_liveness(runs);
        } else {
            // The verdict is that of a declared bound, unless there is a counterexample.
            for derived in bounds_of_runs(runs) {
                self.seek_paths(runs.evidence, &derived);
            }
        }
    }

    /// Takes the verdicts on liveness from a derived bound: from the wider one, if that decides as much.
    fn decide_liveness(&self, runs: &mut RandomRuns<'_, '_>) {
        let count = |report: &Report, verdict| {
            report.rules.iter().filter(|rule| rule.kind == Kind::Eventually && rule.verdict == verdict).count()
        };

        let mut best = None;
        for derived in bounds_of_runs(runs) {
            let budget = FOR_LIVENESS.worlds_in(&derived.declaration.system, derived.bound());
            let mut options = self.remaining(Some(derived.bound().name.as_str()));
            let worlds = *options.limits.worlds.get_or_insert(budget);
            let Some(report) = self.search_derived(&derived, options) else { break };
            if self.is_whole {
                take_paths(runs.evidence, &derived, &report);
            }

            let is_violated = count(&report, Verdict::Violated) > 0;
            let is_no_worse =
                |(_, known): &(_, Report)| count(&report, Verdict::Incomplete) <= count(known, Verdict::Incomplete);
            let can_afford_wider = report.incomplete.is_none() && report.worlds <= worlds / WIDER_FACTOR;
            if is_violated || best.as_ref().is_none_or(is_no_worse) {
                best = Some((derived.text, report));
            }
            if is_violated || !can_afford_wider {
                break;
            }
        }

        if let Some((text, report)) = best {
            runs.evidence.note(format!("The derived bound, ready to paste: {text}"));
            runs.evidence.fall_back_on(report);
        }
    }

    /// Searches a derived bound, and withdraws the verdicts on liveness that may be due to its choice.
    fn search_derived(&self, derived: &DerivedBound, mut options: Options) -> Option<Report> {
        // With time, `fail_fast` would repeat the search at several depths, each with the whole budget.
        options.limits.fail_fast = false;
        let mut report = self.search(&derived.declaration, &options).ok()?;

        for rule in report.rules.iter_mut().filter(|rule| rule.kind == Kind::Eventually) {
            let detail = match rule.verdict {
                Verdict::Violated if !derived.is_fair_beyond(rule) => {
                    "it fails in the derived bound, which may lack an input that a fair command needs".to_owned()
                }
                Verdict::Vacuous => "the derived bound does not reach its premise".to_owned(),
                Verdict::Incomplete if rule.detail.is_empty() => report.incomplete.clone().unwrap_or_default(),
                Verdict::Holds | Verdict::Violated | Verdict::Incomplete => continue,
            };
            *rule = RuleReport { verdict: Verdict::Incomplete, detail, path: None, loop_from: None, ..rule.clone() };
        }
        Some(report)
    }
}

/// Returns true if an `also` creates a row whose key is no input.
fn creates_numbered_rows(system: &System) -> bool {
    let mut changes = system.commands.iter().flat_map(|command| &command.outcomes).flat_map(|outcome| &outcome.also);
    changes.any(|also| also.effect.creates() && matches!(&also.target, Target::One(row) if row.key.root != Root::Input))
}
