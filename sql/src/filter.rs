//! The three kinds of read. `selvedge::storage` numbers the columns, and only this module knows that the key is the first.

use selvedge::storage::{Column, RowFilter, Selection, StorageLayout, Table, TableRead};
use serde_json::Value;

const KEY: usize = 0;
const STATE: usize = 1;

/// A part of a table that commands read and lock as one.
#[derive(Clone, Copy)]
pub(crate) enum Filter<'a> {
    /// The row with this key, or its absence.
    Key(&'a Value),
    /// The rows with this value in another column.
    Set(&'a Column, &'a Value),
    /// All rows.
    All,
}

impl<'a> Filter<'a> {
    pub(crate) fn of(table: &'a Table, selection: &'a Selection) -> Self {
        match &selection.equal {
            Some((KEY, key)) => Self::Key(key),
            Some((column, value)) => Self::Set(&table.columns[*column], value),
            None => Self::All,
        }
    }

    /// The filter of a read, with the values for which it selects this row. `None` if there are no such values.
    pub(crate) fn around(table: &'a Table, read: &TableRead, row: &'a Value) -> Option<Self> {
        Some(match read.filter {
            RowFilter::Equal(KEY, _) => Self::Key(row.get(key_column(table).wire)?),
            RowFilter::Equal(column, _) => Self::Set(&table.columns[column], row.get(table.columns[column].wire)?),
            RowFilter::All => Self::All,
        })
    }

    /// The column that the filter tests, with the required value.
    pub(crate) fn equality(self, table: &'a Table) -> Option<(&'a Column, &'a Value)> {
        match self {
            Self::Key(key) => Some((key_column(table), key)),
            Self::Set(column, value) => Some((column, value)),
            Self::All => None,
        }
    }
}

pub(crate) fn key_column(table: &Table) -> &Column {
    &table.columns[KEY]
}

pub(crate) fn state_column(table: &Table) -> &Column {
    &table.columns[STATE]
}

/// The reads of a table by all commands.
pub(crate) fn reads_of(layout: &StorageLayout, table: usize) -> impl Iterator<Item = &TableRead> {
    layout.commands.iter().flat_map(|command| command.reads).filter(move |read| read.table == table)
}

/// The index of the column by which a read selects its rows; `None` if it selects all.
pub(crate) fn tested_column(read: &TableRead) -> Option<usize> {
    match read.filter {
        RowFilter::Equal(column, _) => Some(column),
        RowFilter::All => None,
    }
}

/// Returns true if the exported schema has an index on the column.
pub(crate) fn is_indexed(layout: &StorageLayout, table: usize, column: usize) -> bool {
    column == KEY || reads_of(layout, table).any(|read| tested_column(read) == Some(column))
}
