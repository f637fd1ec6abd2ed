//! JSON values without a declared structure.

use crate::wire::shape::Shape;
use crate::wire::{Decode, Doc, WireError};
use alloc::string::ToString;
use core::fmt;
use serde_core::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;

/// Any JSON value. Two values are equal if their structure is; the order of keys does not matter.
///
/// 64-bit integers are exact. Other numbers are stored as `f64`, as in `serde_json`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Json(pub Value);

impl fmt::Display for Json {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl From<Value> for Json {
    fn from(value: Value) -> Self {
        Self(value)
    }
}

impl Decode for Json {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        doc.into_value().map(Self)
    }

    fn shape() -> Shape {
        Shape::Json
    }
}

impl Serialize for Json {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            return self.0.serialize(serializer);
        }
        // bincode and postcard would write the value without its structure, and serde cannot tell them from CBOR.
        serializer.serialize_bytes(self.0.to_string().as_bytes())
    }
}

impl<'de> Deserialize<'de> for Json {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        crate::wire::deserialize(deserializer)
    }
}
