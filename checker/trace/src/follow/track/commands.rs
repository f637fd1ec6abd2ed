//! Checks a line with a command: with the interpreter if all rows that it reads are known, else symbolically.
//!
//! The symbolic check lists the [`Execution`]s: each possible content of the addressed row, with each outcome that may
//! give the logged reply on it. Afterwards the row is one of those that they leave.
//!
//! For example, an order is `Open` or `Paid`, and the line says that `Ship` has shipped it. If only a paid order gives
//! that reply, there is one execution, and the order is `Shipped`. Without the reply, the rejection of the open order is
//! a second execution, and the order is `Open` or `Shipped`.
//!
//! A command of unknown effect was sent, and may or may not have been executed. Either the tracker *branches* into two,
//! of which one has executed it, or the command is *optional*: one tracker keeps the old contents of the rows among
//! their possibilities.

mod also;

use super::replies::replies;
use super::rules::LineKind;
use super::{Acceptance, LineResult, SearchPurpose, Tracker};
use crate::follow::explain::own_change;
use crate::follow::judge::{AnsweredCommand, Failures, JudgedStep, RuleFailure};
use crate::follow::knowledge::anything;
use crate::follow::symbolic::{Possibility, RowRef, Satisfiable, Solver, Term, TermEvaluator};
use crate::line::Exchange;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{Row, RowChange, StepResult, Value};
use selvedge_spec::ir::{Command, Due, EntityId, Outcome, OutcomeId};
use std::rc::Rc;

/// A way in which a command may have been answered.
struct Execution<'p> {
    before: RowRef<'p>,
    id: OutcomeId,
    outcome: &'p Outcome,
    after: Possibility,
}

impl Execution<'_> {
    /// Returns true if neither the outcome nor the row that it leaves depends on anything unknown.
    fn is_certain(&self) -> bool {
        self.after.condition.is(true) && (self.after.row.is_none() || self.after.constant().is_some())
    }
}

/// All ways in which a command may have been answered.
struct Executions<'p> {
    /// The possible contents of the addressed row before the command.
    before: &'p [Possibility],
    /// The executions that the solver has not refuted.
    all: Vec<Execution<'p>>,
    /// The solver's answer to whether any of them is possible.
    answer: Satisfiable,
}

/// A row that the interpreter has addressed or changed, with its old content.
struct InterpretedRow<'e> {
    entity: EntityId,
    key: Value,
    before: Option<Row>,
    command: Option<AnsweredCommand<'e>>,
}

/// A row that a command may have changed with `also`.
struct OtherRow {
    entity: EntityId,
    key: Value,
    before: Rc<[Possibility]>,
}

impl<'a> Tracker<'a> {
    /// Checks a command and its reply, and applies it if it is explained.
    pub(super) fn check_command(&mut self, exchange: &Exchange, may_branch: bool) -> LineResult<'a> {
        // A command begins a new step, so the rows that waited for the end of a step are stored.
        if !self.sighted.is_empty() {
            self.store_waiting_lines();
            self.judge_observed();
        }
        // Time has passed since the last line, which alone can break a rule.
        self.judge_idle_before(exchange);

        let system = self.setup.system;
        let branches = exchange.is_uncertain && may_branch && self.needs_branches();
        let without_effect = if branches { Some(Box::new(self.clone())) } else { None };
        let is_optional = exchange.is_uncertain && !branches;

        // Breaches are recorded during the check, and depend on the transactions after this line. So the line is added
        // first, and taken back if it is unexplained.
        let old_transactions = self.transactions.clone();
        self.transactions.add(system, exchange);
        if !self.check_reply(exchange, is_optional) {
            self.transactions = old_transactions;
            return LineResult::Unexplained;
        }
        without_effect.map_or(LineResult::Explained, LineResult::Ambiguous)
    }

    /// Applies a command, by the interpreter or symbolically. Returns false if it cannot give the logged reply.
    fn check_reply(&mut self, exchange: &Exchange, is_optional: bool) -> bool {
        let setup = self.setup;
        let system = setup.system;
        let traits = setup.explainer.traits(exchange.command);
        let knows_now = setup.explainer.window.get().exact().is_some() || !traits.reads_clock;
        let can_interpret = self.knows_all_for(exchange) && knows_now && !is_optional;
        // The interpreter has no indexes. Where they can answer, it is only the fallback for an uncertain result.
        if can_interpret && !traits.is_indexed {
            return self.interpret(exchange);
        }

        let before = self.knowledge.possibilities(system, exchange.entity, exchange.key(system));
        let executions = self.executions(exchange, exchange.reply.as_ref(), &before);
        if can_interpret && !executions.all.iter().all(Execution::is_certain) {
            return self.interpret(exchange);
        }

        if !executions.all.is_empty() && executions.all.iter().all(|execution| execution.outcome.is_rejection()) {
            self.note_rejection(exchange);
        }
        self.apply_executions(exchange, &executions, is_optional)
    }

    /// Returns true if a command of unknown effect needs a tracker for each case. The possibilities of single rows
    /// cannot say that several rows depend on one command, which matters if a command or a rule relates them.
    fn needs_branches(&self) -> bool {
        let setup = self.setup;
        setup.explainer.relates_rows()
            || (setup.purpose != SearchPurpose::EachRow && setup.judge.relating().any(|rule| !rule.is_hazard))
    }

    /// Executes a command on known rows at a known instant. Returns false if it gives another reply.
    fn interpret(&mut self, exchange: &Exchange) -> bool {
        let Ok(step) = self.setup.explainer.interpret(&self.knowledge, exchange) else {
            // The row contradicts the facts of its state, and an earlier line was reported for it.
            self.assume_exchange(exchange);
            return true;
        };
        if exchange.reply.as_ref().is_some_and(|reply| *reply != Reply::from_step(exchange.command, &step)) {
            return false;
        }
        if exchange.has_succeeded && is_refusal(self.setup.system.command(exchange.command), step.outcome) {
            return false;
        }
        if step.error.is_some() {
            self.note_rejection(exchange);
        }

        self.apply_interpreted(step, exchange);
        true
    }

    /// Counts a rejection as an assumption, if the line has no reply that shows it.
    fn note_rejection(&mut self, exchange: &Exchange) {
        if exchange.reply.is_none() && !exchange.is_uncertain {
            self.assumptions.rejected.add(self.line);
        }
    }

    fn evaluator<'e>(&'e self, input: &'e [Term], row: RowRef<'e>) -> TermEvaluator<'e> {
        TermEvaluator::new(self.setup.system, self.others(), input, row).during(self.setup.explainer.window.get())
    }

    /// Returns true if all rows that a command can read or change are known.
    pub(super) fn knows_all_for(&self, exchange: &Exchange) -> bool {
        if self.setup.explainer.traits(exchange.command).relates_rows {
            return !self.setup.ignores_others && self.knowledge.knows_all();
        }
        self.knowledge.knows_row(exchange.entity, exchange.key(self.setup.system))
    }

    /// Applies the command of an unexplained line.
    pub(super) fn accept_exchange(&mut self, exchange: &Exchange) -> Acceptance {
        self.transactions.add(self.setup.system, exchange);
        self.assume_exchange(exchange)
    }

    /// Applies a command that does not fit its row, as if the row could have had any content.
    fn assume_exchange(&mut self, exchange: &Exchange) -> Acceptance {
        let system = self.setup.system;
        let key = exchange.key(system);
        let any_content = anything(system, exchange.entity, key);
        if self.setup.options.gaps {
            let with_logged_reply = self.executions(exchange, exchange.reply.as_ref(), &any_content);
            if self.apply_executions(exchange, &with_logged_reply, false) {
                return Acceptance::Gap;
            }
        }

        // Nothing says what the command has done. Any outcome may have changed other rows, or none: it is optional.
        let with_any_reply = self.executions(exchange, None, &any_content);
        self.apply_executions(exchange, &with_any_reply, true);
        self.knowledge.forget(system, exchange.entity, key);
        Acceptance::Forced
    }

    /// Applies a step of the interpreter, and evaluates the rules on it.
    fn apply_interpreted(&mut self, step: StepResult, exchange: &Exchange) {
        let command = Some(AnsweredCommand { id: exchange.command, outcome: step.outcome, input: &exchange.input });
        if step.change == RowChange::Unchanged && step.others.is_empty() {
            let mut failures = self.judge_world();
            let row = self.knowledge.row(step.entity, &step.key);
            let judged = JudgedStep { entity: step.entity, before: row, after: row, command };
            self.setup.judge.step(self.line, &self.knowledge, judged, &mut failures);
            return self.record(failures, LineKind::Command);
        }
        for related in &step.others {
            self.judge_idle_row(related.entity, &related.key);
        }

        // Rules read the world after the whole step, so all rows are stored first.
        let mut changed = Vec::new();
        let before = self.store_change(step.entity, &step.key, step.change);
        changed.push(InterpretedRow { entity: step.entity, key: step.key, before, command });
        for related in step.others {
            let before = self.store_change(related.entity, &related.key, related.change);
            changed.push(InterpretedRow { entity: related.entity, key: related.key, before, command: None });
        }

        let judge = self.setup.judge;
        let mut failures = self.judge_world();
        for InterpretedRow { entity, key, before, command } in changed {
            let after = self.knowledge.row(entity, &key);
            let judged = JudgedStep { entity, before: before.as_ref().into(), after, command };
            judge.row(self.line, entity, after, &mut failures);
            judge.step(self.line, &self.knowledge, judged, &mut failures);
        }
        self.record(failures, LineKind::Command);
    }

    /// Changes a known row, and returns its old content.
    fn store_change(&mut self, entity: EntityId, key: &Value, change: RowChange) -> Option<Row> {
        let before = self.knowledge.world.row(entity, key).cloned();
        match change {
            RowChange::Unchanged => {}
            RowChange::Created(row) | RowChange::Replaced(row) => self.knowledge.put(entity, key, Some(row)),
            RowChange::Deleted => self.knowledge.put(entity, key, None),
        }
        before
    }

    /// The ways in which a command gives the reply on these contents of its row. Without a reply, any outcome may.
    fn executions<'p>(&self, exchange: &Exchange, reply: Option<&Reply>, before: &'p [Possibility]) -> Executions<'p>
    where
        'a: 'p,
    {
        let system = self.setup.system;
        let command = system.command(exchange.command);
        let key = exchange.key(system);
        let input: Vec<Term> = exchange.input.0.iter().map(Term::from).collect();

        let mut solver = Solver::default();
        let mut best = Satisfiable::No;
        let mut executions = Vec::new();
        for possibility in before {
            let row = possibility.row();
            let step = self.evaluator(&input, row);
            for id in command.outcome_ids().filter(|id| reply.is_none_or(|reply| reply.outcome == *id)) {
                let outcome = command.outcome(id);
                if exchange.has_succeeded && is_refusal(command, id) {
                    continue;
                }

                let mut condition = possibility.condition.clone().and(|| step.answers(command, id));
                if let Some(reply) = reply {
                    condition = condition.and(|| replies(&step, outcome, reply));
                }
                let answer = solver.solve(&condition);
                if answer != Satisfiable::No {
                    best = best.max(answer);
                    let after = step.apply(own_change(command, outcome), &key.into(), row, condition);
                    executions.extend(after.map(|after| Execution { before: row, id, outcome, after }));
                }
            }
        }
        Executions { before, all: executions, answer: best }
    }

    /// Records that one of these executions took place, or none if that is optional. Returns false if there is none.
    fn apply_executions(&mut self, exchange: &Exchange, executions: &Executions, is_optional: bool) -> bool {
        if !self.assume(executions.answer) {
            return false;
        }

        let system = self.setup.system;
        let input: Vec<Term> = exchange.input.0.iter().map(Term::from).collect();
        let changed = self.change_others(&input, &executions.all, is_optional);
        let unchanged = if is_optional { executions.before } else { &[] };
        let after = unchanged.iter().chain(executions.all.iter().map(|execution| &execution.after)).cloned().collect();
        self.knowledge.put_one_of(system, exchange.entity, exchange.key(system), after);

        // `assume_exchange` makes even a command of known effect optional. Its executions then prove no breach.
        let is_assumed = is_optional && !exchange.is_uncertain;
        if !is_assumed {
            self.judge_executions(exchange, &executions.all, &changed, is_optional);
        }
        true
    }

    /// Evaluates the rules on a command of which one of these executions took place, or none if it is optional.
    fn judge_executions(
        &mut self,
        exchange: &Exchange,
        executions: &[Execution],
        others: &[OtherRow],
        is_optional: bool,
    ) {
        let judge = self.setup.judge;
        let mut failures = self.judge_world();

        for OtherRow { entity, key, before } in others {
            let after = self.knowledge.row(*entity, key);
            judge.row(self.line, *entity, after, &mut failures);
            for possibility in before.iter() {
                // Unless the row has visibly changed, the command may not have selected it.
                let has_visibly_changed = before.len() == 1
                    && matches!(after, RowRef::Known(row) if possibility.constant().is_some_and(|old| old != *row));
                let mut step_failures = Vec::new();
                let step = JudgedStep { entity: *entity, before: possibility.row(), after, command: None };
                judge.step(self.line, &self.knowledge, step, &mut step_failures);
                for failure in step_failures {
                    failures.push(RuleFailure { is_broken: failure.is_broken && has_visibly_changed, ..failure });
                }
            }
        }

        let mut by_execution = Vec::with_capacity(executions.len());
        for execution in executions {
            let command = Some(AnsweredCommand { id: exchange.command, outcome: execution.id, input: &exchange.input });
            let after = execution.after.row();
            let step = JudgedStep { entity: exchange.entity, before: execution.before, after, command };
            let mut step_failures = Vec::new();
            judge.row(self.line, exchange.entity, after, &mut step_failures);
            judge.step(self.line, &self.knowledge, step, &mut step_failures);
            by_execution.push(step_failures);
        }

        let common = merge_failures(&by_execution);
        self.record(failures, LineKind::Command);
        self.record(common, if is_optional { LineKind::UncertainCommand } else { LineKind::Command });
    }
}

/// Any of the executions may be the true one, so a rule is broken only if all break it. Other failures become unknown.
fn merge_failures<'a>(by_execution: &[Failures<'a>]) -> Failures<'a> {
    let mut merged = Vec::new();
    for failure in by_execution.iter().flatten() {
        let is_broken = by_execution.iter().all(|failures| breaks_rule(failures, failure.rule.id));
        merged.push(RuleFailure { is_broken, ..failure.clone() });
    }
    merged
}

fn breaks_rule(failures: &[RuleFailure], rule: usize) -> bool {
    failures.iter().any(|failure| failure.rule.id == rule && failure.is_broken)
}

/// Returns true for an outcome that no event log would list as an activity: a rejection, or a timer that is not due.
fn is_refusal(command: &Command, outcome: OutcomeId) -> bool {
    command.outcome(outcome).is_rejection() || is_not_due(command, outcome)
}

pub(super) fn is_not_due(command: &Command, outcome: OutcomeId) -> bool {
    command.due.is_some() && outcome == Due::NOT_DUE
}
