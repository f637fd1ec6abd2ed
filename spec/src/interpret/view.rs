//! Evaluates views.

use super::{EvalError, Row, Scope, Value, World};
use crate::ir::{System, View};
use std::borrow::Cow;

/// The rows of a view, with one value for each column. They are in the order of their keys, although a view has no
/// defined order. The state is a variant.
///
/// # Errors
/// Returns an error if the filter reads an absent value.
pub fn view_rows(system: &System, view: &View, world: &World) -> Result<Vec<Vec<Option<Value>>>, EvalError> {
    rows(system, view, world, None)
}

/// Does the same as [`view_rows`] at an instant, in milliseconds since the Unix epoch.
///
/// # Errors
/// As [`view_rows`], which also fails if the filter reads `now`.
pub fn view_rows_at(
    system: &System,
    view: &View,
    world: &World,
    now: i64,
) -> Result<Vec<Vec<Option<Value>>>, EvalError> {
    rows(system, view, world, Some(now))
}

fn rows(system: &System, view: &View, world: &World, now: Option<i64>) -> Result<Vec<Vec<Option<Value>>>, EvalError> {
    let contains = |row: &Row| match &view.filter {
        Some(filter) => Scope::row(system, world, view.entity, row).with_clock(now).holds(filter),
        None => Ok(true),
    };
    let mut rows = Vec::new();
    for row in world.rows(view.entity) {
        if contains(row).map_err(|error| error.at(|| view.name.text.clone()))? {
            rows.push(view.fields.iter().map(|field| row.slot(field.slot).map(Cow::into_owned)).collect());
        }
    }
    Ok(rows)
}
