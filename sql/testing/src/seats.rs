//! Compares `Book` of the service template with a hand-written update and insert, on shows that are nearly sold out.

use crate::Server;
use crate::throughput::processor_time;
use selvedge::wire;
use selvedge_sql::{Backend, Database};
use serde_json::json;
use sqlx::postgres::PgPoolOptions;
use sqlx::sqlite::{SqliteConnectOptions, SqliteJournalMode, SqlitePoolOptions, SqliteSynchronous};
use sqlx::{PgPool, query};
use tickets::{Command, Outcome, TicketsStore};

#[allow(dead_code, unreachable_pub)]
mod tickets {
    selvedge::lifecycle!(file = "../../examples/tickets/src/lifecycle.life");
}

const SHOW: &str = r#"{"name":"gala","tenant":"a"}"#;
/// The number of seats that one round sells.
const LAST_SEATS: u64 = 100;

/// The function that books by hand. `$one` and `$two` are the first two parameters as keys.
macro_rules! by_hand {
    ($database:ident, $one:literal, $two:literal) => {
        async |name: &str| -> sqlx::Result<()> {
            let mut transaction = $database.begin().await.expect("a transaction");
            let sell = query(concat!(
                "UPDATE show SET sold = sold + 1 WHERE state = 'OnSale' AND sold < capacity AND id = ",
                $one
            ));
            assert_eq!(sell.bind(SHOW).execute(&mut *transaction).await?.rows_affected(), 1);

            let insert = query(concat!(
                "INSERT INTO booking VALUES (",
                $one,
                ", 'Held', ",
                $two,
                ", 'ann', 1, 5, 0, '2100-01-01T00:00:00.000000000Z', NULL)"
            ));
            insert.bind(format!(r#"{{"name":"{name}","tenant":"a"}}"#)).bind(SHOW).execute(&mut *transaction).await?;
            transaction.commit().await
        }
    };
}

/// Returns a table with the medians of the rounds.
pub async fn run(server: &Server, rounds: usize) -> String {
    // The time of parallel workers would not be counted.
    let url = server.url() + "&options=-c%20max_parallel_workers_per_gather%3D0";
    let pool = PgPoolOptions::new().max_connections(1).test_before_acquire(false).connect(&url).await.expect("it runs");
    let schema = include_str!("../../../examples/tickets/schema/postgres.sql");
    let postgres = Database::open_or_create(pool.clone(), schema).await.expect("the schema fits");
    let by_hand = by_hand!(postgres, "$1::jsonb", "$2::jsonb");
    let on_postgres = Box::pin(compare(&postgres, Some(&pool), by_hand, rounds)).await;

    let folder = tempfile::tempdir().expect("a folder");
    let file = SqliteConnectOptions::new().filename(folder.path().join("tickets.db")).create_if_missing(true);
    let file = file.journal_mode(SqliteJournalMode::Wal).synchronous(SqliteSynchronous::Off);
    let pool = SqlitePoolOptions::new().max_connections(1).test_before_acquire(false).connect_with(file).await;
    let schema = include_str!("../../../examples/tickets/schema/sqlite.sql");
    let sqlite = Database::open_or_create(pool.expect("a file"), schema).await.expect("the schema fits");
    let on_sqlite = Box::pin(compare(&sqlite, None, by_hand!(sqlite, "$1", "$2"), rounds)).await;

    format!(
        "| database | bookings | `Book`, µs | by hand, µs | ratio | peak memory, MiB |\n\
         | --- | ---: | ---: | ---: | ---: | ---: |\n{on_postgres}{on_sqlite}"
    )
}

async fn compare<B: Backend>(
    database: &Database<TicketsStore, B>,
    server: Option<&PgPool>,
    by_hand: impl AsyncFn(&str) -> sqlx::Result<()>,
    rounds: usize,
) -> String {
    let sql = async |script: &str| selvedge_sql::backfill(database.pool(), script).await.expect("valid SQL");
    let mut table = String::new();

    for seats in [1_000, 10_000, 100_000] {
        sql(&nearly_sold_out(seats, if server.is_some() { "jsonb_build_object" } else { "json_object" })).await;
        if server.is_some() {
            sql("VACUUM ANALYZE").await;
        }

        let mut times = [Vec::new(), Vec::new()];
        for way in (0..rounds).flat_map(|round| [round % 2, 1 - round % 2]) {
            let used = processor_time(server).await;
            for name in (0..LAST_SEATS).map(|seat| format!("last-{seat}")) {
                if way == 0 { book(database, &name).await } else { by_hand(&name).await.expect("valid SQL") }
            }
            let micros = processor_time(server).await.saturating_sub(used) / LAST_SEATS / 1000;
            times[way].push(u32::try_from(micros).expect("less than an hour"));
            sql(&free_last_seats()).await;
        }

        let [ours, theirs] = times.map(|mut times| f64::from(*times.select_nth_unstable(rounds / 2).1));
        table += &format!("| {} | {seats} | {ours} | {theirs} | {:.2} | {} |\n", B::NAME, ours / theirs, peak_memory());
    }
    table
}

async fn book<B: Backend>(database: &Database<TicketsStore, B>, name: &str) {
    let key = |name| json!({ "tenant": "a", "name": name });
    let command = json!({ "Book": { "id": key(name), "show": key("gala"), "seats": 1, "user": "ann" } });
    let command: Command = wire::from_value(&command).expect("a command");
    assert_eq!(database.run(command).await.expect("a reply").outcome, Outcome::BookHeld);
}

/// The statements that give the show so many seats, and sell all but the last. `object` is the function that builds JSON.
fn nearly_sold_out(seats: u64, object: &str) -> String {
    format!(
        "DELETE FROM show; INSERT INTO show VALUES ('{SHOW}', 'OnSale', {seats}, 5, {seats} - {LAST_SEATS});
         WITH RECURSIVE n(i) AS (SELECT count(*) + 1 FROM booking UNION ALL SELECT i + 1 FROM n WHERE i < {seats} - {LAST_SEATS})
         INSERT INTO booking SELECT {object}('name', 'b' || i, 'tenant', 'a'), 'Paid', '{SHOW}', 'ann', 1, 5, 0,
             '2026-01-01T00:00:00.000000000Z', '{SHOW}' FROM n"
    )
}

/// The statements that undo a round. They name the keys, because a scan of the table would empty the caches.
fn free_last_seats() -> String {
    let keys: Vec<_> = (0..LAST_SEATS).map(|seat| format!(r#"'{{"name":"last-{seat}","tenant":"a"}}'"#)).collect();
    format!("DELETE FROM booking WHERE id IN ({}); UPDATE show SET sold = sold - {LAST_SEATS}", keys.join(", "))
}

fn peak_memory() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").expect("Linux");
    let kilobytes = status.split_whitespace().skip_while(|word| *word != "VmHWM:").nth(1);
    kilobytes.and_then(|it| it.parse::<u64>().ok()).expect("a number") / 1024
}
