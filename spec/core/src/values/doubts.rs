//! Finds the parts of a given value that a Rust type may refuse.

use crate::interpret::Value;
use crate::ir::{Entering, Legality, RustType, System, Type, TypeKind};

/// A value of a Rust type that is not known to be legal.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Doubt<'a> {
    /// Unknown or illegal.
    pub legality: Legality,
    /// The Rust type.
    pub path: &'a str,
    /// The value.
    pub json: String,
}

/// Lists the parts of a value that are not known to be legal for their Rust types.
#[must_use]
pub fn doubts<'a>(system: &'a System, ty: &Type, value: &Value) -> Vec<Doubt<'a>> {
    let mut found = Vec::new();
    collect(system, ty, value, &mut found);
    found
}

fn collect<'a>(system: &'a System, ty: &Type, value: &Value, found: &mut Vec<Doubt<'a>>) {
    match value {
        Value::Text(text) => found.extend(doubt(system, ty, serde_json::Value::from(&**text).to_string())),
        Value::Json(json) => found.extend(doubt(system, ty, json.to_string())),
        Value::List(items) => {
            if let Type::List(item) | Type::Set(item) = system.underlying_type(ty) {
                items.iter().for_each(|value| collect(system, item, value, found));
            }
        }
        Value::Record(values) => {
            let Some(TypeKind::Record(fields)) = system.underlying_kind(ty) else { return };
            for (field, value) in fields.iter().zip(values.iter()) {
                if let Some(value) = value {
                    collect(system, &field.ty, value, found);
                }
            }
        }
        Value::Bool(_) | Value::Int(_) | Value::Timestamp(_) | Value::Variant(_) => {}
    }
}

fn doubt<'a>(system: &'a System, ty: &Type, json: String) -> Option<Doubt<'a>> {
    let rust = RustType::of(system, ty)?;
    match rust.legality(Entering::Json(&json)) {
        Legality::Legal => None,
        legality @ (Legality::Unknown | Legality::Illegal) => Some(Doubt { legality, path: &rust.path, json }),
    }
}
