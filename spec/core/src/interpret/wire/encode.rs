//! Encodes values as JSON.

use super::super::Value;
use super::column::{ObjectShape, encode_object};
use super::variant::encode_variant;
use crate::ir::{System, Type, TypeId, TypeKind};
use serde_json::Value as Json;

/// Encodes a value.
///
/// # Panics
/// Panics if the value does not belong to the type.
pub(super) fn encode_value(system: &System, ty: &Type, value: &Value) -> Json {
    match (ty, value) {
        (_, Value::Record(items)) if let Some((item, _)) = system.array(ty) => {
            items.iter().flatten().map(|value| encode_value(system, item, value)).collect()
        }
        (_, Value::Record(values)) if let Some(variants) = system.variants(ty) => {
            encode_variant(system, &variants, values)
        }
        (Type::Named(id), value) => encode_named(system, *id, value),
        (Type::Ref(entity), value) => encode_value(system, system.identity(*entity), value),
        (Type::Bool, Value::Bool(value)) => Json::Bool(*value),
        (Type::Int, Value::Int(value)) => serde_json::Number::from_i128(*value).into(),
        (Type::String, Value::Text(text)) => Json::String(text.as_ref().to_owned()),
        (Type::Timestamp, Value::Timestamp(instant)) => Json::String(instant.to_string()),
        (Type::Json, Value::Json(text)) => any(text),
        (Type::List(item) | Type::Set(item), Value::List(items)) => {
            items.iter().map(|value| encode_value(system, item, value)).collect()
        }
        (ty, value) => panic!("{value:?} is no value of {ty:?}"),
    }
}

fn encode_named(system: &System, id: TypeId, value: &Value) -> Json {
    match (&system.type_def(id).kind, value) {
        (TypeKind::Newtype(base, _), value) => encode_value(system, base, value),
        (TypeKind::Enum(variants), Value::Variant(index)) => variants[*index].0.text.clone().into(),
        (TypeKind::Record(fields), Value::Record(values)) => encode_object(system, ObjectShape::Fields(fields), values),
        (TypeKind::External(_), Value::Json(text)) => any(text),
        (kind, value) => panic!("{value:?} is no value of {kind:?}"),
    }
}

fn any(text: &str) -> Json {
    serde_json::from_str(text).expect("a JSON value is kept as JSON text")
}
