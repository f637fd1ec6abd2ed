//! Finds the column of one field by its name, and takes it from the columns that have no meaning yet.
//!
//! `path` is that of the object which has the field, such as `row.`. It is empty for the line itself.

use super::column::LogColumn;
use super::hints::Hints;
use super::layout::Unassigned;
use super::log::Log;
use super::names::EARLIER;
use crate::read::spelling::{is_field, is_same_name, words};
use crate::read::table;
use selvedge_spec::ir::Field;

/// Takes the columns that the reader finds for a field: those that the user has named, or else those that need no
/// option. A record can have several. Returns the first.
pub(super) fn take_known_column<'a>(
    log: &Log<'a>,
    field: &Field,
    path: &str,
    unassigned: &mut Unassigned,
) -> Option<&'a LogColumn> {
    let columns: Vec<_> = if log.reading.mapping.names_column_of(field) {
        [log.named_by_user(&field.wire), log.named_by_user(field.name.as_str())].concat()
    } else {
        log.columns.iter().filter(|column| belongs_to_field(column, field, path)).collect()
    };
    columns.iter().for_each(|column| unassigned.remove(column));
    columns.first().copied()
}

/// Takes the only column whose name has that of a field, as `guest_email` has `email`, and proposes it as
/// `--column NAME=guest_email`. If there are several, it asks the user and takes none.
///
/// `option_name` is that `NAME`: the name of the field, or one such as `id.shop` for a part of a key.
pub(super) fn take_similar_column<'a>(
    log: &Log,
    option_name: &str,
    field: &Field,
    path: &str,
    unassigned: &mut Unassigned<'a>,
    hints: &mut Hints,
) -> Option<&'a LogColumn> {
    // If all lines parse, no required field is missing.
    let mapping = log.reading.mapping;
    if log.all_lines_parse || mapping.column(option_name).is_some() || mapping.names_column_of(field) {
        return None;
    }

    // The row of a Kubernetes resource is its `status`, but a required field may be in its `spec`.
    let may_be_anywhere = log.is_kubernetes_watch() && !field.optional;
    let near = unassigned.iter().filter(|column| may_be_anywhere || column.name.starts_with(path));
    let field_words = words(field.name.as_str());
    let similar: Vec<_> = near.filter(|column| is_named_after(column, field, &field_words)).collect();

    // For the field `email`, the column `user.email` is better than `guest_email`.
    let exact: Vec<_> = similar.iter().copied().filter(|column| is_field(column.own_name(), field)).collect();
    let best = if exact.is_empty() { &similar } else { &exact };
    let [column] = best[..] else {
        if !similar.is_empty() {
            hints.ask_which_column(option_name, &similar);
        }
        return None;
    };
    hints.propose_column(option_name, within(path, column));
    unassigned.remove(column);
    Some(column)
}

/// Returns true if a column is a field of the object at `path` or a part of it, as `row.address.city` is of `address`.
fn belongs_to_field(column: &LogColumn, field: &Field, path: &str) -> bool {
    let Some(name) = column.name.strip_prefix(path).and_then(|rest| rest.split('.').next()) else { return false };
    is_field(name, field) || table::column(field).is_some_and(|stored| is_same_name(name, stored))
}

/// Returns true for `guest_email` and the field `email`, but not for `old_email`. For a required field, `email_address`
/// counts too.
fn is_named_after(column: &LogColumn, field: &Field, field_words: &[String]) -> bool {
    let column_words = words(column.own_name());
    let has_name = column_words.ends_with(field_words) || (!field.optional && column_words.starts_with(field_words));
    has_name && !column.has_word(&EARLIER)
}

/// Returns the name of a column within the object at `path`: `email` for `row.email` in `row.`. A column outside that
/// object keeps its whole name.
pub(super) fn within<'c>(path: &str, column: &'c LogColumn) -> &'c str {
    column.name.strip_prefix(path).unwrap_or(&column.name)
}
