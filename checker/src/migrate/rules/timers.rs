//! Decides the built-in rule `timers_advance` for the rows of the old version.
//!
//! The rule says that after a timer has fired, its condition is false, or it is due at a later instant than before.
//!
//! Take a timer that sets `at = self.at + self.days * 1d`. The new commands may store only positive `days`, so the
//! check of the new version passes. With `--default days=0`, the timer of each old row fires for ever.

use super::RuleClaims;
use super::runs::report_of_runs;
use crate::diff::{FALSE, in_state};
use crate::migrate::counterexample::refuted;
use crate::migrate::engine::MigrationEngine;
use crate::migrate::evidence::Conclusion;
use crate::migrate::induction::PhasedInduction;
use crate::migrate::phases::{Phases, Purpose};
use crate::migrate::time::of_row;
use crate::migrate::untouched::is_untouched;
use selvedge_engine::__private::rules::TimerRule;
use selvedge_engine::__private::unbounded::{Induction, RunEffort};
use selvedge_report::verdict::Verdict;
use selvedge_spec::ir::build::{compare, implies};
use selvedge_spec::ir::{
    CommandId, Comparison, Due, Effect, Name, Root, Rule, RuleBody, RuleKind, RuleOrigin, Sides, StepBody, System,
};

const UNPROVED: &str = "no induction proves that the new timers advance for old rows";

/// Says whether an induction with messages has proved `timers_advance` along with its goals. The rule then needs no
/// work of its own.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum TimersProof {
    Found,
    Missing,
}

impl TimersProof {
    pub(super) fn or(self, other: Self) -> Self {
        if self == Self::Found { self } else { other }
    }
}

impl RuleClaims<'_> {
    /// Adds a finding unless the *touched* timers are proved to advance: those that depend on something that the
    /// migration changes. The check of the new version speaks for the others.
    pub(super) fn judge_timers(&mut self, engine: &MigrationEngine<'_>) {
        let name = TimerRule::TimersAdvance.name();
        if self.is_migration_refused() || self.options.skipped_rules.iter().any(|it| it == name) {
            return;
        }
        let mut touched = advancing_timers(engine.union.new);
        touched.retain(|rule| !is_untouched(engine.union, rule, self.bound_of_user.as_slice()));
        if touched.is_empty() {
            return;
        }

        if let Err(reason) = self.prove_timers(engine, &touched) {
            self.set_finding_on_timers(stuck_timer(engine, &touched).unwrap_or_else(|| self.incomplete(reason)));
        }
    }

    pub(super) fn finding_on_timers(&self) -> Option<&Conclusion> {
        self.built_in_findings.iter().find(|(subject, _)| *subject == timers_subject()).map(|(_, finding)| finding)
    }

    pub(super) fn set_finding_on_timers(&mut self, finding: Conclusion) {
        self.built_in_findings.retain(|(subject, _)| *subject != timers_subject());
        self.built_in_findings.push((timers_subject(), finding));
    }

    /// Proves all these rules by induction, or fails with the reason. The migration then tests the stored rows for the
    /// invariants.
    fn prove_timers(&mut self, engine: &MigrationEngine<'_>, rules: &[Rule]) -> Result<(), String> {
        engine.announce("induction", [TimerRule::TimersAdvance.name()].into_iter());
        let phases = Phases::new(engine.union, Purpose::Induction);
        let goals = phased(rules, &phases);
        let induction = PhasedInduction { engine, phases: &phases, goals: &goals, sources_of_goals: &[] };
        let proofs = induction.prove().map_err(|reason| format!("{UNPROVED}: {reason}"))?;
        if proofs.rules.iter().any(|result| *result != Induction::Proved) {
            return Err(UNPROVED.to_owned());
        }

        self.premises.add_proof(engine.union, &proofs);
        Ok(())
    }
}

fn timers_subject() -> String {
    format!("rule `{}`", TimerRule::TimersAdvance.name())
}

/// States `timers_advance` as a rule over steps, for each outcome of a timer that may leave its condition true.
fn advancing_timers(system: &System) -> Vec<Rule> {
    let mut rules = Vec::new();
    for (index, command) in system.commands.iter().enumerate() {
        let Some(due) = &command.due else { continue };
        let [before, after] = [Root::Before, Root::After].map(|row| of_row(&due.instant, &row));
        let condition = implies(of_row(&due.condition, &Root::After), compare(Comparison::Lt, before, after));

        for outcome in command.outcome_ids().filter(|outcome| *outcome != Due::NOT_DUE) {
            let ends_timer = match command.outcome(outcome).effect {
                Effect::Delete => true,
                Effect::Move(id) => {
                    let new_state = system.entity(command.entity).move_(id).to;
                    let condition_there = in_state(&due.condition, Some(new_state));
                    condition_there == FALSE
                }
                _ => false,
            };
            if ends_timer {
                continue;
            }

            let step = StepBody {
                entity: command.entity,
                command: Some(CommandId(index)),
                outcome: Some(outcome),
                needs: Sides::BOTH,
                covers_absent: false,
                condition: condition.clone(),
            };
            let name = Name { text: TimerRule::TimersAdvance.name().to_owned(), at: command.name.at };
            rules.push(Rule {
                name,
                docs: String::new(),
                origin: RuleOrigin::Declared,
                kind: RuleKind::Always,
                within: Vec::new(),
                body: RuleBody::Step(step),
            });
        }
    }
    rules
}

/// Seeks a run in which a timer stays due.
fn stuck_timer(engine: &MigrationEngine<'_>, rules: &[Rule]) -> Option<Conclusion> {
    let report = report_of_runs(engine, &|phases| phased(rules, phases), RunEffort::Longest)?;
    let name = TimerRule::TimersAdvance.name();
    let rule = report.rules.iter().find(|rule| rule.name == name && rule.verdict == Verdict::Violated)?;
    Some(refuted("violated in this run", engine.union, rule))
}

/// Restricts rules of the new version to the time from the conversion of the rows on.
fn phased(rules: &[Rule], phases: &Phases<'_>) -> Vec<Rule> {
    rules.iter().map(|rule| phases.rule(rule)).collect()
}
