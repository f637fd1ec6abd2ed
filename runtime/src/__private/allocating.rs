//! The functions for stores and for the wire format, which need an allocator.

pub use crate::query::layout::{
    Comparison, QueryLayout, QueryParameter, RelatedTest, Selector, SortKind, SortValue, SortedValue,
};
pub use crate::query::request::Condition;
pub use crate::query::subquery::{Correlation, Subquery};
pub use crate::rows::{Rows, collect, collect_sorted, count, every, some, sum, total, unique, unlike};
pub use crate::storage::consumer::Consumer;
pub use crate::storage::totals::{RowTest, Total, TotalKind, supply_total, totals_of, values_of};
pub use crate::store::{RowVisitor, TypedRow};
pub use crate::wire::canonical_reader::{NotCanonical, Reader};
pub use crate::wire::doc::Doc;
pub use crate::wire::fields::{Fields, unknown_name};
pub use crate::wire::forms::{
    FieldSource, Record, TaggedEnum, VariantData, decode_tagged_enum, decode_unit_enum, read_tagged_enum,
    read_unit_enum,
};
pub use crate::wire::shape::deserialize;
pub use crate::wire::shape::{Shape, Shapes};
pub use crate::wire::struct_encoder::{StructEncoder, encode_variant};
pub use alloc::boxed::Box;
pub use alloc::collections::BTreeSet;
pub use alloc::string::String;
pub use alloc::vec::Vec;
pub use serde_core::{Deserialize, Deserializer, Serialize, Serializer};
pub use serde_json::Value;

use super::DefaultHolder;
use crate::RowEvent;
use crate::wire::WireError;
use alloc::format;

impl<Row> DefaultHolder<Row> for Box<Row> {
    fn hold(row: Row) -> Self {
        Self::new(row)
    }

    fn release(self) -> Row {
        *self
    }
}

/// Converts a constant string of the declaration.
#[must_use]
pub fn text(text: &str) -> String {
    String::from(text)
}

/// Encodes a generated type as JSON.
///
/// # Panics
/// Never for generated types, whose keys are strings.
pub fn encode<T: Serialize>(value: &T) -> Value {
    serde_json::to_value(value).expect("generated types always encode")
}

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

/// Checks that JSON is a value of a type, and returns its one form on the wire.
///
/// # Errors
/// If it is no such value.
pub fn normalize<T: crate::wire::Decode + Serialize>(json: &Value) -> Result<Value, WireError> {
    crate::wire::from_value::<T>(json).map(|value| encode(&value))
}

/// Encodes each row with a function.
pub fn encode_all<T, U>(rows: impl Iterator<Item = T>, encode: impl FnMut(T) -> U) -> Vec<U> {
    rows.map(encode).collect()
}

/// Converts an array to a list.
pub fn list<T, const N: usize>(items: [T; N]) -> Vec<T> {
    Vec::from(items)
}

/// Concatenates lists.
#[must_use]
pub fn join<T, const N: usize>(lists: [Vec<T>; N]) -> Vec<T> {
    lists.into_iter().flatten().collect()
}

/// Iterates over the events of a reply, each with its row.
pub fn all_events<'r, K, E>(
    first: Option<&'r E>,
    more: &'r [RowEvent<K, E>],
) -> impl Iterator<Item = (Option<&'r K>, &'r E)> {
    first.map(|event| (None, event)).into_iter().chain(more.iter().map(|more| (more.row.as_ref(), &more.event)))
}

/// The error for a name that no entity has.
#[must_use]
pub fn no_entity(name: &str) -> WireError {
    WireError::new(format!("unknown entity {name:?}"))
}

/// The error for a name that no outcome of the command has.
#[must_use]
pub fn no_outcome(command: &str, name: &str) -> WireError {
    WireError::new(format!("no command {command:?} has an outcome {name:?}")).under("outcome")
}

/// Checks a rule on a row that is decoded.
///
/// # Errors
/// If the rule is broken.
pub fn ensure_rule(holds: bool, rule: &str) -> Result<(), WireError> {
    if holds { Ok(()) } else { Err(WireError::new(format!("this row breaks the rule `{rule}`"))) }
}

/// Finds the first value that satisfies the test.
pub fn find<T: Copy>(all: &[T], test: impl Fn(T) -> bool) -> Option<T> {
    all.iter().copied().find(|one| test(*one))
}

/// Decodes a variant that an enum does not have.
///
/// # Panics
/// Always. Decoding fails before, because the name is unknown.
#[must_use]
pub fn no_variant<T>(_: usize) -> T {
    unreachable!("every known name has a variant")
}
