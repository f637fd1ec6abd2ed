//! The columns that the `table` item of an entity names. An export of that table has them instead of the declared names.
//!
//! A field whose type is a record may have a column for each of its *parts*: `address_city` as a table stores it, or
//! `address.city` as a flat export or `--column` names it.

use super::mapping::Mapping;
use super::members::{Member, Members};
use super::spelling::{is_field, is_same_name};
use selvedge_spec::ir::{Entity, Field, SqlType, System, TypeKind};
use selvedge_spec::storage::record_fields;
use serde_json::{Map, Value as Json};
use std::borrow::Cow;

pub(crate) fn state_column(entity: &Entity) -> Option<&str> {
    entity.table.as_ref()?.state.name.as_deref()
}

pub(crate) fn column(field: &Field) -> Option<&str> {
    field.column.as_ref()?.name.as_deref()
}

/// The value of the state in a line.
pub(crate) fn state<'m, 'a>(entity: &Entity, members: &'m Members<'a>) -> Option<&'m Member<'a>> {
    state_column(entity).and_then(|name| members.get(name)).or_else(|| members.get("state"))
}

/// Returns true if a line has a field, under its declared name or in its columns.
pub(crate) fn has_field(system: &System, field: &Field, members: &Members) -> bool {
    members.0.iter().any(|(key, _)| is_field(key, field) || column(field).is_some_and(|name| is_same_name(key, name)))
        || part_columns(system, field, members).is_some()
}

/// Gives the columns of a row their declared names, except those for which `--column` is given.
/// For example, if the table stores the state in `status`, the member `status` becomes `state`.
pub(crate) fn rename<'a>(entity: &'a Entity, members: &mut Members<'a>, mapping: &Mapping) {
    if entity.table.is_none() {
        return;
    }
    let fields = || entity.fields.iter().chain([&entity.key]);
    let field_columns = fields().filter_map(|field| Some((&*field.wire, column(field)?)));
    let names_with_columns = field_columns.chain(state_column(entity).map(|column| ("state", column)));

    let mut found: Vec<(Cow<str>, Member)> = Vec::new();
    for (name, column) in names_with_columns {
        // The table may store the field `a` in a column `b`, while `b` is a field too. A line that has `a` itself is
        // then in the wire format, and its `b` is that other field.
        let is_wire = members.get(name).is_some() && fields().any(|field| is_field(column, field));
        if !is_wire && mapping.column(name).is_none() {
            found.extend(members.take(column).map(|member| (name.into(), member)));
        }
    }

    // These columns replace a column with the declared name, such as the own `id` of a history table.
    members.0.retain(|(key, _)| !found.iter().any(|(name, _)| is_same_name(key, name)));
    members.0.extend(found);
}

/// Removes the columns with the parts of a record field, and returns the record. `None` if the line lacks a part.
pub(crate) fn take_record(system: &System, field: &Field, members: &mut Members) -> Result<Option<Json>, String> {
    let Some(columns) = part_columns(system, field, members) else { return Ok(None) };
    let cells: Vec<_> = columns.iter().filter_map(|(part, name)| Some((*part, members.take(name)?))).collect();
    let is_flat_export = columns.iter().all(|(_, name)| name.contains('.'));
    if is_flat_export {
        // Columns such as `address.city` replace a column `address`, if the line has that too.
        members.0.retain(|(key, _)| !is_field(key, field));
    }
    if field.optional && cells.iter().all(|(_, cell)| cell.is_null()) {
        return Ok(Some(Json::Null));
    }

    let mut record = Map::new();
    for (part, cell) in cells {
        record.insert(part.wire.clone(), cell.json(system, Some(part))?);
    }
    Ok(Some(record.into()))
}

/// The parts of a record field with their columns, if the line has them all.
fn part_columns<'s>(system: &'s System, field: &'s Field, members: &Members) -> Option<Vec<(&'s Field, String)>> {
    let TypeKind::Record(parts) = system.underlying_kind(&field.ty)? else { return None };

    if system.is_composite(&field.ty) {
        return None;
    }
    let mut names = stored_parts(system, field);
    if !has_columns(members, &names) && members.0.iter().any(|(key, _)| key.contains('.')) {
        names = parts.iter().map(|part| format!("{}.{}", field.name, part.name)).collect();
    }
    if has_columns(members, &names) { Some(parts.iter().zip(names).collect()) } else { None }
}

fn has_columns(members: &Members, names: &[String]) -> bool {
    !names.is_empty() && names.iter().all(|name| members.get(name).is_some())
}

/// The columns of a record that a table stores field by field. The list is empty for any other field.
pub(crate) fn stored_parts(system: &System, field: &Field) -> Vec<String> {
    let prefix = column(field).unwrap_or(field.name.as_str());
    let parts = record_fields(system, &field.ty).iter().zip(field.column.iter().flat_map(|mapping| &mapping.parts));
    parts.map(|(part, stored)| stored.name.clone().unwrap_or_else(|| format!("{prefix}_{}", part.name))).collect()
}

/// Returns true if the column of a field has instants without a time zone, which the mapping takes as UTC.
pub(crate) fn is_in_utc(field: &Field) -> bool {
    field.column.as_ref().is_some_and(|column| matches!(column.sql_type, Some(SqlType::Timestamp(_))))
}
