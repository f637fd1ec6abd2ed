//! Executes a command on a shape, in one case of its comparisons.

use super::branch::{Arrival, BranchOf, BranchResult, Observation};
use super::cases::NoValue;
use super::linear::Linear;
use super::model::{DelayedTimer, ModelInput};
use super::shape::{Placeholder, Shape, ShapeId, Shapes, SlotId, TimeSlot, replaced};
use super::symbolic::{Surroundings, Symbolic};
use super::zone::{FIRST_SLOT, NOW, Offset, ZERO};
use crate::rules::{Builtin, RuleId, TimerRule};
use crate::state_graph::{Delivery, InFlightCommand, world_id};
use selvedge_spec::interpret::internal::restarts_delay;
use selvedge_spec::interpret::{Row, Scope, Value, World, is_owed};
use selvedge_spec::ir::{Change, Command, Effect, EntityId, Expr, Outcome, OutcomeId, RuleBody, Target, Time};
use std::sync::Arc;

/// A step in progress.
pub(super) struct SymbolicStep<'a, 'b, 'c> {
    pub(super) input: &'a ModelInput<'a>,
    pub(super) shapes: &'a mut Shapes,
    pub(super) symbolic: Symbolic<'b, 'c>,
    pub(super) from: (ShapeId, &'a Shape),
    /// The index of the command in the bound.
    pub(super) index: usize,
    pub(super) way: Delivery,
    pub(super) result: BranchResult,
}

/// The rows that an outcome may change: first the addressed one.
type TouchedRows = Vec<(EntityId, Value)>;

impl SymbolicStep<'_, '_, '_> {
    pub(super) fn run(mut self) -> BranchResult {
        match self.execute() {
            Ok(()) => {}
            Err(NoValue::Meaningless) => {
                self.result.observations = vec![Observation::Decides(Builtin::OneOutcome.into())];
            }
            Err(NoValue::Undecidable(reason)) => {
                let text = self.input.cannot_decide(BranchOf::Command(self.index), reason);
                self.result.declined.push((None, text));
            }
        }
        self.result
    }

    fn execute(&mut self) -> Result<(), NoValue> {
        let system = &*self.input.task.system;
        let (id, input) = &self.input.task.commands[self.index];
        let command = system.command(*id);
        let key = input.0[command.key_input].as_ref().ok_or(NoValue::Meaningless)?;
        let before = &self.from.1.rows;
        let row = before.row(command.entity, key);
        if self.way == Delivery::Issued {
            self.issue(row);
            return Ok(());
        }

        let at = Surroundings { scope: Scope::guard(system, before, command, input, row), rows: before };
        self.symbolic.skew = self.input.time.skews[id.0];
        let answer = self.answer(command, &at)?;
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
        if !command.lacks_message(answer) {
            self.step_rules(answer, &touched, after);
        }
        let has_fired = command.fires(answer);
        if has_fired {
            self.timer_rule(command, key, after)?;
        }

        if let Some(reason) = self.unsent_timer(after, &touched)? {
            self.result.declined.push((None, reason));
        } else if changed.is_some() || has_fired || self.way != Delivery::AtOnce {
            self.result.arrival = self.arrive(after, &touched, has_fired)?;
        }
        Ok(())
    }

    /// Puts the command in flight.
    fn issue(&mut self, basis: Option<&Row>) {
        let Shape { rows, slots, flights } = self.from.1;
        let basis = basis.map(|row| Arc::new(Placeholder::forget_all(row)));
        let mut flights = flights.clone();
        flights.push(InFlightCommand { command: world_id(self.index), basis, is_gone: false });
        flights.sort();

        let shape = self.shapes.number_shape(Shape { rows: rows.clone(), slots: slots.clone(), flights });
        let values = (0..self.from.1.size()).map(Offset::from).collect();
        self.result.arrival = Some(Arrival { shape, values, changes_row: false, former_commands: None });
    }

    /// Returns the commands in flight after this one was executed.
    fn flights_after(&self, after: &World) -> Vec<InFlightCommand> {
        let mut flights = self.from.1.flights.clone();
        if let Delivery::Late(index) = self.way {
            flights.remove(index);
        }

        for flight in &mut flights {
            let entity = self.input.command(flight.command as usize).entity;
            flight.is_gone |= flight.basis.as_ref().is_some_and(|basis| after.row(entity, &basis.key).is_none());
        }
        flights.sort();
        flights
    }

    /// Returns true if a timer that is due and answers with this outcome is then due no later. It reads no guard.
    pub(super) fn stays_due(mut self, outcome: OutcomeId) -> Result<bool, NoValue> {
        let (id, input) = &self.input.task.commands[self.index];
        let command = self.input.command(self.index);
        let key = input.0[command.key_input].as_ref().ok_or(NoValue::Meaningless)?;
        let rows = &self.from.1.rows;
        let scope = Scope::guard(&self.input.task.system, rows, command, input, rows.row(command.entity, key));
        let at = Surroundings { scope, rows };

        self.symbolic.skew = self.input.time.skews[id.0];
        let clock = self.symbolic.number(&Expr::Time(Time::Now), &at)?;
        let Some(due) = self.due(command, key, rows)? else { return Ok(false) };
        if !self.symbolic.case.is_at_most(&due, &clock)? {
            return Ok(false);
        }

        let mut after = rows.clone();
        for own in command.outcome(outcome).changes(command.entity).take(1) {
            self.change_row(own, key, &at, &mut after)?;
        }
        self.timer_rule(command, key, &after)?;
        Ok(self.result.observations.iter().any(|observation| observation.has_path()))
    }

    fn answer(&mut self, command: &Command, at: &Surroundings<'_>) -> Result<OutcomeId, NoValue> {
        for id in command.outcome_ids() {
            if command.outcome(id).guard.as_ref().map_or(Ok(true), |guard| self.symbolic.holds(guard, at))? {
                return Ok(id);
            }
        }
        Err(NoValue::Meaningless)
    }

    /// Returns the rows after an outcome, with computed placeholders; `None` if it has no effect.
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
        let own = Change { entity: *entity, effect: &outcome.effect, sets: &outcome.sets, clears: &outcome.clears };
        self.change_row(own, key, at, &mut after)?;

        for also in &outcome.also {
            let mut targets = Vec::new();
            match &also.target {
                Target::One(lookup) => {
                    targets.push((self.symbolic.key(&lookup.key, at)?.ok_or(NoValue::Meaningless)?, at.clone()));
                }
                Target::Each { entity, condition } => {
                    for (row, at) in at.rows.rows(*entity).zip(at.each(*entity)) {
                        if self.symbolic.holds(condition, &at)? {
                            targets.push((row.key.clone(), at));
                        }
                    }
                }
            }

            for (key, at) in targets {
                self.change_row(also.change(), &key, &at, &mut after)?;
                let target = (also.entity(), key);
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

    /// Evaluates the declared rules over steps on the rows to which the evaluator applies them.
    fn step_rules(&mut self, answer: OutcomeId, touched: &TouchedRows, after: &World) {
        let system = &*self.input.task.system;
        let (id, input) = &self.input.task.commands[self.index];
        let flight = if let Delivery::Late(index) = self.way { Some(&self.from.1.flights[index]) } else { None };
        self.symbolic.is_late = flight.is_some();

        for rule in &self.input.step_rules {
            let RuleBody::Step(body) = &system.rules[rule.index].body else { continue };
            for (position, (entity, key)) in touched.iter().enumerate().filter(|(_, row)| row.0 == body.entity) {
                let old = self.from.1.rows.row(*entity, key);
                let new = after.row(*entity, key);
                let mut scope = Scope::step(system, after, *entity, old, new);
                let applies = if position == 0 {
                    let (basis, is_gone) = flight.map_or((old, false), |it| (it.basis.as_deref(), it.is_gone));
                    scope = scope.with_command(system.command(*id), input).with_basis(basis, is_gone);
                    (basis.is_some() || !body.reads_basis())
                        && body.command.is_none_or(|own| own == *id)
                        && body.outcome.is_none_or(|own| own == answer)
                } else {
                    body.command.is_none() && !body.reads_basis()
                };
                if applies
                    && (old.and(new).is_some() || self.input.rules.covers_absent_rows[rule.index])
                    && let Err(reason) =
                        self.result.add_rule(&mut self.symbolic, *rule, &Surroundings { scope, rows: after })
                {
                    let text = self.input.cannot_decide(BranchOf::Rule(rule.index), reason);
                    self.result.declined.push((Some(RuleId::declared(rule.index)), text));
                }
            }
        }
    }

    /// Returns the instant at which a command is due for a row; `None` if it has no timer.
    fn due(&mut self, command: &Command, key: &Value, rows: &World) -> Result<Option<Linear>, NoValue> {
        let Some((due, row)) = command.due.as_ref().zip(rows.row(command.entity, key)) else { return Ok(None) };
        let at = Surroundings { scope: Scope::row(&self.input.task.system, rows, command.entity, row), rows };
        self.symbolic.holds(&due.condition, &at)?.then(|| self.symbolic.number(&due.instant, &at)).transpose()
    }

    /// Describes a timer of a touched row that the bound never sends. The runs after such a step would all lack it.
    fn unsent_timer(&mut self, after: &World, touched: &TouchedRows) -> Result<Option<String>, NoValue> {
        let input = self.input;
        let at = Surroundings { scope: Scope::world(&input.task.system, after), rows: after };
        if let Some(end) = &input.rules.end_of_runs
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

    /// Evaluates the built-in rule that a timer's step ends or postpones its `due`.
    fn timer_rule(&mut self, command: &Command, key: &Value, after: &World) -> Result<(), NoValue> {
        if let Some(new) = self.due(command, key, after)?
            && let Some(old) = self.due(command, key, &self.from.1.rows)?
            && self.symbolic.case.is_at_most(&new, &old)?
        {
            self.result.observations.push(Observation::Decides(TimerRule::TimersAdvance.id(&self.input.task.system)));
        }
        Ok(())
    }

    /// Returns the instant from which a timer with a `delay` is due after the step, as `search::clock` defines it.
    fn due_since(&mut self, timer: usize, after: &World, restarts: bool) -> Result<Option<Linear>, NoValue> {
        let timer_row = &self.input.timers[timer];
        let command = self.input.task.system.command(timer_row.command);
        let slot = self.shapes.number_slot(TimeSlot::DueSince(timer));
        let old = self.from.1.variable(slot).filter(|_| !restarts).map(Linear::variable);
        if command.inbox.is_some() {
            let (id, input) = &self.input.task.commands[timer_row.index];
            let is_owed = is_owed(&self.input.task.system, after, *id, input);
            return Ok(is_owed.then(|| old.unwrap_or_else(|| Linear::variable(NOW))));
        }
        let Some(due) = self.due(command, timer_row.key, after)? else { return Ok(None) };
        if old.is_some() && self.due(command, timer_row.key, &self.from.1.rows)?.as_ref() == Some(&due) {
            return Ok(old);
        }
        let now = Linear::variable(NOW);
        Ok(Some(match old {
            _ if !self.symbolic.case.is_at_most(&due, &now)? => due,
            Some(old) if self.symbolic.case.is_at_most(&old, &now)? => old,
            _ => now,
        }))
    }

    /// Gives each placeholder of the touched rows its slot. Returns `None` if nothing has changed.
    fn arrive(&mut self, after: &World, touched: &TouchedRows, has_fired: bool) -> Result<Option<Arrival>, NoValue> {
        let (from_id, from) = self.from;
        let timers = &self.input.timers;
        let is_touched = |entity: EntityId, key: &Value| touched.iter().any(|row| (row.0, &row.1) == (entity, key));
        let system = &*self.input.task.system;
        let commands = &self.input.task.commands;
        let is_affected = |timer: &DelayedTimer<'_>| {
            is_touched(timer.entity, timer.key) || system.command(timer.command).inbox.is_some()
        };

        let mut rows = after.clone();
        let mut written: Vec<(SlotId, Linear)> = Vec::new();
        for (entity, key) in touched {
            let Some(row) = after.row(*entity, key) else { continue };
            let row = replaced(row, &mut |placeholder, position| {
                let index = self.shapes.number_stored(*entity, key, position);
                written.push((index, self.symbolic.value_of(placeholder)));
                Placeholder { index, is_computed: false, ..placeholder }.value()
            });
            rows.put(*entity, row);
        }

        let is_kept =
            |(slot, value): &(SlotId, Linear)| from.variable(*slot).map(Linear::variable).as_ref() == Some(value);
        let changes_row = rows != from.rows || !written.iter().all(is_kept);

        for (index, timer) in timers.iter().enumerate().filter(|(_, timer)| is_affected(timer)) {
            let restarts = has_fired && restarts_delay(system, after, &commands[self.index], &commands[timer.index]);
            if let Some(since) = self.due_since(index, after, restarts)? {
                written.push((self.shapes.number_slot(TimeSlot::DueSince(index)), since));
            }
        }

        let mut slots: Vec<(SlotId, Offset)> = Vec::with_capacity(from.slots.len() + written.len());
        for (slot, value) in written {
            slots.push((slot, self.symbolic.case.offset(&value)?));
        }
        // The slots that the step did not write keep their values.
        for (variable, slot) in (FIRST_SLOT..).zip(&from.slots) {
            let is_written = match self.shapes.slot(*slot) {
                TimeSlot::Stored { entity, key, .. } => is_touched(*entity, key),
                TimeSlot::DueSince(timer) => is_affected(&timers[*timer]),
            };
            if !is_written {
                slots.push((*slot, variable.into()));
            }
        }
        slots.sort_unstable_by_key(|(slot, _)| *slot);

        let values: Vec<Offset> =
            [ZERO.into(), NOW.into()].into_iter().chain(slots.iter().map(|slot| slot.1)).collect();
        let flights = self.flights_after(after);
        let shape = self.shapes.number_shape(Shape { rows, slots: slots.iter().map(|slot| slot.0).collect(), flights });
        let is_same = shape == from_id && values.iter().enumerate().all(|(own, value)| *value == own.into());
        Ok((!is_same).then_some(Arrival { shape, values, changes_row, former_commands: None }))
    }
}
