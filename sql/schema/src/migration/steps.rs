//! The SQL of a migration. It alters tables in place, so the user's own columns, indexes and foreign keys remain.
//!
//! On `PostgreSQL` an online step reads no rows while commands wait: `before` adds the changed constraints as `NOT VALID`,
//! and `after` validates them before it takes a lock that commands need. `indexes` builds those of timers concurrently.

use super::backfill::{self, Trigger};
use super::data::{convert_rows, save_results};
use super::mapping::{Mapping, TableMapping};
use super::new_data::refuse_loss;
use super::premises::{DataTests, test};
use super::privileges;
use crate::audit::refusal;
use crate::ddl::{self, version};
use crate::dialect::{Dialect, dollar_quoted, name, text, texts};
use crate::step;
use crate::table::Table;
use crate::views::ViewSchema;
use selvedge_spec::export::Unexportable;
use selvedge_spec::ir::{Field, System};
use selvedge_spec::storage::{self, column_name};
use std::cell::OnceCell;
use std::collections::BTreeSet;

/// The longest wait for a lock, during which commands wait too. `PostgreSQL` cancels an autovacuum that is in the way
/// only after a second.
pub(super) const LOCK_TIMEOUT: &str = "1200ms";

const DISCARD_WARNING: &str = "-- Unlike undo.sql, this deletes the data in the new tables and columns.\n";

pub(super) struct Scripts {
    pub(super) before: String,
    pub(super) backfill: Option<String>,
    pub(super) indexes: Option<String>,
    pub(super) after: Option<String>,
    pub(super) undo: Option<String>,
    pub(super) undo_and_discard: Option<String>,
}

pub(super) fn scripts(
    [old, new]: [&System; 2],
    mapping: &Mapping<'_>,
    tests: &DataTests,
    offline: bool,
    dialect: Dialect,
) -> Result<Scripts, Unexportable> {
    let is_changed = |it: &&TableMapping<'_>| {
        ddl::create_table(it.old, dialect) != ddl::create_table(it.new, dialect) || it.converts_rows()
    };
    let changed: Vec<_> = mapping.kept.iter().filter(is_changed).collect();
    let lock = dialect.choose(format!("SELECT pg_advisory_xact_lock({});\n", system_lock(new)), String::new());
    let [from, to] = [old, new].map(version);
    let cannot_compute = |place: String, reason: &str| Unexportable {
        place,
        words: format!("a step cannot compute them, because {reason}"),
    };
    let in_options = |reason: &str| cannot_compute("the options".to_owned(), reason);
    let mut before = header(new, &[from], None, "before the new code starts", dialect);
    before.extend([&test(&tests.before_lock, dialect), &lock, &test(&tests.under_lock, dialect)].map(String::as_str));
    let old_views = ViewSchema::new(old, dialect)?;
    let new_views = ViewSchema::new(new, dialect)?;
    let [remember_readers, grant_readers] = privileges::keep(&old_views, &new_views, dialect);
    before += &remember_readers;
    if offline {
        before += &old_views.drop(&ViewSchema::default());
    }
    for table in changed.iter().filter(|table| !table.backfills) {
        let place = || format!("the options for `{}`", table.new.entity.name);
        before += &save_results(mapping, table, dialect).map_err(|reason| cannot_compute(place(), reason))?;
    }
    before.extend(changed.iter().map(|table| expand(table, offline, dialect)));
    before.extend(mapping.added.iter().map(|table| ddl::create_table(table, dialect)));
    let triggers = backfill::triggers(mapping, dialect).map_err(in_options)?;
    before.extend(triggers.iter().map(|Trigger { create, .. }| create.as_str()));
    let mut drop_triggers: String = triggers.iter().map(|Trigger { drop, .. }| drop.as_str()).collect();
    let marker = (!triggers.is_empty()).then(|| backfill::marker(new, mapping));
    if let Some(marker) = &marker {
        before += &format!("INSERT INTO selvedge_schema VALUES ({});\n", texts(&[new.name.as_str(), marker]));
        drop_triggers += &delete_version(new, marker);
    }
    // On `SQLite` every step keeps all commands out while it reads the table, so batches would gain nothing.
    let has_batches = marker.is_some() && dialect == Dialect::Postgres;
    let batches = has_batches.then(|| backfill::batches(new, mapping)).transpose().map_err(in_options)?;
    if !has_batches {
        before += &(backfill::convert_all(mapping, dialect).map_err(in_options)? + &ddl::accept_version(new));
    }
    let mut contraction: String = changed.iter().map(|table| contract(table, offline, dialect)).collect();
    contraction += &(drop_tables(&mapping.removed, dialect) + &refuse_version(old));
    let end = step::end(dialect);
    if offline {
        contraction += &(test(&tests.after_conversion, dialect) + &new_views.create() + &grant_readers);
        return Ok(Scripts {
            before: before + &contraction + end,
            backfill: None,
            indexes: None,
            after: None,
            undo: None,
            undo_and_discard: None,
        });
    }
    let views = new_views.create_online(&old_views, &mapping.added, dialect);
    before += &(views.before + &grant_readers);
    contraction.insert_str(0, &old_views.drop(&new_views));
    let mut after = header(new, &[from, to], marker.as_deref(), "after the old code has stopped", dialect);
    after += &views.guard;
    after.extend(changed.iter().filter(|_| dialect == Dialect::Postgres).map(|table| validate(table)));
    after.extend([lock.as_str(), &drop_triggers, &contraction, end]);
    // A backfill can be taken back before it has accepted the new version.
    let needed = [from, marker.as_deref().unwrap_or(to)];
    let undo = |test: &str| {
        let mut sql = header(old, &needed, marker.as_ref().map(|_| to), "after the new code has stopped", dialect);
        // The test locks tables. Like a reader of a view, the step takes the lock of the view first.
        sql.extend([lock.as_str(), &drop_triggers, &new_views.drop(&old_views), test]);
        sql.extend(changed.iter().map(|table| restore(table, dialect)));
        sql + &drop_tables(&mapping.added, dialect) + &refuse_version(new) + end
    };
    let test_of_loss = refuse_loss(mapping, &tests.new_messages, dialect).map_err(in_options)?;
    Ok(Scripts {
        before: before + end,
        backfill: batches,
        indexes: views.indexes,
        after: Some(after),
        undo: Some(undo(test_of_loss.as_deref().unwrap_or_default())),
        undo_and_discard: test_of_loss.map(|_| DISCARD_WARNING.to_owned() + &undo("")),
    })
}

/// Waits for other steps of the system, and fails unless the schema has exactly these versions, apart from `ignored`.
fn header(target: &System, versions: &[&str], ignored: Option<&str>, when: &str, dialect: Dialect) -> String {
    let others = ignored.map(|version| format!(" AND version != {}", text(version))).unwrap_or_default();
    let problem = text(&format!("this step needs the schema of version {}", versions.join(" and ")));
    let system = text(target.name.as_str());
    // At a stricter level, the step would not see the commands for whose end it has waited.
    // `LOCK` fails outside a transaction, and this mode keeps out no command. Deferred triggers of the user's own
    // constraints would forbid `ALTER TABLE` after an update. A statement fails if a policy would hide rows from it.
    let settings = format!(
        "SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
SET LOCAL lock_timeout = '{LOCK_TIMEOUT}';
SET LOCAL row_security = off;
SET CONSTRAINTS ALL IMMEDIATE;
LOCK TABLE selvedge_schema IN ROW EXCLUSIVE MODE;
SELECT FROM selvedge_schema WHERE system = {system} FOR UPDATE;
"
    );
    // `SQLite` waits for its write lock only in a transaction that has not read yet.
    let write_lock = "DELETE FROM selvedge_schema WHERE 0 = 1;\n";
    format!(
        "-- Migrates {} to version {:?}, written by `selvedge migrate`. Run it in one transaction, {when}.
{}INSERT INTO selvedge_problems SELECT {problem} WHERE NOT (
    SELECT count(*) = {} AND count(*) = count(*) FILTER (WHERE version IN ({}))
    FROM selvedge_schema WHERE system = {system}{others});
{}
",
        target.name,
        version(target),
        step::begin(dialect.choose(settings.as_str(), write_lock), dialect),
        versions.len(),
        texts(versions),
        refusal("nothing was changed", dialect),
    )
}

/// The number of the advisory lock that every command of the system shares before it reads the version.
pub(super) fn system_lock(system: &System) -> u64 {
    // The number that `selvedge-sql` gives this lock.
    storage::hash(["system", system.name.as_str()]) >> 1
}

pub(super) fn refuse_version(system: &System) -> String {
    delete_version(system, version(system))
}

fn delete_version(system: &System, version: &str) -> String {
    let [name, version] = [system.name.as_str(), version].map(text);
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

/// The columns that were optional or get a backfill, and become required, each with the name of a constraint that stands in for `NOT NULL` until it
/// has been validated. `SET NOT NULL` alone would read the table while commands wait.
fn newly_required(mapping: &TableMapping<'_>) -> Vec<(String, String)> {
    let was_optional = |field: &Field| mapping.source(&column_name(field)).map_or(mapping.backfills, |it| it.optional);
    let columns = mapping.new.fields().filter(|field| !field.optional && was_optional(field)).map(column_name);
    columns.map(|column| (name(&column), name(&format!("selvedge_has_{column}")))).collect()
}

/// Returns true if a table keeps its old constraints until the second step, because it stores rows before it converts them.
fn checks_come_late(mapping: &TableMapping<'_>, dialect: Dialect) -> bool {
    mapping.backfills && dialect == Dialect::Sqlite
}

/// The changes of state that are allowed between the steps. A backfill can convert a row at the end of a move.
fn overlap_moves<'a>(mapping: &TableMapping<'a>) -> BTreeSet<(&'a str, &'a str)> {
    let declared = &mapping.new.moves() | &mapping.old.moves();
    let mut moves = declared.clone();
    for (source, target) in backfill::conversions(mapping).into_iter().filter(|_| mapping.backfills) {
        let starts = declared.iter().filter(|(_, to)| *to == source).map(|(from, _)| *from);
        moves.extend(starts.chain([source]).map(|from| (from, target)));
    }
    moves
}

/// Drops the indexes of the sets that only old code reads.
fn drop_indexes(mapping: &TableMapping<'_>) -> String {
    let TableMapping { old, new, .. } = mapping;
    let unread = &old.set_columns() - &new.set_columns();
    unread.iter().map(|column| format!("DROP INDEX IF EXISTS {};\n", ddl::index_name(old, column))).collect()
}

/// Makes a table fit the new code.
fn expand(mapping: &TableMapping<'_>, offline: bool, dialect: Dialect) -> String {
    let TableMapping { old, new, .. } = mapping;
    let is_postgres = dialect == Dialect::Postgres;
    let [drop_checks, add_checks] = if checks_come_late(mapping, dialect) {
        Default::default()
    } else {
        replace_checks(old, new, offline, dialect)
    };
    let mut sql = ddl::drop_trigger(old, dialect) + &drop_checks;
    sql.extend(offline.then(|| drop_indexes(mapping)));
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
        if is_postgres && !offline && !field.optional && !mapping.backfills {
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
    let moves = if offline { new.moves() } else { overlap_moves(mapping) };
    // Until the second step, rows can be in states that only the old version spells.
    let mut both = Table {
        name: new.name.clone(),
        columns: new.columns.clone(),
        requirements: OnceCell::new(),
        legal: OnceCell::new(),
        ..**new
    };
    both.columns[1].spellings.extend(old.columns[1].spellings.iter().filter(|_| !offline).cloned());
    let [hold_back, _] = old_checks(mapping, dialect);
    sql + &add_checks + &hold_back + &ddl::create_trigger(&both, &moves, dialect)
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
    let [drop_checks, add_checks] =
        if checks_come_late(mapping, dialect) { replace_checks(old, new, false, dialect) } else { Default::default() };
    sql.extend((!offline).then(|| drop_indexes(mapping)));
    sql.extend([drop_checks, drop_columns(old, mapping.removed(), dialect), add_checks]);
    if !offline && dialect == Dialect::Postgres {
        for field in mapping.added().filter(|field| mapping.column_default(field).is_some()) {
            sql += &alter(new, &format!("ALTER COLUMN {} DROP DEFAULT", name(&column_name(field))));
        }
        for (column, check) in newly_required(mapping) {
            sql += &alter(new, &format!("ALTER COLUMN {column} SET NOT NULL"));
            sql += &alter(new, &format!("DROP CONSTRAINT {check}"));
        }
    }
    if !offline && overlap_moves(mapping) != new.moves() {
        sql += &(ddl::drop_trigger(new, dialect) + &ddl::create_trigger(new, &new.moves(), dialect));
    }
    sql
}

/// Takes an online [`expand`] back.
fn restore(mapping: &TableMapping<'_>, dialect: Dialect) -> String {
    let TableMapping { old, new, .. } = mapping;
    let [drop_checks, add_checks] =
        if checks_come_late(mapping, dialect) { Default::default() } else { replace_checks(new, old, false, dialect) };
    let [_, drop_old_checks] = old_checks(mapping, dialect);
    let mut sql = ddl::drop_trigger(new, dialect) + &drop_checks + &drop_old_checks;
    if dialect == Dialect::Postgres {
        sql.extend(newly_required(mapping).iter().map(|(_, check)| alter(old, &format!("DROP CONSTRAINT {check}"))));
        for (column, _) in newly_required(&TableMapping::by_name(new, old)) {
            sql += &alter(old, &format!("ALTER COLUMN {column} SET NOT NULL"));
        }
    }
    sql + &drop_columns(new, mapping.added(), dialect) + &add_checks + &ddl::create_trigger(old, &old.moves(), dialect)
}

/// Drops columns, unless an index or a constraint of the user covers them together with others. `PostgreSQL` would drop
/// that too, and `SQLite` refuses by itself.
fn drop_columns<'a>(table: &Table<'_>, fields: impl Iterator<Item = &'a Field>, dialect: Dialect) -> String {
    let columns: Vec<_> = fields.flat_map(|field| storage::column(table.system, field).leaves().to_vec()).collect();
    let drops: String = columns.iter().map(|it| alter(table, &format!("DROP COLUMN {}", name(&it.name)))).collect();
    if columns.is_empty() || dialect == Dialect::Sqlite {
        return drops;
    }
    let guard = format!(
        " DECLARE shared text := (SELECT string_agg(object, ', ') FROM (
    SELECT pg_describe_object(classid, objid, 0) AS object FROM pg_depend JOIN pg_attribute ON (attrelid, attnum) = (refobjid, refobjsubid)
    WHERE refclassid = 'pg_class'::regclass AND refobjid = {table}::regclass AND classid IN ('pg_class'::regclass, 'pg_constraint'::regclass)
    GROUP BY classid, objid HAVING count(DISTINCT attname IN ({names})) = 2) AS objects);
BEGIN
    IF shared IS NOT NULL THEN RAISE 'dropping a column would drop %: drop or replace that first', shared; END IF;
END ",
        table = text(&name(&table.name)),
        names = texts(&columns.iter().map(|it| &it.name).collect::<Vec<_>>()),
    );
    format!("DO {};\n{drops}", dollar_quoted(&guard))
}
