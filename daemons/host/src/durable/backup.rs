//! Copies a store, to another file or into memory.

use super::format::{self, ENTRIES, ROWS, STATUS, STORED};
use super::{Redb, builder, identity, new_name, replace, unwritten};
use crate::journal::{Journal, MemoryJournal, Unwritten};
use redb::backends::{FileBackend, InMemoryBackend};
use redb::{
    Builder, Database, DatabaseError, Key, ReadTransaction, ReadableDatabase, ReadableTable, StorageBackend,
    TableDefinition, Value, WriteTransaction,
};
use std::fs;
use std::path::Path;

impl Redb {
    /// Copies the store of a host, which may be running, to another file. The copy contains the result of complete
    /// steps, and replaces the other file atomically.
    ///
    /// # Errors
    /// If there is no store, if it has the format of an earlier release, or if the copy cannot be written. If the
    /// other file exists and is no earlier copy: the store itself, the store of a running host, or no store.
    pub fn copy(from: impl AsRef<Path>, to: impl AsRef<Path>) -> Result<(), Unwritten> {
        let from = from.as_ref();
        let _lock = lock_target(from, to.as_ref())?;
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

    /// Reads the store of a host, which may be running, into memory, and leaves its file as it is. A store that does not
    /// exist is empty.
    ///
    /// # Errors
    /// If the file cannot be read, is no store, or was written by a later release.
    pub fn read(path: impl AsRef<Path>) -> Result<MemoryJournal, Unwritten> {
        let mut journal = MemoryJournal::default();
        inspect(path.as_ref(), |read| {
            let Some(format) = format::of(read)? else { return Ok(()) };
            format::stored(read, format, &mut |entry| journal.append(&entry))?;
            format::waiting(read, &mut |entry| journal.append(&entry))
        })?;
        Ok(journal)
    }
}

/// Reads a database without changing its file. Does nothing if the file is missing or empty.
fn inspect(path: &Path, look: impl FnOnce(&ReadTransaction) -> Result<(), Unwritten>) -> Result<(), Unwritten> {
    if !path.try_exists().map_err(unwritten)? || fs::metadata(path).map_err(unwritten)?.len() == 0 {
        return Ok(());
    }
    match builder().open_read_only(path) {
        Ok(database) => look(&database.begin_read().map_err(unwritten)?),
        // The host was killed. The repair happens in memory.
        Err(DatabaseError::RepairAborted) => {
            let bytes = fs::read(path).map_err(unwritten)?;
            let memory = InMemoryBackend::new();
            memory.set_len(bytes.len() as u64).and_then(|()| memory.write(0, &bytes)).map_err(unwritten)?;
            look(&Builder::new().create_with_backend(memory).map_err(unwritten)?.begin_read().map_err(unwritten)?)
        }
        Err(error) => Err(unwritten(error)),
    }
}

/// Checks that a copy destroys nothing but an earlier copy. No host can open the replaced file while the result lives.
fn lock_target(from: &Path, to: &Path) -> Result<Option<Database>, Unwritten> {
    let refuse = |path: &Path, what: &str| {
        Unwritten(format!("{} {what}, and was left as it is: name another file", path.display()))
    };
    inspect(to, |read| format::of(read).map(drop))
        .map_err(|error| refuse(to, &format!("is no earlier backup ({error})")))?;
    let mut lock = None;
    for path in [to, &new_name(to)].into_iter().filter(|path| path.exists()) {
        if identity(path) == identity(from) {
            return Err(refuse(path, "is the store itself"));
        }
        match builder().open(path) {
            // The host would continue to write to the replaced file, and lose these changes at its next start.
            Err(DatabaseError::DatabaseAlreadyOpen) => return Err(refuse(path, "is the store of a running host")),
            // The copy reuses the file with the other name, so that one must not stay open.
            opened => lock = lock.or(opened.ok().filter(|_| path == to)),
        }
    }
    Ok(lock)
}

fn copy(read: &ReadTransaction, to: &Path) -> Result<(), Unwritten> {
    if format::of(read)? != Some(format::Format::Rows) {
        let detail = "there is nothing to copy, or the store is of an earlier release: start a host on it once, or copy the file while none runs";
        return Err(unwritten(detail));
    }
    replace(to, |file| {
        let copy = Builder::new().create_with_backend(FileBackend::new(file)).map_err(unwritten)?;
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
