//! Recognises names, integers and arrays in the spellings that other programs give them.

use selvedge_spec::ir::Field;
use serde_json::Value as Json;

/// 2 to the power of 53. From here on, a floating-point number stands for several integers.
const INEXACT: f64 = 9_007_199_254_740_992.0;

/// The least length of a name in which one wrong letter counts as a slip, and not as another word.
const SHORTEST_SLIP: usize = 5;

/// The letters and digits of a name, in lower case.
pub(crate) fn folded(name: &str) -> impl Iterator<Item = char> {
    name.chars().filter(|character| !matches!(character, '_' | '-' | ' ')).flat_map(char::to_lowercase)
}

/// Returns true if two names differ only in case, `_`, `-` and spaces.
#[inline]
pub(crate) fn is_same_name(left: &str, right: &str) -> bool {
    // Each line needs many comparisons, and most end at their first letter.
    match (left.as_bytes(), right.as_bytes()) {
        ([a @ b'a'..=b'z', ..], [b @ b'a'..=b'z', ..]) if a != b => false,
        _ => have_same_letters(left, right),
    }
}

fn have_same_letters(left_name: &str, right_name: &str) -> bool {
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

/// The words of a name such as `old_status` or `fromString`, in lower case.
pub(crate) fn words(name: &str) -> Vec<String> {
    let mut spaced = String::new();
    for character in name.chars() {
        if character.is_uppercase() && spaced.ends_with(char::is_lowercase) {
            spaced.push(' ');
        }
        spaced.push(if character.is_alphanumeric() { character } else { ' ' });
    }
    spaced.split_whitespace().map(str::to_lowercase).collect()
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
