//! Evaluates the rules on the rows of one explanation, and decides how certain a breach is.
//!
//! A [`Breach`] stays with its tracker until the module `order` finds it in every explanation. It has a [`Doubt`]
//! whenever the system may never have had the rows that break the rule.
//!
//! An *idle* row is one that stays as it is while time passes, which can break a rule that reads `now`. Such rules are
//! evaluated at `waited_until`, the instant up to which the rows have certainly waited for the current command. It is
//! `None` unless every step has a line.
//!
//! The [subject](RuleSubject) of a rule is each row alone, a step, or the world of all rows. A rule *relates* rows if
//! it reads several: every rule about the world does, and so does a rule about a step that also reads other rows.
//!
//! For example, with `--gaps` the last lines of two bookings show the same seat. That breaks a rule of uniqueness only
//! in doubt, because a missing line may have cancelled the first. A line that shows a negative price breaks a rule
//! about each row beyond doubt.

use super::{FirstBreach, Tracker};
use crate::follow::judge::{Failures, RuleFailure, RuleSubject, Watched};
use crate::follow::standing::Doubt;
use crate::line::{Exchange, LogRecord, RowId};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::EntityId;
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
    /// Returns the failures of the rules over several rows, after rows have changed. It also brings the indexes up to
    /// date, so rules over steps can be evaluated afterwards.
    pub(super) fn world_failures(&mut self) -> Failures<'a> {
        let mut failures = Vec::new();
        // A log may have two searches: one follows each row alone, and one all rows, for the rules that relate them.
        if self.setup.purpose.has_all_rows() {
            self.setup.judge.prepare(&mut self.knowledge, self.line);
            self.setup.judge.world(self.line, &self.knowledge, &mut failures);
        }
        failures
    }

    /// Evaluates the rules over several rows after lines that are no step, and records their failures.
    pub(super) fn record_world_rules(&mut self) {
        let failures = self.world_failures();
        self.record(failures, LineKind::Row);
    }

    /// Evaluates the rules that read `now` on the rows as they are before a command, at its instant.
    pub(super) fn judge_idle_before_command(&mut self, exchange: &Exchange) {
        let judge = self.setup.judge;
        let Some(instant) = self.waited_until else { return };
        if !judge.reads_clock() {
            return;
        }

        // A search of each row has neither the other rows nor their indexes.
        if self.setup.purpose.has_all_rows() {
            let mut failures = Vec::new();
            judge.prepare(&mut self.knowledge, self.line);
            judge.idle_world(self.line, instant, &self.knowledge, &mut failures);
            self.record_idle(failures);
        }

        self.judge_idle_row(exchange.entity, exchange.key(self.setup.system));
    }

    /// Evaluates the rules that read `now` on a row that the command is about to change: its own, or that of an
    /// `also`.
    pub(super) fn judge_idle_row(&mut self, entity: EntityId, key: &Value) {
        let Some(instant) = self.waited_until else { return };
        let Some(row) = self.knowledge.world.row(entity, key) else { return };

        let mut failures = Vec::new();
        self.setup.judge.idle_row(self.line, instant, entity, row, &mut failures);
        self.record_idle(failures);
    }

    /// Evaluates the rules that read `now` on each row at the end of a log of commands.
    pub(crate) fn judge_idle_at_end(&mut self, instant: i64) {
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

    /// Records the deferred breaches as doubtful, unless the next line continues a transaction. The commands that one
    /// event sends run in one transaction, and a breach between their lines is *deferred*, because a later one may
    /// repair it.
    pub(super) fn leave_transaction(&mut self, next: &LogRecord) {
        let continues = matches!(next, LogRecord::Command(exchange) if self.transactions.awaits(exchange.command));
        if !self.transactions.is_deferring() || continues {
            return;
        }

        for (rule, line) in self.transactions.leave() {
            let breach = Breach { line, doubt: Some(Doubt::OpenTransaction), rows: BTreeSet::new() };
            self.breaches.entry(rule).or_insert(breach);
        }
    }

    /// Records each rule that is broken or whose value is unknown, with the doubt that this kind of line leaves.
    pub(super) fn record(&mut self, failures: Failures, line_kind: LineKind) {
        for failure in failures {
            let doubt = self.doubt(failure.rule, line_kind);
            self.record_one(failure, doubt);
        }
    }

    /// The reason why a failure of the rule at this kind of line would prove nothing.
    pub(super) fn doubt(&self, rule: &Watched, line_kind: LineKind) -> Option<Doubt> {
        let options = self.setup.options;
        // The first arm that applies gives the reason.
        match (line_kind, rule.subject) {
            (LineKind::UncertainCommand, _) => Some(Doubt::UnknownEffect),
            // The lines of two transactions can alternate.
            (_, RuleSubject::World(_)) if self.transactions.is_any_open() => Some(Doubt::OpenTransaction),
            // The line shows the whole row, so the system has had it, whichever lines are missing.
            (LineKind::Row, RuleSubject::Row(..)) => None,
            // A command shows its own step, unless a missing line has changed the row before it. Only `--gaps` lets a
            // log of commands lack lines: `--coalesced` concerns the steps before a line that shows a row.
            (LineKind::Command, _) if !rule.relates => options.gaps.then_some(Doubt::MissingLines),
            // The rule also reads what the line does not show: other rows, or the old content of an observed row. With
            // `--gaps` or `--coalesced`, steps without a line may have changed that.
            (LineKind::Row | LineKind::Command, _) => options.hides_steps().then_some(Doubt::MissingLines),
        }
    }

    /// Records a failure as an unknown value, as a deferred breach, or as a breach of this explanation.
    pub(super) fn record_one(&mut self, failure: RuleFailure, doubt: Option<Doubt>) {
        let RuleFailure { rule, is_broken, row } = failure;
        // If the log has two searches, each rule is reported by only one of them.
        if !self.setup.purpose.reports_on(rule) {
            return;
        }
        if !is_broken {
            self.setup.judge.standings.mark_unknown(rule.id, self.line);
            return;
        }
        // Nobody sees the rows within a transaction, and its other commands may still repair the rule.
        if matches!(rule.subject, RuleSubject::World(_)) && self.transactions.try_defer(rule.id, self.line) {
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

        // This is remembered even after the breach is reported. A hazard is permitted, so it does not count.
        if !rule.is_hazard {
            self.first_breach.get_or_insert(FirstBreach { rule: rule.id, line: self.line });
        }
    }
}
