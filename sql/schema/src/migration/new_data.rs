//! The test with which `undo.sql` refuses to delete what only the new version stores.
//!
//! The tables and columns of both versions need no test: an online migration keeps their rows legal for the old one, and
//! timers are computed from these rows.

use super::backfill;
use super::mapping::{Mapping, TableMapping};
use super::premises::fail_if_any;
use crate::audit::select;
use crate::dialect::{Dialect, name, text};
use crate::query::Translated;
use crate::table::Table;
use selvedge_spec::ir::FieldId;
use selvedge_spec::storage::{self, StoredColumn, column_name};

const HEADLINE: &str = "nothing was undone, because the old version has no place for this data; \
    move it away first, or run undo_and_discard.sql to give it up";

/// The statements that fail if a new table or column holds data, or if a query for `messages` finds one. Returns `None`
/// if there is nothing to test.
pub(super) fn refuse_loss(mapping: &Mapping<'_>, messages: &[String], dialect: Dialect) -> Translated<Option<String>> {
    let mut queries = Vec::new();
    let mut locks = String::new();
    let mut lock = |table: &Table<'_>| locks += &format!("LOCK TABLE {};\n", name(&table.name));

    for table in &mapping.added {
        lock(table);
        queries.push(if_any_row(table, "1 = 1", &format!("the table `{}`", table.name), "has rows"));
    }
    for table in mapping.kept.iter().filter(|table| table.added().next().is_some()) {
        lock(table.new);
        queries.extend(written_columns(mapping, table, dialect)?);
    }
    queries.extend_from_slice(messages);
    if queries.is_empty() {
        return Ok(None);
    }

    // Only commands respect the lock of the system. `SQLite` has kept out all writers since the start of the step.
    let locks = dialect.choose(locks, String::new());
    Ok(Some(locks + &fail_if_any(&queries, HEADLINE, dialect)))
}

/// A query for each new column of a table, which names it if it holds a value other than its default.
fn written_columns(mapping: &Mapping<'_>, table: &TableMapping<'_>, dialect: Dialect) -> Translated<Vec<String>> {
    let fields = table.new.entity.fields.iter().enumerate();
    let mut queries = Vec::new();

    for (index, field) in fields.filter(|(_, field)| table.source(&column_name(field)).is_none()) {
        for column in storage::column(table.new.system, field).leaves() {
            let stored = format!("{}.{}", name(&table.new.name), name(&column.name));
            let mut is_written = format!("{stored} IS NOT NULL");
            if let Some(default) = default_value(mapping, table, FieldId(index), column, dialect)? {
                is_written += &format!(" AND {}", dialect.differs(&stored, &default));
            }

            let place = format!("the column `{}.{}`", table.new.name, column.name);
            queries.push(if_any_row(table.new, &is_written, &place, "has values that the migration would not fill in"));
        }
    }
    Ok(queries)
}

/// The value that the migration would give the column of a new field, if it ran again.
fn default_value(
    mapping: &Mapping<'_>,
    table: &TableMapping<'_>,
    field: FieldId,
    column: &StoredColumn,
    dialect: Dialect,
) -> Translated<Option<String>> {
    if table.backfills {
        return backfill::filled_value(mapping, table, field, dialect);
    }
    Ok(table.column_default(table.new.entity.field(field)).map(|value| dialect.stored_constant(column, &value)))
}

/// The query that lists a problem once if some row satisfies a condition.
fn if_any_row(table: &Table<'_>, condition: &str, place: &str, problem: &str) -> String {
    let listed = select(&text(place), "NULL", &text(problem));
    format!("{listed}\n    WHERE EXISTS (SELECT 1 FROM {} WHERE {condition})", name(&table.name))
}
