//! The wire format: JSON encoding of rows, view rows, commands and replies.
//!
//! Decoding is strict. Unknown, missing and duplicate keys, `null` for an absent field, and values of another type are
//! errors that name the path. Duplicate keys are detected in JSON text only, because a [`serde_json::Value`] no longer
//! contains them.

mod any_json;
mod column;
mod decode;
mod encode;
mod error;
mod message;
mod object;
mod reply;
mod row_events;
mod variant;
mod wire_type;

pub use error::WireError;
pub use message::{Reply, decode_command, decode_reply, encode_command, encode_reply};

use super::{Row, Value};
use crate::ir::{EntityId, StateId, System, Type, View};
use column::{ObjectShape, encode_object};
use decode::{ValueSeed, reading};
use object::ObjectSeed;
use serde::de::{DeserializeSeed, Deserializer};

/// Encodes a value of a type.
///
/// # Panics
/// Panics if the value does not belong to the type.
#[must_use]
pub fn encode_value(system: &System, ty: &Type, value: &Value) -> serde_json::Value {
    encode::encode_value(system, ty, value)
}

/// Decodes a value of a type from a JSON document or from JSON text.
///
/// # Errors
/// Returns an error if the JSON is not exactly one value of the type.
pub fn decode_value<'de>(system: &System, ty: &Type, json: impl Deserializer<'de>) -> Result<Value, WireError> {
    reading(system, json, |reader, json| ValueSeed::new(reader, ty).deserialize(json))
}

/// Encodes a row: its key, the fields that are present, and `"state"`.
///
/// # Panics
/// Panics if the row does not belong to the entity.
#[must_use]
pub fn encode_row(system: &System, entity: EntityId, row: &Row) -> serde_json::Value {
    let key = std::iter::once(Some(row.key.clone()));
    let state = std::iter::once(Some(Value::Variant(row.state.0)));
    let values: Vec<_> = key.chain(row.fields.iter().cloned()).chain(state).collect();
    encode_object(system, ObjectShape::Row(system.entity(entity)), &values)
}

/// Decodes a row from a JSON document or from JSON text.
///
/// # Errors
/// Returns an error if the JSON is not exactly one row of the entity.
pub fn decode_row<'de>(system: &System, entity: EntityId, json: impl Deserializer<'de>) -> Result<Row, WireError> {
    let columns = ObjectShape::Row(system.entity(entity));
    reading(system, json, |reader, json| {
        let mut fields = ObjectSeed { reader, columns }.deserialize(json)?;
        // The key is the first value, the state the last.
        match (fields.pop(), fields.remove(0)) {
            (Some(Some(Value::Variant(state))), Some(key)) => Ok(Row { key, state: StateId(state), fields }),
            _ => Err(reader.wrong("a row has a key and a state")),
        }
    })
}

/// Encodes a row of a view: the columns that are present.
///
/// # Panics
/// Panics if the row does not belong to the view.
#[must_use]
pub fn encode_view_row(system: &System, view: &View, row: &[Option<Value>]) -> serde_json::Value {
    encode_object(system, ObjectShape::view(system, view), row)
}

/// Decodes a row of a view from a JSON document or from JSON text.
///
/// # Errors
/// Returns an error if the JSON is not exactly one row of the view.
pub fn decode_view_row<'de>(
    system: &System,
    view: &View,
    json: impl Deserializer<'de>,
) -> Result<Vec<Option<Value>>, WireError> {
    reading(system, json, |reader, json| {
        ObjectSeed { reader, columns: ObjectShape::view(system, view) }.deserialize(json)
    })
}
