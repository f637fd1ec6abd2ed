//! Splits a line of JSON or logfmt into its keys and values, and refuses one that is damaged.
//!
//! | text | result |
//! |---|---|
//! | `id=1 state=Paid` | the members, as logfmt |
//! | `INFO {"id": 1} done` | the members of the object |
//! | `server started` | no members |
//! | `sent {"a": 1} and {"b": 2}` | no members: it is a message that quotes JSON |
//! | `{"a": 1}{"b": 2}` | damaged: a line that begins with an object must have only that one |
//! | `sent {"a": 1` | damaged: it ends inside an object |
//! | `"state": "Paid"}} {"id": 2}` | damaged: it begins inside an object |
//!
//! The *remains* of a record are pieces of its JSON, such as `"state": "Paid"`, or zero bytes where output was lost.

use super::members::{Member, Members};
use super::reading::Reading;
use super::suspect::{has_remains, shows_row};
use std::borrow::Cow;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Form {
    Json,
    Logfmt,
    Csv,
}

/// The members of a line in JSON or logfmt, for a look at its columns.
pub(crate) fn members_of<'t>(reading: Reading, text: &'t str) -> Option<Members<'t>> {
    split(reading, text, 0).ok().flatten().map(|(members, _)| members)
}

/// Removes the escape sequences with which a terminal is told to colour a text. Zero bytes show that output was lost,
/// so a text with these stays as it is.
pub(crate) fn without_colours(text: &str) -> Cow<'_, str> {
    if text.contains('\u{1b}') && !text.contains('\0') {
        let mut plain = String::with_capacity(text.len());
        anstream::adapter::strip_str(text).for_each(|part| plain.push_str(part));
        plain.into()
    } else {
        text.into()
    }
}

/// Splits a text that has a JSON object, or is in logfmt. Returns `None` for other text, and fails for a damaged one.
/// `wrappers` is the number of a logger's keys, such as `message`, within which the text was found.
pub(crate) fn split<'t>(
    reading: Reading,
    text: &'t str,
    wrappers: usize,
) -> Result<Option<(Members<'t>, Form)>, String> {
    let Some(start) = start_of_object(text) else {
        let members = if text.contains('\0') { None } else { Members::of_logfmt(text) };
        return Ok(members.map(|members| (members, Form::Logfmt)));
    };
    let (prefix, object) = text.split_at(start);
    if has_remains(reading.system, prefix) {
        return Err("it begins with the remains of another line".to_owned());
    }

    // Without its line end, an object that is cut inside a string is recognised as cut.
    let syntax_error = match Members::of_json(object.trim_ascii_end()) {
        Ok((members, suffix)) if is_harmless_suffix(reading, suffix) => return Ok(Some((members, Form::Json))),
        Ok(_) => None,
        Err(error) if error.is_eof() => return Err(format!("it is not JSON: {error}")),
        Err(error) => Some(error),
    };

    // The text is not one whole object. That is fine for a message, which may quote anything. A message stands behind
    // a prefix or inside a wrapper, and has no remains of a record.
    let is_message = (!prefix.is_empty() || wrappers > 0) && !has_remains(reading.system, text);
    if is_message {
        return Ok(None);
    }
    Err(match syntax_error {
        Some(error) => format!("it is not JSON: {error}"),
        None => "it is not JSON: the object is followed by the remains of another".to_owned(),
    })
}

/// Returns true if the text after an object cannot belong to another record.
fn is_harmless_suffix(reading: Reading, suffix: &str) -> bool {
    !suffix.contains(['{', '}', '"', '\0']) && !shows_row(reading, suffix)
}

/// The text under a logger's key. journald writes a message as an array of bytes if it has control characters, such as
/// colours.
pub(crate) fn content<'m>(key: &str, member: &Member<'m>) -> Result<Cow<'m, str>, String> {
    if key == "MESSAGE"
        && let Member::Json(raw) = member
        && let Ok(bytes) = serde_json::from_str(raw.get())
    {
        return String::from_utf8(bytes).map(Cow::Owned).map_err(|_| "its `MESSAGE` is not UTF-8".to_owned());
    }
    Ok(member.text())
}

/// The position of the first `{` that starts the line or precedes a key.
fn start_of_object(text: &str) -> Option<usize> {
    let mut braces = text.match_indices('{').map(|(position, _)| position);
    braces.find(|position| {
        *position == 0 || text[position + 1..].trim_start().chars().next().is_none_or(|next| next == '"')
    })
}
