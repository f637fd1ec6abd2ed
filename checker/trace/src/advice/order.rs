//! Guesses the column with the time of a line, and whether the newest line comes first.
//!
//! The evidence is the [`Trend`] of a column over pairs of lines: the steps of the rows, or neighbouring lines if no
//! row has two.

use super::sample::{Column, words};
use super::states::EARLIER;
use super::{Guess, column_option};
use crate::read::spelling::{self, DateOrder};
use jiff::tz::TimeZone;
use std::cmp::Ordering;

/// Words in the names of columns with the time of a change, and of those that may have it.
const CHANGE_WORDS: [&str; 9] =
    ["changed", "updated", "modified", "occurred", "logged", "recorded", "timestamp", "ts", "when"];
const TIME_WORDS: [&str; 8] = ["at", "on", "time", "date", "datetime", "created", "event", "utc"];

/// The usual names of a column that numbers the lines.
const SERIALS: [&str; 9] = ["id", "rev", "revision", "seq", "sequence", "historyid", "auditid", "eventid", "lsn"];

/// The numbers of steps in which the value of a column rises, and falls.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Trend {
    rises: usize,
    falls: usize,
}

impl Trend {
    fn of(steps: &[[usize; 2]], value: impl Fn(usize) -> Option<i128>) -> Self {
        let mut trend = Self::default();
        for (older, newer) in steps.iter().filter_map(|[older, newer]| value(*older).zip(value(*newer))) {
            trend.rises += usize::from(older < newer);
            trend.falls += usize::from(older > newer);
        }
        trend
    }
}

impl<'a> Guess<'a> {
    pub(super) fn order(&mut self) {
        let mapping = self.reading.mapping;
        let steps = self.steps();
        // The column that the reader takes for `at` already.
        let read = match mapping.column("at") {
            Some(_) => self.named("at").pop(),
            None => self.unassigned.iter().copied().find(|column| column.is_called("at")),
        };
        let time = if read.is_some() || mapping.column("at").is_some() { read } else { self.guess_time(&steps) };
        self.instants.extend(time);
        self.read_instants();
        if mapping.is_newest_first || self.given.reordered > 0 {
            return;
        }

        // In a long log, the first lines may all be of different rows.
        let lines = self.all.first().map_or(0..0, Column::lines);
        let neighbours: Vec<_> = lines.skip(1).map(|line| [line - 1, line]).collect();
        let pairs = if steps.is_empty() { &neighbours } else { &steps };
        let of_time = time.map(|column| self.trend(column, pairs)).unwrap_or_default();
        self.is_newest_first = match of_time {
            Trend { rises: 0, falls: 0 } => self.has_falling_serial(&neighbours),
            Trend { rises, .. } if steps.is_empty() => rises == 0,
            Trend { rises, falls } => falls > rises,
        };
        if self.is_newest_first {
            self.options.push("--newest-first".to_owned());
        }

        if let Some(time) = time
            && of_time.falls > 0
            && !steps.is_empty()
        {
            self.is_read_backwards = of_time.rises == 0;
            let name = time.name.escape_debug();
            if self.is_read_backwards {
                self.doubt = Some(format!(
                    "by `{name}` the newest line comes first: add `--newest-first`, or `--column at=` if that is not the time of a line"
                ));
            } else if read.is_none() {
                self.doubt = Some(format!(
                    "`{name}` goes back within a row: sort the log, or add `--column at=` if that is not the time of a line"
                ));
            }
        }
    }

    /// Returns true if a column that numbers the lines falls from each line to the next.
    fn has_falling_serial(&self, neighbours: &[[usize; 2]]) -> bool {
        let is_serial = |column: &&Column| {
            SERIALS.iter().any(|it| column.is_called(it)) && self.key.iter().all(|key| key.name != column.name)
        };
        let falls =
            |column: &Column| Trend::of(neighbours, |line| column.at(line)?.parse().ok()).falls == neighbours.len();
        !neighbours.is_empty() && !self.key.is_empty() && self.all.iter().filter(is_serial).any(falls)
    }

    /// Proposes a column for `at`, or asks if the candidates disagree on the order of the lines.
    fn guess_time(&mut self, steps: &[[usize; 2]]) -> Option<&'a Column> {
        let mut found = self.unassigned.clone();
        found.retain(|column| !column.has_word(&EARLIER) && column.mostly(may_be_instant));

        // A due date may go any way, and the creation of a row is the same in all its lines.
        let varies =
            |column: &Column| steps.is_empty() || steps.iter().any(|[one, other]| column.at(*one) != column.at(*other));
        let is_of_line = |column: &Column| {
            column.has_word(&CHANGE_WORDS)
                || words(column.own_name()).iter().all(|word| TIME_WORDS.contains(&word.as_str()))
        };
        let likely: Vec<_> =
            found.iter().copied().filter(|it| is_of_line(it) && varies(it) && !self.is_watch()).collect();
        if !likely.is_empty() {
            found = likely;
        } else if !self.reading.system.reads_clock() {
            // The declaration needs no time, so an unlikely column matters only if it goes back.
            if let Some(column) = found.iter().find(|it| !self.is_watch() && self.trend(it, steps).falls > 0) {
                let option = column_option("at", &column.name);
                self.is_read_backwards = self.trend(column, steps).rises == 0 && self.given.reordered == 0;
                self.questions.push(format!(
                    "if `{}` is the time of a line, add {option}; if not, `--column at=`",
                    column.name.escape_debug()
                ));
            }
            return None;
        }

        let first = *found.iter().find(|column| column.has_word(&CHANGE_WORDS)).or(found.first())?;
        if found.iter().any(|other| self.trend(other, steps).falls != self.trend(first, steps).falls) {
            self.ask("at", &found);
            return None;
        }
        self.propose_column("at", &first.name);
        Some(first)
    }

    fn trend(&self, column: &Column, steps: &[[usize; 2]]) -> Trend {
        let order = self.reading.mapping.date_order.or_else(|| date_order(&[column]));
        Trend::of(steps, |line| instant(column.at(line)?, order))
    }

    /// Proposes the options without which some instants are ambiguous.
    fn read_instants(&mut self) {
        let mapping = self.reading.mapping;
        let order = date_order(&self.instants);
        if mapping.date_order.is_none()
            && let Some(order) = order
        {
            self.propose("--date-order", if order == DateOrder::Mdy { "mdy" } else { "dmy" });
        }

        let order = order.or(Some(DateOrder::Dmy));
        let is_local = |text: &str| instant(text, order).is_some() && spelling::instant(text, None, order).is_err();
        if mapping.zone.is_none() && self.instants.iter().any(|column| column.count(is_local) > 0) {
            self.propose("--time-zone", "UTC");
        }
    }
}

/// The order of day and month, if it reads more dates than the other.
fn date_order(columns: &[&Column]) -> Option<DateOrder> {
    let count =
        |order| columns.iter().map(|column| column.count(|text| instant(text, Some(order)).is_some())).sum::<usize>();
    match count(DateOrder::Dmy).cmp(&count(DateOrder::Mdy)) {
        Ordering::Greater => Some(DateOrder::Dmy),
        Ordering::Less => Some(DateOrder::Mdy),
        Ordering::Equal => None,
    }
}

fn may_be_instant(text: &str) -> bool {
    instant(text, Some(DateOrder::Dmy)).is_some() || instant(text, Some(DateOrder::Mdy)).is_some()
}

fn instant(text: &str, order: Option<DateOrder>) -> Option<i128> {
    if !text.starts_with(|own: char| own.is_ascii_digit()) {
        return None;
    }
    spelling::instant(text, Some(&TimeZone::UTC), order).ok().map(jiff::Timestamp::as_nanosecond)
}
