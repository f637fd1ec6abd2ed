//! One column of the first lines of a log: its name, and its value in each line.
//!
//! A line is given by its position among those lines, which is the same in all columns.

use crate::read::spelling::{is_same_name, words};
use std::collections::BTreeMap;
use std::ops::Range;

/// The positions of two lines in the sample.
#[derive(Clone, Copy)]
pub(super) struct LinePair {
    pub(super) older: usize,
    pub(super) newer: usize,
}

pub(super) struct LogColumn {
    /// The name. Those of nested objects come before it, with dots.
    pub(super) name: String,
    /// The value of each line.
    cells: Vec<Option<String>>,
    /// The different values in the order of the lines, each with the number of its lines.
    pub(super) counts: Vec<(String, usize)>,
}

impl LogColumn {
    pub(super) fn new(name: String, cells: Vec<Option<String>>) -> Self {
        let mut totals = BTreeMap::new();
        cells.iter().flatten().for_each(|cell| *totals.entry(cell).or_default() += 1);
        // A total is removed at the first line with its value.
        let counts =
            cells.iter().flatten().filter_map(|cell| totals.remove(cell).map(|count| (cell.clone(), count))).collect();
        Self { name, cells, counts }
    }

    /// The column that `--column at=DATE+TIME` makes of these.
    pub(super) fn joined(parts: &[&Self]) -> Option<Self> {
        let cell = |line| parts.iter().filter_map(|part| part.at(line)).collect::<Vec<_>>().join(" ");
        let cells = parts.first()?.lines().map(|line| Some(cell(line)).filter(|text| !text.is_empty()));
        let names: Vec<_> = parts.iter().map(|part| part.name.as_str()).collect();
        Some(Self::new(names.join("+"), cells.collect()))
    }

    pub(super) fn lines(&self) -> Range<usize> {
        0..self.cells.len()
    }

    pub(super) fn at(&self, line: usize) -> Option<&str> {
        self.cells[line].as_deref()
    }

    pub(super) fn changes_in(&self, pair: LinePair) -> bool {
        self.at(pair.older) != self.at(pair.newer)
    }

    /// Returns true if the columns have different values in some line.
    pub(super) fn differs_from(&self, other: &Self) -> bool {
        self.lines().any(|line| self.at(line) != other.at(line))
    }

    pub(super) fn values(&self) -> impl Iterator<Item = &str> {
        self.counts.iter().map(|(value, _)| value.as_str())
    }

    /// The number of lines whose value has a property.
    pub(super) fn count(&self, has: impl Fn(&str) -> bool) -> usize {
        self.counts.iter().filter(|(value, _)| has(value)).map(|(_, count)| count).sum()
    }

    /// Returns true if `has` holds in at least half of the lines that have a value.
    pub(super) fn mostly(&self, has: impl Fn(&str) -> bool) -> bool {
        !self.counts.is_empty() && self.count(has) * 2 >= self.count(|_| true)
    }

    /// Returns true if some value is in several lines.
    pub(super) fn repeats(&self) -> bool {
        self.counts.iter().any(|(_, count)| *count > 1)
    }

    /// The path of the object that has the column, with a dot at its end. It is empty for the line itself.
    pub(super) fn path(&self) -> &str {
        let length = self.name.rfind('.').map_or(0, |dot| dot + 1);
        &self.name[..length]
    }

    /// The name without the path.
    pub(super) fn own_name(&self) -> &str {
        &self.name[self.path().len()..]
    }

    pub(super) fn is_called(&self, name: &str) -> bool {
        is_same_name(self.own_name(), name)
    }

    pub(super) fn is_called_any(&self, names: &[&str]) -> bool {
        names.iter().any(|name| self.is_called(name))
    }

    /// Returns true if its name or its path has one of some words.
    pub(super) fn has_word(&self, wanted: &[&str]) -> bool {
        words(&self.name).iter().any(|word| wanted.contains(&word.as_str()))
    }
}
