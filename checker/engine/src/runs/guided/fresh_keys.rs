//! Chooses unused keys, so that repeating some steps creates further rows.
//!
//! In `Found(1), Invite(7, team 1), Accept(7)`, the last two steps create the member 7. Each round of them gets another
//! unused value in place of 7. The team was there before these steps, so its key stays.
//!
//! If a key is a record, only one *part* of it is replaced: its last field that is no tenant. In the key
//! `{ shop: "a", number: 3 }`, that is `number`.

use crate::simulation::declared_rows;
use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::{EntityId, Field, System, Type, TypeKind};
use selvedge_spec::values::nth;

/// The maximum number of values that are tried beyond the number of rows to find an unused key.
const SPARE_KEYS: usize = 8;

/// The key of a row that the original steps have created.
pub(super) struct CreatedKey<'a> {
    pub(super) entity: EntityId,
    /// The field that is replaced: the key itself, or that part of a record.
    pub(super) part: &'a Field,
    /// True if the key is a record.
    pub(super) is_in_record: bool,
    /// The value of the part in the original steps.
    pub(super) original: Value,
    /// The value in the current round. Before the first round, it is the original one.
    pub(super) current: Value,
    /// The value in the round before the current one.
    pub(super) previous: Value,
}

#[derive(Default)]
pub(super) struct CreatedKeys<'a> {
    keys: Vec<CreatedKey<'a>>,
    is_chained: bool,
}

impl<'a> CreatedKeys<'a> {
    /// Finds the keys of the rows that exist `after` some steps, but not `before` them.
    pub(super) fn between(system: &'a System, before: &World, after: &World) -> Self {
        let mut keys = Vec::new();
        for (entity, row) in declared_rows(system, after) {
            if before.row(entity, &row.key).is_none()
                && let Some((part, value)) = replaced_part(system, &system.entity(entity).key, &row.key)
            {
                keys.push(CreatedKey {
                    entity,
                    part,
                    is_in_record: matches!(row.key, Value::Record(_)),
                    original: value.clone(),
                    current: value.clone(),
                    previous: value.clone(),
                });
            }
        }
        Self { keys, is_chained: false }
    }

    /// Begins again after the original steps, as a chain. Returns `None` unless a created row can refer to another of
    /// its entity.
    pub(super) fn chained(mut self, system: &System) -> Option<Self> {
        let refers_to_own_kind =
            |key: &CreatedKey<'_>| system.entity(key.entity).fields.iter().any(|it| it.ty == Type::Ref(key.entity));
        if !self.keys.iter().any(refers_to_own_kind) {
            return None;
        }

        for key in &mut self.keys {
            key.current.clone_from(&key.original);
        }
        Some(Self { is_chained: true, ..self })
    }

    /// Returns true if each new row should refer to that of the round before, as a reply does to the last reply.
    pub(super) fn is_chained(&self) -> bool {
        self.is_chained
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &CreatedKey<'a>> {
        self.keys.iter()
    }

    /// Begins a round, by giving each key a value that no row of a world has.
    pub(super) fn choose_fresh_values(&mut self, system: &System, world: &World) {
        if self.keys.is_empty() {
            return;
        }

        let rows = declared_rows(system, world);
        let parts = rows.filter_map(|(entity, row)| replaced_part(system, &system.entity(entity).key, &row.key));
        let used: Vec<&Value> = parts.map(|(_, value)| value).collect();
        for index in 0..self.keys.len() {
            let fresh = fresh_value(system, &self.keys[index], &self.keys[..index], &used);
            let key = &mut self.keys[index];
            key.previous = std::mem::replace(&mut key.current, fresh);
        }
    }
}

/// Returns a value for a key that differs from the `used` ones, or the original value if its type has no such value.
/// The `earlier` keys already have their values for this round.
fn fresh_value(system: &System, key: &CreatedKey<'_>, earlier: &[CreatedKey<'_>], used: &[&Value]) -> Value {
    // Keys that were equal stay equal, as those of an order and its payment must.
    if let Some(equal) = earlier.iter().find(|it| it.original == key.original && it.part.ty == key.part.ty) {
        return equal.current.clone();
    }

    // Rows mostly have the first values of a type, so a search from the end finds an unused one sooner.
    let indices = (0..used.len() + earlier.len() + SPARE_KEYS).rev();
    let mut candidates = indices.map(|index| nth(system, &key.part.ty, index));
    let unused = candidates.find(|value| !used.contains(&value) && earlier.iter().all(|it| it.current != *value));
    unused.unwrap_or_else(|| key.original.clone())
}

/// Returns the last part of a key that is no tenant, with its field.
fn replaced_part<'a, 'v>(system: &'a System, field: &'a Field, value: &'v Value) -> Option<(&'a Field, &'v Value)> {
    match (value, system.underlying_kind(&field.ty)) {
        _ if system.is_tenant(&field.ty) => None,
        (Value::Record(values), Some(TypeKind::Record(fields))) => {
            let mut parts = fields.iter().zip(values.iter()).rev();
            parts.find_map(|(field, value)| replaced_part(system, field, value.as_ref()?))
        }
        _ => Some((field, value)),
    }
}
