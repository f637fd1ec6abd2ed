//! The work for a page is small, and the same anywhere in a large view.

use super::desk::DeskStore;
use super::{INSTANTS, caller, open, request};
use crate::support::{dialect, in_memory, sql};
use selvedge::serve;
use selvedge_sql::{Backend, Database};
use selvedge_sql_schema::Dialect;
use selvedge_tests::scaled;
use serde_json::{Value, json};
use sqlx::postgres::PgPoolOptions;
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};

const LIMIT: usize = 10;

/// Inserts tickets and notes of one tenant. Each sorted column has few values, so that ties are long.
async fn fill<B: Backend>(database: &Database<DeskStore, B>, rows: usize) {
    let (json, uuid, urgency, boolean, instant) = match dialect::<B>() {
        Dialect::Postgres => ("jsonb", "uuid", "urgency", "boolean", "timestamptz"),
        Dialect::Sqlite => ("text", "text", "text", "integer", "text"),
    };
    let numbers = format!("WITH RECURSIVE s(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM s WHERE n < {rows})");
    let tickets = format!(
        "{numbers} INSERT INTO ticket (id, state, queue, \"user\", urgency, at)
        SELECT CAST('{{\"number\":' || n || ',\"tenant\":\"a\"}}' AS {json}), 'Open', CAST('{{\"name\":\"q' || (n % 2) || '\",\"tenant\":\"a\"}}' AS {json}),
            'ann', CASE n % 3 WHEN 0 THEN 'Low' ELSE 'High' END, CAST('2030-01-0' || (1 + n % 5) || 'T00:00:00.000000000Z' AS {instant}) FROM s"
    );
    let notes = format!(
        "{numbers} INSERT INTO notes (id_tenant, uuid, status, title, urgency, is_pinned, \"writtenAt\")
        SELECT 'a', CAST((10000000 + n) || '-0000-0000-0000-000000000000' AS {uuid}), 7, 't' || (n % 5),
            CAST(CASE n % 3 WHEN 0 THEN 'z' ELSE 'm' END AS {urgency}), CAST(n % 2 AS {boolean}), '2030-01-01 00:00:00' FROM s"
    );
    sql(database.pool(), &format!("{tickets}; {notes}")).await;
}

/// Measures pages throughout each view. `work` reads a counter of the database.
async fn measure<B: Backend>(database: &Database<DeskStore, B>, most: i64, work: impl AsyncFn() -> i64) {
    let (rows, ann) = (scaled(4500), caller("a", "ann"));
    fill(database, rows).await;
    let questions = [
        ("Tickets", json!({})),
        ("Mine", json!({"since": INSTANTS[3], "before": "2031-01-01T00:00:00Z"})),
        ("Waiting", json!({})),
        ("Waiting", json!({"queue": {"name": "q1"}})),
        ("Helped", json!({})),
        ("Notes", json!({"urgency": "High"})),
    ];
    sql(database.pool(), "ANALYZE").await;
    for (view, parameters) in questions {
        let page = async |cursor: Option<&str>| {
            let before = work().await;
            let page = database.read_page(&request(&ann, view, &parameters, LIMIT, cursor)).await.unwrap();
            (page, work().await - before)
        };
        let (mut greatest, mut at_end) = (0, None);
        // Rows repeat their values after 30 numbers. So these are at the start, in the middle and at the end of each tie.
        for number in (1..=30).flat_map(|it| [it, rows / 2 + it, rows + 1 - it]) {
            let row = if view == "Notes" { note(database, number).await } else { ticket(database, number).await };
            let cursor = request(&ann, view, &parameters, 1, None).finish(vec![row.clone(), row]).next;
            let (page, cost) = page(cursor.as_deref()).await;
            greatest = greatest.max(cost);
            at_end = at_end.max(page.next.is_none().then_some(cost));
        }
        let (page, first) = page(None).await;
        println!("{} {view} {parameters}, {rows} rows: first {first}, last {at_end:?}, most {greatest}", B::NAME);
        assert!(page.rows.len() == LIMIT && at_end.is_some() && first > 0 && greatest.max(first) <= most);
    }
}

async fn ticket<B: Backend>(database: &Database<DeskStore, B>, number: usize) -> Value {
    row(database, "Ticket", json!({"number": number})).await
}

async fn note<B: Backend>(database: &Database<DeskStore, B>, number: usize) -> Value {
    row(database, "Note", json!({"uuid": format!("{}-0000-0000-0000-000000000000", 10_000_000 + number)})).await
}

async fn row<B: Backend>(database: &Database<DeskStore, B>, entity: &str, key: Value) -> Value {
    database.read_row(&serve::row::<DeskStore>(&caller("a", "ann"), entity, key).unwrap()).await.unwrap().unwrap()
}

/// Counts the instructions of the virtual machine. A scan needs several for each row.
#[tokio::test]
async fn on_sqlite() {
    let pool = in_memory().await;
    let database = open(&pool).await;
    let steps = Arc::new(AtomicI64::new(0));
    let counter = Arc::clone(&steps);
    let count = move || counter.fetch_add(10, Ordering::Relaxed) >= 0;
    pool.acquire().await.unwrap().lock_handle().await.unwrap().set_progress_handler(10, count);
    measure(&database, 6000, async || steps.load(Ordering::Relaxed)).await;
}

/// Counts the rows and the entries of indexes that scans return.
#[tokio::test]
async fn on_postgres() {
    let Some(server) = selvedge_sql_testing::Server::start() else { return };
    let pool = PgPoolOptions::new().max_connections(1).connect(&server.url()).await.unwrap();
    let work = async || {
        sqlx::query("SELECT pg_stat_force_next_flush()").execute(&pool).await.unwrap();
        let read = "SELECT CAST(sum(pg_stat_get_tuples_returned(oid)) AS bigint) FROM pg_class WHERE relnamespace = 'public'::regnamespace";
        sqlx::query_scalar(read).fetch_one(&pool).await.unwrap()
    };
    measure(&open(&pool).await, 100, work).await;
}
