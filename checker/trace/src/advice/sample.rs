//! The first lines of a log, and each later one that brings a new key, as columns.
//!
//! A log of any format has columns. For example, the line `{"id": 1, "row": {"state": "Paid"}}` has a cell in each of
//! the columns `id` and `row.state`.

use super::column::LogColumn;
use super::names::STATE_NAMES;
use crate::findings::advice::LogFormat;
use crate::read::csv::{Header, SEPARATORS};
use crate::read::forms::{members_of, without_colours};
use crate::read::members::Members;
use crate::read::reading::Reading;
use crate::read::records::{self, MAX_TITLE_LINES};
use crate::read::selection::LineSelection;
use crate::read::spelling::words;
use selvedge_spec::sort::sort_by_key;
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// The greatest numbers of lines, bytes and columns that are looked at.
const MAX_LINES: usize = 1_000;
const MAX_BYTES: usize = 1 << 20;
const MAX_COLUMNS: usize = 1_000;

const END_OF_JSON_KEY: &str = "\":";

#[derive(Default)]
pub(crate) struct Sample {
    lines: Vec<String>,
    bytes: usize,
}

impl Sample {
    /// Keeps a line if there is room, and returns true then.
    pub(crate) fn add(&mut self, line: &[u8]) -> bool {
        let has_room = self.lines.len() < MAX_LINES && self.bytes + line.len() <= MAX_BYTES;
        if has_room {
            self.add_with_new_key(line);
        }
        has_room
    }

    /// Keeps a line with a key that no earlier line has. The reader notes only so many of these.
    pub(crate) fn add_with_new_key(&mut self, line: &[u8]) {
        self.bytes += line.len();
        self.lines.push(without_colours(&String::from_utf8_lossy(line)).into_owned());
    }

    /// Recognises the format of the lines, and splits them into columns. `has_records` is true if some line is valid.
    pub(super) fn columns(&self, reading: Reading, has_records: bool) -> (LogFormat, Vec<LogColumn>) {
        if self.lines.first().is_some_and(|line| line.starts_with("<?xml") || line.starts_with("<log")) {
            let is_xes = self.contains("xes.version") || self.contains("<trace");
            return (if is_xes { LogFormat::Xes } else { LogFormat::Xml }, Vec::new());
        }

        // A text log that was truncated under its writer has zero bytes too, but only before a line.
        if !has_records && self.lines.iter().any(|line| line.trim_start_matches('\0').contains('\0')) {
            return (LogFormat::Binary, Vec::new());
        }

        if !has_records && let Some(filter) = self.list_in_object() {
            return (LogFormat::ListInObject(filter), Vec::new());
        }

        let mut headers: Vec<_> =
            (0..self.lines.len().min(MAX_TITLE_LINES)).flat_map(|it| self.headers_at(reading, it)).collect();
        sort_by_key(&mut headers, |(index, header)| (Reverse(self.likeness(reading, *index, header)), *index));
        if let [(_, header), ..] = &headers[..]
            && self.lines.len() == 1
            && header.has_only_names()
        {
            return (LogFormat::HeaderOnly, Vec::new());
        }
        for (index, header) in headers {
            let records = self.records_below(index, &header);
            let lines: Vec<_> = records.iter().filter_map(|line| header.members(line).ok()).collect();
            if lines.len() * 2 > records.len() {
                return (LogFormat::Csv, columns_of(reading, &lines.into_iter().flatten().collect::<Vec<_>>()));
            }
        }

        let lines: Vec<_> = self.lines.iter().filter_map(|line| members_of(reading, line)).collect();
        let format = if !lines.is_empty() {
            if self.contains(END_OF_JSON_KEY) { LogFormat::Json } else { LogFormat::Logfmt }
        } else if self.lines.iter().all(|line| line.trim().contains("  ")) {
            LogFormat::Aligned
        } else {
            LogFormat::Unknown
        };
        (format, columns_of(reading, &lines))
    }

    /// The filter of `jq` for the first list of objects, if the log is one object. It may be too long to be kept whole.
    fn list_in_object(&self) -> Option<String> {
        let [text] = &self.lines[..] else { return None };
        let (bracket, _) = text.match_indices('[').find(|(at, _)| text[at + 1..].trim_start().starts_with('{'))?;
        // Up to that bracket, the text becomes an object whose last value is the list.
        let closed = (1..=3).map(|depth| format!("{}[]{}", &text[..bracket], "}".repeat(depth)));
        let mut filter = None;
        for members in closed.collect::<Vec<_>>().iter().filter_map(|text| serde_json::from_str::<Members>(text).ok()) {
            members.visit_leaves(&mut |path, _| filter = Some(path));
        }

        let is_plain = |path: &String| path.chars().all(|it| it.is_ascii_alphanumeric() || matches!(it, '_' | '.'));
        filter.filter(is_plain).map(|path| format!("'.{path}[]'"))
    }

    fn contains(&self, text: &str) -> bool {
        self.lines.iter().any(|line| line.contains(text))
    }

    fn has_one_column(&self) -> bool {
        !self.lines.iter().any(|line| line.contains(SEPARATORS) || line.contains(['{', '=']))
    }

    /// The ways to split a line into the names of columns, each with the index of that line.
    fn headers_at<'r>(&self, reading: Reading<'r>, index: usize) -> Vec<(usize, Header<'r>)> {
        let line = &self.lines[index];
        // These characters suggest JSON or logfmt.
        if line.contains(['{', '=']) {
            return Vec::new();
        }

        let may_have_one_name = index == 0 && self.has_one_column();
        let headers = SEPARATORS.into_iter().filter_map(|separator| Header::split(reading, line, separator));
        headers.filter(|header| names(header).len() > 1 || may_have_one_name).map(|header| (index, header)).collect()
    }

    /// Ranks a line as the header. A title has fewer names than the header, and a record has values among them.
    fn likeness(&self, reading: Reading, index: usize, header: &Header) -> (bool, bool, usize, bool) {
        let is_read_as_header = Header::of(reading, self.lines[index].as_bytes(), index == 0).is_some();
        let mut words = header.columns.iter().flat_map(|name| words(name));
        let names_state = words.any(|word| STATE_NAMES.contains(&word.as_str()));
        (is_read_as_header, header.has_only_names(), names(header).len(), names_state)
    }

    fn records_below(&self, index: usize, header: &Header) -> Vec<String> {
        let mut found = Vec::new();
        let mut add = |bytes: &[u8], _| found.push(String::from_utf8_lossy(bytes).into_owned());
        // Reading from memory cannot fail.
        _ = records::table(&mut self.lines[index + 1..].concat().as_bytes(), header, &mut add);
        found.retain(|record| !record.is_empty());
        found
    }
}

/// The different names of a header.
fn names<'h>(header: &'h Header) -> BTreeSet<&'h String> {
    header.columns.iter().filter(|name| !name.is_empty()).collect()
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
        members.visit_leaves(&mut |name, member| {
            let cell = if member.is_null() { None } else { Some(member.text().trim().to_owned()) };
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
