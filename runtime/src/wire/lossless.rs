//! A search for the parts of a value that JSON silently turns into `null`, and that would be read back as `None`.

use super::WireError;
use alloc::string::ToString;
use serde_core::ser::{self, Error as _, Serialize, Serializer};
use serde_json::Error;

/// Refuses a value that contains a number which is not finite, or a `Some` of something that is written as `null`.
pub(crate) fn check_lossless<T: Serialize>(value: &T) -> Result<(), WireError> {
    value.serialize(Search).map(drop).map_err(|error| WireError::new(error.to_string()))
}

/// Returns true for a value that is written as `null`.
struct Search;

/// Implements methods that ignore their arguments.
macro_rules! constant {
    ($result:expr => $ty:ty: $($method:ident($($argument:ty),*))*) => {
        $(fn $method(self $(, _: $argument)*) -> Result<$ty, Error> { Ok($result) })*
    };
}

impl Serializer for Search {
    type Ok = bool;
    type Error = Error;
    type SerializeSeq = Self;
    type SerializeTuple = Self;
    type SerializeTupleStruct = Self;
    type SerializeTupleVariant = Self;
    type SerializeMap = Self;
    type SerializeStruct = Self;
    type SerializeStructVariant = Self;

    constant! { true => bool: serialize_none() serialize_unit() serialize_unit_struct(&'static str) }
    constant! { false => bool:
        serialize_bool(bool) serialize_char(char) serialize_str(&str) serialize_bytes(&[u8])
        serialize_i8(i8) serialize_i16(i16) serialize_i32(i32) serialize_i64(i64) serialize_i128(i128)
        serialize_u8(u8) serialize_u16(u16) serialize_u32(u32) serialize_u64(u64) serialize_u128(u128)
        serialize_unit_variant(&'static str, u32, &'static str)
    }
    constant! { Self => Self:
        serialize_seq(Option<usize>) serialize_map(Option<usize>) serialize_tuple(usize)
        serialize_struct(&'static str, usize) serialize_struct_variant(&'static str, u32, &'static str, usize)
        serialize_tuple_struct(&'static str, usize) serialize_tuple_variant(&'static str, u32, &'static str, usize)
    }

    fn serialize_f32(self, number: f32) -> Result<bool, Error> {
        self.serialize_f64(number.into())
    }

    fn serialize_f64(self, number: f64) -> Result<bool, Error> {
        if number.is_finite() { Ok(false) } else { Err(Error::custom(format_args!("JSON cannot hold {number}"))) }
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Result<bool, Error> {
        if value.serialize(self)? { Err(Error::custom("JSON cannot tell this `Some` from `None`")) } else { Ok(false) }
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, _: &'static str, value: &T) -> Result<bool, Error> {
        value.serialize(self)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &'static str,
        _: u32,
        _: &'static str,
        value: &T,
    ) -> Result<bool, Error> {
        value.serialize(self).and(Ok(false))
    }
}

/// Implements a trait for the members of a compound value.
macro_rules! members {
    ($name:ident: $($method:ident($($key:ty)?))*) => {
        impl ser::$name for Search {
            type Ok = bool;
            type Error = Error;

            $(fn $method<T: Serialize + ?Sized>(&mut self, $(_: $key,)? value: &T) -> Result<(), Error> {
                value.serialize(Self).map(drop)
            })*
            constant! { false => bool: end() }
        }
    };
}

members! { SerializeSeq: serialize_element() }
members! { SerializeTuple: serialize_element() }
members! { SerializeTupleStruct: serialize_field() }
members! { SerializeTupleVariant: serialize_field() }
members! { SerializeMap: serialize_key() serialize_value() }
members! { SerializeStruct: serialize_field(&'static str) }
members! { SerializeStructVariant: serialize_field(&'static str) }
