//! Checks the new version alone, so that no migration passes to a version that `selvedge check` refutes.
//!
//! A rule that the migration cannot affect *inherits* its verdict from the old version, but is still checked here. A
//! rule that induction has proved needs no check, since the runs across a migration include those of a new database.

use super::RuleClaims;
use crate::migrate::claim::{ClaimSubject, RuleClaim, refuted_alone};
use crate::migrate::engine::MigrationEngine;
use crate::migrate::evidence::Conclusion;
use selvedge_engine::internal::is_about_coverage;
use selvedge_engine::limits::Stop;
use selvedge_engine::report::Report;
use selvedge_engine::rules::{Kind, TimerRule, rules_of};
use selvedge_engine::verdict::Verdict;

impl RuleClaims<'_> {
    /// Refutes the rules that the new version breaks without any old row.
    pub(super) fn check_new_version(&mut self, engine: &MigrationEngine<'_>) {
        let due: Vec<_> = (0..self.all.len()).filter(|index| self.needs_check(&self.all[*index], engine)).collect();
        let mut built_in = self.built_in_rules();
        if self.timers_advance && !has_first_rows(engine) {
            built_in.retain(|name| name != TimerRule::TimersAdvance.name());
        }
        let names = due.iter().map(|index| self.all[*index].name().to_owned()).chain(built_in.clone());

        let report = engine.check_new_version(&names.collect::<Vec<_>>());
        let gap = match &report {
            Ok(report) => stop_of(report, engine).map(|stop| stop.reason().to_owned()),
            Err(reason) => Some(reason.clone()),
        };
        let gap = gap.map(|reason| format!("the new version was not checked to the end: {reason}"));

        for index in due {
            let claim = &mut self.all[index];
            if let Some(rule) = report.iter().find_map(|report| claim.violation(report)) {
                claim.finding = Some(refuted_alone(engine, rule));
            } else if claim.is_inherited() && gap.is_some() {
                // Nothing has proved the rule for the old version, so an inherited verdict needs a finished check.
                claim.finding = None;
                claim.proof_failure.clone_from(&gap);
            }
        }

        for rule in report.iter().flat_map(|report| &report.rules) {
            if rule.verdict == Verdict::Violated && built_in.contains(&rule.name) {
                self.built_in_findings.push((format!("rule `{}`", rule.name), refuted_alone(engine, rule)));
            }
        }
        if let Some(cause) = gap {
            self.built_in_findings.push(("the built-in rules".to_owned(), self.undecided(cause)));
        }
    }

    /// Lists the built-in rules that a path can break, and that are no claims.
    fn built_in_rules(&self) -> Vec<String> {
        let rules = rules_of(self.new.system.as_declared()).into_iter().filter(|rule| rule.kind == Kind::Builtin);
        let mut names: Vec<_> = rules.map(|rule| rule.name).filter(|name| !is_about_coverage(name)).collect();
        names.retain(|name| !self.options.skipped_rules.contains(name) && self.all.iter().all(|it| it.name() != name));
        names
    }

    fn needs_check(&self, claim: &RuleClaim<'_>, engine: &MigrationEngine<'_>) -> bool {
        let chosen = if self.options.check.bound.is_some() { self.default_bound } else { None };

        match (claim.subject, &claim.finding) {
            (ClaimSubject::Rule(rule), _) if chosen.is_some_and(|bound| !rule.is_decided_within(bound)) => false,
            (ClaimSubject::LegalRows | ClaimSubject::Settled, _)
            | (_, Some(Conclusion::LeftOut { .. } | Conclusion::Refuted { .. })) => false,
            _ => !claim.is_inductive || has_first_rows(engine),
        }
    }
}

/// Returns true if a bound of either version starts with rows. The induction starts from the old first rows and the
/// check from the new ones, so a proof then does not replace the check.
fn has_first_rows(engine: &MigrationEngine<'_>) -> bool {
    let mut bounds = [engine.union.old, engine.union.new].into_iter().flat_map(|it| &it.as_declared().bounds);
    bounds.any(|bound| bound.start.iter().any(|start| !start.rows.is_empty()))
}

fn stop_of(report: &Report, engine: &MigrationEngine<'_>) -> Option<Stop> {
    let lacks_memory = report.incomplete.as_ref().is_some_and(|reason| reason.contains(Stop::Memory.reason()));
    engine.stop().or(lacks_memory.then_some(Stop::Memory))
}
