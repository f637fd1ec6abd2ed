//! Recognises names, instants and integers in the spellings that other programs give them.

use jiff::tz::TimeZone;
use serde_json::Value as Json;

/// 2 to the power of 53. From here on, a floating-point number stands for several integers.
const INEXACT: f64 = 9_007_199_254_740_992.0;

/// The least length of a name in which one wrong letter counts as a slip, and not as another word.
const SHORTEST_SLIP: usize = 5;

/// The letters and digits of a name, in lower case.
fn folded(name: &str) -> impl Iterator<Item = char> {
    name.chars().filter(|own| !matches!(own, '_' | '-' | ' ')).flat_map(char::to_lowercase)
}

/// Returns true if two names differ only in case, `_`, `-` and spaces.
pub(super) fn is_same_name(one: &str, other: &str) -> bool {
    // Most names differ in their first letter, which is cheap to see.
    let first = |name: &str| name.bytes().next().filter(u8::is_ascii_alphanumeric).map(|own| own.to_ascii_lowercase());
    first(one).zip(first(other)).is_none_or(|(one, other)| one == other) && folded(one).eq(folded(other))
}

/// Returns true if one letter of a name is missing, added, replaced, or exchanged with the next.
pub(super) fn is_slip(found: &str, declared: &str) -> bool {
    if folded(found).count().abs_diff(folded(declared).count()) > 1 {
        return false;
    }
    let [found, declared] = [found, declared].map(|name| folded(name).collect::<Vec<_>>());
    let start = found.iter().zip(&declared).take_while(|(one, other)| one == other).count();
    let end = found[start..].iter().rev().zip(declared[start..].iter().rev()).take_while(|(one, other)| one == other);
    let end = end.count();
    let [one, other] = [&found, &declared].map(|name| &name[start..name.len() - end]);
    let is_one_edit = one.len().max(other.len()) == 1 || matches!((one, other), ([a, b], [c, d]) if a == d && b == c);
    declared.len() >= SHORTEST_SLIP && is_one_edit && one.iter().chain(other).all(|own| own.is_alphabetic())
}

/// Reads an integer that is written like `1.0` or `"1"`.
pub(super) fn integer(json: &Json) -> Option<i64> {
    match json {
        Json::String(text) => text.strip_suffix(".0").unwrap_or(text).parse().ok(),
        _ => json.as_f64().filter(|number| number.abs() < INEXACT)?.to_string().parse().ok(),
    }
}

/// Reads an instant: a date and time with an offset or in `zone`, or the time since 1970 as a number.
///
/// # Errors
/// If it is none or is ambiguous, with the value and the cause.
pub(super) fn instant(json: &Json, zone: Option<&TimeZone>) -> Result<jiff::Timestamp, String> {
    let text = json.as_str().map_or_else(|| json.to_string().into(), std::borrow::Cow::Borrowed);
    let shown = || json.to_string().chars().take(60).collect::<String>();
    if !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.') {
        return since_epoch(&text).ok_or_else(|| format!("the unit of {} is unclear: write it in RFC 3339", shown()));
    }
    let parsed = text.parse().or_else(|_| text.replace(" UTC", "Z").replace(" +", "+").replace(" -", "-").parse());
    // A date alone would be read as midnight, and a name in brackets would be ignored.
    let is_local = text.contains(':') && !text.contains('[');
    parsed.or_else(|_| match (text.parse::<jiff::civil::DateTime>(), zone) {
        (Ok(local), Some(zone)) if is_local => zone.to_ambiguous_timestamp(local).unambiguous().map_err(|_| {
            format!("{} occurs twice or never in this time zone, because the clocks change: add an offset", shown())
        }),
        (Ok(_), None) if is_local => Err(format!("{} has no time zone: name it with `--time-zone`", shown())),
        _ => Err(format!("{} is not an instant in RFC 3339", shown())),
    })
}

/// From 2001 to 2286, the seconds since 1970 have ten digits. So 13, 16 and 19 digits are the smaller units.
fn since_epoch(text: &str) -> Option<jiff::Timestamp> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    if ![10, 13, 16, 19].contains(&whole.len()) || whole.starts_with('0') {
        return None;
    }
    jiff::Timestamp::from_nanosecond(format!("{whole}{fraction:0<width$}", width = 19 - whole.len()).parse().ok()?)
        .ok()
        .filter(|_| whole.len() + fraction.len() <= 19)
}
