//! A line as a list of keys with their values. JSON objects, logfmt and CSV all become this, and no later stage
//! depends on the form.

use super::spelling::is_same_name;
use selvedge_spec::interpret::wire;
use selvedge_spec::ir::{Field, System, Type, TypeKind};
use serde::Deserialize;
use serde::de::{Deserializer, MapAccess, Visitor};
use serde_json::Value as Json;
use serde_json::value::RawValue;
use std::borrow::Cow;
use std::fmt;

/// The greatest number of objects around a value that counts as a column.
const MAX_DEPTH: usize = 3;

/// The keys of a line with their values, in the order of the line.
#[derive(Clone, Default)]
pub(crate) struct Members<'a>(pub(crate) Vec<(Cow<'a, str>, Member<'a>)>);

/// A value that is not decoded yet.
#[derive(Clone)]
pub(crate) enum Member<'a> {
    Json(&'a RawValue),
    /// A text whose type only the declaration knows.
    Cell(Cow<'a, str>, Quotes),
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Quotes {
    None,
    /// The cell has quotes, so it is a text even if it is empty.
    Own,
    /// The line has quotes also where none are needed, so they say nothing about a cell.
    Everywhere,
}

impl<'a> Members<'a> {
    /// Splits the JSON object with which a text begins. Returns the rest of the text too.
    pub(crate) fn of_json(text: &'a str) -> serde_json::Result<(Self, &'a str)> {
        let mut objects = serde_json::Deserializer::from_str(text).into_iter::<Self>();
        // A blank text has no first object. `from_str` then fails, and so supplies the error.
        let members = objects.next().unwrap_or_else(|| serde_json::from_str(text))?;
        Ok((members, &text[objects.byte_offset()..]))
    }

    /// Splits a line of logfmt: `key=value` or `key="a value"`, after any words of a prefix.
    pub(crate) fn of_logfmt(text: &'a str) -> Option<Self> {
        let first = text[..text.find('=')?].rfind([' ', '\t']).map_or(0, |space| space + 1);
        let mut rest = text[first..].trim_end();
        let mut members = Vec::new();

        while !rest.is_empty() {
            let (key, after) = rest.split_once('=')?;
            // A word between two pairs may belong to the value before it.
            if key.is_empty() || key.contains([' ', '\t', '"']) {
                return None;
            }

            let (value, length) = if after.starts_with('"') {
                let mut texts = serde_json::Deserializer::from_str(after).into_iter::<Text>();
                let Text(value) = texts.next()?.ok()?;
                (Member::Cell(value, Quotes::Own), texts.byte_offset())
            } else {
                let length = after.find([' ', '\t']).unwrap_or(after.len());
                (Member::Cell(after[..length].into(), Quotes::None), length)
            };
            members.push((key.into(), value));
            rest = after[length..].trim_start();
        }
        Some(Self(members))
    }

    /// The value under a key: the last with this exact spelling, or else the first with another one.
    pub(crate) fn get(&self, key: &str) -> Option<&Member<'a>> {
        let mut found = None;
        for (name, member) in &self.0 {
            if is_same_name(name, key) && (found.is_none() || name == key) {
                found = Some(member);
            }
        }
        found
    }

    pub(crate) fn at_position(&self, position: usize) -> &Member<'a> {
        let (_, member) = &self.0[position];
        member
    }

    /// Returns true if the value under a key is an object.
    pub(crate) fn has_object(&self, key: &str) -> bool {
        self.get(key).is_some_and(|member| member.object().is_some())
    }

    /// The value under a key, or at a path through nested objects such as `metadata.name`.
    pub(crate) fn at_path(&self, path: &str) -> Option<Member<'a>> {
        if let Some(member) = self.get(path) {
            return Some(member.clone());
        }

        let (outer, rest) = path.split_once('.')?;
        match self.get(outer)?.object()? {
            Cow::Borrowed(text) => {
                let (inner, _) = Members::of_json(text).ok()?;
                inner.at_path(rest)
            }
            Cow::Owned(text) => {
                // The result cannot borrow from this text, so it becomes a cell.
                let (inner, _) = Members::of_json(&text).ok()?;
                let member = inner.at_path(rest)?;
                if member.is_null() {
                    Some(Member::Cell("".into(), Quotes::None))
                } else {
                    Some(Member::Cell(member.text().into_owned().into(), Quotes::Own))
                }
            }
        }
    }

    /// Joins the texts at several paths: `namespace+name` gives a cell such as `default/web`. The parts of a time are
    /// joined with a space.
    pub(crate) fn joined(&self, paths: &str, is_time: impl Fn() -> bool) -> Option<Member<'a>> {
        if !paths.contains('+') {
            return None;
        }

        let parts = paths.split('+').map(|path| self.at_path(path)).collect::<Option<Vec<_>>>()?;
        let text = if is_time() {
            parts.iter().filter(|part| !part.is_null()).map(Member::text).collect::<Vec<_>>().join(" ")
        } else {
            // A `/` within a part is escaped, or the parts `a/b` and `c` would give the same text as `a` and `b/c`.
            parts.iter().map(|part| part.text().replace('%', "%25").replace('/', "%2F")).collect::<Vec<_>>().join("/")
        };
        Some(Member::Cell(text.into(), Quotes::None))
    }

    /// Calls `visit` with the path and the value of each member, and of those within it instead if it is an object.
    pub(crate) fn visit_leaves(&self, visit: &mut dyn FnMut(String, &Member)) {
        self.visit_below("", 0, visit);
    }

    fn visit_below(&self, prefix: &str, depth: usize, visit: &mut dyn FnMut(String, &Member)) {
        for (key, member) in &self.0 {
            let path = format!("{prefix}{key}");
            if depth < MAX_DEPTH
                && let Some(text) = member.object()
                && let Ok((inner, _)) = Members::of_json(&text)
                && !inner.0.is_empty()
            {
                inner.visit_below(&format!("{path}."), depth + 1, visit);
            } else {
                visit(path, member);
            }
        }
    }

    /// Removes the value under a key.
    pub(crate) fn take(&mut self, key: &str) -> Option<Member<'a>> {
        let position = self.0.iter().position(|(name, _)| is_same_name(name, key))?;
        let (_, member) = self.0.remove(position);
        Some(member)
    }
}

impl<'a> Member<'a> {
    /// The content of a string or a cell, or the text of any other value.
    pub(crate) fn text(&self) -> Cow<'a, str> {
        match self {
            Self::Cell(text, _) => text.clone(),
            Self::Json(raw) if raw.get().starts_with('"') => {
                serde_json::from_str(raw.get()).map_or(raw.get().into(), |Text(text)| text)
            }
            Self::Json(raw) => raw.get().into(),
        }
    }

    /// The text of an object. `tracing` and CSV have one as a string.
    pub(crate) fn object(&self) -> Option<Cow<'a, str>> {
        let start = match self {
            Self::Json(raw) => raw.get().trim_start_matches('"'),
            Self::Cell(text, _) => text,
        };
        // A string may begin with an escape, which has to be decoded first.
        if start.starts_with(['{', '\\']) { Some(self.text()).filter(|text| text.starts_with('{')) } else { None }
    }

    pub(crate) fn is_text(&self) -> bool {
        match self {
            Self::Json(raw) => raw.get().starts_with('"'),
            Self::Cell(..) => true,
        }
    }

    pub(crate) fn is_null(&self) -> bool {
        match self {
            Self::Json(raw) => raw.get() == "null",
            Self::Cell(text, _) => matches!(text.trim(), "" | "NULL" | "\\N"),
        }
    }

    /// The value as JSON. The type of a field decides what a cell means.
    pub(crate) fn json(&self, system: &System, field: Option<&Field>) -> Result<Json, String> {
        let (text, quotes) = match self {
            Self::Json(raw) => return parsed(system, raw.get()),
            Self::Cell(text, quotes) => (&**text, *quotes),
        };

        let ty = field.map(|field| system.underlying_type(&field.ty));
        if ty == Some(&Type::String) {
            return text_of_cell(text, quotes, field.is_some_and(|field| field.optional));
        }

        let is_external = |ty| matches!(system.underlying_kind(ty), Some(TypeKind::External(_)));
        if self.is_null() {
            Ok(Json::Null)
        } else if ty.is_some_and(|ty| *ty == Type::Json || is_external(ty)) {
            parsed(system, text)
        } else {
            Ok(text.trim().into())
        }
    }
}

/// Parses JSON, and refuses an object that has a key twice.
pub(crate) fn parsed(system: &System, text: &str) -> Result<Json, String> {
    let json: Json = serde_json::from_str(text).map_err(|error| format!("it is not JSON: {error}"))?;
    // `serde_json` silently keeps the last value of a repeated key. The decoder of the wire format refuses it.
    if json.is_object() || json.is_array() {
        let mut again = serde_json::Deserializer::from_str(text);
        wire::decode_value(system, &Type::Json, &mut again).map_err(|error| error.to_string())?;
    }
    Ok(json)
}

/// `PostgreSQL` and `SQLite` write an absent value as nothing, and the empty text as `""`.
fn text_of_cell(text: &str, quotes: Quotes, is_optional: bool) -> Result<Json, String> {
    match (text, quotes) {
        _ if !is_optional => Ok(text.into()),
        ("", Quotes::None) => Ok(Json::Null),
        ("", Quotes::Everywhere) => {
            Err("`\"\"` may be a text or an absent value: export with quotes only where needed".to_owned())
        }
        ("NULL" | "\\N", Quotes::None) => {
            Err(format!("`{text}` may be a text or an absent value: quote it, or leave the cell empty"))
        }
        _ => Ok(text.into()),
    }
}

/// A string that borrows from the line unless it has escapes.
#[derive(Deserialize)]
struct Text<'a>(#[serde(borrow)] Cow<'a, str>);

impl<'de> Deserialize<'de> for Members<'de> {
    fn deserialize<D: Deserializer<'de>>(json: D) -> Result<Self, D::Error> {
        json.deserialize_map(MembersVisitor)
    }
}

struct MembersVisitor;

impl<'de> Visitor<'de> for MembersVisitor {
    type Value = Members<'de>;

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
        let mut members = Vec::new();
        while let Some((Text(key), value)) = map.next_entry()? {
            members.push((key, Member::Json(value)));
        }
        Ok(Members(members))
    }
}
