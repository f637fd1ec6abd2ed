//! Evaluates the declared rules along a log. A rule is broken only if no unknown value could save it, and kept only if
//! none could break it.
//!
//! For example, a rule says that no two bookings have the same seat. Two known bookings of seat 4 break it, whatever
//! the other rows are. If the known seats differ and further bookings may exist, its value is unknown.
//!
//! The judge only returns [`RuleFailure`]s. They hold for one explanation of the log, so `track` and `order` decide
//! what follows from them.
//!
//! A rule over several rows has a budget of rows that it may read. A skipped rule must never count as kept, so one
//! whose budget runs out is put in doubt.

mod budget;
mod watched;

pub(crate) use watched::{RuleSubject, Watched};

use super::explain::Candidate;
use super::index::{IndexPlans, Meter};
use super::knowledge::Knowledge;
use super::standing::{Doubt, Standings};
use super::symbolic::{RowRef, Term, TermEvaluator};
use crate::line::{RowId, Window};
use budget::Metered;
use selvedge_spec::interpret::{Input, Row};
use selvedge_spec::ir::{CommandId, EntityId, Expr, OutcomeId, Sides, StepBody, System};
use std::cell::Cell;

/// A rule that an evaluation did not find kept.
#[derive(Clone)]
pub(crate) struct RuleFailure<'a> {
    pub(crate) rule: &'a Watched<'a>,
    /// False if its value is unknown.
    pub(crate) is_broken: bool,
    /// The row on which it was evaluated, if it is about one.
    pub(crate) row: Option<RowId>,
}

impl<'a> RuleFailure<'a> {
    fn unknown(rule: &'a Watched<'a>) -> Self {
        Self { rule, is_broken: false, row: None }
    }

    pub(crate) fn broken_by(rule: &'a Watched<'a>, JudgedStep { entity, before, after, .. }: JudgedStep) -> Self {
        Self { rule, is_broken: true, row: None }.with_row(entity, if after.is_absent() { before } else { after })
    }

    fn with_row(self, entity: EntityId, row: RowRef) -> Self {
        Self { row: row.key().map(|key| (entity, key)), ..self }
    }
}

pub(crate) type Failures<'a> = Vec<RuleFailure<'a>>;

/// The part of a step that concerns one row.
#[derive(Clone, Copy)]
pub(crate) struct JudgedStep<'a> {
    pub(crate) entity: EntityId,
    pub(crate) before: RowRef<'a>,
    pub(crate) after: RowRef<'a>,
    /// Given only for the addressed row, and only if the log shows it.
    pub(crate) command: Option<AnsweredCommand<'a>>,
}

impl JudgedStep<'_> {
    /// Returns true if a rule is about the steps of this row from `before` to `after`, whatever their command is.
    fn has_rows_for(&self, rule: &StepBody) -> bool {
        let exists = Sides { before: !self.before.is_absent(), after: !self.after.is_absent() };
        rule.entity == self.entity && rule.applies(exists)
    }

    /// Returns true if a rule is about this step. If the log hides its command, [`Judge::when_kept`] takes over.
    fn is_covered_by(&self, rule: &StepBody) -> bool {
        let is_named = || self.command.is_some_and(|command| names(rule, command.id, command.outcome));
        self.has_rows_for(rule) && (rule.command.is_none() || is_named())
    }

    /// The input of the command, which only a rule about that command can read.
    fn input_for(&self, rule: &StepBody) -> Vec<Term> {
        match (rule.command, self.command) {
            (Some(_), Some(command)) => command.input.0.iter().map(Term::from).collect(),
            _ => Vec::new(),
        }
    }
}

/// Returns true if a rule is about this command, and about this outcome or all of them.
fn names(rule: &StepBody, command: CommandId, outcome: OutcomeId) -> bool {
    rule.command == Some(command) && rule.outcome.is_none_or(|wanted| wanted == outcome)
}

/// A command with the outcome that has answered it.
#[derive(Clone, Copy)]
pub(crate) struct AnsweredCommand<'a> {
    pub(crate) id: CommandId,
    pub(crate) outcome: OutcomeId,
    pub(crate) input: &'a Input,
}

pub(crate) struct Judge<'a> {
    system: &'a System,
    pub(crate) rules: Vec<Watched<'a>>,
    /// The result of each rule so far, for the whole log. A rule is broken there only if every explanation breaks it.
    pub(crate) standings: Standings<'a>,
    /// The time of the line that any tracker has turned to last. Rules take `now` from it.
    pub(crate) clock: Cell<LineClock>,
}

/// The time of a line, as the rules read it.
#[derive(Clone, Copy, Default)]
pub(crate) struct LineClock {
    /// The instants of its step.
    pub(crate) window: Window,
    /// The length of its day in milliseconds if it has only a date, and else 0.
    pub(crate) span: i64,
}

impl LineClock {
    /// The instants at which the rows may have been as the line shows them: the end of its step, and the `span` before.
    fn shown_window(self) -> Window {
        self.window.end(self.span)
    }
}

impl<'a> Judge<'a> {
    /// Creates a judge, and adds the indexes of its rules to `plans`.
    pub(crate) fn new(system: &'a System, plans: &mut IndexPlans<'a>) -> Self {
        let rules = system.rules.iter().enumerate().filter_map(|(id, rule)| Watched::new(id, rule, plans)).collect();
        Self { system, rules, standings: Standings::new(system), clock: Cell::default() }
    }

    /// The rules that read several rows.
    pub(crate) fn relating(&self) -> impl Iterator<Item = &Watched<'a>> {
        self.rules.iter().filter(|rule| rule.relates)
    }

    pub(crate) fn reads_clock(&self) -> bool {
        self.rules.iter().any(|rule| rule.reads_clock)
    }

    pub(crate) fn has_step_rules(&self, entity: EntityId) -> bool {
        self.rules.iter().any(|rule| matches!(rule.subject, RuleSubject::Step(body) if body.entity == entity))
    }

    /// Brings the indexes of the rules up to date after a step, and refills their budgets.
    /// Call it before `world`, `idle_world` and `step`, which otherwise read all rows.
    pub(crate) fn prepare(&self, knowledge: &mut Knowledge, line: u64) {
        for rule in self.relating() {
            if self.standings.is_broken(rule.id) {
                knowledge.indexes.drop_range(rule.indexes.clone());
                continue;
            }
            rule.budget.refill();
            self.metered(rule, line, |meter| knowledge.refresh_indexes(self.system, rule.indexes.clone(), meter));
        }
    }

    /// Lets each rule that ran out of its budget be evaluated once more. The next `prepare` ends its pause.
    pub(crate) fn grant_last_budget(&self) {
        self.relating().for_each(|rule| rule.budget.grant_last());
    }

    /// Does work within the budget of a rule. If that is not enough, the rule is in doubt and there is no result.
    fn metered<T>(&self, rule: &Watched, line: u64, work: impl FnOnce(&Meter) -> T) -> Option<T> {
        match rule.budget.spend(work) {
            Metered::Done(result) => Some(result),
            Metered::RanOut => {
                self.standings.mark_doubted(rule.id, line, Doubt::Cost);
                None
            }
            Metered::Paused => None,
        }
    }

    /// Returns `None` if the rule is kept, is out of budget, or is broken already and needs no further finding.
    fn evaluate(
        &'a self,
        rule: &'a Watched,
        line: u64,
        evaluator: &TermEvaluator,
        condition: &Expr,
    ) -> Option<RuleFailure<'a>> {
        match self.is_kept(rule, line, evaluator, condition) {
            Term::Bool(true) => None,
            Term::Bool(false) => Some(RuleFailure { rule, is_broken: true, row: None }),
            _ => Some(RuleFailure::unknown(rule)),
        }
    }

    /// The condition under which a rule is kept. It is true wherever `evaluate` has no failure.
    fn is_kept(&self, rule: &Watched, line: u64, evaluator: &TermEvaluator, condition: &Expr) -> Term {
        // For a counted rule, the report has the number of rows that break it. For any other, the first line is enough.
        let value = if self.standings.is_broken(rule.id) && !rule.is_counted() {
            None
        } else if rule.relates {
            self.metered(rule, line, |meter| evaluator.with_meter(meter).holds(condition))
        } else {
            Some(evaluator.holds(condition))
        };
        // The breaking value is false for an `always`, and true for a `never` or a hazard.
        value.map_or(Term::Bool(true), |value| if rule.breaking_value { value.negated() } else { value })
    }

    /// An evaluator for rules, which have no input and no addressed row. Without `rows`, all rows are unknown.
    fn evaluator<'e>(&'e self, rows: Option<&'e Knowledge<'e>>, window: Window) -> TermEvaluator<'e> {
        TermEvaluator::new(self.system, rows, &[], RowRef::Unknown).during(window)
    }

    /// The rules about each row of an entity alone, with their conditions.
    fn row_rules(&self, entity: EntityId) -> impl Iterator<Item = (&Watched<'a>, &'a Expr)> {
        self.rules.iter().filter_map(move |rule| match rule.subject {
            RuleSubject::Row(quantified, body) if quantified == entity => Some((rule, body)),
            RuleSubject::Row(..) | RuleSubject::Step(_) | RuleSubject::World(_) => None,
        })
    }

    /// The rules about all rows together, with their conditions.
    fn world_rules(&self) -> impl Iterator<Item = (&Watched<'a>, &'a Expr)> {
        self.rules.iter().filter_map(|rule| match rule.subject {
            RuleSubject::World(body) => Some((rule, body)),
            RuleSubject::Row(..) | RuleSubject::Step(_) => None,
        })
    }

    /// Evaluates the rules about each row alone.
    pub(crate) fn row(&'a self, line: u64, entity: EntityId, row: RowRef, failures: &mut Failures<'a>) {
        if row.is_absent() {
            return;
        }

        let without_rows = self.evaluator(None, self.clock.get().shown_window());
        for (rule, body) in self.row_rules(entity) {
            if row.is_unknown() {
                failures.push(RuleFailure::unknown(rule));
            } else {
                let failure = self.evaluate(rule, line, &without_rows.with_bound(row), body);
                failures.extend(failure.map(|failure| failure.with_row(entity, row)));
            }
        }
    }

    /// Evaluates the rules about each row alone that read `now`, on a row that has stayed as it is until an instant.
    pub(crate) fn idle_row(
        &'a self,
        line: u64,
        instant: i64,
        entity: EntityId,
        row: &Row,
        failures: &mut Failures<'a>,
    ) {
        let row = RowRef::Known(row);
        let without_rows = self.evaluator(None, Window::at(instant));
        for (rule, body) in self.row_rules(entity).filter(|(rule, _)| rule.reads_clock) {
            let failure = self.evaluate(rule, line, &without_rows.with_bound(row), body);
            failures.extend(failure.map(|failure| failure.with_row(entity, row)));
        }
    }

    /// Evaluates the rules over several rows that read `now`, on a world that has stayed as it is until an instant.
    pub(crate) fn idle_world(&'a self, line: u64, instant: i64, knowledge: &Knowledge, failures: &mut Failures<'a>) {
        let world = self.evaluator(Some(knowledge), Window::at(instant));
        for (rule, body) in self.world_rules().filter(|(rule, _)| rule.reads_clock) {
            failures.extend(self.evaluate(rule, line, &world, body));
        }
    }

    /// Evaluates the rules about a step of a row. `knowledge` is the world after the step.
    pub(crate) fn step(&'a self, line: u64, knowledge: &Knowledge, step: JudgedStep, failures: &mut Failures<'a>) {
        let JudgedStep { entity, before, after, .. } = step;
        for rule in &self.rules {
            let RuleSubject::Step(body) = rule.subject else { continue };
            if !step.is_covered_by(body) {
                continue;
            }
            if before.is_unknown() || after.is_unknown() {
                failures.push(RuleFailure::unknown(rule));
                continue;
            }

            let input = step.input_for(body);
            let evaluator = self.step_evaluator(knowledge, step, &input);
            let row = if after.is_absent() { before } else { after };
            let failure = self.evaluate(rule, line, &evaluator, &body.condition);
            failures.extend(failure.map(|failure| failure.with_row(entity, row)));
        }
    }

    /// The condition under which a step keeps a rule about one command, if this candidate has made it.
    pub(crate) fn when_kept(
        &self,
        line: u64,
        knowledge: &Knowledge,
        rule: &Watched,
        step: JudgedStep,
        Candidate { cause, input, .. }: &Candidate,
    ) -> Term {
        let RuleSubject::Step(body) = rule.subject else { return Term::Bool(true) };
        // Such a rule applies only to the row that the command addresses.
        if cause.via_also.is_some() || !names(body, cause.command_id, cause.outcome_id) || !step.has_rows_for(body) {
            return Term::Bool(true);
        }
        self.is_kept(rule, line, &self.step_evaluator(knowledge, step, input), &body.condition)
    }

    fn step_evaluator<'e>(&'e self, rows: &'e Knowledge, step: JudgedStep<'e>, input: &'e [Term]) -> TermEvaluator<'e> {
        let evaluator = TermEvaluator::new(self.system, Some(rows), input, step.before);
        evaluator.with_after(step.after).during(self.clock.get().window)
    }

    /// Evaluates the rules over several rows.
    pub(crate) fn world(&'a self, line: u64, knowledge: &Knowledge, failures: &mut Failures<'a>) {
        let world = self.evaluator(Some(knowledge), self.clock.get().shown_window());
        for (rule, body) in self.world_rules() {
            failures.extend(self.evaluate(rule, line, &world, body));
        }
    }
}
