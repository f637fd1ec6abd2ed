//! Outboxes that the release 30538c1 created.

use super::{Receiver, Stopped, answer, assert_nothing_is_left, drain, emit, number, round};
use crate::support::{STOCK, dialect, fails, on_both, open, sql};
use selvedge_sql::{Backend, Error};
use selvedge_sql_schema::Dialect;
use selvedge_sql_testing::{Server, StockDatabase};
use sqlx::{PgPool, Pool};

on_both!(workers_upgrade_the_outbox_together);

/// Opens the stock with the outbox of the released schema.
async fn released<B: Backend>(pool: &Pool<B>) -> Stopped<B> {
    let stopped = Stopped::open(pool).await;
    let schema = match dialect::<B>() {
        Dialect::Postgres => include_str!("../../../../../tests/stored/samples/30538c1/schema/postgres.sql"),
        Dialect::Sqlite => include_str!("../../../../../tests/stored/samples/30538c1/schema/sqlite.sql"),
    };
    let create = schema.split(';').find(|it| it.contains("EXISTS selvedge_outbox")).unwrap();
    sql(
        pool,
        &format!("DROP TABLE selvedge_outbox; DROP TABLE selvedge_backlogs; DROP TABLE selvedge_leases; {create}"),
    )
    .await;
    stopped
}

async fn workers_upgrade_the_outbox_together<B: Backend>(pool: Pool<B>) {
    let stopped = released(&pool).await;
    emit(&pool, &[1, 2, 1, 3]).await;
    let work = async || drain(&mut stopped.database.outbox(), &[1]).await.0;
    let (first, second, third) = tokio::join!(work(), work(), work());
    let mut accepted = [first, second, third].concat();
    accepted.sort_unstable();
    assert_eq!(accepted, [2, 4]);
    stopped.advance(1000);
    assert_eq!(drain(&mut stopped.database.outbox(), &[]).await.0, [1, 3]);
    assert_nothing_is_left(&pool).await;
}

#[tokio::test]
async fn other_roles_and_schemas_go_on() {
    let Some(server) = Server::start() else { return };
    let pool = PgPool::connect(&server.url()).await.unwrap();
    released(&pool).await;
    sql(&pool, "CREATE ROLE app LOGIN; GRANT SELECT, INSERT, DELETE ON ALL TABLES IN SCHEMA public TO app").await;
    let app = PgPool::connect(&server.url().replace("user=test", "user=app")).await.unwrap();
    let app = StockDatabase::open(app).await.unwrap();
    emit(&pool, &[1, 2, 1]).await;
    let receive: Receiver<'_> = &mut |message| answer(message.seq != 1);
    fails(app.deliver(9, receive).await, "down");
    assert_eq!(number(&pool, "SELECT sum(seq) FROM selvedge_outbox").await, 1 + 3);
    let Err(Error::OutboxUpgrade { script, .. }) = round(&mut app.outbox(), &mut |_| answer(true)).await else {
        panic!("the role cannot upgrade")
    };
    sql(&pool, &format!("{script} GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO app")).await;
    let mut worker = app.outbox().with_attempts(1);
    assert_eq!(drain(&mut worker, &[1]).await, (vec![], vec![(1, 1)]));

    released(&pool).await;
    sql(&pool, "CREATE SCHEMA own; CREATE TABLE own.notes ()").await;
    let sharing = PgPool::connect(&format!("{}&options=-c%20search_path%3Down,public", server.url())).await.unwrap();
    let sharing: StockDatabase = open(&sharing, STOCK).await;
    drain(&mut sharing.outbox(), &[]).await;
    assert_nothing_is_left(&pool).await;
}
