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

mod keys;

use super::flaw::Flaw;
use super::members::parsed;
use super::passed_over::PassedOver;
use super::reading::{Reading, stored_states, text_of};
use super::spelling::{self, is_same_name};
use keys::Key;
use selvedge_spec::ir::Variant;
use selvedge_spec::ir::{ColumnMapping, Entity, Field, Payload, SqlType, Type, TypeKind};
use serde_json::{Map, Value as Json};

/// An error is a key or a value that is ambiguous or cannot be read.
type Converted = Result<(), Flaw>;

impl PassedOver {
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
            Type::Bool => convert_bool(reading, json),
            Type::Int => self.convert_integer(json)?,
            Type::Timestamp => self.convert_instant(reading, json)?,
            Type::String | Type::Json => {}
            Type::List(element) | Type::Set(element) => self.convert_list(reading, element, json)?,
            Type::Ref(entity) => self.convert_value(reading, reading.system.identity(*entity), json)?,
            Type::Named(_) if let Some((element, _)) = reading.system.array(ty) => {
                self.convert_list(reading, element, json)?;
            }
            Type::Named(_) if let Some(variants) = reading.system.variants(ty) => {
                self.convert_variant(reading, &variants, json)?;
            }
            Type::Named(id) => match &reading.system.type_def(*id).kind {
                TypeKind::Newtype(base, _) => self.convert_value(reading, base, json)?,
                TypeKind::Record(fields) => {
                    if let Json::String(text) = json {
                        *json = parsed(reading.system, text)?;
                    }
                    self.convert_object(reading, &fields.iter(), None, json)?;
                }
                TypeKind::Enum(variants) => {
                    self.convert_name(reading, Some(json), &variants.iter().map(|(name, _)| name.as_str()), &[]);
                }
                TypeKind::External(_) => {}
            },
        }
        Ok(())
    }

    fn convert_variant(&mut self, reading: Reading, variants: &[Variant], json: &mut Json) -> Converted {
        if let Json::String(text) = json
            && text.starts_with('{')
        {
            *json = parsed(reading.system, text)?;
        }
        if json.is_string() {
            self.convert_name(reading, Some(json), &variants.iter().map(|it| it.name.as_str()), &[]);
        }
        for variant in variants {
            match (json.get_mut(variant.name.as_str()), variant.only_field()) {
                (Some(data), Some(field)) => self.convert_value(reading, &field.ty, data)?,
                (Some(data), None) => self.convert_object(reading, &variant.fields.iter(), None, data)?,
                (None, _) => {}
            }
        }
        Ok(())
    }

    fn convert_integer(&mut self, json: &mut Json) -> Converted {
        if !json.is_f64() && !json.is_string() {
            return Ok(());
        }

        let number =
            spelling::integer(json).ok_or_else(|| format!("{:.60} is not an exact integer", json.to_string()))?;
        self.floats |= json.is_f64();
        if json.is_string() {
            self.forms.insert("integers written as text");
        }
        *json = number.into();
        Ok(())
    }

    fn convert_instant(&mut self, reading: Reading, json: &mut Json) -> Converted {
        if json.is_null() {
            return Ok(());
        }

        let canonical = Json::from(reading.instant(json)?.to_string());
        if canonical != *json {
            self.forms.insert("instants in other forms");
        }
        *json = canonical;
        Ok(())
    }

    /// Converts a list or a set. A text may have it as `PostgreSQL` writes an array, or as JSON.
    fn convert_list(&mut self, reading: Reading, element: &Type, json: &mut Json) -> Converted {
        if let Json::String(text) = json {
            *json = match spelling::array(text) {
                Some(elements) => elements.into(),
                None => parsed(reading.system, text)?,
            };
        }
        json.as_array_mut().into_iter().flatten().try_for_each(|item| self.convert_value(reading, element, item))
    }

    /// Gives a name its declared spelling, if only one fits. Any other name stays, for the error message.
    /// `stored` is empty, or has for each of the `names` the text by which a table stores it.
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

        // `--value` may map the only key to a declared name, such as `charge` to `Pay`.
        if object.len() == 1
            && let Some(key) = object.keys().next().cloned()
            && let Some(name) = reading.mapping.meaning(&key, items.clone().map(|(name, _)| name))
        {
            let value = object.remove(&key).unwrap_or_default();
            object.insert(name.to_owned(), value);
        }

        let has_known_name = items.clone().any(|(name, _)| object.keys().any(|key| is_same_name(key, name)));
        if !has_known_name {
            return Ok(());
        }
        self.convert_keys(object, &items.clone().map(|(name, _)| Key::required(name)))?;

        // A key with `null` counts as absent, so `{"Pay": {"id": 7}, "Ship": null}` names only `Pay`.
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
}

fn convert_bool(reading: Reading, json: &mut Json) {
    if !json.is_number() && !json.is_string() {
        return;
    }

    let text = text_of(json);
    let meant = reading.mapping.meaning(&text, ["true", "false"].into_iter()).unwrap_or(&text);
    match &*meant.to_ascii_lowercase() {
        "t" | "true" | "1" | "1.0" | "yes" => *json = true.into(),
        "f" | "false" | "0" | "0.0" | "no" => *json = false.into(),
        _ => {}
    }
}
