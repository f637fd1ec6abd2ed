//! Evaluates views.

use super::{EvalError, Input, Row, Scope, Value, World};
use crate::ir::{System, View};
use std::borrow::Cow;
use std::cmp::Ordering;

/// The rows of a view, with one value for each column, in the order of their keys. The state is a variant. Parameters
/// select nothing here: see [`query_rows`].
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

/// The rows of all pages of a view for these values of its parameters, in its order.
///
/// # Errors
/// As [`view_rows`], and if the view is no query.
pub fn query_rows(
    system: &System,
    view: &View,
    world: &World,
    parameters: &Input,
) -> Result<Vec<Vec<Option<Value>>>, EvalError> {
    let query = view.query.as_ref().ok_or_else(|| EvalError::new("the view has no pages"))?;
    let tenant = query.tenant.zip(system.tenant_of(view.entity));
    let mut found = Vec::new();
    for row in world.rows(view.entity) {
        let scope = Scope::row(system, world, view.entity, row).with_input(&query.parameters, parameters);
        let is_own = match &tenant {
            Some((parameter, path)) => scope.find(path)?.as_deref() == parameters.0[*parameter].as_ref(),
            None => true,
        };
        if is_own && query.condition.as_ref().map_or(Ok(true), |condition| scope.holds(condition))? {
            let position = query.order.iter().map(|key| scope.present(&key.column).map(Cow::into_owned));
            found.push((position.collect::<Result<Vec<_>, _>>()?, row));
        }
    }
    found.sort_by(|(a, _), (b, _)| {
        let pairs = query.order.iter().zip(a.iter().zip(b));
        pairs.fold(Ordering::Equal, |order, (key, (a, b))| {
            order.then(if key.is_descending { b.cmp(a) } else { a.cmp(b) })
        })
    });
    Ok(found.into_iter().map(|(_, row)| shown(view, row)).collect())
}

fn shown(view: &View, row: &Row) -> Vec<Option<Value>> {
    view.fields.iter().map(|field| row.slot(field.slot).map(Cow::into_owned)).collect()
}

fn rows(system: &System, view: &View, world: &World, now: Option<i64>) -> Result<Vec<Vec<Option<Value>>>, EvalError> {
    let contains = |row: &Row| match &view.filter {
        Some(filter) => Scope::row(system, world, view.entity, row).with_clock(now).holds(filter),
        None => Ok(true),
    };
    let mut rows = Vec::new();
    for row in world.rows(view.entity) {
        if contains(row).map_err(|error| error.at(|| view.name.text.clone()))? {
            rows.push(shown(view, row));
        }
    }
    Ok(rows)
}
