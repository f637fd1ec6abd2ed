//! An error advises a retry only if one can succeed, and keeps its cause.

use crate::commands::{listed, reserve};
use crate::support::{on_both, open, outbox, sql};
use selvedge_sql::{Backend, Error};
use selvedge_sql_testing::Server;
use sqlx::{PgPool, Pool};
use std::error::Error as _;
use std::io;

#[allow(dead_code, unreachable_pub)]
mod names {
    selvedge::lifecycle!(file = "tests/databases/names.life");
}

on_both!(own_constraints_are_no_reason_to_repeat, a_receivers_error_is_the_source);

#[track_caller]
fn assert_refused<T: std::fmt::Debug>(result: Result<T, Error>) {
    let error = result.unwrap_err();
    assert!(matches!(error, Error::Refused(_)) && !error.is_transient(), "{error:?}");
    assert!(error.source().unwrap().downcast_ref::<sqlx::Error>().unwrap().as_database_error().is_some());
}

async fn own_constraints_are_no_reason_to_repeat<B: Backend>(pool: Pool<B>) {
    let database = listed(&pool, 9).await;
    let _ = database.run(reserve(1)).await.unwrap();
    sql(&pool, "CREATE UNIQUE INDEX one_each ON reservation (item)").await;
    assert_refused(database.run(reserve(2)).await);
    // The commit fails, and its result is known.
    sql(&pool, "DROP INDEX one_each; CREATE TABLE parent (id integer PRIMARY KEY); DELETE FROM reservation").await;
    sql(&pool, "ALTER TABLE reservation ADD own integer DEFAULT 1 REFERENCES parent DEFERRABLE INITIALLY DEFERRED")
        .await;
    assert_refused(database.run(reserve(2)).await);
    assert_eq!(database.snapshot().await.unwrap().len(), 1);
}

async fn a_receivers_error_is_the_source<B: Backend>(pool: Pool<B>) {
    let database = listed(&pool, 1).await;
    let error = database.deliver(1, |_| async { Err(io::Error::from(io::ErrorKind::TimedOut)) }).await.unwrap_err();
    assert_eq!(error.source().unwrap().downcast_ref::<io::Error>().unwrap().kind(), io::ErrorKind::TimedOut);
    assert!(error.is_transient() && outbox(&database).await.len() == 1);
}

#[tokio::test]
async fn privileges_and_triggers_are_no_reason_to_repeat() {
    let Some(server) = Server::start() else { return };
    let pool = PgPool::connect(&server.url()).await.unwrap();
    let database = listed(&pool, 9).await;
    sql(&pool, "CREATE TABLE audit (id integer PRIMARY KEY); INSERT INTO audit VALUES (1)").await;
    sql(&pool, "CREATE ROLE reader LOGIN; GRANT SELECT ON ALL TABLES IN SCHEMA public TO reader").await;
    let reader = selvedge_sql_testing::open_stock(&server.url().replace("user=test", "user=reader"), 1).await;
    assert_refused(reader.run(reserve(1)).await);
    for body in ["RAISE 'closed today'", "INSERT INTO audit VALUES (1)"] {
        for time in ["IMMEDIATE", "DEFERRED"] {
            sql(&pool, &crate::failures::fault(time, body)).await;
            assert_refused(database.run(reserve(1)).await);
        }
    }
}

#[tokio::test]
async fn a_value_that_is_too_long_for_its_index_is_named() {
    let Some(server) = Server::start() else { return };
    let pool = PgPool::connect(&server.url()).await.unwrap();
    let database = open::<names::UserStore, _>(&pool, include_str!("names.life")).await;
    // Random letters, because the server compresses the entries of an index.
    let mut rng = fastrand::Rng::with_seed(1);
    let mut letters = |count| (0..count).map(|_| rng.alphanumeric()).collect::<String>();
    for (name, team, refused) in
        [(3000, 1, Some("name")), (20_000, 1, Some("name")), (1, 3000, Some("team")), (2000, 2000, None)]
    {
        match database.run(names::Join { name: letters(name), team: letters(team), note: letters(30_000) }).await {
            Err(Error::Value { column, .. }) => assert_eq!(Some(column), refused),
            result => assert!(result.is_ok() && refused.is_none(), "{result:?}"),
        }
    }
}
