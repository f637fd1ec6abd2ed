//! Reads instants in the forms that other programs give them.

use super::dates::{self, AmbiguousDate, DateOrder};
use super::flaw::Flaw;
use super::quoting::abridged;
use jiff::tz::TimeZone;
use serde_json::Value as Json;

/// Reads an instant: a date and time with an offset or in `zone`, or the time since 1970 as a number.
///
/// # Errors
/// If it is none or is ambiguous, with the value and the cause.
pub(crate) fn instant(text: &str, zone: Option<&TimeZone>, order: Option<DateOrder>) -> Result<jiff::Timestamp, Flaw> {
    let shown = || abridged(&Json::from(text).to_string(), 60);
    if !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.') {
        return since_epoch(text)
            .ok_or_else(|| format!("the unit of {text:.60} is unclear: write it in RFC 3339").into());
    }
    if let Ok(instant) = text.parse() {
        return Ok(instant);
    }

    let usual = in_usual_form(text, order).map_err(|AmbiguousDate| AmbiguousDate::flaw(&shown()))?;
    if let Ok(instant) = usual.parse() {
        return Ok(instant);
    }

    // A date alone would be read as midnight, and a name in brackets would be ignored.
    let is_local = usual.contains(':') && !usual.contains('[');
    let instant = match (usual.parse::<jiff::civil::DateTime>(), zone) {
        (Ok(local), Some(zone)) if is_local => zone.to_ambiguous_timestamp(local).unambiguous().map_err(|_| {
            format!("{} occurs twice or never in this time zone, because the clocks change: add an offset", shown())
        }),
        (Ok(_), None) if is_local => Err(format!("{} has no time zone: name it with `--time-zone`", shown())),
        _ => Err(format!("{} is not an instant in RFC 3339", shown())),
    };
    instant.map_err(Flaw::from)
}

/// Writes the date of an instant with the year first, and its time on the 24-hour clock.
fn in_usual_form(text: &str, order: Option<DateOrder>) -> Result<String, AmbiguousDate> {
    let text = text.replace(" UTC", "Z").replace(" +", "+").replace(" -", "-");
    let Some((start, rest)) = text.split_once(':') else { return Ok(text) };
    let Some((date, hour)) = start.rsplit_once([' ', 'T']) else { return Ok(text) };
    let Some(date) = dates::date(date, order)? else { return Ok(text) };
    let Ok(hour) = hour.parse() else { return Ok(text) };
    Ok(format!("{date}T{}", on_24_hour_clock(hour, &rest.to_ascii_uppercase())))
}

/// Joins an hour and all that follows its colon. For example, 3 and `05 PMZ` give `15:05Z`.
fn on_24_hour_clock(hour: u8, rest: &str) -> String {
    for (mark, first_hour) in [("AM", 0), ("PM", 12)] {
        if (1..=12).contains(&hour)
            && let Some((before, after)) = rest.split_once(mark)
        {
            return format!("{:02}:{}{after}", first_hour + hour % 12, before.trim_end());
        }
    }
    format!("{hour:02}:{rest}")
}

/// From 2001 to 2286, the seconds since 1970 have ten digits. So 13, 16 and 19 digits are the smaller units.
fn since_epoch(text: &str) -> Option<jiff::Timestamp> {
    const NANOSECOND_DIGITS: usize = 19;

    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let has_clear_unit = [10, 13, 16, NANOSECOND_DIGITS].contains(&whole.len()) && !whole.starts_with('0');
    let is_too_precise = whole.len() + fraction.len() > NANOSECOND_DIGITS;
    if !has_clear_unit || is_too_precise {
        return None;
    }

    let nanoseconds = format!("{whole}{fraction:0<width$}", width = NANOSECOND_DIGITS - whole.len());
    jiff::Timestamp::from_nanosecond(nanoseconds.parse().ok()?).ok()
}
