//! Decides by its name whether a column of a CSV file matters.
//!
//! The *general reader*, in `parse`, finds the parts of each line by their names. The *short cut*, in `columns`, takes
//! the key, the state, the fields and `at` from fixed positions.
//!
//! Two tests repeat the names that the general reader knows, and must be kept in step with it:
//!
//! - [`is_relevant`] must accept each column that the general reader may read in any line. Other cells are skipped.
//! - [`needs_general_reader`] must accept each column that the general reader heeds in a line that is a row. Otherwise
//!   the short cut takes that line, and ignores the cell.

use super::envelope::WRAPPERS;
use super::line_key::is_line_key;
use super::mapping::{fields, first_key_and_whole};
use super::members::Members;
use super::reading::Reading;
use super::results::RESULT_KEYS;
use super::spelling::{is_field, is_same_name, is_slip};
use super::table;
use super::unread::RESULTS;
use selvedge_spec::ir::{Entity, Field, System};

/// Returns true for a name that has a meaning even in a row, whatever the declaration is: `state`, a key of the line
/// such as `at`, or a later state such as `new_state`.
fn is_reserved_in_rows(column: &str) -> bool {
    is_line_key(column) || RESULTS.into_iter().chain(["state"]).any(|name| is_same_name(name, column))
}

/// Returns true if the cells of a column can have a meaning, or raise a doubt. All other cells are skipped.
pub(crate) fn is_relevant(Reading { system, mapping, .. }: Reading, column: &str) -> bool {
    is_reserved_in_rows(column)
        || RESULT_KEYS.into_iter().chain(WRAPPERS).any(|name| is_same_name(name, column))
        || mapping.mentions(column)
        || system.entities.iter().any(|entity| is_stored_state(entity, column))
        || fields(system).any(|field| may_hold_field(system, field, column))
}

/// Returns true if neither the declaration nor an option gives a meaning to a value, at a path such as `row.note`.
pub(crate) fn is_ignored(Reading { system, mapping, .. }: Reading, path: &str) -> bool {
    let own_name = path.rsplit('.').next().unwrap_or(path);
    let is_in_wire_format = path.split('.').rev().skip(1).any(|key| key == "command" || key == "reply");
    let is_declared = |key| fields(system).any(|field| may_hold_field(system, field, key));
    !is_in_wire_format && !mapping.mentions(path) && !mapping.mentions(own_name) && !path.split('.').any(is_declared)
}

fn is_stored_state(entity: &Entity, column: &str) -> bool {
    table::state_column(entity).is_some_and(|name| is_same_name(name, column))
}

/// Returns true if a column is named after a field or a part of it: as declared, misspelt, or as its table stores it.
fn may_hold_field(system: &System, field: &Field, column: &str) -> bool {
    // For the column `address.city`, this tries the names `address` and `address.city`.
    first_key_and_whole(column).any(|name| is_field(name, field))
        || is_slip(column, &field.wire)
        || table::column(field).is_some_and(|name| is_same_name(name, column))
        || table::stored_parts(system, field).iter().any(|name| is_same_name(name, column))
}

/// Returns true if the general reader may use or object to one of the `left_over` columns, which are those for which
/// the short cut has no position.
pub(super) fn needs_general_reader(system: &System, entity: &Entity, left_over: &Members) -> bool {
    let is_heeded =
        |column: &str| is_reserved_in_rows(column) || entity.fields.iter().any(|field| is_slip(column, &field.wire));
    // A field is left over if it has two columns, another name than on the wire, or a column for each of its parts.
    let mut declared = entity.fields.iter().chain([&entity.key]);
    left_over.0.iter().any(|(column, _)| is_heeded(column))
        || declared.any(|field| table::has_field(system, field, left_over))
}
