//! Guesses the column with the time of a line, and whether the newest line comes first.
//!
//! The evidence is the [`Trend`] of a column over pairs of lines: the steps of the rows, or neighbouring lines if no
//! row has two.
//!
//! For example, `changed_at` has instants and a name that suggests a change, so the log gets `--column at=changed_at`.
//! If it falls from one line of a row to the next more often than it rises, the log also gets `--newest-first`.
//!
//! A *step* is a pair of consecutive lines of one row. A *doubt* keeps the check from establishing anything.

use super::sample::{LinePair, LogColumn, words};
use super::states::EARLIER;
use super::{Guess, STATE_NAMES, column_option};
use crate::read::dates;
use crate::read::spelling::{self, DateOrder};
use jiff::tz::TimeZone;
use std::cmp::Ordering;
use std::ops::Range;

/// Words in the name of a column with the time of a change.
const CHANGE_WORDS: [&str; 9] =
    ["changed", "updated", "modified", "occurred", "logged", "recorded", "timestamp", "ts", "when"];
/// Words in the name of a column that suggest a time, but not the time of what.
const TIME_WORDS: [&str; 9] = ["day", "at", "on", "time", "date", "datetime", "created", "event", "utc"];

/// The usual names of a column that numbers the lines.
pub(super) const SERIALS: [&str; 10] =
    ["id", "rev", "revision", "version", "seq", "sequence", "historyid", "auditid", "eventid", "lsn"];

/// The days from 2000 to 2050, as spreadsheets number them.
const SPREADSHEET_DAYS: Range<u32> = 36_526..55_000;

/// The numbers of steps in which the value of a column rises, and falls.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Trend {
    rises: usize,
    pub(super) falls: usize,
}

impl Trend {
    pub(super) fn of(steps: &[LinePair], value: impl Fn(usize) -> Option<i128>) -> Self {
        let mut trend = Self::default();
        for (older, newer) in steps.iter().filter_map(|step| value(step.older).zip(value(step.newer))) {
            trend.rises += usize::from(older < newer);
            trend.falls += usize::from(older > newer);
        }
        trend
    }
}

/// The column that is presumed to have the time of a line.
#[derive(Clone, Copy)]
pub(super) struct TimeColumn<'a> {
    pub(super) column: &'a LogColumn,
    /// True if the check has taken it for `at`. Otherwise it is only proposed.
    pub(super) is_read_already: bool,
}

impl<'a> Guess<'a> {
    /// Guesses the column of `at`, the form of its instants, the direction of the log, and the need to sort.
    pub(super) fn guess_order(&mut self) {
        let mapping = self.reading.mapping;
        let steps = self.steps();
        let time = self.time_column(&steps);
        self.instants.extend(time.map(|time| time.column));
        self.guess_form_of_instants();
        // The user has said that lines are out of order, so falling times show nothing.
        if self.given.reordered > 0 {
            return;
        }

        if !mapping.is_newest_first && !mapping.sorts {
            self.guess_direction(time, &steps);
        }
        if let Some(time) = time {
            self.guess_sequence(time);
        }
    }

    /// The column that the reader takes for `at`. Proposes one if there is none, unless the user has given the option.
    fn time_column(&mut self, steps: &[LinePair]) -> Option<TimeColumn<'a>> {
        if self.reading.mapping.column("at").is_some() {
            return self.named("at").pop().map(|column| TimeColumn { column, is_read_already: true });
        }
        if let Some(column) = self.unassigned.iter().copied().find(|column| column.is_called("at")) {
            return Some(TimeColumn { column, is_read_already: true });
        }
        self.guess_time(steps).map(|column| TimeColumn { column, is_read_already: false })
    }

    /// Finds out whether the newest line comes first, and raises a doubt if the time goes back within a row.
    fn guess_direction(&mut self, time: Option<TimeColumn<'a>>, steps: &[LinePair]) {
        // In a long log, the first lines may all be of different rows.
        let lines = self.all.first().map_or(0..0, LogColumn::lines);
        let neighbours: Vec<_> = lines.skip(1).map(|line| LinePair { older: line - 1, newer: line }).collect();
        let pairs = if steps.is_empty() { &neighbours[..] } else { steps };
        let trend = time.map(|time| self.trend(time.column, pairs)).unwrap_or_default();
        self.is_newest_first = match trend {
            // There is no time, or it never changes.
            Trend { rises: 0, falls: 0 } => self.has_falling_serial(&neighbours),
            // Lines of different rows are weaker evidence, so no pair may disagree.
            Trend { rises, .. } if steps.is_empty() => rises == 0,
            Trend { rises, falls } => falls > rises,
        };
        if self.is_newest_first {
            self.options.push("--newest-first".to_owned());
        }

        if let Some(time) = time
            && trend.falls > 0
            && !steps.is_empty()
        {
            self.is_read_backwards = trend.rises == 0;
            let name = time.column.name.escape_debug();
            if self.is_read_backwards {
                self.doubt = Some(format!(
                    "by `{name}` the newest line comes first: add `--newest-first`, or `--column at=` if that is not the time of a line"
                ));
            } else if !time.is_read_already {
                // The check itself reports an `at` that goes back, but it has not seen this column.
                self.doubt = Some(format!(
                    "`{name}` goes back within a row: sort the log, or add `--column at=` if that is not the time of a line"
                ));
            }
        }
    }

    /// Returns true if a column that numbers the lines falls from each line to the next.
    fn has_falling_serial(&self, neighbours: &[LinePair]) -> bool {
        if neighbours.is_empty() || self.key.is_empty() {
            return false;
        }
        let mut serials =
            self.all.iter().filter(|column| column.is_called_any(&SERIALS) && !self.is_part_of_key(column));
        serials.any(|serial| Trend::of(neighbours, |line| serial.at(line)?.parse().ok()).falls == neighbours.len())
    }

    /// Proposes a column for `at`, or asks if the candidates disagree on the order of the lines.
    fn guess_time(&mut self, steps: &[LinePair]) -> Option<&'a LogColumn> {
        let mut candidates = self.unassigned.clone();
        candidates.retain(|column| !column.has_word(&EARLIER) && column.mostly(may_be_instant));

        // A declaration that reads `now` needs a time, so for it an unlikely column is better than none.
        let likely = self.likely_times(&candidates, steps);
        if !likely.is_empty() {
            candidates = likely;
        } else if !self.reading.reads_clock {
            self.question_unlikely_times(&candidates, steps);
            return None;
        }

        let chosen = *candidates.iter().find(|column| column.has_word(&CHANGE_WORDS)).or(candidates.first())?;
        if candidates.iter().any(|other| self.trend(other, steps).falls != self.trend(chosen, steps).falls) {
            self.ask("at", &candidates);
            return None;
        }
        self.propose_column("at", &chosen.name);

        // A date such as `03/04/2026` has two readings, so it adds nothing to a trend. It may go back all the same.
        if self.trend(chosen, steps) == Trend::default()
            && self.reading.mapping.date_order.is_none()
            && goes_back_in_some_date_order(chosen, steps)
            && self.is_readable
        {
            self.doubt_unexplained_lines(format!("the dates in `{}` {}", chosen.name.escape_debug(), dates::AMBIGUOUS));
        }
        Some(chosen)
    }

    /// The columns that probably have the time of a line, among `candidates`, which have instants.
    fn likely_times(&self, candidates: &[&'a LogColumn], steps: &[LinePair]) -> Vec<&'a LogColumn> {
        // The name rules out a column such as `due_at`.
        let mut likely: Vec<_> =
            candidates.iter().copied().filter(|column| suggests_line_time(column) && !self.is_watch()).collect();
        if likely.iter().any(|column| varies(column, steps)) {
            // The time of a row's creation is the same in all its lines.
            likely.retain(|column| varies(column, steps));
        } else {
            // All changes of each row may have one instant, unless another column says otherwise.
            likely.retain(|column| {
                column.has_word(&CHANGE_WORDS) && !candidates.iter().any(|other| varies(other, steps))
            });
        }

        // A date would leave open an order that a time settles.
        if likely.iter().any(|column| !column.mostly(is_date)) {
            likely.retain(|column| !column.mostly(is_date));
        }
        likely
    }

    /// Points out a column of instants that goes back, and one whose dates cannot be read. The declaration needs no
    /// time, so only these matter: they may show that the lines are out of order.
    fn question_unlikely_times(&mut self, candidates: &[&LogColumn], steps: &[LinePair]) {
        if let Some(column) = candidates.iter().find(|column| !self.is_watch() && self.trend(column, steps).falls > 0) {
            let option = column_option("at", &column.name);
            self.is_read_backwards = self.trend(column, steps).rises == 0 && self.given.reordered == 0;
            self.questions.push(format!(
                "if `{}` is the time of a line, add {option}; if not, `--column at=`",
                column.name.escape_debug()
            ));
        }

        let mut times =
            self.unassigned.iter().copied().filter(|column| suggests_line_time(column) && varies(column, steps));
        if let Some(column) = times.find(|column| column.mostly(is_unclear_date)) {
            self.doubt_unread_dates(column);
        }
    }

    fn doubt_unread_dates(&mut self, column: &LogColumn) {
        let words = format!(
            "the dates in `{}` cannot be read: write them as `2026-01-31`, or add `--column at=` to trust the order of the lines",
            column.name.escape_debug()
        );
        // A report with a deviation shows no doubt.
        if self.coverage.deviating_keys.is_empty() {
            self.doubt.get_or_insert(words);
        } else {
            self.notes.push(words);
        }
    }

    fn trend(&self, column: &LogColumn, steps: &[LinePair]) -> Trend {
        let instants = self.instants_of(column);
        Trend::of(steps, |line| instants[line])
    }

    /// The instant that a column has in each line.
    pub(super) fn instants_of(&self, column: &LogColumn) -> Vec<Option<i128>> {
        let order = self.reading.mapping.date_order.or_else(|| date_order(&[column]));
        column.lines().map(|line| instant(column.at(line)?, order)).collect()
    }

    /// Proposes the options without which some instants are ambiguous.
    fn guess_form_of_instants(&mut self) {
        let mapping = self.reading.mapping;
        let order = date_order(&self.instants);
        if mapping.date_order.is_none()
            && let Some(order) = order
        {
            self.propose("--date-order", if order == DateOrder::Mdy { "mdy" } else { "dmy" });
        }

        // Without an order, an ambiguous date would be no instant, and its need for a zone would go unnoticed.
        let order = order.or(Some(DateOrder::Dmy));
        if mapping.zone.is_none()
            && self.instants.iter().any(|column| column.count(|text| self.needs_zone(text, order)) > 0)
        {
            self.propose("--time-zone", "UTC");
        }
    }

    /// Returns true if a text is an instant only with a time zone. A date needs none unless the declaration reads `now`.
    fn needs_zone(&self, text: &str, order: Option<DateOrder>) -> bool {
        (self.reading.reads_clock || !is_date(text))
            && instant(text, order).is_some()
            && spelling::instant(text, None, order).is_err()
    }
}

/// The order of day and month with which more dates can be read. `None` if both read equally many.
fn date_order(columns: &[&LogColumn]) -> Option<DateOrder> {
    match count_instants(columns, DateOrder::Dmy).cmp(&count_instants(columns, DateOrder::Mdy)) {
        Ordering::Greater => Some(DateOrder::Dmy),
        Ordering::Less => Some(DateOrder::Mdy),
        Ordering::Equal => None,
    }
}

fn count_instants(columns: &[&LogColumn], order: DateOrder) -> usize {
    columns.iter().map(|column| column.count(|text| instant(text, Some(order)).is_some())).sum()
}

fn goes_back_in_some_date_order(column: &LogColumn, steps: &[LinePair]) -> bool {
    [DateOrder::Dmy, DateOrder::Mdy]
        .into_iter()
        .any(|order| Trend::of(steps, |line| instant(column.at(line)?, Some(order))).falls > 0)
}

/// Returns true unless the steps show that a column is constant within each row.
fn varies(column: &LogColumn, steps: &[LinePair]) -> bool {
    steps.is_empty() || steps.iter().any(|step| column.changes_in(*step))
}

/// Returns true if the name of a column suggests the time of a line, as `changed_on` and `status_date` do.
fn suggests_line_time(column: &LogColumn) -> bool {
    let names_change = column.has_word(&CHANGE_WORDS) && !column.has_word(&["by"]);
    names_change || words(column.own_name()).iter().all(|word| is_neutral(word))
}

/// Returns true for a word that, unlike `due` or `birth`, does not suggest the time of something else.
fn is_neutral(word: &str) -> bool {
    TIME_WORDS.contains(&word) || STATE_NAMES.contains(&word) || word == "change"
}

/// Returns true for a date without a time, even if it has two readings.
fn is_date(text: &str) -> bool {
    dates::date(text, None) != Ok(None)
}

/// Returns true for a date with a short year, and for the number of a day as spreadsheets count them.
fn is_unclear_date(text: &str) -> bool {
    let parts: Vec<_> = text.split(' ').take(1).flat_map(|date| date.split(['-', '/', '.'])).collect();
    match parts[..] {
        [first, _, last] => first.parse::<u8>().is_ok() && last.parse::<u8>().is_ok(),
        [days] | [days, _] => days.parse::<u32>().is_ok_and(|days| SPREADSHEET_DAYS.contains(&days)),
        _ => false,
    }
}

fn may_be_instant(text: &str) -> bool {
    instant(text, Some(DateOrder::Dmy)).is_some() || instant(text, Some(DateOrder::Mdy)).is_some()
}

/// Reads an instant or a date as nanoseconds since 1970. A text without a zone counts as UTC, and a date as its end.
fn instant(text: &str, order: Option<DateOrder>) -> Option<i128> {
    if !text.contains(|character: char| character.is_ascii_digit()) {
        return None;
    }
    if let Ok(Some(date)) = dates::date(text, order) {
        return dates::whole_day(date, &TimeZone::UTC).map(|day| day.last.as_nanosecond());
    }
    spelling::instant(text, Some(&TimeZone::UTC), order).ok().map(jiff::Timestamp::as_nanosecond)
}
