//! The values of enums with data. Each has one form, in which the fields of the other variants are the simplest values.

use super::{Input, Value};
use crate::ir::{Command, Field, System, Type, TypeKind, TypeOrigin};
use std::borrow::Cow;
use std::ops::Range;

impl Value {
    /// Creates the variant with an index, whose fields have these indices in the record.
    pub(super) fn of_variant(
        system: &System,
        ty: &Type,
        index: usize,
        indices: Range<usize>,
        data: Vec<Option<Self>>,
    ) -> Self {
        let Self::Record(simplest) = Self::from(&system.simplest_constant(ty)) else {
            unreachable!("an enum with data is a record")
        };
        let mut fields = simplest.to_vec();
        fields[0] = Some(Self::Variant(index));
        fields.splice(indices, data);
        Self::Record(fields.into())
    }
}

/// Gives each variant in an input its one form. Searches and solvers choose the fields of a record freely.
#[must_use]
pub fn canonical_input<'i>(system: &System, command: &Command, input: &'i Input) -> Cow<'i, Input> {
    let is_nested = |value: &Option<Value>| matches!(value, Some(Value::Record(_) | Value::List(_)));
    if input.0.iter().any(is_nested) && system.types.iter().any(|def| matches!(def.origin, TypeOrigin::Enum(_))) {
        Cow::Owned(Input(canonical_fields(system, &command.inputs, &input.0)))
    } else {
        Cow::Borrowed(input)
    }
}

fn canonical_fields(system: &System, fields: &[Field], values: &[Option<Value>]) -> Vec<Option<Value>> {
    fields.iter().zip(values).map(|(field, value)| Some(canonical(system, &field.ty, value.as_ref()?))).collect()
}

fn canonical(system: &System, ty: &Type, value: &Value) -> Value {
    match (value, system.underlying_type(ty), system.underlying_kind(ty)) {
        (Value::List(items), Type::List(item), _) => {
            Value::List(items.iter().map(|value| canonical(system, item, value)).collect())
        }
        (Value::Record(values), _, Some(TypeKind::Record(fields))) => {
            let values = canonical_fields(system, fields, values);
            let (Some(TypeOrigin::Enum(variants)), Some(Some(Value::Variant(index)))) =
                (system.origin(ty), values.first())
            else {
                return Value::Record(values.into());
            };
            let indices = variants.get(*index).map_or(1..1, crate::ir::VariantData::indices);
            Value::of_variant(system, ty, *index, indices.clone(), values[indices].to_vec())
        }
        _ => value.clone(),
    }
}
