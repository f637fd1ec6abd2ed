//! Symmetry reduction for zones: a step leads to its shape with sorted keys.
//!
//! The variables of the zone are renamed with their rows. A route through such shapes is a real one after its
//! commands have been renamed back, which `schedule` does.
//!
//! For example, placing only `Hold[1]` and placing only `Hold[2]` lead to one sorted shape. If that has `Hold[1]`, then
//! after placing `Hold[2]` its command `Pay(1)` stands for the real `Pay(2)`.

use super::branch::Arrival;
use super::input::ModelInput;
use super::placeholder::Placeholder;
use super::shape::{Shape, SlotId, TimeSlot};
use super::shapes::Shapes;
use super::zone::{NOW, ZERO, ZoneVariable};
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
    // In a row, a *placeholder* with the number of a slot stands for a value that depends on the clock. That number
    // depends on the key of the row, so it must not influence the order.
    let without_slot_numbers = unsorted.rows.all_rows().map(|(entity, row)| (entity, Placeholder::forget_all(row)));
    let Some(renaming) = sorter.sort(without_slot_numbers) else { return };
    let former_commands = renaming.former_commands();

    let mut slots = Vec::new();
    let mut rows = World::empty(&input.task.system);
    for (entity, row) in unsorted.rows.all_rows() {
        // The renamed row still has the placeholders of its former key. They are replaced by those of its new key.
        let renamed = renaming.row(entity, row);
        let row = shapes.with_own_slots(entity, &renamed, |slot, former_placeholder| {
            if let Some(former_variable) = unsorted.variable_of(former_placeholder) {
                slots.push(RenamedSlot { slot, former_variable });
            }
        });
        rows.put(entity, row);
    }
    add_timer_slots(&mut slots, input, shapes, &unsorted, &former_commands);
    slots.sort_unstable();

    // `values` is indexed by the variables of the shape: `ZERO`, `NOW`, and one for each slot in ascending order.
    let former_variables = [ZERO, NOW].into_iter().chain(slots.iter().map(|it| it.former_variable));
    arrival.values = former_variables.map(|variable| arrival.values[variable]).collect();
    arrival.shape = shapes.number_shape(Shape::new(rows, slots.iter().map(|it| it.slot).collect()));
    arrival.former_commands = Some(former_commands.into());
}

/// A slot of the sorted shape, with the variable that its value has in the unsorted one.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct RenamedSlot {
    slot: SlotId,
    former_variable: ZoneVariable,
}

/// Lets each timer take over the running delay of the timer that was renamed to it. `former_commands` has, for each
/// command of the bound, its index before the renaming.
fn add_timer_slots(
    slots: &mut Vec<RenamedSlot>,
    input: &ModelInput<'_>,
    shapes: &mut Shapes,
    unsorted: &Shape,
    former_commands: &[usize],
) {
    // `DueSince` has a position in `input.timers`, whereas `timer.index` is that of the timer's command in the bound.
    for (position, timer) in input.timers.iter().enumerate() {
        let former = input.timers.iter().position(|other| other.index == former_commands[timer.index]);
        if let Some(former) = former
            && let Some(former_variable) = unsorted.variable(shapes.number_slot(TimeSlot::DueSince(former)))
        {
            slots.push(RenamedSlot { slot: shapes.number_slot(TimeSlot::DueSince(position)), former_variable });
        }
    }
}
