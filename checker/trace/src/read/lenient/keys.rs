//! Gives the keys of a JSON object their declared spelling, and removes unknown keys and absent values.
//!
//! For example, with an optional `note`, `{"ID": 7, "note": null, "host": "a"}` becomes `{"id": 7}`.

use super::Converted;
use crate::read::passed_over::PassedOver;
use crate::read::spelling::{is_same_name, is_slip};
use selvedge_spec::ir::Field;
use serde_json::{Map, Value as Json};

/// A key that an object may have.
#[derive(Clone, Copy)]
pub(super) struct Key<'a> {
    wire: &'a str,
    /// The name in the declaration, which differs from `wire` after `as`.
    name: &'a str,
    is_optional: bool,
}

impl<'a> Key<'a> {
    pub(super) fn of(field: &'a Field) -> Self {
        Self { wire: &field.wire, name: field.name.as_str(), is_optional: field.optional }
    }

    pub(super) fn required(wire: &'a str) -> Self {
        Self { wire, name: wire, is_optional: false }
    }

    pub(super) fn optional(wire: &'a str) -> Self {
        Self { is_optional: true, ..Self::required(wire) }
    }

    fn is_spelled(self, found: &str) -> bool {
        is_same_name(found, self.wire) || (self.name != self.wire && is_same_name(found, self.name))
    }
}

impl PassedOver {
    /// Converts an object that may have the `known` keys, and notes what it has respelled or removed. Fails if a key is
    /// ambiguous, occurs with two values, or looks like a misspelt optional one.
    pub(super) fn convert_keys<'a>(
        &mut self,
        object: &mut Map<String, Json>,
        known: &(impl Iterator<Item = Key<'a>> + Clone),
    ) -> Converted {
        let undeclared: Vec<_> =
            object.keys().filter(|found| known.clone().all(|key| key.wire != *found)).cloned().collect();
        let mut unknown_with_value = Vec::new();
        for found in undeclared {
            let value = object.remove(&found).unwrap_or_default();
            if let Some(wire) = declared_spelling(&found, object, known.clone())? {
                let stored = object.entry(wire).or_insert_with(|| value.clone());
                if *stored != value {
                    return Err(format!("the key `{wire}` occurs again as `{found}`, with another value").into());
                }
                self.note_spelling(&found, wire);
            } else {
                self.note_key(&found);
                if !value.is_null() {
                    unknown_with_value.push(found);
                }
            }
        }

        // A misspelt key that is required is missed anyway. An optional one would silently count as absent.
        for Key { wire, .. } in known.clone().filter(|key| key.is_optional) {
            match object.get(wire) {
                Some(Json::Null) => {
                    object.remove(wire);
                    self.nulls = true;
                }
                Some(_) => {}
                None => refuse_slip(wire, &unknown_with_value)?,
            }
        }
        Ok(())
    }
}

/// The declared key of which `found` is another spelling, if there is one. Fails if there are several.
fn declared_spelling<'a>(
    found: &str,
    object: &Map<String, Json>,
    known: impl Iterator<Item = Key<'a>>,
) -> Result<Option<&'a str>, String> {
    let mut fitting = known.filter(|key| key.is_spelled(found)).map(|key| key.wire);
    let Some(first) = fitting.next() else { return Ok(None) };
    if let Some(second) = fitting.next() {
        return Err(format!("the key `{found}` may be `{first}` or `{second}`"));
    }

    // A leading `_` marks a key of the database, such as `_id`, if the declared one is there too.
    let is_key_of_database = found.starts_with('_') && object.contains_key(first);
    Ok(if is_key_of_database { None } else { Some(first) })
}

/// Fails if one of the unknown keys differs from a declared one by a single letter.
fn refuse_slip(wire: &str, unknown: &[String]) -> Result<(), String> {
    match unknown.iter().find(|found| is_slip(found, wire)) {
        Some(found) => Err(format!("`{found}` is unknown: did you mean `{wire}`? If not, add `\"{wire}\": null`")),
        None => Ok(()),
    }
}
