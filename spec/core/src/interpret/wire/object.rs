//! Decodes objects: each key once, no unknown key, and no missing key that is required.

use super::super::Value;
use super::column::ObjectShape;
use super::decode::{DecodeContext, ValueSeed};
use crate::ir::{Command, Entity, Field, Payload};
use serde::de::{DeserializeSeed, Deserializer, Error, MapAccess, Visitor};
use std::fmt;

/// The error for a key that occurs twice.
pub(super) const TWICE: &str = "this key occurs twice";

/// Decodes an object with these fields. An absent field gives `None`.
#[derive(Clone, Copy)]
pub(super) struct ObjectSeed<'a> {
    pub(super) reader: DecodeContext<'a>,
    pub(super) columns: ObjectShape<'a>,
}

impl<'de> DeserializeSeed<'de> for ObjectSeed<'_> {
    type Value = Vec<Option<Value>>;

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<Self::Value, D::Error> {
        from.deserialize_map(self).map_err(|_| self.reader.wrong("an object is expected"))
    }
}

impl<'de> Visitor<'de> for ObjectSeed<'_> {
    type Value = Vec<Option<Value>>;

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
        let mut values = vec![None; self.columns.len()];
        let find = |name: &str| self.columns.find(name);
        while let Some(index) = map.next_key_seed(KeySeed { reader: self.reader, find, unknown: "unknown key" })? {
            let column = self.columns.get(index);
            let path = self.reader.key(column.wire);
            let reader = self.reader.under(&path);
            let typed = ValueSeed { reader, wire_type: column.wire_type(reader.system), optional: column.optional };
            if values[index].replace(map.next_value_seed(typed)?).is_some() {
                return Err(reader.wrong(TWICE));
            }
        }
        match self.columns.iter().zip(&values).find(|(column, value)| value.is_none() && !column.optional) {
            None => Ok(values),
            Some((column, _)) => Err(self.reader.under(&self.reader.key(column.wire)).wrong("missing key")),
        }
    }
}

/// Decodes a key and finds it.
pub(super) struct KeySeed<'a, F> {
    pub(super) reader: DecodeContext<'a>,
    pub(super) find: F,
    /// The error for a key that is not found.
    pub(super) unknown: &'static str,
}

impl<'de, T, F: Fn(&str) -> Option<T>> DeserializeSeed<'de> for KeySeed<'_, F> {
    type Value = T;

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<T, D::Error> {
        from.deserialize_str(self)
    }
}

impl<T, F: Fn(&str) -> Option<T>> Visitor<'_> for KeySeed<'_, F> {
    type Value = T;

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("a key")
    }

    fn visit_str<E: Error>(self, key: &str) -> Result<T, E> {
        (self.find)(key).ok_or_else(|| self.reader.under(&self.reader.key(key)).wrong(self.unknown))
    }
}

/// The items that the single key of an object can name.
#[derive(Clone, Copy)]
pub(super) enum NamedItems<'a> {
    Commands(&'a [Command]),
    Payloads(&'a [Payload]),
    /// The value is the key of a row, not an object.
    Entities(&'a [Entity]),
}

impl<'a> NamedItems<'a> {
    fn find(self, name: &str) -> Option<usize> {
        match self {
            Self::Commands(commands) => commands.iter().position(|command| command.name.text == name),
            Self::Payloads(payloads) => payloads.iter().position(|payload| payload.name.text == name),
            Self::Entities(entities) => entities.iter().position(|entity| entity.name.text == name),
        }
    }

    fn fields(self, index: usize) -> (&'a str, &'a [Field]) {
        match self {
            Self::Commands(commands) => (&commands[index].name.text, &commands[index].inputs),
            Self::Payloads(payloads) => (&payloads[index].name.text, &payloads[index].fields),
            Self::Entities(entities) => (&entities[index].name.text, std::slice::from_ref(&entities[index].key)),
        }
    }

    fn unknown(self) -> &'static str {
        match self {
            Self::Commands(_) => "no such command",
            Self::Payloads(_) => "no such name",
            Self::Entities(_) => "no such entity",
        }
    }
}

/// Decodes an object with a single key, which determines the type of its value.
#[derive(Clone, Copy)]
pub(super) struct SingleKeySeed<'a> {
    pub(super) reader: DecodeContext<'a>,
    pub(super) named: NamedItems<'a>,
}

pub(super) const ONE_KEY: &str = "an object with exactly one key is expected";

impl<'de> DeserializeSeed<'de> for SingleKeySeed<'_> {
    type Value = (usize, Vec<Option<Value>>);

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<Self::Value, D::Error> {
        from.deserialize_map(self).map_err(|_| self.reader.wrong(ONE_KEY))
    }
}

impl<'de> Visitor<'de> for SingleKeySeed<'_> {
    type Value = (usize, Vec<Option<Value>>);

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("an object with one key")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
        let Self { reader, named } = self;
        let key = KeySeed { reader, find: |name: &str| named.find(name), unknown: named.unknown() };
        let Some(index) = map.next_key_seed(key)? else { return Err(reader.wrong(ONE_KEY)) };
        let (name, fields) = named.fields(index);
        let path = reader.key(name);
        let values = match named {
            NamedItems::Entities(_) => {
                vec![Some(map.next_value_seed(ValueSeed::new(reader.under(&path), &fields[0].ty))?)]
            }
            _ => {
                map.next_value_seed(ObjectSeed { reader: reader.under(&path), columns: ObjectShape::Fields(fields) })?
            }
        };
        let other = KeySeed { reader, find: |_: &str| Some(()), unknown: ONE_KEY };
        if map.next_key_seed(other)?.is_some() { Err(reader.wrong(ONE_KEY)) } else { Ok((index, values)) }
    }
}
