//! The rows that a command reads and changes, for stores outside the process.
//!
//! [`Persistent::LAYOUT`] describes the tables and the reads of each command. An [`Execution`] asks for these rows,
//! calls the dispatcher, and returns the changes. The crate `selvedge-sql` does that for `PostgreSQL` and `SQLite`.

pub(crate) mod consumer;
mod execution;
pub(crate) mod totals;

pub use execution::{Execution, RowChange, Selection};

use crate::Store;
use alloc::vec::Vec;
use serde_json::Value;

/// A store whose rows can be kept in a database. `lifecycle!` implements it.
pub trait Persistent: Store {
    /// The tables, and the reads of each command.
    const LAYOUT: &'static StorageLayout;

    /// One entry for each command with `due`, in declared order.
    const TIMERS: &'static [TimerView] = &[];

    /// Returns [`LAYOUT`](Self::LAYOUT). `selvedge-sql` asks this function, so that its tests can run declarations that
    /// are drawn at run time.
    #[doc(hidden)]
    #[must_use]
    fn layout() -> &'static StorageLayout {
        Self::LAYOUT
    }

    /// Returns [`TIMERS`](Self::TIMERS), for the same reason.
    #[doc(hidden)]
    #[must_use]
    fn timer_views() -> &'static [TimerView] {
        Self::TIMERS
    }

    /// The names of the events that are `unordered`.
    #[doc(hidden)]
    #[must_use]
    fn unordered_events() -> &'static [&'static str] {
        &[]
    }

    /// The commands that come `from` an event of the service.
    #[doc(hidden)]
    const CONSUMERS: &'static [consumer::Consumer] = &[];

    /// The aggregates that a database can compute for the command with this index.
    #[doc(hidden)]
    #[must_use]
    fn totals(_command: usize) -> &'static [totals::Total] {
        &[]
    }

    /// Executes a command with the values of its [`totals`](Self::totals). It computes a missing one from the rows.
    #[doc(hidden)]
    fn dispatch_with_unchecked_totals(&mut self, command: Self::Command, _totals: &[Option<i64>]) -> Self::Reply {
        self.execute(command)
    }

    /// Like [`rows`](Store::rows), but may leave out all rows that the other store has too.
    #[doc(hidden)]
    fn rows_unlike(&self, _other: &Self) -> Vec<(&'static str, Value)> {
        self.rows()
    }
}

/// A row of an entity in any state, such as `AnyBooking`. `lifecycle!` implements it.
pub trait StoredRow: crate::wire::Decode {
    /// The store that has such rows.
    type Store: Persistent;
    /// The type of the key.
    type Key: serde_core::Serialize + Sync;

    /// The index of the table.
    const TABLE: usize;
}

/// The SQL view that lists the timers of a command: the key of each row, and the instant as `selvedge_due`.
#[derive(Debug)]
pub struct TimerView {
    /// The name of the view.
    pub name: &'static str,
    /// The name of the command.
    pub command: &'static str,
    /// The wire name of its only input, the key.
    pub input: &'static str,
    /// The index of its table.
    pub table: usize,
    /// The wire name of its outcome `not_due`.
    pub not_due: &'static str,
}

/// The tables of a system, and the reads of each command.
#[derive(Debug)]
pub struct StorageLayout {
    /// The declared version; empty if there is none.
    pub version: &'static str,
    /// One table for each entity, in declared order.
    pub tables: &'static [Table],
    /// One footprint for each command, in declared order.
    pub commands: &'static [Footprint],
}

/// The table of an entity.
#[derive(Debug)]
pub struct Table {
    /// The name of the entity.
    pub entity: &'static str,
    /// The name of the table.
    pub name: &'static str,
    /// The key, the state, and then the fields.
    pub columns: &'static [Column],
    /// The wire names of the start and the end of each move that changes the state.
    pub moves: &'static [(&'static str, &'static str)],
    /// A hash of the types, facts, moves and rules that the schema enforces, as `REVISION-HASH`. Hashes of different
    /// revisions cannot be compared.
    pub fingerprint: &'static str,
}

/// A column of a table.
#[derive(Debug)]
pub struct Column {
    /// The name in the database.
    pub name: &'static str,
    /// The name in the JSON of a row.
    pub wire: &'static str,
    /// The type.
    pub ty: ColumnType,
    /// The differences from the default way to store that type.
    pub mapping: Mapping,
}

/// The way in which a `table` item stores the values of a column.
#[derive(Clone, Copy, Debug)]
pub enum Mapping {
    /// In the default way.
    Plain,
    /// In a column of this type. The pairs are the wire name and the stored spelling of each state or variant.
    Typed(SqlType, &'static [(&'static str, &'static str)]),
    /// In one column for each field of a record. The record has no column itself.
    Parts(&'static [Column]),
}

/// A declared type of a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SqlType {
    /// An integer with this number of bits.
    Integer(u32),
    /// `text`.
    Text,
    /// `varchar`, with its greatest number of characters; 0 is no limit.
    Varchar(u32),
    /// `uuid`.
    Uuid,
    /// The enum of `PostgreSQL` with this name.
    Enum(&'static str),
    /// `timestamp`, in UTC, with this number of digits after the second.
    Timestamp(u32),
    /// `timestamptz`, with this number of digits after the second.
    Timestamptz(u32),
    /// `numeric`, with its number of digits and that of those after the point. An `Int` counts units of the last digit.
    Numeric(u32, u32),
    /// `date`, for the instant at which the day begins in UTC.
    Date,
}

/// The type of a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ColumnType {
    /// `true` or `false`.
    Bool,
    /// An `i64`.
    Int,
    /// A string, or the name of a variant or a state.
    Text,
    /// A [`Timestamp`](crate::Timestamp).
    Timestamp,
    /// A record, a list or a [`Json`](crate::Json).
    Json,
}

/// The rows on which the result of a command depends.
#[derive(Debug)]
pub struct Footprint {
    /// The name of the command.
    pub command: &'static str,
    /// The widest of the reads.
    pub isolation: Isolation,
    /// The reads. The first is the addressed row, and each depends only on earlier ones.
    pub reads: &'static [TableRead],
}

/// The data that must not change between the reads of a command and its commit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Isolation {
    /// The addressed row, or its absence.
    Row,
    /// Several rows with known keys, or their absence.
    Keys,
    /// The rows with a value in a column. No row may enter such a set either.
    Sets,
    /// All rows of a table.
    Tables,
}

/// A read of rows from one table.
#[derive(Debug)]
pub struct TableRead {
    /// The index of the table.
    pub table: usize,
    /// The condition on a column.
    pub filter: RowFilter,
    /// The wire names of the states of the rows. Empty means any state.
    pub states: &'static [&'static str],
    /// True if the command may create, change or delete the rows.
    pub may_change: bool,
}

/// A condition that selects rows.
#[derive(Debug)]
pub enum RowFilter {
    /// Every row.
    All,
    /// The column with this index has a value of the term. Column 0 is the key.
    Equal(usize, Term),
}

/// An expression for the values that select rows. It has no value if a part is absent.
#[derive(Debug)]
pub enum Term {
    /// The part of the input at this path.
    Input(&'static [&'static str]),
    /// The part at this path of each row that the read with this index returns.
    Row(usize, &'static [&'static str]),
    /// A Boolean constant.
    Bool(bool),
    /// An integer constant.
    Int(i128),
    /// A constant that is a string on the wire.
    Text(&'static str),
    /// An operation of the language on two integers: `+`, `-`, `*`, `/`, `%`, `min` or `max`.
    Computed(&'static str, &'static Term, &'static Term),
    /// A record with these fields, by wire name.
    Record(&'static [(&'static str, Term)]),
}
