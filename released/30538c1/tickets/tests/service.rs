//! The service on SQLite in memory.

use sqlx::{Sqlite, sqlite::SqlitePoolOptions};
use tickets::*;

async fn open(capacity: i64) -> Db<Sqlite> {
    let pool = SqlitePoolOptions::new().max_connections(1).connect("sqlite::memory:").await.unwrap();
    let db = Db::open_or_create(pool, include_str!("../schema/sqlite.sql")).await.unwrap();
    let (capacity, price) = (Capacity::new(capacity).unwrap(), Price::new(100).unwrap());
    assert!(
        db.run(OpenShow { id: ShowId::new("s"), tenant: "t".into(), capacity, price }).await.unwrap().error.is_none()
    );
    db
}

fn at(seconds: i64) -> Now {
    Now::new(seconds).unwrap()
}

fn book(id: &str) -> Book {
    let seats = Seats::new(1).unwrap();
    Book { id: BookingId::new(id), tenant: "t".into(), show: ShowId::new("s"), customer: id.into(), seats, now: at(0) }
}

async fn outcome(db: &Db<Sqlite>, command: impl Into<Command>) -> &'static str {
    db.run(command).await.unwrap().outcome.name()
}

async fn booking(db: &Db<Sqlite>, id: &str) -> Option<AnyBooking> {
    db.get("Booking", id).await.unwrap()
}

#[tokio::test]
async fn one_of_32_clients_gets_the_last_seat() {
    let db = open(1).await;
    let mut clients = tokio::task::JoinSet::new();
    for client in 0..32 {
        let db = db.clone();
        clients.spawn(async move { outcome(&db, book(&client.to_string())).await });
    }
    assert_eq!(clients.join_all().await.iter().filter(|outcome| **outcome == "held").count(), 1);
}

#[tokio::test]
async fn an_expired_hold_goes_to_the_waiting_list_and_its_late_charge_is_voided() {
    let db = open(1).await;
    assert_eq!(outcome(&db, book("a")).await, "held");
    assert_eq!(outcome(&db, Pay { id: BookingId::new("a"), now: at(1) }).await, "started");
    assert_eq!(outcome(&db, book("b")).await, "sold_out");
    let Book { id, tenant, show, customer, seats, now } = book("b");
    assert_eq!(outcome(&db, JoinWaitingList { id, tenant, show, customer, seats, now }).await, "joined");

    workers::tick(&db, at(899)).await.unwrap();
    assert!(booking(&db, "b").await.is_none());
    workers::tick(&db, at(900)).await.unwrap();
    assert!(matches!(booking(&db, "a").await, Some(AnyBooking::Expired(_))));
    assert!(matches!(booking(&db, "b").await, Some(AnyBooking::Held(_))));

    let charge = || ChargeSucceeded { charge: "c".into(), booking: BookingId::new("a") };
    assert_eq!(outcome(&db, charge()).await, "stray");
    assert_eq!(outcome(&db, charge()).await, "duplicate");
}

#[tokio::test]
async fn a_booking_is_refunded_in_parts() {
    let db = open(1).await;
    let a = || BookingId::new("a");
    outcome(&db, book("a")).await;
    outcome(&db, Pay { id: a(), now: at(1) }).await;
    assert_eq!(outcome(&db, ChargeSucceeded { charge: "c".into(), booking: a() }).await, "paid");
    let refund =
        |id: &str, cents| RequestRefund { id: RefundId::new(id), booking: a(), amount: Cents::new(cents).unwrap() };
    assert_eq!(outcome(&db, refund("1", 60)).await, "requested");
    assert_eq!(outcome(&db, refund("2", 60)).await, "too_much");
    assert_eq!(outcome(&db, refund("2", 40)).await, "requested");
    for (id, expected) in [("1", "done"), ("1", "duplicate"), ("2", "last")] {
        assert_eq!(outcome(&db, RefundAnswered { id: RefundId::new(id), ok: true }).await, expected);
    }
    assert!(matches!(booking(&db, "a").await, Some(AnyBooking::Refunded(_))));
}

#[tokio::test]
async fn get_finds_a_wrong_entity_at_run_time() {
    let db = open(1).await;
    outcome(&db, book("a")).await;
    assert!(db.get::<AnyBooking>("Bookings", "a").await.is_err());
    assert!(db.get::<AnyShow>("Booking", "a").await.is_err());
}
