//! The worlds in which a bounded system starts.

use super::{Row, Value, World};
use crate::ir::{Bound, FirstRow, Start, System};
use std::collections::BTreeSet;

/// The first worlds of a bound, each once: one without rows, unless the bound has a `start`.
#[must_use]
pub fn first_worlds(system: &System, bound: &Bound) -> Vec<World> {
    if bound.start.is_empty() {
        return vec![World::empty(system)];
    }
    let mut worlds: Vec<World> = Vec::new();
    let mut known = BTreeSet::new();
    for start in &bound.start {
        worlds.extend(worlds_of(system, start).into_iter().filter(|world| known.insert(world.clone())));
    }
    worlds
}

/// The first worlds of one `start`, the last row changing fastest.
fn worlds_of(system: &System, start: &Start) -> Vec<World> {
    let mut worlds = vec![World::empty(system)];
    for first in &start.rows {
        let rows = first_rows(first);
        let with_row = |world: &World, row: &Row| {
            let mut world = world.clone();
            world.put(first.entity, row.clone());
            world
        };
        worlds = worlds.iter().flat_map(|world| rows.iter().map(move |row| with_row(world, row))).collect();
    }
    worlds
}

/// All forms of a first row, the last field changing fastest.
#[must_use]
pub fn first_rows(first: &FirstRow) -> Vec<Row> {
    let key = Value::from(&first.key);
    let mut rows: Vec<Row> =
        first.states.iter().map(|state| Row { key: key.clone(), state: *state, fields: Vec::new() }).collect();
    for values in &first.fields {
        let with_value = |row: &Row, value: &Option<_>| {
            let mut row = row.clone();
            row.fields.push(value.as_ref().map(Value::from));
            row
        };
        rows = rows.iter().flat_map(|row| values.iter().map(move |value| with_value(row, value))).collect();
    }
    rows
}
