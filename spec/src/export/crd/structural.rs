//! Structural schemas: every type is written out where it is used, because references are not allowed.

use super::super::Unexportable;
use super::super::schema::documented;
use crate::export::schema::limited_text;
use crate::ir::TypeOrigin;
use crate::ir::{Entity, Field, IntRange, Limit, System, Type, TypeId, TypeKind};
use serde_json::{Map, Value, json};

/// Writes types as structural schemas.
pub(super) struct Structural<'a> {
    pub(super) system: &'a System,
}

impl Structural<'_> {
    /// The schema of a field, with its documentation.
    pub(super) fn field(&self, field: &Field, around: &mut Vec<TypeId>) -> Result<Value, Unexportable> {
        let mut schema = self.ty(&field.ty, around)?;
        // The decoders refuse `null` for an optional field. The API server removes it unless the field is nullable.
        if let Some(schema) = schema.as_object_mut().filter(|_| field.optional) {
            schema.remove("nullable");
        }
        Ok(documented(schema, &field.docs))
    }

    /// The schema of a type. `around` contains the types that enclose it.
    pub(super) fn ty(&self, ty: &Type, around: &mut Vec<TypeId>) -> Result<Value, Unexportable> {
        Ok(match ty {
            Type::Bool => json!({ "type": "boolean" }),
            Type::Int => json!({ "type": "integer", "format": "int64" }),
            Type::String => json!({ "type": "string" }),
            Type::Timestamp => json!({ "type": "string", "format": "date-time" }),
            Type::Json => any(),
            Type::List(item) => {
                json!({ "type": "array", "items": self.ty(item, around)?, "x-kubernetes-list-type": "atomic" })
            }
            Type::Set(item) => {
                json!({ "type": "array", "items": self.ty(item, around)?, "x-kubernetes-list-type": "set" })
            }
            Type::Ref(entity) => self.ty(self.system.identity(*entity), around)?,
            Type::Named(id) => self.named(*id, around)?,
        })
    }

    fn named(&self, id: TypeId, around: &mut Vec<TypeId>) -> Result<Value, Unexportable> {
        let def = self.system.type_def(id);
        if around.contains(&id) {
            let words = "it holds values of itself, and a structural schema has an end: declare one of them as `Json`";
            return Err(Unexportable::new(def.name.text.clone(), words));
        }
        around.push(id);
        let schema = match &def.kind {
            _ if matches!(def.origin, TypeOrigin::Array | TypeOrigin::Enum(_)) => {
                return Err(Unexportable::new(
                    def.name.text.clone(),
                    "a resource has no array and no enum with data: declare a list or a record",
                ));
            }
            TypeKind::Newtype(_, Limit::Length(length)) => limited_text(*length),
            TypeKind::Newtype(_, Limit::Range(IntRange { low, high }) | Limit::Duration(IntRange { low, high })) => {
                json!({ "type": "integer", "format": "int64", "minimum": low, "maximum": high })
            }
            TypeKind::Newtype(base, Limit::None) => self.ty(base, around)?,
            TypeKind::Enum(variants) => {
                json!({ "type": "string", "enum": variants.iter().map(|(name, _)| name.as_str()).collect::<Vec<_>>() })
            }
            TypeKind::Record(fields) => self.record(fields, around)?,
            TypeKind::External(_) => any(),
        };
        around.pop();
        Ok(documented(schema, &def.description()))
    }

    fn record(&self, fields: &[Field], around: &mut Vec<TypeId>) -> Result<Value, Unexportable> {
        let properties: Result<Map<_, _>, _> =
            fields.iter().map(|field| Ok((field.wire.clone(), self.field(field, around)?))).collect();
        let required: Vec<&str> =
            fields.iter().filter(|field| !field.optional).map(|field| field.wire.as_str()).collect();
        let mut schema = json!({ "type": "object", "properties": properties? });
        // Kubernetes refuses an empty list.
        if !required.is_empty() {
            schema["required"] = json!(required);
        }
        Ok(schema)
    }
}

/// Any JSON value.
fn any() -> Value {
    json!({ "nullable": true, "x-kubernetes-preserve-unknown-fields": true })
}

/// Finds a record by its name.
pub(super) fn record_named(system: &System, name: &str) -> Option<Type> {
    let index = system.types.iter().position(|def| def.name.text == name)?;
    matches!(system.types[index].kind, TypeKind::Record(_)).then_some(Type::Named(TypeId(index)))
}

/// Finds the field with the conditions of an entity: a list `conditions` of records with a `type` and a `status`
/// (declared enums), a `reason` and a `message`. Also returns the types of conditions.
pub(super) fn conditions<'a>(system: &'a System, entity: &'a Entity) -> Option<(usize, Vec<&'a str>)> {
    let index = entity.fields.iter().position(|field| field.wire == "conditions")?;
    let Type::List(item) = &entity.fields[index].ty else { return None };
    let Some(TypeKind::Record(fields)) = system.underlying_kind(item) else { return None };
    let ty = |name: &str| fields.iter().find(|field| field.wire == name && !field.optional).map(|field| &field.ty);
    let variants = |ty: &'a Type| match system.underlying_kind(ty) {
        Some(TypeKind::Enum(variants)) => Some(variants.iter().map(|(name, _)| name.as_str()).collect::<Vec<_>>()),
        _ => None,
    };
    let is_standard = ty("reason") == Some(&Type::String)
        && ty("message") == Some(&Type::String)
        && variants(ty("status")?)? == ["True", "False", "Unknown"];
    if is_standard { Some((index, variants(ty("type")?)?)) } else { None }
}

/// The schema of conditions: a map by type, as `meta/v1` defines `Condition`.
pub(super) fn condition_map(types: &[&str]) -> Value {
    json!({
        "type": "array",
        "description": format!("The conditions {}, and any that a controller adds.", types.join(", ")),
        "x-kubernetes-list-type": "map",
        "x-kubernetes-list-map-keys": ["type"],
        "items": {
            "type": "object",
            "required": ["type", "status", "lastTransitionTime", "reason", "message"],
            "properties": {
                "type": { "type": "string", "minLength": 1, "maxLength": 316 },
                "status": { "type": "string", "enum": ["True", "False", "Unknown"] },
                "observedGeneration": { "type": "integer", "format": "int64", "minimum": 0 },
                "lastTransitionTime": { "type": "string", "format": "date-time" },
                "reason": {
                    "type": "string",
                    "minLength": 1,
                    "maxLength": 1024,
                    "pattern": "^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$",
                },
                "message": { "type": "string", "maxLength": 32768 },
            },
        },
    })
}
