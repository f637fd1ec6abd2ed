//! Writes values as constants of a bound.

use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{System, Type, TypeKind};
use selvedge_spec::print::duration;

pub(super) fn value_text(system: &System, ty: &Type, value: &Value) -> String {
    match (value, system.underlying_type(ty), system.underlying_kind(ty)) {
        (Value::Int(millis), ..) if system.is_duration(ty) => duration(*millis),
        (Value::Variant(index), _, Some(TypeKind::Enum(variants))) => variants[*index].0.text.clone(),
        (Value::Record(values), Type::Named(id), Some(TypeKind::Record(fields))) => {
            let present = fields.iter().zip(values.iter()).filter_map(|(field, value)| Some((field, value.as_ref()?)));
            let parts =
                present.map(|(field, value)| format!("{} = {}", field.name, value_text(system, &field.ty, value)));
            format!("{} {{ {} }}", system.type_def(*id).name, parts.collect::<Vec<_>>().join(", "))
        }
        (Value::List(items), Type::List(item) | Type::Set(item), _) => {
            format!("[{}]", items.iter().map(|value| value_text(system, item, value)).collect::<Vec<_>>().join(", "))
        }
        (Value::Bool(value), ..) => value.to_string(),
        (Value::Int(value), ..) => value.to_string(),
        (Value::Text(text), ..) => format!("{text:?}"),
        (Value::Timestamp(instant), ..) => format!("\"{instant}\""),
        (Value::Json(text), ..) => text.to_string(),
        (Value::Variant(_) | Value::Record(_) | Value::List(_), ..) => unreachable!("a value has its type"),
    }
}
