//! `stored write URL` fills a new database; `stored read URL` asserts that everything is still there and goes on.

use selvedge::Store;
use selvedge_sql::Message;
use sqlx::sqlite::{SqliteConnectOptions, SqlitePoolOptions};
use std::{cell::RefCell, error::Error};
use tickets::*;

fn book(id: &str) -> Book {
    let (seats, now) = (Seats::new(1).unwrap(), Now::new(0).unwrap());
    Book {
        id: BookingId::new(id),
        tenant: "t".into(),
        show: ShowId::new("s"),
        customer: "Zoë O'Neil".into(),
        seats,
        now,
    }
}

macro_rules! run {
    ($mode:expr, $pool:expr, $schema:literal) => {{
        let pool = $pool;
        if $mode == "write" {
            let db = Db::open_or_create(pool, include_str!($schema)).await?.with_history();
            let (capacity, price) = (Capacity::new(2)?, Price::new(100)?);
            let _ = db.run(OpenShow { id: ShowId::new("s"), tenant: "t".into(), capacity, price }).await?;
            let _ = db.run_once("first", book("a")).await?;
            let _ = db.run(book("b")).await?;
            let _ = db.run_once("late", book("c")).await?;
            let _ = db.run(Pay { id: BookingId::new("a"), now: Now::new(1)? }).await?;
            let _ = db.run(ChargeSucceeded { charge: "c1".into(), booking: BookingId::new("a") }).await?;
        } else {
            let db = Db::open(pool).await?.with_history();
            assert_eq!(db.snapshot().await?.rows().len(), 4);
            assert!(matches!(db.get("Booking", "a").await?, Some(AnyBooking::Paid(_))));
            assert_eq!(db.run_once("first", book("a")).await?.outcome.name(), "held", "the stored reply");
            assert_eq!(
                db.run(Expire { id: BookingId::new("b"), now: Now::new(900)? }).await?.outcome.name(),
                "expired"
            );
            assert_eq!(db.run_once("late", book("c")).await?.outcome.name(), "sold_out", "the stored rejection");
            let events = RefCell::new(Vec::new());
            let send = |message: Message| {
                events.borrow_mut().push(message.event.as_object().unwrap().keys().next().unwrap().clone());
                async { Ok::<_, std::io::Error>(()) }
            };
            assert_eq!(db.deliver(100, send).await?, 5);
            assert_eq!(
                *events.borrow(),
                ["SeatsHeld", "SeatsHeld", "ChargeRequested", "BookingPaid", "BookingExpired"]
            );
            let lines: i64 = sqlx::query_scalar("SELECT count(*) FROM selvedge_history").fetch_one(db.pool()).await?;
            assert_eq!(lines, 7);
        }
    }};
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().collect();
    let [_, mode, url] = &arguments[..] else { return Err("usage: stored write|read URL".into()) };
    if url.starts_with("postgres") {
        run!(mode, sqlx::PgPool::connect(url).await?, "../schema/postgres.sql");
    } else {
        let file = url.parse::<SqliteConnectOptions>()?.create_if_missing(true);
        run!(mode, SqlitePoolOptions::new().max_connections(1).connect_with(file).await?, "../schema/sqlite.sql");
    }
    Ok(())
}
