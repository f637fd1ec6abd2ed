//! Splits a line of JSON or logfmt, and tells a damaged record from a line that has none.
//!
//! A line without a record is skipped, so a damaged one must not be taken for it. [`is_suspect`] and [`shows_row`]
//! look for traces of a record in text that could not be decoded.
//!
//! For example, `server started` is skipped. But `1, "state": "Paid"}}` closes an object that it has not opened, so it is
//! the end of a record whose start was lost.

use super::envelope::LineRecord;
use super::mapping::Mapping;
use super::members::{Member, Members};
use super::parse::EXPECTED;
use super::reading::Reading;
use super::spelling::is_same_name;
use super::table;
use selvedge_spec::ir::{Entity, System};
use std::borrow::Cow;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Form {
    Json,
    Logfmt,
    Csv,
}

/// The members of a line in JSON or logfmt, for a look at its columns.
pub(crate) fn members_of<'t>(system: &System, text: &'t str) -> Option<Members<'t>> {
    split(Reading::new(system, &Mapping::default()), text, 0).ok().flatten().map(|(members, _)| members)
}

/// Splits a text that has a JSON object, or is in logfmt. Returns `None` for other text, and fails for a damaged record.
/// `wrappers` is the number of a logger's keys, such as `message`, within which the text was found.
pub(crate) fn split<'t>(
    reading: Reading,
    text: &'t str,
    wrappers: usize,
) -> Result<Option<(Members<'t>, Form)>, String> {
    let system = reading.system;
    let Some(start) = start_of_object(text) else {
        let members = if text.contains('\0') { None } else { Members::of_logfmt(text) };
        return Ok(members.map(|members| (members, Form::Logfmt)));
    };
    let (prefix, object) = text.split_at(start);
    if is_suspect(system, prefix) {
        return Err("it begins with the remains of another line".to_owned());
    }

    // A message may quote JSON. But a line that starts or ends inside an object is damaged.
    let is_record = || (start == 0 && wrappers == 0) || is_suspect(system, text);
    // Without its line end, an object that is cut inside a string is recognised as cut.
    match Members::of_json(object.trim_ascii_end()) {
        Ok((members, rest)) if !rest.contains(['{', '}', '"', '\0']) && !shows_row(reading, rest) => {
            Ok(Some((members, Form::Json)))
        }
        Ok(_) if is_record() => Err("it is not JSON: the object is followed by the remains of another".to_owned()),
        Err(error) if error.is_eof() || is_record() => Err(format!("it is not JSON: {error}")),
        _ => Ok(None),
    }
}

/// The text under a wrapper. journald writes a message as an array of bytes if it has control characters, such as colours.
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

/// Accepts a line in which no record was found, unless it seems to have one.
pub(crate) fn ordinary(reading: Reading, text: &str) -> LineRecord {
    if is_suspect(reading.system, text) || shows_row(reading, text) {
        Err(format!("it seems to have a record in another form: {EXPECTED}").into())
    } else {
        Ok(None)
    }
}

fn is_quote(character: char) -> bool {
    matches!(character, '"' | '\'' | '\\')
}

fn is_letter(character: char) -> bool {
    character.is_alphanumeric() || character == '_'
}

/// Returns true if a text gives both the key and a state of one entity, as in `id=1 state=Paid`, in any notation.
/// One of them alone is common in other messages.
pub(crate) fn shows_row(reading: Reading, text: &str) -> bool {
    let pairs = text.match_indices([':', '=']).map(|(position, _)| WordPair::around(text, position));
    reading.system.entities.iter().any(|entity| {
        pairs.clone().any(|pair| pair.gives_state(reading, entity))
            && pairs.clone().any(|pair| pair.gives_key(reading.mapping, entity))
    })
}

/// The words on both sides of a `:` or `=`, without their quotes.
struct WordPair<'t> {
    name: &'t str,
    value: &'t str,
}

impl<'t> WordPair<'t> {
    fn around(text: &'t str, position: usize) -> Self {
        let before = text[..position].trim_end().trim_end_matches(is_quote);
        let after = text[position + 1..].trim_start_matches(|character| is_quote(character) || character == ' ');
        Self {
            name: before.rsplit(|character| !is_letter(character)).next().unwrap_or_default(),
            value: after.split(|character| !is_letter(character) && character != '-').next().unwrap_or_default(),
        }
    }

    fn gives_state(&self, reading: Reading, entity: &Entity) -> bool {
        let columns =
            [Some("state"), Some("status"), mapped_key(reading.mapping, "state"), table::state_column(entity)];
        columns.into_iter().flatten().any(|column| is_same_name(self.name, column))
            && reading.state(entity, self.value).is_some()
    }

    fn gives_key(&self, mapping: &Mapping, entity: &Entity) -> bool {
        let key = &entity.key;
        let declared = [key.wire.as_str(), key.name.as_str()];
        let mapped = declared.into_iter().filter_map(|name| mapped_key(mapping, name));
        declared.into_iter().chain(mapped).chain(table::column(key)).any(|column| is_same_name(self.name, column))
    }
}

/// The last key of the path that `--column` gives for a declared name: `phase` for `state=status.phase`.
fn mapped_key<'m>(mapping: &'m Mapping, name: &str) -> Option<&'m str> {
    mapping.column(name)?.rsplit('.').next().filter(|key| !key.is_empty())
}

/// Returns true if a text has parts of a record, or shows that output was lost.
pub(crate) fn is_suspect(system: &System, text: &str) -> bool {
    text.contains('\0')
        || has_lost_start(text)
        || text.match_indices(':').any(|(colon, _)| is_member_of_record(system, text, colon))
}

/// Returns true if a text closes an object that it has not opened.
fn has_lost_start(text: &str) -> bool {
    text.trim_end().ends_with('}') && !text.starts_with('{') && text.matches('}').count() > text.matches('{').count()
}

/// Returns true if the colon at this position stands between a key of a record and a value that fits it.
fn is_member_of_record(system: &System, text: &str, colon: usize) -> bool {
    let quoted = text[..colon].trim_end();
    let unquoted = quoted.trim_end_matches(is_quote);
    let (before, key) = unquoted.split_at(unquoted.trim_end_matches(is_letter).len());
    let has_quote = unquoted.len() < quoted.len();
    let is_key = has_quote || before.trim_end().ends_with('{');
    if !is_key {
        return false;
    }

    let value = text[colon + 1..].trim_start().trim_start_matches(is_quote);
    let word = value.split(|character| !is_letter(character)).next().unwrap_or_default();
    let mut states = system.entities.iter().flat_map(|entity| &entity.states);
    let mut records =
        ["row", "command", "reply"].into_iter().chain(system.commands.iter().map(|command| command.name.as_str()));
    is_same_name(key, "deleted")
        || (value.starts_with('{') && records.any(|name| is_same_name(key, name)))
        || (is_same_name(key, "state") && states.any(|state| is_same_name(word, &state.wire)))
}
