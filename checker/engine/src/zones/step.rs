//! Executes a command on a shape, in one case of its comparisons.
//!
//! This repeats the interpreter's step with placeholders, and must agree with it; `probe` compares the two at concrete
//! instants. Guards and assigned values read the rows before the step, and the clock of the sender, which may be
//! skewed. Rules and assumed delays read the true time.
//!
//! A *shape* is a world's rows with a *placeholder* for each value that depends on the clock. For example, `Pay` with
//! the guard `now <= expires` is executed twice on a shape: in the *case* that the comparison holds, and in the case
//! that it fails. The *basis* of a command is its row at the time when the command was sent.

mod arrival;

use super::branch::{BranchOf, BranchResult, DeclinedItem};
use super::cases::NoValue;
use super::input::ModelInput;
use super::linear::LinearSum;
use super::shape::{Shape, ShapeId, Shapes, TimeSlot};
use super::symbolic::{Surroundings, Symbolic};
use super::zone::NOW;
use crate::rules::{Builtin, RuleId, TimerRule};
use crate::search::Observation;
use crate::state_graph::Delivery;
use selvedge_spec::interpret::{Row, Scope, Value, World, is_owed};
use selvedge_spec::ir::{Change, Command, Effect, EntityId, Expr, Outcome, OutcomeId, RuleBody, Target, Time};

/// A step in progress.
pub(super) struct SymbolicStep<'a, 'b, 'c> {
    pub(super) input: &'a ModelInput<'a>,
    pub(super) shapes: &'a mut Shapes,
    pub(super) symbolic: Symbolic<'b, 'c>,
    pub(super) from_id: ShapeId,
    /// The shape before the step.
    pub(super) from: &'a Shape,
    /// The index of the command in the bound.
    pub(super) index: usize,
    pub(super) way: Delivery,
    /// Starts empty. The methods add to it, and `run` returns it.
    pub(super) result: BranchResult,
}

/// The rows that an outcome may change: first the addressed one.
type TouchedRows = Vec<(EntityId, Value)>;

impl SymbolicStep<'_, '_, '_> {
    pub(super) fn run(mut self) -> BranchResult {
        match self.execute() {
            Ok(()) => {}
            Err(NoValue::Meaningless) => {
                // The interpreter fails too, so the command has no outcome here.
                self.result.observations = vec![Observation::Decides(Builtin::OneOutcome.into())];
            }
            Err(NoValue::Undecidable(reason)) => {
                let text = self.input.cannot_decide(BranchOf::Command(self.index), reason);
                self.result.declined.push((DeclinedItem::Step, text));
            }
        }
        self.result
    }

    fn execute(&mut self) -> Result<(), NoValue> {
        let system = &*self.input.task.system;
        let (id, values) = &self.input.task.commands[self.index];
        let command = system.command(*id);
        let key = values.0[command.key_input].as_ref().ok_or(NoValue::Meaningless)?;
        let before = &self.from.rows;
        let row = before.row(command.entity, key);
        if self.way == Delivery::Issued {
            self.issue(row);
            return Ok(());
        }

        let at = Surroundings { scope: Scope::guard(system, before, command, values, row), rows: before };
        self.symbolic.skew = self.input.time.skews[id.0];
        let answer = self.choose_outcome(command, &at)?;
        let outcome = command.outcome(answer);
        self.result.outcome = Some(answer);
        self.result.observations.push(Observation::Cell((*id, row.map(|row| row.state), answer)));

        let mut touched = vec![(command.entity, key.clone())];
        let changed = self.change_rows(outcome, &at, &mut touched)?;
        let after = changed.as_ref().unwrap_or(before);
        self.result.shifted = std::mem::take(&mut self.symbolic.shifted);
        self.result.is_clamped = self.symbolic.is_clamped;

        // Rules and assumptions read the true time.
        self.symbolic.skew = 0;
        // The outcome for a missing message stands for no real step, so no rule applies to it.
        if !command.lacks_message(answer) {
            self.evaluate_step_rules(answer, &touched, after);
        }
        let has_fired = command.fires(answer);
        if has_fired && self.is_due_no_later(command, key, after)? {
            self.result.observations.push(Observation::Decides(TimerRule::TimersAdvance.id(system)));
        }

        if let Some(reason) = self.unsent_timer(after, &touched)? {
            self.result.declined.push((DeclinedItem::Step, reason));
        } else if changed.is_some() || has_fired || self.way != Delivery::AtOnce {
            // Even if no row changes, a timer starts its delay again, and a late command is no longer in flight.
            self.result.arrival = self.arrive(after, &touched, has_fired)?;
        }
        Ok(())
    }

    /// Returns true if a timer that is due and answers with this outcome is then due no later. It reads no guard.
    pub(super) fn stays_due(mut self, outcome: OutcomeId) -> Result<bool, NoValue> {
        let (id, values) = &self.input.task.commands[self.index];
        let command = self.input.command(self.index);
        let key = values.0[command.key_input].as_ref().ok_or(NoValue::Meaningless)?;
        let rows = &self.from.rows;
        let scope = Scope::guard(&self.input.task.system, rows, command, values, rows.row(command.entity, key));
        let at = Surroundings { scope, rows };

        self.symbolic.skew = self.input.time.skews[id.0];
        let clock = self.symbolic.number(&Expr::Time(Time::Now), &at)?;
        let Some(due) = self.due(command, key, rows)? else { return Ok(false) };
        if !self.symbolic.case.is_at_most(&due, &clock)? {
            return Ok(false);
        }

        let mut after = rows.clone();
        if let Some(addressed) = command.outcome(outcome).changes(command.entity).next() {
            self.change_row(addressed, key, &at, &mut after)?;
        }
        self.is_due_no_later(command, key, &after)
    }

    /// Returns the first outcome whose guard holds.
    fn choose_outcome(&mut self, command: &Command, at: &Surroundings<'_>) -> Result<OutcomeId, NoValue> {
        for id in command.outcome_ids() {
            let Some(guard) = &command.outcome(id).guard else { return Ok(id) };
            if self.symbolic.holds(guard, at)? {
                return Ok(id);
            }
        }
        Err(NoValue::Meaningless)
    }

    /// Returns the rows after an outcome, with computed placeholders; `None` if it has no effect. `touched` has the
    /// addressed row on entry, and gets the target of each `also`.
    fn change_rows(
        &mut self,
        outcome: &Outcome,
        at: &Surroundings<'_>,
        touched: &mut TouchedRows,
    ) -> Result<Option<World>, NoValue> {
        if !outcome.changes_rows() {
            return Ok(None);
        }

        let mut after = at.rows.clone();
        let (entity, key) = &touched[0];
        let addressed =
            Change { entity: *entity, effect: &outcome.effect, sets: &outcome.sets, clears: &outcome.clears };
        self.change_row(addressed, key, at, &mut after)?;

        for also in &outcome.also {
            let mut targets = Vec::new();
            match &also.target {
                Target::One(lookup) => {
                    let key = self.symbolic.key(&lookup.key, at)?.ok_or(NoValue::Meaningless)?;
                    targets.push((key, at.clone()));
                }
                Target::Each { entity, condition } => {
                    for (row, at_row) in at.rows.rows(*entity).zip(at.each(*entity)) {
                        if self.symbolic.holds(condition, &at_row)? {
                            targets.push((row.key.clone(), at_row));
                        }
                    }
                }
            }

            for (target_key, at_target) in targets {
                self.change_row(also.change(), &target_key, &at_target, &mut after)?;
                let target = (also.entity(), target_key);
                // An outcome may not change a row twice.
                if touched.contains(&target) {
                    return Err(NoValue::Meaningless);
                }
                touched.push(target);
            }
        }

        Ok(Some(after))
    }

    fn change_row(
        &mut self,
        change: Change<'_>,
        key: &Value,
        at: &Surroundings<'_>,
        after: &mut World,
    ) -> Result<(), NoValue> {
        let entity = self.input.task.system.entity(change.entity);
        let mut row = match (change.effect, at.rows.row(change.entity, key)) {
            (Effect::Keep | Effect::Reject { .. }, _) => return Ok(()),
            (Effect::Delete, Some(_)) => {
                after.remove(change.entity, key);
                return Ok(());
            }
            (Effect::Create | Effect::CreateIn(_), None) => Row {
                key: key.clone(),
                state: entity.created_in(change.effect),
                fields: vec![None; entity.fields.len()],
            },
            (Effect::Move(id), Some(row)) if entity.move_(*id).from.contains(&row.state) => {
                self.result.observations.push(Observation::Move(change.entity.0, *id));
                Row { state: entity.move_(*id).to, ..row.clone() }
            }
            (Effect::Update, Some(row)) => row.clone(),
            (Effect::Create | Effect::CreateIn(_) | Effect::Move(_) | Effect::Update | Effect::Delete, _) => {
                return Err(NoValue::Meaningless);
            }
        };

        change.clears.iter().for_each(|field| row.fields[field.0] = None);
        for assignment in change.sets {
            row.fields[assignment.field.0] = self.symbolic.stored(&assignment.value, at)?;
        }

        after.put(change.entity, row);
        Ok(())
    }

    /// Evaluates the declared rules over steps on each touched row. A rule that names a command or reads the basis
    /// applies only to the addressed row. Only a rule over `every step` applies to a row that is absent before or after
    /// the step.
    fn evaluate_step_rules(&mut self, answer: OutcomeId, touched: &TouchedRows, after: &World) {
        let system = &*self.input.task.system;
        let (id, values) = &self.input.task.commands[self.index];
        let flight = if let Delivery::Late(index) = self.way { Some(&self.from.flights[index]) } else { None };
        self.symbolic.is_late = flight.is_some();

        for rule in &self.input.step_rules {
            let RuleBody::Step(body) = &system.rules[rule.index].body else { continue };
            for (position, (entity, key)) in touched.iter().enumerate() {
                if *entity != body.entity {
                    continue;
                }

                let row_before = self.from.rows.row(*entity, key);
                let row_after = after.row(*entity, key);
                let mut scope = Scope::step(system, after, *entity, row_before, row_after);
                let is_addressed = position == 0;
                let applies = if is_addressed {
                    // The sender of a command that was never in flight has seen the current row.
                    let (basis, is_gone) =
                        flight.map_or((row_before, false), |flight| (flight.basis.as_deref(), flight.is_gone));
                    scope = scope.with_command(system.command(*id), values).with_basis(basis, is_gone);
                    (basis.is_some() || !body.reads_basis())
                        && body.command.is_none_or(|named| named == *id)
                        && body.outcome.is_none_or(|named| named == answer)
                } else {
                    body.command.is_none() && !body.reads_basis()
                };

                let exists_throughout = row_before.is_some() && row_after.is_some();
                let at = Surroundings { scope, rows: after };
                if applies
                    && (exists_throughout || self.input.rules.covers_absent_rows[rule.index])
                    && let Err(reason) = self.result.add_rule(&mut self.symbolic, *rule, &at)
                {
                    let text = self.input.cannot_decide(BranchOf::Rule(rule.index), reason);
                    self.result.declined.push((DeclinedItem::Rule(RuleId::declared(rule.index)), text));
                }
            }
        }
    }

    /// Returns the instant at which a command is due for a row; `None` if it has no timer.
    fn due(&mut self, command: &Command, key: &Value, rows: &World) -> Result<Option<LinearSum>, NoValue> {
        let Some((due, row)) = command.due.as_ref().zip(rows.row(command.entity, key)) else { return Ok(None) };
        let at = Surroundings { scope: Scope::row(&self.input.task.system, rows, command.entity, row), rows };
        if !self.symbolic.holds(&due.condition, &at)? {
            return Ok(None);
        }
        self.symbolic.number(&due.instant, &at).map(Some)
    }

    /// Describes a timer of a touched row that the bound never sends. The runs after such a step would all lack it.
    fn unsent_timer(&mut self, after: &World, touched: &TouchedRows) -> Result<Option<String>, NoValue> {
        let input = self.input;
        let at = Surroundings { scope: Scope::world(&input.task.system, after), rows: after };
        // If the run ends with this step, no timer can be missed.
        if let Some(end) = &input.rules.end_of_runs
            && input.rules.sent_after_end.is_none()
            && self.symbolic.holds(end, &at)?
        {
            return Ok(None);
        }

        for (entity, key) in touched {
            for timer in input.unsent_timers(*entity, key) {
                if self.due(input.task.system.command(timer), key, after)?.is_some() {
                    return Ok(Some(input.lacks_timer(timer, key)));
                }
            }
        }
        Ok(None)
    }

    /// Returns true if the step neither ends nor postpones the `due` of a timer, which violates a built-in rule.
    fn is_due_no_later(&mut self, command: &Command, key: &Value, after: &World) -> Result<bool, NoValue> {
        let Some(due_after) = self.due(command, key, after)? else { return Ok(false) };
        let Some(due_before) = self.due(command, key, &self.from.rows)? else { return Ok(false) };
        self.symbolic.case.is_at_most(&due_after, &due_before)
    }

    /// Returns the instant from which a delayed timer is due after the step, as [`crate::step::clock`] defines it.
    /// `None` means that the timer is not set. With `restarts`, a delay that was running is forgotten.
    fn due_since(&mut self, timer_index: usize, after: &World, restarts: bool) -> Result<Option<LinearSum>, NoValue> {
        let timer = &self.input.timers[timer_index];
        let command = self.input.task.system.command(timer.command);
        let slot = self.shapes.number_slot(TimeSlot::DueSince(timer_index));
        let since_before = if restarts { None } else { self.from.variable(slot).map(LinearSum::variable) };

        // A message has no deadline: its delay runs from the moment at which it can be delivered.
        if command.inbox.is_some() {
            let (id, values) = &self.input.task.commands[timer.index];
            if !is_owed(&self.input.task.system, after, *id, values) {
                return Ok(None);
            }
            return Ok(Some(since_before.unwrap_or_else(|| LinearSum::variable(NOW))));
        }

        let Some(due) = self.due(command, timer.key, after)? else { return Ok(None) };
        // A step that keeps the deadline keeps its delay too.
        if since_before.is_some() && self.due(command, timer.key, &self.from.rows)?.as_ref() == Some(&due) {
            return Ok(since_before);
        }

        let now = LinearSum::variable(NOW);
        let is_due = self.symbolic.case.is_at_most(&due, &now)?;
        if !is_due {
            return Ok(Some(due));
        }

        // A delay that was already running goes on. Otherwise it starts now, even if the deadline is long past.
        match since_before {
            Some(since) if self.symbolic.case.is_at_most(&since, &now)? => Ok(Some(since)),
            _ => Ok(Some(now)),
        }
    }
}
