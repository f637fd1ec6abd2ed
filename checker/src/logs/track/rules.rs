//! Evaluates the rules on the rows of one explanation, and decides how certain a breach is.

use super::{Searched, Tracker};
use crate::logs::judge::{Failures, Subject, Watched};
use crate::logs::line::Observation;
use crate::logs::standing::Doubt;
use crate::logs::symbolic::Evaluator;
use selvedge_spec::ir::{Change, Outcome, Target};

/// The place at which an explanation breaks a rule.
#[derive(Clone, Copy)]
pub(in crate::logs) struct Breach {
    pub(in crate::logs) line: u64,
    /// The reason why the system may have kept the rule all the same.
    pub(in crate::logs) doubt: Option<Doubt>,
}

/// The kind of line from which rows are known.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Evidence {
    Row,
    Command,
    /// A command that may not have been executed.
    UncertainCommand,
}

impl<'a> Tracker<'a> {
    /// Evaluates the rules over several rows after rows have changed. Rules over steps can be evaluated afterwards.
    pub(super) fn judge_world(&mut self) -> Failures<'a> {
        let mut failures = Vec::new();
        if self.setup.searched != Searched::EachRow {
            self.setup.judge.prepare(&mut self.knowledge, self.line);
            self.setup.judge.world(self.line, &self.knowledge, &mut failures);
        }
        failures
    }

    /// Evaluates the rules over several rows after lines that are no step.
    pub(super) fn judge_observed(&mut self) {
        let failures = self.judge_world();
        self.record(failures, Evidence::Row);
    }

    pub(super) fn record(&mut self, failures: Failures, evidence: Evidence) {
        for (rule, is_broken) in failures {
            self.record_one(rule, is_broken, self.doubt(rule, evidence));
        }
    }

    fn doubt(&self, rule: &Watched, evidence: Evidence) -> Option<Doubt> {
        let options = self.setup.options;
        let may_be_wrong = match (evidence, rule.subject) {
            (Evidence::UncertainCommand, _) => return Some(Doubt::UnknownEffect),
            (Evidence::Row, Subject::Row(..)) => false,
            // A command shows its own step, unless a missing line has changed the row before it.
            (Evidence::Command, _) if !rule.relates => options.gaps,
            _ => options.hides_steps(),
        };
        may_be_wrong.then_some(Doubt::MissingLines)
    }

    fn record_one(&mut self, rule: &Watched, is_broken: bool, doubt: Option<Doubt>) {
        match (self.setup.searched, rule.relates) {
            (Searched::EachRow, true) | (Searched::ForRules, false) => return,
            _ if !is_broken => return self.setup.judge.standings.unknown(rule.id, self.line),
            _ => {}
        }
        let breach = Breach { line: self.line, doubt };
        let first = self.breaches.entry(rule.id).or_insert(breach);
        if first.doubt.is_some() && doubt.is_none() {
            *first = breach;
        }
        if !rule.is_hazard {
            self.first_breach.get_or_insert((rule.id, self.line));
        }
    }

    /// Evaluates the rules on the rows after the last line, including those that waited for the end of a step.
    pub(in crate::logs) fn finish(&mut self) {
        let latest = self.sighted.values().map(|(position, _)| *position).max();
        let sighted = self.sighted.values().filter(|(position, _)| Some(*position) == latest).map(|(_, seen)| seen);
        let missing: Vec<Change> = self.shown.iter().chain(sighted).flat_map(|seen| self.other_changes(seen)).collect();
        for (rule, is_broken) in self.finish_step() {
            let is_early = missing.iter().any(|change| rule.may_notice(*change));
            let doubt = self.doubt(rule, Evidence::Row).or(is_early.then_some(Doubt::UnfinishedStep));
            self.record_one(rule, is_broken, doubt);
        }
    }

    /// The changes of other rows in all steps that can leave this row. The log may end before their lines.
    fn other_changes(&self, seen: &Observation) -> Vec<Change<'a>> {
        let system = self.setup.system;
        let to = seen.row.as_ref().map(|row| row.state);
        let leaves = |change: Change| {
            let mut places = system.entity(seen.entity).state_ids().map(Some).chain([None]);
            change.entity == seen.entity && places.any(|from| Evaluator::leads(system, change, from, to))
        };
        let is_repeated = |outcome: &Outcome, position: usize| {
            position.checked_sub(1).is_some_and(|also| matches!(outcome.also[also].target, Target::Each { .. }))
        };
        let mut others = Vec::new();
        for command in &system.commands {
            for outcome in &command.outcomes {
                let changes = || outcome.changes(command.entity).enumerate();
                for (own, _) in changes().filter(|(_, change)| leaves(*change)) {
                    let is_other = |(position, _): &(usize, Change)| *position != own || is_repeated(outcome, own);
                    others.extend(changes().filter(is_other).map(|(_, change)| change));
                }
            }
        }
        others
    }

    /// Takes over the breaches of an explanation with the same rows: only those of both are certain.
    pub(in crate::logs) fn merge_breaches(&mut self, other: &Self) {
        self.breaches.retain(|rule, breach| {
            let other = other.breaches.get(rule);
            breach.doubt = breach.doubt.or(other.and_then(|other| other.doubt));
            breach.line = breach.line.max(other.map_or(0, |other| other.line));
            other.is_some()
        });
        self.first_breach = other.first_breach.and(self.first_breach);
    }
}
