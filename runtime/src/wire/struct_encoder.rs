//! Encoding of generated types with any serde serializer.

use super::Record;
use super::probe::probe;
use serde_core::ser::{Error, Serialize, SerializeMap, SerializeStruct, Serializer};

/// Encodes a struct field by field, and leaves absent fields out.
pub struct StructEncoder<S: Serializer>(Form<S>);

/// A binary format gets a map, because it may write a struct without keys. Nobody could then tell which fields are absent.
enum Form<S: Serializer> {
    Struct(S::SerializeStruct),
    Map(S::SerializeMap),
}

impl<S: Serializer> StructEncoder<S> {
    /// Begins a struct with this name that has all fields of the record.
    ///
    /// # Errors
    /// Those of the serializer.
    #[inline]
    pub fn new<T: Record>(serializer: S, name: &'static str) -> Result<Self, S::Error> {
        Self::with_length(serializer, name, T::KEYS.len())
    }

    /// Begins a struct with this name and this number of present fields.
    ///
    /// # Errors
    /// Those of the serializer.
    #[inline]
    pub fn with_length(serializer: S, name: &'static str, length: usize) -> Result<Self, S::Error> {
        Ok(Self(if serializer.is_human_readable() {
            Form::Struct(serializer.serialize_struct(name, length)?)
        } else {
            Form::Map(serializer.serialize_map(Some(length))?)
        }))
    }

    /// Encodes a required field.
    ///
    /// # Errors
    /// Those of the serializer.
    #[inline]
    pub fn required<T: Serialize + ?Sized>(&mut self, key: &'static str, value: &T) -> Result<(), S::Error> {
        match &mut self.0 {
            Form::Struct(fields) => fields.serialize_field(key, value),
            Form::Map(entries) => entries.serialize_entry(key, value),
        }
    }

    /// Encodes an optional field if it is present.
    ///
    /// # Errors
    /// Those of the serializer.
    #[inline]
    pub fn optional<T: Serialize>(&mut self, key: &'static str, value: &Option<T>) -> Result<(), S::Error> {
        match (value, &mut self.0) {
            (Some(value), Form::Map(_)) if probe(value, |text| text.is_none()) == Some(true) => {
                Err(Error::custom(format_args!("the optional field `{key}` is `null`: leave an absent field out")))
            }
            (Some(value), _) => self.required(key, value),
            (None, Form::Struct(fields)) => fields.skip_field(key),
            (None, Form::Map(_)) => Ok(()),
        }
    }

    /// Ends the struct.
    ///
    /// # Errors
    /// Those of the serializer.
    #[inline]
    pub fn end(self) -> Result<S::Ok, S::Error> {
        match self.0 {
            Form::Struct(fields) => fields.end(),
            Form::Map(entries) => entries.end(),
        }
    }
}

/// Encodes the variant of an enum as a map from its name to its data.
///
/// # Errors
/// Those of the serializer.
#[inline]
pub fn encode_variant<S: Serializer, T: Serialize>(
    serializer: S,
    enum_name: &'static str,
    index: u32,
    name: &'static str,
    data: &T,
) -> Result<S::Ok, S::Error> {
    serializer.serialize_newtype_variant(enum_name, index, name, data)
}
