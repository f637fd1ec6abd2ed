//! Reads the instants in a column, and proposes the options without which some of them are ambiguous.
//!
//! For example, `31/05/2026 9:00` can be read only with the day first, and has no zone. So the log gets
//! `--date-order dmy --time-zone UTC`.

use super::column::{LinePair, LogColumn};
use super::hints::Hints;
use super::log::Log;
use crate::read::times::{DateOrder, TimeError, WrittenTime};
use std::cmp::Ordering;

/// The numbers of pairs of lines in which a value rises from the older line to the newer one, and in which it falls.
#[derive(Clone, Copy, Default)]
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
        let order = log.reading.mapping.date_order.or_else(|| date_order(log, &[column]));
        let instant = |line| read(log, column.at(line)?, order)?.position().map(jiff::Timestamp::as_nanosecond);
        Self::of(pairs, instant)
    }
}

/// Proposes `--date-order` and `--time-zone`, if the instants in some columns need them.
pub(super) fn guess_form_of_instants(log: &Log, columns: &[&LogColumn], hints: &mut Hints) {
    let mapping = log.reading.mapping;
    let is_ambiguous = |text: &str| matches!(log.reading.time(text), Err(TimeError::AmbiguousDate));
    if columns.iter().any(|column| column.count(is_ambiguous) > 0)
        && let Some(order) = date_order(log, columns)
    {
        hints.propose("--date-order", if order == DateOrder::Mdy { "mdy" } else { "dmy" });
    }

    let needs_zone = |text: &str| match in_any_order(log, text) {
        Some(WrittenTime::Local(_)) => true,
        Some(WrittenTime::Date(_)) => log.reading.reads_clock,
        _ => false,
    };
    if mapping.zone.is_none() && columns.iter().any(|column| column.count(needs_zone) > 0) {
        hints.propose("--time-zone", "UTC");
    }
}

/// The order of day and month with which more dates can be read. `None` if both read equally many.
fn date_order(log: &Log, columns: &[&LogColumn]) -> Option<DateOrder> {
    let count = |order| columns.iter().map(|it| it.count(|text| read(log, text, Some(order)).is_some())).sum::<usize>();
    match count(DateOrder::Dmy).cmp(&count(DateOrder::Mdy)) {
        Ordering::Greater => Some(DateOrder::Dmy),
        Ordering::Less => Some(DateOrder::Mdy),
        Ordering::Equal => None,
    }
}

/// Returns true for a column that mostly has dates without a time.
pub(super) fn has_dates(log: &Log, column: &LogColumn) -> bool {
    column.mostly(|text| matches!(in_any_order(log, text), Some(WrittenTime::Date(_))))
}

/// Reads a time, even if its date has two readings.
pub(super) fn in_any_order(log: &Log, text: &str) -> Option<WrittenTime> {
    read(log, text, Some(DateOrder::Dmy)).or_else(|| read(log, text, Some(DateOrder::Mdy)))
}

fn read(log: &Log, text: &str, order: Option<DateOrder>) -> Option<WrittenTime> {
    WrittenTime::read(text, &log.reading.mapping.time_formats, order).ok()
}
