//! Reads dates, in digits or with the English name of the month.

use super::flaw::{Cause, Flaw};
use crate::line::LineTime;
use jiff::civil::Date;
use jiff::tz::TimeZone;

/// The order of day and month in a date that ends with its year.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum DateOrder {
    /// Day, month, year
    Dmy,
    /// Month, day, year
    Mdy,
}

const MONTHS: [&str; 12] = [
    "january",
    "february",
    "march",
    "april",
    "may",
    "june",
    "july",
    "august",
    "september",
    "october",
    "november",
    "december",
];

/// The words for a date with two readings.
pub(crate) const AMBIGUOUS: &str =
    "may begin with the day or the month: say which with `--date-order dmy` or `--date-order mdy`";

/// The error for a date with two readings.
#[derive(PartialEq, Eq)]
pub(crate) struct AmbiguousDate;

impl AmbiguousDate {
    /// The flaw of a value with such a date. `shown` is that value, as a report quotes it.
    pub(super) fn flaw(shown: &str) -> Flaw {
        Flaw::new(Cause::AmbiguousDate, format!("{shown} {AMBIGUOUS}"))
    }
}

/// Reads a date without a time. Returns `None` for any other text, and fails if the date has two readings.
pub(crate) fn date(text: &str, order: Option<DateOrder>) -> Result<Option<Date>, AmbiguousDate> {
    if is_compact_date(text) {
        return Ok(text.parse().ok());
    }
    if is_plainly_instant(text) {
        return Ok(None);
    }

    let mut parts = text.split(['-', '/', '.', ' ', ',']).filter(|part| !part.is_empty());
    let [Some(first), Some(second), Some(third), None] = std::array::from_fn(|_| parts.next()) else { return Ok(None) };
    let day_first = || of_parts(third, second, first);
    let month_first = || of_parts(third, first, second);

    // The form of these dates shows their order.
    if named_month(first).is_some() {
        return Ok(month_first());
    }
    if first.len() == 4 {
        return Ok(of_parts(first, second, third));
    }
    if named_month(second).is_some() {
        return Ok(day_first());
    }

    match order {
        Some(DateOrder::Mdy) => Ok(month_first()),
        Some(DateOrder::Dmy) => Ok(day_first()),
        // Nobody puts the month first in a date with dots.
        None if text.contains('.') => Ok(day_first()),
        None if day_first().or_else(month_first).is_some() => Err(AmbiguousDate),
        None => Ok(None),
    }
}

/// Returns true for `20260131`. Other numbers of eight digits are too common to be taken for dates.
fn is_compact_date(text: &str) -> bool {
    text.len() == 8 && text.starts_with("20") && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Recognises the usual instants by a few bytes. Most texts are such instants, so this saves splitting them.
fn is_plainly_instant(text: &str) -> bool {
    // The time since 1970, such as `1767225600`, has digits where a date has a separator.
    let is_number = matches!(text.as_bytes(), [_, _, b'0'..=b'9', b'0'..=b'9', b'0'..=b'9', ..]);
    let has_colon_after_hour = text.as_bytes().get("2026-01-31T10".len()) == Some(&b':');
    is_number || has_colon_after_hour
}

fn of_parts(year: &str, month: &str, day: &str) -> Option<Date> {
    if year.len() != 4 {
        return None;
    }
    Date::new(year.parse().ok()?, month.parse().ok().or_else(|| named_month(month))?, day.parse().ok()?).ok()
}

/// The number of the month whose name begins with a text of at least three letters.
fn named_month(text: &str) -> Option<i8> {
    if text.len() < 3 || !text.starts_with(char::is_alphabetic) {
        return None;
    }
    let text = text.to_ascii_lowercase();
    (1..).zip(MONTHS).find(|(_, name)| name.starts_with(&text)).map(|(number, _)| number)
}

/// All instants of a day. It is shorter or longer than 24 hours if the clocks change.
pub(crate) fn whole_day(date: Date, zone: &TimeZone) -> Option<LineTime> {
    let start = |date: Date| zone.to_timestamp(date.into()).ok().map(jiff::Timestamp::as_millisecond);
    let last = start(date.tomorrow().ok()?)? - 1;
    Some(LineTime { last: jiff::Timestamp::from_millisecond(last).ok()?, span: (last - start(date)?).max(0) })
}
