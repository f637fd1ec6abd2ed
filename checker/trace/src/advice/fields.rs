//! Guesses the columns of the key and of all other fields of a row. The inputs of a command count as fields.

use super::field_column::{take_known_column, take_similar_column};
use super::hints::Hints;
use super::key::guess_key;
use super::layout::{Layout, Unassigned};
use super::log::Log;
use crate::read::table;
use selvedge_spec::ir::{Entity, Field, System, Type};

/// Finds the columns of a key and of some fields, and proposes those that the reader does not find by itself.
///
/// `path` is that of the object which has them, such as `row.`. It is empty for the line itself.
pub(super) fn guess_fields<'a>(
    log: &Log<'a>,
    entity: &Entity,
    key: &Field,
    fields: &[&Field],
    path: &str,
    mut unassigned: Unassigned<'a>,
    hints: &mut Hints,
) -> Layout<'a> {
    // The columns that the reader finds are taken first, so that none of them is mistaken for the key.
    let known_columns: Vec<_> =
        fields.iter().map(|field| take_known_column(log, field, path, &mut unassigned)).collect();
    let row_key = guess_key(log, entity, key, path, &mut unassigned, hints);

    let system = log.reading.system;
    let mut instant_fields = Vec::new();
    for (field, known) in fields.iter().zip(known_columns) {
        let name = field.name.as_str();
        // The status of a Kubernetes resource also has parts that are derived for its readers. No outcome sets those,
        // so the field is read as absent, which `--column NAME=` says.
        if log.is_kubernetes_watch() && field.optional && !is_written(system, field) {
            hints.propose_column(name, "");
            continue;
        }

        let column = known.or_else(|| take_similar_column(log, name, field, path, &mut unassigned, hints));
        // The form of the instants in these columns is guessed later. That leaves out a column which the declaration
        // maps to an SQL type without a time zone, because its instants are taken as UTC.
        if *system.underlying_type(&field.ty) == Type::Timestamp && !table::is_in_utc(field) {
            instant_fields.extend(column);
        }
    }

    let pairs_of_lines_about_one_row = row_key.pairs(log);
    Layout { pairs: pairs_of_lines_about_one_row, key: row_key, instant_fields, unassigned }
}

/// Returns true if some outcome sets a field of this name.
fn is_written(system: &System, field: &Field) -> bool {
    system
        .changes()
        .any(|change| change.sets.iter().any(|set| system.entity(change.entity).field(set.field).wire == field.wire))
}
