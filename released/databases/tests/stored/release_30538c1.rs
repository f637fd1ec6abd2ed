//! The dumps of 30538c1 open whole, with and without the migration step that it wrote: rows, idempotency keys, outbox
//! and history.

use crate::{restore_sqlite, run, run_psql};
use selvedge_sql_testing::Server;

const PROGRAM: &str = env!("CARGO_BIN_EXE_stored-30538c1");

#[tokio::test]
async fn sqlite_opens_whole() {
    for step in ["", include_str!("../../../30538c1/stored/sqlite-step.sql")] {
        let folder = tempfile::tempdir().unwrap();
        let url = restore_sqlite(folder.path(), &[include_str!("../../../30538c1/stored/sqlite.sql"), step]).await;
        run(PROGRAM, &["read", &url]);
    }
}

#[test]
fn postgres_opens_whole() {
    for is_migrated in [false, true] {
        let Some(server) = Server::start() else { return };
        run_psql(&server, "30538c1/stored/postgres.sql");
        if is_migrated {
            run_psql(&server, "30538c1/stored/postgres-step.sql");
        }
        run(PROGRAM, &["read", &server.url()]);
    }
}
