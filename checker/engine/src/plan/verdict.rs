//! Makes one report of the reports of all methods.
//!
//! It begins with the *main* report, and adds the results of the other methods:
//!
//! | mode | option | main report |
//! |---|---|---|
//! | `BoundsFirst` | none | the first bound |
//! | `ProofsFirst` | `--unbounded` | the first *attempt*, which is one pass of all methods that need no bound |
//! | `OneBound` | `--bound` | that bound |
//!
//! An attempt that holds is also the main report if that bound has too few slots for its messages. The result has the
//! *findings*. Unless `--bound` limits the check, the report then withdraws each verdict that lacks its proof.

use super::answers::{note, set_rule};
use super::claims::needs_proof;
use super::coverage::take_coverage_of;
use super::mode::Mode;
use super::obligations::Source;
use super::run::PlanRun;
use super::sources::{ProofStatus, find};
use crate::memory::peak_bytes;
use crate::report::{Extent, Report, RuleReport, VerdictScope, judged, lacks_example};
use crate::rules::{RuleInfo, rules_of};
use crate::verdict::Verdict;

impl PlanRun<'_> {
    /// Reports on the evidence so far; `None` before the first method has ended.
    pub(super) fn report(&self) -> Option<Report> {
        let mut report = self.findings()?;
        if self.mode != Mode::OneBound {
            self.demand_proofs(&mut report);
            // A report that is incomplete for a limit has the interruption as its reason.
            if self.options.watch.is_interrupted() && report.incomplete.is_none() {
                note(&mut report, "The check was interrupted.".to_owned());
            }
        }
        if self.mode == Mode::BoundsFirst {
            self.name_partly_searched_bounds(&mut report);
        }

        // If only the chosen bound has been searched, its report has the right figures already.
        if !self.reports.others.is_empty() || !self.reports.attempts.is_empty() {
            report.seconds = self.started.elapsed().as_secs_f64();
            report.peak_bytes = peak_bytes();
        }
        Some(judged(report))
    }

    /// Reports on what the methods have found so far, as if it were enough that a rule holds within a bound.
    pub(super) fn findings(&self) -> Option<Report> {
        let mut report = self.main_report()?;
        let is_on_attempt = Source::of_main(&report) == Source::MainAttempt;
        if self.mode != Mode::OneBound || self.plan.filter.tries_quick_proofs || is_on_attempt {
            report = self.with_answers(report);
        } else {
            self.name_violations_beyond_bound(&mut report);
        }
        if self.mode == Mode::ProofsFirst {
            self.reports.other_reports().for_each(|bound| take_coverage_of(bound, &mut report));
        }

        self.leave_out_unselected(&mut report);
        Some(judged(report))
    }

    fn main_report(&self) -> Option<Report> {
        let mut report = match self.mode {
            Mode::BoundsFirst | Mode::OneBound => {
                let chosen = self.reports.chosen.as_ref()?;
                // A successful attempt takes the place of a search that had too few slots for its messages.
                // Otherwise the search's report also gets the coverage that other bounds and methods have reached.
                self.reports.proof_in_place_of(chosen).unwrap_or_else(|| self.with_joint_coverage(chosen))
            }
            Mode::ProofsFirst => self.reports.attempts.first()?.report.clone(),
        };
        report.declaration = self.declaration.clone();
        report.looks_beyond_bound = self.mode != Mode::OneBound;
        report.missing_solver = self.reports.attempt_reports().find_map(|attempt| attempt.missing_solver.clone());
        Some(report)
    }

    /// Makes each rule incomplete whose verdict is about all worlds, and rests on neither a proof nor a path.
    fn demand_proofs(&self, report: &mut Report) {
        let system = &self.declaration.lowered;
        for rule in rules_of(system).into_iter().filter(|rule| self.plan.selects(&rule.name)) {
            let result = find(report, &rule.name);
            // A built-in rule has no result if the main report has no instance of it.
            let passes = result.is_none_or(|result| result.verdict == Verdict::Holds);
            let fails_without_path = result.is_some_and(|result| lacks_example(report, result));
            if !(passes && needs_proof(system, &rule) || fails_without_path) {
                continue;
            }

            let obstacle = match self.reports.proof_status(&rule) {
                ProofStatus::Proved(_) => continue,
                ProofStatus::Failed(attempt) => obstacle_in(attempt, &rule),
                ProofStatus::NotTried => String::new(),
            };
            let scope = report.scope(&rule.name).cloned().unwrap_or_else(|| VerdictScope::within(report.bound.word()));
            let extent = if scope.bound.is_some() { Extent::Bound } else { Extent::Tried };
            let result = result.cloned().unwrap_or_else(|| RuleReport::incomplete(rule));
            let detail = if fails_without_path { result.detail.clone() } else { String::new() };
            let result = RuleReport { verdict: Verdict::Incomplete, detail, ..result };
            set_rule(report, result, VerdictScope { extent, reason: obstacle, ..scope });
        }
    }

    /// Adds to the description of the method the further bounds that were not searched to their end.
    fn name_partly_searched_bounds(&self, report: &mut Report) {
        let further = self.declaration.lowered.bounds.iter().skip(1).map(|bound| bound.name.as_str());
        let names: Vec<_> = further.filter(|name| !self.reports.has_reached_end_of(name)).collect();
        if !names.is_empty() {
            report.method += &format!("; searched only in part: `{}`", names.join("`, `"));
        }
    }

    /// Lists the rules that the user has not selected as not applicable, unless they have a counterexample.
    fn leave_out_unselected(&self, report: &mut Report) {
        // A rule that the user has named must not pass as not applicable. Without a result, it then counts as not
        // examined.
        let is_declared = |name: &&String| self.declaration.lowered.rules.iter().any(|rule| rule.name.text == **name);
        for name in self.plan.rules.iter().filter(is_declared) {
            report.not_applicable.retain(|other| other != name);
        }

        for info in rules_of(&self.declaration.lowered).into_iter().filter(|info| !self.plan.selects(&info.name)) {
            // Every method evaluates the built-in rules, and a violation that was seen must not pass.
            if find(report, &info.name).is_some_and(is_refuted) {
                continue;
            }
            report.rules.retain(|rule| rule.name != info.name);
            report.findings.retain(|hazard| hazard.name != info.name);
            report.not_applicable.retain(|name| *name != info.name);
            report.not_applicable.push(info.name.clone());
            report.unselected_rules.push(info.name);
        }
    }

    /// Names the rules that the methods without a bound have refuted, for a caller who has asked about one bound. They
    /// get no verdict, because their paths may leave that bound.
    ///
    /// The names are appended to the reason why the report is incomplete. A complete report needs none, because in this
    /// mode an attempt is made only after an incomplete search.
    fn name_violations_beyond_bound(&self, report: &mut Report) {
        let Some(reason) = &mut report.incomplete else { return };
        for rule in self.reports.attempted_rules().filter(|rule| is_refuted(rule)) {
            *reason += &format!("; `--unbounded` shows a path that breaks `{}`", rule.name);
        }
    }
}

/// Says why an attempt has no proof of a rule.
fn obstacle_in(attempt: &Report, rule: &RuleInfo) -> String {
    attempt.scope(&rule.name).map(|scope| scope.reason.clone()).unwrap_or_default()
}

/// Returns true if a rule has a counterexample.
fn is_refuted(rule: &RuleReport) -> bool {
    rule.verdict == Verdict::Violated && rule.path.is_some()
}
