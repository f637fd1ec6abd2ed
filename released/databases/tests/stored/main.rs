//! What a release has stored in a database still opens whole.

mod release_30538c1;
mod release_44f54d1f;
mod release_e0a9e2f9;
mod release_e58821b2;
mod service;

use selvedge_sql_testing::Server;
use selvedge_tests::OptionalProgram;
use sqlx::{Connection, SqliteConnection, raw_sql};
use std::path::Path;
use std::process::Command;

/// Runs a program, which must succeed. The released ones assert that everything is still there, and then go on with
/// commands.
fn run(program: &str, arguments: &[&str]) {
    let output = Command::new(program).args(arguments).output().expect("it runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

/// Creates a database in a folder from scripts, and returns its URL.
async fn restore_sqlite(folder: &Path, scripts: &[&'static str]) -> String {
    let url = format!("sqlite:{}", folder.join("tickets.db").display());
    let mut connection = SqliteConnection::connect(&format!("{url}?mode=rwc")).await.unwrap();
    for script in scripts {
        raw_sql(*script).execute(&mut connection).await.unwrap();
    }
    connection.close().await.unwrap();
    url
}

/// Runs a file of `released` with `psql`, which understands the `COPY` of a dump.
fn run_psql(server: &Server, file: &str) {
    let path = format!("{}/../{file}", env!("CARGO_MANIFEST_DIR"));
    let psql = OptionalProgram::Postgres.path().with_file_name("psql");
    run(
        psql.to_str().expect("UTF-8"),
        &["--no-psqlrc", "--set=ON_ERROR_STOP=1", "--single-transaction", "--file", &path, &server.url()],
    );
}
