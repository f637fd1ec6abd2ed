//! Conflicts, lost connections and full disks leave nothing half-written.

use crate::commands::{listed, reserve};
use crate::support::{fails, in_memory, outbox, sql};
use selvedge_sql_testing::Server;
use selvedge_sql_testing::stock::Outcome;
use sqlx::PgPool;

/// The statements that run `body` for each new event, at once or at the commit.
pub(crate) fn fault(time: &str, body: &str) -> String {
    format!(
            "DROP FUNCTION IF EXISTS fault CASCADE; CREATE SEQUENCE IF NOT EXISTS tries;
         CREATE FUNCTION fault() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN {body}; RETURN NULL; END $$;
         CREATE CONSTRAINT TRIGGER fault AFTER INSERT ON selvedge_outbox INITIALLY {time} FOR EACH ROW EXECUTE FUNCTION fault()"
        )
}

#[tokio::test]
async fn conflicts_are_repeated_and_lost_connections_reported() {
    let Some(server) = Server::start() else { return };
    let pool = PgPool::connect(&server.url()).await.unwrap();
    let database = listed(&pool, 1).await;
    let disconnect = "PERFORM pg_terminate_backend(pg_backend_pid()), pg_sleep(60)";
    for (time, body, words) in [
        ("IMMEDIATE", disconnect, "terminating connection"),
        ("DEFERRED", disconnect, "the result of the commit is unknown"),
        ("DEFERRED", "RAISE serialization_failure", "repeat the transaction"),
    ] {
        sql(&pool, &fault(time, body)).await;
        fails(database.run_once("k", reserve(1)).await, words);
        assert_eq!(database.snapshot().await.unwrap().len(), 1);
    }
    sql(&pool, &fault("IMMEDIATE", "IF nextval('tries') < 4 THEN RAISE deadlock_detected; END IF")).await;
    assert_eq!(database.run_once("k", reserve(1)).await.unwrap().outcome, Outcome::ReserveReserved);
    assert_eq!(outbox(&database).await.len(), 2);
}

#[tokio::test]
async fn a_full_disk_under_postgres() {
    let Some(server) = Server::start() else { return };
    let pool = PgPool::connect(&server.url()).await.unwrap();
    listed(&pool, 1).await;
    let file: String =
        sqlx::query_scalar("SELECT pg_relation_filepath('selvedge_requests')").fetch_one(&pool).await.unwrap();
    pool.close().await;
    // The file of this table is still empty, and every write to it now fails with ENOSPC.
    let file = server.data().join(file);
    std::fs::remove_file(&file).and_then(|()| std::os::unix::fs::symlink("/dev/full", &file)).unwrap();
    let database = selvedge_sql_testing::open_stock(&server.url(), 1).await;
    fails(database.run_once("k", reserve(1)).await, "No space left on device");
    assert_eq!((database.snapshot().await.unwrap().len(), outbox(&database).await.len()), (1, 1));
}

#[tokio::test]
async fn a_full_disk_under_sqlite() {
    let pool = in_memory().await;
    let database = listed(&pool, 1000).await;
    sql(&pool, "PRAGMA max_page_count = 1").await;
    let mut accepted = 0_u8;
    while database.run(reserve(accepted.into())).await.is_ok() {
        accepted += 1;
    }
    fails(database.run(reserve(accepted.into())).await, "disk is full");
    sql(&pool, "PRAGMA max_page_count = 1000").await;
    assert_eq!(database.run(reserve(accepted.into())).await.unwrap().outcome, Outcome::ReserveReserved);
    assert_eq!(
        [database.snapshot().await.unwrap().len(), outbox(&database).await.len()],
        [usize::from(accepted) + 2; 2]
    );
}
