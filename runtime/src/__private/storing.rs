//! What generated code uses of the feature `store`.

pub use crate::query::layout::{
    Comparison, QueryLayout, QueryParameter, RelatedTest, Selector, SortKind, SortValue, SortedValue,
};
pub use crate::query::request::Condition;
pub use crate::query::subquery::{Correlation, Subquery};
pub use crate::rows::{Rows, collect, collect_sorted, count, every, some, sum, total, unique, unlike};
pub use crate::storage::consumer::Consumer;
pub use crate::storage::totals::{RowTest, Total, TotalKind, supply_total, totals_of, values_of};
pub use crate::store::{RowVisitor, TypedRow};
pub use serde_json::Value;

use crate::RowEvent;
use crate::wire::WireError;
use alloc::format;
use alloc::vec::Vec;
use serde_core::Serialize;

/// Encodes a generated type as JSON.
///
/// # Panics
/// Never for generated types, whose keys are strings.
pub fn encode<T: Serialize>(value: &T) -> Value {
    serde_json::to_value(value).expect("generated types always encode")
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

/// Finds the first value that satisfies the test.
pub fn find<T: Copy>(all: &[T], test: impl Fn(T) -> bool) -> Option<T> {
    all.iter().copied().find(|one| test(*one))
}
