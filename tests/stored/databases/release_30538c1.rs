//! Rows, idempotency keys, an outbox and a history, before and after a migration step that was written with them.

use super::client::receive_events;
use super::{Engine, ScratchDatabase, on_both_engines};
use selvedge::Store;
use selvedge_http::AnyDatabase;
use tickets::{AnyBooking, Book, BookingId, Expire, Now, Seats, ShowId, TicketsStore};

mod tickets {
    selvedge::lifecycle!(file = "samples/30538c1/tickets.life");
}

on_both_engines!(the_dump_opens_whole);
async fn the_dump_opens_whole(engine: Engine) {
    assert_whole(&ScratchDatabase::restore(engine, "30538c1").await).await;
}

on_both_engines!(the_dump_opens_whole_after_the_step);
async fn the_dump_opens_whole_after_the_step(engine: Engine) {
    let stored = ScratchDatabase::restore(engine, "30538c1").await;
    stored.run_script(&stored.file("dumps", "-step.sql")).await;
    assert_whole(&stored).await;
}

async fn assert_whole(stored: &ScratchDatabase) {
    let db = stored.open::<TicketsStore>().await.with_history();
    assert_eq!(db.snapshot().await.unwrap().rows().len(), 4);
    assert!(matches!(db.get("Booking", "a").await.unwrap(), Some(AnyBooking::Paid(_))));

    assert_eq!(db.run_once("first", book("a")).await.unwrap().outcome.name(), "held", "the stored reply");
    let expire = Expire { id: BookingId::new("b"), now: Now::new(900).unwrap() };
    assert_eq!(db.run(expire).await.unwrap().outcome.name(), "expired");
    assert_eq!(db.run_once("late", book("c")).await.unwrap().outcome.name(), "sold_out", "the stored rejection");

    let events = ["SeatsHeld", "SeatsHeld", "ChargeRequested", "BookingPaid", "BookingExpired"];
    assert_eq!(receive_events(&db).await, events);

    let count = "SELECT count(*) FROM selvedge_history";
    let lines: i64 = match &db {
        AnyDatabase::Postgres(db) => sqlx::query_scalar(count).fetch_one(db.pool()).await.unwrap(),
        AnyDatabase::Sqlite(db) => sqlx::query_scalar(count).fetch_one(db.pool()).await.unwrap(),
        _ => unreachable!("there are two engines"),
    };
    assert_eq!(lines, 7);
}

fn book(id: &str) -> Book {
    Book {
        id: BookingId::new(id),
        tenant: "t".into(),
        show: ShowId::new("s"),
        customer: "Zoë O'Neil".into(),
        seats: Seats::new(1).unwrap(),
        now: Now::new(0).unwrap(),
    }
}
