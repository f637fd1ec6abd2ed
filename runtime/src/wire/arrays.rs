//! Arrays are lists on the wire. serde writes them as tuples, and only up to 32 elements, so generated code names the
//! [`Encoding`] of each value that contains one.

use super::shape::Shape;
use super::{Decode, Doc, NotCanonical, Reader, WireError};
use alloc::format;
use alloc::vec::Vec;
use core::marker::PhantomData;
use serde_core::{Serialize, Serializer};

impl<T: Decode, const N: usize> Decode for [T; N] {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        let wrong_length = |items: Vec<T>| WireError::new(format!("expected {N} elements, found {}", items.len()));
        Vec::decode(doc)?.try_into().map_err(wrong_length)
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, NotCanonical> {
        from.list()?.try_into().map_err(|_| NotCanonical)
    }

    fn shape() -> Shape {
        Shape::List(T::shape)
    }
}

/// A way to write a `T`.
pub trait Encoding<T> {
    /// Writes a value.
    ///
    /// # Errors
    /// Those of the serializer.
    fn serialize<S: Serializer>(value: &T, serializer: S) -> Result<S::Ok, S::Error>;
}

/// The encoding that a type has itself.
#[derive(Debug)]
pub struct AsItself;

impl<T: Serialize> Encoding<T> for AsItself {
    #[inline]
    fn serialize<S: Serializer>(value: &T, serializer: S) -> Result<S::Ok, S::Error> {
        value.serialize(serializer)
    }
}

/// A list of elements with the encoding `E`.
#[derive(Debug)]
pub struct AsList<E>(PhantomData<E>);

impl<T, E: Encoding<T>, const N: usize> Encoding<[T; N]> for AsList<E> {
    fn serialize<S: Serializer>(value: &[T; N], serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(value.iter().map(encoded::<E, T>))
    }
}

impl<T, E: Encoding<T>> Encoding<Vec<T>> for AsList<E> {
    fn serialize<S: Serializer>(value: &Vec<T>, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(value.iter().map(encoded::<E, T>))
    }
}

/// Returns a value that is written with the encoding `E`.
#[inline]
pub fn encoded<E: Encoding<T>, T>(value: &T) -> impl Serialize {
    Encoded::<E, T>(value, PhantomData)
}

struct Encoded<'a, E, T>(&'a T, PhantomData<E>);

impl<E: Encoding<T>, T> Serialize for Encoded<'_, E, T> {
    #[inline]
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        E::serialize(self.0, serializer)
    }
}
