//! The rows of the world in which a path starts.

use selvedge_spec::interpret::{World, wire};
use selvedge_spec::ir::System;
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// A row of the world in which a path starts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FirstRowReport {
    /// The entity.
    pub entity: String,
    /// The row as JSON.
    pub row: Value,
}

impl FirstRowReport {
    /// Describes all rows of a world, except the hidden ones that the checker adds for messages.
    #[must_use]
    pub fn all(system: &System, world: &World) -> Vec<Self> {
        let visible = world.all_rows().filter(|(entity, _)| !system.is_hidden(*entity));
        let reports = visible.map(|(entity, row)| Self {
            entity: system.entity(entity).name.text.clone(),
            row: wire::encode_row(system, entity, row),
        });
        reports.collect()
    }
}

/// The rows in words: `Jug(jug: 1, level: 0, state: Standing)`; empty without rows.
#[must_use]
pub fn first_rows_text(rows: &[FirstRowReport]) -> String {
    rows.iter().map(row_text).collect::<Vec<_>>().join(", ")
}

fn row_text(first: &FirstRowReport) -> String {
    let mut columns = Vec::new();
    for (name, value) in first.row.as_object().into_iter().flatten() {
        columns.push(match value.as_str() {
            Some(state) if name == "state" => format!("{name}: {state}"),
            _ => format!("{name}: {value}"),
        });
    }
    format!("{}({})", first.entity, columns.join(", "))
}
