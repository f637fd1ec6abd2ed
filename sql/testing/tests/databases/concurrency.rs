//! Concurrent clients, isolation levels, and the short forms of the long runs.

use crate::commands::{listed, reserve};
use crate::support::{STOCK, declare, fails, outbox, schema, sql};
use selvedge_report::verdict::Verdict;
use selvedge_sql::{Backend, Error};
use selvedge_sql_schema::Dialect;
use selvedge_sql_testing::stock::{List, Outcome, Release, Restock};
use selvedge_sql_testing::{Server, kills, load, throughput};
use selvedge_trace::logs::{TraceOptions, trace};
use sqlx::sqlite::{SqliteConnectOptions, SqliteSynchronous};
use sqlx::{PgPool, Pool, SqlitePool};
use tokio::task::JoinSet;

#[test]
fn the_schema_of_the_long_runs_is_current() {
    let current = schema(STOCK, Dialect::Postgres);
    assert!(include_str!("../../src/stock.sql") == current, "renew src/stock.sql with `selvedge export sql`");
}

#[tokio::test]
#[ignore = "slow: takes several seconds"]
async fn the_log_of_64_clients_is_a_run_of_the_declaration() {
    let Some(server) = Server::start() else { return };
    let log = load::run(&server, 4000).await;
    let traced = trace(&declare(STOCK).system, log.as_bytes(), TraceOptions::default()).unwrap();
    assert_eq!(
        (traced.verdict(), traced.read, traced.skipped_world_rules),
        (Verdict::Holds, 4000, false),
        "{traced:?}"
    );
    assert!(log.contains("\"sold_out\"") && log.contains("\"reserved\""));
}

#[tokio::test]
async fn kills_lose_and_double_nothing() {
    let Some(mut server) = Server::start() else { return };
    let summary = kills::run(&mut server, env!("CARGO_BIN_EXE_selvedge-sql-testing").as_ref(), 15).await;
    assert!(!summary.contains(" 0 servers"), "{summary}");
}

#[tokio::test]
async fn the_hand_written_statements_work() {
    let Some(server) = Server::start() else { return };
    assert_eq!(throughput::run(&server, 1).await.lines().count(), 6);
}

/// Five clients want the last piece, and each sends its request four times at once.
async fn one_client_gets_the_last_piece<B: Backend>(pool: Pool<B>) {
    let database = listed(&pool, 1).await;
    let requests = (0..20).map(|number| {
        let (database, client) = (database.clone(), number / 4);
        async move { database.run_once(&client.to_string(), reserve(client)).await.unwrap().outcome }
    });
    let outcomes = requests.collect::<JoinSet<_>>().join_all().await;
    let count = |outcome| outcomes.iter().filter(|it| **it == outcome).count();
    assert_eq!([Outcome::ReserveReserved, Outcome::ReserveSoldOut].map(count), [4, 16]);
    assert_eq!(outbox(&database).await.len(), 2);
}

#[tokio::test]
async fn the_last_piece_is_sold_once_on_sqlite() {
    let folder = tempfile::tempdir().unwrap();
    let file = SqliteConnectOptions::new().filename(folder.path().join("db")).create_if_missing(true);
    one_client_gets_the_last_piece(SqlitePool::connect_with(file.synchronous(SqliteSynchronous::Off)).await.unwrap())
        .await;
}

#[tokio::test]
async fn the_last_piece_is_sold_once_on_postgres() {
    let Some(server) = Server::start() else { return };
    one_client_gets_the_last_piece(PgPool::connect(&server.url()).await.unwrap()).await;
}

#[tokio::test]
async fn a_transaction_with_a_snapshot_runs_only_commands_on_one_row() {
    let Some(server) = Server::start() else { return };
    let pool = PgPool::connect(&server.url()).await.unwrap();
    let database = listed(&pool, 9).await;
    for (own, begin) in [(1, "BEGIN ISOLATION LEVEL REPEATABLE READ"), (2, "BEGIN ISOLATION LEVEL SERIALIZABLE")] {
        let _ = (database.run(reserve(own)).await.unwrap(), database.run(reserve(-own)).await.unwrap());
        let mut transaction = pool.begin_with(begin).await.unwrap();
        fails(database.run_in(&mut transaction, reserve(9)).await, "`Reserve` needs READ COMMITTED");
        assert!(database.run_in(&mut transaction, Release { reservation: own }).await.unwrap().event.is_some());
        let _ = database.run(Release { reservation: -own }).await.unwrap();
        assert!(matches!(
            database.run_in(&mut transaction, Release { reservation: -own }).await,
            Err(Error::Conflict(_))
        ));
        transaction.rollback().await.unwrap();
    }
}

#[tokio::test]
async fn an_event_that_commits_late_is_delivered() {
    let Some(server) = Server::start() else { return };
    let pool = PgPool::connect(&server.url()).await.unwrap();
    let database = listed(&pool, 1).await;
    let _ = database.run(List { item: 2, stock: 1 }).await.unwrap();
    sql(&pool, "DELETE FROM selvedge_outbox").await;
    let mut slow = database.begin().await.unwrap();
    let _ = database.run_in(&mut slow, Restock { item: 1, stock: 2 }).await.unwrap();
    let _ = database.run(Restock { item: 2, stock: 2 }).await.unwrap();
    let early = outbox(&database).await;
    slow.commit().await.unwrap();
    let late = outbox(&database).await;
    assert!(early.len() == 1 && late.len() == 1 && late[0].seq < early[0].seq);
}
