//! Brings JSON as other languages write it into the strict wire format, and notes what it passes over.
//!
//! The `convert_` methods of [`PassedOver`] follow the declared types and rewrite the JSON in place. The strict decoder
//! runs afterwards, so they may leave a value that they do not recognise. They never choose between two readings.
//!
//! For example, with an integer `id` and an optional `note`:
//!
//! ```text
//! {"ID": "7", "state": "PAID", "note": null, "host": "a"}   ->   {"id": 7, "state": "Paid"}
//! ```

use super::flaw::Flaw;
use super::members::parsed;
use super::reading::{Reading, stored_states, text_of};
use super::spelling::{self, is_same_name, is_slip};
use selvedge_spec::ir::{ColumnMapping, Entity, Field, Payload, SqlType, Type, TypeKind};
use serde::Serialize;
use serde_json::{Map, Value as Json};
use std::collections::{BTreeMap, BTreeSet};

/// The greatest number of keys or columns that a report or a message lists.
pub(crate) const MAX_NAMED: usize = 20;

/// The greatest number of unknown keys, and of other spellings, that are remembered.
pub(crate) const MAX_KEYS: usize = 1_000;

/// The number of characters of such a key that are kept.
const LONGEST_KEY: usize = 80;

/// The deviations from the wire format that the check has passed over.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct PassedOver {
    /// The first 1,000 keys that the declaration does not know.
    pub keys: BTreeSet<String>,
    /// True if `null` stood for an absent value.
    pub nulls: bool,
    /// True if an integer was written like `1.0`.
    pub floats: bool,
    /// Keys and names in another spelling, each with the declared one as which it was read.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub spellings: BTreeMap<String, String>,
    /// Other forms of values that were read, in words.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub forms: BTreeSet<&'static str>,
}

/// A key that an object may have.
#[derive(Clone, Copy)]
struct Key<'a> {
    wire: &'a str,
    /// The name in the declaration, which differs from `wire` after `as`.
    name: &'a str,
    is_optional: bool,
}

impl<'a> Key<'a> {
    fn of(field: &'a Field) -> Self {
        Self { wire: &field.wire, name: field.name.as_str(), is_optional: field.optional }
    }

    fn required(wire: &'a str) -> Self {
        Self { wire, name: wire, is_optional: false }
    }

    fn optional(wire: &'a str) -> Self {
        Self { is_optional: true, ..Self::required(wire) }
    }

    fn is_spelled(self, found: &str) -> bool {
        is_same_name(found, self.wire) || (self.name != self.wire && is_same_name(found, self.name))
    }
}

/// An error is a key or a value that is ambiguous or cannot be read.
type Converted = Result<(), Flaw>;

impl PassedOver {
    pub(crate) fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    pub(crate) fn note_key(&mut self, key: &str) {
        if self.keys.len() < MAX_KEYS && !self.keys.contains(key) {
            self.keys.insert(key.chars().take(LONGEST_KEY).collect());
        }
    }

    pub(crate) fn note_spelling(&mut self, found: &str, declared: &str) {
        if self.spellings.len() < MAX_KEYS && !self.spellings.contains_key(found) {
            self.spellings.insert(found.chars().take(LONGEST_KEY).collect(), declared.to_owned());
        }
    }

    pub(crate) fn add(&mut self, other: &Self) {
        other.keys.iter().for_each(|key| self.note_key(key));
        other.spellings.iter().for_each(|(found, declared)| self.note_spelling(found, declared));
        self.forms.extend(&other.forms);
        self.nulls |= other.nulls;
        self.floats |= other.floats;
    }

    pub(crate) fn convert_row(&mut self, reading: Reading, entity: &Entity, json: &mut Json) -> Converted {
        self.convert_object(reading, &entity.fields.iter().chain([&entity.key]), Some("state"), json)?;
        self.convert_state(reading, entity, json.get_mut("state"));
        Ok(())
    }

    pub(crate) fn convert_state(&mut self, reading: Reading, entity: &Entity, json: Option<&mut Json>) {
        self.convert_name(reading, json, &entity.states.iter().map(|state| state.wire.as_str()), stored_states(entity));
    }

    pub(crate) fn convert_command(&mut self, reading: Reading, json: &mut Json) -> Converted {
        let commands = reading.system.commands.iter().map(|command| (command.name.as_str(), &command.inputs[..]));
        self.convert_tagged(reading, &commands, json)
    }

    pub(crate) fn convert_reply(&mut self, reading: Reading, json: &mut Json) -> Converted {
        let Json::Object(object) = json else { return Ok(()) };
        let optional = ["event", "error"].into_iter().chain(reading.system.has_more_events().then_some("more_events"));
        let known = ["command", "outcome"].map(Key::required).into_iter().chain(optional.map(Key::optional));
        self.convert_keys(object, &known)?;

        let commands = reading.system.commands.iter().map(|command| command.name.as_str());
        self.convert_name(reading, object.get_mut("command"), &commands, &[]);
        if let Some(command) = reading.system.commands.iter().find(|command| json["command"] == command.name.as_str()) {
            let outcomes = command.outcomes.iter().map(|outcome| outcome.wire.as_str());
            self.convert_name(reading, json.get_mut("outcome"), &outcomes, &[]);
        }

        self.convert_payload(reading, &reading.system.events, json.get_mut("event"))?;
        self.convert_payload(reading, &reading.system.errors, json.get_mut("error"))?;
        let more = json.get_mut("more_events").and_then(Json::as_array_mut).into_iter().flatten();
        more.filter_map(Json::as_object_mut).try_for_each(|more| self.convert_row_event(reading, more))
    }

    /// An element of `more_events`.
    fn convert_row_event(&mut self, reading: Reading, object: &mut Map<String, Json>) -> Converted {
        self.convert_keys(object, &[Key::required("event"), Key::optional("row")].into_iter())?;
        self.convert_payload(reading, &reading.system.events, object.get_mut("event"))?;
        let Some(row) = object.get_mut("row") else { return Ok(()) };
        for entity in &reading.system.entities {
            if let Some(key) = row.get_mut(entity.name.as_str()) {
                self.convert_value(reading, &entity.key.ty, key)?;
            }
        }
        Ok(())
    }

    fn convert_payload(&mut self, reading: Reading, all: &[Payload], json: Option<&mut Json>) -> Converted {
        let all = all.iter().map(|payload| (payload.name.as_str(), &payload.fields[..]));
        json.map_or(Ok(()), |json| self.convert_tagged(reading, &all, json))
    }

    pub(crate) fn convert_field(&mut self, reading: Reading, field: &Field, json: &mut Json) -> Converted {
        if let Some(column) = &field.column {
            self.convert_stored(reading, &field.ty, column, json)?;
        }
        self.convert_value(reading, &field.ty, json)
    }

    /// Converts a value that is written as a column of a table stores it.
    fn convert_stored(&mut self, reading: Reading, ty: &Type, column: &ColumnMapping, json: &mut Json) -> Converted {
        match reading.system.underlying_kind(ty) {
            Some(TypeKind::Enum(variants)) => {
                let names = variants.iter().map(|(name, _)| name.as_str());
                self.convert_name(reading, Some(json), &names, &column.spellings);
            }
            Some(TypeKind::Record(fields)) => {
                for (field, part) in fields.iter().zip(&column.parts) {
                    if let Some(json) = json.get_mut(&field.wire) {
                        self.convert_stored(reading, &field.ty, part, json)?;
                    }
                }
            }
            _ if matches!(column.sql_type, Some(SqlType::Timestamp(_))) => {
                self.convert_value(reading.in_utc(), ty, json)?;
            }
            _ => {}
        }
        Ok(())
    }

    fn convert_value(&mut self, reading: Reading, ty: &Type, json: &mut Json) -> Converted {
        match ty {
            Type::Bool if json.is_number() || json.is_string() => {
                let text = text_of(json);
                let meant = reading.mapping.meaning(&text, ["true", "false"].into_iter()).unwrap_or(&text);
                match &*meant.to_ascii_lowercase() {
                    "t" | "true" | "1" | "1.0" | "yes" => *json = true.into(),
                    "f" | "false" | "0" | "0.0" | "no" => *json = false.into(),
                    _ => {}
                }
            }
            Type::Int if json.is_f64() || json.is_string() => {
                let number = spelling::integer(json)
                    .ok_or_else(|| format!("{:.60} is not an exact integer", json.to_string()))?;
                self.floats |= json.is_f64();
                if json.is_string() {
                    self.forms.insert("integers written as text");
                }
                *json = number.into();
            }
            Type::Timestamp if !json.is_null() => {
                let canonical = Json::from(reading.instant(json)?.to_string());
                if canonical != *json {
                    self.forms.insert("instants in other forms");
                }
                *json = canonical;
            }
            Type::List(ty) | Type::Set(ty) => {
                if let Json::String(text) = json {
                    *json = match spelling::array(text) {
                        Some(elements) => elements.into(),
                        None => parsed(reading.system, text)?,
                    };
                }
                let mut items = json.as_array_mut().into_iter().flatten();
                return items.try_for_each(|item| self.convert_value(reading, ty, item));
            }
            Type::Ref(entity) => return self.convert_value(reading, reading.system.identity(*entity), json),
            Type::Named(id) => match &reading.system.type_def(*id).kind {
                TypeKind::Newtype(base, _) => return self.convert_value(reading, base, json),
                TypeKind::Record(fields) => {
                    if let Json::String(text) = json {
                        *json = parsed(reading.system, text)?;
                    }
                    return self.convert_object(reading, &fields.iter(), None, json);
                }
                TypeKind::Enum(variants) => {
                    self.convert_name(reading, Some(json), &variants.iter().map(|(name, _)| name.as_str()), &[]);
                }
                TypeKind::External(_) => {}
            },
            _ => {}
        }

        Ok(())
    }

    /// Gives a name its declared spelling, if only one fits. Any other name stays, for the error message.
    fn convert_name<'n>(
        &mut self,
        reading: Reading,
        json: Option<&mut Json>,
        names: &(impl Iterator<Item = &'n str> + Clone),
        stored: &[String],
    ) {
        let Some(json) = json.filter(|json| json.is_string() || json.is_number()) else { return };
        let found = text_of(json);
        let Some(name) = reading.position(&found, names, stored).and_then(|index| names.clone().nth(index)) else {
            return;
        };
        if name == found {
            return;
        }

        // A spelling that comes from the `table` item, or a different name from `--value`, is not worth a note.
        if is_same_name(&found, name) && !stored.iter().any(|spelling| *spelling == found) {
            self.note_spelling(&found, name);
        }
        *json = name.into();
    }

    /// Converts an object such as `{"Pay": {"id": 7}}`, whose key names a command, an event or an error. `items` are
    /// the declared names with their fields. Without a known name the object stays, for the error message.
    fn convert_tagged<'a>(
        &mut self,
        reading: Reading,
        items: &(impl Iterator<Item = (&'a str, &'a [Field])> + Clone),
        json: &mut Json,
    ) -> Converted {
        let Json::Object(object) = json else { return Ok(()) };
        if object.len() == 1
            && let Some(key) = object.keys().next().cloned()
            && let Some(name) = reading.mapping.meaning(&key, items.clone().map(|(name, _)| name))
        {
            let value = object.remove(&key).unwrap_or_default();
            object.insert(name.to_owned(), value);
        }

        if !items.clone().any(|(name, _)| object.keys().any(|key| is_same_name(key, name))) {
            return Ok(());
        }
        self.convert_keys(object, &items.clone().map(|(name, _)| Key::required(name)))?;
        self.nulls |= object.values().any(Json::is_null);
        object.retain(|_, value| !value.is_null());
        for (name, fields) in items.clone() {
            if let Some(value) = object.get_mut(name) {
                self.convert_object(reading, &fields.iter(), None, value)?;
            }
        }
        Ok(())
    }

    /// Converts an object with these fields. `extra_key` is a further key that it may have: `state` in a row.
    fn convert_object<'a>(
        &mut self,
        reading: Reading,
        fields: &(impl Iterator<Item = &'a Field> + Clone),
        extra_key: Option<&'a str>,
        json: &mut Json,
    ) -> Converted {
        let Json::Object(object) = json else { return Ok(()) };
        self.convert_keys(object, &fields.clone().map(Key::of).chain(extra_key.map(Key::required)))?;
        for field in fields.clone() {
            let Some(value) = object.get_mut(&field.wire) else { continue };
            self.convert_field(reading, field, value).map_err(|flaw| flaw.within(&field.wire))?;
        }
        Ok(())
    }

    /// Gives the keys of an object their declared spelling, and removes unknown keys and absent values.
    fn convert_keys<'a>(
        &mut self,
        object: &mut Map<String, Json>,
        known: &(impl Iterator<Item = Key<'a>> + Clone),
    ) -> Converted {
        let undeclared: Vec<_> =
            object.keys().filter(|found| known.clone().all(|key| key.wire != *found)).cloned().collect();
        // The removed keys that had a value. One of them may be a slip.
        let mut unknown = Vec::new();
        for found in undeclared {
            let value = object.remove(&found).unwrap_or_default();
            let mut fitting = known.clone().filter(|key| key.is_spelled(&found)).map(|key| key.wire);
            match (fitting.next(), fitting.next()) {
                (Some(first), Some(second)) => {
                    return Err(format!("the key `{found}` may be `{first}` or `{second}`").into());
                }
                // A leading `_` marks a key of the database, such as `_id`, if the declared one is there too.
                (Some(wire), _) if !(found.starts_with('_') && object.contains_key(wire)) => {
                    if *object.entry(wire).or_insert_with(|| value.clone()) != value {
                        return Err(format!("the key `{wire}` occurs again as `{found}`, with another value").into());
                    }
                    self.note_spelling(&found, wire);
                }
                _ => {
                    self.note_key(&found);
                    if !value.is_null() {
                        unknown.push(found);
                    }
                }
            }
        }

        // A misspelt key that is required is missed anyway. An optional one would silently count as absent.
        for key in known.clone().filter(|key| key.is_optional) {
            match object.get(key.wire) {
                Some(Json::Null) => {
                    object.remove(key.wire);
                    self.nulls = true;
                }
                None if let Some(found) = unknown.iter().find(|found| is_slip(found, key.wire)) => {
                    let wire = key.wire;
                    return Err(
                        format!("`{found}` is unknown: did you mean `{wire}`? If not, add `\"{wire}\": null`").into()
                    );
                }
                _ => {}
            }
        }
        Ok(())
    }
}

pub(crate) fn unknown_keys(passed: &PassedOver) -> String {
    let keys = first_of(passed.keys.iter().map(|key| format!("`{}`", key.escape_debug())));
    format!("unknown {} {keys}", if passed.keys.len() == 1 { "key" } else { "keys" })
}

/// The first items, and the number of the others.
pub(crate) fn first_of(items: impl ExactSizeIterator<Item = String>) -> String {
    let count = items.len();
    let first = items.take(MAX_NAMED).collect::<Vec<_>>().join(", ");
    match count {
        ..=MAX_NAMED => first,
        // No more than these are remembered.
        MAX_KEYS => format!("{first} and at least {} more", count - MAX_NAMED),
        _ => format!("{first} and {} more", count - MAX_NAMED),
    }
}
