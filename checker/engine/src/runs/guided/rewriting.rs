//! Rewrites the inputs of a step that is repeated: it puts in fresh keys for the rows that the original steps have
//! created, and moves instants with the clock.
//!
//! An input that equals a created key need not name that row, so the place in which it stands decides. Say that the
//! original steps have created a `Booking` with the key `{ shop: 1, number: 3 }`, of which `number` is the replaced
//! part.
//!
//! | input | replaced? |
//! |---|---|
//! | a booking's key `{ shop: 1, number: 3 }`, also as a reference | its `number` is, since that is the very same field |
//! | a car's key `{ shop: 1, number: 3 }`, of another record type | no, since that is another field |
//! | the key `3` of a row, if the created key is a plain `3` too | yes if it has the same entity, or the same named type |
//! | a plain input `number: 3` | yes, since it has the name and the type of the part |
//! | a plain input `seats: 3` | only if its type is a named one, and that of the part |
//!
//! In a *chain*, each new row refers to that of the round before. There, any other key of the created entity is replaced
//! too. Say that the original step `Reply(id: 7, parent: 3)` has created the comment 7, below the existing comment 3.
//!
//! | round | `original` | `previous` | `current` | step | step in a chain |
//! |---|---|---|---|---|---|
//! | 1 | 7 | 7 | 20 | `Reply(id: 20, parent: 3)` | `Reply(id: 20, parent: 7)` |
//! | 2 | 7 | 20 | 21 | `Reply(id: 21, parent: 3)` | `Reply(id: 21, parent: 20)` |
//!
//! All this is a guess, and a wrong one only gives a useless path.

use super::fresh_keys::{CreatedKey, CreatedKeys};
use crate::simulation::RunStep;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{EntityId, Field, System, Type, TypeKind};

/// The changes of one round.
pub(super) struct InputRewriter<'r, 'a> {
    pub(super) system: &'a System,
    pub(super) keys: &'r CreatedKeys<'a>,
    /// The milliseconds since the original steps.
    pub(super) shift: i64,
}

/// The place in which a value stands.
#[derive(Clone, Copy)]
struct ValueSite<'a> {
    /// The declaration of the input, or of the field of a record. For a reference, it is that of the referenced key.
    field: &'a Field,
    /// The entity, if the value is one of its keys or a part of one.
    key_of: Option<EntityId>,
    /// True if the value is a field of a record, and not a whole input or key.
    is_in_record: bool,
}

impl InputRewriter<'_, '_> {
    pub(super) fn rewrite(&self, step: &mut RunStep) {
        let RunStep::Command(id, input) = step else { return };
        let command = self.system.command(*id);
        for (index, (field, value)) in command.inputs.iter().zip(&mut input.0).enumerate() {
            let key_of = if index == command.key_input { Some(command.entity) } else { None };
            let site = ValueSite { field, key_of, is_in_record: false };
            *value = value.as_ref().map(|value| self.rewritten(site, value));
        }
    }

    /// Returns the value for this round. It descends into references and records, and keeps track of the site.
    fn rewritten(&self, site: ValueSite<'_>, value: &Value) -> Value {
        let ty = &site.field.ty;
        if let Type::Ref(entity) = ty {
            let key_site =
                ValueSite { field: &self.system.entity(*entity).key, key_of: Some(*entity), is_in_record: false };
            return self.rewritten(key_site, value);
        }

        if let (Value::Record(parts), Some(TypeKind::Record(fields))) = (value, self.system.underlying_kind(ty)) {
            let rewritten = fields.iter().zip(parts.iter()).map(|(field, part)| {
                let part_site = ValueSite { field, key_of: site.key_of, is_in_record: true };
                part.as_ref().map(|part| self.rewritten(part_site, part))
            });
            return Value::Record(rewritten.collect());
        }

        if matches!(value, Value::Timestamp(_))
            && self.shift != 0
            && let Some(millis) = value.millis()
        {
            return Value::instant(i128::from(millis) + i128::from(self.shift));
        }
        self.replacement(site, value).unwrap_or(value).clone()
    }

    /// Returns the key that takes the place of a simple value; `None` if the value stays.
    fn replacement(&self, site: ValueSite<'_>, value: &Value) -> Option<&Value> {
        if let Some(key) = self.keys.iter().find(|key| *value == key.original && site.may_name(key)) {
            return Some(&key.current);
        }
        if !self.keys.is_chained() {
            return None;
        }

        // The value is no created key. If it is a key of the same entity, it names a row that the original steps have
        // not created, like `parent: 3`. A chain puts the row of the previous round in its place, whatever the value is.
        let key = self.keys.iter().find(|key| site.key_of == Some(key.entity) && site.is_declared_as(key.part))?;
        Some(&key.previous)
    }
}

impl ValueSite<'_> {
    /// Returns true if a value in this place that equals a key probably names its row.
    fn may_name(self, key: &CreatedKey<'_>) -> bool {
        // Parts of two different records may have the same type and even the same value, so only the very same field counts.
        let are_both_parts_of_records = self.is_in_record && key.is_in_record;
        if are_both_parts_of_records {
            return self.is_declared_as(key.part);
        }
        if self.field.ty != key.part.ty {
            return false;
        }

        let has_same_named_type = matches!(self.field.ty, Type::Named(_));
        match self.key_of {
            // The value is a key or a reference, so its entity is known.
            Some(entity) => entity == key.entity || has_same_named_type,
            // The value is a plain input, such as `number` or `seats`.
            None => self.field.name.text == key.part.name.text || has_same_named_type,
        }
    }

    /// Returns true if this place has the very same declaration as a field, and not just an equal name and type.
    fn is_declared_as(self, field: &Field) -> bool {
        std::ptr::eq(self.field, field)
    }
}
