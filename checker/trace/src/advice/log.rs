//! The facts from which all guesses start: the columns of the first lines, the user's options, and what the check has
//! made of the log with these options. No guess changes them.

use super::column::LogColumn;
use crate::findings::coverage::LogCoverage;
use crate::options::TraceOptions;
use crate::read::reading::Reading;
use crate::read::spelling::is_same_name;
use std::ops::Range;

/// A log that has been checked once.
pub(super) struct Log<'a> {
    /// The declaration, and the options that say how to read a line.
    pub(super) reading: Reading<'a>,
    /// The options that say which lines may be missing or out of order.
    pub(super) given: TraceOptions,
    /// The facts that the check has collected about the whole log.
    pub(super) coverage: &'a LogCoverage,
    /// True if the check has read some line, and found none unreadable. Then no line lacks a required field.
    pub(super) all_lines_parse: bool,
    /// All columns of the first lines.
    pub(super) columns: &'a [LogColumn],
}

impl<'a> Log<'a> {
    /// The positions of the lines, which are the same in all columns.
    pub(super) fn lines(&self) -> Range<usize> {
        self.columns.first().map_or(0..0, LogColumn::lines)
    }

    /// Finds a column by its whole name, such as `object.metadata.name`.
    pub(super) fn find(&self, name: &str) -> Option<&'a LogColumn> {
        self.columns.iter().find(|column| is_same_name(&column.name, name))
    }

    /// The columns that the user has named for a declared name: `a` and `b` for `id`, after `--column id=a+b`.
    pub(super) fn named_by_user(&self, name: &str) -> Vec<&'a LogColumn> {
        let Some(paths) = self.reading.mapping.column(name) else { return Vec::new() };
        paths.split_terminator('+').filter_map(|path| self.resolve(path)).collect()
    }

    /// Finds the column at a path of `--column`: within the row, else within the line, else in any object.
    fn resolve(&self, path: &str) -> Option<&'a LogColumn> {
        let row = self.reading.mapping.column("row").unwrap_or("row");
        self.find(&format!("{row}.{path}"))
            .or_else(|| self.find(path))
            .or_else(|| self.columns.iter().find(|column| column.is_called(path)))
    }

    /// Returns true for the stream of events with which Kubernetes reports the changes of its resources.
    pub(super) fn is_kubernetes_watch(&self) -> bool {
        self.find("type").is_some() && self.find("object.metadata.name").is_some()
    }
}
