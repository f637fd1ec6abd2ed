//! Decodes `more_events` of a reply: a list of objects with `event`, and with `row` unless it is the addressed one.

use super::super::RowEvent;
use super::decode::DecodeContext;
use super::error::JsonPath;
use super::object::{KeySeed, NamedItems, SingleKeySeed, TWICE};
use crate::ir::{EntityId, EventId};
use serde::de::{DeserializeSeed, Deserializer, MapAccess, SeqAccess, Visitor};
use std::fmt;

pub(super) struct RowEventsSeed<'a>(pub(super) DecodeContext<'a>);

impl<'de> DeserializeSeed<'de> for RowEventsSeed<'_> {
    type Value = Vec<RowEvent>;

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<Self::Value, D::Error> {
        let reader = self.0;
        from.deserialize_seq(self).map_err(|_| reader.wrong("a list is expected"))
    }
}

impl<'de> Visitor<'de> for RowEventsSeed<'_> {
    type Value = Vec<RowEvent>;

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("a list of events")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Self::Value, A::Error> {
        let mut events = Vec::new();
        loop {
            let path = JsonPath::Item(self.0.path, events.len());
            match items.next_element_seed(RowEventSeed(self.0.under(&path)))? {
                Some(event) => events.push(event),
                None => return Ok(events),
            }
        }
    }
}

struct RowEventSeed<'a>(DecodeContext<'a>);

impl<'de> DeserializeSeed<'de> for RowEventSeed<'_> {
    type Value = RowEvent;

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<RowEvent, D::Error> {
        let reader = self.0;
        from.deserialize_map(self).map_err(|_| reader.wrong("an object is expected"))
    }
}

impl<'de> Visitor<'de> for RowEventSeed<'_> {
    type Value = RowEvent;

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("an event with its row")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<RowEvent, A::Error> {
        let system = self.0.system;
        let keys = [("row", NamedItems::Entities(&system.entities)), ("event", NamedItems::Payloads(&system.events))];
        let find = |name: &str| keys.iter().position(|(key, _)| *key == name);
        let mut found = [None, None];
        while let Some(index) = map.next_key_seed(KeySeed { reader: self.0, find, unknown: "unknown key" })? {
            let (path, named) = (self.0.key(keys[index].0), keys[index].1);
            let reader = self.0.under(&path);
            if found[index].replace(map.next_value_seed(SingleKeySeed { reader, named })?).is_some() {
                return Err(reader.wrong(TWICE));
            }
        }
        let [row, Some((event, values))] = found else {
            return Err(self.0.under(&self.0.key("event")).wrong("missing key"));
        };
        let row = row.and_then(|(entity, mut key)| Some((EntityId(entity), key.pop()??)));
        Ok(RowEvent { row, event: (EventId(event), values) })
    }
}
