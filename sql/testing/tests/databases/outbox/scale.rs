//! The work of a round does not grow with the number of messages that wait.

use super::{Stopped, answer, drain, emit, round};
use crate::support::{in_memory, sql};
use selvedge_sql::{Backend, Message};
use selvedge_sql_testing::Server;
use selvedge_tests::scaled;
use sqlx::postgres::PgPoolOptions;
use sqlx::{Pool, query_scalar, raw_sql};
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};

/// The number of messages that fill the window of a worker.
const WINDOW: usize = 1024;

/// Adds messages, whose key is an expression of their number `i`.
async fn add<B: Backend>(pool: &Pool<B>, count: usize, key: &str) {
    let insert = format!(
        "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < {count})
         INSERT INTO selvedge_outbox (system, entity, key, event)
         SELECT 'shop.stock', 'Reservation', CAST({key} AS text), '{{\"Ended\":{{\"reservation\":1}}}}' FROM n"
    );
    sql(pool, &insert).await;
}

/// Compares the work of one round after a few messages with that after many. `work` is a counter of the database.
async fn compare<B: Backend>(pool: &Pool<B>, work: impl AsyncFn() -> i64) {
    let many = scaled(1500);
    let stopped = Stopped::open(pool).await;
    // Rows with negative keys fail.
    let mut receive = |message: Message| answer(message.key.as_i64() > Some(0));
    for (case, key, attempts, few) in [
        ("waiting", "i", 9, WINDOW),
        ("one blocked row", "-1", 9, 70),
        ("paused rows", "-i", 9, 70),
        ("set aside", "-i", 1, 70),
    ] {
        sql(pool, "DELETE FROM selvedge_outbox; DELETE FROM selvedge_backlogs").await;
        let mut costs = Vec::new();
        for size in [few, many] {
            add(pool, size, key).await;
            // The statistics say that nothing is held back.
            sql(pool, "ANALYZE").await;
            let mut worker = stopped.database.outbox().with_attempts(attempts);
            if case == "waiting" {
                round(&mut worker, &mut receive).await.unwrap();
                add(pool, 16, key).await;
            } else {
                while round(&mut worker, &mut receive).await.unwrap().pause.is_zero() {}
                assert_eq!(drain(&mut worker, &[]).await.0, [0; 0]);
                emit(pool, &[1, -1, 2]).await;
            }
            let before = work().await;
            assert!(round(&mut worker, &mut receive).await.unwrap().sent > 0);
            costs.push(work().await - before);
        }
        println!("{}, {case}: {costs:?}", B::NAME);
        assert!(costs[0] > 0 && costs[1] <= costs[0] * 3 / 2, "{case}: {costs:?}");
    }
}

#[tokio::test]
async fn sqlite_takes_as_many_steps_for_a_round() {
    let pool = in_memory().await;
    let steps = Arc::new(AtomicI64::new(0));
    let counter = steps.clone();
    pool.acquire().await.unwrap().lock_handle().await.unwrap().set_progress_handler(1, move || {
        counter.fetch_add(1, Ordering::Relaxed);
        true
    });
    Box::pin(compare(&pool, async || steps.load(Ordering::Relaxed))).await;
}

#[tokio::test]
async fn postgres_reads_as_many_rows_for_a_round() {
    let Some(server) = Server::start() else { return };
    let pool = PgPoolOptions::new().max_connections(1).connect(&server.url()).await.unwrap();
    let rows_read = async || {
        raw_sql("SELECT pg_stat_force_next_flush()").execute(&pool).await.unwrap();
        let read = "SELECT sum(seq_tup_read + idx_tup_fetch)::bigint FROM pg_stat_user_tables";
        query_scalar(read).fetch_one(&pool).await.unwrap()
    };
    Box::pin(compare(&pool, rows_read)).await;
}
