//! Recognises names, instants and integers in the spellings that other programs give them.

use super::dates::{self, AmbiguousDate};
use super::flaw::Flaw;
use jiff::tz::TimeZone;
use selvedge_spec::ir::Field;
use serde_json::Value as Json;

/// 2 to the power of 53. From here on, a floating-point number stands for several integers.
const INEXACT: f64 = 9_007_199_254_740_992.0;

/// The least length of a name in which one wrong letter counts as a slip, and not as another word.
const SHORTEST_SLIP: usize = 5;

/// The order of day and month in a date that ends with its year.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum DateOrder {
    /// Day, month, year
    Dmy,
    /// Month, day, year
    Mdy,
}

/// The letters and digits of a name, in lower case.
pub(crate) fn folded(name: &str) -> impl Iterator<Item = char> {
    name.chars().filter(|character| !matches!(character, '_' | '-' | ' ')).flat_map(char::to_lowercase)
}

/// Returns true if two names differ only in case, `_`, `-` and spaces.
pub(crate) fn is_same_name(left_name: &str, right_name: &str) -> bool {
    // Each line needs many comparisons, and most end at their first letter.
    let mut left = left_name.as_bytes();
    let mut right = right_name.as_bytes();
    loop {
        match (left, right) {
            ([b'_' | b'-' | b' ', rest @ ..], _) => left = rest,
            (_, [b'_' | b'-' | b' ', rest @ ..]) => right = rest,
            ([0x80..=0xff, ..], _) | (_, [0x80..=0xff, ..]) => return folded(left_name).eq(folded(right_name)),
            ([left_byte, left_rest @ ..], [right_byte, right_rest @ ..])
                if left_byte.eq_ignore_ascii_case(right_byte) =>
            {
                left = left_rest;
                right = right_rest;
            }
            _ => return left.is_empty() && right.is_empty(),
        }
    }
}

/// Returns true if a key is the name of a field, in the declaration or on the wire.
pub(crate) fn is_field(key: &str, field: &Field) -> bool {
    is_same_name(key, &field.wire) || (field.name.text != field.wire && is_same_name(key, field.name.as_str()))
}

/// Returns true if one letter of a name is missing, added, replaced, or exchanged with the next.
pub(crate) fn is_slip(found: &str, declared: &str) -> bool {
    if folded(found).count().abs_diff(folded(declared).count()) > 1 {
        return false;
    }

    // `written` and `meant` are what remains of the names without their common start and end.
    let [found, declared] = [found, declared].map(|name| folded(name).collect::<Vec<_>>());
    let start = found.iter().zip(&declared).take_while(|(a, b)| a == b).count();
    let end = found[start..].iter().rev().zip(declared[start..].iter().rev()).take_while(|(a, b)| a == b);
    let end = end.count();
    let [written, meant] = [&found, &declared].map(|name| &name[start..name.len() - end]);

    let is_swap = matches!((written, meant), ([a, b], [c, d]) if a == d && b == c);
    let is_one_edit = written.len().max(meant.len()) == 1 || is_swap;
    declared.len() >= SHORTEST_SLIP
        && is_one_edit
        && written.iter().chain(meant).all(|character| character.is_alphabetic())
}

/// Reads an integer that is written like `1.0` or `"1"`.
pub(crate) fn integer(json: &Json) -> Option<i64> {
    match json {
        Json::String(text) => text.strip_suffix(".0").unwrap_or(text).parse().ok(),
        _ => json.as_f64().filter(|number| number.abs() < INEXACT)?.to_string().parse().ok(),
    }
}

/// Reads an array of `PostgreSQL`, such as `{a,"two words"}`, whose elements are no arrays.
pub(crate) fn array(text: &str) -> Option<Vec<Json>> {
    let mut rest = text.strip_prefix('{')?.strip_suffix('}')?;
    let mut elements = Vec::new();

    while !rest.is_empty() {
        if let Some(quoted) = rest.strip_prefix('"') {
            let mut characters = quoted.chars();
            let mut element = String::new();
            loop {
                match characters.next()? {
                    '"' => break,
                    '\\' => element.push(characters.next()?),
                    other => element.push(other),
                }
            }
            elements.push(element.into());
            rest = characters.as_str();
        } else {
            let (plain, after) = rest.split_at(rest.find(',').unwrap_or(rest.len()));
            if plain.is_empty() || plain == "NULL" || plain.contains(['{', '}', '"']) {
                return None;
            }
            elements.push(plain.into());
            rest = after;
        }

        if !rest.is_empty() {
            rest = rest.strip_prefix(',')?;
        }
    }
    Some(elements)
}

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

    let rest = rest.to_ascii_uppercase();
    let (hour, rest) = match (hour.parse::<u8>(), rest.split_once("AM"), rest.split_once("PM")) {
        (Ok(hour @ 1..=12), Some((before, after)), _) => (hour % 12, [before.trim_end(), after].concat()),
        (Ok(hour @ 1..=12), _, Some((before, after))) => (hour % 12 + 12, [before.trim_end(), after].concat()),
        (Ok(hour), ..) => (hour, rest.clone()),
        (Err(_), ..) => return Ok(text),
    };
    Ok(format!("{date}T{hour:02}:{rest}"))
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

/// The greatest number of characters that a report shows of a value which the user may have to copy into an option.
pub(crate) const LONGEST_VALUE: usize = 500;

/// The first characters of a text, with a mark if it has more.
pub(crate) fn abridged(text: &str, most: usize) -> String {
    match text.char_indices().nth(most) {
        Some((end, _)) => format!("{}...", &text[..end]),
        None => text.to_owned(),
    }
}

/// A value of the log in backticks, to be copied into an option. Only characters that cannot be seen are escaped.
pub(crate) fn quoted_value(text: &str) -> String {
    format!("`{}`", abridged(text, LONGEST_VALUE).chars().map(visible).collect::<String>())
}

fn visible(character: char) -> String {
    if matches!(character, '\'' | '"' | '\\') { character.to_string() } else { character.escape_debug().to_string() }
}

/// A word as a POSIX shell reads it.
pub(crate) fn for_shell(word: &str) -> String {
    if word.chars().all(|character| character.is_alphanumeric() || "_-=.:/@+,".contains(character)) {
        return word.to_owned();
    }
    format!("'{}'", word.replace('\'', r"'\''"))
}
