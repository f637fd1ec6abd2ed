//! Reads dates, in digits or with the English name of the month.

use super::flaw::{Cause, Flaw};
use super::spelling::DateOrder;
use crate::line::LineTime;
use jiff::civil::Date;
use jiff::tz::TimeZone;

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
    // Most texts are instants, which show at once that they are no dates.
    match text.as_bytes() {
        // Other numbers of eight digits are too common.
        [b'2', b'0', _, _, _, _, _, _] if text.bytes().all(|byte| byte.is_ascii_digit()) => {
            return Ok(text.parse().ok());
        }
        // The time since 1970, such as `1767225600`.
        [_, _, b'0'..=b'9', b'0'..=b'9', b'0'..=b'9', ..] => return Ok(None),
        // The colon of `2026-01-31T10:00`.
        bytes if bytes.get(13) == Some(&b':') => return Ok(None),
        _ => {}
    }

    let mut parts = text.split(['-', '/', '.', ' ', ',']).filter(|part| !part.is_empty());
    let [Some(first), Some(second), Some(third), None] = std::array::from_fn(|_| parts.next()) else { return Ok(None) };
    let day_first = || of_parts(third, second, first);
    let month_first = || of_parts(third, first, second);

    Ok(match order {
        _ if named_month(first).is_some() => month_first(),
        _ if first.len() == 4 => of_parts(first, second, third),
        _ if named_month(second).is_some() => day_first(),
        Some(DateOrder::Mdy) => month_first(),
        // Nobody puts the month first in a date with dots.
        _ if order.is_some() || text.contains('.') => day_first(),
        _ if day_first().or_else(month_first).is_some() => return Err(AmbiguousDate),
        _ => None,
    })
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
