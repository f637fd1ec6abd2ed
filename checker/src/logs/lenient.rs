//! Brings JSON as other languages write it into the strict wire format, and notes what it passes over.

use selvedge_spec::ir::{Entity, Field, Payload, System, Type, TypeKind};
use serde::Serialize;
use serde_json::Value as Json;
use std::collections::BTreeSet;

/// The greatest number of unknown keys that a report names.
const MOST_KEYS: usize = 20;

/// 2 to the power of 53. From here on, a floating-point number stands for several integers.
const INEXACT: f64 = 9_007_199_254_740_992.0;

/// The deviations from the wire format that the check has passed over.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct PassedOver {
    /// The first keys that the declaration does not know.
    pub keys: BTreeSet<String>,
    /// True if `null` stood for an absent value.
    pub nulls: bool,
    /// True if an integer was written like `1.0`.
    pub floats: bool,
}

impl PassedOver {
    pub(super) fn is_empty(&self) -> bool {
        self.keys.is_empty() && !self.nulls && !self.floats
    }

    pub(super) fn key(&mut self, key: &str) {
        if self.keys.len() < MOST_KEYS && !self.keys.contains(key) {
            self.keys.insert(key.chars().take(80).collect());
        }
    }

    pub(super) fn add(&mut self, other: &Self) {
        other.keys.iter().for_each(|key| self.key(key));
        self.nulls |= other.nulls;
        self.floats |= other.floats;
    }

    pub(super) fn row(&mut self, system: &System, entity: &Entity, json: &mut Json) {
        self.object(system, &entity.fields.iter().chain([&entity.key]), Some("state"), json);
    }

    pub(super) fn command(&mut self, system: &System, json: &mut Json) {
        self.named(system, &system.commands.iter().map(|own| (own.name.as_str(), &own.inputs[..])), json);
    }

    pub(super) fn reply(&mut self, system: &System, json: &mut Json) {
        let Json::Object(object) = json else { return };
        object.retain(|key, value| {
            let payloads: &[Payload] = match key.as_str() {
                "command" | "outcome" => return true,
                "event" => &system.events,
                "error" => &system.errors,
                "more_events" if system.has_more_events() => {
                    let events = value.as_array_mut().into_iter().flatten().filter_map(Json::as_object_mut);
                    events.for_each(|more| more.retain(|key, value| self.row_event_member(system, key, value)));
                    return self.is_present(value);
                }
                _ => return self.drop_key(key),
            };
            self.named(system, &payloads.iter().map(|own| (own.name.as_str(), &own.fields[..])), value);
            self.is_present(value)
        });
    }

    /// Returns true if a member of an element of `more_events` stays.
    fn row_event_member(&mut self, system: &System, key: &str, json: &mut Json) -> bool {
        match key {
            "event" => self.named(system, &system.events.iter().map(|own| (own.name.as_str(), &own.fields[..])), json),
            "row" => {
                for entity in &system.entities {
                    json.get_mut(entity.name.as_str())
                        .into_iter()
                        .for_each(|key| self.value(system, &entity.key.ty, key));
                }
            }
            _ => return self.drop_key(key),
        }
        self.is_present(json)
    }

    pub(super) fn value(&mut self, system: &System, ty: &Type, json: &mut Json) {
        match ty {
            Type::Int if json.is_f64() => {
                let exact = json.as_f64().filter(|number| number.abs() < INEXACT);
                if let Some(number) = exact.and_then(|number| number.to_string().parse::<i64>().ok()) {
                    (*json, self.floats) = (number.into(), true);
                }
            }
            Type::List(ty) | Type::Set(ty) => {
                json.as_array_mut().into_iter().flatten().for_each(|item| self.value(system, ty, item));
            }
            Type::Ref(entity) => self.value(system, system.identity(*entity), json),
            Type::Named(id) => match &system.type_def(*id).kind {
                TypeKind::Newtype(base, _) => self.value(system, base, json),
                TypeKind::Record(fields) => self.object(system, &fields.iter(), None, json),
                TypeKind::Enum(_) | TypeKind::External(_) => {}
            },
            _ => {}
        }
    }

    /// An object whose key names a command, an event or an error. Without a known name it stays, for the error message.
    fn named<'a>(
        &mut self,
        system: &System,
        items: &(impl Iterator<Item = (&'a str, &'a [Field])> + Clone),
        json: &mut Json,
    ) {
        let Json::Object(object) = json else { return };
        if items.clone().any(|(name, _)| object.contains_key(name)) {
            object.retain(|key, value| {
                let Some((_, fields)) = items.clone().find(|(name, _)| name == key) else { return self.drop_key(key) };
                self.object(system, &fields.iter(), None, value);
                self.is_present(value)
            });
        }
    }

    fn object<'a>(
        &mut self,
        system: &System,
        fields: &(impl Iterator<Item = &'a Field> + Clone),
        kept: Option<&str>,
        json: &mut Json,
    ) {
        let Json::Object(object) = json else { return };
        object.retain(|key, value| match fields.clone().find(|field| field.wire == *key) {
            Some(field) => {
                self.value(system, &field.ty, value);
                !field.optional || self.is_present(value)
            }
            None => kept == Some(key) || self.drop_key(key),
        });
    }

    /// Notes an unknown key, and returns false for `retain`.
    fn drop_key(&mut self, key: &str) -> bool {
        self.key(key);
        false
    }

    fn is_present(&mut self, json: &Json) -> bool {
        self.nulls |= json.is_null();
        !json.is_null()
    }
}
