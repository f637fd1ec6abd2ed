//! The wire format: JSON with exactly one form for each value.
//!
//! Code derived by serde also accepts a struct as an array, `null` for an absent field, and duplicate keys.
//! [`from_str`] rejects them, and its errors contain the path to the wrong value:
//!
//! ```
//! use selvedge::wire::{self, WireError};
//!
//! let numbers: Vec<i64> = wire::from_str("[1, 2]")?;
//! assert_eq!(wire::to_string(&numbers)?, "[1,2]");
//!
//! let error = wire::from_str::<Vec<i64>>("[1, 2.0]").unwrap_err();
//! assert_eq!(error.to_string(), "at `[1]`: expected an integer, found a number that is no 64-bit integer");
//! # Ok::<(), WireError>(())
//! ```

mod base;
pub(crate) mod canonical_reader;
pub(crate) mod doc;
mod error;
mod fast_writer;
pub(crate) mod fields;
pub(crate) mod forms;
mod integers;
pub(crate) mod lossless;
pub(crate) mod probe;
mod scan;
pub(crate) mod shape;
pub(crate) mod struct_encoder;
#[cfg(test)]
mod tests;
mod time;

pub use error::WireError;

pub(crate) use canonical_reader::{NotCanonical, Reader};
pub(crate) use doc::Doc;
pub(crate) use fields::Fields;
pub(crate) use forms::{FieldSource, Record};
pub(crate) use shape::deserialize;
pub(crate) use struct_encoder::StructEncoder;

use alloc::string::{String, ToString};
use serde_core::{Deserialize, Serialize};
use serde_json::Value;
use shape::Shape;

/// A type that can be decoded from its one form on the wire, by [`from_str`] or [`from_value`]. `lifecycle!` implements
/// it.
pub trait Decode: Sized {
    /// Decodes a document.
    ///
    /// # Errors
    /// If the document does not have the form of the type, or is a row that breaks a rule about that row alone.
    #[doc(hidden)]
    fn decode(doc: Doc) -> Result<Self, WireError>;

    /// Decodes a document. If `Self` is a row, and no sealed machine, this tests no declared rule.
    ///
    /// # Errors
    /// If the document does not have the form of the type.
    #[doc(hidden)]
    fn decode_unchecked(doc: Doc) -> Result<Self, WireError> {
        Self::decode(doc)
    }

    /// Reads the canonical text that [`to_string`] writes. This is an optimisation: for any other text,
    /// [`decode`](Decode::decode) is called. Both must return the same value for canonical text. The default
    /// implementation accepts none.
    ///
    /// # Errors
    /// If the text is not canonical.
    #[doc(hidden)]
    fn read(from: &mut Reader<'_>) -> Result<Self, NotCanonical> {
        let _ = from;
        Err(NotCanonical)
    }

    /// Returns the hint that a serde format gets for this type.
    #[doc(hidden)]
    #[must_use]
    fn shape() -> Shape {
        Shape::Unknown
    }
}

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
fn from_any_str<T: Decode>(text: &str) -> Result<T, WireError> {
    let mut deserializer = serde_json::Deserializer::from_str(text);
    let doc = Doc::deserialize(&mut deserializer).map_err(|error| WireError::syntax(&error))?;
    deserializer.end().map_err(|error| WireError::syntax(&error))?;
    T::decode(doc)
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
