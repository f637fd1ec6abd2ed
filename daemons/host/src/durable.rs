//! A journal in one file (`redb`). Each entry is one transaction, which is on the disk before the call returns.
//!
//! The file contains the current rows and records, each separately. So its size is proportional to the current state,
//! opening it repeats no commands, and no request waits for a snapshot.

mod backup;
mod format;

use super::journal::{Entry, Journal, Snapshot, SnapshotRow, Unwritten};
use super::records::Record;
use format::{ENTRIES, Format, ROWS, STATUS, STORED, WRITTEN, record_key, row_key};
use redb::backends::FileBackend;
use redb::{Builder, CompactionMode, ConcurrencyMode, Database, ReadableDatabase, StorageBackend, WriteTransaction};
use std::fmt::Display;
use std::fs::{self, File, Permissions};
use std::os::unix::fs::{MetadataExt, OpenOptionsExt, PermissionsExt};
use std::path::{Path, PathBuf};

/// The maximum size of the cache in bytes.
const CACHE: usize = 16 * 1024 * 1024;

/// A journal in a file.
#[derive(Debug)]
pub struct Redb {
    database: Database,
    format: Format,
    next: u64,
    /// True while the file contains entries without rows that the host has not processed yet. Later entries are
    /// appended to them.
    waiting: bool,
    /// The path of the file, and its identity when it was opened.
    file: Option<(PathBuf, Identity)>,
}

/// The device and the inode of a file.
type Identity = (u64, u64);

fn identity(path: &Path) -> Option<Identity> {
    fs::metadata(path).ok().map(|file| (file.dev(), file.ino()))
}

impl Redb {
    /// Opens the journal in a file. Creates it if it does not exist, or is empty.
    ///
    /// A new journal is created under another name, with the suffix `.new`, and then renamed. So an interrupted
    /// creation leaves no invalid journal. If other users can read the file, it becomes readable only for its owner.
    ///
    /// # Errors
    /// If the file cannot be opened or created, is used by another process, is no journal, or was written by a later
    /// release.
    pub fn open(path: impl AsRef<Path>) -> Result<Self, Unwritten> {
        let path = path.as_ref();
        if fs::metadata(path).map_or(true, |file| file.len() == 0) {
            path.try_exists().map_err(unwritten)?;
            replace(path, |file| drop_journal(Self::open_in(FileBackend::new(file))))?;
        }
        let file = Some(std::path::absolute(path).map_err(unwritten)?).zip(identity(path));
        let journal = Self { file, ..Self::over(builder().open(path).map_err(unwritten)?)? };
        let mode = fs::metadata(path).map_err(unwritten)?.mode();
        if mode & 0o007 != 0 {
            fs::set_permissions(path, Permissions::from_mode(0o600)).map_err(unwritten)?;
        }
        Ok(journal)
    }

    /// Opens the journal in any storage backend.
    ///
    /// # Errors
    /// If the storage cannot be read or written, or contains no journal.
    pub fn open_in(storage: impl StorageBackend) -> Result<Self, Unwritten> {
        Self::over(Builder::new().set_cache_size(CACHE).create_with_backend(storage).map_err(unwritten)?)
    }

    /// The number of entries since the journal was created, including those replaced by a snapshot.
    #[must_use]
    pub const fn written(&self) -> u64 {
        self.next
    }

    fn over(database: Database) -> Result<Self, Unwritten> {
        let found = format::of(&database.begin_read().map_err(unwritten)?)?;
        let format = if let Some(format) = found {
            format
        } else {
            let write = database.begin_write().map_err(unwritten)?;
            format::begin(&write)?;
            write.commit().map_err(unwritten)?;
            Format::Rows
        };
        let read = database.begin_read().map_err(unwritten)?;
        let (next, waiting) = format::progress(&read, format)?;
        drop(read);
        Ok(Self { database, format, next, waiting, file: None })
    }

    /// Stores the changes of an entry: each row and record separately, or the entry itself if it has no rows.
    fn write(&self, write: &WriteTransaction, entry: &Entry) -> Result<(), Unwritten> {
        if self.waiting || !entry.has_rows() {
            let mut entries = write.open_table(ENTRIES).map_err(unwritten)?;
            entries.insert(self.next, entry.to_json().as_str()).map_err(unwritten)?;
            return Ok(());
        }

        let mut rows = write.open_table(ROWS).map_err(unwritten)?;
        let mut records = write.open_table(STORED).map_err(unwritten)?;
        for record in &entry.records {
            match record {
                Record::Row { entity, uid, row: Some(row) } => {
                    drop(rows.insert(row_key(entity, uid, row), row.to_string().as_str()).map_err(unwritten)?);
                }
                Record::Row { entity, uid, row: None } => {
                    drop(rows.remove((entity.as_str(), uid.as_str())).map_err(unwritten)?);
                }
                Record::Forgotten { uid } => {
                    for kind in ["deployment", "operation"] {
                        drop(records.remove((kind, uid.as_str())).map_err(unwritten)?);
                    }
                }
                Record::Deadline { uid, at: None } => {
                    drop(records.remove(("deadline", uid.as_str())).map_err(unwritten)?);
                }
                other => {
                    let text = serde_json::json!(other).to_string();
                    drop(records.insert(record_key(other), text.as_str()).map_err(unwritten)?);
                }
            }
        }
        Ok(())
    }
}

impl Journal for Redb {
    fn check(&self) -> Result<(), Unwritten> {
        match &self.file {
            Some((path, opened)) if identity(path) != Some(*opened) => Err(unwritten(format!(
                "{} was moved, replaced or deleted while it was open: put the right store there, and start the host again",
                path.display()
            ))),
            _ => Ok(()),
        }
    }

    fn append(&mut self, entry: &Entry) -> Result<(), Unwritten> {
        self.check()?;
        let waiting = self.waiting || !entry.has_rows();
        let write = self.database.begin_write().map_err(unwritten)?;
        self.write(&write, entry)?;
        write.open_table(STATUS).map_err(unwritten)?.insert(WRITTEN, self.next + 1).map_err(unwritten)?;
        write.commit().map_err(unwritten)?;
        (self.next, self.waiting) = (self.next + 1, waiting);
        // The file may have been replaced during the commit.
        self.check()
    }

    fn checkpoint(&mut self, snapshot: &Snapshot) -> Result<(), Unwritten> {
        let was_outdated = self.is_outdated();
        let write = self.database.begin_write().map_err(unwritten)?;
        format::clear(&write)?;
        format::begin(&write)?;
        self.waiting = false;
        self.write(&write, &snapshot.clone().into_entry())?;
        write.open_table(STATUS).map_err(unwritten)?.insert(WRITTEN, self.next).map_err(unwritten)?;
        write.commit().map_err(unwritten)?;
        if was_outdated {
            // Commands need much more space than the resulting rows. This returns the space to the file system.
            self.database.compact(CompactionMode::Balanced).map_err(unwritten)?;
        }
        self.format = Format::Rows;
        Ok(())
    }

    fn snapshot(&self) -> Result<Option<Snapshot>, Unwritten> {
        let mut snapshot = Snapshot::default();
        format::stored(&self.database.begin_read().map_err(unwritten)?, self.format, &mut |entry| {
            for record in entry.records {
                match record {
                    Record::Row { entity, row: Some(row), .. } => snapshot.rows.push(SnapshotRow { entity, row }),
                    other => snapshot.records.push(other),
                }
            }
            Ok(())
        })?;
        Ok((snapshot != Snapshot::default()).then_some(snapshot))
    }

    fn entries(&self) -> Result<Vec<Entry>, Unwritten> {
        let mut entries = Vec::new();
        format::waiting(&self.database.begin_read().map_err(unwritten)?, &mut |entry| {
            entries.push(entry);
            Ok(())
        })?;
        Ok(entries)
    }

    fn needs_snapshots(&self) -> bool {
        self.is_outdated()
    }

    fn is_outdated(&self) -> bool {
        self.format == Format::Commands || self.waiting
    }

    fn restore(&self, take: &mut dyn FnMut(Entry) -> Result<(), Unwritten>) -> Result<(), Unwritten> {
        let read = self.database.begin_read().map_err(unwritten)?;
        format::stored(&read, self.format, take)?;
        format::waiting(&read, take)
    }
}

/// Other processes may copy the store of a running host.
fn builder() -> Builder {
    let mut builder = Builder::new();
    builder.set_cache_size(CACHE).set_concurrency_mode(ConcurrencyMode::SingleWriter);
    builder
}

/// Creates a file under another name, and then renames it.
fn replace(path: &Path, make: impl FnOnce(File) -> Result<(), Unwritten>) -> Result<(), Unwritten> {
    let new = new_name(path);
    let file = File::options().read(true).write(true).create(true).truncate(true).mode(0o600).open(&new);
    make(file.map_err(unwritten)?)?;
    fs::rename(&new, path).and_then(|()| File::open(directory(path))?.sync_all()).map_err(unwritten)
}

/// The name of a file while it is being created.
fn new_name(path: &Path) -> PathBuf {
    let mut new = path.as_os_str().to_owned();
    new.push(".new");
    new.into()
}

fn drop_journal(journal: Result<Redb, Unwritten>) -> Result<(), Unwritten> {
    journal.map(drop)
}

fn unwritten(error: impl Display) -> Unwritten {
    Unwritten(format!("the journal: {error}"))
}

/// The directory of a file. It has to be synced too, so that the new name is durable.
fn directory(path: &Path) -> &Path {
    path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."))
}
