//! Decodes values from a JSON document or directly from JSON text.
//!
//! Errors of serde have no path. The decoder therefore stores the first error, with its path, in [`DecodeContext`].

use super::super::Value;
use super::super::time::FIRST;
use super::any_json::AnyJsonSeed;
use super::column::ObjectShape;
use super::error::{JsonPath, WireError};
use super::object::ObjectSeed;
use super::variant::VariantSeed;
use super::wire_type::WireType;
use crate::ir::{Lengths, System, Type};
use serde::de::{DeserializeSeed, Deserializer, Error, MapAccess, SeqAccess, Visitor};
use std::cell::OnceCell;
use std::fmt;

/// The position of a value in the document, and the place where errors are stored.
#[derive(Clone, Copy)]
pub(super) struct DecodeContext<'a> {
    pub(super) system: &'a System,
    pub(super) path: &'a JsonPath<'a>,
    noted: &'a OnceCell<WireError>,
}

/// Decodes a whole document.
///
/// # Errors
/// Returns the stored error, or else that of serde.
pub(super) fn reading<'de, T, D: Deserializer<'de>>(
    system: &System,
    json: D,
    read: impl FnOnce(DecodeContext, D) -> Result<T, D::Error>,
) -> Result<T, WireError> {
    let noted = OnceCell::new();
    let done = read(DecodeContext { system, path: &JsonPath::Root, noted: &noted }, json);
    done.map_err(|error| {
        noted.into_inner().unwrap_or_else(|| WireError { path: String::new(), words: error.to_string() })
    })
}

impl<'a> DecodeContext<'a> {
    /// The context of a nested value.
    pub(super) fn under<'b>(self, path: &'b JsonPath<'b>) -> DecodeContext<'b>
    where
        'a: 'b,
    {
        DecodeContext { path, ..self }
    }

    /// The path of a key in the current object.
    pub(super) fn key<'b>(self, key: &'b str) -> JsonPath<'b>
    where
        'a: 'b,
    {
        JsonPath::Key(self.path, key)
    }

    /// Stores an error at the current path.
    pub(super) fn wrong<E: Error>(self, words: impl fmt::Display) -> E {
        let error = E::custom(&words);
        // The innermost error is stored first. Keep it.
        let _ = self.noted.set(WireError { path: self.path.to_string(), words: words.to_string() });
        error
    }
}

/// Decodes one value.
#[derive(Clone, Copy)]
pub(super) struct ValueSeed<'a> {
    pub(super) reader: DecodeContext<'a>,
    pub(super) wire_type: WireType<'a>,
    /// True if the value can be absent. `null` is an error nevertheless.
    pub(super) optional: bool,
}

impl<'a> ValueSeed<'a> {
    pub(super) fn new(reader: DecodeContext<'a>, ty: &'a Type) -> Self {
        Self { reader, wire_type: WireType::new(reader.system, ty), optional: false }
    }

    fn refused<E: Error>(self) -> E {
        self.reader.wrong(self.wire_type.words())
    }

    fn null<E: Error>(self) -> E {
        if self.optional { self.reader.wrong("`null`: what is absent is left out") } else { self.refused() }
    }
}

impl<'de> DeserializeSeed<'de> for ValueSeed<'_> {
    type Value = Value;

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<Value, D::Error> {
        if !matches!(self.wire_type, WireType::Any) {
            return from.deserialize_any(self);
        }
        let json = AnyJsonSeed(self.reader).deserialize(from)?;
        if self.optional && json.is_null() { Err(self.null()) } else { Ok(Value::json(&json)) }
    }
}

impl<'de> Visitor<'de> for ValueSeed<'_> {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str(&self.wire_type.words())
    }

    fn visit_bool<E: Error>(self, value: bool) -> Result<Value, E> {
        if matches!(self.wire_type, WireType::Bool) { Ok(Value::Bool(value)) } else { Err(self.refused()) }
    }

    fn visit_i64<E: Error>(self, value: i64) -> Result<Value, E> {
        match self.wire_type {
            WireType::Int(Some(range)) if !range.contains(value.into()) => {
                Err(self.reader.wrong(format!("an integer in {}..={} is expected", range.low, range.high)))
            }
            WireType::Int(_) => Ok(Value::Int(value.into())),
            _ => Err(self.refused()),
        }
    }

    fn visit_u64<E: Error>(self, value: u64) -> Result<Value, E> {
        match i64::try_from(value) {
            Ok(value) => self.visit_i64(value),
            Err(_) if matches!(self.wire_type, WireType::Int(Some(range)) if range.contains(value.into())) => {
                Ok(Value::Int(value.into()))
            }
            Err(_) => self.visit_f64(f64::INFINITY),
        }
    }

    fn visit_f64<E: Error>(self, _: f64) -> Result<Value, E> {
        match self.wire_type {
            WireType::Int(_) => Err(self.reader.wrong("an integer of 64 bits is expected")),
            _ => Err(self.refused()),
        }
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Value, E> {
        match self.wire_type {
            WireType::Text(Some(length)) if !length.admits(text) => {
                Err(self.reader.wrong(format!("a text of {} to {} characters is expected", length.low, length.high)))
            }
            WireType::Text(_) => Ok(Value::text(text)),
            WireType::Instant if is_rfc3339(text) => {
                instant(text).map(Value::Timestamp).ok_or_else(|| self.reader.wrong("no such instant"))
            }
            WireType::Data(ty) => VariantSeed { reader: self.reader, ty }.without_data(text),
            wire_type => wire_type.position(text).map(Value::Variant).ok_or_else(|| self.refused()),
        }
    }

    fn visit_unit<E: Error>(self) -> Result<Value, E> {
        Err(self.null())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Value, A::Error> {
        let (WireType::List(ty) | WireType::Set(ty) | WireType::Array(ty, _)) = self.wire_type else {
            return Err(self.refused());
        };
        let mut values = Vec::new();
        loop {
            let path = JsonPath::Item(self.reader.path, values.len());
            match items.next_element_seed(ValueSeed::new(self.reader.under(&path), ty))? {
                Some(value) => values.push(value),
                None => break,
            }
        }
        if let WireType::Array(_, length) = self.wire_type {
            return if values.len() == length {
                Ok(Value::Record(values.into_iter().map(Some).collect()))
            } else {
                Err(self.refused())
            };
        }
        if matches!(self.wire_type, WireType::Set(_)) {
            values.sort();
            if values.windows(2).any(|pair| pair[0] == pair[1]) {
                return Err(self.reader.wrong("an element stands twice in this set"));
            }
        }
        Ok(Value::List(values.into()))
    }

    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Value, A::Error> {
        if let WireType::Data(ty) = self.wire_type {
            return VariantSeed { reader: self.reader, ty }.with_data(map);
        }
        let WireType::Record(fields) = self.wire_type else { return Err(self.refused()) };
        let object = ObjectSeed { reader: self.reader, columns: ObjectShape::Fields(fields) };
        Ok(Value::Record(object.visit_map(map)?.into()))
    }
}

/// Parses an instant. Returns `None` if it does not exist.
fn instant(text: &str) -> Option<jiff::Timestamp> {
    text.parse().ok().filter(|instant| *instant >= FIRST)
}

/// Checks the form `YYYY-MM-DDTHH:MM:SS`, an optional fraction, and `Z` or `+HH:MM`. The parser of `jiff` accepts
/// more.
fn is_rfc3339(text: &str) -> bool {
    let Some((date_time, rest)) = text.split_at_checked(19) else { return false };
    let digits = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let shaped = |text: &str, shape: &str| {
        text.len() == shape.len()
            && text.bytes().zip(shape.bytes()).all(|(byte, like)| match like {
                b'0' => byte.is_ascii_digit(),
                like => byte == like,
            })
    };
    // `jiff` accepts offsets of more than a day.
    let is_offset = |offset: &str| shaped(offset, "+00:00") || shaped(offset, "-00:00");
    let is_less_than_a_day = |offset: &str| offset[1..3] < *"24";
    let (fraction, offset) = rest.split_at(rest.find(['Z', '+', '-']).unwrap_or(rest.len()));
    shaped(date_time, "0000-00-00T00:00:00")
        && (fraction.is_empty() || fraction.strip_prefix('.').is_some_and(digits))
        && (offset == "Z" || (is_offset(offset) && is_less_than_a_day(offset)))
}
