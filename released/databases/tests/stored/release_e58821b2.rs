//! The dumps of e58821b2 open whole, its schemas make new databases, and its service gives the saved answers.

use crate::service::{Service, without_detail};
use crate::{restore_sqlite, run, run_psql};
use selvedge_sql_testing::Server;
use serde_json::{Value, json};

const PROGRAM: &str = env!("CARGO_BIN_EXE_programs-e58821b2");
const STORED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../e58821b2/stored");
const SQLITE_DUMP: &str = include_str!("../../../e58821b2/stored/sqlite.sql");

#[tokio::test]
async fn sqlite_opens_whole() {
    let folder = tempfile::tempdir().unwrap();
    let url = restore_sqlite(folder.path(), &[SQLITE_DUMP]).await;
    run(PROGRAM, &["read", &url, STORED]);
}

#[test]
fn postgres_opens_whole() {
    let Some(server) = Server::start() else { return };
    run_psql(&server, "e58821b2/stored/postgres.sql");
    run(PROGRAM, &["read", &server.url(), STORED]);
}

#[test]
fn the_saved_schema_makes_a_new_sqlite_database() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().to_str().unwrap();
    run(PROGRAM, &["write", &format!("sqlite:{path}/new.db"), path]);
}

#[test]
fn the_saved_schema_makes_a_new_postgres_database() {
    let Some(server) = Server::start() else { return };
    let folder = tempfile::tempdir().unwrap();
    run(PROGRAM, &["write", &server.url(), folder.path().to_str().unwrap()]);
}

/// The service has the real clock, so no request reads a row that a timer changes.
#[tokio::test]
async fn each_request_gets_the_saved_answer() {
    let folder = tempfile::tempdir().unwrap();
    let url = restore_sqlite(folder.path(), &[SQLITE_DUMP]).await;
    let service = Service::start(PROGRAM, &url);

    for line in include_str!("../../../e58821b2/requests.jsonl").lines() {
        let saved: Value = line.parse().unwrap();
        let expected = json!([saved["status"], saved["type"], without_detail(saved["answer"].clone())]);
        assert_eq!(service.send(&saved), expected, "{}", saved["about"]);
    }
}
