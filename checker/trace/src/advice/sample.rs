//! The first lines of a log, as columns.
//!
//! A log of any format has columns. For example, the line `{"id": 1, "row": {"state": "Paid"}}` has a cell in each of
//! the columns `id` and `row.state`.

use crate::findings::advice::LogFormat;
use crate::read::csv::{Header, SEPARATORS};
use crate::read::forms::members_of;
use crate::read::members::Members;
use crate::read::reading::Reading;
use crate::read::records::{self, MAX_TITLE_LINES};
use crate::read::selection::LineSelection;
use crate::read::spelling::is_same_name;
use std::collections::BTreeMap;
use std::ops::Range;

/// The greatest numbers of lines, bytes and columns that are looked at.
const MAX_LINES: usize = 1_000;
const MAX_BYTES: usize = 1 << 20;
const MAX_COLUMNS: usize = 1_000;

/// The greatest number of objects around a value that counts as a column.
const MAX_DEPTH: usize = 3;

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
        if let Some((header, records)) =
            (0..self.lines.len().min(MAX_TITLE_LINES)).find_map(|index| self.table_at(reading, index))
        {
            let lines: Vec<_> = records.iter().filter_map(|line| header.members(line).ok()?).collect();
            return (LogFormat::Csv, columns_of(reading, &lines));
        }

        let lines: Vec<_> = self.lines.iter().filter_map(|line| members_of(reading.system, line)).collect();
        let format = match lines[..] {
            [] => LogFormat::Unknown,
            _ if self.contains("\":") => LogFormat::Json,
            _ => LogFormat::Logfmt,
        };
        (format, columns_of(reading, &lines))
    }

    fn contains(&self, text: &str) -> bool {
        self.lines.iter().any(|line| line.contains(text))
    }

    fn has_one_column(&self) -> bool {
        !self.lines.iter().any(|line| line.contains(SEPARATORS) || line.contains(['{', '=']))
    }

    /// Takes a line for a header if it has as many cells as most records after it. Returns those records too.
    /// If several separators fit, the one that gives the most columns wins.
    fn table_at<'r>(&self, reading: Reading<'r>, index: usize) -> Option<(Header<'r>, Vec<String>)> {
        let line = &self.lines[index];
        // These characters suggest JSON or logfmt.
        if line.contains(['{', '=']) {
            return None;
        }
        let rest = self.lines[index + 1..].concat();

        let tables = SEPARATORS.into_iter().filter_map(|separator| {
            let header = Header::split(reading, line, separator)?;
            let mut found = Vec::new();
            records::table(&mut rest.as_bytes(), &header, &mut |bytes, _| {
                found.push(String::from_utf8_lossy(bytes).into_owned());
            })
            .ok()?;
            found.retain(|record| !record.is_empty());

            let names = header.columns.iter().filter(|name| !name.is_empty()).count();
            let fitting = found.iter().filter(|record| header.members(record).is_ok()).count();
            let has_enough_names = names > 1 || (index == 0 && self.has_one_column());
            let most_records_fit = fitting * 2 > found.len();
            (has_enough_names && most_records_fit).then_some((header, found))
        });
        tables.max_by_key(|(header, _)| header.columns.len())
    }
}

/// The columns of the lines that `--where` selects, or of all if it selects none.
fn columns_of(reading: Reading, lines: &[Members]) -> Vec<LogColumn> {
    let mut selection = LineSelection::new(&reading.mapping.conditions);
    let mut selected: Vec<_> = lines.iter().filter(|line| selection.selects(line) != Ok(false)).collect();
    if selected.is_empty() {
        selected.extend(lines);
    }

    let mut columns: Vec<(String, Vec<Option<String>>)> = Vec::new();
    for (line, members) in selected.iter().enumerate() {
        visit_cells(members, "", 0, &mut |name, cell| {
            let position = columns.iter().position(|(known, _)| *known == name).unwrap_or(columns.len());
            if position == columns.len() && position < MAX_COLUMNS {
                columns.push((name, vec![None; selected.len()]));
            }
            if let Some((_, cells)) = columns.get_mut(position) {
                cells[line] = cell;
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
    fn new(name: String, cells: Vec<Option<String>>) -> Self {
        let mut totals = BTreeMap::new();
        cells.iter().flatten().for_each(|cell| *totals.entry(cell).or_default() += 1);
        // A total is removed at the first line with its value.
        let counts =
            cells.iter().flatten().filter_map(|cell| totals.remove(cell).map(|count| (cell.clone(), count))).collect();
        Self { name, cells, counts }
    }

    /// The same column without some lines. `is_kept` has an entry for each line.
    pub(super) fn only(&self, is_kept: &[bool]) -> Self {
        Self::new(
            self.name.clone(),
            self.lines().filter(|line| is_kept[*line]).map(|line| self.cells[line].clone()).collect(),
        )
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

/// The words of a name such as `old_status` or `fromString`, in lower case.
pub(super) fn words(name: &str) -> Vec<String> {
    let mut spaced = String::new();
    for character in name.chars() {
        if character.is_uppercase() && spaced.ends_with(char::is_lowercase) {
            spaced.push(' ');
        }
        spaced.push(if character.is_alphanumeric() { character } else { ' ' });
    }
    spaced.split_whitespace().map(str::to_lowercase).collect()
}
