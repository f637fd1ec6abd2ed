//! Finds the record in a line as loggers and container runtimes write it: behind a prefix, inside a wrapper, or as a
//! bare row. A line without a record is *ordinary*.

use super::LineDefaults;
use super::lenient::PassedOver;
use super::line::LogLine;
use super::parse::{EXPECTED, LineParts, entity};
use super::spelling::is_same_name;
use selvedge_spec::interpret::{Value, wire};
use selvedge_spec::ir::{EntityId, System, Type};
use serde_json::Value as Json;
use serde_json::value::RawValue;
use std::borrow::Cow;

/// The keys under which loggers put the program's own output: Docker, `tracing`, structlog, journald, and most others.
pub(super) const WRAPPERS: [&str; 6] = ["log", "fields", "event", "MESSAGE", "message", "msg"];

/// The greatest number of wrappers around a record.
const MOST_WRAPPERS: usize = 4;

/// Reads the lines of one log.
pub(super) struct LineReader<'a> {
    pub(super) system: &'a System,
    pub(super) defaults: LineDefaults<'a>,
    pub(super) passed_over: PassedOver,
    /// True if a line had the key `row` or `command`. Then a bare row is more likely a quotation than a record.
    has_keyed_records: bool,
    has_bare_rows: bool,
}

impl<'a> LineReader<'a> {
    pub(super) fn new(system: &'a System, defaults: LineDefaults<'a>) -> Self {
        Self { system, defaults, passed_over: PassedOver::default(), has_keyed_records: false, has_bare_rows: false }
    }

    /// Reads a line. Returns `None` for an ordinary one.
    ///
    /// # Errors
    /// If the line has or may have a record that is invalid, with a description of the problem.
    pub(super) fn read(&mut self, number: u64, text: &str) -> Result<Option<LogLine>, String> {
        self.read_within(number, text, 0)
    }

    fn read_within(&mut self, number: u64, text: &str, wrappers: usize) -> Result<Option<LogLine>, String> {
        let system = self.system;
        let Some(start) = start_of_object(text).filter(|_| wrappers <= MOST_WRAPPERS) else {
            return ordinary(system, text);
        };
        let (prefix, object) = text.split_at(start);
        if is_suspect(system, prefix) {
            return Err("it begins with the remains of another line".to_owned());
        }
        // Without its line end, an object that is cut inside a string is recognised as cut.
        let mut parts = match LineParts::of(system, object.trim_ascii_end(), self.defaults) {
            Ok(parts) => parts,
            Err(error) if error.is_data() && is_suspect(system, text) => {
                return Err(format!("it is not a line of a log: {error}"));
            }
            // A message may quote JSON. But a line that starts or ends inside an object is damaged.
            Err(error)
                if error.is_eof() || (error.is_syntax() && (start + wrappers == 0 || is_suspect(system, text))) =>
            {
                return Err(format!("it is not JSON: {error}"));
            }
            Err(_) if shows_row(system, text) => return ordinary(system, text),
            Err(_) => return Ok(None),
        };
        if parts.is_bare_row(system) {
            if self.has_keyed_records {
                return Err("it has a row outside `row`, unlike the lines before it".to_owned());
            }
            parts.take_as_row(system, object)?;
            self.has_bare_rows = true;
        } else if parts.has_record() {
            self.has_keyed_records |= parts.has_row_or_command();
        } else if let Some(line) = self.unwrap(number, &parts.wrapped, wrappers)? {
            // A logger may use these keys for its own purposes, so they are listed and not read.
            parts.keys_about_record(self.defaults.entity).for_each(|key| self.passed_over.key(key));
            return Ok(Some(line));
        } else if self.has_bare_rows && parts.has_key_and_field(system) {
            return Err("it has the key and a field of a row, but no `state`".to_owned());
        } else {
            return ordinary(system, text);
        }
        parts.into_line(system, number, object, &mut self.passed_over).map(Some)
    }

    /// Reads the one record among the values of wrappers.
    fn unwrap(
        &mut self,
        number: u64,
        wrapped: &[(&str, &RawValue)],
        wrappers: usize,
    ) -> Result<Option<LogLine>, String> {
        let mut found = None;
        for (key, raw) in wrapped {
            if let Some(line) = self.read_within(number, &content(key, raw)?, wrappers + 1)?
                && found.replace(line).is_some()
            {
                return Err("it has several records".to_owned());
            }
        }
        Ok(found)
    }
}

/// The text under a wrapper. journald writes a message as an array of bytes if it has control characters, such as colours.
fn content<'r>(key: &str, raw: &'r RawValue) -> Result<Cow<'r, str>, String> {
    match (key == "MESSAGE").then(|| serde_json::from_str(raw.get())) {
        Some(Ok(bytes)) => {
            String::from_utf8(bytes).map(Cow::Owned).map_err(|_| "its `MESSAGE` is not UTF-8".to_owned())
        }
        _ => Ok(unquoted(raw)),
    }
}

/// The content of a string, or the text of any other value.
pub(super) fn unquoted(raw: &RawValue) -> Cow<'_, str> {
    let content = raw.get().starts_with('"').then(|| serde_json::from_str(raw.get()).ok());
    content.flatten().map_or(Cow::Borrowed(raw.get()), Cow::Owned)
}

/// The position of the first `{` that starts the line or precedes a key.
fn start_of_object(text: &str) -> Option<usize> {
    let mut braces = text.match_indices('{').map(|(position, _)| position);
    braces.find(|position| {
        *position == 0 || text[position + 1..].trim_start().chars().next().is_none_or(|next| next == '"')
    })
}

/// Accepts a line in which no record was found, unless it seems to have one.
fn ordinary(system: &System, text: &str) -> Result<Option<LogLine>, String> {
    if is_suspect(system, text) || shows_row(system, text) {
        Err(format!("it seems to have a record in another form: {EXPECTED}"))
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
fn shows_row(system: &System, text: &str) -> bool {
    let pairs = text.match_indices([':', '=']).map(|(position, _)| {
        let name = text[..position].trim_end().trim_end_matches(is_quote).rsplit(|own| !is_letter(own)).next();
        let rest = text[position + 1..].trim_start_matches(|own| is_quote(own) || own == ' ');
        let word = rest.split(|own| !is_letter(own) && own != '-').next();
        (name.unwrap_or_default(), word.unwrap_or_default())
    });
    system.entities.iter().any(|entity| {
        let is_state = |(name, word): (&str, &str)| {
            (is_same_name(name, "state") || is_same_name(name, "status"))
                && entity.states.iter().any(|state| is_same_name(word, &state.wire))
        };
        let is_key = |(name, _): (&str, &str)| {
            is_same_name(name, &entity.key.wire) || is_same_name(name, entity.key.name.as_str())
        };
        pairs.clone().any(is_state) && pairs.clone().any(is_key)
    })
}

/// Returns true if a text has parts of a record, or shows that output was lost.
fn is_suspect(system: &System, text: &str) -> bool {
    let is_member = |(colon, _): (usize, &str)| {
        let quoted = text[..colon].trim_end();
        let unquoted = quoted.trim_end_matches(is_quote);
        let (before, key) = unquoted.split_at(unquoted.trim_end_matches(is_letter).len());
        if quoted.len() == unquoted.len() && !before.trim_end().ends_with('{') {
            return false;
        }
        let value = text[colon + 1..].trim_start().trim_start_matches(is_quote);
        let word = value.split(|own| !is_letter(own)).next().unwrap_or_default();
        let mut states = system.entities.iter().flat_map(|entity| &entity.states);
        let mut records =
            ["row", "command", "reply"].into_iter().chain(system.commands.iter().map(|own| own.name.as_str()));
        is_same_name(key, "deleted")
            || (value.starts_with('{') && records.any(|name| is_same_name(key, name)))
            || (is_same_name(key, "state") && states.any(|state| is_same_name(word, &state.wire)))
    };
    let has_lost_start = || {
        text.trim_end().ends_with('}')
            && !text.starts_with('{')
            && text.matches('}').count() > text.matches('{').count()
    };
    text.contains('\0') || has_lost_start() || text.match_indices(':').any(is_member)
}

/// The row that an invalid line is about, if it has one record whose key is valid and spelled as declared.
pub(super) fn row_of(system: &System, bytes: &[u8]) -> Option<(EntityId, Value)> {
    let raw: &RawValue = serde_json::from_slice(bytes).ok()?;
    // As a value of any type, a line is refused only for a key that occurs twice.
    wire::decode_value(system, &Type::Json, raw).ok()?;
    let line: Json = serde_json::from_str(raw.get()).ok()?;
    let is_record = |key: &str| ["command", "row", "deleted"].iter().any(|own| is_same_name(key, own));
    let mut records = line.as_object()?.iter().filter(|(key, value)| is_record(key) && !value.is_null());
    let (name, record) = records.next().filter(|_| records.next().is_none())?;
    let (id, object, key) = if name == "command" {
        let (name, input) = record.as_object().filter(|object| object.len() == 1)?.iter().next()?;
        let command = system.commands.iter().find(|command| command.name.text == *name)?;
        (command.entity, input, &command.inputs[command.key_input])
    } else {
        let id = entity(system, line["entity"].as_str()).ok().filter(|_| name == "row")?;
        (id, record, &system.entity(id).key)
    };
    let is_alone = object.as_object()?.keys().filter(|own| is_same_name(own, &key.wire)).count() == 1;
    Some((id, wire::decode_value(system, &key.ty, object.get(&key.wire).filter(|_| is_alone)?).ok()?))
}
