//! The values of the interpreter as those of generated code. Each function panics if a value does not have its type.
#![allow(clippy::missing_panics_doc, clippy::must_use_candidate, reason = "only generated code calls these")]

use selvedge_spec::interpret::Value;
use std::collections::BTreeSet;
use std::marker::PhantomData;
use std::ops::{Bound, RangeBounds};

/// A type of generated code.
pub trait Decode {
    /// Converts a value, which is `None` if it is absent.
    fn decode(value: Option<&Value>) -> Self;
}

/// Calls [`Decode::decode`] for the type that is expected.
pub fn decode<T: Decode>(value: Option<&Value>) -> T {
    T::decode(value)
}

fn wrong(value: Option<&Value>, expected: &str) -> ! {
    panic!("the declaration has {value:?} where the code has {expected}")
}

/// Returns the fields of a record.
pub fn fields(value: Option<&Value>) -> &[Option<Value>] {
    if let Some(Value::Record(fields)) = value { fields } else { wrong(value, "a record") }
}

/// Returns the index of a variant.
pub fn variant(value: Option<&Value>) -> usize {
    if let Some(Value::Variant(index)) = value { *index } else { wrong(value, "an enum") }
}

/// Returns the milliseconds of an instant.
pub fn millis(value: Option<&Value>) -> i64 {
    value.and_then(Value::millis).unwrap_or_else(|| wrong(value, "an instant"))
}

/// Returns true if a value contains an instant between two milliseconds.
pub(super) fn has_fraction(value: &Value) -> bool {
    match value {
        Value::Timestamp(instant) => instant.subsec_nanosecond() % 1_000_000 != 0,
        Value::Record(fields) => fields.iter().flatten().any(has_fraction),
        Value::List(items) => items.iter().any(has_fraction),
        Value::Bool(_) | Value::Int(_) | Value::Text(_) | Value::Json(_) | Value::Variant(_) => false,
    }
}

macro_rules! integers {
    ($($ty:ty)*) => {$(
        impl Decode for $ty {
            fn decode(value: Option<&Value>) -> Self {
                value.and_then(Value::number).and_then(|it| it.try_into().ok()).unwrap_or_else(|| wrong(value, stringify!($ty)))
            }
        }
    )*};
}

integers!(u8 u16 u32 u64 usize i8 i16 i32 i64);

impl Decode for bool {
    fn decode(value: Option<&Value>) -> Self {
        if let Some(Value::Bool(truth)) = value { *truth } else { wrong(value, "a `bool`") }
    }
}

impl Decode for String {
    fn decode(value: Option<&Value>) -> Self {
        if let Some(Value::Text(text)) = value { text.to_string() } else { wrong(value, "a text") }
    }
}

impl<T: Decode> Decode for Option<T> {
    fn decode(value: Option<&Value>) -> Self {
        value.map(|value| T::decode(Some(value)))
    }
}

impl<T: Decode> Decode for Vec<T> {
    fn decode(value: Option<&Value>) -> Self {
        let Some(Value::List(items)) = value else { wrong(value, "a list") };
        items.iter().map(|item| T::decode(Some(item))).collect()
    }
}

impl<T: Decode + Ord> Decode for BTreeSet<T> {
    fn decode(value: Option<&Value>) -> Self {
        Vec::decode(value).into_iter().collect()
    }
}

impl<T: Decode, const N: usize> Decode for [T; N] {
    fn decode(value: Option<&Value>) -> Self {
        std::array::from_fn(|index| T::decode(fields(value)[index].as_ref()))
    }
}

/// Stands in for a value of the author's program.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Owned(Option<Value>);

impl Decode for Owned {
    fn decode(value: Option<&Value>) -> Self {
        Self(value.cloned())
    }
}

/// Stands in for a slice of an input, which can be longer than any memory.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Borrowed<'a> {
    start: usize,
    len: usize,
    input: PhantomData<&'a ()>,
}

#[allow(clippy::len_without_is_empty, reason = "generated code compares the length")]
impl Borrowed<'_> {
    /// As that of a slice.
    pub const fn len(self) -> usize {
        self.len
    }

    /// As that of a slice, for `start..` and `..end`.
    pub fn get(self, range: impl RangeBounds<usize>) -> Option<Self> {
        let start = if let Bound::Included(start) = range.start_bound() { *start } else { 0 };
        let end = if let Bound::Excluded(end) = range.end_bound() { *end } else { self.len };
        if start <= end && end <= self.len {
            Some(Self { start: self.start + start, len: end - start, ..self })
        } else {
            None
        }
    }
}

impl Decode for Borrowed<'_> {
    fn decode(value: Option<&Value>) -> Self {
        let (start, len) = match fields(value) {
            [_content, len] => (0, len),
            [_content, start, len, _after] => (decode(start.as_ref()), len),
            _ => wrong(value, "a slice"),
        };
        Self { start, len: decode(len.as_ref()), input: PhantomData }
    }
}
