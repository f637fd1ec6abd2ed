//! A JSON document that keeps duplicate keys, the order of keys, and the type of each number.

use super::{Decode, WireError};
use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;
use serde_core::de::{Deserialize, Deserializer, Error, MapAccess, SeqAccess, Visitor};

/// A JSON document as written. Unlike `serde_json::Value`, it keeps duplicate keys, so that decoding can reject them.
#[derive(Clone, Debug, PartialEq)]
pub enum Doc {
    /// `null`
    Null,
    /// `true` or `false`
    Bool(bool),
    /// An integer that fits an `i64`.
    Int(i64),
    /// A larger integer that fits a `u64`.
    Unsigned(u64),
    /// Any other number.
    Float(f64),
    /// A string.
    Text(String),
    /// A list.
    List(Vec<Doc>),
    /// A map with its entries in written order.
    Map(Vec<(String, Doc)>),
}

impl Doc {
    /// Describes the kind of value for error messages, such as `an integer`.
    #[must_use]
    pub fn kind(&self) -> &'static str {
        match self {
            Self::Null => "null",
            Self::Bool(_) => "a Boolean",
            Self::Int(_) => "an integer",
            Self::Unsigned(_) => "an integer beyond 64 bits with a sign",
            Self::Float(_) => "a number that is no 64-bit integer",
            Self::Text(_) => "a text",
            Self::List(_) => "a list",
            Self::Map(_) => "a map",
        }
    }
}

impl Decode for Doc {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        Ok(doc)
    }
}

impl<'de> Deserialize<'de> for Doc {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(DocVisitor)
    }
}

pub(super) struct DocVisitor;

impl<'de> Visitor<'de> for DocVisitor {
    type Value = Doc;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a JSON value")
    }

    fn visit_unit<E: Error>(self) -> Result<Doc, E> {
        Ok(Doc::Null)
    }

    // CBOR reports `null` in this way.
    fn visit_none<E: Error>(self) -> Result<Doc, E> {
        Ok(Doc::Null)
    }

    fn visit_bool<E: Error>(self, value: bool) -> Result<Doc, E> {
        Ok(Doc::Bool(value))
    }

    fn visit_i64<E: Error>(self, value: i64) -> Result<Doc, E> {
        Ok(Doc::Int(value))
    }

    fn visit_u64<E: Error>(self, value: u64) -> Result<Doc, E> {
        Ok(i64::try_from(value).map_or(Doc::Unsigned(value), Doc::Int))
    }

    fn visit_f64<E: Error>(self, value: f64) -> Result<Doc, E> {
        if value.is_finite() { Ok(Doc::Float(value)) } else { Err(E::custom(format!("{value} is no JSON number"))) }
    }

    fn visit_str<E: Error>(self, value: &str) -> Result<Doc, E> {
        Ok(Doc::Text(value.to_owned()))
    }

    fn visit_string<E: Error>(self, value: String) -> Result<Doc, E> {
        Ok(Doc::Text(value))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut access: A) -> Result<Doc, A::Error> {
        let mut items = Vec::new();
        while let Some(item) = access.next_element()? {
            items.push(item);
        }
        Ok(Doc::List(items))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut access: A) -> Result<Doc, A::Error> {
        let mut entries = Vec::new();
        while let Some(entry) = access.next_entry()? {
            entries.push(entry);
        }
        Ok(Doc::Map(entries))
    }
}

#[cfg(test)]
mod tests {
    use super::{Deserialize, Doc};
    use alloc::string::ToString;
    use serde_core::de::value::{BytesDeserializer, Error};

    /// Other formats than JSON have values without a counterpart in JSON.
    #[test]
    fn a_value_without_json_counterpart_is_rejected() {
        let error = Doc::deserialize(BytesDeserializer::<Error>::new(b"a")).expect_err("bytes are no JSON");
        assert_eq!(error.to_string(), "invalid type: byte array, expected a JSON value");
    }
}
