//! Executes a command with the interpreter, which needs all rows that it reads, and the instant if it reads `now`.

use crate::follow::judge::{AnsweredCommand, JudgedStep};
use crate::follow::track::Tracker;
use crate::follow::track::rules::LineKind;
use crate::line::Exchange;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{Row, RowChange, StepResult, Value};
use selvedge_spec::ir::EntityId;

/// A row that the interpreter has addressed or changed, with its old content.
struct InterpretedRow<'e> {
    entity: EntityId,
    key: Value,
    before: Option<Row>,
    /// `None` for a row of an `also`, which the command does not address.
    command: Option<AnsweredCommand<'e>>,
}

impl Tracker<'_> {
    /// Executes a command on known rows at a known instant. Returns false if its answer contradicts the line.
    pub(super) fn interpret(&mut self, exchange: &Exchange) -> bool {
        let Ok(step) = self.setup.explainer.interpret(&self.knowledge, exchange, self.window) else {
            // The row contradicts the facts of its state, and an earlier line was reported for it.
            self.assume_exchange(exchange);
            return true;
        };
        if exchange.reply.as_ref().is_some_and(|reply| *reply != Reply::from_step(exchange.command, &step)) {
            return false;
        }
        let command = self.setup.system.command(exchange.command);
        if exchange.result.is_some_and(|result| !result.admits(command, step.outcome)) {
            return false;
        }
        self.note_refusals(exchange, std::iter::once(step.outcome));

        self.apply_interpreted(step, exchange);
        true
    }

    /// Applies a step of the interpreter, and evaluates the rules on it.
    fn apply_interpreted(&mut self, step: StepResult, exchange: &Exchange) {
        let command = Some(AnsweredCommand { id: exchange.command, outcome: step.outcome, input: &exchange.input });
        if step.change == RowChange::Unchanged && step.others.is_empty() {
            let mut failures = self.world_failures();
            let row = self.knowledge.row(step.entity, &step.key);
            let judged = JudgedStep { entity: step.entity, before: row, after: row, command };
            self.setup.judge.step(self.line, &self.knowledge, judged, &mut failures);
            return self.record(failures, LineKind::Command);
        }
        // The old content of a row may have broken a rule that reads `now` while it waited for this command.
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
        let mut failures = self.world_failures();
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
}
