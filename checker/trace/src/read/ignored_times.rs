//! Watches the times in the columns that the check ignores, from the first line to the last.
//!
//! Without `at`, the check takes the lines in the order of the log. That order is in doubt if another column has times
//! that go back within a row, or that change and cannot be read. The same holds among the lines of one date.

use super::csv::Header;
use super::forms::{members_of, without_colours};
use super::reading::Reading;
use super::relevance::is_ignored;
use super::spelling::{is_same_name, words};
use super::times::WrittenTime;
use crate::line::{LogLine, RowId};
use jiff::Timestamp;
use selvedge_engine::__private::support::fast_map::Map;

/// The number of lines in which columns with times are sought. The time of a line is in every line.
const FIRST_LINES: u64 = 1_000;

/// The greatest number of columns that are watched.
const MAX_COLUMNS: usize = 16;

/// The words with which the name of a column of times ends.
const LAST_WORDS: [&str; 14] = [
    "at",
    "on",
    "date",
    "day",
    "datetime",
    "timestamp",
    "stamp",
    "ts",
    "utc",
    "when",
    "changed",
    "updated",
    "modified",
    "created",
];

/// The words before `time` in such a name. `response_time` is more often a duration.
const EVENT_WORDS: [&str; 10] =
    ["event", "change", "changed", "update", "updated", "modified", "create", "created", "log", "date"];

/// The first letters of the English months and weekdays.
const NAMES: &str = "jan feb mar apr may jun jul aug sep oct nov dec mon tue wed thu fri sat sun";

/// A value that seems to be a time.
#[derive(PartialEq)]
enum Cell {
    Read(Timestamp),
    Unread(Box<str>),
}

/// The last time that a column had for a row.
struct LastTime {
    at: Option<Timestamp>,
    cell: Cell,
    has_stalled: bool,
}

/// An ignored column with times.
#[derive(Default)]
pub(crate) struct IgnoredTimes {
    pub(crate) name: String,
    /// The first line that is earlier than the previous one of its row.
    pub(crate) goes_back: Option<u64>,
    /// The first line without `at` that is earlier than the previous one of any row.
    pub(crate) goes_back_among_rows: Option<u64>,
    /// The first value that cannot be read, and differs from the previous one of its row.
    pub(crate) unreadable: Option<String>,
    /// True if it changes between two lines of a row that `at` does not order.
    pub(crate) varies: bool,
    /// True if the lines have a date as `at`.
    pub(crate) is_beside_date: bool,
    /// The number of its values that seem to be times, less that of the others.
    majority: i64,
    latest: Option<Timestamp>,
    rows: Map<RowId, LastTime>,
}

impl IgnoredTimes {
    /// Returns true if the time does not advance between two lines of a row, so these may have another order.
    pub(crate) fn stalls_in(&self, row: &RowId) -> bool {
        self.rows.get(row).is_some_and(|last| last.has_stalled)
    }

    fn add(&mut self, line: &LogLine, row: RowId, cell: Cell) {
        if let Cell::Read(time) = cell
            && line.at.is_none()
            && self.latest.replace(time).is_some_and(|latest| time < latest)
        {
            self.goes_back_among_rows.get_or_insert(line.number);
        }

        let Some(last) = self.rows.get_mut(&row) else {
            self.rows.insert(row, LastTime { at: line.at, cell, has_stalled: false });
            return;
        };
        if last.at == line.at {
            self.varies |= last.cell != cell;
            match (&last.cell, &cell) {
                (Cell::Read(older), Cell::Read(newer)) => {
                    last.has_stalled |= newer <= older;
                    self.goes_back = self.goes_back.or((newer < older).then_some(line.number));
                }
                (Cell::Unread(text), _) | (_, Cell::Unread(text)) if last.cell != cell => {
                    self.unreadable.get_or_insert_with(|| text.to_string());
                }
                _ => {}
            }
        }
        last.at = line.at;
        last.cell = cell;
    }
}

/// The ignored columns with times in one log.
pub(crate) struct TimeWatch<'a> {
    reading: Reading<'a>,
    lines: u64,
    columns: Vec<IgnoredTimes>,
    /// The times that a logger has written before the records.
    prefix: IgnoredTimes,
}

impl<'a> TimeWatch<'a> {
    pub(crate) fn new(reading: Reading<'a>) -> Self {
        Self { reading, lines: 0, columns: Vec::new(), prefix: IgnoredTimes::default() }
    }

    /// Takes a valid line, with its text and the header of its CSV file.
    pub(crate) fn add(&mut self, line: &LogLine, text: &str, header: Option<&Header>) {
        let Reading { system, mapping, .. } = self.reading;
        let is_ordered = line.at.is_some() && (line.span == 0 || mapping.ties.is_some());
        if is_ordered || mapping.denies_column("at") {
            return;
        }
        if header.is_none()
            && let Some(time) = leading_time(self.reading, text)
            && let Some(row) = line.row_id(system)
        {
            self.prefix.add(line, row, Cell::Read(time));
        }
        if self.lines >= FIRST_LINES && self.columns.is_empty() {
            return;
        }
        self.lines += 1;

        let is_searching = self.lines <= FIRST_LINES;
        let is_wanted = |name: &str| is_searching || self.columns.iter().any(|column| column.name.starts_with(name));
        let text = if header.is_some() { text.into() } else { without_colours(text) };
        let members = header.map_or_else(|| members_of(self.reading, &text), |header| header.cells(&text, is_wanted));
        let (Some(members), Some(row)) = (members, line.row_id(system)) else { return };
        if is_searching {
            members.visit_leaves(&mut |name, member| {
                let is_read = line.at.is_some() && is_same_name(name.rsplit('.').next().unwrap_or(&name), "at");
                let is_new =
                    !is_read && self.columns.len() < MAX_COLUMNS && self.columns.iter().all(|it| it.name != name);
                if is_new && cell(self.reading, &name, &member.text()).is_some() && is_ignored(self.reading, &name) {
                    self.columns.push(IgnoredTimes { name, is_beside_date: line.at.is_some(), ..Default::default() });
                }
            });
        }

        for column in &mut self.columns {
            let Some(member) = members.at_path(&column.name).filter(|member| !member.is_null()) else { continue };
            let cell = cell(self.reading, &column.name, &member.text());
            column.majority += if cell.is_some() { 1 } else { -1 };
            if let Some(cell) = cell {
                column.add(line, row.clone(), cell);
            }
        }
    }

    /// Forgets a row that no longer exists.
    pub(crate) fn forget(&mut self, row: &RowId) {
        self.columns.iter_mut().chain([&mut self.prefix]).for_each(|column| _ = column.rows.remove(row));
    }

    /// The first line whose leading time is earlier than that of the previous line of its row.
    pub(crate) fn prefix_goes_back(&self) -> Option<u64> {
        self.prefix.goes_back
    }

    /// The columns in which at least half of the values seem to be times.
    pub(crate) fn take_columns(&mut self) -> Vec<IgnoredTimes> {
        self.columns.extract_if(.., |column| column.majority >= 0).collect()
    }
}

/// Reads a value of the column of this name. Returns `None` if it does not seem to be a time.
fn cell(reading: Reading, name: &str, text: &str) -> Option<Cell> {
    if text.len() > 100 || text.bytes().filter(u8::is_ascii_digit).nth(2).is_none() {
        return None;
    }

    // Any number of ten digits can be read as an instant, such as a key.
    let is_key = || words(name).last().is_some_and(|word| ["id", "no", "number", "key"].contains(&word.as_str()));
    let is_other_number = || (!text.starts_with(['1', '2']) || is_key()) && !is_named_like_time(name);
    match reading.time(text).ok().and_then(WrittenTime::position) {
        Some(_) if text.bytes().all(|byte| byte.is_ascii_digit()) && is_other_number() => None,
        Some(position) => Some(Cell::Read(position)),
        None if looks_like_time(text) || is_named_like_time(name) => Some(Cell::Unread(text.into())),
        None => None,
    }
}

/// Returns true for `changed_at`, `time` and `event_time`.
fn is_named_like_time(name: &str) -> bool {
    let words = words(name.rsplit('.').next().unwrap_or(name));
    words.split_last().is_some_and(|(last, others)| {
        LAST_WORDS.contains(&last.as_str())
            || (last == "time" && others.iter().all(|it| EVENT_WORDS.contains(&it.as_str())))
    })
}

/// Reads the time with which a logger has begun a line, as one word or as a date and a time of day.
fn leading_time(reading: Reading, text: &str) -> Option<Timestamp> {
    let text = text.trim_start_matches('[');
    if !text.get(..10).is_some_and(looks_like_time) {
        return None;
    }
    let mut ends = text.match_indices([' ', '\t', ',', ']']).map(|(end, _)| end);
    let first = ends.next();
    let second = ends.next();
    second.into_iter().chain(first).find_map(|end| reading.time(&text[..end]).ok()?.position())
}

/// Returns true for a text that has a date or a time of day, in any spelling, and is no sentence.
fn looks_like_time(text: &str) -> bool {
    // JavaScript adds the name of the zone in brackets.
    let text = text.split(" (").next().unwrap_or(text);
    let numbers: Vec<_> = text.split(|it: char| !it.is_ascii_digit()).filter(|number| !number.is_empty()).collect();
    let words: Vec<_> = text.split(|it: char| !it.is_ascii_alphabetic()).filter(|word| !word.is_empty()).collect();
    let is_name = |word: &&str| word.get(..3).is_some_and(|start| NAMES.contains(&start.to_ascii_lowercase()));
    let is_year = |number: &&str| number.len() == 4 && (number.starts_with("19") || number.starts_with("20"));
    let is_short = |number: &&str| number.len() <= 2;

    let has_date = match &numbers[..] {
        [digits, ..] if digits.len() >= 8 => digits.starts_with("20") && [8, 12, 14, 17].contains(&digits.len()),
        [year, month, day, ..] | [day, month, year, ..] if is_year(year) => is_short(month) && is_short(day),
        [day, year, ..] if is_short(day) && is_year(year) => text.starts_with(day) || words.iter().any(is_name),
        [day, month, year] if text.contains(['/', '-']) => [day, month, year].into_iter().all(is_short),
        [day, month, year] if text.len() == "31.12.99".len() => [day, month, year].iter().all(|part| part.len() == 2),
        [year, month] if is_year(year) => month.len() == 2 && text.len() == "1999-12".len(),
        [day, year] => is_short(day) && is_short(year) && words.iter().any(is_name),
        _ => false,
    };
    let has_time_of_day = numbers.windows(2).any(|pair| {
        is_short(&pair[0]) && pair[1].len() == 2 && text.contains(&pair.join(":")) && text.matches(':').count() <= 4
    });
    // The abbreviation of a zone is in capitals. Two further words allow for another language, and short ones
    // are such as `de`, `at` and `am`.
    let is_other = |word: &&&str| word.len() > 2 && !is_name(word) && word.contains(char::is_lowercase);
    let other_words = words.iter().filter(is_other).count();
    (has_date || has_time_of_day) && other_words <= 2
}
