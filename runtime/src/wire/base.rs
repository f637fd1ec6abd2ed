//! Decoding of Booleans, integers, strings, lists and sets.

use super::{Decode, Doc, NotCanonical, Reader, Shape, WireError};
use alloc::borrow::ToOwned;
use alloc::collections::BTreeSet;
use alloc::string::String;
use alloc::vec::Vec;

impl Decode for bool {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        match doc {
            Doc::Bool(value) => Ok(value),
            other => Err(WireError::expected("`true` or `false`", &other)),
        }
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, NotCanonical> {
        from.bool()
    }

    fn shape() -> Shape {
        Shape::Bool
    }
}

impl Decode for i64 {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        match doc {
            Doc::Int(value) => Ok(value),
            other => Err(WireError::expected("an integer", &other)),
        }
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, NotCanonical> {
        from.int()
    }

    fn shape() -> Shape {
        Shape::I64
    }
}

impl Decode for String {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        match doc {
            Doc::Text(value) => Ok(value),
            other => Err(WireError::expected("a text", &other)),
        }
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, NotCanonical> {
        from.text().map(ToOwned::to_owned)
    }

    fn shape() -> Shape {
        Shape::Text
    }
}

impl<T: Decode> Decode for Vec<T> {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        match doc {
            Doc::List(items) => items
                .into_iter()
                .enumerate()
                .map(|(index, item)| T::decode(item).map_err(|error| error.at_index(index)))
                .collect(),
            other => Err(WireError::expected("a list", &other)),
        }
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, NotCanonical> {
        from.list()
    }

    fn shape() -> Shape {
        Shape::List(T::shape)
    }
}

/// A set is a list in any order, without equal elements.
impl<T: Decode + Ord> Decode for BTreeSet<T> {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        distinct(Vec::decode(doc)?)
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, NotCanonical> {
        Ok(distinct(from.list()?)?)
    }

    fn shape() -> Shape {
        Shape::List(T::shape)
    }
}

fn distinct<T: Ord>(items: Vec<T>) -> Result<BTreeSet<T>, WireError> {
    let count = items.len();
    let set = BTreeSet::from_iter(items);
    if set.len() == count { Ok(set) } else { Err(WireError::new("an element stands twice in this set")) }
}
