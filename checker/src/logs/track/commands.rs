//! Checks a line with a command: with the interpreter if all rows that it reads are known, else symbolically.

use super::replies::replies;
use super::{LineResult, Tracker};
use crate::logs::explain::own_change;
use crate::logs::knowledge::anything;
use crate::logs::line::Exchange;
use crate::logs::symbolic::{Evaluator, Possibility, RowRef, Satisfiable, Solver, Term};
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{self, RowChange, StepResult, Value};
use selvedge_spec::ir::{Effect, EntityId, Outcome, OutcomeId, Target};
use std::collections::BTreeSet;

/// A way in which a command may have been answered.
struct Execution<'p> {
    before: RowRef<'p>,
    id: OutcomeId,
    outcome: &'p Outcome,
    after: Possibility,
}

impl<'a> Tracker<'a> {
    pub(super) fn exchange(&mut self, exchange: &Exchange, may_branch: bool) -> LineResult<'a> {
        self.store_lines();
        let system = self.setup.system;
        // Possibilities of single rows cannot say that several rows depend on one command.
        let branches = exchange.is_uncertain && may_branch && self.setup.explainer.relates.contains(&true);
        let without_effect = branches.then(|| Box::new(self.clone()));
        let is_optional = exchange.is_uncertain && !branches;
        if self.knows_all_for(exchange) && !is_optional {
            let is_reply = |step: &StepResult, reply: &Reply| {
                (step.outcome, &step.event, &step.error) == (reply.outcome, &reply.event, &reply.error)
                    && step.more_events == reply.more_events
            };
            match interpret::step(system, &self.knowledge.world, exchange.command, &exchange.input) {
                Ok(step) if exchange.reply.as_ref().is_none_or(|reply| is_reply(&step, reply)) => {
                    self.apply(step, exchange);
                }
                Ok(_) => return LineResult::Unexplained,
                // The row contradicts the facts of its state, and an earlier line was reported for it.
                Err(_) => _ = self.accept_exchange(exchange),
            }
        } else {
            let before = self.knowledge.possibilities(system, exchange.entity, exchange.key(system));
            if !self.execute(exchange, exchange.reply.as_ref(), &before, is_optional) {
                return LineResult::Unexplained;
            }
        }
        without_effect.map_or(LineResult::Explained, LineResult::Ambiguous)
    }

    pub(super) fn knows_all_for(&self, exchange: &Exchange) -> bool {
        if self.setup.explainer.relates[exchange.command.0] {
            return !self.setup.ignores_others && self.knowledge.knows_all();
        }
        self.knowledge.knows_row(exchange.entity, exchange.key(self.setup.system))
    }

    pub(super) fn accept_exchange(&mut self, exchange: &Exchange) -> bool {
        let (system, key) = (self.setup.system, exchange.key(self.setup.system));
        let before = anything(system, exchange.entity, key);
        if self.setup.options.gaps && self.execute(exchange, exchange.reply.as_ref(), &before, false) {
            return true;
        }
        // Any outcome may have changed other rows.
        self.execute(exchange, None, &before, true);
        self.knowledge.forget(system, exchange.entity, key);
        false
    }

    /// Applies a step of the interpreter, and evaluates the rules on it.
    fn apply(&mut self, step: StepResult, exchange: &Exchange) {
        let (judge, mut broken) = (&self.setup.judge, Vec::new());
        let command = Some((exchange.command, step.outcome, &exchange.input));
        if step.change == RowChange::Unchanged && step.others.is_empty() {
            let row = self.knowledge.row(step.entity, &step.key);
            judge.step(self.others(), (step.entity, row, row), command, &mut broken);
            return self.conclude(broken);
        }
        let others = step.others.into_iter().map(|other| (other.entity, other.key, other.change, None));
        let mut changes = Vec::new();
        for (entity, key, change, command) in
            std::iter::once((step.entity, step.key, step.change, command)).chain(others)
        {
            let before = self.knowledge.world.row(entity, &key).cloned();
            match change {
                RowChange::Unchanged => {}
                RowChange::Created(row) | RowChange::Replaced(row) => self.knowledge.put(entity, &key, Some(row)),
                RowChange::Deleted => self.knowledge.put(entity, &key, None),
            }
            changes.push((entity, key, before, command));
        }
        for (entity, key, before, command) in changes {
            let after = self.knowledge.row(entity, &key);
            judge.row(entity, after, &mut broken);
            judge.step(self.others(), (entity, before.as_ref().into(), after), command, &mut broken);
        }
        self.conclude(broken);
    }

    /// Records the rules that a command breaks. If lines may be missing, the computed rows prove nothing.
    fn conclude(&mut self, mut broken: Vec<usize>) {
        self.setup.judge.world(self.others(), &mut broken);
        if !self.setup.options.gaps {
            self.record_broken(broken);
        }
    }

    /// Executes a command on each possible content of its row. Returns false if none gives the reply.
    fn execute(
        &mut self,
        exchange: &Exchange,
        reply: Option<&Reply>,
        before: &[Possibility],
        is_optional: bool,
    ) -> bool {
        let (system, entity) = (self.setup.system, exchange.entity);
        let (command, key) = (system.command(exchange.command), exchange.key(system));
        let input: Vec<Term> = exchange.input.0.iter().map(Term::from).collect();
        let (mut solver, mut best, mut executions) = (Solver::default(), Satisfiable::No, Vec::new());
        for possibility in before {
            let before = possibility.row();
            let step = Evaluator::new(system, self.others(), &input, before);
            for id in command.outcome_ids().filter(|id| reply.is_none_or(|reply| reply.outcome == *id)) {
                let outcome = command.outcome(id);
                let condition = possibility.condition.clone().and(|| step.answers(command, id));
                let condition =
                    condition.and(|| reply.map_or(Term::Bool(true), |reply| replies(&step, outcome, reply)));
                let answer = solver.solve(&condition);
                if answer != Satisfiable::No {
                    best = best.max(answer);
                    let after = step.apply(own_change(command, outcome), &key.into(), before, condition);
                    executions.extend(after.map(|after| Execution { before, id, outcome, after }));
                }
            }
        }
        if !self.assume(best) {
            return false;
        }
        let changed = self.change_others(&input, &executions, is_optional);
        let unchanged = before.iter().filter(|_| is_optional);
        let after = unchanged.chain(executions.iter().map(|execution| &execution.after)).cloned().collect();
        self.knowledge.put_one_of(system, entity, key, after);
        if !is_optional {
            let judge = &self.setup.judge;
            let each = executions.iter().map(|Execution { before, id, after, .. }| {
                let (command, mut broken) = (Some((exchange.command, *id, &exchange.input)), Vec::new());
                judge.row(entity, after.row(), &mut broken);
                judge.step(self.others(), (entity, *before, after.row()), command, &mut broken);
                broken
            });
            let common = each.reduce(|all, own| all.into_iter().filter(|rule| own.contains(rule)).collect());
            let mut broken = common.unwrap_or_default();
            changed.iter().for_each(|(entity, key)| judge.row(*entity, self.knowledge.row(*entity, key), &mut broken));
            self.conclude(broken);
        }
        true
    }

    /// Applies the `also` clauses of the possible executions. Returns the rows that they may have changed.
    fn change_others(
        &mut self,
        input: &[Term],
        executions: &[Execution],
        is_optional: bool,
    ) -> BTreeSet<(EntityId, Value)> {
        let system = self.setup.system;
        let (mut rows, mut opened) = (BTreeSet::new(), Vec::new());
        for execution in executions {
            let step = Evaluator::new(system, self.others(), input, execution.before.foreign());
            for also in &execution.outcome.also {
                let entity = also.entity();
                if let Target::One(lookup) = &also.target
                    && let Some(key) = step.path(&lookup.key).value()
                {
                    rows.insert((entity, key));
                } else {
                    rows.extend(self.knowledge.keys(entity).map(|key| (entity, key.clone())));
                    opened.extend(matches!(also.effect, Effect::Create).then_some(entity));
                }
            }
        }
        let results = rows.iter().map(|(entity, key)| self.other_row(input, executions, (*entity, key), is_optional));
        for ((entity, key), after) in rows.iter().zip(results.collect::<Vec<_>>()) {
            self.knowledge.put_one_of(system, *entity, key, after);
        }
        opened.into_iter().for_each(|entity| self.knowledge.open(entity));
        rows
    }

    /// The possible contents of a row that the command does not address.
    fn other_row(
        &self,
        input: &[Term],
        executions: &[Execution],
        (entity, key): (EntityId, &Value),
        is_optional: bool,
    ) -> Vec<Possibility> {
        let system = self.setup.system;
        let (all, key) = (self.knowledge.possibilities(system, entity, key), Term::from(key));
        let mut after = if is_optional { all.to_vec() } else { Vec::new() };
        for (execution, before) in executions.iter().flat_map(|own| all.iter().map(move |before| (own, before))) {
            let step = Evaluator::new(system, self.others(), input, execution.before.foreign());
            let mut untouched = before.clone();
            for also in execution.outcome.also.iter().filter(|also| also.entity() == entity) {
                let (selected, inner) = step.selects(also, &key, before.row());
                untouched.condition = untouched.condition.and(|| selected.clone().negated());
                after.extend(inner.apply(also.change(), &key, before.row(), before.condition.clone().and(|| selected)));
            }
            after.push(untouched);
        }
        let mut solver = Solver::default();
        after.retain(|after| solver.solve(&after.condition) != Satisfiable::No);
        after
    }
}
