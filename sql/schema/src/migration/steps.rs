//! The SQL of a migration. It alters tables in place, so the user's own columns, indexes and foreign keys remain.
//!
//! On `PostgreSQL` an online step reads no rows while commands wait: `before` adds the changed constraints as `NOT VALID`,
//! and `after` validates them before it takes a lock that commands need.

use super::data::{convert_rows, save_results};
use super::mapping::{Mapping, TableMapping};
use crate::ddl::{self, version};
use crate::dialect::{Dialect, name, text, texts};
use crate::table::Table;
use selvedge_spec::export::Unexportable;
use selvedge_spec::ir::{Field, System};
use selvedge_spec::storage::{self, column_name};

/// The longest wait for a lock, during which commands wait too. `PostgreSQL` cancels an autovacuum that is in the way
/// only after a second.
const LOCK_TIMEOUT: &str = "1200ms";

pub(super) struct Scripts {
    pub(super) before: String,
    pub(super) after: Option<String>,
    pub(super) undo: Option<String>,
}

pub(super) fn scripts(
    [old, new]: [&System; 2],
    mapping: &Mapping<'_>,
    offline: bool,
    dialect: Dialect,
) -> Result<Scripts, Unexportable> {
    let is_changed = |it: &&TableMapping<'_>| {
        ddl::create_table(it.old, dialect) != ddl::create_table(it.new, dialect) || it.converts_rows()
    };
    let changed: Vec<_> = mapping.kept.iter().filter(is_changed).collect();
    let lock = wait_for_commands(new, dialect);
    let mut before = header(new, &[old], "before the new code starts", dialect) + &lock;
    for table in &changed {
        before += &save_results(mapping, table, dialect).map_err(|reason| Unexportable {
            place: format!("the options for `{}`", table.new.entity.name),
            words: format!("a step cannot compute them, because {reason}"),
        })?;
    }
    before.extend(changed.iter().map(|table| expand(table, offline, dialect)));
    before.extend(mapping.added.iter().map(|table| ddl::create_table(table, dialect)));
    before += &ddl::accept_version(new);
    let mut contraction: String = changed.iter().map(|table| contract(table, offline, dialect)).collect();
    contraction += &(drop_tables(&mapping.removed, dialect) + &refuse_version(old));
    if offline {
        return Ok(Scripts { before: before + &contraction, after: None, undo: None });
    }
    let mut after = header(new, &[old, new], "after the old code has stopped", dialect);
    after.extend(changed.iter().filter(|_| dialect == Dialect::Postgres).map(|table| validate(table)));
    after += &(lock.clone() + &contraction);
    let mut undo = header(old, &[old, new], "after the new code has stopped", dialect) + &lock;
    undo.extend(changed.iter().map(|table| restore(table, dialect)));
    undo += &(drop_tables(&mapping.added, dialect) + &refuse_version(new));
    Ok(Scripts { before, after: Some(after), undo: Some(undo) })
}

/// Waits for other steps of the system, and fails unless the schema accepts exactly these versions.
fn header(target: &System, accepted: &[&System], when: &str, dialect: Dialect) -> String {
    let versions: Vec<_> = accepted.iter().map(|system| version(system)).collect();
    let constraint = name(&format!("this step needs the schema of version {}", versions.join(" and ")));
    let system = text(target.name.as_str());
    // `LOCK` fails outside a transaction, and this mode keeps out no command. Deferred triggers of the user's own
    // constraints would forbid `ALTER TABLE` after an update.
    let settings = format!(
        "SET LOCAL lock_timeout = '{LOCK_TIMEOUT}';
SET CONSTRAINTS ALL IMMEDIATE;
LOCK TABLE selvedge_schema IN ROW EXCLUSIVE MODE;
SELECT FROM selvedge_schema WHERE system = {system} FOR UPDATE;
"
    );
    format!(
        "-- Migrates {} to version {:?}, written by `selvedge migrate`. Run it in one transaction, {when}.
{}CREATE TEMPORARY TABLE selvedge_guard (fits boolean CONSTRAINT {constraint} CHECK (fits));
INSERT INTO selvedge_guard SELECT count(*) = {} AND count(*) = count(*) FILTER (WHERE version IN ({}))
    FROM selvedge_schema WHERE system = {system};
DROP TABLE selvedge_guard;

",
        target.name,
        version(target),
        dialect.choose(settings.as_str(), ""),
        versions.len(),
        texts(&versions),
    )
}

/// Takes the advisory lock that every command of the system shares before it reads the version.
fn wait_for_commands(system: &System, dialect: Dialect) -> String {
    // The number that `selvedge-sql` gives this lock in every release (FNV-1a).
    let bytes = ["system", system.name.as_str()].into_iter().flat_map(|part| part.bytes().chain([0]));
    let hash =
        bytes.fold(0xcbf2_9ce4_8422_2325_u64, |hash, byte| (hash ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3));
    dialect.choose(format!("SELECT pg_advisory_xact_lock({});\n", hash >> 1), String::new())
}

fn refuse_version(system: &System) -> String {
    let (name, version) = (text(system.name.as_str()), text(version(system)));
    format!("DELETE FROM selvedge_schema WHERE system = {name} AND version = {version};\n")
}

fn drop_tables(tables: &[&Table<'_>], dialect: Dialect) -> String {
    tables.iter().map(|it| format!("{}DROP TABLE {};\n", ddl::drop_trigger(it, dialect), name(&it.name))).collect()
}

fn alter(table: &Table<'_>, action: &str) -> String {
    format!("ALTER TABLE {} {action};\n", name(&table.name))
}

/// The constraints of one table that the other lacks or defines differently.
fn own_checks(table: &Table<'_>, other: &Table<'_>, dialect: Dialect) -> Vec<(String, String)> {
    let others = ddl::checks(other, dialect);
    ddl::checks(table, dialect).into_iter().filter(|check| !others.contains(check)).collect()
}

/// The statements that drop the constraints of `from`, and those that add the ones of `to`. Online, `PostgreSQL` keeps
/// equal constraints and does not test the stored rows, which the proof covers.
fn replace_checks(from: &Table<'_>, to: &Table<'_>, offline: bool, dialect: Dialect) -> [String; 2] {
    if offline || dialect == Dialect::Sqlite {
        return [ddl::drop_checks(from, dialect), ddl::add_checks(to, dialect)];
    }
    let (dropped, added) = (own_checks(from, to, dialect), own_checks(to, from, dialect));
    let drop = |(name, _): &(String, String)| alter(from, &format!("DROP CONSTRAINT IF EXISTS {name}"));
    let add = |(_, sql): &(String, String)| alter(to, &format!("ADD {sql} NOT VALID"));
    [dropped.iter().chain(&added).map(drop).collect(), added.iter().map(add).collect()]
}

/// The columns that were optional and become required, each with the name of a constraint that stands in for `NOT NULL` until it
/// has been validated. `SET NOT NULL` alone would read the table while commands wait.
fn newly_required(mapping: &TableMapping<'_>) -> Vec<(String, String)> {
    let was_optional = |field: &Field| mapping.source(&column_name(field)).is_some_and(|source| source.optional);
    let columns = mapping.new.fields().filter(|field| !field.optional && was_optional(field)).map(column_name);
    columns.map(|column| (name(&column), name(&format!("selvedge_has_{column}")))).collect()
}

/// Makes a table fit the new code.
fn expand(mapping: &TableMapping<'_>, offline: bool, dialect: Dialect) -> String {
    let TableMapping { old, new, .. } = mapping;
    let is_postgres = dialect == Dialect::Postgres;
    let [drop_checks, add_checks] = replace_checks(old, new, offline, dialect);
    let mut sql = ddl::drop_trigger(old, dialect) + &drop_checks;
    for column in old.set_columns().difference(&new.set_columns()) {
        sql += &format!("DROP INDEX IF EXISTS {};\n", ddl::index_name(old, column));
    }
    for (to, from) in &mapping.renamed_columns {
        sql += &alter(new, &format!("RENAME COLUMN {} TO {}", name(from), name(to)));
    }
    if is_postgres {
        sql += &(ddl::create_enums(new) + &ddl::new_labels(old, new));
    }
    let added = mapping.added().map(|field| (field, storage::column(new.system, field)));
    for (field, stored) in added.flat_map(|(field, it)| it.leaves().to_vec().into_iter().map(move |leaf| (field, leaf)))
    {
        let mut column = format!("{} {}", name(&stored.name), dialect.declared_type(&stored));
        // Old code creates rows without the new columns, so it needs their defaults in the schema.
        if let Some(value) = mapping.column_default(field).filter(|_| !offline) {
            column += &format!(" DEFAULT {}", dialect.stored_constant(&stored, &value));
        }
        if is_postgres && !offline && !field.optional {
            column += " NOT NULL";
        }
        sql += &alter(new, &format!("ADD COLUMN {column}"));
    }
    if offline {
        sql += &convert_rows(mapping, dialect);
    }
    for field in new.fields().filter(|_| is_postgres) {
        let column = column_name(field);
        let was_optional = mapping.source(&column).is_none_or(|source| source.optional);
        if was_optional != field.optional && (offline || field.optional) {
            let verb = if field.optional { "DROP" } else { "SET" };
            sql += &alter(new, &format!("ALTER COLUMN {} {verb} NOT NULL", name(&column)));
        }
    }
    for (column, check) in newly_required(mapping).iter().filter(|_| is_postgres && !offline) {
        sql += &alter(new, &format!("ADD CONSTRAINT {check} CHECK ({column} IS NOT NULL) NOT VALID"));
    }
    sql.extend(new.set_columns().difference(&old.set_columns()).map(|column| ddl::create_index(new, column)));
    let moves = if offline { new.moves() } else { &new.moves() | &old.moves() };
    let [hold_back, _] = old_checks(mapping, dialect);
    sql + &add_checks + &hold_back + &ddl::create_trigger(new, &moves, dialect)
}

/// The statements that keep the old constraints in force under other names, and those that drop them.
fn old_checks(mapping: &TableMapping<'_>, dialect: Dialect) -> [String; 2] {
    let TableMapping { old, new, .. } = mapping;
    let kept = own_checks(old, new, dialect).into_iter().filter(|_| mapping.holds_back).map(|(own, sql)| {
        let renamed = name(&format!("until after.sql: {}", own.trim_matches('"')));
        (sql.replacen(&own, &renamed, 1), renamed)
    });
    let (definitions, names): (Vec<_>, Vec<_>) = kept.unzip();
    if dialect == Dialect::Sqlite && !names.is_empty() {
        let column = format!("ADD COLUMN selvedge_old_checks integer AS (NULL)\n    {}", definitions.join("\n    "));
        return [alter(new, &column), alter(new, "DROP COLUMN selvedge_old_checks")];
    }
    [
        definitions.iter().map(|sql| alter(new, &format!("ADD {sql} NOT VALID"))).collect(),
        names.iter().map(|name| alter(new, &format!("DROP CONSTRAINT {name}"))).collect(),
    ]
}

/// Tests the stored rows against the new constraints of `PostgreSQL`. Commands go on meanwhile.
fn validate(mapping: &TableMapping<'_>) -> String {
    let changed = own_checks(mapping.new, mapping.old, Dialect::Postgres).into_iter().map(|(name, _)| name);
    let names = changed.chain(newly_required(mapping).into_iter().map(|(_, check)| check));
    names.map(|name| alter(mapping.new, &format!("VALIDATE CONSTRAINT {name}"))).collect()
}

/// Removes what only the old code needs.
fn contract(mapping: &TableMapping<'_>, offline: bool, dialect: Dialect) -> String {
    let TableMapping { old, new, .. } = mapping;
    let [_, mut sql] = old_checks(mapping, dialect);
    sql.extend(mapping.removed().map(|field| drop_column(old, field)));
    if !offline && dialect == Dialect::Postgres {
        for field in mapping.added().filter(|field| mapping.column_default(field).is_some()) {
            sql += &alter(new, &format!("ALTER COLUMN {} DROP DEFAULT", name(&column_name(field))));
        }
        for (column, check) in newly_required(mapping) {
            sql += &alter(new, &format!("ALTER COLUMN {column} SET NOT NULL"));
            sql += &alter(new, &format!("DROP CONSTRAINT {check}"));
        }
    }
    if !offline && !old.moves().is_subset(&new.moves()) {
        sql += &(ddl::drop_trigger(new, dialect) + &ddl::create_trigger(new, &new.moves(), dialect));
    }
    sql
}

/// Takes an online [`expand`] back.
fn restore(mapping: &TableMapping<'_>, dialect: Dialect) -> String {
    let TableMapping { old, new, .. } = mapping;
    let [drop_checks, add_checks] = replace_checks(new, old, false, dialect);
    let [_, drop_old_checks] = old_checks(mapping, dialect);
    let mut sql = ddl::drop_trigger(new, dialect) + &drop_checks + &drop_old_checks;
    sql.extend(mapping.added().map(|field| drop_column(new, field)));
    if dialect == Dialect::Postgres {
        sql.extend(newly_required(mapping).iter().map(|(_, check)| alter(old, &format!("DROP CONSTRAINT {check}"))));
        for (column, _) in newly_required(&TableMapping::by_name(new, old)) {
            sql += &alter(old, &format!("ALTER COLUMN {column} SET NOT NULL"));
        }
    }
    sql + &add_checks + &ddl::create_trigger(old, &old.moves(), dialect)
}

fn drop_column(table: &Table<'_>, field: &Field) -> String {
    table
        .column_names(&column_name(field))
        .iter()
        .map(|column| alter(table, &format!("DROP COLUMN {column}")))
        .collect()
}
