//! The statements that convert stored rows.
//!
//! Conditions and computed values read the rows as they are before the step. So the step first saves their results in a
//! temporary table, and only then changes any row or column.

use super::mapping::{Mapping, TableMapping};
use super::rows::DefaultValue;
use crate::dialect::{Dialect, name};
use crate::query::{Scope, Translated, Translator};
use crate::table::Table;
use selvedge_spec::interpret::wire::encode_value;
use selvedge_spec::ir::build;
use selvedge_spec::ir::{Expr, Root};
use selvedge_spec::storage::{self, column_name};

/// Saves the results of a table's conditions and values. Fails with the reason if SQL cannot compute one of them.
pub(super) fn save_results(all: &Mapping<'_>, mapping: &TableMapping<'_>, dialect: Dialect) -> Translated {
    if !mapping.computes() {
        return Ok(String::new());
    }
    let old = mapping.old;
    let translator = Translator::new(old.system, all.old_tables, dialect);
    let mut expressions: Vec<_> = mapping.splits.iter().map(|split| &split.condition).collect();
    for default in &mapping.defaults {
        expressions.extend(&default.condition);
        if let DefaultValue::Computed(value, _) = &default.value {
            expressions.push(value);
        }
    }
    let (scope, row, source) = Scope::new(&translator).scan(old.id, &expressions)?;

    let key = key_columns(old).into_iter().enumerate();
    let mut columns: Vec<_> = key.map(|(index, part)| format!("{}.{part} AS key_{index}", row.alias)).collect();
    let mut cases = String::new();
    for (index, split) in mapping.splits.iter().enumerate() {
        let selects = build::all([Expr::In(Root::Bound(0), [split.from].into()), split.condition.clone()]);
        cases += &format!(" WHEN {} THEN {index}", scope.is(&selects, true)?);
    }
    columns.extend((!cases.is_empty()).then(|| format!("CASE{cases} END AS split")));
    for (index, default) in mapping.defaults.iter().enumerate().filter(|(_, it)| it.constant().is_none()) {
        let applies = scope.is(default.condition.as_ref().unwrap_or(&Expr::ALWAYS), true)?;
        columns.push(format!("{applies} AS applies_{index}"));
        if let DefaultValue::Computed(value, _) = &default.value {
            columns.push(format!("CASE WHEN {applies} THEN {} END AS value_{index}", scope.value(value)?));
        }
    }
    let (results, columns) = (results_table(old), columns.join(",\n    "));
    let with = translator.with_clause().unwrap_or_default();
    Ok(format!("CREATE TEMPORARY TABLE {results} AS {with}SELECT\n    {columns}\n    FROM {source};\n"))
}

/// The quoted columns of the key, in an order that does not depend on that of a record's fields.
fn key_columns(table: &Table<'_>) -> Vec<String> {
    let mut columns = table.column_names(&column_name(&table.entity.key));
    columns.sort();
    columns
}

fn results_table(table: &Table<'_>) -> String {
    name(&format!("selvedge_results_of_{}", table.name))
}

/// Changes the states and fills in the defaults. The columns have their new names by now.
pub(super) fn convert_rows(mapping: &TableMapping<'_>, dialect: Dialect) -> String {
    let TableMapping { old, new, .. } = mapping;
    let (table, results) = (name(&new.name), results_table(old));
    let key =
        key_columns(new).into_iter().enumerate().map(|(index, part)| format!("saved.key_{index} = {table}.{part}"));
    let joined = format!("FROM {results} AS saved WHERE {}", key.collect::<Vec<_>>().join(" AND "));
    let state = name(&new.columns[1].name);
    let stored_state = format!("{table}.{state}");
    let is_in = |version: &Table<'_>, names: &[&str]| dialect.is_one_of(&version.columns[1], &stored_state, names);
    let spelled = |name: &str| dialect.stored_constant(&new.columns[1], &name.into());
    let mut sql = String::new();
    if !mapping.renamed_states.is_empty() {
        let renamed = mapping.renamed_states.iter();
        let cases: String =
            renamed.map(|(from, to)| format!(" WHEN {} THEN {}", is_in(old, &[from]), spelled(to))).collect();
        let rows = is_in(old, &mapping.renamed_states.keys().copied().collect::<Vec<_>>());
        // `ELSE` gives the constants the type of the column.
        sql += &format!("UPDATE {table} SET {state} = CASE{cases} ELSE {state} END WHERE {rows};\n");
    }
    for (index, split) in mapping.splits.iter().enumerate() {
        let to = spelled(mapping.state_name(split.to));
        sql += &format!("UPDATE {table} SET {state} = {to} {joined} AND saved.split = {index};\n");
    }
    for (index, default) in mapping.defaults.iter().enumerate() {
        let field = mapping.filled(default);
        let stored = storage::column(new.system, field);
        let value = match &default.value {
            DefaultValue::Constant(value) => {
                dialect.stored_constant(&stored, &encode_value(new.system, &field.ty, value))
            }
            DefaultValue::Computed(..) => format!("saved.value_{index}"),
        };
        let rows = default.constant().map_or(format!("{joined} AND saved.applies_{index} AND"), |_| "WHERE".into());
        let state = default.state.map(|it| format!(" AND {}", is_in(new, &[mapping.state_name(it)])));
        let (column, state) = (name(&stored.name), state.unwrap_or_default());
        sql += &format!("UPDATE {table} SET {column} = {value} {rows} {table}.{column} IS NULL{state};\n");
    }
    if mapping.computes() {
        sql += &format!("DROP TABLE {results};\n");
    }
    sql
}
