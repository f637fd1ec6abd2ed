//! The first worlds of a model.
//!
//! Each is an arrival: a shape with the values of `ZERO`, of `NOW` and of each slot. They are offsets from the
//! variables before it, where `NOW` is the constant [`CLOCK_START`]. The system's own clock starts at
//! `system.clock_start`. If that is an hour later, and one timer is due from then on, the values are
//! `[ZERO, NOW + 1h, NOW + 1h]`.

use crate::step::clock::first_due_since;
use crate::zones::branch::Arrival;
use crate::zones::input::ModelInput;
use crate::zones::shape::{Shape, SlotId, TimeSlot};
use crate::zones::shapes::Shapes;
use crate::zones::zone::{NOW, Offset, ZERO};
use selvedge_spec::interpret::World;
use selvedge_spec::ir::CLOCK_START;
use std::rc::Rc;

/// Returns the worlds with these rows as arrivals. `shapes` must be empty.
pub(super) fn first_arrivals(input: &ModelInput<'_>, shapes: &mut Shapes, first: &[World]) -> Rc<[Arrival]> {
    // These are the first slots, so they ascend with the timers, as the slots of a shape must.
    let timer_slots: Vec<_> =
        (0..input.timers.len()).map(|timer| shapes.number_slot(TimeSlot::DueSince(timer))).collect();
    first.iter().map(|rows| first_arrival(input, shapes, &timer_slots, rows)).collect()
}

/// Returns one first world. Its rows have only constants, so its slots are the instants since which its timers are due.
fn first_arrival(input: &ModelInput<'_>, shapes: &mut Shapes, timer_slots: &[SlotId], rows: &World) -> Arrival {
    let system = &input.task.system;
    let mut shape = Shape::new(rows.clone(), Vec::new());
    let offset_of = |instant: i64| Offset { variable: NOW, by: instant - CLOCK_START };
    let mut values: Vec<Offset> = vec![ZERO.into(), offset_of(system.clock_start)];
    for (timer, slot) in input.timers.iter().zip(timer_slots) {
        if let Some(since) = first_due_since(system, &input.task.commands[timer.index], rows) {
            shape.slots.push(*slot);
            values.push(offset_of(since));
        }
    }
    Arrival { shape: shapes.number_shape(shape), values, changes_row: false, former_commands: None }
}
