//! Shapes: the rows of a world, with a placeholder for each value that depends on the clock.
//!
//! A zone has one variable for each slot of its shape. Instants that are only copied from constants stay in the rows.
//!
//! For example, two worlds in which a hold stored `now + 10s` at different instants have one shape:
//!
//! ```text
//! world   Hold[1] { seats: 2, expires: 12:00:10 }
//! world   Hold[1] { seats: 2, expires: 17:30:10 }
//! shape   Hold[1] { seats: 2, expires: <slot 0> }    with the variables ZERO, NOW, and one for the slot
//! ```

use super::placeholder::{Placeholder, for_each_placeholder, replaced};
use super::zone::{FIRST_SLOT, ZoneVariable};
use crate::state_graph::InFlightCommand;
use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::{CLOCK_START, EntityId};

/// An index into [`Shapes`](super::shapes::Shapes), in the order of discovery.
pub(super) type ShapeId = usize;

/// The number of a [`TimeSlot`]. It is the same in all shapes.
pub(super) type SlotId = usize;

/// A value for which zones have a variable.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum TimeSlot {
    /// A value in a row. `position` has the index of the field, and then those within records and lists.
    Stored { entity: EntityId, key: Value, position: Vec<usize> },
    /// The instant from which the timer with this index is due. Only a timer with a `delay` has it.
    DueSince(usize),
}

/// The part of a world that does not change while time passes, without the values of its slots.
#[derive(Debug)]
pub(super) struct Shape {
    pub(super) rows: World,
    /// The slots in ascending order, which is that of their variables.
    pub(super) slots: Vec<SlotId>,
    /// The commands in flight, sorted. Each has a `basis`, the row that its sender saw. Zones do not keep the instants
    /// of that row, so its placeholders [stand for no variable](Placeholder::forget_all).
    pub(super) in_flight: Vec<InFlightCommand>,
}

impl Shape {
    /// Creates a shape without commands in flight.
    pub(super) fn new(rows: World, slots: Vec<SlotId>) -> Self {
        Self { rows, slots, in_flight: Vec::new() }
    }

    /// Returns the number of variables of the shape's zones.
    pub(super) fn size(&self) -> usize {
        FIRST_SLOT + self.slots.len()
    }

    pub(super) fn variable(&self, slot: SlotId) -> Option<ZoneVariable> {
        self.slots.binary_search(&slot).ok().map(|index| FIRST_SLOT + index)
    }

    /// Returns the variable for which a placeholder stands. Each placeholder in the rows of the shape has one.
    pub(super) fn variable_of(&self, placeholder: Placeholder) -> Option<ZoneVariable> {
        self.variable(placeholder.slot()?)
    }

    /// Iterates over the slots, each with its variable.
    pub(super) fn slot_variables(&self) -> impl Iterator<Item = (SlotId, ZoneVariable)> {
        self.slots.iter().copied().zip(FIRST_SLOT..)
    }

    /// Returns true if a variable stands for an instant in a row.
    pub(super) fn is_instant(&self, variable: ZoneVariable) -> bool {
        let mut is_instant = false;
        for (_, row) in self.rows.all_rows() {
            for_each_placeholder(row, |placeholder| {
                is_instant |= placeholder.is_instant && self.variable_of(placeholder) == Some(variable);
            });
        }
        is_instant
    }

    /// Returns the rows at a point of a zone.
    pub(super) fn rows_at(&self, point: &[i64]) -> World {
        let mut rows = self.rows.clone();
        for (entity, row) in self.rows.all_rows() {
            if row.fields.iter().flatten().any(Placeholder::is_in) {
                rows.put(entity, replaced(row, &mut |placeholder, _| self.value_at(placeholder, point)));
            }
        }
        rows
    }

    fn value_at(&self, placeholder: Placeholder, point: &[i64]) -> Value {
        // The placeholder comes from the rows of this shape, so it has a variable, and the 0 is never used.
        let number = self.variable_of(placeholder).map_or(0, |variable| point[variable]);
        if placeholder.is_instant { Value::instant(instant(number).into()) } else { Value::Int(number.into()) }
    }
}

/// Converts the value of a variable, which counts from `CLOCK_START`, to milliseconds since 1970.
pub(super) fn instant(value: i64) -> i64 {
    value.saturating_add(CLOCK_START)
}
