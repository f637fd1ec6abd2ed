//! Makes one report of the reports of all methods.
//!
//! It begins with the *main* report: that on the chosen bound, or else the first without a bound. If the plan is
//! *whole* (the caller has not restricted it to one bound or to proofs), each rule then gets its *answer* from
//! `obligations.rs`. For example, a counterexample from a random run replaces "holds" from the bound. The *scope* of an
//! answer says how far it reaches.

use super::coverage::take_coverage_of;
use super::obligations::{MethodResult, Source, table};
use super::run::{PlanRun, has_one_start};
use super::sources::find;
use crate::evidence::ProofFile;
use crate::memory::peak_bytes;
use crate::report::internal::{Omissions, judged, open_rules, proof_path};
use crate::report::{Extent, FoundHazard, Report, RuleReport, UnboundedReport, VerdictScope};
use crate::rules::{Kind, rules_of};
use crate::verdict::Verdict;

impl PlanRun<'_> {
    /// Reports on the evidence so far; `None` before the first method has ended.
    pub(super) fn report(&self) -> Option<Report> {
        let reports = &self.reports;
        let mut report = match &reports.chosen {
            None => reports.attempts.first()?.report.clone(),
            Some(chosen) => reports.proof_in_place_of(chosen).unwrap_or_else(|| self.with_joint_coverage(chosen)),
        };
        report.declaration = self.declaration.clone();
        *Omissions::of_mut(&mut report) = self.omissions();

        if self.is_whole {
            self.write_answers(&mut report);
        } else if reports.chosen.is_some() {
            self.name_violations_beyond_bound(&mut report);
        }
        if let Some(plain) = &reports.plain {
            take_coverage_of(plain, &mut report);
            name_proofs_of_one_start(plain, &mut report);
        }
        self.leave_out_unselected(&mut report);
        if self.is_whole {
            demand_kept_proofs(&ProofFile::proved_rules(self.declaration), &mut report);
        }
        // An incomplete report has the interruption as its reason.
        if self.is_whole && self.options.watch.is_interrupted() && report.incomplete.is_none() {
            note(&mut report, "The check was interrupted.".to_owned());
        }

        if !reports.others.is_empty() || !reports.attempts.is_empty() {
            report.seconds = self.started.elapsed().as_secs_f64();
            report.peak_bytes = peak_bytes();
        }
        Some(judged(report))
    }

    /// Collects the work that the methods have left undone.
    fn omissions(&self) -> Omissions {
        let mut all = Omissions::default();
        for own in self.reports.attempt_reports().map(Omissions::of) {
            all.false_where_skipped.extend(own.false_where_skipped.clone());
            all.with_too_few_values.extend(own.with_too_few_values.clone());
            all.with_overlong_runs.extend(own.with_overlong_runs.clone());
            all.with_mixed_tenants.extend(own.with_mixed_tenants.clone());
            all.missing_solver = all.missing_solver.or_else(|| own.missing_solver.clone());
        }

        // After `--unbounded`, only the plain check searches the further bounds.
        if let Some(plain) = &self.reports.plain {
            all.unfinished_bounds.clone_from(&Omissions::of(plain).unfinished_bounds);
        } else if self.reports.needs_plain || self.is_whole && self.reports.chosen.is_some() {
            let further = self.declaration.system.bounds[1..].iter().map(|bound| bound.name.text.clone());
            all.unfinished_bounds = further.filter(|name| !self.reports.has_reached_end_of(name)).collect();
        }
        all
    }

    /// Enters each answer that comes from another method, or that adds a scope to the main report.
    fn write_answers(&self, report: &mut Report) {
        let mut answers = Vec::new();
        for rule in table(report, &self.reports, self.plan.rules) {
            let Some(answer) = rule.answer() else { continue };
            // A main report without a bound has its scopes already.
            let adds_scope = report.unbounded.is_none() && states_scope(&answer);
            if answer.source != Source::Main || adds_scope {
                answers.push((answer.into_owned(), rule.names_bounds()));
            }
        }

        if report.unbounded.is_none() {
            let beyond = self.reports.attempts.first().and_then(|first| first.report.unbounded.clone());
            report.unbounded = Some(UnboundedReport { scopes: Vec::new(), ..beyond.unwrap_or_default() });
        }

        for (answer, names_bounds) in answers {
            if answer.source != Source::Main && answer.is_counterexample() && !names_bounds {
                self.advise_on_bound(report, &answer.result);
            }
            set_rule(report, answer.result.into_owned(), answer.scope);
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
    fn name_violations_beyond_bound(&self, report: &mut Report) {
        let Some(reason) = &mut report.incomplete else { return };
        for rule in self.reports.attempt_reports().flat_map(|attempt| &attempt.rules).filter(|rule| is_refuted(rule)) {
            *reason += &format!("; `--unbounded` shows a path that breaks `{}`", rule.name);
        }
    }

    /// Adds a note on how to restrict a rule to the chosen bound, after a counterexample from outside that bound.
    fn advise_on_bound(&self, report: &mut Report, rule: &RuleReport) {
        let Some(Report { bound, incomplete: None, .. }) = &self.reports.chosen else { return };
        let remedy = format!("write `within {bound}` after the rule's name, or use `--bound {bound}`");
        note(report, format!("A path leaves the bound `{bound}`. To claim only that bound, {remedy}."));

        let mut declared = self.declaration.system.as_declared().rules.iter();
        if declared.any(|it| it.name.text == rule.name && it.row_constraint().is_some()) {
            note(report, format!("With `within`, the SQL schema has no constraint for `{}`.", rule.name));
        }
    }
}

/// Returns true if the report prints the scope of a result: for a proof, and for a declared claim that holds. For other
/// results it prints the number of worlds.
fn states_scope(MethodResult { result, scope, .. }: &MethodResult<'_>) -> bool {
    let is_declared_claim = result.kind != Kind::Builtin && !result.kind.is_search();
    scope.extent == Extent::Unbounded || result.verdict == Verdict::Holds && is_declared_claim
}

/// Names the rules that are proved from the first rows of the first bound, but not from those of every bound.
fn name_proofs_of_one_start(plain: &Report, report: &mut Report) {
    let is_proved = |report: &Report, name: &str| report.scope(name).is_some_and(|it| it.extent == Extent::Unbounded);
    if has_one_start(report.declaration.system.as_declared()) {
        return;
    }

    let declared = plain.rules.iter().filter(|rule| rule.kind != Kind::Builtin).map(|rule| rule.name.as_str());
    let names: Vec<_> = declared.filter(|name| is_proved(report, name) && !is_proved(plain, name)).collect();
    if !names.is_empty() {
        note(report, format!("Not proved from the first rows of every bound: `{}`.", names.join("`, `")));
        Omissions::of_mut(report).proved_for_one_start = names.len();
    }
}

/// Makes the check fail if a rule has lost the proof that the proof file lists for it.
fn demand_kept_proofs(proved: &[String], report: &mut Report) {
    Omissions::of_mut(report).with_kept_proofs = proved.to_vec();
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

/// Replaces the verdict and the scope of a rule, or adds them in the order of the rules.
fn set_rule(report: &mut Report, rule: RuleReport, scope: VerdictScope) {
    let scopes = &mut report.unbounded.get_or_insert_default().scopes;
    scopes.retain(|(name, _)| *name != rule.name);
    scopes.push((rule.name.clone(), scope));
    report.not_applicable.retain(|name| *name != rule.name);

    report.findings.retain(|hazard| hazard.name != rule.name);
    if rule.kind == Kind::Hazard && rule.verdict == Verdict::Holds {
        report.findings.push(FoundHazard::of(&rule));
    }

    if let Some(known) = report.rules.iter_mut().find(|known| known.name == rule.name) {
        *known = rule;
    } else {
        let earlier = rules_of(&report.declaration.system).into_iter().take_while(|info| info.name != rule.name);
        let position = earlier.filter(|info| find(report, &info.name).is_some()).count();
        report.rules.insert(position, rule);
    }
}

fn note(report: &mut Report, text: String) {
    let notes = &mut report.unbounded.get_or_insert_default().notes;
    if !notes.contains(&text) {
        notes.push(text);
    }
}

/// Returns true if a rule has a counterexample.
fn is_refuted(rule: &RuleReport) -> bool {
    rule.verdict == Verdict::Violated && rule.path.is_some()
}
