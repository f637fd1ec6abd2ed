//! Copies a store.

use super::format::{self, ENTRIES, ROWS, STATUS, STORED};
use super::{Redb, builder, replace, unwritten};
use crate::journal::Unwritten;
use redb::backends::FileBackend;
use redb::{
    Builder, DatabaseError, Key, ReadTransaction, ReadableDatabase, ReadableTable, TableDefinition, Value,
    WriteTransaction,
};
use std::path::Path;

impl Redb {
    /// Copies the store of a host, which may be running, to another file. The copy contains the result of complete
    /// steps, and replaces the other file atomically.
    ///
    /// # Errors
    /// If there is no store, if it has the format of an earlier release, or if the copy cannot be written.
    pub fn copy(from: impl AsRef<Path>, to: impl AsRef<Path>) -> Result<(), Unwritten> {
        let from = from.as_ref();
        match builder().open_read_only(from) {
            Ok(database) => copy(&database.begin_read().map_err(unwritten)?, to.as_ref()),
            // The host was killed. Opening the store repairs it, as the next host would.
            Err(DatabaseError::RepairAborted) => {
                let journal = Self::open(from)?;
                copy(&journal.database.begin_read().map_err(unwritten)?, to.as_ref())
            }
            Err(error) => Err(unwritten(error)),
        }
    }
}

fn copy(read: &ReadTransaction, to: &Path) -> Result<(), Unwritten> {
    if format::of(read)? != Some(format::Format::Rows) {
        let detail = "there is nothing to copy, or the store is of an earlier release: start a host on it once, or copy the file while none runs";
        return Err(unwritten(detail));
    }
    replace(to, |file| {
        let copy = Builder::new().create_with_backend(FileBackend::new(file).map_err(unwritten)?).map_err(unwritten)?;
        let write = copy.begin_write().map_err(unwritten)?;
        format::begin(&write)?;
        table(read, &write, ENTRIES)?;
        table(read, &write, ROWS)?;
        table(read, &write, STORED)?;
        table(read, &write, STATUS)?;
        write.commit().map_err(unwritten)
    })
}

fn table<K: Key + 'static, V: Value + 'static>(
    read: &ReadTransaction,
    write: &WriteTransaction,
    definition: TableDefinition<'_, K, V>,
) -> Result<(), Unwritten> {
    let mut copy = write.open_table(definition).map_err(unwritten)?;
    for row in read.open_table(definition).map_err(unwritten)?.iter().map_err(unwritten)? {
        let (key, value) = row.map_err(unwritten)?;
        copy.insert(key.value(), value.value()).map_err(unwritten)?;
    }
    Ok(())
}
