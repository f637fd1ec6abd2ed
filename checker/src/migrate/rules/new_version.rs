//! Checks the new version alone, so that no migration passes to a version that `selvedge check` refutes.
//!
//! A rule that the migration cannot affect *inherits* its verdict from the old version, but is still checked here. A
//! rule that induction has proved needs no check, since the runs across a migration include those of a new database.

use super::RuleClaims;
use super::timers::TimersProof;
use crate::migrate::claim::{ClaimSubject, RuleClaim};
use crate::migrate::counterexample::refuted_alone;
use crate::migrate::engine::{MigrationEngine, NewVersionCheck};
use crate::migrate::evidence::Conclusion;
use crate::migrate::union::Union;
use selvedge_engine::internal::is_about_coverage;
use selvedge_engine::limits::Stop;
use selvedge_engine::report::Report;
use selvedge_engine::rules::{Kind, TimerRule, rules_of};
use selvedge_engine::verdict::Verdict;

impl RuleClaims<'_> {
    /// Refutes the rules that the new version breaks without any old row. Returns the proof file that the check would
    /// write. `timers` says whether an induction has already proved the built-in rule `timers_advance`.
    pub(super) fn check_new_version(&mut self, engine: &MigrationEngine<'_>, timers: TimersProof) -> Option<String> {
        let claims: Vec<_> = (0..self.all.len()).filter(|index| self.needs_check(&self.all[*index], engine)).collect();
        let mut built_in = self.built_in_rules();
        if timers == TimersProof::Found && proofs_replace_check(engine) {
            built_in.retain(|name| name != TimerRule::TimersAdvance.name());
        }
        let names_of_claims = claims.iter().map(|index| self.all[*index].name().to_owned());
        let names: Vec<_> = names_of_claims.chain(built_in.clone()).collect();

        let NewVersionCheck { report, proof_file } = engine.check_new_version(&names);
        let gap = gap_in_check(&report, engine);

        if let Ok(report) = &report {
            self.refute_claims(&claims, report, engine.union);
            self.refute_built_in_rules(&built_in, report, engine.union);
        }
        if let Some(cause) = gap {
            self.reopen_inherited(&claims, &cause);
            self.built_in_findings.push(("the built-in rules".to_owned(), self.undecided(cause)));
        }
        proof_file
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

    /// Takes inherited verdicts back after an unfinished check. Nothing here has checked such a rule in the old
    /// version, so only a finished check of the new version supports its verdict.
    fn reopen_inherited(&mut self, checked: &[usize], cause: &str) {
        for index in checked {
            let claim = &mut self.all[*index];
            if claim.is_inherited() {
                claim.finding = None;
                claim.failures.proof = Some(cause.to_owned());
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

    /// Returns true for a claim that the check can judge, unless it is left out or refuted, or an induction has proved
    /// it (`is_inductive`) and that proof replaces the check.
    fn needs_check(&self, claim: &RuleClaim<'_>, engine: &MigrationEngine<'_>) -> bool {
        let is_rule_of_check = match claim.subject {
            // With `--bound`, the check has only that bound, and the rules that apply in it.
            ClaimSubject::Rule(rule) => self.bound_of_user().is_none_or(|bound| rule.is_decided_within(bound)),
            ClaimSubject::Resettable => true,
            // These are about the conversion of rows, which a new database does not have.
            ClaimSubject::LegalRows | ClaimSubject::Settled => false,
        };
        let is_final = matches!(claim.finding, Some(Conclusion::LeftOut { .. } | Conclusion::Refuted { .. }));
        let is_proved = claim.is_inductive && proofs_replace_check(engine);
        is_rule_of_check && !is_final && !is_proved
    }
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

    // A report has the reason for its early end only as text.
    let lacks_memory = report.incomplete.as_ref().is_some_and(|reason| reason.contains(Stop::Memory.reason()));
    if lacks_memory { Some(Stop::Memory) } else { None }
}
