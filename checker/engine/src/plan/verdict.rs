//! Makes one report of the reports of all methods.
//!
//! It begins with the *main* report, and adds what the [`Mode`] of the check allows:
//!
//! | mode | option | main report | additions |
//! |---|---|---|---|
//! | `BoundsThenProofs` | none | the chosen bound | the results of the further bounds and of the attempts |
//! | `OneBound` | `--bound` | the chosen bound | the names of the rules that an attempt has refuted |
//! | `ProofsThenBounds` | `--unbounded` | the attempt | the results of the recheck |
//! | `OnlyProofs` | both | the attempt | none |
//!
//! The *chosen* bound is the one that the options name, or else the first. An *attempt* is one pass of all methods that
//! need no bound. The *recheck* is a check without `--unbounded`, for the rules about which the bounds may say more.
//! In the first two modes, an attempt that holds is the main report if the chosen bound has too few slots for messages.

use super::answers::note;
use super::attempt::has_one_start;
use super::coverage::take_coverage_of;
use super::mode::Mode;
use super::obligations::Source;
use super::run::PlanRun;
use super::sources::{ProofStatus, Recheck, find};
use crate::evidence::ProofFile;
use crate::memory::peak_bytes;
use crate::report::internal::{Omissions, judged, open_rules, proof_path};
use crate::report::{Extent, Report, RuleReport};
use crate::rules::{Kind, rules_of};
use crate::verdict::Verdict;

impl PlanRun<'_> {
    /// Reports on the evidence so far; `None` before the first method has ended.
    pub(super) fn report(&self) -> Option<Report> {
        let mut report = self.with_additions(self.main_report()?);
        self.leave_out_unselected(&mut report);

        if self.mode.uses_all_methods() {
            // `judged` below fails the check if one of these rules has lost its proof.
            let kept_proofs = ProofFile::proved_rules(self.declaration);
            Omissions::of_mut(&mut report).with_kept_proofs.clone_from(&kept_proofs);
            note_lost_proofs(&kept_proofs, &mut report);
            // An incomplete report has the interruption as its reason.
            if self.options.watch.is_interrupted() && report.incomplete.is_none() {
                note(&mut report, "The check was interrupted.".to_owned());
            }
        }

        // If only the chosen bound has been searched, its report has the right figures already.
        if !self.reports.others.is_empty() || !self.reports.attempts.is_empty() {
            report.seconds = self.started.elapsed().as_secs_f64();
            report.peak_bytes = peak_bytes();
        }
        Some(judged(report))
    }

    fn main_report(&self) -> Option<Report> {
        let mut report = match self.mode {
            Mode::BoundsThenProofs | Mode::OneBound => {
                let chosen = self.reports.chosen.as_ref()?;
                // A successful attempt takes the place of a search that had too few slots for its messages.
                // Otherwise the search's report also gets the coverage that other bounds and methods have reached.
                self.reports.proof_in_place_of(chosen).unwrap_or_else(|| self.with_joint_coverage(chosen))
            }
            Mode::ProofsThenBounds | Mode::OnlyProofs => self.reports.attempts.first()?.report.clone(),
        };
        report.declaration = self.declaration.clone();
        *Omissions::of_mut(&mut report) = self.omissions();
        Some(report)
    }

    /// Makes the additions of the table above. `with_answers` gives each rule its deciding result among all methods.
    fn with_additions(&self, mut main: Report) -> Report {
        match self.mode {
            Mode::BoundsThenProofs => {
                let main_is_attempt = Source::of_main(&main) == Source::MainAttempt;
                let mut report = self.with_answers(main);
                if main_is_attempt {
                    let lacks_proof_from_some_bound =
                        |rule: &RuleReport| !matches!(self.reports.proof_status(rule), ProofStatus::Proved(_));
                    name_proofs_of_one_start(&mut report, lacks_proof_from_some_bound);
                }
                report
            }
            Mode::OneBound => {
                self.name_violations_beyond_bound(&mut main);
                main
            }
            Mode::ProofsThenBounds => {
                let mut report = self.with_answers(main);
                if let Recheck::Done(recheck) = &self.reports.recheck {
                    take_coverage_of(recheck, &mut report);
                    let is_rechecked_without_proof =
                        |rule: &RuleReport| find(recheck, &rule.name).is_some() && !is_proved(recheck, &rule.name);
                    name_proofs_of_one_start(&mut report, is_rechecked_without_proof);
                }
                report
            }
            Mode::OnlyProofs => main,
        }
    }

    /// Collects the work that the methods have left undone.
    fn omissions(&self) -> Omissions {
        let mut all = Omissions { unfinished_bounds: self.unfinished_bounds(), ..Omissions::default() };
        for own in self.reports.attempt_reports().map(Omissions::of) {
            all.unfinished_bounds.extend(own.unfinished_bounds.clone());
            all.false_where_skipped.extend(own.false_where_skipped.clone());
            all.with_too_few_values.extend(own.with_too_few_values.clone());
            all.with_overlong_runs.extend(own.with_overlong_runs.clone());
            all.with_mixed_tenants.extend(own.with_mixed_tenants.clone());
            all.missing_solver = all.missing_solver.or_else(|| own.missing_solver.clone());
        }
        all
    }

    /// Names the bounds after the first that the check should have searched to their end, and has not.
    fn unfinished_bounds(&self) -> Vec<String> {
        match (self.mode, &self.reports.recheck) {
            (Mode::OneBound | Mode::OnlyProofs, _) | (Mode::ProofsThenBounds, Recheck::NotNeeded) => Vec::new(),
            (Mode::ProofsThenBounds, Recheck::Done(recheck)) => Omissions::of(recheck).unfinished_bounds.clone(),
            (Mode::BoundsThenProofs, _) | (Mode::ProofsThenBounds, Recheck::Missing) => {
                let further = self.declaration.system.bounds.iter().skip(1).map(|bound| bound.name.text.clone());
                further.filter(|name| !self.reports.has_reached_end_of(name)).collect()
            }
        }
    }

    /// Lists the rules that the user has not selected as not applicable, unless they have a counterexample.
    fn leave_out_unselected(&self, report: &mut Report) {
        // A rule that the user has named must not pass as not applicable. Without a result, it then counts as not
        // examined.
        let is_declared = |name: &&String| self.declaration.system.rules.iter().any(|rule| rule.name.text == **name);
        for name in self.plan.rules.iter().filter(is_declared) {
            report.not_applicable.retain(|other| other != name);
        }

        for info in rules_of(&self.declaration.system).into_iter().filter(|info| !self.plan.selects(&info.name)) {
            // Every method evaluates the built-in rules, and a violation that was seen must not pass.
            if find(report, &info.name).is_some_and(is_refuted) {
                continue;
            }
            report.rules.retain(|rule| rule.name != info.name);
            report.findings.retain(|hazard| hazard.name != info.name);
            report.not_applicable.retain(|name| *name != info.name);
            report.not_applicable.push(info.name.clone());
            Omissions::of_mut(report).unselected_rules.push(info.name);
        }
    }

    /// Names the rules that the methods without a bound have refuted, for a caller who has asked about one bound. They
    /// get no verdict, because their paths may leave that bound.
    ///
    /// The names are appended to the reason why the report is incomplete. A complete report needs none, because in this
    /// mode an attempt is made only after an incomplete search.
    fn name_violations_beyond_bound(&self, report: &mut Report) {
        let Some(reason) = &mut report.incomplete else { return };
        for rule in self.reports.attempt_reports().flat_map(|attempt| &attempt.rules).filter(|rule| is_refuted(rule)) {
            *reason += &format!("; `--unbounded` shows a path that breaks `{}`", rule.name);
        }
    }
}

/// Names the rules that are proved from the first rows of the first bound, but not from those of every bound.
///
/// A proof covers only runs that begin with certain rows, and the attempt behind `report` begins with those of the first
/// bound. For example, the bound `a` begins without rows, and `b` with an administrator. A rule that only `report`
/// proves may fail from `b`. `lacks_other_proof` tells if a rule has no proof from the first rows of some bound.
fn name_proofs_of_one_start(report: &mut Report, lacks_other_proof: impl Fn(&RuleReport) -> bool) {
    if has_one_start(report.declaration.system.as_declared()) {
        return;
    }

    let proved = report.rules.iter().filter(|rule| rule.kind != Kind::Builtin && is_proved(report, &rule.name));
    let names: Vec<_> = proved.filter(|rule| lacks_other_proof(rule)).map(|rule| rule.name.clone()).collect();
    if !names.is_empty() {
        note(report, format!("Not proved from the first rows of every bound: `{}`.", names.join("`, `")));
        Omissions::of_mut(report).proved_for_one_start = names;
    }
}

/// Adds notes on the rules that the proof file lists as `proved`, but that do not exist or have no proof in the report.
///
/// The report must have these names in `with_kept_proofs` already. Otherwise [`open_rules`] would miss a liveness rule
/// that holds within a bound, since no proof is normally expected of it.
fn note_lost_proofs(proved: &[String], report: &mut Report) {
    let rules = rules_of(&report.declaration.system);
    for name in proved.iter().filter(|name| rules.iter().all(|rule| rule.name != **name)) {
        let path = proof_path(&report.declaration);
        let text = format!("{} lists `{name}` as proved, but no rule has that name", path.display());
        note(report, format!("{text}: `--keep-proofs` renews the file."));
    }

    let lost: Vec<_> = open_rules(report).into_iter().filter(|name| proved.iter().any(|it| it == name)).collect();
    if !lost.is_empty() {
        let text = format!(
            "No longer proved, although {} says so: `{}`. To accept that, delete the line, or check with `--keep-proofs`.",
            proof_path(&report.declaration).display(),
            lost.join("`, `")
        );
        note(report, text);
    }
}

/// Returns true if a report has a proof of the rule with this name.
fn is_proved(report: &Report, name: &str) -> bool {
    report.scope(name).is_some_and(|scope| scope.extent == Extent::Unbounded)
}

/// Returns true if a rule has a counterexample.
fn is_refuted(rule: &RuleReport) -> bool {
    rule.verdict == Verdict::Violated && rule.path.is_some()
}
