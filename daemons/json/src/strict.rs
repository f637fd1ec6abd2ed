//! The deserializer, which accepts one form of JSON for each type of serde.

use crate::mistake::Mistake;
use selvedge::__private::Doc;
use selvedge::wire::WireError;
use serde::de::value::{MapAccessDeserializer, MapDeserializer, SeqDeserializer};
use serde::de::{Deserializer, Error, IntoDeserializer, MapAccess, Visitor};

/// A value that is read strictly.
pub(crate) struct Strict(pub(crate) Doc);

impl Strict {
    fn expected(&self, kind: &str) -> Mistake {
        Mistake(WireError::expected(kind, &self.0))
    }

    fn integer<T: TryFrom<i64>>(self) -> Result<T, Mistake> {
        let Doc::Int(number) = self.0 else { return Err(self.expected("an integer")) };
        let bits = 8 * size_of::<T>();
        T::try_from(number).map_err(|_| Mistake::custom(format_args!("{number} does not fit its {bits} bits")))
    }
}

fn map<'de>(entries: Vec<(String, Doc)>) -> impl MapAccess<'de, Error = Mistake> {
    MapDeserializer::new(entries.into_iter().map(|(key, value)| (key, Strict(value))))
}

impl IntoDeserializer<'_, Mistake> for Strict {
    type Deserializer = Self;

    fn into_deserializer(self) -> Self {
        self
    }
}

/// Implements methods that accept one kind of value.
macro_rules! kinds {
    ($($method:ident: $pattern:pat, $kind:literal;)*) => {$(
        fn $method<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
            if matches!(self.0, $pattern) { self.deserialize_any(visitor) } else { Err(self.expected($kind)) }
        }
    )*};
}

/// Implements methods that accept the integers of one type.
macro_rules! integers {
    ($($method:ident: $visit:ident;)*) => {$(
        fn $method<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
            visitor.$visit(self.integer()?)
        }
    )*};
}

impl<'de> Deserializer<'de> for Strict {
    type Error = Mistake;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        match self.0 {
            Doc::Null => visitor.visit_unit(),
            Doc::Bool(flag) => visitor.visit_bool(flag),
            Doc::Int(number) => visitor.visit_i64(number),
            Doc::Unsigned(number) => visitor.visit_u64(number),
            Doc::Float(number) => visitor.visit_f64(number),
            Doc::Text(text) => visitor.visit_string(text),
            Doc::List(items) => SeqDeserializer::new(items.into_iter().map(Self)).deserialize_any(visitor),
            Doc::Map(entries) => visitor.visit_map(map(entries)),
        }
    }

    kinds! {
        deserialize_bool: Doc::Bool(_), "a Boolean";
        deserialize_str: Doc::Text(_), "a text";
        deserialize_string: Doc::Text(_), "a text";
        deserialize_seq: Doc::List(_), "a list";
        deserialize_map: Doc::Map(_), "a map";
    }

    integers! {
        deserialize_u16: visit_u16;
        deserialize_u32: visit_u32;
        deserialize_i32: visit_i32;
        deserialize_i64: visit_i64;
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        if self.0 == Doc::Null {
            return Err(Mistake::custom("expected a value, found null: leave an absent field out"));
        }
        visitor.visit_some(self)
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(self, _: &str, visitor: V) -> Result<V::Value, Mistake> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_struct<V: Visitor<'de>>(self, _: &str, _: &[&str], visitor: V) -> Result<V::Value, Mistake> {
        self.deserialize_map(visitor)
    }

    fn deserialize_enum<V: Visitor<'de>>(self, _: &str, _: &[&str], visitor: V) -> Result<V::Value, Mistake> {
        match self.0 {
            Doc::Text(name) => visitor.visit_enum(name.into_deserializer()),
            Doc::Map(entries) if entries.len() == 1 => visitor.visit_enum(MapAccessDeserializer::new(map(entries))),
            _ => Err(self.expected("a name, or a map with one key")),
        }
    }

    serde::forward_to_deserialize_any! {
        i8 i16 i128 u8 u64 u128 f32 f64 char bytes byte_buf unit unit_struct tuple tuple_struct identifier ignored_any
    }
}
