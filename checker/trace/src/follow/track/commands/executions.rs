//! Executes a command symbolically, because a row or the instant is not known.
//!
//! The [`Execution`]s are each possible content of the addressed row, with each outcome that may give the logged reply
//! on it. Afterwards the row is one of those that they leave.
//!
//! For example, an order is `Open` or `Paid`, and the line says that `Ship` has shipped it. If only a paid order gives
//! that reply, there is one execution, and the order is `Shipped`. Without the reply, the rejection of the open order
//! is a second execution, and the order is `Open` or `Shipped`.

use super::Certainty;
use super::also::OtherRow;
use crate::follow::explain::own_change;
use crate::follow::judge::{AnsweredCommand, Failures, JudgedStep, RuleFailure};
use crate::follow::symbolic::{Possibility, RowRef, Satisfiable, Solver, Term, TermEvaluator};
use crate::follow::track::Tracker;
use crate::follow::track::replies::replies;
use crate::follow::track::rules::LineKind;
use crate::line::Exchange;
use selvedge_spec::ir::{Outcome, OutcomeId};

/// The answer that an execution has to give.
#[derive(Clone, Copy)]
pub(super) enum WantedAnswer {
    /// The reply or the result of the line, if it has one.
    Logged,
    Any,
}

/// A way in which a command may have been answered.
pub(super) struct Execution<'p> {
    pub(super) before: RowRef<'p>,
    pub(super) id: OutcomeId,
    pub(super) outcome: &'p Outcome,
    after: Possibility,
}

impl Execution<'_> {
    /// Returns true if neither the outcome nor the row that it leaves depends on anything unknown.
    pub(super) fn is_certain(&self) -> bool {
        self.after.condition.is(true) && (self.after.row.is_none() || self.after.constant().is_some())
    }
}

/// All ways in which a command may have been answered.
pub(super) struct Executions<'p> {
    /// The possible contents of the addressed row before the command.
    before: &'p [Possibility],
    /// The executions that the solver has not refuted.
    pub(super) all: Vec<Execution<'p>>,
    /// The solver's answer to whether any outcome can give the reply.
    answer: Satisfiable,
}

impl<'a> Tracker<'a> {
    pub(super) fn evaluator<'e>(&'e self, input: &'e [Term], row: RowRef<'e>) -> TermEvaluator<'e> {
        let rows_for_guards = self.others();
        TermEvaluator::new(self.setup.system, rows_for_guards, input, row).during(self.window)
    }

    /// The ways in which a command gives an answer on these contents of its row.
    pub(super) fn executions<'p>(
        &self,
        exchange: &Exchange,
        answer: WantedAnswer,
        before: &'p [Possibility],
    ) -> Executions<'p>
    where
        'a: 'p,
    {
        let system = self.setup.system;
        let command = system.command(exchange.command);
        let key = exchange.key(system);
        let input: Vec<Term> = exchange.input.0.iter().map(Term::from).collect();
        let (reply, result) = match answer {
            WantedAnswer::Logged => (exchange.reply.as_ref(), exchange.result),
            WantedAnswer::Any => (None, None),
        };

        let mut solver = Solver::default();
        let mut best = Satisfiable::No;
        let mut executions = Vec::new();
        for possibility in before {
            let row = possibility.row();
            let step = self.evaluator(&input, row);
            for id in command.outcome_ids().filter(|id| reply.is_none_or(|reply| reply.outcome == *id)) {
                let outcome = command.outcome(id);
                if result.is_some_and(|result| !result.admits(command, id)) {
                    continue;
                }

                let mut condition = possibility.condition.clone().and(|| step.answers(command, id));
                if let Some(reply) = reply {
                    condition = condition.and(|| replies(&step, outcome, reply));
                }
                let answer = solver.solve(&condition);
                if answer != Satisfiable::No {
                    best = best.or(answer);
                    let after = step.apply(own_change(command, outcome), &key.into(), row, condition);
                    executions.extend(after.map(|after| Execution { before: row, id, outcome, after }));
                }
            }
        }
        Executions { before, all: executions, answer: best }
    }

    /// Gives the rows the contents that these executions may leave, and records the failures of the rules. Returns
    /// false, and does neither, if the solver has refuted every outcome.
    pub(super) fn apply_executions(
        &mut self,
        exchange: &Exchange,
        executions: &Executions,
        certainty: Certainty,
    ) -> bool {
        if executions.answer == Satisfiable::No {
            return false;
        }
        self.note_if_undecided(executions.answer);

        let changed_by_also = self.store_results(exchange, executions, certainty);
        match certainty {
            Certainty::Executed => self.judge_results(exchange, executions, &changed_by_also, LineKind::Command),
            Certainty::MaybeExecuted => {
                self.judge_results(exchange, executions, &changed_by_also, LineKind::UncertainCommand);
            }
            Certainty::Unexplained => {}
        }
        true
    }

    /// Stores the contents that the executions may leave. Returns the rows that an `also` may have changed.
    fn store_results(&mut self, exchange: &Exchange, executions: &Executions, certainty: Certainty) -> Vec<OtherRow> {
        let system = self.setup.system;
        let input: Vec<Term> = exchange.input.0.iter().map(Term::from).collect();

        let changed_by_also = self.change_others(&input, &executions.all, certainty);

        let unchanged = if certainty == Certainty::Executed { &[] } else { executions.before };
        let after = unchanged.iter().chain(executions.all.iter().map(|execution| &execution.after)).cloned().collect();
        self.knowledge.put_one_of(system, exchange.entity, exchange.key(system), after);
        changed_by_also
    }

    /// Records the failures of the rules. `knowledge` has the new rows by now, and the arguments have the old.
    fn judge_results(
        &mut self,
        exchange: &Exchange,
        executions: &Executions,
        changed_by_also: &[OtherRow],
        kind_if_executed: LineKind,
    ) {
        // These failures are found in the stored rows, which cover a command that was not executed too.
        let mut in_any_case = self.world_failures();
        for other in changed_by_also {
            self.add_failures_of_other_row(other, &mut in_any_case);
        }
        // These are found in the executions, so they prove nothing if none took place.
        let if_executed = self.failures_of_addressed_row(exchange, &executions.all);

        self.record(in_any_case, LineKind::Command);
        self.record(if_executed, kind_if_executed);
    }

    /// Evaluates the rules on a row that an `also` may have changed, and on its step from each old content.
    fn add_failures_of_other_row(&self, other: &OtherRow, failures: &mut Failures<'a>) {
        let judge = self.setup.judge;
        let OtherRow { entity, key, before } = other;
        let after = self.knowledge.row(*entity, key);
        judge.row(self.line, *entity, after, failures);

        for possibility in before.iter() {
            // Unless the row has visibly changed, the command may not have selected it, and then there was no step.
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

    /// Evaluates the rules on the addressed row and its step, in each execution.
    fn failures_of_addressed_row(&self, exchange: &Exchange, executions: &[Execution]) -> Failures<'a> {
        let judge = self.setup.judge;
        let mut by_execution = Vec::with_capacity(executions.len());
        for execution in executions {
            let command = Some(AnsweredCommand { id: exchange.command, outcome: execution.id, input: &exchange.input });
            let after = execution.after.row();
            let step = JudgedStep { entity: exchange.entity, before: execution.before, after, command };
            let mut failures = Vec::new();
            judge.row(self.line, exchange.entity, after, &mut failures);
            judge.step(self.line, &self.knowledge, step, &mut failures);
            by_execution.push(failures);
        }
        merge_failures(&by_execution)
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
