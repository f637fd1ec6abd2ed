//! Symmetry reduction for zones: a step leads to its shape with sorted keys.
//!
//! The variables of the zone are renamed with their rows. A route through such shapes is a real one after its
//! commands have been renamed back, which `schedule` does.
//!
//! A *shape* is a world's rows with a *slot*, which has a variable, for each value that depends on the clock. For
//! example, placing only `Hold[1]` and placing only `Hold[2]` lead to one sorted shape. If that has `Hold[1]`, then
//! after placing `Hold[2]` its command `Pay(1)` stands for the real `Pay(2)`.

use super::branch::Arrival;
use super::input::ModelInput;
use super::shape::{Placeholder, Shape, Shapes, TimeSlot, replaced};
use super::zone::FIRST_SLOT;
use crate::search::RowSorter;
use selvedge_spec::interpret::World;

/// Finds the symmetries that a search over zones can use. The error says why there are none.
pub(super) fn sorter(input: &ModelInput<'_>) -> Result<RowSorter, String> {
    if input.task.late.iter().any(|late| *late > 0) {
        return Err("the bound has both time and commands in flight".to_owned());
    }
    // A cycle through sorted shapes need not be a cycle of worlds.
    if input.has_prompt_timer() {
        return Err("`time_passes` is checked without it, because a timer has no delay".to_owned());
    }
    RowSorter::new(input.task)
}

/// Lets a step arrive in its sorted shape.
pub(super) fn sort(sorter: &RowSorter, input: &ModelInput<'_>, shapes: &mut Shapes, arrival: &mut Arrival) {
    let unsorted = std::rc::Rc::clone(shapes.get(arrival.shape));
    // The number of a slot depends on the key of its row, so it must not influence the order.
    let blurred = unsorted.rows.all_rows().map(|(entity, row)| (entity, Placeholder::forget_all(row)));
    let Some(renaming) = sorter.sort(blurred) else { return };
    let former_commands = renaming.former_commands();

    // Each new slot, with the variable that it had before.
    let mut slots = Vec::new();
    let mut rows = World::empty(&input.task.system);
    for (entity, row) in unsorted.rows.all_rows() {
        let row = renaming.row(entity, row);
        let row = replaced(&row, &mut |placeholder, position| {
            let index = shapes.number_stored(entity, &row.key, position);
            slots.extend(unsorted.variable(placeholder.index).map(|variable| (index, variable)));
            Placeholder { index, ..placeholder }.value()
        });
        rows.put(entity, row);
    }

    // A timer takes over the running delay of the timer that was renamed to it.
    for (number, timer) in input.timers.iter().enumerate() {
        let former = input.timers.iter().position(|other| other.index == former_commands[timer.index]);
        if let Some(former) = former
            && let Some(variable) = unsorted.variable(shapes.number_slot(TimeSlot::DueSince(former)))
        {
            slots.push((shapes.number_slot(TimeSlot::DueSince(number)), variable));
        }
    }

    slots.sort_unstable();
    let variables = (0..FIRST_SLOT).chain(slots.iter().map(|(_, variable)| *variable));
    arrival.values = variables.map(|variable| arrival.values[variable]).collect();
    arrival.shape = shapes.number_shape(Shape::new(rows, slots.iter().map(|(slot, _)| *slot).collect()));
    arrival.former_commands = Some(former_commands.into());
}
