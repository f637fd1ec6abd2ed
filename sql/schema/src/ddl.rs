//! The statements that create tables, constraints, triggers and indexes.

use crate::condition::Condition;
use crate::dialect::{Dialect, name, text};
use crate::table::{Table, tables, unenforced};
use selvedge_spec::export::Unexportable;
use selvedge_spec::ir::System;
use selvedge_spec::storage::{self, column_name};
use std::collections::BTreeSet;

/// `SQLite` cannot alter constraints, but it can add and drop this column, which has no data and carries them.
const CHECKS_COLUMN: &str = "selvedge_checks";

/// The script that creates the schema of a system. Run it in one transaction.
///
/// # Errors
/// If the name of a table or a column cannot be used in SQL.
pub fn schema(system: &System, dialect: Dialect) -> Result<String, Unexportable> {
    let tables = tables(system)?;
    let mut sql =
        format!("-- The schema of {}, written by `selvedge export sql`. Run it in one transaction.\n", system.name);
    for command in system.commands.iter().filter(|_| dialect == Dialect::Postgres) {
        sql += &format!("-- `{}` {}.\n", command.name, storage::isolation(&storage::reads(system, command)).describe());
    }
    for rule in unenforced(system, &tables) {
        sql += &format!("-- No constraint enforces the rule `{}`.\n", rule.name);
    }
    for table in &tables {
        sql += &format!("\n{}", create_table(table, dialect));
    }
    Ok(format!("{sql}\n{}{}", own_tables(dialect), accept_version(system)))
}

/// The tables that all systems in a database share.
fn own_tables(dialect: Dialect) -> String {
    let seq = dialect.choose("bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY", "integer PRIMARY KEY AUTOINCREMENT");
    let created = format!("created_at {} NOT NULL DEFAULT CURRENT_TIMESTAMP", dialect.choose("timestamptz", "text"));
    format!(
        "CREATE TABLE IF NOT EXISTS selvedge_schema (system text NOT NULL, version text NOT NULL, PRIMARY KEY (system, version));
CREATE TABLE IF NOT EXISTS selvedge_outbox (
    seq {seq},
    system text NOT NULL, entity text NOT NULL, key text NOT NULL, event text NOT NULL
);
CREATE TABLE IF NOT EXISTS selvedge_requests (
    system text NOT NULL, key text NOT NULL, command text NOT NULL, reply text NOT NULL,
    {created},
    PRIMARY KEY (system, key)
);
CREATE TABLE IF NOT EXISTS selvedge_history (
    seq {seq},
    system text NOT NULL, command text NOT NULL, reply text NOT NULL,
    {created}
);
"
    )
}

pub(crate) fn version(system: &System) -> &str {
    system.version.as_deref().unwrap_or_default()
}

pub(crate) fn accept_version(system: &System) -> String {
    format!("INSERT INTO selvedge_schema VALUES ({}, {});\n", text(system.name.as_str()), text(version(system)))
}

pub(crate) fn create_table(table: &Table<'_>, dialect: Dialect) -> String {
    let mut columns = Vec::new();
    for field in table.fields() {
        let place = table.place(field);
        let column = format!("{} {}", name(&place.column), dialect.column_type(place.ty));
        if columns.is_empty() {
            columns = vec![format!("{column} PRIMARY KEY"), "\"state\" text NOT NULL".to_owned()];
        } else {
            columns.push(column + if field.optional { "" } else { dialect.choose(" NOT NULL", "") });
        }
    }
    let options = dialect.choose("", " STRICT, WITHOUT ROWID");
    let create = format!("CREATE TABLE {} (\n    {}\n){options};\n", name(&table.name), columns.join(",\n    "));
    let indexes: String = table.set_columns().iter().map(|column| create_index(table, column)).collect();
    create + &indexes + &add_checks(table, dialect) + &create_trigger(table, &table.moves(), dialect)
}

pub(crate) fn index_name(table: &Table<'_>, column: &str) -> String {
    name(&format!("selvedge_{}_by_{column}", table.name))
}

pub(crate) fn create_index(table: &Table<'_>, column: &str) -> String {
    let state = if column == "state" { "" } else { ", \"state\"" };
    format!("CREATE INDEX {} ON {} ({}{state});\n", index_name(table, column), name(&table.name), name(column))
}

/// The quoted name and the definition of each constraint.
pub(crate) fn checks(table: &Table<'_>, dialect: Dialect) -> Vec<(String, String)> {
    let is_not_null = |part: &Condition| {
        dialect == Dialect::Postgres
            && matches!(part, Condition::Present(place) if place.path.is_empty() && table.field(&place.column).is_some_and(|it| !it.optional))
    };
    let checks = table.requirements().into_iter().filter_map(|it| {
        let condition = Condition::all(it.condition.conjuncts().into_iter().filter(|part| !is_not_null(part)));
        // `CHECK` alone accepts NULL.
        let sql = format!("CONSTRAINT {} CHECK (({}) IS TRUE)", name(&it.name), dialect.condition(&condition)?);
        Some((name(&it.name), sql))
    });
    checks.collect()
}

/// Adds the constraints. Both databases test the existing rows.
pub(crate) fn add_checks(table: &Table<'_>, dialect: Dialect) -> String {
    let checks = checks(table, dialect).into_iter().map(|(_, sql)| sql);
    let (checks, table) = (checks.collect::<Vec<_>>(), name(&table.name));
    match dialect {
        Dialect::Postgres => format!("ALTER TABLE {table}\n    ADD {};\n", checks.join(",\n    ADD ")),
        Dialect::Sqlite => format!(
            "ALTER TABLE {table} ADD COLUMN {CHECKS_COLUMN} integer AS (NULL)\n    {};\n",
            checks.join("\n    ")
        ),
    }
}

pub(crate) fn drop_checks(table: &Table<'_>, dialect: Dialect) -> String {
    let each: Vec<_> =
        table.requirements().iter().map(|it| format!("\n    DROP CONSTRAINT IF EXISTS {}", name(&it.name))).collect();
    format!(
        "ALTER TABLE {}{};\n",
        name(&table.name),
        dialect.choose(each.join(","), format!(" DROP COLUMN {CHECKS_COLUMN}"))
    )
}

fn trigger_name(table: &Table<'_>) -> String {
    name(&format!("selvedge_{}_moves", table.name))
}

/// Creates the trigger that refuses a new key, and a change of state that is none of the moves.
pub(crate) fn create_trigger(table: &Table<'_>, moves: &BTreeSet<(&str, &str)>, dialect: Dialect) -> String {
    let (trigger, key) = (trigger_name(table), name(&column_name(&table.entity.key)));
    let moves = moves.iter().filter(|(from, to)| from != to);
    let moves: String =
        moves.map(|(from, to)| format!("\n        OR OLD.state = '{from}' AND NEW.state = '{to}'")).collect();
    let head = format!(
        "CREATE TRIGGER {trigger} AFTER UPDATE OF {key}, \"state\" ON {} FOR EACH ROW\n    \
         WHEN (OLD.{key} != NEW.{key} OR NOT (OLD.state = NEW.state{moves}))",
        name(&table.name)
    );
    let message = format!("a row of {} keeps its key, and changes its state only by a declared move", table.name);
    match dialect {
        Dialect::Postgres => format!(
            "CREATE FUNCTION {trigger}() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN\n    \
             RAISE '{message}: row %, from % to %', OLD.{key}, OLD.state, NEW.state USING ERRCODE = 'check_violation';\n\
             END $$;\n{head}\n    EXECUTE FUNCTION {trigger}();\n"
        ),
        Dialect::Sqlite => format!("{head}\n    BEGIN SELECT RAISE(ABORT, '{message}'); END;\n"),
    }
}

pub(crate) fn drop_trigger(table: &Table<'_>, dialect: Dialect) -> String {
    let trigger = trigger_name(table);
    dialect.choose(format!("DROP FUNCTION {trigger} CASCADE;\n"), format!("DROP TRIGGER {trigger};\n"))
}
