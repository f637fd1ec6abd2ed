//! Enums with data: `"Length"`, `{"Crc": 5}` or `{"Span": {"start": 1, "end": 2}}`.

use super::column::{ObjectShape, encode_object};
use super::decode::{DecodeContext, ValueSeed};
use super::encode::encode_value;
use super::object::{KeySeed, ONE_KEY, ObjectSeed};
use crate::interpret::Value;
use crate::ir::{System, Type, Variant};
use serde::de::{Error, MapAccess};
use serde_json::Value as Json;

const UNKNOWN: &str = "no such variant";

/// Encodes the record of an enum with these variants.
pub(super) fn encode_variant(system: &System, variants: &[Variant], values: &[Option<Value>]) -> Json {
    let Some(Value::Variant(index)) = &values[0] else { panic!("the first field tells the variant") };
    let variant = &variants[*index];
    let data = match (variant.only_field(), &values[variant.indices.clone()]) {
        (_, []) => return variant.name.text.clone().into(),
        (Some(field), [Some(value)]) => encode_value(system, &field.ty, value),
        (_, values) => encode_object(system, ObjectShape::Fields(&variant.fields), values),
    };
    Json::Object([(variant.name.text.clone(), data)].into_iter().collect())
}

/// Decodes a value of an enum with data.
pub(super) struct VariantSeed<'a> {
    pub(super) reader: DecodeContext<'a>,
    pub(super) ty: &'a Type,
}

impl VariantSeed<'_> {
    fn find(&self, name: &str) -> Option<(usize, Variant)> {
        self.reader.system.variants(self.ty)?.into_iter().enumerate().find(|(_, variant)| variant.name.text == name)
    }

    pub(super) fn without_data<E: Error>(self, name: &str) -> Result<Value, E> {
        let (index, variant) = self.find(name).ok_or_else(|| self.reader.wrong(UNKNOWN))?;
        if !variant.fields.is_empty() {
            return Err(self.reader.wrong(format!("`{name}` lacks its data")));
        }
        Ok(Value::of_variant(self.reader.system, self.ty, index, variant.indices, Vec::new()))
    }

    pub(super) fn with_data<'de, A: MapAccess<'de>>(self, mut map: A) -> Result<Value, A::Error> {
        let key = KeySeed { reader: self.reader, find: |name: &str| self.find(name), unknown: UNKNOWN };
        let Some((index, variant)) = map.next_key_seed(key)? else { return Err(self.reader.wrong(ONE_KEY)) };
        let path = self.reader.key(variant.name.as_str());
        let reader = self.reader.under(&path);
        let data = match variant.only_field() {
            _ if variant.fields.is_empty() => {
                return Err(reader.wrong("this variant has no data: write its name alone"));
            }
            Some(field) => vec![Some(map.next_value_seed(ValueSeed::new(reader, &field.ty))?)],
            None => map.next_value_seed(ObjectSeed { reader, columns: ObjectShape::Fields(&variant.fields) })?,
        };
        let other = KeySeed { reader: self.reader, find: |_: &str| Some(()), unknown: ONE_KEY };
        if map.next_key_seed(other)?.is_some() {
            return Err(self.reader.wrong(ONE_KEY));
        }
        Ok(Value::of_variant(self.reader.system, self.ty, index, variant.indices.clone(), data))
    }
}
