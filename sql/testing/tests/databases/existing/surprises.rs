//! Tables whose collations, triggers, policies and spellings would hide rows or writes.

use super::adoption::{RAILS, is_refused, rails, step};
use super::{Readable, outcome, rows};
use crate::support::{declare, dialect, fails, on_both, schema, sql};
use selvedge_sql::{Database, Error, migrate};
use selvedge_sql_schema::{Dialect, MigrationOptions, audit, migration};
use selvedge_sql_testing::Server;
use selvedge_tests::{OptionalProgram, need};
use serde_json::json;
use sqlx::{PgPool, Pool, Postgres, Sqlite};

on_both!(
    inexact_collations_are_refused,
    changed_and_skipped_writes_are_noticed,
    own_indexes_are_not_dropped_with_a_column
);

/// A declaration with one mapped table `t`, whose commands read the set of an `owner`.
fn declaration(key: &str, owner: &str, mapping: &str) -> String {
    format!(
        "context c @ \"1\" {{ record Id {{ tenant: String, n: Int, is_main: Bool }}
         entity T {{ key id: {key}; owner: {owner}; note: String?; states initial final Out; }} table T {{ {mapping} }}
         command Put(id: {key}, owner: {owner}, note: String?, other: Id) on T[id] {{
            put when absent && count(t in T: t.owner == input.owner) < input.other.n => create, set {{ owner, note }};
            kept when absent || present => keep; }} }}"
    )
}

async fn problems<B: Readable>(pool: &Pool<B>, text: &str) -> Vec<String> {
    let query = audit(&declare(text).system, dialect::<B>()).unwrap().sql;
    rows(pool, &query).await.into_iter().map(|cells| cells[2].clone()).collect()
}

async fn inexact_collations_are_refused<B: Readable>(pool: Pool<B>) {
    let text = declaration("String", "String", "");
    let mut collations = vec!["NOCASE", "RTRIM"];
    if dialect::<B>() == Dialect::Postgres {
        sql(&pool, "CREATE COLLATION loose (provider = icu, locale = 'und-u-ks-level2', deterministic = false)").await;
        collations = vec!["loose"];
    }
    for collation in collations {
        for column in ["id", "state", "owner", "note"] {
            let table = "CREATE TABLE t (id text PRIMARY KEY, state text, owner text, note text)";
            let table = table.replace(&format!("{column} text"), &format!("{column} text COLLATE {collation}"));
            sql(&pool, &format!("DROP TABLE IF EXISTS t; {table}")).await;
            if column == "note" {
                assert_eq!(problems(&pool, &text).await, [""; 0]);
            } else {
                is_refused(&pool, &step::<B>(&text), &[&format!("T has a collation in `{column}`")]).await;
            }
        }
    }
}

async fn changed_and_skipped_writes_are_noticed<B: Readable>(pool: Pool<B>) {
    RAILS.create(&pool, 3).await;
    sql(&pool, &step::<B>(RAILS.declaration)).await;
    let triggers = if dialect::<B>() == Dialect::Postgres {
        "CREATE FUNCTION own() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            NEW.guest_email := lower(NEW.guest_email); RETURN CASE WHEN NEW.room_no != 13 THEN NEW END; END $$;
         CREATE TRIGGER own BEFORE INSERT ON reservations FOR EACH ROW EXECUTE FUNCTION own()"
    } else {
        "CREATE TRIGGER skips BEFORE INSERT ON reservations WHEN NEW.room_no = 13 BEGIN SELECT RAISE(IGNORE); END;
         CREATE TRIGGER lowers AFTER INSERT ON reservations BEGIN UPDATE reservations SET guest_email = lower(guest_email); END"
    };
    sql(&pool, triggers).await;
    let database = Database::<rails::ReservationStore, B>::open(pool.clone()).await.unwrap();
    let mut shouting = RAILS.reserve(7, 7);
    shouting["Reserve"]["email"] = json!("ANN");
    for command in [RAILS.reserve(7, 13), shouting] {
        fails(outcome(&database, command).await, "row 7 of the table `reservations`: a trigger or a rule of your own");
    }
    assert_eq!(outcome(&database, RAILS.reserve(7, 7)).await.unwrap(), "reserved");
}

async fn own_indexes_are_not_dropped_with_a_column<B: Readable>(pool: Pool<B>) {
    let old = declaration("Int", "Int", "");
    let new = old.replace("\"1\"", "\"2\"").replace("note: String?;", "").replace("owner, note }", "owner }");
    let new = new.replace(" note: String?,", "");
    let options = MigrationOptions { drops: vec!["T.note".into()], offline: true, ..MigrationOptions::default() };
    let planned = migration(&declare(&old).system, &declare(&new).system, &options, dialect::<B>()).unwrap();
    sql(&pool, &(schema(&old, dialect::<B>()) + "CREATE UNIQUE INDEX mine ON t (owner, note)")).await;
    fails(migrate(&pool, &planned.before).await, "index mine");
    sql(&pool, "DROP INDEX mine").await;
    if dialect::<B>() == Dialect::Postgres {
        sql(&pool, "CREATE INDEX alone ON t (note); ALTER TABLE t ADD CONSTRAINT mine CHECK (owner > 0 OR note > '')")
            .await;
        fails(migrate(&pool, &planned.before).await, "constraint mine");
        sql(&pool, "ALTER TABLE t DROP CONSTRAINT mine").await;
    }
    sql(&pool, &planned.before).await;
}

#[tokio::test]
async fn sqlite_needs_one_spelling_of_each_searched_value() {
    let pool = crate::support::in_memory().await;
    let text = declaration("Id", "Id", "");
    let written = json!({ "is_main": true, "n": 0, "tenant": "a\n\"é\u{1}\u{7f}" }).to_string();
    let insert = |id: &str, owner: &str| format!("INSERT INTO t VALUES ('{id}', 'Out', '{owner}', NULL)");
    sql(&pool, "CREATE TABLE t (id text PRIMARY KEY, state text, owner text, note text)").await;
    let others = [
        written.replace(',', ", "),
        written.replace("\"is_main\":true,\"n\":0", "\"n\":0,\"is_main\":true"),
        written.replace('é', "\\u00e9"),
        written.replace(":0", ":-0"),
    ];
    for other in &others {
        for (row, field) in [(insert(other, &written), "id"), (insert(&written, other), "owner")] {
            sql(&pool, &format!("DELETE FROM t; {row}")).await;
            let expected = format!("spells `{field}` so that no command finds it; write {written}");
            assert_eq!(problems(&pool, &text).await, [expected]);
        }
    }
    sql(&pool, &format!("DELETE FROM t; {}; {}", insert(&written, &written), step::<Sqlite>(&text))).await;
    fails(migrate(&pool, &insert(&others[0], &written)).await, "spelling_of_id");

    let instants = "DROP TABLE t; CREATE TABLE t (id timestamp PRIMARY KEY, state text, owner integer, note text);
        INSERT INTO t VALUES ('2026-01-01 10:00:00', 'Out', 1, NULL), ('2026-01-01 10:00:00.000000', 'Out', 2, NULL)";
    sql(&pool, instants).await;
    assert_eq!(
        problems(&pool, &declaration("Timestamp", "Int", "id: timestamp;")).await,
        ["has the key of another row"]
    );
}

#[tokio::test]
async fn sqlite_adopts_no_table_that_resolves_conflicts_silently() {
    let pool = crate::support::in_memory().await;
    for clause in ["REPLACE", "IGNORE"] {
        let columns =
            format!("id integer PRIMARY KEY, state text, owner integer, note text UNIQUE on\n  conflict {clause}");
        sql(&pool, &format!("DROP TABLE IF EXISTS t; CREATE TABLE t ({columns})")).await;
        is_refused(&pool, &step::<Sqlite>(&declaration("Int", "Int", "")), &[&format!("ON CONFLICT {clause}")]).await;
    }
}

/// The program `sqlite3` runs each statement in a transaction of its own, unless the script starts one.
#[test]
fn a_failing_script_changes_nothing_under_the_program_sqlite3() {
    need!(Sqlite);
    let old = declaration("Int", "Int", "");
    let new = old.replace("\"1\"", "\"2\"").replace("owner, note }", "owner, note, more = input.note }");
    let new = new.replace("note: String?;", "note: String?; more: String?;");
    let planned =
        migration(&declare(&old).system, &declare(&new).system, &MigrationOptions::default(), Dialect::Sqlite);
    let bare =
        "CREATE TABLE t (id integer PRIMARY KEY, state text, owner integer, note text); INSERT INTO t (id) VALUES (1)";
    for (tables, script, mode) in [
        (schema(&old, Dialect::Sqlite) + "ALTER TABLE t ADD more text", planned.unwrap().before, ".bail on"),
        (bare.to_owned(), step::<Sqlite>(&old), ".bail off"),
    ] {
        let folder = tempfile::tempdir().unwrap();
        std::fs::write(folder.path().join("step.sql"), script).unwrap();
        std::fs::write(folder.path().join("tables.sql"), tables + ";").unwrap();
        let run = |commands: &[&str]| {
            OptionalProgram::Sqlite.command().current_dir(&folder).arg("db").args(commands).output().unwrap()
        };
        let before = run(&[".read tables.sql", ".dump"]);
        assert!(before.status.success() && !run(&[mode, ".read step.sql"]).stderr.is_empty());
        assert_eq!(String::from_utf8(run(&[".dump"]).stdout), String::from_utf8(before.stdout));
    }
}

#[tokio::test]
async fn rows_that_a_policy_hides_do_not_pass_as_examined() {
    let Some(server) = Server::start() else { return };
    let admin = PgPool::connect(&server.url()).await.unwrap();
    sql(&admin, "CREATE ROLE owner LOGIN; GRANT ALL ON SCHEMA public TO owner").await;
    let pool = PgPool::connect(&server.url().replace("user=test", "user=owner")).await.unwrap();
    let hide = |table| {
        format!(
            "ALTER TABLE {table} ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY; CREATE POLICY p ON {table} USING (id > 1) WITH CHECK (true)"
        )
    };
    RAILS.create(&pool, 3).await;
    sql(&pool, &hide("reservations")).await;
    assert!(problems(&pool, RAILS.declaration).await[0].contains("row-level security"));
    assert_eq!(problems(&admin, RAILS.declaration).await, [""; 0]);
    fails(migrate(&pool, &step::<Postgres>(RAILS.declaration)).await, "row-level security");

    // A command cannot see the row that has its key, and repeating it would not help.
    sql(
        &pool,
        &format!("ALTER TABLE reservations NO FORCE ROW LEVEL SECURITY; {}", step::<Postgres>(RAILS.declaration)),
    )
    .await;
    sql(&pool, "ALTER TABLE reservations FORCE ROW LEVEL SECURITY").await;
    let database = Database::<rails::ReservationStore, _>::open(pool.clone()).await.unwrap();
    let hidden = outcome(&database, RAILS.reserve(1, 9)).await;
    assert!(matches!(hidden, Err(Error::Refused(_))), "{hidden:?}");

    let old = declaration("Int", "Int", "");
    sql(&pool, &(schema(&old, Dialect::Postgres) + &hide("t"))).await;
    let options = MigrationOptions { defaults: vec!["T.note=x".into()], offline: true, ..MigrationOptions::default() };
    let new = declare(&old.replace("\"1\"", "\"2\""));
    let planned = migration(&declare(&old).system, &new.system, &options, Dialect::Postgres).unwrap();
    fails(migrate(&pool, &planned.before).await, "row-level security");
}
