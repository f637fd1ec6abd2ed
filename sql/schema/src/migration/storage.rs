//! Refuses the changes of a storage mapping that the steps cannot make. The proof is about declared values, so it applies
//! only if both versions store equal values in the same way.

use super::mapping::{Mapping, TableMapping};
use super::rows::{DefaultValue, FieldDefault};
use crate::condition::Operand;
use crate::ddl::new_labels;
use crate::dialect::Dialect;
use crate::table::stored;
use selvedge_spec::export::Unexportable;
use selvedge_spec::interpret::wire::encode_value;
use selvedge_spec::ir::{Field, IntRange, SqlType, stored_range};
use selvedge_spec::storage::{StoredColumn, column, column_name};
use serde_json::Value;

/// Fails with the first such change.
pub(super) fn check(mapping: &Mapping<'_>, dialect: Dialect) -> Result<(), Unexportable> {
    for new in &mapping.added {
        if let Some(old) = mapping.old_tables.iter().find(|old| old.entity.name.text == new.entity.name.text) {
            let words = format!("`migrate` cannot rename its table: keep `{}` with `table ... as`", old.name);
            return Err(Unexportable { place: format!("entity {}", new.entity.name), words });
        }
    }
    for table in &mapping.kept {
        let TableMapping { old, new, .. } = table;
        let refuse = |place, what| Unexportable { place, words: format!("`migrate` cannot {what}") };
        let (before, after) = (&old.columns[1], &new.columns[1]);
        let is_kept = |state: &str| !table.renamed_states.contains_key(state);
        let renamed = (before.name != after.name).then_some("rename the column of the state");
        if let Some(what) = renamed.or_else(|| column_change(before, after, &is_kept)) {
            return Err(refuse(format!("{}.state", new.entity.name), what));
        }
        if let Some((field, what)) = new.fields().find_map(|it| Some((it, field_change(table, it, dialect)?))) {
            return Err(refuse(new.describe(field), what));
        }
        if dialect == Dialect::Postgres && table.converts_rows() && !new_labels(old, new).is_empty() {
            let what =
                "add a label to an enum and convert rows in one step: add the state or variant in a version before";
            return Err(refuse(format!("entity {}", new.entity.name), what));
        }
    }
    Ok(())
}

/// Describes how a kept column stores its values differently. `is_kept` is false for a state whose rows the step rewrites.
fn column_change(old: &StoredColumn, new: &StoredColumn, is_kept: &dyn Fn(&str) -> bool) -> Option<&'static str> {
    let parts = |it: &StoredColumn| {
        let mut names: Vec<_> = it.parts.iter().map(|part| (part.wire.clone(), part.name.clone(), part.ty)).collect();
        names.sort();
        names
    };
    if parts(old) != parts(new) {
        return Some("change the columns of a record: keep them, or add a field instead");
    }
    if !old.parts.is_empty() {
        let pairs = old.parts.iter().filter_map(|old| Some((old, new.parts.iter().find(|new| new.wire == old.wire)?)));
        return pairs.into_iter().find_map(|(old, new)| column_change(old, new, is_kept));
    }
    if explicit_type(old) != explicit_type(new) {
        return Some("change the SQL type of a column: keep it, or add a field instead");
    }
    // A name that only one version has must not be stored like another one. In a string, each text stands for itself.
    let stored = |column: &StoredColumn, declared: &str| match column.spellings.as_slice() {
        [] => Some(declared.to_owned()),
        all => all.iter().find(|it| it.declared == declared).map(|it| it.stored.clone()),
    };
    let differs = |one: &StoredColumn, other| {
        let mut kept = one.spellings.iter().filter(|it| is_kept(&it.declared));
        kept.any(|it| stored(other, &it.declared).is_some_and(|stored| stored != it.stored))
    };
    (differs(old, new) || differs(new, old)).then_some("change a stored spelling: keep the old one in the `table` item")
}

fn explicit_type(column: &StoredColumn) -> Option<&SqlType> {
    column.sql_type.as_ref().filter(|ty| **ty != SqlType::Text)
}

fn field_change(table: &TableMapping<'_>, field: &Field, dialect: Dialect) -> Option<&'static str> {
    let new = column(table.new.system, field);
    let defaults = table.defaults.iter().filter(|it| std::ptr::eq(table.filled(it), field));
    let source = table.source(&column_name(field));
    let is_renamed = table.renamed_columns.contains_key(&new.name);
    let changes_presence = source.map_or(!field.optional, |source| source.optional != field.optional);
    if !new.parts.is_empty() && (defaults.clone().next().is_some() || is_renamed || changes_presence) {
        return Some("fill or rename a record with a column for each part, or change whether it is optional");
    }
    let is_converted = new.spellings.iter().any(|it| it.stored != it.declared)
        || !matches!(new.sql_type, None | Some(SqlType::Integer(_) | SqlType::Text | SqlType::Varchar(_)));
    if is_converted && defaults.clone().any(|it| matches!(it.value, DefaultValue::Computed(..))) {
        return Some("compute a default for a column of this type or with spellings: give constants, each with `if`");
    }
    // `PostgreSQL` cuts spaces that do not fit. A number that does not fit fails the step, but online it fails commands.
    let limit = |column: &StoredColumn| match column.sql_type {
        Some(SqlType::Varchar(length)) => length,
        Some(SqlType::Integer(bits @ ..64)) if table.backfills => Some(bits),
        _ => None,
    };
    let may_be_too_wide = |default: &FieldDefault| {
        let (Some(most), DefaultValue::Computed(value, _)) = (limit(&new), &default.value) else { return false };
        let IntRange { low, high } = stored_range(table.new.system, &field.ty);
        let fits_range = new
            .sql_type
            .as_ref()
            .and_then(SqlType::range)
            .is_some_and(|it| i128::from(it.0) <= low && high <= it.1.into());
        let source = match table.old.operand(value) {
            Some(Operand::ColumnPath(place)) => stored(&table.old.columns, &place).filter(|it| it.spellings.is_empty()),
            _ => None,
        };
        !fits_range && source.and_then(limit).is_none_or(|own| own > most)
    };
    if defaults.clone().any(may_be_too_wide) {
        return Some("show that its default fits the SQL type: copy a column that is no wider, or widen the type");
    }
    let constants =
        defaults.filter_map(|it| if let DefaultValue::Constant(value) = &it.value { Some(value) } else { None });
    let mut texts = constants.map(|value| match encode_value(table.new.system, &field.ty, value) {
        Value::String(text) => text,
        other => other.to_string(),
    });
    if new.spellings.is_empty() && texts.any(|text| new.sql_type.as_ref().is_some_and(|ty| !ty.holds(&text))) {
        return Some("store its default, which is too wide for the SQL type of the column");
    }
    let source = source?;
    if dialect == Dialect::Sqlite && table.old.is_mapped() && field.optional && !source.optional {
        return Some("make a field of a mapped table optional, because SQLite cannot drop `NOT NULL`");
    }
    column_change(&column(table.old.system, source), &new, &|_| true)
}
