//! Rewrites the inputs of a step that is repeated: it puts in fresh keys for the rows that the original steps have
//! created, and moves instants with the clock. A *round* is one repetition of these steps.
//!
//! An input that equals a created key need not name that row, so the place in which it stands decides. Say that the
//! original steps have created a `Booking` with the key `{ shop: 1, number: 3 }`, of which `number` is the replaced
//! part.
//!
//! | input | replaced? |
//! |---|---|
//! | a booking's key `{ shop: 1, number: 3 }`, also as a reference | its `number` is, since that is the very same field |
//! | a car's key `{ shop: 1, number: 3 }`, of another record type | no, since that is another field |
//! | a plain input `number: 3` | yes, since it has the name and the type of the part |
//! | a plain input `seats: 3` | only if its type is a named one, and that of the part |
//!
//! This is a guess, and a wrong one only gives a useless path.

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
    is_in_record: bool,
}

impl InputRewriter<'_, '_> {
    pub(super) fn rewrite(&self, step: &mut RunStep) {
        let RunStep::Command(id, input) = step else { return };
        let command = self.system.command(*id);
        for (index, (field, value)) in command.inputs.iter().zip(&mut input.0).enumerate() {
            let key_of = (index == command.key_input).then_some(command.entity);
            let site = ValueSite { field, key_of, is_in_record: false };
            *value = value.as_ref().map(|value| self.rewritten(site, value));
        }
    }

    /// Returns the value for this round. It descends into references and records, and keeps track of the site.
    fn rewritten(&self, site: ValueSite<'_>, value: &Value) -> Value {
        let ty = &site.field.ty;
        match (value, ty, self.system.underlying_kind(ty)) {
            (_, Type::Ref(entity), _) => {
                let field = &self.system.entity(*entity).key;
                self.rewritten(ValueSite { field, key_of: Some(*entity), is_in_record: false }, value)
            }
            (Value::Record(values), _, Some(TypeKind::Record(fields))) => {
                let parts = fields.iter().zip(values.iter()).map(|(field, part)| {
                    Some(self.rewritten(ValueSite { field, is_in_record: true, ..site }, part.as_ref()?))
                });
                Value::Record(parts.collect())
            }
            (Value::Timestamp(_), ..)
                if self.shift != 0
                    && let Some(millis) = value.millis() =>
            {
                Value::instant(i128::from(millis) + i128::from(self.shift))
            }
            _ => self.replacement(site, value).unwrap_or(value).clone(),
        }
    }

    /// Returns the key that takes the place of a simple value; `None` if the value stays.
    fn replacement(&self, site: ValueSite<'_>, value: &Value) -> Option<&Value> {
        if let Some(key) = self.keys.iter().find(|key| *value == key.original && site.may_name(key)) {
            return Some(&key.current);
        }
        if !self.keys.is_chained() {
            return None;
        }

        // In a chain, the row of the previous round takes the place of any older row of its entity.
        let key = self.keys.iter().find(|key| site.key_of == Some(key.entity) && site.is_declared_as(key.part))?;
        Some(&key.previous)
    }
}

impl ValueSite<'_> {
    /// Returns true if a value in this place that equals a key probably names its row.
    fn may_name(self, key: &CreatedKey<'_>) -> bool {
        // Parts of two different keys may have the same type and even the same value.
        if self.is_in_record && key.is_in_record {
            return self.is_declared_as(key.part);
        }

        let is_same_place = match self.key_of {
            Some(entity) => entity == key.entity,
            None => self.field.name.text == key.part.name.text,
        };
        self.field.ty == key.part.ty && (is_same_place || matches!(self.field.ty, Type::Named(_)))
    }

    /// Returns true if this place has the very same declaration as a field, and not just an equal name and type.
    fn is_declared_as(self, field: &Field) -> bool {
        std::ptr::eq(self.field, field)
    }
}
