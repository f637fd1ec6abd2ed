//! The columns of a table, after its mapping has been applied.

use super::{StoredType, column_name, record_fields, stored_type};
use crate::ir::{ColumnMapping, Entity, Field, SqlType, System, TypeKind};

/// The storage of a key, a state or a field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredColumn {
    /// The name in the database. A record with `parts` has no column of this name.
    pub name: String,
    /// The name in the JSON of a row, or of the enclosing record.
    pub wire: String,
    /// The type of the values on the wire.
    pub ty: StoredType,
    /// The declared SQL type; `None` is the default for `ty`.
    pub sql_type: Option<SqlType>,
    /// The spellings of the states or variants, in declared order.
    pub spellings: Vec<Spelling>,
    /// For a record that has a column for each of its fields: these columns.
    pub parts: Vec<StoredColumn>,
}

/// The three names of a state or a variant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Spelling {
    /// The name in the declaration.
    pub declared: String,
    /// The name in JSON.
    pub wire: String,
    /// The value in the column: a text, or the digits of an integer.
    pub stored: String,
}

impl StoredColumn {
    /// The columns that the database has: the parts, or else this one.
    #[must_use]
    pub fn leaves(&self) -> &[Self] {
        if self.parts.is_empty() { std::slice::from_ref(self) } else { &self.parts }
    }
}

/// The columns of the key, the state and the fields.
#[must_use]
pub fn columns(system: &System, entity: &Entity) -> Vec<StoredColumn> {
    let fields = entity.fields.iter().map(|field| column(system, field));
    [column(system, &entity.key), state_column(entity)].into_iter().chain(fields).collect()
}

/// The column of an entity's key or field.
#[must_use]
pub fn column(system: &System, field: &Field) -> StoredColumn {
    mapped(system, field, column_name(field), field.column.as_deref().unwrap_or(&ColumnMapping::default()))
}

/// The column of the state.
#[must_use]
pub fn state_column(entity: &Entity) -> StoredColumn {
    let mapping = entity.table.clone().unwrap_or_default().state;
    let names = entity.states.iter().map(|state| (state.name.as_str(), state.wire.as_str()));
    StoredColumn {
        spellings: spellings(names, &mapping),
        name: mapping.name.unwrap_or_else(|| "state".to_owned()),
        wire: "state".to_owned(),
        ty: StoredType::Text,
        sql_type: mapping.sql_type,
        parts: Vec::new(),
    }
}

fn mapped(system: &System, field: &Field, name: String, mapping: &ColumnMapping) -> StoredColumn {
    let variants = match system.underlying_kind(&field.ty) {
        Some(TypeKind::Enum(variants)) => variants.as_slice(),
        _ => &[],
    };
    let parts = record_fields(system, &field.ty).iter().zip(&mapping.parts).map(|(part, mapping)| {
        let name = mapping.name.clone().unwrap_or_else(|| format!("{name}_{}", column_name(part)));
        mapped(system, part, name, mapping)
    });
    StoredColumn {
        parts: parts.collect(),
        name,
        wire: field.wire.clone(),
        ty: stored_type(system, &field.ty),
        sql_type: mapping.sql_type.clone(),
        spellings: spellings(variants.iter().map(|(name, _)| (name.as_str(), name.as_str())), mapping),
    }
}

fn spellings<'a>(names: impl Iterator<Item = (&'a str, &'a str)>, mapping: &ColumnMapping) -> Vec<Spelling> {
    let each = names.enumerate().map(|(index, (declared, wire))| Spelling {
        declared: declared.to_owned(),
        wire: wire.to_owned(),
        stored: mapping.spellings.get(index).map_or(wire, String::as_str).to_owned(),
    });
    each.collect()
}
