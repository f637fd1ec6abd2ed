//! Evaluates the rules on the rows of one explanation, and decides how certain a breach is.
//!
//! A [`Breach`] stays with its tracker until `order` finds it in every explanation. It has a [`Doubt`] whenever the
//! system may never have had the rows that break the rule. An *idle* row is one that stays as it is while time passes,
//! which can break a rule that reads `now`.
//!
//! For example, with `--gaps` the last lines of two bookings show the same seat. That breaks a rule of uniqueness only in
//! doubt, because a missing line may have cancelled the first. A line that shows a negative price breaks a rule about
//! each row beyond doubt.

use super::{FirstBreach, SearchPurpose, Tracker};
use crate::follow::judge::{Failures, RuleFailure, RuleSubject, Watched};
use crate::follow::standing::Doubt;
use crate::follow::symbolic::TermEvaluator;
use crate::line::{Exchange, LogRecord, ObservedRow, RowId};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Change, EntityId, Outcome, System, Target};
use std::collections::BTreeSet;

/// The place at which an explanation breaks a rule.
#[derive(Clone)]
pub(crate) struct Breach {
    pub(crate) line: u64,
    /// The reason why the system may have kept the rule all the same.
    pub(crate) doubt: Option<Doubt>,
    /// The rows that break it beyond doubt, if it is about each row alone.
    pub(crate) rows: BTreeSet<RowId>,
}

/// The kind of line from which rows are known.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LineKind {
    Row,
    Command,
    /// A command that may not have been executed.
    UncertainCommand,
}

impl<'a> Tracker<'a> {
    /// Evaluates the rules over several rows after rows have changed. Rules over steps can be evaluated afterwards.
    pub(super) fn judge_world(&mut self) -> Failures<'a> {
        let mut failures = Vec::new();
        if self.setup.purpose != SearchPurpose::EachRow {
            self.setup.judge.prepare(&mut self.knowledge, self.line);
            self.setup.judge.world(self.line, &self.knowledge, &mut failures);
        }
        failures
    }

    /// Evaluates the rules over several rows after lines that are no step.
    pub(super) fn judge_observed(&mut self) {
        let failures = self.judge_world();
        self.record(failures, LineKind::Row);
    }

    /// Evaluates the rules that read `now` on the rows as they are before a command, at its instant.
    pub(super) fn judge_idle_before(&mut self, exchange: &Exchange) {
        let judge = self.setup.judge;
        let Some(instant) = self.waited_until else { return };
        if !judge.reads_clock() {
            return;
        }

        // A search of each row has neither the other rows nor their indexes.
        if self.setup.purpose != SearchPurpose::EachRow {
            let mut failures = Vec::new();
            judge.prepare(&mut self.knowledge, self.line);
            judge.idle_world(self.line, instant, &self.knowledge, &mut failures);
            self.record_idle(failures);
        }

        self.judge_idle_row(exchange.entity, exchange.key(self.setup.system));
    }

    /// Evaluates the rules that read `now` on a row that the command is about to change.
    pub(super) fn judge_idle_row(&mut self, entity: EntityId, key: &Value) {
        let Some(instant) = self.waited_until else { return };
        let Some(row) = self.knowledge.world.row(entity, key) else { return };

        let mut failures = Vec::new();
        self.setup.judge.idle_row(self.line, instant, entity, row, &mut failures);
        self.record_idle(failures);
    }

    /// Evaluates the rules that read `now` on each row at the end of a log of commands.
    pub(crate) fn judge_idle_rows(&mut self, instant: i64) {
        if !self.setup.shows_each_step(self.line) || !self.setup.judge.reads_clock() {
            return;
        }

        let mut failures = Vec::new();
        for (entity, row) in self.knowledge.world.all_rows() {
            self.setup.judge.idle_row(self.line, instant, entity, row, &mut failures);
        }
        self.record_idle(failures);
    }

    /// Records the failures of idle rows, but only the broken rules. The report never says that a log has kept a rule
    /// about rows that reads `now`, so an unknown value would not change it.
    fn record_idle(&mut self, mut failures: Failures) {
        failures.retain(|failure| failure.is_broken);
        self.record(failures, LineKind::Command);
    }

    /// Records the deferred breaches of an open transaction as doubtful, unless the next line continues a transaction.
    pub(super) fn leave_transaction(&mut self, next: &LogRecord) {
        let continues = matches!(next, LogRecord::Command(exchange) if self.transactions.lack(exchange.command));
        if !self.transactions.is_within() || continues {
            return;
        }

        for (rule, line) in self.transactions.leave() {
            let breach = Breach { line, doubt: Some(Doubt::OpenTransaction), rows: BTreeSet::new() };
            self.breaches.entry(rule).or_insert(breach);
        }
    }

    pub(super) fn record(&mut self, failures: Failures, line_kind: LineKind) {
        for failure in failures {
            let doubt = self.doubt(failure.rule, line_kind);
            self.record_one(failure, doubt);
        }
    }

    /// The reason why a failure of the rule at this kind of line would prove nothing.
    fn doubt(&self, rule: &Watched, line_kind: LineKind) -> Option<Doubt> {
        let options = self.setup.options;
        let may_be_wrong = match (line_kind, rule.subject) {
            (LineKind::UncertainCommand, _) => return Some(Doubt::UnknownEffect),
            // The lines of two transactions can alternate.
            (_, RuleSubject::World(_)) if self.transactions.is_any_open() => return Some(Doubt::OpenTransaction),
            // The line shows the whole row, so the system has had it, whichever lines are missing.
            (LineKind::Row, RuleSubject::Row(..)) => false,
            // A command shows its own step, unless a missing line has changed the row before it.
            (LineKind::Command, _) if !rule.relates => options.gaps,
            _ => options.hides_steps(),
        };
        may_be_wrong.then_some(Doubt::MissingLines)
    }

    /// Records a failure as an unknown value, as a deferred breach, or as a breach of this explanation.
    fn record_one(&mut self, failure: RuleFailure, doubt: Option<Doubt>) {
        let RuleFailure { rule, is_broken, row } = failure;
        let belongs_to_other_search = match self.setup.purpose {
            SearchPurpose::Everything => false,
            SearchPurpose::EachRow => rule.relates,
            SearchPurpose::ForRules => !rule.relates,
        };
        if belongs_to_other_search {
            return;
        }
        if !is_broken {
            self.setup.judge.standings.mark_unknown(rule.id, self.line);
            return;
        }
        // Nobody sees the rows within a transaction, and its other commands may still repair the rule.
        if self.transactions.is_within() && matches!(rule.subject, RuleSubject::World(_)) {
            self.transactions.defer_breach(rule.id, self.line);
            return;
        }

        let new_breach = || Breach { line: self.line, doubt, rows: BTreeSet::new() };
        let recorded = self.breaches.entry(rule.id).or_insert_with(new_breach);
        if doubt.is_none() {
            // A certain breach replaces an earlier one that is in doubt.
            if recorded.doubt.is_some() {
                *recorded = new_breach();
            }
            recorded.rows.extend(row);
        }

        if !rule.is_hazard {
            self.first_breach.get_or_insert(FirstBreach { rule: rule.id, line: self.line });
        }
    }

    /// Evaluates the rules on the rows after the last line, including those that waited for the end of a step.
    pub(crate) fn finish(&mut self) {
        // The deferred breaches are not needed: `finish_step` evaluates the rules on the same rows again.
        self.transactions.leave();

        let missing = self.possibly_missing_changes();
        for failure in self.finish_step() {
            let rule = failure.rule;
            let may_be_repaired = missing.iter().any(|change| rule.may_notice(*change));
            let doubt = self.doubt(rule, LineKind::Row).or(may_be_repaired.then_some(Doubt::UnfinishedStep));
            self.record_one(failure, doubt);
        }
    }

    /// The changes whose lines may be missing, because the log ends within a step. The lines that may belong to that
    /// step are those in `shown`, and the last sighting. With `--reordered`, any sighting may be the last.
    fn possibly_missing_changes(&self) -> Vec<Change<'a>> {
        let last_position = self.sighted.values().map(|sighting| sighting.position).max();
        let last_sightings = self.sighted.values().filter(|sighting| Some(sighting.position) == last_position);
        let lines_of_step = self.shown.iter().chain(last_sightings.map(|sighting| &sighting.seen));
        lines_of_step.flat_map(|seen| self.other_changes(seen)).collect()
    }

    /// The changes of other rows in all steps that can leave this row. An `also each` that leaves it is among them,
    /// because it may change further rows.
    fn other_changes(&self, seen: &ObservedRow) -> Vec<Change<'a>> {
        let system = self.setup.system;

        let mut others = Vec::new();
        for command in &system.commands {
            for outcome in &command.outcomes {
                let changes = || outcome.changes(command.entity).enumerate();
                for (seen_position, _) in changes().filter(|(_, change)| can_leave(system, *change, seen)) {
                    for (position, change) in changes() {
                        if position != seen_position || changes_several_rows(outcome, seen_position) {
                            others.push(change);
                        }
                    }
                }
            }
        }
        others
    }

    /// Merges with an explanation that has the same rows. Either may be true, so only their common breaches remain.
    pub(crate) fn merge_breaches(&mut self, other: &Self) {
        self.breaches.retain(|rule, breach| {
            let Some(other) = other.breaches.get(rule) else { return false };
            breach.doubt = breach.doubt.or(other.doubt);
            breach.line = breach.line.max(other.line);
            breach.rows.retain(|row| other.rows.contains(row));
            true
        });
        if other.first_breach.is_none() {
            self.first_breach = None;
        }
    }
}

/// Returns true if a change leads to the observed state of a row from any state, or from its absence.
fn can_leave(system: &System, change: Change, seen: &ObservedRow) -> bool {
    let to = seen.row.as_ref().map(|row| row.state);
    let mut starts = system.entity(seen.entity).state_ids().map(Some).chain([None]);
    change.entity == seen.entity && starts.any(|from| TermEvaluator::leads(system, change, from, to))
}

/// Returns true if the change at this position is that of an `also each`. Change 0 is that of the addressed row.
fn changes_several_rows(outcome: &Outcome, position: usize) -> bool {
    position > 0 && matches!(outcome.also[position - 1].target, Target::Each { .. })
}
