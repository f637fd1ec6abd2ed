//! The tables of a store, in each version of its format.
//!
//! | format | written by | holds |
//! | ------ | ---------- | ----- |
//! | 1, without a number | commit 0068c49 | `entries`: commands; `snapshots`: rows and records until then |
//! | 2 | this release | `rows` and `records`, each by itself; `entries` only if a program wrote commands without their rows |

use super::super::journal::{Entry, Unwritten};
use super::super::records::Record;
use super::unwritten;
use crate::journal::SnapshotRow;
use redb::{
    MultimapTableHandle, ReadTransaction, ReadableTable, TableDefinition, TableError, TableHandle, WriteTransaction,
};
use selvedge_model::worker_deployment::Uid;
use serde_json::Value;
use serde_json::value::RawValue;
use std::collections::{BTreeMap, BTreeSet};

/// The current format.
const CURRENT: u64 = 2;

/// Entries as JSON, by their number from 0.
pub(super) const ENTRIES: TableDefinition<'_, u64, &str> = TableDefinition::new("entries");

/// The last snapshot of format 1 as JSON, by the number of entries that it replaces.
const SNAPSHOTS: TableDefinition<'_, u64, &str> = TableDefinition::new("snapshots");

/// Rows of the declaration as JSON, by entity and key.
pub(super) const ROWS: TableDefinition<'_, (&str, &str), &str> = TableDefinition::new("rows");

/// All other records as JSON, by kind and UID.
pub(super) const STORED: TableDefinition<'_, (&str, &str), &str> = TableDefinition::new("records");

/// Numbers about the store.
pub(super) const STATUS: TableDefinition<'_, &str, u64> = TableDefinition::new("selvedge-host");

/// The number of the format.
const FORMAT: &str = "format";

/// The number of written entries.
pub(super) const WRITTEN: &str = "written";

/// Commit 0068c49 finds this text instead of its snapshot. It reports the unknown key and refuses the store. Otherwise
/// it would start with an empty one.
const REFUSED_BY_0068C49: &str = r#"{"this store is of format 2: open it with a later release":0}"#;

/// A format of a store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Format {
    /// Format 1.
    Commands,
    /// Format 2.
    Rows,
}

/// The format of a store; `None` if it is empty.
pub(super) fn of(read: &ReadTransaction) -> Result<Option<Format>, Unwritten> {
    let tables = read.list_tables().map_err(unwritten)?.map(|table| table.name().to_owned());
    let multimaps = read.list_multimap_tables().map_err(unwritten)?.map(|table| table.name().to_owned());
    let tables: BTreeSet<String> = tables.chain(multimaps).collect();
    if tables.contains(STATUS.name()) {
        let status = read.open_table(STATUS).map_err(unwritten)?;
        return match status.get(FORMAT).map_err(unwritten)?.map(|number| number.value()) {
            Some(CURRENT) => Ok(Some(Format::Rows)),
            number => Err(unwritten(format!(
                "the store is of format {}, and this release reads formats 1 and {CURRENT}: open it with the release that wrote it, or a later one",
                number.map_or("none".to_owned(), |number| number.to_string())
            ))),
        };
    }
    match tables.iter().find(|table| ![ENTRIES.name(), SNAPSHOTS.name()].contains(&table.as_str())) {
        Some(foreign) => Err(unwritten(format!(
            "the file belongs to another program: it has a table `{foreign}`. It was left as it is: name another file"
        ))),
        None => Ok((!tables.is_empty()).then_some(Format::Commands)),
    }
}

/// Creates the tables of the current format.
pub(super) fn begin(write: &WriteTransaction) -> Result<(), Unwritten> {
    write.open_table(STATUS).map_err(unwritten)?.insert(FORMAT, CURRENT).map_err(unwritten)?;
    write.open_table(SNAPSHOTS).map_err(unwritten)?.insert(0, REFUSED_BY_0068C49).map_err(unwritten)?;
    write.open_table(ENTRIES).map_err(unwritten)?;
    write.open_table(ROWS).map_err(unwritten)?;
    write.open_table(STORED).map_err(unwritten)?;
    Ok(())
}

/// Deletes the content of a store in either format.
pub(super) fn clear(write: &WriteTransaction) -> Result<(), Unwritten> {
    write.delete_table(ENTRIES).map_err(unwritten)?;
    write.delete_table(SNAPSHOTS).map_err(unwritten)?;
    write.delete_table(ROWS).map_err(unwritten)?;
    write.delete_table(STORED).map_err(unwritten)?;
    Ok(())
}

/// The number of written entries, and whether some of them are not processed yet.
pub(super) fn progress(read: &ReadTransaction, format: Format) -> Result<(u64, bool), Unwritten> {
    let last = optional(read.open_table(ENTRIES))?;
    let last = last.map(|table| Ok(table.last()?.map(|(number, _)| number.value())));
    let last = last.transpose().map_err(|error: redb::StorageError| unwritten(error))?.flatten();
    let before = match format {
        Format::Rows => read.open_table(STATUS).map_err(unwritten)?.get(WRITTEN).map_err(unwritten)?.map(|n| n.value()),
        Format::Commands => match optional(read.open_table(SNAPSHOTS))? {
            Some(table) => table.last().map_err(unwritten)?.map(|(number, _)| number.value()),
            None => None,
        },
    };
    Ok((last.map_or(0, |last| last + 1).max(before.unwrap_or(0)), last.is_some()))
}

/// Returns the rows and records of a store, one in each entry.
pub(super) fn stored(
    read: &ReadTransaction,
    format: Format,
    take: &mut dyn FnMut(Entry) -> Result<(), Unwritten>,
) -> Result<(), Unwritten> {
    let mut one = |record| take(Entry { commands: Vec::new(), records: vec![record] });
    if format == Format::Commands {
        let Some(table) = optional(read.open_table(SNAPSHOTS))? else { return Ok(()) };
        return table.last().map_err(unwritten)?.map_or(Ok(()), |(_, text)| snapshot(text.value(), &mut one));
    }
    for row in read.open_table(ROWS).map_err(unwritten)?.iter().map_err(unwritten)? {
        let (key, text) = row.map_err(unwritten)?;
        let (entity, uid) = key.value();
        let row = serde_json::from_str(text.value()).map_err(unwritten)?;
        one(Record::Row { entity: entity.to_owned(), uid: Uid::new(uid), row: Some(row) })?;
    }
    for record in read.open_table(STORED).map_err(unwritten)?.iter().map_err(unwritten)? {
        one(selvedge_json::from_str(record.map_err(unwritten)?.1.value()).map_err(unwritten)?)?;
    }
    Ok(())
}

/// Returns the entries that were written without rows.
pub(super) fn waiting(
    read: &ReadTransaction,
    take: &mut dyn FnMut(Entry) -> Result<(), Unwritten>,
) -> Result<(), Unwritten> {
    let Some(table) = optional(read.open_table(ENTRIES))? else { return Ok(()) };
    for entry in table.iter().map_err(unwritten)? {
        take(Entry::from_json(entry.map_err(unwritten)?.1.value()).map_err(unwritten)?)?;
    }
    Ok(())
}

/// Reads a snapshot of format 1 row by row, so that only one of them is in memory at a time.
fn snapshot(text: &str, take: &mut impl FnMut(Record) -> Result<(), Unwritten>) -> Result<(), Unwritten> {
    let mut parts: BTreeMap<&str, Vec<&RawValue>> = serde_json::from_str(text).map_err(unwritten)?;
    for row in parts.remove("rows").unwrap_or_default() {
        take(selvedge_json::from_str::<SnapshotRow>(row.get()).map_err(unwritten)?.into())?;
    }
    for record in parts.remove("records").unwrap_or_default() {
        take(selvedge_json::from_str(record.get()).map_err(unwritten)?)?;
    }
    Ok(())
}

/// The key of a row is its first field, whatever its name is.
pub(super) fn row_key<'a>(entity: &'a str, uid: &'a Uid, row: &'a Value) -> (&'a str, &'a str) {
    let named = || row[entity.to_ascii_lowercase()].as_str().unwrap_or_default();
    (entity, if uid.as_str().is_empty() { named() } else { uid.as_str() })
}

/// The kind and the UID of a record.
pub(super) fn record_key(record: &Record) -> (&str, &str) {
    record.identity()
}

/// A table that may not exist.
fn optional<T>(table: Result<T, TableError>) -> Result<Option<T>, Unwritten> {
    match table {
        Ok(table) => Ok(Some(table)),
        Err(TableError::TableDoesNotExist(_)) => Ok(None),
        Err(error) => Err(unwritten(error)),
    }
}
