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

pub(crate) mod arrays;
mod base;
pub(crate) mod canonical_reader;
pub(crate) mod doc;
mod error;
#[cfg(feature = "json")]
mod fast_writer;
pub(crate) mod fields;
pub(crate) mod forms;
mod integers;
#[cfg(feature = "json")]
mod json;
#[cfg(feature = "json")]
pub(crate) mod lossless;
pub(crate) mod probe;
mod scan;
pub(crate) mod shape;
pub(crate) mod struct_encoder;
#[cfg(test)]
mod tests;
mod time;
mod unsupported;

pub use error::WireError;
#[cfg(feature = "json")]
pub use json::{from_str, from_value, from_value_unchecked, to_string, to_value};

pub(crate) use canonical_reader::{NotCanonical, Reader};
pub(crate) use doc::Doc;
pub(crate) use fields::Fields;
pub(crate) use forms::{FieldSource, Record};
pub(crate) use shape::deserialize;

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
