//! What generated code uses of the feature `serde`.

pub use crate::wire::arrays::{AsItself, AsList, encoded};
pub use crate::wire::canonical_reader::{NotCanonical, Reader};
pub use crate::wire::doc::Doc;
pub use crate::wire::fields::{Fields, unknown_name};
pub use crate::wire::forms::{
    FieldSource, NoData, Record, TaggedEnum, VariantData, decode_declared_enum, decode_tagged_enum, decode_unit_enum,
    read_tagged_enum, read_unit_enum,
};
pub use crate::wire::shape::deserialize;
pub use crate::wire::shape::{Shape, Shapes};
pub use crate::wire::struct_encoder::{StructEncoder, encode_variant};
pub use serde_core::{Deserialize, Deserializer, Serialize, Serializer};

use crate::wire::WireError;
use alloc::format;

/// Begins to encode a struct. `present` has a flag for each field.
///
/// # Errors
/// Those of the serializer.
#[inline]
pub fn begin_struct<S: Serializer>(
    serializer: S,
    name: &'static str,
    present: &[bool],
) -> Result<StructEncoder<S>, S::Error> {
    StructEncoder::with_length(serializer, name, present.iter().copied().map(usize::from).sum())
}

/// Checks a rule on a row that is decoded.
///
/// # Errors
/// If the rule is broken.
pub fn ensure_rule(holds: bool, rule: &str) -> Result<(), WireError> {
    if holds { Ok(()) } else { Err(WireError::new(format!("this row breaks the rule `{rule}`"))) }
}

/// Decodes a variant that an enum does not have.
///
/// # Panics
/// Always. Decoding fails before, because the name is unknown.
#[must_use]
pub fn no_variant<T>(_: usize) -> T {
    unreachable!("every known name has a variant")
}
