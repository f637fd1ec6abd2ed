//! Reads a time: in RFC 3339, as a number since 1970, or by a `strptime` pattern.
//!
//! The usual spellings need no option. Each is one of [`DATES`], perhaps followed by a time of day and an offset. The
//! user gives any other with `--time-format`.

use super::flaw::{Cause, Flaw};
use super::quoting::abridged;
use crate::line::LineTime;
use jiff::Timestamp;
use jiff::civil::{Date, DateTime, Time};
use jiff::fmt::strtime::{self, BrokenDownTime};
use jiff::tz::{Offset, TimeZone};
use serde_json::Value as Json;

/// The dates whose form shows the order of day and month.
const DATES: [&str; 8] =
    ["%Y-%m-%d", "%Y/%m/%d", "%Y.%m.%d", "%d-%b-%Y", "%d %b %Y", "%d %B %Y", "%b %d, %Y", "%B %d, %Y"];
const DAY_FIRST: [&str; 3] = ["%d.%m.%Y", "%d/%m/%Y", "%d-%m-%Y"];
const MONTH_FIRST: [&str; 3] = ["%m.%d.%Y", "%m/%d/%Y", "%m-%d-%Y"];

/// The year of a time that has none. It is a leap year, so it has every day.
const ASSUMED_YEAR: i16 = 2000;

/// The order of day and month in a date that ends with its year.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum DateOrder {
    /// Day, month, year
    Dmy,
    /// Month, day, year
    Mdy,
}

/// An argument of `--time-format`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TimeFormat(String);

impl TimeFormat {
    /// Accepts a pattern that can read a time which it has written.
    pub(super) fn parse(pattern: &str) -> Result<Self, String> {
        if pattern.contains("%Z") || pattern.contains("%Q") || pattern.contains("%:Q") {
            return Err("the name of a zone cannot be read: write it out in the pattern, and add `--time-zone`".into());
        }
        let example = Offset::UTC.to_timestamp(jiff::civil::date(ASSUMED_YEAR, 1, 31).into()).unwrap_or_default();
        let written = strtime::format(pattern, example).and_then(|text| strtime::parse(pattern, text));
        WrittenTime::of_fields(written.map_err(|error| error.to_string())?)
            .map(|_| Self(pattern.to_owned()))
            .map_err(|_| "it reads no day: write a pattern such as `%d/%b/%Y:%H:%M:%S %z`".to_owned())
    }
}

/// A time, with as much as its text says.
#[derive(Clone, Copy)]
pub(crate) enum WrittenTime {
    Instant(Timestamp),
    /// A date and a time of day, without an offset.
    Local(DateTime),
    Date(Date),
    /// The text has no year, as in syslog. This instant in [`ASSUMED_YEAR`] can only order it among others.
    Yearless(Timestamp),
}

impl WrittenTime {
    /// Reads a text by the first of the user's `formats` that fits, or else in a usual spelling.
    pub(crate) fn read(text: &str, formats: &[TimeFormat], order: Option<DateOrder>) -> Result<Self, TimeError> {
        let text = text.trim();
        if let Some(fields) = formats.iter().find_map(|format| strtime::parse(&format.0, text).ok()) {
            return Self::of_fields(fields);
        }

        // A date such as `31.1.2026` has two dots.
        if !text.is_empty()
            && text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.')
            && text.find('.') == text.rfind('.')
        {
            let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
            return Self::of_number(whole, fraction).ok_or(TimeError::UnclearUnit);
        }
        let in_rfc_3339 = if text.len() > "2026-01-31".len() {
            text.parse().map(Self::Instant)
        } else {
            text.parse().map(Self::Date)
        };
        if let Ok(time) = in_rfc_3339 {
            return Ok(time);
        }

        let (date, rest) = usual_date(text, order)?;
        if rest.is_empty() {
            return Ok(Self::Date(date));
        }
        let (time, rest) = time_of_day(rest.trim_start_matches(['T', 't', ' ', ','])).ok_or(TimeError::Unknown)?;
        let offset = match rest.trim_start() {
            "" => return Ok(Self::Local(date.to_datetime(time))),
            "Z" | "UTC" => Some(Offset::UTC),
            offset => ["%z", "%:::z"].iter().find_map(|pattern| strtime::parse(pattern, offset).ok()?.offset()),
        };
        let instant = offset.ok_or(TimeError::Unknown)?.to_timestamp(date.to_datetime(time));
        instant.map(Self::Instant).map_err(|_| TimeError::TooLate)
    }

    /// Reads `20260131`, or the time since 1970. From 2001 to 2286, its seconds have ten digits. So 13, 16 and 19
    /// digits are the smaller units.
    fn of_number(whole: &str, fraction: &str) -> Option<Self> {
        const NANOSECOND_DIGITS: usize = 19;

        match whole.len() {
            8 if whole.starts_with("20") && fraction.is_empty() => whole.parse().ok().map(Self::Date),
            length @ (10 | 13 | 16 | 19) if !whole.starts_with('0') && length + fraction.len() <= NANOSECOND_DIGITS => {
                let nanoseconds = format!("{whole}{fraction:0<width$}", width = NANOSECOND_DIGITS - length);
                Timestamp::from_nanosecond(nanoseconds.parse().ok()?).ok().map(Self::Instant)
            }
            _ => None,
        }
    }

    fn of_fields(mut fields: BrokenDownTime) -> Result<Self, TimeError> {
        if let Some(instant) = fields.timestamp() {
            return Ok(Self::Instant(instant));
        }
        let lacks_year = fields.year().is_none() && fields.iso_week_year().is_none();
        if lacks_year {
            fields.set_weekday(None);
            fields.set_year(Some(ASSUMED_YEAR)).map_err(|_| TimeError::Unknown)?;
        }

        let local = fields.to_datetime().map_err(|_| TimeError::Unknown)?;
        let at_offset = |offset: Offset| offset.to_timestamp(local).map_err(|_| TimeError::TooLate);
        match fields.offset() {
            offset if lacks_year => at_offset(offset.unwrap_or(Offset::UTC)).map(Self::Yearless),
            _ if fields.hour().is_none() => Ok(Self::Date(local.date())),
            Some(offset) => at_offset(offset).map(Self::Instant),
            None => Ok(Self::Local(local)),
        }
    }

    /// The one instant that it stands for. `zone` is that of a local time.
    pub(crate) fn instant(self, zone: Option<&TimeZone>) -> Result<Timestamp, TimeError> {
        match self {
            Self::Instant(instant) => Ok(instant),
            Self::Local(local) => {
                let candidates = zone.ok_or(TimeError::NoZone)?.to_ambiguous_timestamp(local);
                let error = if candidates.is_ambiguous() { TimeError::ClocksChange } else { TimeError::TooLate };
                candidates.unambiguous().map_err(|_| error)
            }
            Self::Date(_) => Err(TimeError::NoTimeOfDay),
            Self::Yearless(_) => Err(TimeError::NoYear),
        }
    }

    /// The time of a line. A date stands for any instant of that day. Unless the declaration reads `now`, only the
    /// order of the lines matters, so a date needs no zone and no time needs a year.
    pub(crate) fn of_line(self, zone: Option<&TimeZone>, reads_clock: bool) -> Result<LineTime, TimeError> {
        match self {
            Self::Date(_) if zone.is_none() && reads_clock => Err(TimeError::NoZone),
            Self::Date(date) => whole_day(date, zone.unwrap_or(&TimeZone::UTC)).ok_or(TimeError::TooLate),
            Self::Yearless(last) if !reads_clock => Ok(LineTime { last, span: 0 }),
            _ => Ok(LineTime { last: self.instant(zone)?, span: 0 }),
        }
    }

    /// An instant by which it can be ordered among times of the same spelling.
    pub(crate) fn position(self) -> Option<Timestamp> {
        let reads_clock = false;
        self.of_line(Some(&TimeZone::UTC), reads_clock).ok().map(|time| time.last)
    }
}

/// The reason why a text gives no time.
#[derive(Clone, Copy)]
pub(crate) enum TimeError {
    Unknown,
    UnclearUnit,
    AmbiguousDate,
    NoTimeOfDay,
    NoYear,
    NoZone,
    ClocksChange,
    TooLate,
}

impl TimeError {
    pub(super) fn flaw(self, text: &str) -> Flaw {
        let words = match self {
            Self::Unknown => "is not an instant in a known spelling: give its pattern with `--time-format`",
            Self::UnclearUnit => "has no clear unit: write it in RFC 3339, or give its pattern with `--time-format`",
            Self::AmbiguousDate => {
                "may begin with the day or the month: say which with `--date-order dmy` or `--date-order mdy`"
            }
            Self::NoTimeOfDay => "is not an instant: it has no time of day",
            Self::NoYear => "is not an instant: it has no year",
            Self::NoZone => "has no time zone: name it with `--time-zone`",
            Self::ClocksChange => "occurs twice or never in this time zone, because the clocks change: add an offset",
            Self::TooLate => "is too late: instants end at 9999-12-30T22:00:00Z, so export an earlier one",
        };
        Flaw::new(Cause::Time, format!("{} {words}", abridged(&Json::from(text).to_string(), 60)))
    }
}

/// Reads the date with which a text begins, and returns the rest too.
fn usual_date(text: &str, order: Option<DateOrder>) -> Result<(Date, &str), TimeError> {
    let (start, rest) = text.split_at(text.find(['-', '/', '.', ' ']).ok_or(TimeError::Unknown)?);
    let begins_with_year = start.len() == 4 && start.starts_with(|first: char| first.is_ascii_digit());
    let read = |patterns: &[&str]| {
        // `%Y` also reads fewer than four digits, as in `3/4/26`. Such a year could be a day.
        let fitting =
            patterns.iter().filter(|it| it.starts_with("%Y") == begins_with_year && rest.starts_with(&it[2..3]));
        let (fields, length) = fitting.into_iter().find_map(|it| BrokenDownTime::parse_prefix(it, text).ok())?;
        let date = fields.to_date().ok().filter(|date| begins_with_year || date.year() >= 1000)?;
        Some((date, text.get(length..)?))
    };

    let numeric = match order {
        Some(DateOrder::Dmy) => &DAY_FIRST[..],
        Some(DateOrder::Mdy) => &MONTH_FIRST,
        // Nobody puts the month first in a date with dots.
        None => &DAY_FIRST[..1],
    };
    match read(numeric).or_else(|| read(&DATES)) {
        Some(found) => Ok(found),
        None if order.is_none() && read(&DAY_FIRST).or(read(&MONTH_FIRST)).is_some() => Err(TimeError::AmbiguousDate),
        None => Err(TimeError::Unknown),
    }
}

/// Reads the time of day with which a text begins, and returns the rest too.
pub(crate) fn time_of_day(text: &str) -> Option<(Time, &str)> {
    let patterns = if text.contains(['M', 'm']) { ["%I:%M:%S%.f %p", "%I:%M %p"] } else { ["%H:%M:%S%.f", "%H:%M"] };
    let (fields, length) = patterns.iter().find_map(|pattern| BrokenDownTime::parse_prefix(pattern, text).ok())?;
    Some((fields.to_time().ok()?, text.get(length..)?))
}

/// All instants of a day. It is shorter or longer than 24 hours if the clocks change.
fn whole_day(date: Date, zone: &TimeZone) -> Option<LineTime> {
    let start = |date: Date| zone.to_timestamp(date.into()).ok().map(Timestamp::as_millisecond);
    let last = start(date.tomorrow().ok()?)? - 1;
    Some(LineTime { last: Timestamp::from_millisecond(last).ok()?, span: (last - start(date)?).max(0) })
}
