//! Checks that the last steps of a saved infinite run still lead back to the world before them.
//!
//! A *preview* is the engine's result for one step. The commands *in flight* are those that are issued and not yet
//! executed.

use super::SavedPath;
use selvedge_engine::__private::interactive::{StateView, StepPreview};
use selvedge_engine::__private::support::numbers::plural;
use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::System;

/// The reason why the last steps of an infinite run are no cycle; `None` if they are one.
pub(super) fn broken_cycle(
    system: &System,
    saved: &SavedPath,
    first: &StateView,
    previews: &[StepPreview],
) -> Option<String> {
    let start = saved.loop_from?;
    let worlds: Vec<&StateView> = std::iter::once(first).chain(previews.iter().map_while(StepPreview::after)).collect();
    if let (Some(before_cycle), Some(after_cycle)) = (worlds.get(start), worlds.get(saved.steps.len()))
        && are_alike(system, before_cycle, after_cycle)
    {
        return None;
    }

    let start = plural(start, "step");
    Some(format!("the last steps are no cycle: the world after them differs from the world after {start}"))
}

/// Returns true if two worlds are equal, apart from the time that has passed between them.
fn are_alike(system: &System, one: &StateView, other: &StateView) -> bool {
    let have_same_rows = if one.now == other.now {
        one.rows == other.rows
    } else {
        without_time(system, one) == without_time(system, other)
    };
    have_same_rows && one.in_flight == other.in_flight
}

/// The rows of a world without their instants and durations, which a cycle in time may move.
fn without_time(system: &System, world: &StateView) -> Option<World> {
    fn timeless(value: &Value) -> Value {
        match value {
            Value::Timestamp(_) => Value::instant(0),
            Value::Record(fields) => Value::Record(fields.iter().map(|field| field.as_ref().map(timeless)).collect()),
            Value::List(items) => Value::List(items.iter().map(timeless).collect()),
            other => other.clone(),
        }
    }
    let mut rows = World::empty(system);
    for (entity, row) in world.rows.as_ref().ok()?.all_rows() {
        let mut row = row.clone();
        for (value, field) in row.fields.iter_mut().zip(&system.entity(entity).fields) {
            *value = if system.is_duration(&field.ty) { None } else { value.as_ref().map(timeless) };
        }
        rows.put(entity, row);
    }
    Some(rows)
}
