//! `undo.sql` loses no data. A separate script does that on purpose.

use crate::premises::versions;
use crate::support::{declare, dialect, fails, holds, on_both, schema, sql};
use selvedge_sql::{Backend, migrate};
use selvedge_sql_schema::{Dialect, Migration, MigrationOptions, MigrationRequest, plan_migration};
use selvedge_sql_testing::Server;
use selvedge_tests::OptionalProgram;
use sqlx::sqlite::SqliteConnectOptions;
use sqlx::{AssertSqlSafe, ConnectOptions, Connection, PgPool, Pool, SqlitePool};
use std::process::Command;
use std::time::Duration;

on_both!(new_data_is_deleted_only_on_purpose, a_message_for_new_code_is_not_left_behind);

const NOTES: &str = "
    record Place { x: Int, y: Int }
    entity Note { key id: Int; ‹¬title: String; tag: Int?; place: Place?;› states initial final Kept; }
    table Note { id: bigint; ‹¬place: columns;› }
    command Write(id: Int, tag: Int?, place: Place?) on Note[id] {
        written when absent => create‹¬, set { title = \"none\", tag, place }›;
        again otherwise => keep;
    }
    ‹¬entity Receipt { key id: Int; cents: Int; states initial final Kept; }
    command Pay(id: Int, cents: Int) on Receipt[id] { paid when absent => create, set { cents }; again otherwise => keep; }›";

/// Each write of new data, with the words of the refusal, and a condition that shows the data.
const WRITES: [[&str; 3]; 4] = [
    ["INSERT INTO receipt VALUES (1, 'Kept', 500)", "the table `receipt`", "(SELECT cents = 500 FROM receipt)"],
    ["UPDATE note SET title = 'None'", "the column `note.title`", "(SELECT title = 'None' FROM note)"],
    ["UPDATE note SET tag = 0", "the column `note.tag`", "(SELECT tag = 0 FROM note)"],
    ["UPDATE note SET place_x = 1, place_y = 2", "the column `note.place_y`", "(SELECT place_y = 2 FROM note)"],
];

fn plan(both: &str, defaults: &[&str], skipped_events: &[String], dialect: Dialect) -> Migration {
    let [old, new] = versions(both).map(|text| declare(&text));
    let defaults = defaults.iter().map(|text| (*text).to_owned()).collect();
    let options = MigrationOptions { defaults, ..MigrationOptions::default() };
    let request = MigrationRequest { skipped_events, ..MigrationRequest::new(&options) };
    let planned = plan_migration(&old.system, &new.system, request, dialect).unwrap();
    assert_eq!(planned.problems, []);
    planned
}

/// Creates the old schema with one note.
async fn old_notes<B: Backend>(pool: &Pool<B>) -> Migration {
    sql(pool, &(schema(&versions(NOTES)[0], dialect::<B>()) + "INSERT INTO note VALUES (1, 'Kept')")).await;
    plan(NOTES, &["Note.title=\"none\""], &[], dialect::<B>())
}

async fn new_data_is_deleted_only_on_purpose<B: Backend>(pool: Pool<B>) {
    let planned = old_notes(&pool).await;
    let [undo, discard] = [planned.undo, planned.undo_and_discard].map(Option::unwrap);

    for [write, words, is_kept] in WRITES {
        sql(&pool, &planned.before).await;
        sql(&pool, write).await;

        let refusal = migrate(&pool, &undo).await.unwrap_err().to_string();
        assert!(refusal.contains(words) && refusal.contains("run undo_and_discard.sql"), "{refusal}");
        assert!(WRITES.iter().all(|[_, other, _]| *other == words || !refusal.contains(other)), "{refusal}");
        holds(&pool, &format!("{is_kept} AND (SELECT count(*) = 2 FROM selvedge_schema)")).await;

        sql(&pool, &discard).await;
    }

    // Neither the stored row nor one that old code adds has new data.
    sql(&pool, &planned.before).await;
    sql(&pool, "INSERT INTO note (id, state) VALUES (2, 'Kept')").await;
    sql(&pool, &undo).await;
    holds(&pool, "(SELECT count(*) = 2 FROM note) AND (SELECT max(version) = '1' FROM selvedge_schema)").await;
}

async fn a_message_for_new_code_is_not_left_behind<B: Backend>(pool: Pool<B>) {
    let bells = "
        entity Bell { key id: Int; states initial final Hung; }
        event Hanged { id: Int }
        ‹¬event Rung { id: Int }›
        command Ring(id: Int) on Bell[id] { hung when absent => create, emit Hanged; rung otherwise => keep‹¬, emit Rung›; }";
    let planned = plan(bells, &[], &["Rung".to_owned()], dialect::<B>());
    let messages = r#"INSERT INTO selvedge_outbox (system, entity, key, event) VALUES
        ('test.premises', 'Bell', '1', '{"Hanged":{"id":1}}'), ('test.premises', 'Bell', '1', '{"Rung":{"id":1}}')"#;
    sql(&pool, &(schema(&versions(bells)[0], dialect::<B>()) + &planned.before + messages)).await;

    let undo = planned.undo.unwrap();
    fails(migrate(&pool, &undo).await, "the message 2 is a `Rung`, which old code cannot take");
    sql(&pool, "DELETE FROM selvedge_outbox WHERE seq = 2").await;
    sql(&pool, &undo).await;
}

/// The writer is no command, so it ignores the lock of the system. It commits once the step waits for it.
#[tokio::test]
async fn postgres_keeps_what_is_committed_while_the_step_waits() {
    let Some(server) = Server::start() else { return };
    let pool = PgPool::connect(&server.url()).await.unwrap();
    let planned = old_notes(&pool).await;
    let undo = planned.undo.unwrap().replace("lock_timeout = '1200ms'", "lock_timeout = 0");

    for [write, words, is_kept] in WRITES {
        sql(&pool, &planned.before).await;
        let mut writer = pool.begin().await.unwrap();
        sqlx::raw_sql(write).execute(&mut *writer).await.unwrap();

        let commit = async {
            let waits = "SELECT EXISTS (SELECT FROM pg_locks WHERE NOT granted)";
            while !sqlx::query_scalar::<_, bool>(waits).fetch_one(&pool).await.unwrap() {}
            writer.commit().await.unwrap();
        };
        fails(tokio::join!(migrate(&pool, &undo), commit).0, words);
        holds(&pool, is_kept).await;
        sql(&pool, planned.undo_and_discard.as_ref().unwrap()).await;
    }
}

#[tokio::test]
async fn sqlite_tests_nothing_before_a_writer_has_ended() {
    let folder = tempfile::tempdir().unwrap();
    let file = SqliteConnectOptions::new().filename(folder.path().join("notes.db")).create_if_missing(true);
    let pool = SqlitePool::connect_with(file.clone()).await.unwrap();
    let planned = old_notes(&pool).await;
    let [write, words, is_kept] = WRITES[0];
    let undo = planned.undo.unwrap();
    sql(&pool, &planned.before).await;

    let mut connection = file.busy_timeout(Duration::ZERO).connect().await.unwrap();
    let mut writer = pool.begin().await.unwrap();
    sqlx::raw_sql(write).execute(&mut *writer).await.unwrap();
    let error = sqlx::raw_sql(AssertSqlSafe(undo.clone())).execute(&mut connection).await.unwrap_err();
    assert!(error.to_string().contains("database is locked"), "{error}");
    connection.close().await.unwrap();
    writer.commit().await.unwrap();

    fails(migrate(&pool, &undo).await, words);
    holds(&pool, is_kept).await;
}

/// By default, `psql` and `sqlite3` go on after an error. `run` gives them a script.
async fn a_refusal_is_final<B: Backend>(pool: Pool<B>, run: impl Fn(&str) -> String) {
    let planned = old_notes(&pool).await;
    sql(&pool, &planned.before).await;
    let is_unchanged = "(SELECT count(*) = 2 FROM selvedge_schema) AND (SELECT cents = 500 FROM receipt)";
    sql(&pool, WRITES[0][0]).await;

    let steps = [(planned.undo.unwrap(), "nothing was undone"), (planned.before, "needs the schema of version 1")];
    for (step, words) in steps {
        assert!(run(&format!("BEGIN;\n{step}COMMIT;\n")).contains(words));
        holds(&pool, is_unchanged).await;
        assert_ne!(run(&step), "");
        holds(&pool, is_unchanged).await;
    }

    assert_eq!(run(&format!("BEGIN;\n{}COMMIT;\nDELETE FROM note;\n", planned.undo_and_discard.unwrap())), "");
    holds(&pool, "(SELECT max(version) = '1' FROM selvedge_schema) AND (SELECT count(*) = 0 FROM note)").await;
}

/// Runs a program with a script as its input, and returns its errors.
fn errors_of(program: &mut Command, script: &str) -> String {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, script).unwrap();
    String::from_utf8(program.stdin(file.reopen().unwrap()).output().unwrap().stderr).unwrap()
}

#[tokio::test]
async fn psql_changes_nothing_after_a_refusal() {
    let Some(server) = Server::start() else { return };
    let psql = OptionalProgram::Postgres.path().with_file_name("psql");
    let run = |script: &str| {
        let mut program = Command::new(&psql);
        errors_of(program.env("PGOPTIONS", "-c client_min_messages=error").args(["-X", &server.url()]), script)
    };
    a_refusal_is_final(PgPool::connect(&server.url()).await.unwrap(), run).await;
}

#[tokio::test]
async fn sqlite3_changes_nothing_after_a_refusal() {
    selvedge_tests::need!(Sqlite);
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("notes.db");
    let pool = SqlitePool::connect_with(SqliteConnectOptions::new().filename(&path).create_if_missing(true));
    let run = |script: &str| errors_of(OptionalProgram::Sqlite.command().arg(&path), script);
    a_refusal_is_final(pool.await.unwrap(), run).await;
}
