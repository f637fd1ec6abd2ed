//! A look at a value that is written as a text or as `null`, without writing it.

use super::unsupported::{Unsupported, unsupported};
use serde_core::ser::{Impossible, Serialize, Serializer};

/// Calls `look` with the text of a value, or with `None` for `null`. Returns `None` for any other value.
pub(crate) fn probe<T: Serialize, R>(value: &T, look: impl FnOnce(Option<&str>) -> R) -> Option<R> {
    value.serialize(Probe(look)).ok()
}

struct Probe<F>(F);

impl<R, F: FnOnce(Option<&str>) -> R> Serializer for Probe<F> {
    type Ok = R;
    type Error = Unsupported;
    type SerializeSeq = Impossible<R, Unsupported>;
    type SerializeStruct = Impossible<R, Unsupported>;
    type SerializeTuple = Impossible<R, Unsupported>;
    type SerializeTupleStruct = Impossible<R, Unsupported>;
    type SerializeTupleVariant = Impossible<R, Unsupported>;
    type SerializeMap = Impossible<R, Unsupported>;
    type SerializeStructVariant = Impossible<R, Unsupported>;

    fn serialize_str(self, text: &str) -> Result<R, Unsupported> {
        Ok(self.0(Some(text)))
    }

    fn serialize_unit(self) -> Result<R, Unsupported> {
        Ok(self.0(None))
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Result<R, Unsupported> {
        value.serialize(self)
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, _: &'static str, value: &T) -> Result<R, Unsupported> {
        value.serialize(self)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &'static str,
        _: u32,
        _: &'static str,
        _: &T,
    ) -> Result<R, Unsupported> {
        Err(Unsupported)
    }

    unsupported! {
        serialize_bool(bool) -> R;
        serialize_i64(i64) -> R;
        serialize_i8(i8) -> R;
        serialize_i16(i16) -> R;
        serialize_i32(i32) -> R;
        serialize_u8(u8) -> R;
        serialize_u16(u16) -> R;
        serialize_u32(u32) -> R;
        serialize_u64(u64) -> R;
        serialize_f32(f32) -> R;
        serialize_f64(f64) -> R;
        serialize_char(char) -> R;
        serialize_bytes(&[u8]) -> R;
        serialize_none() -> R;
        serialize_unit_struct(&'static str) -> R;
        serialize_unit_variant(&'static str, u32, &'static str) -> R;
        serialize_seq(Option<usize>) -> Self::SerializeSeq;
        serialize_struct(&'static str, usize) -> Self::SerializeStruct;
        serialize_tuple(usize) -> Self::SerializeTuple;
        serialize_tuple_struct(&'static str, usize) -> Self::SerializeTupleStruct;
        serialize_tuple_variant(&'static str, u32, &'static str, usize) -> Self::SerializeTupleVariant;
        serialize_map(Option<usize>) -> Self::SerializeMap;
        serialize_struct_variant(&'static str, u32, &'static str, usize) -> Self::SerializeStructVariant;
    }
}
