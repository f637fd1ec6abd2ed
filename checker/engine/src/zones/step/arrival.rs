//! Builds the shape after a step, and expresses each of its variables by those before the step.
//!
//! A timer with a `delay` also has a slot, for the instant from which it is due.
//!
//! Equal worlds must get the same shape. So each placeholder gets the slot of its position, wherever its value came
//! from, and both the slots and the commands in flight are sorted.
//!
//! For example, take a shape with the slots `placed` and `expires`, and a step that sets `expires = now + 10s`. It
//! arrives in the same shape, with the values `[ZERO, NOW, placed, NOW + 10s]`.

use super::SymbolicStep;
use super::effects::TouchedRows;
use crate::state_graph::{CommandIndex, Delivery, InFlightCommand};
use crate::zones::branch::Arrival;
use crate::zones::cases::NoValue;
use crate::zones::input::DelayedTimer;
use crate::zones::linear::LinearSum;
use crate::zones::placeholder::Placeholder;
use crate::zones::shape::{Shape, SlotId, TimeSlot};
use crate::zones::zone::{NOW, Offset, ZERO};
use selvedge_spec::interpret::{Row, World, restarts_delay};
use std::sync::Arc;

/// The slots that a step writes, each with its value as a sum of the variables before the step.
type WrittenSlots = Vec<(SlotId, LinearSum)>;

/// Lists the values by which each of `count` variables stays as it was before the step.
fn unchanged_values(count: usize) -> impl Iterator<Item = Offset> {
    (0..count).map(Offset::from)
}

impl SymbolicStep<'_, '_> {
    /// Puts the command in flight. `basis` is the row that its sender sees. Zones do not keep the instants of a basis,
    /// so `Symbolic::find` declines a rule that reads them.
    pub(super) fn issue(&mut self, basis: Option<&Row>) -> Arrival {
        let Shape { rows, slots, in_flight } = self.from;
        let basis = basis.map(|row| Arc::new(Placeholder::forget_all(row)));
        let mut in_flight = in_flight.clone();
        in_flight.push(InFlightCommand::new(CommandIndex::new(self.command_index), basis));
        in_flight.sort();

        let shape = self.shapes.number_shape(Shape { rows: rows.clone(), slots: slots.clone(), in_flight });
        let values = unchanged_values(self.from.size()).collect();
        Arrival { shape, values, changes_row: false, former_commands: None }
    }

    /// Returns the commands in flight after this one was executed. If it was in flight itself (`Late`), it is removed.
    /// Any other is marked with `is_gone` once the row that its sender saw has been deleted.
    fn in_flight_after(&self, after: &World) -> Vec<InFlightCommand> {
        let mut in_flight = self.from.in_flight.clone();
        if let Delivery::Late(index) = self.way {
            in_flight.remove(index);
        }

        for flight in &mut in_flight {
            let entity = self.input.command(flight.command as usize).entity;
            flight.is_gone |= flight.basis.as_ref().is_some_and(|basis| after.row(entity, &basis.key).is_none());
        }
        in_flight.sort();
        in_flight
    }

    /// Returns the shape after the step with the values of its variables; `None` if nothing has changed.
    /// `has_fired` is true if the step is that of a timer that is due, or delivers a message.
    pub(super) fn arrive(
        &mut self,
        after: &World,
        touched: &TouchedRows,
        has_fired: bool,
    ) -> Result<Option<Arrival>, NoValue> {
        let from = self.from;
        let (rows, mut written) = self.assign_slots(after, touched);
        let changes_row = rows != from.rows || !written.iter().all(|(slot, value)| self.is_old_value(*slot, value));

        written.extend(self.timer_slots(after, touched, has_fired)?);
        let slots = self.slots_after(touched, written)?;

        let stored = slots.iter().map(|(_, value)| *value);
        let values: Vec<Offset> = [ZERO.into(), NOW.into()].into_iter().chain(stored).collect();
        let slots = slots.iter().map(|(slot, _)| *slot).collect();
        let in_flight = self.in_flight_after(after);
        let shape = self.shapes.number_shape(Shape { rows, slots, in_flight });

        let keeps_values = || values.iter().copied().eq(unchanged_values(values.len()));
        if shape == self.from_id && keeps_values() {
            return Ok(None);
        }
        Ok(Some(Arrival { shape, values, changes_row, former_commands: None }))
    }

    /// Gives each placeholder of the touched rows the slot of its position. Returns all rows, and the values of these
    /// slots.
    fn assign_slots(&mut self, after: &World, touched: &TouchedRows) -> (World, WrittenSlots) {
        let mut rows = after.clone();
        let mut written = Vec::new();
        for (entity, key) in touched.iter() {
            let Some(row) = after.row(*entity, key) else { continue };
            let row = self.shapes.with_own_slots(*entity, row, |slot, placeholder| {
                written.push((slot, self.symbolic.value_of(placeholder)));
            });
            rows.put(*entity, row);
        }
        (rows, written)
    }

    /// Lists the slot of each timer that the step affects and that is set afterwards.
    fn timer_slots(&mut self, after: &World, touched: &TouchedRows, has_fired: bool) -> Result<WrittenSlots, NoValue> {
        let input = self.input;
        let executed = &input.task.commands[self.command_index];

        let mut written = Vec::new();
        for (number, timer) in input.timers.iter().enumerate() {
            if !self.affects_timer(touched, timer) {
                continue;
            }

            let slot = self.shapes.number_slot(TimeSlot::DueSince(number));
            let restarts =
                has_fired && restarts_delay(&input.task.system, after, executed, &input.task.commands[timer.index]);
            let since_before = if restarts { None } else { self.from.variable(slot).map(LinearSum::variable) };
            if let Some(since) = self.due_since(timer, after, since_before)? {
                written.push((slot, since));
            }
        }
        Ok(written)
    }

    /// Lists all slots after the step in ascending order, each with its value.
    fn slots_after(&mut self, touched: &TouchedRows, written: WrittenSlots) -> Result<Vec<(SlotId, Offset)>, NoValue> {
        let from = self.from;
        let mut slots: Vec<(SlotId, Offset)> = Vec::with_capacity(from.slots.len() + written.len());
        for (slot, value) in written {
            slots.push((slot, self.symbolic.case.offset(&value)?));
        }
        // The slots that the step did not write keep their values.
        for (slot, variable) in from.slot_variables() {
            if !self.writes_slot(touched, slot) {
                slots.push((slot, variable.into()));
            }
        }
        slots.sort_unstable_by_key(|(slot, _)| *slot);
        Ok(slots)
    }

    /// Returns true if a sum is just the variable that a slot had before the step.
    fn is_old_value(&self, slot: SlotId, value: &LinearSum) -> bool {
        self.from.variable(slot).map(LinearSum::variable).as_ref() == Some(value)
    }

    /// Returns true if the step computes a slot anew or removes it.
    fn writes_slot(&self, touched: &TouchedRows, slot: SlotId) -> bool {
        match self.shapes.slot(slot) {
            TimeSlot::Stored { entity, key, .. } => touched.contains(*entity, key),
            TimeSlot::DueSince(timer) => self.affects_timer(touched, &self.input.timers[*timer]),
        }
    }

    /// Returns true if the step may change when a timer is due. Any step may change which messages are owed.
    fn affects_timer(&self, touched: &TouchedRows, timer: &DelayedTimer<'_>) -> bool {
        touched.contains(timer.entity, timer.key) || self.input.task.system.command(timer.command).inbox.is_some()
    }
}
