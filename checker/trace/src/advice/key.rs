//! Guesses the columns that together tell the rows of a log apart.
//!
//! A *scope* is a column such as `tenant`, within whose values a key is unique. For example, if two lines have the same
//! `id` and differ in `tenant`, a key of text gets `--column id=tenant+id`.
//!
//! `key` is the declared key. `path` is that of the object which has it, such as `row.`, or empty for the line itself.

use super::column::LogColumn;
use super::field_column::{take_known_column, take_similar_column, within};
use super::hints::{Hints, column_option};
use super::key_column;
use super::layout::{RowKey, Unassigned};
use super::log::Log;
use super::machines::guess_key_of_machine;
use crate::read::keyless::ImpliedKey;
use crate::read::table;
use selvedge_spec::ir::{Entity, Field, Type};
use selvedge_spec::storage::record_fields;

/// The usual names of a scope.
const SCOPES: [&str; 3] = ["namespace", "tenant", "tenantid"];

/// Takes the columns of the key from the unassigned ones, and proposes them unless the reader finds them by itself.
pub(super) fn guess_key<'a>(
    log: &Log<'a>,
    entity: &Entity,
    key: &Field,
    path: &str,
    unassigned: &mut Unassigned<'a>,
    hints: &mut Hints,
) -> RowKey<'a> {
    let columns = if !record_fields(log.reading.system, &key.ty).is_empty() {
        guess_record_key(log, key, path, unassigned, hints)
    } else if log.reading.mapping.names_column_of(key) {
        [log.named_by_user(key.name.as_str()), log.named_by_user(&key.wire)].concat()
    } else {
        guess_plain_key(log, entity, key, path, unassigned, hints)
    };
    columns.iter().for_each(|column| unassigned.remove(column));

    let may_lack_key = ImpliedKey::of(log.reading).is_some();
    if may_lack_key {
        guess_key_of_machine(log, key, columns, unassigned, hints)
    } else if columns.is_empty() {
        RowKey::Unknown
    } else {
        RowKey::Columns(columns)
    }
}

/// Finds a column for each field of a key that is a record. Returns none at all if one is missing.
fn guess_record_key<'a>(
    log: &Log<'a>,
    key: &Field,
    path: &str,
    unassigned: &mut Unassigned<'a>,
    hints: &mut Hints,
) -> Vec<&'a LogColumn> {
    let system = log.reading.system;
    let stored_names = table::stored_parts(system, key);
    let record_name = log.reading.mapping.column(key.name.as_str()).unwrap_or(&key.wire);

    let mut columns = Vec::new();
    for (index, part) in record_fields(system, &key.ty).iter().enumerate() {
        let name = format!("{}.{}", key.name, part.name);
        // The user's column comes first, then that of a nested object, and then that of the declaration's `table`.
        let known = log
            .named_by_user(&name)
            .pop()
            .or_else(|| log.find(&format!("{path}{record_name}.{}", part.wire)))
            .or_else(|| log.find(stored_names.get(index)?));
        columns.push(known.or_else(|| take_similar_column(log, &name, part, path, unassigned, hints)));
    }
    columns.into_iter().collect::<Option<_>>().unwrap_or_default()
}

/// Finds the column of a key that is no record and that the user has not named. Its scope may come before it.
fn guess_plain_key<'a>(
    log: &Log<'a>,
    entity: &Entity,
    key: &Field,
    path: &str,
    unassigned: &mut Unassigned<'a>,
    hints: &mut Hints,
) -> Vec<&'a LogColumn> {
    let name = key.name.as_str();
    // The reader takes this column for the key without any option.
    let known = take_known_column(log, key, path, unassigned);

    let columns = if log.is_kubernetes_watch() {
        guess_resource_key(log, hints)
    } else if let Some(column) = key_column::choose(log, entity, key, path, known, unassigned, hints) {
        with_scope(log, key, path, column, unassigned, hints)
    } else {
        // The last resort is the search that any other field gets, which makes its own proposal.
        return take_similar_column(log, name, key, path, unassigned, hints).into_iter().collect();
    };

    let joined = columns.iter().map(|column| within(path, column)).collect::<Vec<_>>().join("+");
    let is_found_by_reader = known.is_some_and(|known| within(path, known) == joined);
    if !is_found_by_reader {
        hints.propose_column(name, &joined);
    }
    columns
}

/// Returns the namespace and the name of a Kubernetes resource. Its `uid` tells it from an earlier one of that name.
fn guess_resource_key<'a>(log: &Log<'a>, hints: &mut Hints) -> Vec<&'a LogColumn> {
    if let Some(uid) = log.find("object.metadata.uid") {
        hints.propose_column("uid", &uid.name);
    }
    log.find("object.metadata.namespace").into_iter().chain(log.find("object.metadata.name")).collect()
}

/// Returns the column of the key, after its scope if it has one. Joined columns are a text, so only a key of that type
/// can include its scope. For any other, the user must say whether equal keys in different scopes are one row.
fn with_scope<'a>(
    log: &Log,
    key: &Field,
    path: &str,
    column: &'a LogColumn,
    unassigned: &Unassigned<'a>,
    hints: &mut Hints,
) -> Vec<&'a LogColumn> {
    let Some(scope) = scope_of(log, column, unassigned) else { return vec![column] };
    if *log.reading.system.underlying_type(&key.ty) == Type::String {
        return vec![scope, column];
    }

    let key_option = column_option(key.name.as_str(), within(path, column));
    hints.ask(format!(
        "one key has several values of `{}`: choose one with `--where`, or add {key_option} if that is one row",
        scope.name.escape_debug()
    ));
    vec![column]
}

/// Finds a scope in the object of the key that differs between two lines with the same key.
fn scope_of<'a>(log: &Log, key_column: &LogColumn, unassigned: &Unassigned<'a>) -> Option<&'a LogColumn> {
    let pairs = RowKey::Columns(vec![key_column]).pairs(log);
    unassigned.iter().find(|column| {
        let is_scope = column.path() == key_column.path() && column.is_called_any(&SCOPES);
        is_scope && pairs.iter().any(|pair| column.changes_in(*pair))
    })
}
