//! The statements that create tables, constraints, triggers and indexes.

use crate::column::spelled;
use crate::condition::Condition;
use crate::control_characters::escaped;
use crate::dialect::{Dialect, name, text, texts};
use crate::searched::canonical_record;
use crate::table::{Table, tables, unenforced};
use selvedge_spec::export::Unexportable;
use selvedge_spec::ir::{EntityId, SqlType, System};
use selvedge_spec::storage::{self, StoredColumn, column_name};
use std::collections::BTreeSet;

/// `SQLite` cannot alter constraints, but it can add and drop this column, which has no data and carries them.
const CHECKS_COLUMN: &str = "selvedge_checks";

/// The script that creates the schema of a system. Run it in one transaction.
///
/// # Errors
/// If the name of a table or a column cannot be used in SQL, a column is too coarse for `now`, or no index can sort a
/// timer.
pub fn schema(system: &System, dialect: Dialect) -> Result<String, Unexportable> {
    let system = &*system.service();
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
    sql += &crate::views::create(system, dialect)?;
    Ok(escaped(&format!("{sql}\n{}{}", own_tables(dialect), accept_version(system)), dialect))
}

/// The tables that all systems in a database share.
pub(crate) fn own_tables(dialect: Dialect) -> String {
    let seq = dialect.choose("bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY", "integer PRIMARY KEY AUTOINCREMENT");
    let created = format!("created_at {} NOT NULL DEFAULT CURRENT_TIMESTAMP", dialect.choose("timestamptz", "text"));
    // `UNIQUE` makes the indexes of the outbox. `CREATE INDEX IF NOT EXISTS` would lock the outbox of the other systems.
    format!(
        "CREATE TABLE IF NOT EXISTS selvedge_schema (system text NOT NULL, version text NOT NULL, PRIMARY KEY (system, version));
CREATE TABLE IF NOT EXISTS selvedge_outbox (
    seq {seq},
    system text NOT NULL, entity text NOT NULL, key text NOT NULL, event text NOT NULL, backlog bigint NOT NULL DEFAULT 0,
    UNIQUE (system, seq), UNIQUE (system, backlog, seq)
);
CREATE TABLE IF NOT EXISTS selvedge_backlogs (
    id bigint PRIMARY KEY, system text NOT NULL, seq bigint NOT NULL, due bigint, attempts bigint NOT NULL DEFAULT 0, cause text,
    UNIQUE (system, due, seq)
);
CREATE TABLE IF NOT EXISTS selvedge_leases (
    system text NOT NULL, id bigint NOT NULL, until bigint NOT NULL, messages text NOT NULL,
    PRIMARY KEY (system, id)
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

/// Records that the schema fits a declaration. Databases of earlier releases lack the table of fingerprints.
pub(crate) fn accept_version(system: &System) -> String {
    let key = texts(&[system.name.as_str(), version(system)]);
    let mut sql = "CREATE TABLE IF NOT EXISTS selvedge_fingerprints (
    system text NOT NULL, version text NOT NULL, \"table\" text NOT NULL, fingerprint text NOT NULL,
    PRIMARY KEY (system, version, \"table\")
);
"
    .to_owned();
    sql += &format!("DELETE FROM selvedge_fingerprints WHERE (system, version) = ({key});\n");
    for (index, entity) in system.entities.iter().enumerate() {
        let values = texts(&[storage::table_name(entity), storage::fingerprint(system, EntityId(index))]);
        sql += &format!("INSERT INTO selvedge_fingerprints VALUES ({key}, {values});\n");
    }
    format!("{sql}INSERT INTO selvedge_schema VALUES ({key});\n")
}

pub(crate) fn create_table(table: &Table<'_>, dialect: Dialect) -> String {
    let definitions = |column: &StoredColumn, suffix: &str| {
        let each = column.leaves().iter().map(|it| format!("{} {}{suffix}", name(&it.name), dialect.declared_type(it)));
        each.collect::<Vec<_>>()
    };
    let key = &table.columns[0];
    let mut columns = definitions(key, if key.parts.is_empty() { " PRIMARY KEY" } else { "" });
    columns.extend(definitions(&table.columns[1], " NOT NULL"));
    for (field, column) in table.entity.fields.iter().zip(&table.columns[2..]) {
        columns.extend(definitions(column, if field.optional { "" } else { dialect.choose(" NOT NULL", "") }));
    }
    if !key.parts.is_empty() {
        columns.push(format!("PRIMARY KEY ({})", table.column_names(&key.name).join(", ")));
    }
    let options = dialect.choose("", " STRICT, WITHOUT ROWID");
    let create = format!("CREATE TABLE {} (\n    {}\n){options};\n", name(&table.name), columns.join(",\n    "));
    let indexes: String = table.set_columns().iter().map(|column| create_index(table, column)).collect();
    let enums = dialect.choose(create_enums(table), String::new());
    enums + &create + &indexes + &add_checks(table, dialect) + &create_trigger(table, &table.moves(), dialect)
}

/// Creates the enums of a table, unless another table has them too. An enum has the spellings of all its columns.
pub(crate) fn create_enums(table: &Table<'_>) -> String {
    let all = labels(table.system);
    let each = enums(table).map(|ty| {
        let labels: Vec<_> = all.iter().filter(|(of, _)| of == ty).map(|(_, label)| label).collect();
        let create = format!("CREATE TYPE {} AS ENUM ({})", name(ty), texts(&labels));
        format!("DO $$ BEGIN {create}; EXCEPTION WHEN duplicate_object THEN NULL; END $$;\n")
    });
    each.collect()
}

fn enum_name(column: &StoredColumn) -> Option<&String> {
    if let Some(SqlType::Enum(name)) = &column.sql_type { Some(name) } else { None }
}

fn enums<'t>(table: &'t Table<'_>) -> impl Iterator<Item = &'t String> {
    table.columns.iter().flat_map(StoredColumn::leaves).filter_map(enum_name)
}

/// Each label that a system stores in an enum, after the name of the enum, in declared order.
fn labels(system: &System) -> Vec<(String, String)> {
    let columns: Vec<_> = system.entities.iter().flat_map(|entity| storage::columns(system, entity)).collect();
    let typed = columns.iter().flat_map(StoredColumn::leaves).filter_map(|it| Some((enum_name(it)?, &it.spellings)));
    let all = typed.flat_map(|(ty, spellings)| spellings.iter().map(|it| (ty.clone(), it.stored.clone())));
    let mut seen = BTreeSet::new();
    all.filter(|label| seen.insert(label.clone())).collect()
}

/// The statements that add the labels which only the new version of a table stores in an enum that the old one has.
pub(crate) fn new_labels(old: &Table<'_>, new: &Table<'_>) -> String {
    let known = labels(old.system);
    let is_new = |(name, label): &&(String, String)| {
        known.iter().any(|(known, _)| known == name) && !known.contains(&(name.clone(), label.clone()))
    };
    let all = labels(new.system);
    let added = all.iter().filter(is_new).filter(|(name, _)| enums(new).any(|it| it == name));
    added.map(|(ty, label)| format!("ALTER TYPE {} ADD VALUE IF NOT EXISTS {};\n", name(ty), text(label))).collect()
}

pub(crate) fn index_name(table: &Table<'_>, column: &str) -> String {
    name(&format!("selvedge_{}_by_{column}", table.name))
}

pub(crate) fn create_index(table: &Table<'_>, column: &str) -> String {
    let mut columns = table.column_names(column);
    if column != "state" {
        columns.extend(table.column_names("state"));
    }
    format!("CREATE INDEX {} ON {} ({});\n", index_name(table, column), name(&table.name), columns.join(", "))
}

/// The quoted name and the definition of each constraint.
pub(crate) fn checks(table: &Table<'_>, dialect: Dialect) -> Vec<(String, String)> {
    // An adopted table may lack `NOT NULL`.
    let is_not_null = |part: &Condition| {
        dialect == Dialect::Postgres
            && !table.is_mapped()
            && matches!(part, Condition::Present(place) if place.path.is_empty() && table.field(&place.column).is_some_and(|it| !it.optional))
    };
    let checks = table.requirements().iter().filter_map(|it| {
        let condition = Condition::all(it.condition.clone().conjuncts().into_iter().filter(|part| !is_not_null(part)));
        // `CHECK` alone accepts NULL.
        let sql = format!("CONSTRAINT {} CHECK (({}) IS TRUE)", name(&it.name), table.sql(&condition, dialect)?);
        Some((name(&it.name), sql))
    });
    // Another program may write a mapped table, and spell a record so that commands do not find it.
    let spellings = table.searched_texts(dialect).into_iter().filter(|_| table.is_mapped()).map(|(_, field)| {
        let column = name(&column_name(field));
        let own = name(&format!("spelling_of_{}", column_name(field)));
        let canonical = canonical_record(table.system, &field.ty, &column);
        (own.clone(), format!("CONSTRAINT {own} CHECK ({column} = {canonical})"))
    });
    checks.chain(spellings).collect()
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
    let trigger = trigger_name(table);
    let key = table.column_names(&column_name(&table.entity.key));
    let column = &table.columns[1];
    // `open` reads the moves back from the texts in the trigger, so numbers are texts here too.
    let [old, new] = ["OLD", "NEW"].map(|row| match (column.name.as_str(), &column.sql_type) {
        ("state", None) => format!("{row}.state"),
        (other, _) => format!("CAST({row}.{} AS text)", name(other)),
    });
    let moves = moves.iter().filter(|(from, to)| from != to).map(|(from, to)| {
        format!("\n        OR {old} = {} AND {new} = {}", text(spelled(column, from)), text(spelled(column, to)))
    });
    let head = format!(
        "CREATE TRIGGER {trigger} AFTER UPDATE OF {}, {} ON {} FOR EACH ROW\n    WHEN ({}NOT ({old} = {new}{}))",
        key.join(", "),
        name(&column.name),
        name(&table.name),
        key.iter().map(|part| format!("OLD.{part} != NEW.{part} OR ")).collect::<String>(),
        moves.collect::<String>()
    );
    let places = vec!["%"; key.len()].join(", ");
    let key = key.iter().map(|part| format!("OLD.{part}")).collect::<Vec<_>>().join(", ");
    let message = format!("a row of {} keeps its key, and changes its state only by a declared move", table.name);
    match dialect {
        Dialect::Postgres => format!(
            "CREATE FUNCTION {trigger}() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN\n    \
             RAISE '{message}: row {places}, from % to %', {key}, {old}, {new} USING ERRCODE = 'check_violation';\n\
             END $$;\n{head}\n    EXECUTE FUNCTION {trigger}();\n"
        ),
        Dialect::Sqlite => format!("{head}\n    BEGIN SELECT RAISE(ABORT, '{message}'); END;\n"),
    }
}

pub(crate) fn drop_trigger(table: &Table<'_>, dialect: Dialect) -> String {
    let trigger = trigger_name(table);
    dialect.choose(format!("DROP FUNCTION {trigger} CASCADE;\n"), format!("DROP TRIGGER {trigger};\n"))
}
