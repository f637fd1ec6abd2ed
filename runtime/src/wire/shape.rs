//! Reading from any serde format.
//!
//! bincode and postcard do not say what comes next, and map keys and query strings write numbers as text. So the reader
//! gives the format a hint from the [`Shape`] of the expected type. The result is a [`Doc`], which is then decoded as
//! strictly as JSON.

use super::canonical_reader::MAX_DEPTH;
use super::doc::DocVisitor;
use super::fields::unknown_name;
use super::{Decode, Doc, WireError};
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};
use core::fmt;
use serde_core::de::{
    Deserialize, DeserializeSeed, Deserializer, EnumAccess, Error, MapAccess, SeqAccess, VariantAccess, Visitor,
};

/// The shapes of fields or variants. They are functions, because a record can contain itself in a list.
pub type Shapes = &'static [fn() -> Shape];

/// The serde type that a value is written as.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Shape {
    /// Whatever the format says: the shape of a hand-written decoder.
    Unknown,
    /// Any JSON value. A binary format has its text, as bytes.
    Json,
    /// `bool`
    Bool,
    /// `u8`
    U8,
    /// `u16`
    U16,
    /// `u32`
    U32,
    /// `u64` and `usize`
    U64,
    /// `i8`
    I8,
    /// `i16`
    I16,
    /// `i32`
    I32,
    /// `i64`
    I64,
    /// A string.
    Text,
    /// A sequence.
    List(fn() -> Shape),
    /// A map with these keys.
    Record(&'static [&'static str], Shapes),
    /// The data of a unit variant.
    NoData,
    /// An enum with these variants.
    Variant(&'static [&'static str], Shapes),
}

/// Implements serde's `Deserialize` with [`Decode`], so that it is equally strict.
///
/// # Errors
/// Those of the deserializer and of [`Decode::decode`].
pub fn deserialize<'de, T: Decode, D: Deserializer<'de>>(deserializer: D) -> Result<T, D::Error> {
    T::decode(read(T::shape(), deserializer)?).map_err(Error::custom)
}

/// Reads a document of a shape.
fn read<'de, D: Deserializer<'de>>(shape: Shape, deserializer: D) -> Result<Doc, D::Error> {
    Expected { shape, outer: None, depth: 0, is_self_describing: false }.deserialize(deserializer)
}

/// The next value of a document.
#[derive(Clone, Copy)]
struct Expected<'a> {
    shape: Shape,
    /// The value that contains this one, and the step from there.
    outer: Option<(&'a Expected<'a>, Step<'a>)>,
    depth: u8,
    /// True once the format has shown that it says what comes next.
    is_self_describing: bool,
}

#[derive(Clone, Copy)]
enum Step<'a> {
    Key(&'a str),
    Index(usize),
}

impl Expected<'_> {
    fn inner<'a>(&'a self, shape: Shape, step: Step<'a>) -> Expected<'a> {
        Expected { shape, outer: Some((self, step)), depth: self.depth + 1, ..*self }
    }

    /// The value under a key of this map.
    fn member<'a>(&'a self, key: &'a str) -> Expected<'a> {
        let shape = match self.shape {
            Shape::Record(names, shapes) | Shape::Variant(names, shapes) => {
                names.iter().zip(shapes).find(|(name, _)| **name == key).map(|(_, shape)| shape())
            }
            _ => None,
        };
        self.inner(shape.unwrap_or(Shape::Unknown), Step::Key(key))
    }

    /// Adds the path of this value to an error.
    fn locate(&self, error: WireError) -> WireError {
        match self.outer {
            None => error,
            Some((outer, Step::Key(key))) => outer.locate(error.under(key)),
            Some((outer, Step::Index(index))) => outer.locate(error.at_index(index)),
        }
    }
}

impl<'de> DeserializeSeed<'de> for Expected<'_> {
    type Value = Doc;

    fn deserialize<D: Deserializer<'de>>(mut self, deserializer: D) -> Result<Doc, D::Error> {
        // bincode and postcard have no limit of their own, and would overflow the stack.
        if self.depth > MAX_DEPTH {
            return Err(Error::custom(format!("the value is nested more than {MAX_DEPTH} levels deep")));
        }

        self.is_self_describing |= deserializer.is_human_readable();
        match self.shape {
            Shape::Bool => deserializer.deserialize_bool(self),
            Shape::U8 => deserializer.deserialize_u8(self),
            Shape::U16 => deserializer.deserialize_u16(self),
            Shape::U64 => deserializer.deserialize_u64(self),
            Shape::U32 => deserializer.deserialize_u32(self),
            Shape::I8 => deserializer.deserialize_i8(self),
            Shape::I16 => deserializer.deserialize_i16(self),
            Shape::I32 => deserializer.deserialize_i32(self),
            Shape::I64 => deserializer.deserialize_i64(self),
            Shape::Unknown | Shape::NoData => Doc::deserialize(deserializer),
            _ if self.is_self_describing => deserializer.deserialize_any(self),
            Shape::Json => deserializer.deserialize_byte_buf(self),
            Shape::Text => deserializer.deserialize_string(self),
            Shape::List(_) => deserializer.deserialize_seq(self),
            Shape::Record(..) => deserializer.deserialize_struct("Record", &["fields"], BinaryRecord(self)),
            Shape::Variant(names, _) => deserializer.deserialize_enum("Variant", names, self),
        }
    }
}

/// Implements methods of a visitor by those of [`DocVisitor`].
macro_rules! scalars {
    ($($method:ident($($value:ident: $ty:ty)?);)*) => {$(
        fn $method<E: Error>(self $(, $value: $ty)?) -> Result<Doc, E> {
            DocVisitor.$method($($value)?)
        }
    )*};
}

impl<'de> Visitor<'de> for Expected<'_> {
    type Value = Doc;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let kind = match self.shape {
            Shape::Unknown | Shape::Json | Shape::NoData => "a JSON value",
            Shape::Bool => "`true` or `false`",
            Shape::U8 | Shape::U16 | Shape::U32 | Shape::U64 | Shape::I8 | Shape::I16 | Shape::I32 | Shape::I64 => {
                "an integer"
            }
            Shape::Text => "a text",
            Shape::List(_) => "a list",
            Shape::Record(..) | Shape::Variant(..) => "a map",
        };
        let path = self.locate(WireError::new("")).path;
        if path.is_empty() { f.write_str(kind) } else { write!(f, "{kind} at `{path}`") }
    }

    scalars! {
        visit_unit();
        visit_none();
        visit_bool(value: bool);
        visit_i64(value: i64);
        visit_u64(value: u64);
        visit_f64(value: f64);
        visit_str(value: &str);
        visit_string(value: String);
    }

    fn visit_bytes<E: Error>(self, bytes: &[u8]) -> Result<Doc, E> {
        match self.shape {
            #[cfg(feature = "json")]
            Shape::Json => serde_json::from_slice(bytes).map_err(E::custom),
            _ => DocVisitor.visit_bytes(bytes),
        }
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut access: A) -> Result<Doc, A::Error> {
        let Shape::List(item) = self.shape else { return DocVisitor.visit_seq(access) };

        let mut items = Vec::new();
        while let Some(item) = access.next_element_seed(self.inner(item(), Step::Index(items.len())))? {
            items.push(item);
        }
        Ok(Doc::List(items))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut access: A) -> Result<Doc, A::Error> {
        let mut entries = Vec::new();
        while let Some(key) = access.next_key::<String>()? {
            // Without a shape, such a format cannot even skip the value.
            if let Shape::Record(keys, _) = self.shape
                && !self.is_self_describing
                && !keys.contains(&key.as_str())
            {
                return Err(Error::custom(self.member(&key).locate(WireError::new(unknown_name("key", &key, keys)))));
            }

            let value = access.next_value_seed(self.member(&key))?;
            entries.push((key, value));
        }
        Ok(Doc::Map(entries))
    }

    fn visit_enum<A: EnumAccess<'de>>(self, access: A) -> Result<Doc, A::Error> {
        let Shape::Variant(names, _) = self.shape else { return DocVisitor.visit_enum(access) };

        let (name, variant) = access.variant_seed(VariantName(names))?;
        if matches!(self.member(&name).shape, Shape::NoData) {
            return variant.unit_variant().map(|()| Doc::Text(name));
        }
        let data = variant.newtype_variant_seed(self.member(&name))?;
        Ok(Doc::Map(vec![(name, data)]))
    }
}

/// A record in a binary format, where it is a map.
///
/// It is asked for as a struct with one field, which tells the formats apart: CBOR shows the map that it finds, and
/// bincode offers a sequence of one element. Only the former can have JSON fields that are not bytes, which earlier
/// releases wrote.
struct BinaryRecord<'a>(Expected<'a>);

impl<'de> Visitor<'de> for BinaryRecord<'_> {
    type Value = Doc;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.expecting(f)
    }

    fn visit_map<A: MapAccess<'de>>(self, access: A) -> Result<Doc, A::Error> {
        Expected { is_self_describing: true, ..self.0 }.visit_map(access)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut access: A) -> Result<Doc, A::Error> {
        access.next_element_seed(self)?.ok_or_else(|| Error::custom("expected a map, found a list"))
    }
}

impl<'de> DeserializeSeed<'de> for BinaryRecord<'_> {
    type Value = Doc;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Doc, D::Error> {
        deserializer.deserialize_map(self.0)
    }
}

/// The name of one of these variants. A format has the name itself, or its index.
struct VariantName(&'static [&'static str]);

impl<'de> DeserializeSeed<'de> for VariantName {
    type Value = String;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<String, D::Error> {
        match deserializer.deserialize_identifier(DocVisitor)? {
            Doc::Text(name) => Ok(name),
            Doc::Int(index) => match usize::try_from(index).ok().and_then(|index| self.0.get(index)) {
                Some(name) => Ok(String::from(*name)),
                None => Err(Error::custom(format!("no variant has the index {index}"))),
            },
            other => Err(Error::custom(WireError::expected("the name of a variant", &other))),
        }
    }
}
