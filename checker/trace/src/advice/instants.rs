//! Reads the instants in a column, and proposes the options without which some of them are ambiguous.
//!
//! For example, `31/05/2026 9:00` can be read only with the day first, and has no zone. So the log gets
//! `--date-order dmy --time-zone UTC`.

use super::column::{LinePair, LogColumn};
use super::hints::Hints;
use super::log::Log;
use crate::read::dates::{self, DateOrder};
use crate::read::instants;
use jiff::tz::TimeZone;
use std::cmp::Ordering;

/// The numbers of pairs of lines in which a value rises from the older line to the newer one, and in which it falls.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Trend {
    pub(super) rises: usize,
    pub(super) falls: usize,
}

impl Trend {
    /// The trend of the number that `value` gives to a line. A pair counts only if both its lines have one.
    pub(super) fn of(pairs: &[LinePair], value: impl Fn(usize) -> Option<i128>) -> Self {
        let mut trend = Self::default();
        for (older, newer) in pairs.iter().filter_map(|pair| value(pair.older).zip(value(pair.newer))) {
            trend.rises += usize::from(older < newer);
            trend.falls += usize::from(older > newer);
        }
        trend
    }

    pub(super) fn of_instants(log: &Log, column: &LogColumn, pairs: &[LinePair]) -> Self {
        let instants = instants_of(log, column);
        Self::of(pairs, |line| instants[line])
    }
}

/// The instant that a column has in each line.
pub(super) fn instants_of(log: &Log, column: &LogColumn) -> Vec<Option<i128>> {
    let order = log.reading.mapping.date_order.or_else(|| date_order(&[column]));
    column.lines().map(|line| instant(column.at(line)?, order)).collect()
}

/// Proposes `--date-order` and `--time-zone`, if the instants in some columns need them.
pub(super) fn guess_form_of_instants(log: &Log, columns: &[&LogColumn], hints: &mut Hints) {
    let mapping = log.reading.mapping;
    let order = date_order(columns);
    if mapping.date_order.is_none()
        && let Some(order) = order
    {
        hints.propose("--date-order", if order == DateOrder::Mdy { "mdy" } else { "dmy" });
    }

    // Without an order, an ambiguous date would be no instant, and its need for a zone would go unnoticed.
    let order = order.or(Some(DateOrder::Dmy));
    if mapping.zone.is_none() && columns.iter().any(|column| column.count(|text| needs_zone(log, text, order)) > 0) {
        hints.propose("--time-zone", "UTC");
    }
}

/// Returns true if a text is an instant only with a time zone. A date needs none unless the declaration reads `now`.
fn needs_zone(log: &Log, text: &str, order: Option<DateOrder>) -> bool {
    (log.reading.reads_clock || !is_date(text))
        && instant(text, order).is_some()
        && instants::instant(text, None, order).is_err()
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

pub(super) fn goes_back_in_some_date_order(column: &LogColumn, pairs: &[LinePair]) -> bool {
    [DateOrder::Dmy, DateOrder::Mdy]
        .into_iter()
        .any(|order| Trend::of(pairs, |line| instant(column.at(line)?, Some(order))).falls > 0)
}

/// Returns true for a date without a time, even if it has two readings.
pub(super) fn is_date(text: &str) -> bool {
    dates::date(text, None) != Ok(None)
}

pub(super) fn may_be_instant(text: &str) -> bool {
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
    instants::instant(text, Some(&TimeZone::UTC), order).ok().map(jiff::Timestamp::as_nanosecond)
}
