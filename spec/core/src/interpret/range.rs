//! Range checks for numbers and texts.

use super::{EvalError, Input, Value};
use crate::ir::{Command, Field, IntRange, Lengths, Limit, System, Type, TypeKind};

/// Checks that all inputs are within the ranges of their types.
///
/// # Errors
/// Returns an error for the first input that is not.
pub(super) fn admitted(system: &System, command: &Command, input: &Input) -> Result<(), EvalError> {
    match command.inputs.iter().zip(&input.0).find(|(field, value)| !admits_field(system, field, value.as_ref())) {
        None => Ok(()),
        Some((field, _)) => Err(EvalError::new(format!("`input.{}` is outside of its type's range", field.name))),
    }
}

fn admits_field(system: &System, field: &Field, value: Option<&Value>) -> bool {
    value.is_none_or(|value| admits(system, &field.ty, value))
}

/// Returns true if each number and the length of each text in a value is within the range of its type.
#[must_use]
pub fn admits(system: &System, ty: &Type, value: &Value) -> bool {
    match (ty, value) {
        (Type::Int, Value::Int(number)) => IntRange::INT.contains(*number),
        (Type::Ref(entity), value) => admits(system, system.identity(*entity), value),
        (Type::List(item) | Type::Set(item), Value::List(items)) => {
            items.iter().all(|value| admits(system, item, value))
        }
        (Type::Named(id), value) => match (&system.type_def(*id).kind, value) {
            (TypeKind::Newtype(_, Limit::Range(range) | Limit::Duration(range)), Value::Int(number)) => {
                range.contains(*number)
            }
            (_, Value::Text(text)) => system.text_length(ty).is_none_or(|length| length.admits(text)),
            (TypeKind::Newtype(base, _), value) => admits(system, base, value),
            (TypeKind::Record(fields), Value::Record(values)) => {
                fields.iter().zip(values.iter()).all(|(field, value)| admits_field(system, field, value.as_ref()))
            }
            _ => true,
        },
        _ => true,
    }
}
