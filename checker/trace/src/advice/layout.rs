//! The meanings that the columns of a log have been given, and the pairs of lines that follow from its key.
//!
//! A *pair* is two consecutive lines of one row. If the lines 0 to 3 have the keys `a`, `b`, `a` and `a`, the pairs
//! are (0, 2) and (2, 3). Most guesses find their evidence in what changes within a pair.

use super::column::{LinePair, LogColumn};
use super::log::Log;
use std::collections::BTreeMap;

/// The roles of the columns, after the search for the key and the fields.
pub(super) struct Layout<'a> {
    pub(super) key: RowKey<'a>,
    /// The pairs of all rows, in the direction that the user's options give. [`Self::reversed`] turns them round.
    pub(super) pairs: Vec<LinePair>,
    /// The columns of the fields that are instants, and not stored in UTC.
    pub(super) instant_fields: Vec<&'a LogColumn>,
    pub(super) unassigned: Unassigned<'a>,
}

impl<'a> Layout<'a> {
    /// The layout of a log in which neither a key nor fields can be looked for.
    pub(super) fn without_key(unassigned: Unassigned<'a>) -> Self {
        Self { key: RowKey::Unknown, pairs: Vec::new(), instant_fields: Vec::new(), unassigned }
    }

    /// The same layout for a log that runs in the other direction.
    pub(super) fn reversed(mut self) -> Self {
        for pair in &mut self.pairs {
            std::mem::swap(&mut pair.older, &mut pair.newer);
        }
        self
    }
}

/// The key that identifies the rows of a log.
pub(super) enum RowKey<'a> {
    /// The values of these columns together. There is at least one.
    Columns(Vec<&'a LogColumn>),
    /// Nothing needs to, because all lines are about one machine.
    OneMachine,
    /// The log needs a key, but none was found.
    Unknown,
}

impl<'a> RowKey<'a> {
    pub(super) fn columns(&self) -> &[&'a LogColumn] {
        match self {
            Self::Columns(columns) => columns,
            Self::OneMachine | Self::Unknown => &[],
        }
    }

    pub(super) fn includes(&self, column: &LogColumn) -> bool {
        self.columns().iter().any(|part| part.name == column.name)
    }

    /// Lists the pairs of all rows, in the direction that the user's options give.
    pub(super) fn pairs(&self, log: &Log) -> Vec<LinePair> {
        if matches!(self, Self::Unknown) {
            return Vec::new();
        }

        // Rows of different entities may have the same key.
        let entity = log.find("entity");
        let mut last_line_by_key = BTreeMap::new();
        let mut pairs = Vec::new();
        for line in log.lines() {
            let parts = self.columns().iter().chain(&entity);
            let Some(key) = parts.map(|part| part.at(line)).collect::<Option<Vec<_>>>() else { continue };
            if let Some(above) = last_line_by_key.insert(key, line) {
                pairs.push(if log.reading.mapping.is_newest_first {
                    LinePair { older: line, newer: above }
                } else {
                    LinePair { older: above, newer: line }
                });
            }
        }
        pairs
    }
}

/// The columns that have no meaning yet, in the order of the log. A guess removes those that it explains, so that no
/// later guess gives them a second meaning.
#[derive(Clone)]
pub(super) struct Unassigned<'a>(Vec<&'a LogColumn>);

impl<'a> Unassigned<'a> {
    pub(super) fn all_of(log: &Log<'a>) -> Self {
        Self(log.columns.iter().collect())
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &'a LogColumn> {
        self.0.iter().copied()
    }

    pub(super) fn remove(&mut self, column: &LogColumn) {
        self.remove_if(|other| other.name == column.name);
    }

    pub(super) fn remove_if(&mut self, has_meaning: impl Fn(&LogColumn) -> bool) {
        self.0.retain(|column| !has_meaning(column));
    }
}
