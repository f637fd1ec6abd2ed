//! Decides the built-in rule `timers_advance` for the rows of the old version.
//!
//! Take a timer that sets `at = self.at + self.days * 1d`. The new commands may store only positive `days`, so the check
//! of the new version passes. With `--default days=0`, the timer of each old row fires for ever.

use super::RuleClaims;
use super::runs::{is_touched, report_of_runs};
use crate::migrate::claim::refuted;
use crate::migrate::engine::MigrationEngine;
use crate::migrate::evidence::Conclusion;
use crate::migrate::phases::{Phases, Purpose};
use crate::migrate::time::advancing_timers;
use selvedge_engine::rules::TimerRule;
use selvedge_engine::unbounded::Induction;
use selvedge_engine::unbounded::internal::RunEffort;
use selvedge_engine::verdict::Verdict;
use selvedge_spec::ir::Rule;

const UNPROVED: &str =
    "no induction proves that the new timers advance for old rows, and no run found one that stays due";

impl RuleClaims<'_> {
    /// Adds a finding unless the timers that the migration touches are proved to advance.
    pub(super) fn judge_timers(&mut self, engine: &MigrationEngine<'_>) {
        let name = TimerRule::TimersAdvance.name();
        if self.timers_advance || self.is_refused() || self.options.skipped_rules.iter().any(|it| it == name) {
            return;
        }
        let mut touched = advancing_timers(engine.union.new);
        touched.retain(|rule| is_touched(engine.union, rule));
        if touched.is_empty() || self.prove_timers(engine, &touched) {
            return;
        }

        // Earlier releases accept a migration without this proof. `LeftOut` shows the doubt in the headline, and does
        // not change the exit code.
        let finding = stuck_timer(engine, &touched).unwrap_or(Conclusion::LeftOut { cause: UNPROVED.to_owned() });
        self.built_in_findings.push((format!("rule `{name}`"), finding));
    }

    fn prove_timers(&mut self, engine: &MigrationEngine<'_>, rules: &[Rule]) -> bool {
        engine.announce("induction", [TimerRule::TimersAdvance.name()].into_iter());
        let phases = Phases::new(engine.union, Purpose::Induction);
        let Ok(proofs) = engine.prove(&phases, &phased(rules, &phases), &|_| false) else { return false };

        let is_proved = proofs.rules[..rules.len()].iter().all(|result| *result == Induction::Proved);
        if is_proved {
            self.premises.add_proof(engine.union, &proofs);
        }
        is_proved
    }
}

/// Seeks a run in which a timer stays due.
fn stuck_timer(engine: &MigrationEngine<'_>, rules: &[Rule]) -> Option<Conclusion> {
    let report = report_of_runs(engine, &|phases| phased(rules, phases), RunEffort::Longest)?;
    let name = TimerRule::TimersAdvance.name();
    let rule = report.rules.iter().find(|rule| rule.name == name && rule.verdict == Verdict::Violated)?;
    Some(refuted("violated in this run", engine, rule))
}

fn phased(rules: &[Rule], phases: &Phases<'_>) -> Vec<Rule> {
    rules.iter().map(|rule| phases.rule(rule)).collect()
}
