//! The steps that the decoding of commands and of rows has in common.
//!
//! A text in the wire format is decoded directly, by `decode_strictly`. Any other takes the *lenient way*: it becomes a
//! JSON value, the module `lenient` converts that to the wire format, and the result passes the same strict decoder.

use super::Decoder;
use crate::line::RowId;
use crate::read::flaw::{Cause, Flaw};
use crate::read::members::Members;
use crate::read::passed_over::unknown_keys;
use crate::read::spelling::{is_field, is_same_name};
use crate::read::table;
use selvedge_spec::interpret::Value;
use selvedge_spec::interpret::wire::{self, WireError};
use selvedge_spec::ir::{EntityId, Field};
use serde_json::{Map, Value as Json};

type JsonText<'t> = serde_json::Deserializer<serde_json::de::StrRead<'t>>;

impl Decoder<'_> {
    /// Decodes a text in the wire format, in one pass. Returns `None` if it needs the lenient way.
    pub(super) fn decode_strictly<T>(
        &self,
        text: &str,
        decode: impl FnOnce(&mut JsonText) -> Result<T, WireError>,
    ) -> Option<T> {
        // Only the lenient way applies the options that rename fields or values.
        if !self.reading.mapping.keeps_wire_format() {
            return None;
        }
        let mut json = serde_json::Deserializer::from_str(text);
        let part = decode(&mut json).ok()?;
        json.end().is_ok().then_some(part)
    }

    /// Makes an object of the members, for the lenient way. An undeclared member becomes `true` or `null`, because
    /// only its name and its presence are needed to report it.
    pub(super) fn json_object(&self, mut members: Members, fields: &[&Field]) -> Result<Json, String> {
        let system = self.reading.system;
        let mut object = Map::new();
        for field in fields {
            let record = table::take_record(system, field, &mut members)?;
            object.extend(record.map(|record| (field.wire.clone(), record)));
        }

        for (key, member) in members.0 {
            let field = fields.iter().copied().find(|field| is_field(&key, field));
            if field.is_none() && !is_same_name(&key, "state") {
                object.insert(key.into_owned(), if member.is_null() { Json::Null } else { true.into() });
                continue;
            }

            if object.contains_key(&*key) {
                return Err(format!("the key `{key}` occurs twice"));
            }
            let value = member.json(system, field).map_err(|problem| format!("{key}: {problem}"))?;
            object.insert(key.into_owned(), value);
        }
        Ok(object.into())
    }

    /// Decodes the value of one field in the lenient way.
    pub(super) fn field_value(&mut self, field: &Field, mut json: Json) -> Result<Value, Flaw> {
        self.passed_over.convert_field(self.reading, field, &mut json)?;
        wire::decode_value(self.reading.system, &field.ty, &json).map_err(|error| error.to_string().into())
    }

    /// Decodes only the key among the members. Returns `None` unless they have it once, and it is valid.
    pub(super) fn row_id(&mut self, entity: EntityId, key: &Field, members: &Members) -> Option<RowId> {
        let system = self.reading.system;
        let mut candidates = members.0.iter().filter(|(name, _)| is_field(name, key));

        let json = if let Ok(Some(record)) = table::take_record(system, key, &mut members.clone()) {
            // The key is a record, with a column for each of its fields.
            record
        } else {
            let (_, member) = candidates.next()?;
            let occurs_again = candidates.next().is_some();
            if occurs_again {
                return None;
            }
            member.json(system, Some(key)).ok()?
        };
        Some((entity, self.field_value(key, json).ok()?))
    }

    /// Adds the unknown keys to a flaw, because one of them may be misspelt. That cannot be the reason for a state that
    /// is not declared, so such a flaw stays as it is.
    pub(super) fn with_unknown_keys(&self, flaw: Flaw) -> Flaw {
        if self.passed_over.keys.is_empty() || flaw.has_undeclared_state {
            return flaw;
        }

        // One of these keys may be the field that seems to be missing.
        let cause = match flaw.cause {
            Cause::MissingField(_) => Cause::Mismatch,
            other => other,
        };
        Flaw { cause, ..flaw }.followed_by(&format!(" ({})", unknown_keys(&self.passed_over)))
    }
}
