//! The journal, to which the host writes each step before it acts or answers.

use super::records::Record;
use selvedge::wire::WireError;
use selvedge_model::worker_deployment::{Command, Uid};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::fmt;

/// The changes of one step of the host, which are stored atomically.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Entry {
    /// The commands, in the order in which they were executed.
    pub commands: Vec<Command>,
    /// The changed records, including the rows after the step.
    pub records: Vec<Record>,
}

impl Entry {
    /// Returns true if the entry contains the rows that its commands changed. Entries of commit 0068c49 do not, so
    /// their commands are repeated.
    #[must_use]
    pub fn has_rows(&self) -> bool {
        self.commands.is_empty() || self.records.iter().any(|record| matches!(record, Record::Row { .. }))
    }

    /// The entry as JSON text.
    #[must_use]
    pub fn to_json(&self) -> String {
        json!(self).to_string()
    }

    /// Reads an entry.
    ///
    /// # Errors
    /// If the text is no entry.
    pub fn from_json(text: &str) -> Result<Self, WireError> {
        selvedge_json::from_str(text)
    }
}

/// The complete state of a host at one moment.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Snapshot {
    /// All rows.
    pub rows: Vec<SnapshotRow>,
    /// All current records.
    pub records: Vec<Record>,
}

impl Snapshot {
    /// The snapshot as JSON text.
    #[must_use]
    pub fn to_json(&self) -> String {
        json!(self).to_string()
    }

    /// The snapshot as one entry.
    pub(super) fn into_entry(self) -> Entry {
        let rows = self.rows.into_iter().map(Record::from);
        Entry { commands: Vec::new(), records: rows.chain(self.records).collect() }
    }

    /// Reads a snapshot.
    ///
    /// # Errors
    /// If the text is no snapshot. Its rows are checked only when they are loaded.
    pub fn from_json(text: &str) -> Result<Self, WireError> {
        selvedge_json::from_str(text)
    }
}

/// One row of a snapshot.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SnapshotRow {
    /// The name of its entity.
    pub entity: String,
    /// The row as JSON.
    pub row: Value,
}

impl From<SnapshotRow> for Record {
    fn from(SnapshotRow { entity, row }: SnapshotRow) -> Self {
        Self::Row { entity, uid: Uid::new(""), row: Some(row) }
    }
}

/// The error that an entry could not be written or read. If it could not be written, it is unknown whether the journal
/// contains it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unwritten(pub String);

impl fmt::Display for Unwritten {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Unwritten {}

/// A storage for entries.
pub trait Journal {
    /// Checks that the next host would find an entry that is appended now.
    ///
    /// # Errors
    /// If it would not, for example because the file was replaced.
    fn check(&self) -> Result<(), Unwritten> {
        Ok(())
    }

    /// Appends an entry atomically. It is durable when this call returns.
    ///
    /// # Errors
    /// If it may not be durable.
    fn append(&mut self, entry: &Entry) -> Result<(), Unwritten>;

    /// Replaces all entries so far, and the previous snapshot, by a snapshot. This is atomic.
    ///
    /// # Errors
    /// If the result is unknown.
    fn checkpoint(&mut self, snapshot: &Snapshot) -> Result<(), Unwritten>;

    /// The last snapshot, if there is one.
    ///
    /// # Errors
    /// If it cannot be read.
    fn snapshot(&self) -> Result<Option<Snapshot>, Unwritten>;

    /// All entries after the last snapshot, in order.
    ///
    /// # Errors
    /// If they cannot be read.
    fn entries(&self) -> Result<Vec<Entry>, Unwritten>;

    /// Returns true if entries accumulate until a snapshot replaces them. A journal that stores each row and record
    /// separately returns false.
    fn needs_snapshots(&self) -> bool {
        true
    }

    /// Returns true if the journal has the format of an earlier release. The host then writes a snapshot when it opens
    /// the journal.
    fn is_outdated(&self) -> bool {
        false
    }

    /// Passes the whole content to `take`, in order. The entries can differ from the written ones.
    ///
    /// # Errors
    /// If the journal cannot be read, or `take` returns an error.
    fn restore(&self, take: &mut dyn FnMut(Entry) -> Result<(), Unwritten>) -> Result<(), Unwritten> {
        take(self.snapshot()?.unwrap_or_default().into_entry())?;
        self.entries()?.into_iter().try_for_each(take)
    }
}

impl<J: Journal + ?Sized> Journal for Box<J> {
    fn check(&self) -> Result<(), Unwritten> {
        (**self).check()
    }

    fn append(&mut self, entry: &Entry) -> Result<(), Unwritten> {
        (**self).append(entry)
    }

    fn checkpoint(&mut self, snapshot: &Snapshot) -> Result<(), Unwritten> {
        (**self).checkpoint(snapshot)
    }

    fn snapshot(&self) -> Result<Option<Snapshot>, Unwritten> {
        (**self).snapshot()
    }

    fn entries(&self) -> Result<Vec<Entry>, Unwritten> {
        (**self).entries()
    }

    fn needs_snapshots(&self) -> bool {
        (**self).needs_snapshots()
    }

    fn is_outdated(&self) -> bool {
        (**self).is_outdated()
    }

    fn restore(&self, take: &mut dyn FnMut(Entry) -> Result<(), Unwritten>) -> Result<(), Unwritten> {
        (**self).restore(take)
    }
}

/// A journal in memory, for tests and for hosts whose state may be lost.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MemoryJournal {
    snapshot: Option<Snapshot>,
    entries: Vec<Entry>,
}

impl Journal for MemoryJournal {
    fn append(&mut self, entry: &Entry) -> Result<(), Unwritten> {
        self.entries.push(entry.clone());
        Ok(())
    }

    fn checkpoint(&mut self, snapshot: &Snapshot) -> Result<(), Unwritten> {
        *self = Self { snapshot: Some(snapshot.clone()), entries: Vec::new() };
        Ok(())
    }

    fn snapshot(&self) -> Result<Option<Snapshot>, Unwritten> {
        Ok(self.snapshot.clone())
    }

    fn entries(&self) -> Result<Vec<Entry>, Unwritten> {
        Ok(self.entries.clone())
    }
}
