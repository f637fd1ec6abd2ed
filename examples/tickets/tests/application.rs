//! A story of the application, on a database in memory whose clock the test moves.

use selvedge::{Timestamp, wire};
use selvedge_example_tickets::{Command, Outcome, TicketsStore};
use selvedge_http::selvedge_sql::Database;
use selvedge_http::selvedge_sql::sqlx::sqlite::SqlitePoolOptions;
use serde_json::{Value, json};
use std::sync::atomic::{AtomicI64, Ordering};

fn key(name: &str) -> Value {
    json!({ "tenant": "acme", "name": name })
}

#[tokio::test]
async fn an_unpaid_seat_is_free_again_after_15_minutes() {
    static MINUTES: AtomicI64 = AtomicI64::new(0);
    let pool = SqlitePoolOptions::new().max_connections(1).connect("sqlite::memory:").await.unwrap();
    let database =
        Database::<TicketsStore, _>::open_or_create(pool, include_str!("../schema/sqlite.sql")).await.unwrap();
    let database = database.with_clock(|| Timestamp::from_millis(MINUTES.load(Ordering::Relaxed) * 60_000));

    let run = async |json: Value| database.run(wire::from_value::<Command>(&json).unwrap()).await.unwrap().outcome;
    let book = |user| json!({ "Book": { "id": key(user), "show": key("gala"), "seats": 1, "user": user } });
    run(json!({ "OpenShow": { "id": key("gala"), "capacity": 1, "price": 500 } })).await;
    assert_eq!(run(book("ann")).await, Outcome::BookHeld);

    for (minutes, fired, outcome) in [(14, 0, Outcome::BookSoldOut), (15, 1, Outcome::BookHeld)] {
        MINUTES.store(minutes, Ordering::Relaxed);
        assert_eq!(database.timers().run_due().await.unwrap().fired, fired);
        assert_eq!(run(book("ben")).await, outcome);
    }
}
