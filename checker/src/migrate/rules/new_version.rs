//! Checks the new version alone, so that no migration passes with a rule that `selvedge check` refutes, and none
//! *inherits* a verdict that this check does not give.
//!
//! A rule that induction has proved needs no check, since the runs across a migration include those of a new database.

use super::RuleClaims;
use super::timers::TimersProof;
use crate::migrate::claim::{ClaimSubject, RuleClaim};
use crate::migrate::counterexample::refuted_alone;
use crate::migrate::engine::MigrationEngine;
use crate::migrate::evidence::{ClaimEvidence, Conclusion};
use crate::migrate::union::Union;
use crate::migrate::version_check::VersionCheck;
use selvedge_engine::__private::limits::Stop;
use selvedge_engine::__private::rules::{Kind, TimerRule, rules_of};
use selvedge_engine::__private::unbounded::is_about_coverage;
use selvedge_report::report::NextStep;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;

impl RuleClaims<'_> {
    /// Refutes the rules that the new version breaks without any old row, and decides the inherited ones. Returns the
    /// proof file that the check would write. `timers` says whether an induction has already proved the built-in rule
    /// `timers_advance`.
    pub(super) fn check_new_version(&mut self, engine: &MigrationEngine<'_>, timers: TimersProof) -> Option<String> {
        let claims = self.select(|claim| needs_check(claim, engine));
        let mut built_in = self.built_in_rules();
        if timers == TimersProof::Found && proofs_replace_check(engine) {
            built_in.retain(|name| name != TimerRule::TimersAdvance.name());
        }
        let names_of_claims = claims.iter().map(|index| self.all[*index].name().to_owned());
        let names: Vec<_> = names_of_claims.chain(built_in.clone()).collect();

        let check = VersionCheck::of_new(engine, &names, self.bound_of_user);
        if let Ok(report) = &check.report {
            self.refute_claims(&claims, report, engine.union);
            self.refute_built_in_rules(&built_in, report, engine.union);
        }
        if let Some(cause) = gap_in_check(&check.report, engine) {
            self.built_in_findings.push(("the built-in rules".to_owned(), self.incomplete(cause)));
        }

        let needs_timers = built_in.iter().any(|name| name == TimerRule::TimersAdvance.name());
        self.inherit(engine, &check, needs_timers && self.finding_on_timers().is_none());
        check.proof_file
    }

    /// Gives the claims that await the check their verdicts, and also `timers_advance` if that is needed.
    fn inherit(&mut self, engine: &MigrationEngine<'_>, check: &VersionCheck, needs_timers: bool) {
        let timers = TimerRule::TimersAdvance.name();
        let awaiting = self.select(|claim| claim.awaited_inheritance().is_some());
        let mut missing: Vec<_> = awaiting.iter().map(|index| self.all[*index].name().to_owned()).collect();
        if needs_timers {
            missing.push(timers.to_owned());
        }
        missing.retain(|name| check.gap(name).is_some());

        // With `--bound`, the search of that bound is enough for the rules without a proof.
        let is_limited = self.bound_of_user.is_some() && !missing.is_empty();
        let in_bound = if is_limited { Some(VersionCheck::of_new_within_bound(engine, &missing)) } else { None };
        if let Some(VersionCheck { report: Ok(report), .. }) = &in_bound {
            self.refute_claims(&awaiting, report, engine.union);
        }
        let last = in_bound.as_ref().unwrap_or(check);

        for index in awaiting {
            let claim = &self.all[index];
            let Some(inheritance) = claim.awaited_inheritance() else { continue };
            let (deciding, limits) = if missing.iter().any(|name| name == claim.name()) {
                (last, &claim.limits[..])
            } else {
                (check, if claim.has_within { &claim.limits[..] } else { &[] })
            };
            let evidence = ClaimEvidence::of_check(deciding, claim.name(), inheritance, limits, &self.new.system);
            self.all[index].finding =
                Some(evidence.map_or_else(|gap| self.not_inherited(&gap), Conclusion::Established));
        }

        if missing.iter().any(|name| name == timers) {
            match last.gap(timers) {
                Some(gap) => self.set_finding_on_timers(self.not_inherited(&gap)),
                None => self.has_bounded_timers = true,
            }
        }
        if missing.iter().any(|name| last.gap(name).is_some()) {
            self.advice_of_check = last.report.as_ref().ok().and_then(advice_in);
        }
    }

    fn not_inherited(&self, gap: &str) -> Conclusion {
        self.incomplete(format!("the check of the new version does not establish it: {gap}"))
    }

    fn refute_claims(&mut self, checked: &[usize], report: &Report, union: &Union<'_>) {
        for index in checked {
            let claim = &mut self.all[*index];
            if let Some(rule) = claim.violation(report) {
                claim.finding = Some(refuted_alone(union, rule));
            }
        }
    }

    fn refute_built_in_rules(&mut self, checked: &[String], report: &Report, union: &Union<'_>) {
        for rule in &report.rules {
            if rule.verdict == Verdict::Violated && checked.contains(&rule.name) {
                self.built_in_findings.push((format!("rule `{}`", rule.name), refuted_alone(union, rule)));
            }
        }
    }

    /// Lists the built-in rules that a path can break, and that are no claims.
    fn built_in_rules(&self) -> Vec<String> {
        let rules = rules_of(self.new.system.as_declared()).into_iter().filter(|rule| rule.kind == Kind::Builtin);
        let mut names: Vec<_> = rules.map(|rule| rule.name).filter(|name| !is_about_coverage(name)).collect();
        names.retain(|name| !self.options.skipped_rules.contains(name) && self.all.iter().all(|it| it.name() != name));
        names
    }
}

/// Returns true for a claim that the check can judge, unless it is left out or refuted, or an induction has proved it
/// and that proof replaces the check.
fn needs_check(claim: &RuleClaim<'_>, engine: &MigrationEngine<'_>) -> bool {
    // The other claims are about the conversion of rows, which a new database does not have.
    let is_rule_of_check = matches!(claim.subject, ClaimSubject::Rule(_) | ClaimSubject::Resettable);
    match claim.finding {
        Some(Conclusion::AwaitsCheck(_)) => true,
        Some(Conclusion::LeftOut { .. } | Conclusion::Refuted { .. }) => false,
        None | Some(Conclusion::Established(_) | Conclusion::Incomplete { .. }) => {
            is_rule_of_check && !(claim.is_inductive && proofs_replace_check(engine))
        }
    }
}

/// The advice at the end of a report, with a line for each edit.
fn advice_in(report: &Report) -> Option<String> {
    let NextStep { advice, edits } = report.next_step.as_ref()?;
    let colon = if edits.is_empty() { "" } else { ":" };
    let lines: String = edits.iter().flat_map(|edit| edit.lines()).map(|line| format!("\n  {line}")).collect();
    Some(format!("the check of the new version says: {advice}{colon}{lines}"))
}

/// Returns false if a bound of either version starts with rows. The induction starts from the old first rows and the
/// check from the new ones, so a proof then does not replace the check.
fn proofs_replace_check(engine: &MigrationEngine<'_>) -> bool {
    let bounds = [engine.union.old, engine.union.new].into_iter().flat_map(|it| &it.as_declared().bounds);
    bounds.flat_map(|bound| &bound.start).all(|start| start.rows.is_empty())
}

/// Says why the check has failed or ended early, if it has.
fn gap_in_check(report: &Result<Report, String>, engine: &MigrationEngine<'_>) -> Option<String> {
    let reason = match report {
        Ok(report) => stop_of(report, engine)?.reason(),
        Err(reason) => reason,
    };
    Some(format!("the new version was not checked to the end: {reason}"))
}

fn stop_of(report: &Report, engine: &MigrationEngine<'_>) -> Option<Stop> {
    if let Some(stop) = engine.stop() {
        return Some(stop);
    }

    report.stop.filter(|stop| *stop == Stop::Memory)
}
