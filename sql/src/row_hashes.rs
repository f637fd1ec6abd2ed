//! The numbers by which the index of the history names rows.

use crate::backend::Backend;
use crate::locks::lock_number;
use crate::reply::events;
use crate::{cell, schema};
use selvedge::storage::{Execution, Persistent};
use selvedge::wire;
use serde_json::Value;
use std::collections::BTreeSet;

/// The hash of the row that a stored command addresses; `None` if the command does not decode.
pub(crate) fn addressed_row<S: Persistent>(command: &Value) -> Option<i64> {
    let selections = Execution::<S>::new(wire::from_value(command).ok()?).next_selections()?;
    let addressed = selections.first()?;
    let (_, key) = addressed.equal.as_ref()?;
    Some(row_hash((S::layout().tables[addressed.read.table].entity, key)))
}

/// The hashes of the other rows that have an event in a stored reply.
pub(crate) fn emitting_rows(reply: &Value) -> impl Iterator<Item = i64> {
    events(reply).filter_map(|(row, _)| row).map(row_hash)
}

/// The number that stands for the row with an entity and a key. It is stored, so it never changes.
pub(crate) fn row_hash((entity, key): (&str, &Value)) -> i64 {
    lock_number(&[entity, &cell::canonical(key)]).max(1)
}

/// The value of the column `row_hashes`.
pub(crate) fn column_value(rows: &BTreeSet<i64>) -> String {
    rows.iter().map(i64::to_string).collect::<Vec<_>>().join(",")
}

pub(crate) async fn has_history_index<B: Backend>(connection: &mut B::Connection) -> sqlx::Result<bool> {
    let columns = schema::columns::<B>(connection, "selvedge_history").await?;
    Ok(columns.iter().any(|column| column[0].as_deref() == Some("row_hashes")))
}
