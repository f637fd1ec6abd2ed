//! `PgBouncer`, TLS, a schema for each tenant, settings of the server, and the numbers of locks.

use crate::commands::{listed, reserve};
use crate::support::{STOCK, fails, open, outbox, schema, sql};
use selvedge_sql::{Database, Error};
use selvedge_sql_schema::Dialect;
use selvedge_sql_testing::stock::{AnyItem, List, Outcome, Release, Restock, StockStore};
use selvedge_sql_testing::{Server, StockDatabase};
use sqlx::{AssertSqlSafe, PgPool, query_scalar, raw_sql};
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::task::JoinSet;

async fn client(url: String, number: i64) {
    let database: StockDatabase = open(&PgPool::connect(&url).await.unwrap(), STOCK).await;
    for reservation in number * 10..number * 10 + 10 {
        let mut transaction = database.begin().await.unwrap();
        let reply = database.run_in(&mut transaction, reserve(reservation)).await.unwrap();
        transaction.commit().await.unwrap();
        assert_eq!(reply.outcome, Outcome::ReserveReserved);
        assert!(database.get::<AnyItem>("Item", 1).await.unwrap().is_some());
        assert!(!database.snapshot().await.unwrap().is_empty());
        assert!(database.run_once(&reservation.to_string(), Release { reservation }).await.unwrap().event.is_some());
    }
}

#[tokio::test]
#[ignore = "slow: needs PgBouncer"]
async fn all_calls_work_through_pgbouncer_in_transaction_mode() {
    let Some(server) = Server::start() else { return };
    let Some(bouncer) = server.start_pgbouncer() else { return };
    let url = bouncer.url() + "&statement-cache-capacity=0";
    let database = listed(&PgPool::connect(&url).await.unwrap(), 99).await.with_history();
    (0..8).map(|number| client(url.clone(), number)).collect::<JoinSet<_>>().join_all().await;
    assert_eq!(outbox(&database).await.len(), 1 + 8 * 10 * 2);
    sql(database.pool(), "ALTER TABLE item RENAME stock TO s").await;
    fails(database.run(reserve(-1)).await, "`stock`");
    sql(database.pool(), "ALTER TABLE item RENAME s TO stock").await;

    // There are two server connections, so the third client at the latest finds the statements of another.
    for _ in 0..3 {
        if let Err(error) = StockDatabase::open(PgPool::connect(&bouncer.url()).await.unwrap()).await {
            assert!(error.to_string().contains("statement-cache-capacity=0"), "{error}");
            return;
        }
    }
    panic!("this PgBouncer tracks prepared statements");
}

#[tokio::test]
#[ignore = "slow: needs OpenSSL"]
async fn a_verified_tls_connection() {
    let Some(mut server) = Server::start() else { return };
    let Some(url) = server.restart_with_tls() else { return };
    let database = listed(&PgPool::connect(&url).await.unwrap(), 1).await;
    let is_encrypted = query_scalar::<_, bool>("SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()");
    assert!(is_encrypted.fetch_one(database.pool()).await.unwrap());
    let (without_root, _) = url.split_once("&sslrootcert").unwrap();
    assert!(PgPool::connect(without_root).await.is_err());
}

async fn tenant(server: &Server, path: &str) -> Result<StockDatabase, Error> {
    let pool = PgPool::connect(&format!("{}&options=-c%20search_path%3D{path}", server.url())).await.unwrap();
    Database::open_or_create(pool, &schema(STOCK, Dialect::Postgres)).await
}

#[tokio::test]
async fn tenants_in_schemas_have_their_own_rows_keys_and_outboxes() {
    let Some(server) = Server::start() else { return };
    let public = tenant(&server, "public").await.unwrap();
    sql(public.pool(), "CREATE SCHEMA a; CREATE SCHEMA b; CREATE SCHEMA app; CREATE TABLE app.own ()").await;
    fails(
        tenant(&server, "a,public").await,
        "the schema `a` is empty, and the `search_path` finds `shop.stock` in `public`",
    );
    let a = tenant(&server, "a").await.unwrap();
    let b = tenant(&server, "b").await.unwrap();
    for (database, stock) in [(&a, 1), (&b, 2), (&tenant(&server, "app,public").await.unwrap(), 3)] {
        assert_eq!(database.run_once("k", List { item: 1, stock }).await.unwrap().outcome, Outcome::ListListed);
    }
    assert_eq!(tenant(&server, "a,public").await.unwrap().snapshot().await.unwrap(), a.snapshot().await.unwrap());
    assert_eq!(outbox(&public).await[0].event["Stocked"]["stock"], 3);
    let while_a_delivers = |_| async {
        assert_eq!([outbox(&a).await.len(), outbox(&b).await.len()], [0, 1]);
        Ok::<_, String>(())
    };
    assert_eq!(a.deliver(9, while_a_delivers).await.unwrap(), 1);
}

#[tokio::test]
async fn a_slow_receiver_outlasts_the_timeout_for_idle_transactions() {
    let Some(server) = Server::start() else { return };
    listed(&PgPool::connect(&server.url()).await.unwrap(), 1).await;
    let url = format!("{}&options=-c%20idle_in_transaction_session_timeout%3D1500", server.url());
    let database = StockDatabase::open(PgPool::connect(&url).await.unwrap()).await.unwrap();
    let slowly = |_| async {
        tokio::time::sleep(Duration::from_millis(1700)).await;
        Ok::<_, String>(())
    };
    assert_eq!(database.deliver(9, slowly).await.unwrap(), 1);
    assert_eq!(outbox(&database).await, []);
}

/// The number that every release gives to the lock with this name.
fn released_number(name: &str) -> i64 {
    let bytes = name.bytes().map(|byte| if byte == b' ' { 0 } else { byte }).chain([0]);
    let step = |hash: u64, byte| (hash ^ u64::from(byte)).wrapping_mul(1_099_511_628_211);
    (bytes.fold(14_695_981_039_346_656_037, step) / 2).cast_signed()
}

#[tokio::test]
async fn locks_keep_their_numbers() {
    let Some(server) = Server::start() else { return };
    let pool = PgPool::connect(&server.url()).await.unwrap();
    let database: Database<StockStore, _> = listed(&pool, 9).await;
    let _ = database.run(reserve(7)).await.unwrap();
    let mut transaction = database.begin().await.unwrap();
    let _ = database.run_once_in(&mut transaction, "k", Release { reservation: 7 }).await.unwrap();
    let _ = database.run_in(&mut transaction, Restock { item: 2, stock: 1 }).await.unwrap();
    let _ = database.run_in(&mut transaction, List { item: 3, stock: 1 }).await.unwrap();
    let held = "SELECT classid::bigint << 32 | objid::bigint, mode FROM pg_locks WHERE locktype = 'advisory'";
    let held: Vec<(i64, String)> = sqlx::query_as(held).fetch_all(&pool).await.unwrap();
    let shared = ["system shop.stock", "set reservation item 1"].map(|name| (name, "ShareLock"));
    let exclusive =
        ["request shop.stock k", "key reservation 7", "key item 2", "set reservation item 2", "key item 3", "set item"];
    let expected = shared.into_iter().chain(exclusive.map(|name| (name, "ExclusiveLock")));
    let expected: BTreeSet<_> = expected.map(|(name, mode)| (released_number(name), mode.to_owned())).collect();
    assert_eq!(BTreeSet::from_iter(held), expected);
    transaction.rollback().await.unwrap();

    let claim = format!("SELECT pg_try_advisory_xact_lock({})", released_number("outbox shop.stock"));
    let mut released = pool.begin().await.unwrap();
    raw_sql(AssertSqlSafe(claim.clone())).execute(&mut *released).await.unwrap();
    assert_eq!(outbox(&database).await, []);
    released.rollback().await.unwrap();
    let is_free = |_| async {
        let is_free: bool = query_scalar(AssertSqlSafe(claim.clone())).fetch_one(&pool).await.unwrap();
        if is_free { Err("an upgrade of the outbox would not wait") } else { Ok(()) }
    };
    assert_eq!(database.deliver(9, is_free).await.unwrap(), 2);
}

/// Start with locks, read, write, commit. `Release` learns of its set only from its row.
#[tokio::test]
async fn a_command_needs_four_round_trips() {
    let Some(server) = Server::start() else { return };
    listed(&PgPool::connect(&server.url()).await.unwrap(), 9).await;
    let database =
        selvedge_sql_testing::open_stock(&format!("{}&options=-c%20log_statement%3Dall", server.url()), 1).await;
    let count =
        || server.log().lines().filter(|it| it.contains("LOG:  statement") || it.contains("LOG:  execute")).count();
    let _ = database.run(reserve(1)).await.unwrap();
    let before = count();
    let _ = (database.run(reserve(2)).await.unwrap(), database.run(Release { reservation: 2 }).await.unwrap());
    assert_eq!(count() - before, 2 * 4);
}
