//! Guesses which object of a nested line is the row, starting from the column with the state.
//!
//! | line | path of the row | proposal |
//! |---|---|---|
//! | `{"row": {"id": 1, "state": "Paid"}}` | `row.` | none |
//! | `{"order": {"id": 1, "status": "Paid"}}` | `order.` | `--column row=order --column state=status` |
//! | `{"id": 1, "order": {"status": "Paid"}}` | empty | `--column state=order.status` |

use super::column::LogColumn;
use super::hints::Hints;
use super::layout::{Layout, Unassigned};
use super::log::Log;
use super::{fields, key_column};
use crate::read::envelope::WRAPPERS;
use crate::read::spelling::is_same_name;
use crate::read::table;
use selvedge_spec::ir::Entity;

/// Proposes the columns of the row, its state, its key and its fields. Returns the path of the row, and the columns.
pub(super) fn guess_row<'a>(
    log: &Log<'a>,
    entity: &Entity,
    state: &'a LogColumn,
    mut unassigned: Unassigned<'a>,
    hints: &mut Hints,
) -> (&'a str, Layout<'a>) {
    let row_path = if is_expected_path(log, state.path()) {
        state.path()
    } else if is_in_row(log, entity, state) {
        hints.propose_column("row", state.path().trim_end_matches('.'));
        state.path()
    } else {
        ""
    };

    let is_found_by_reader = has_expected_name(entity, state) && state.path() == row_path;
    if !is_found_by_reader {
        hints.propose_column("state", &state.name[row_path.len()..]);
    }
    unassigned.remove(state);

    let fields: Vec<_> = entity.fields.iter().collect();
    (row_path, fields::guess_fields(log, entity, &entity.key, &fields, row_path, unassigned, hints))
}

/// Returns true if the object around the state has a key too, and so is the row.
fn is_in_row(log: &Log, entity: &Entity, state: &LogColumn) -> bool {
    let is_key = |column: &LogColumn| key_column::key_rank(entity, &entity.key, column).is_some();
    let has_key = log.columns.iter().any(|column| column.path() == state.path() && is_key(column));
    let user_names_state_by_path = log.reading.mapping.column("state").is_some_and(|name| name.contains('.'));
    // A Kubernetes resource has its key in `metadata`, and yet its `status` is the row.
    (has_key || log.is_kubernetes_watch()) && !user_names_state_by_path
}

/// Returns true if the reader takes a column for the state without a further option.
pub(super) fn is_read_as_state(log: &Log, entity: &Entity, column: &LogColumn) -> bool {
    is_expected_path(log, column.path()) && has_expected_name(entity, column)
}

/// Returns true if the reader looks for a row in the object at this path.
fn is_expected_path(log: &Log, path: &str) -> bool {
    match log.reading.mapping.column("row").filter(|row| !row.is_empty()) {
        Some(row) => is_same_name(row, path.trim_end_matches('.')),
        None => path.split_terminator('.').all(|key| key == "row" || WRAPPERS.contains(&key)),
    }
}

/// Returns true if a column has a name under which the reader looks for the state within a row.
fn has_expected_name(entity: &Entity, column: &LogColumn) -> bool {
    column.is_called("state") || table::state_column(entity).is_some_and(|stored| column.is_called(stored))
}
