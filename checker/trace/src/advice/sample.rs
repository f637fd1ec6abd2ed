//! The first lines of a log, as columns.
//!
//! A log of any format has columns. For example, the line `{"id": 1, "row": {"state": "Paid"}}` has a cell in each of
//! the columns `id` and `row.state`.

use super::column::LogColumn;
use crate::findings::advice::LogFormat;
use crate::read::csv::{Header, SEPARATORS};
use crate::read::forms::members_of;
use crate::read::members::Members;
use crate::read::reading::Reading;
use crate::read::records::{self, MAX_TITLE_LINES};
use crate::read::selection::LineSelection;

/// The greatest numbers of lines, bytes and columns that are looked at.
const MAX_LINES: usize = 1_000;
const MAX_BYTES: usize = 1 << 20;
const MAX_COLUMNS: usize = 1_000;

/// The greatest number of objects around a value that counts as a column.
const MAX_DEPTH: usize = 3;

const END_OF_JSON_KEY: &str = "\":";

#[derive(Default)]
pub(crate) struct Sample {
    lines: Vec<String>,
    bytes: usize,
}

impl Sample {
    pub(crate) fn add(&mut self, line: &[u8]) {
        if self.lines.len() < MAX_LINES && self.bytes + line.len() <= MAX_BYTES {
            self.bytes += line.len();
            self.lines.push(String::from_utf8_lossy(line).into_owned());
        }
    }

    /// Recognises the format of the lines, and splits them into columns.
    pub(super) fn columns(&self, reading: Reading) -> (LogFormat, Vec<LogColumn>) {
        if self.lines.first().is_some_and(|line| line.starts_with("<?xml") || line.starts_with("<log")) {
            let is_xes = self.contains("xes.version") || self.contains("<trace");
            return (if is_xes { LogFormat::Xes } else { LogFormat::Xml }, Vec::new());
        }

        let mut possible_headers = 0..self.lines.len().min(MAX_TITLE_LINES);
        if let Some(Table { header, records }) = possible_headers.find_map(|index| self.table_at(reading, index)) {
            let lines: Vec<_> = records.iter().filter_map(|line| header.members(line).ok()?).collect();
            return (LogFormat::Csv, columns_of(reading, &lines));
        }

        let lines: Vec<_> = self.lines.iter().filter_map(|line| members_of(reading.system, line)).collect();
        let format = if lines.is_empty() {
            LogFormat::Unknown
        } else if self.contains(END_OF_JSON_KEY) {
            LogFormat::Json
        } else {
            LogFormat::Logfmt
        };
        (format, columns_of(reading, &lines))
    }

    fn contains(&self, text: &str) -> bool {
        self.lines.iter().any(|line| line.contains(text))
    }

    fn has_one_column(&self) -> bool {
        !self.lines.iter().any(|line| line.contains(SEPARATORS) || line.contains(['{', '=']))
    }

    /// Takes a line for a header if it has as many cells as most records after it.
    /// If several separators fit, the one that gives the most columns wins.
    fn table_at<'r>(&self, reading: Reading<'r>, index: usize) -> Option<Table<'r>> {
        let line = &self.lines[index];
        // These characters suggest JSON or logfmt.
        if line.contains(['{', '=']) {
            return None;
        }

        let rest = self.lines[index + 1..].concat();
        let may_have_one_name = index == 0 && self.has_one_column();
        let tables =
            SEPARATORS.into_iter().filter_map(|separator| Table::read(Header::split(reading, line, separator)?, &rest));
        tables
            .filter(|table| (table.has_several_names() || may_have_one_name) && table.most_records_fit())
            .max_by_key(|table| table.header.columns.len())
    }
}

/// A line that may be a header, with the records below it.
struct Table<'r> {
    header: Header<'r>,
    records: Vec<String>,
}

impl<'r> Table<'r> {
    fn read(header: Header<'r>, rest: &str) -> Option<Self> {
        let mut found = Vec::new();
        let mut add = |bytes: &[u8], _| found.push(String::from_utf8_lossy(bytes).into_owned());
        records::table(&mut rest.as_bytes(), &header, &mut add).ok()?;
        found.retain(|record| !record.is_empty());
        Some(Self { header, records: found })
    }

    fn has_several_names(&self) -> bool {
        self.header.columns.iter().filter(|name| !name.is_empty()).count() > 1
    }

    fn most_records_fit(&self) -> bool {
        let fitting = self.records.iter().filter(|record| self.header.members(record).is_ok()).count();
        fitting * 2 > self.records.len()
    }
}

/// The columns of the lines that `--where` selects, or of all if it selects none.
fn columns_of(reading: Reading, lines: &[Members]) -> Vec<LogColumn> {
    let mut selection = LineSelection::new(&reading.mapping.conditions);
    // An error means that a line differs from `--where` only in the spelling of a value. Such a line counts too.
    let mut selected: Vec<_> = lines.iter().filter(|line| selection.admit(line) != Ok(false)).collect();
    if selected.is_empty() {
        selected.extend(lines);
    }

    let mut columns: Vec<(String, Vec<Option<String>>)> = Vec::new();
    for (line, members) in selected.iter().enumerate() {
        visit_cells(members, "", 0, &mut |name, cell| {
            if let Some((_, cells)) = columns.iter_mut().find(|(known, _)| *known == name) {
                cells[line] = cell;
            } else if columns.len() < MAX_COLUMNS {
                let mut cells = vec![None; selected.len()];
                cells[line] = cell;
                columns.push((name, cells));
            }
        });
    }
    columns.into_iter().map(|(name, cells)| LogColumn::new(name, cells)).collect()
}

/// Calls `visit` with the name of the column and the value of each cell, also within nested objects.
fn visit_cells(members: &Members, prefix: &str, depth: usize, visit: &mut dyn FnMut(String, Option<String>)) {
    for (key, member) in &members.0 {
        let name = format!("{prefix}{key}");
        let text = member.text();
        if depth < MAX_DEPTH
            && text.starts_with('{')
            && let Ok((inner, _)) = Members::of_json(&text)
            && !inner.0.is_empty()
        {
            visit_cells(&inner, &format!("{name}."), depth + 1, visit);
        } else {
            visit(name, if member.is_null() { None } else { Some(text.trim().to_owned()) });
        }
    }
}
