//! Evaluates the declared rules along a log. A rule is broken only if no unknown value could save it, and kept only if
//! none could break it.
//!
//! For example, a rule says that no two bookings have the same seat. Two known bookings of seat 4 break it, whatever
//! the other rows are. If the known seats differ and further bookings may exist, its value is unknown.
//!
//! The judge only returns [`RuleFailure`]s. They hold for one explanation of the log, so `track` and `order` decide
//! what follows from them.
//!
//! A rule over several rows has a *budget* of rows that it may read. If that runs out, the rule is put in doubt and
//! *paused* until later steps have filled the budget again. A skipped rule must never count as kept.

use super::index::{IndexPlans, Meter, Reads};
use super::knowledge::Knowledge;
use super::standing::{Doubt, Standings};
use super::symbolic::{RowRef, Term, TermEvaluator};
use crate::line::{RowId, Window};
use selvedge_spec::interpret::{Input, Row};
use selvedge_spec::ir::{Change, CommandId, EntityId, Expr, OutcomeId, Rule, RuleBody, RuleKind, StepBody, System};
use std::cell::Cell;
use std::ops::Range;

/// The initial budget of a rule, in rows. A paused rule resumes when its budget is back at this level.
const BUDGET: usize = 20_000_000;

/// The number of rows that each step adds to a rule's budget.
const BUDGET_PER_STEP: usize = 1_000;

/// The number of rows that a rule may read after the last line.
const LAST_BUDGET: usize = 100_000_000;

/// The part of a log on which a rule is evaluated.
#[derive(Clone, Copy)]
pub(crate) enum RuleSubject<'a> {
    /// Each row of an entity alone, with the body of the rule's quantifier.
    Row(EntityId, &'a Expr),
    Step(&'a StepBody),
    World(&'a Expr),
}

impl<'a> RuleSubject<'a> {
    /// `None` if no log can break the rule.
    pub(crate) fn of(rule: &'a Rule) -> Option<Self> {
        match &rule.body {
            _ if matches!(rule.kind, RuleKind::Reach | RuleKind::Eventually) => None,
            // One row alone can break `always all`, or satisfy the `some` of a forbidden condition.
            RuleBody::World(Expr::Quantified { all, entity, body })
                if *all == (rule.kind == RuleKind::Always) && !Reads::of(body, &[*entity]).has_other_rows() =>
            {
                Some(Self::Row(*entity, body))
            }
            RuleBody::World(body) => Some(Self::World(body)),
            // A log does not show the row on which a command was issued.
            RuleBody::Step(body) if !body.reads_basis() => Some(Self::Step(body)),
            _ => None,
        }
    }
}

/// A rule or a hazard that a log can break or meet.
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts about a rule")]
pub(crate) struct Watched<'a> {
    /// The position in the declaration.
    pub(crate) id: usize,
    pub(crate) subject: RuleSubject<'a>,
    pub(crate) is_hazard: bool,
    /// True if it reads several rows.
    pub(crate) relates: bool,
    /// True if it can become broken while no row changes.
    reads_clock: bool,
    /// The value of the condition that breaks it.
    breaking_value: bool,
    reads: Reads,
    /// The positions of the indexes for its aggregates.
    indexes: Range<usize>,
    /// The number of rows that it may still read.
    budget: Cell<usize>,
    /// True while a budget that ran out fills up again.
    is_paused: Cell<bool>,
}

impl<'a> Watched<'a> {
    /// Adds the indexes of a rule to `plans`. Returns `None` if no log can break it.
    fn new(id: usize, rule: &'a Rule, plans: &mut IndexPlans<'a>) -> Option<Self> {
        let subject = RuleSubject::of(rule)?;
        let (reads, indexes) = match subject {
            RuleSubject::Row(..) => (Reads::default(), 0..0),
            RuleSubject::Step(StepBody { condition, .. }) | RuleSubject::World(condition) => {
                (Reads::of(condition, &[]), plans.add(condition, true))
            }
        };
        Some(Watched {
            id,
            subject,
            is_hazard: rule.kind == RuleKind::Hazard,
            relates: matches!(subject, RuleSubject::World(_)) || reads.has_other_rows(),
            reads_clock: matches!(subject, RuleSubject::Row(_, body) | RuleSubject::World(body) if body.reads_clock()),
            breaking_value: rule.kind != RuleKind::Always,
            reads,
            indexes,
            budget: BUDGET.into(),
            is_paused: false.into(),
        })
    }

    /// Returns true if the report counts every row that breaks the rule, and not only the first line.
    pub(crate) fn is_counted(&self) -> bool {
        !self.relates && !self.is_hazard
    }

    /// Returns true if a declared change of some row can decide whether the rule is broken.
    pub(crate) fn may_notice(&self, change: Change) -> bool {
        self.reads.may_notice(change)
    }
}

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
    /// The instants of the step of the current line. The tracker sets this field and `span` before each line.
    pub(crate) window: Cell<Window>,
    /// The length of the line's day in milliseconds if it has only a date, and else 0.
    pub(crate) span: Cell<i64>,
}

impl<'a> Judge<'a> {
    /// Creates a judge, and adds the indexes of its rules to `plans`.
    pub(crate) fn new(system: &'a System, plans: &mut IndexPlans<'a>) -> Self {
        let rules = system.rules.iter().enumerate().filter_map(|(id, rule)| Watched::new(id, rule, plans)).collect();
        Self { system, rules, standings: Standings::new(system), window: Cell::default(), span: Cell::default() }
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
            if rule.budget.get() < BUDGET {
                rule.budget.update(|rows| rows + BUDGET_PER_STEP);
            } else {
                rule.is_paused.set(false);
            }
            self.metered(rule, line, |meter| knowledge.refresh_indexes(self.system, rule.indexes.clone(), meter));
        }
    }

    /// Lets each rule that ran out of its budget be evaluated once more. The next `prepare` ends its pause.
    pub(crate) fn grant_last_budget(&self) {
        self.relating().for_each(|rule| rule.budget.set(LAST_BUDGET));
    }

    /// Does work within the budget of a rule. If that is not enough, the rule is in doubt and there is no result.
    fn metered<T>(&self, rule: &Watched, line: u64, work: impl FnOnce(&Meter) -> T) -> Option<T> {
        if rule.is_paused.get() {
            return None;
        }
        let meter = Meter::new(rule.budget.get());
        let result = work(&meter);
        rule.budget.set(meter.left().unwrap_or(0));
        if meter.left().is_none() {
            rule.is_paused.set(true);
            self.standings.mark_doubted(rule.id, line, Doubt::Cost);
            return None;
        }
        Some(result)
    }

    /// Returns `None` if the rule is kept, is out of budget, or is broken already and needs no further finding.
    fn evaluate(
        &'a self,
        rule: &'a Watched,
        line: u64,
        evaluator: &TermEvaluator,
        condition: &Expr,
    ) -> Option<RuleFailure<'a>> {
        if self.standings.is_broken(rule.id) && !rule.is_counted() {
            return None;
        }
        let value = if rule.relates {
            self.metered(rule, line, |meter| evaluator.with_meter(meter).holds(condition))?
        } else {
            evaluator.holds(condition)
        };

        let is_broken = match value {
            Term::Bool(value) if value == rule.breaking_value => true,
            Term::Bool(_) => return None,
            _ => false,
        };
        Some(RuleFailure { rule, is_broken, row: None })
    }

    /// The instants at which the rows may have been as the current line shows them.
    fn shown_window(&self) -> Window {
        self.window.get().end(self.span.get())
    }

    /// Evaluates the rules about each row alone.
    pub(crate) fn row(&'a self, line: u64, entity: EntityId, row: RowRef, failures: &mut Failures<'a>) {
        if row.is_absent() {
            return;
        }
        let outside = TermEvaluator::new(self.system, None, &[], RowRef::Unknown).during(self.shown_window());
        for rule in &self.rules {
            let RuleSubject::Row(quantified, body) = rule.subject else { continue };
            if quantified != entity {
                continue;
            }
            if row.is_unknown() {
                failures.push(RuleFailure::unknown(rule));
            } else {
                let failure = self.evaluate(rule, line, &outside.with_bound(row), body);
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
        for rule in self.rules.iter().filter(|rule| rule.reads_clock) {
            if let RuleSubject::Row(quantified, body) = rule.subject
                && quantified == entity
            {
                let outside = TermEvaluator::new(self.system, None, &[], RowRef::Unknown).during(Window::at(instant));
                let failure = self.evaluate(rule, line, &outside.with_bound(RowRef::Known(row)), body);
                failures.extend(failure.map(|failure| failure.with_row(entity, RowRef::Known(row))));
            }
        }
    }

    /// Evaluates the rules over several rows that read `now`, on a world that has stayed as it is until an instant.
    pub(crate) fn idle_world(&'a self, line: u64, instant: i64, knowledge: &Knowledge, failures: &mut Failures<'a>) {
        for rule in self.rules.iter().filter(|rule| rule.reads_clock) {
            if let RuleSubject::World(body) = rule.subject {
                let world = TermEvaluator::new(self.system, Some(knowledge), &[], RowRef::Unknown);
                failures.extend(self.evaluate(rule, line, &world.during(Window::at(instant)), body));
            }
        }
    }

    /// Evaluates the rules about a step of a row. `knowledge` is the world after the step.
    pub(crate) fn step(&'a self, line: u64, knowledge: &Knowledge, step: JudgedStep, failures: &mut Failures<'a>) {
        let JudgedStep { entity, before, after, command } = step;

        for rule in &self.rules {
            let RuleSubject::Step(body) = rule.subject else { continue };
            if body.entity != entity {
                continue;
            }
            if (before.is_absent() || after.is_absent()) && !body.covers_absent_rows() {
                continue;
            }

            let mut input = Vec::new();
            if let Some(wanted) = body.command {
                // A rule about one command skips steps without a command. If the log hides it, `RuleGap` reports that.
                let Some(command) = command else { continue };
                let applies = command.id == wanted && body.outcome.is_none_or(|outcome| outcome == command.outcome);
                if !applies {
                    continue;
                }
                input = command.input.0.iter().map(Term::from).collect();
            }

            if before.is_unknown() || after.is_unknown() {
                failures.push(RuleFailure::unknown(rule));
                continue;
            }

            let evaluator = TermEvaluator::new(self.system, Some(knowledge), &input, before)
                .with_after(after)
                .during(self.window.get());
            let row = if after.is_absent() { before } else { after };
            let failure = self.evaluate(rule, line, &evaluator, &body.condition);
            failures.extend(failure.map(|failure| failure.with_row(entity, row)));
        }
    }

    /// Evaluates the rules over several rows.
    pub(crate) fn world(&'a self, line: u64, knowledge: &Knowledge, failures: &mut Failures<'a>) {
        let world = TermEvaluator::new(self.system, Some(knowledge), &[], RowRef::Unknown).during(self.shown_window());
        for rule in &self.rules {
            if let RuleSubject::World(body) = rule.subject {
                failures.extend(self.evaluate(rule, line, &world, body));
            }
        }
    }
}
