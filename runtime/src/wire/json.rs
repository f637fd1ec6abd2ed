//! The wire format as JSON text and as a `serde_json::Value`.

use super::{Decode, Doc, Reader, WireError, fast_writer};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use serde_core::{Deserialize, Serialize};
use serde_json::{Map, Number, Value};

/// Decodes a JSON text.
///
/// # Errors
/// If the text is not one JSON value, is nested more than 127 levels deep, or does not have the form of a `T`.
pub fn from_str<T: Decode>(text: &str) -> Result<T, WireError> {
    let mut reader = Reader::new(text);
    match T::read(&mut reader) {
        Ok(value) if reader.is_at_end() => Ok(value),
        _ => from_any_str(text),
    }
}

/// Decodes a JSON text that need not be canonical.
pub(super) fn from_any_str<T: Decode>(text: &str) -> Result<T, WireError> {
    let mut deserializer = serde_json::Deserializer::from_str(text);
    let doc = Doc::deserialize(&mut deserializer).map_err(|error| syntax_error(&error))?;
    deserializer.end().map_err(|error| syntax_error(&error))?;
    T::decode(doc)
}

/// Converts a syntax error of `serde_json`.
fn syntax_error(error: &serde_json::Error) -> WireError {
    let place = (error.line(), error.column());
    let text = error.to_string();
    let suffix = format!(" at line {} column {}", place.0, place.1);
    let message = text.strip_suffix(&suffix).unwrap_or(&text).to_string();
    WireError { path: String::new(), message, place: Some(place) }
}

/// Decodes a JSON value. This cannot detect duplicate keys, because a [`Value`] does not keep them.
///
/// # Errors
/// If the value does not have the form of a `T`.
pub fn from_value<T: Decode>(value: &Value) -> Result<T, WireError> {
    T::decode(Doc::from(value))
}

/// Decodes one row without testing the declared rules, such as a row that was stored before a rule was added.
///
/// For a sealed machine and for all other types, also a list of rows, this is [`from_value`].
///
/// # Errors
/// If the value does not have the form of a `T`.
pub fn from_value_unchecked<T: Decode>(value: &Value) -> Result<T, WireError> {
    T::decode_unchecked(Doc::from(value))
}

/// Encodes a value as JSON text without whitespace.
///
/// # Errors
/// Those of the value's `Serialize`. Generated types return none.
pub fn to_string<T: Serialize + ?Sized>(value: &T) -> Result<String, WireError> {
    let mut text = String::with_capacity(128);
    if value.serialize(fast_writer::Writer(&mut text)).is_ok() {
        return Ok(text);
    }
    serde_json::to_string(value).map_err(|error| WireError::new(error.to_string()))
}

/// Encodes a value as a JSON value.
///
/// # Errors
/// Those of the value's `Serialize`. Generated types return none.
pub fn to_value<T: Serialize + ?Sized>(value: &T) -> Result<Value, WireError> {
    serde_json::to_value(value).map_err(|error| WireError::new(error.to_string()))
}

impl Doc {
    /// Converts the document to a `Value`, unless a map in it has duplicate keys.
    pub(crate) fn into_value(self) -> Result<Value, WireError> {
        Ok(match self {
            Self::Null => Value::Null,
            Self::Bool(value) => Value::Bool(value),
            Self::Int(value) => Value::from(value),
            Self::Unsigned(value) => Value::from(value),
            Self::Float(value) => Value::Number(
                Number::from_f64(value).ok_or_else(|| WireError::new("expected a finite number, found none"))?,
            ),
            Self::Text(value) => Value::String(value),
            Self::List(items) => Value::Array(
                items
                    .into_iter()
                    .enumerate()
                    .map(|(index, item)| item.into_value().map_err(|error| error.at_index(index)))
                    .collect::<Result<_, _>>()?,
            ),
            Self::Map(entries) => Value::Object(into_map(entries)?),
        })
    }
}

fn into_map(entries: Vec<(String, Doc)>) -> Result<Map<String, Value>, WireError> {
    let mut map = Map::new();
    for (key, doc) in entries {
        let value = doc.into_value().map_err(|error| error.under(&key))?;
        if map.contains_key(&key) {
            return Err(WireError::new("this key occurs twice").under(&key));
        }
        map.insert(key, value);
    }
    Ok(map)
}

impl From<&Value> for Doc {
    fn from(value: &Value) -> Self {
        match value {
            Value::Null => Self::Null,
            Value::Bool(value) => Self::Bool(*value),
            Value::Number(number) => match (number.as_i64(), number.as_u64()) {
                (Some(value), _) => Self::Int(value),
                (None, Some(value)) => Self::Unsigned(value),
                (None, None) => Self::Float(number.as_f64().unwrap_or(f64::NAN)),
            },
            Value::String(value) => Self::Text(value.clone()),
            Value::Array(items) => Self::List(items.iter().map(Self::from).collect()),
            Value::Object(map) => Self::Map(map.iter().map(|(key, value)| (key.clone(), Self::from(value))).collect()),
        }
    }
}
