//! The forms of generated types on the wire: records, enums with data, and enums without.
//!
//! Generated code describes each form once. Two decoders read it: the general one from a [`Doc`], and the [`Reader`]
//! from canonical text.

use super::fields::{list_names, unknown_name};
use super::shape::{Shape, Shapes};
use super::{Decode, Doc, Fields, NotCanonical, Reader, WireError};
use alloc::format;
use alloc::vec::Vec;

/// A source of a record's fields, which are read in declared order.
pub trait FieldSource {
    /// The error of the decoder.
    type Error: From<WireError>;

    /// Reads a required field.
    ///
    /// # Errors
    /// If the field is missing, or its value does not have the form of a `T`.
    fn required<T: Decode>(&mut self, name: &'static str) -> Result<T, Self::Error>;

    /// Reads an optional field.
    ///
    /// # Errors
    /// If the value does not have the form of a `T`. An absent field must be left out; `null` is an error.
    fn optional<T: Decode>(&mut self, name: &'static str) -> Result<Option<T>, Self::Error>;
}

/// A struct whose form is a map with known keys.
pub trait Record: Sized {
    /// The keys, in declared order.
    const KEYS: &'static [&'static str];
    /// The shape of each key's value.
    const SHAPES: Shapes = &[];

    /// Decodes the struct from its fields, and tests no declared rule.
    ///
    /// # Errors
    /// The error of the first wrong field.
    fn from_fields_unchecked<S: FieldSource>(fields: &mut S) -> Result<Self, S::Error>;

    /// Tests the declared rules about this value alone. Only rows have such rules.
    ///
    /// # Errors
    /// If one is broken.
    #[inline]
    fn ensure_rules(&self) -> Result<(), WireError> {
        Ok(())
    }
}

impl<T: Record> Decode for T {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        let record = Self::decode_unchecked(doc)?;
        record.ensure_rules()?;
        Ok(record)
    }

    fn decode_unchecked(doc: Doc) -> Result<Self, WireError> {
        T::from_fields_unchecked(&mut Fields::read(doc, T::KEYS)?)
    }

    #[inline]
    fn read(from: &mut Reader<'_>) -> Result<Self, NotCanonical> {
        from.record()
    }

    fn shape() -> Shape {
        Shape::Record(T::KEYS, T::SHAPES)
    }
}

/// The data of an enum's variant.
pub trait VariantData {
    /// The error of the decoder.
    type Error;

    /// Decodes the data.
    ///
    /// # Errors
    /// If the data does not have the form of a `T`.
    fn decode<T: Decode>(self) -> Result<T, Self::Error>;
}

impl VariantData for Doc {
    type Error = WireError;

    fn decode<T: Decode>(self) -> Result<T, WireError> {
        T::decode(self)
    }
}

impl VariantData for &mut Reader<'_> {
    type Error = NotCanonical;

    fn decode<T: Decode>(self) -> Result<T, NotCanonical> {
        T::read(self)
    }
}

/// An enum whose form is a map with one key: the variant's name, with its data as the value.
pub trait TaggedEnum: Sized {
    /// The names of the variants, in declared order.
    const NAMES: &'static [&'static str];

    /// Decodes the variant with this index.
    ///
    /// # Errors
    /// If the data does not have the form that the variant needs.
    fn from_variant<D: VariantData>(index: usize, data: D) -> Result<Self, D::Error>;
}

/// Decodes an enum with data.
///
/// # Errors
/// If the document is not a map with the name of one variant, or if the data is wrong.
pub fn decode_tagged_enum<T: TaggedEnum>(doc: Doc) -> Result<T, WireError> {
    let Doc::Map(entries) = doc else { return Err(WireError::expected("a map with one key", &doc)) };
    let count = entries.len();
    let mut entries = entries.into_iter();
    let (Some((key, data)), None) = (entries.next(), entries.next()) else {
        return Err(WireError::new(format!("expected a map with one key, found one with {count}")));
    };
    let Some(index) = T::NAMES.iter().position(|name| *name == key) else {
        return Err(WireError::new(unknown_name("name", &key, T::NAMES)));
    };
    T::from_variant(index, data).map_err(|error| error.under(&key))
}

/// The data of a variant that has none. Such a variant is written as its name alone.
#[derive(Debug)]
pub enum NoData {}

impl Decode for NoData {
    fn decode(_: Doc) -> Result<Self, WireError> {
        Err(WireError::new("this variant has no data: write its name alone"))
    }

    fn shape() -> Shape {
        Shape::NoData
    }
}

/// Decodes a declared enum. `without_data` gives the variant with an index, if it has no data.
///
/// # Errors
/// If the document is neither the name of such a variant, nor a map from the name of another to its data.
pub fn decode_declared_enum<T: TaggedEnum>(doc: Doc, without_data: fn(usize) -> Option<T>) -> Result<T, WireError> {
    let Doc::Text(name) = doc else { return decode_tagged_enum(doc) };
    let Some(index) = T::NAMES.iter().position(|known| *known == name) else {
        return Err(WireError::new(unknown_name("name", &name, T::NAMES)));
    };
    without_data(index).ok_or_else(|| WireError::new(format!("`{name}` lacks its data")))
}

/// Reads an enum with data from canonical text.
///
/// # Errors
/// If the text is not canonical.
#[inline]
pub fn read_tagged_enum<T: TaggedEnum>(from: &mut Reader<'_>) -> Result<T, NotCanonical> {
    let index = from.begin_variant(T::NAMES)?;
    let value = T::from_variant(index, &mut *from)?;
    from.end_variant()?;
    Ok(value)
}

/// Decodes an enum without data.
///
/// # Errors
/// If the document is not the name of a variant.
pub fn decode_unit_enum<T: Copy>(doc: Doc, variants: &[(&'static str, T)]) -> Result<T, WireError> {
    let names = || variants.iter().map(|(name, _)| *name).collect::<Vec<_>>();
    match doc {
        Doc::Text(text) => match variants.iter().find(|(name, _)| *name == text) {
            Some((_, value)) => Ok(*value),
            None => Err(WireError::new(unknown_name("name", &text, &names()))),
        },
        other => Err(WireError::expected(&format!("one of {}", list_names(&names())), &other)),
    }
}

/// Reads an enum without data from canonical text.
///
/// # Errors
/// If the text is not canonical.
#[inline]
pub fn read_unit_enum<T: Copy>(from: &mut Reader<'_>, variants: &[(&'static str, T)]) -> Result<T, NotCanonical> {
    let index = from.name(variants.iter().map(|(name, _)| *name))?;
    Ok(variants[index].1)
}
