//! JSON objects: the mapping between wire names and values. Rows, view rows, inputs, payloads and records are all
//! encoded as objects.

use super::super::Value;
use super::encode::encode_value;
use super::wire_type::WireType;
use crate::ir::{Entity, Field, Slot, System, Type, View};
use serde_json::Value as Json;

/// The wire name of a row's state.
const STATE: &str = "state";

/// The fields of an object.
#[derive(Clone, Copy)]
pub(super) enum ObjectShape<'a> {
    /// The inputs of a command, or the fields of a payload or record.
    Fields(&'a [Field]),
    /// The key, the stored fields and the state, in this order.
    Row(&'a Entity),
    /// The columns of a view.
    View(&'a Entity, &'a View),
}

impl<'a> ObjectShape<'a> {
    pub(super) fn view(system: &'a System, view: &'a View) -> Self {
        Self::View(system.entity(view.entity), view)
    }

    pub(super) fn len(self) -> usize {
        match self {
            Self::Fields(fields) => fields.len(),
            Self::Row(entity) => entity.fields.len() + 2,
            Self::View(_, view) => view.fields.len(),
        }
    }

    pub(super) fn get(self, index: usize) -> ObjectField<'a> {
        match self {
            Self::Fields(fields) => ObjectField::field(&fields[index]),
            Self::Row(entity) if index == 0 => ObjectField::field(&entity.key),
            Self::Row(entity) => {
                entity.fields.get(index - 1).map_or_else(|| ObjectField::state(entity), ObjectField::field)
            }
            Self::View(entity, view) => {
                let field = &view.fields[index];
                let column = match field.slot {
                    Slot::Key => ObjectField::field(&entity.key),
                    Slot::Field(id) => ObjectField::field(entity.field(id)),
                    Slot::State => ObjectField::state(entity),
                };
                ObjectField { wire: &field.wire, ..column }
            }
        }
    }

    /// The index of the field with this wire name.
    pub(super) fn find(self, name: &str) -> Option<usize> {
        let within = |fields: &[Field]| fields.iter().position(|field| field.wire == name);
        match self {
            Self::Fields(fields) => within(fields),
            Self::Row(entity) if name == entity.key.wire => Some(0),
            Self::Row(entity) if name == STATE => Some(entity.fields.len() + 1),
            Self::Row(entity) => within(&entity.fields).map(|index| index + 1),
            Self::View(_, view) => view.fields.iter().position(|field| field.wire == name),
        }
    }

    pub(super) fn iter(self) -> impl Iterator<Item = ObjectField<'a>> {
        (0..self.len()).map(move |index| self.get(index))
    }
}

/// One field of an object.
#[derive(Clone, Copy)]
pub(super) struct ObjectField<'a> {
    pub(super) wire: &'a str,
    pub(super) optional: bool,
    kind: FieldType<'a>,
}

#[derive(Clone, Copy)]
enum FieldType<'a> {
    Of(&'a Type),
    State(&'a Entity),
}

impl<'a> ObjectField<'a> {
    fn field(field: &'a Field) -> Self {
        Self { wire: &field.wire, optional: field.optional, kind: FieldType::Of(&field.ty) }
    }

    fn state(entity: &'a Entity) -> Self {
        Self { wire: STATE, optional: false, kind: FieldType::State(entity) }
    }

    /// The wire type of the field's values.
    pub(super) fn wire_type(&self, system: &'a System) -> WireType<'a> {
        match self.kind {
            FieldType::Of(ty) => WireType::new(system, ty),
            FieldType::State(entity) => WireType::State(&entity.states),
        }
    }
}

pub(super) fn encode_object(system: &System, columns: ObjectShape, values: &[Option<Value>]) -> Json {
    assert_eq!(columns.len(), values.len(), "a value for each name");
    let there = columns.iter().zip(values).filter_map(|(column, value)| Some((column, value.as_ref()?)));
    Json::Object(there.map(|(column, value)| (column.wire.to_owned(), encode_column(system, column, value))).collect())
}

fn encode_column(system: &System, column: ObjectField, value: &Value) -> Json {
    match (column.kind, value) {
        (FieldType::Of(ty), value) => encode_value(system, ty, value),
        (FieldType::State(entity), Value::Variant(index)) => entity.states[*index].wire.clone().into(),
        (FieldType::State(_), _) => panic!("a state is a variant"),
    }
}
