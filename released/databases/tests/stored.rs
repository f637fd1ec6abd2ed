//! The dumps of 30538c1 open whole, with and without the migration step that it wrote: rows, idempotency keys, outbox
//! and history.

use selvedge_sql_testing::Server;
use sqlx::{Connection, PgConnection, SqliteConnection, raw_sql};
use std::process::Command;

/// Runs the released program, which asserts that everything is still there, and then goes on with commands.
fn read(url: &str) {
    let output = Command::new(env!("CARGO_BIN_EXE_stored-30538c1")).args(["read", url]).output().expect("it runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

#[tokio::test]
async fn sqlite_opens_whole() {
    for step in ["", include_str!("../../30538c1/stored/sqlite-step.sql")] {
        let folder = tempfile::tempdir().unwrap();
        let url = format!("sqlite:{}", folder.path().join("tickets.db").display());
        let mut connection = SqliteConnection::connect(&format!("{url}?mode=rwc")).await.unwrap();
        for script in [include_str!("../../30538c1/stored/sqlite.sql"), step] {
            raw_sql(script).execute(&mut connection).await.unwrap();
        }
        connection.close().await.unwrap();
        read(&url);
    }
}

#[tokio::test]
async fn postgres_opens_whole() {
    for step in ["", include_str!("../../30538c1/stored/postgres-step.sql")] {
        let Some(server) = Server::start() else { return };
        // The dump empties the search path of its connection, so the step gets another.
        for script in [include_str!("../../30538c1/stored/postgres.sql"), step] {
            let mut connection = PgConnection::connect(&server.url()).await.unwrap();
            raw_sql(script).execute(&mut connection).await.unwrap();
        }
        read(&server.url());
    }
}
