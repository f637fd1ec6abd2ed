//! Tenants, timers, idempotency keys, a history, a page cursor, and messages in each condition:
//!
//! | message | row | stored as |
//! | --- | --- | --- |
//! | 1 | acme/first | set aside |
//! | 2, 3 | acme/first | held back |
//! | 4 | bolt/first | failed twice, due at second 182 |
//! | 5 | bolt/first | held back |
//! | 6 | acme/second | leased until second 99.25 by a worker that has died |
//! | 7, 8 | acme/third, acme/refund | waiting |

use super::client::{assert_saved_answers, identity_header};
use super::{Engine, ScratchDatabase, on_both_engines};
use crate::{sample, sample_json};
use axum::extract::State;
use axum::http::{StatusCode, request::Parts};
use axum::routing::post;
use selvedge::{ActorOf, Json, Store, Timestamp, wire};
use selvedge_http::{AnyDatabase, Api, Identity, Problem};
use selvedge_sql::{Backend, Database, Error, Message};
use std::cell::Cell;
use std::time::Duration;
use std::{future, io};
use tickets::*;

mod tickets {
    selvedge::lifecycle!(file = "samples/e58821b2/tickets.life");
}

on_both_engines!(the_dump_opens_whole);
async fn the_dump_opens_whole(engine: Engine) {
    let stored = ScratchDatabase::restore(engine, "e58821b2").await;
    assert_continues(&open(&stored).await).await;
}

on_both_engines!(the_saved_schema_makes_an_equal_database);
async fn the_saved_schema_makes_an_equal_database(engine: Engine) {
    let new = ScratchDatabase::empty(engine, "e58821b2");
    let db = open(&new).await;
    match &db {
        AnyDatabase::Postgres(db) => fill(db).await.unwrap(),
        AnyDatabase::Sqlite(db) => fill(db).await.unwrap(),
        _ => unreachable!("there are two engines"),
    }
    assert_continues(&db).await;
}

#[tokio::test]
async fn each_request_gets_the_saved_answer() {
    let stored = ScratchDatabase::restore(Engine::Sqlite, "e58821b2").await;
    let db = stored.open::<TicketsStore>().await;
    let routes = Api::new(db.clone(), identify).router().route("/provider", post(webhook)).with_state(db);
    assert_saved_answers(&routes, "e58821b2/requests.jsonl").await;
}

async fn open(stored: &ScratchDatabase) -> AnyDatabase<TicketsStore> {
    stored.open().await.with_history().with_clock(clock)
}

async fn assert_continues(db: &AnyDatabase<TicketsStore>) {
    let stored = history(db).await;
    assert_eq!(Json(wire::to_value(&stored).unwrap()), saved("history.json"), "the history");
    match db {
        AnyDatabase::Postgres(db) => assert_whole(db).await.unwrap(),
        AnyDatabase::Sqlite(db) => assert_whole(db).await.unwrap(),
        _ => unreachable!("there are two engines"),
    }
    assert!(history(db).await.len() > stored.len(), "the history goes on");
}

async fn history(db: &AnyDatabase<TicketsStore>) -> Vec<(Command, Reply)> {
    let select = "SELECT CAST(command AS text), CAST(reply AS text) FROM selvedge_history ORDER BY seq";
    let lines: Vec<(String, String)> = match db {
        AnyDatabase::Postgres(db) => sqlx::query_as(select).fetch_all(db.pool()).await.unwrap(),
        AnyDatabase::Sqlite(db) => sqlx::query_as(select).fetch_all(db.pool()).await.unwrap(),
        _ => unreachable!("there are two engines"),
    };
    lines.iter().map(|(command, reply)| (wire::from_str(command).unwrap(), wire::from_str(reply).unwrap())).collect()
}

async fn identify(head: Parts) -> Result<Identity<TicketsStore>, Problem> {
    let tenant = Tenant::new(identity_header(&head, "x-tenant")?);
    let user = identity_header(&head, "x-user")?;
    let actor = match identity_header(&head, "x-role")? {
        "customer" => ActorOf::<Command>::Customer,
        "staff" => ActorOf::<Command>::Staff,
        _ => return Err(Problem::forbidden("the role is unknown")),
    };
    Ok(Identity::new(user, Caller { tenant, user: user.to_owned() }).acting_as(actor))
}

async fn webhook(
    db: State<AnyDatabase<TicketsStore>>,
    body: String,
) -> Result<(StatusCode, axum::Json<Reply>), Problem> {
    let reply = db.run(wire::from_str::<Command>(&body)?).await?;
    Ok((if reply.error.is_some() { StatusCode::CONFLICT } else { StatusCode::OK }, axum::Json(reply)))
}

type Db<B> = Database<TicketsStore, B>;
type Done<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// 2026-01-01T00:00:00Z, in milliseconds.
const START: i64 = 1_767_225_600_000;
const PAUSE: Duration = Duration::from_mins(1);

thread_local! {
    /// The clock of the database. Each test has one thread.
    static NOW: Cell<i64> = const { Cell::new(START) };
}

fn at(second: i64) {
    NOW.set(START + 1000 * second);
}

fn clock() -> Timestamp {
    Timestamp::from_millis(NOW.get())
}

fn booking(tenant: &str, name: &str) -> BookingId {
    BookingId { tenant: Tenant::new(tenant), name: name.into() }
}

fn show(tenant: &str, name: &str) -> ShowId {
    ShowId { tenant: Tenant::new(tenant), name: name.into() }
}

fn book(tenant: &str, name: &str, user: &str) -> Book {
    Book { id: booking(tenant, name), show: show(tenant, "gala"), seats: Seats::new(1).unwrap(), user: user.into() }
}

fn refund() -> RequestRefund {
    let id = RefundId { tenant: Tenant::new("acme"), name: "refund".into() };
    RequestRefund { id, booking: booking("acme", "first"), amount: Cents::new(200).unwrap() }
}

fn bookings(tenant: &str) -> BookingsQuery {
    BookingsQuery { tenant: Tenant::new(tenant), show: None }
}

/// Books for Ann, with the name of the booking as her idempotency key. The caller is the one that `selvedge-http` stores.
async fn book_once<B: Backend>(db: &Db<B>, tenant: &str, name: &str) -> Result<Reply, Error> {
    let caller = Caller { tenant: Tenant::new(tenant), user: "ann".into() };
    db.run_once_as(&("ann", "customer", caller), name, book(tenant, name, "ann")).await
}

async fn rows<B: Backend>(db: &Db<B>) -> Done<Json> {
    let mut rows = db.snapshot().await?.rows();
    rows.sort_by_key(|row| wire::to_string(row).unwrap());
    Ok(Json(wire::to_value(&rows)?))
}

fn saved(name: &str) -> Json {
    Json(sample_json(&format!("e58821b2/dumps/{name}")))
}

/// Lets every message that is due fail. Returns their numbers and attempts.
async fn fail<B: Backend>(db: &Db<B>, attempts: u32) -> Done<Vec<(i64, u32)>> {
    let mut outbox = db.outbox().with_attempts(attempts).with_first_pause(PAUSE);
    let round = outbox.send_due(|_, _: Event| future::ready(Err(io::Error::other("the mail server is down")))).await?;
    Ok(round.failures.iter().map(|failure| (failure.seq, failure.attempts)).collect())
}

/// Accepts every message that is due, and adds it to `all`. Returns their numbers in the order in which they came.
async fn accept<B: Backend>(db: &Db<B>, all: &mut Vec<Message>) -> Done<Vec<i64>> {
    let mut outbox = db.outbox().with_concurrency(1);
    let before = all.len();
    for _ in 0..20 {
        let send = |message, _: Event| {
            all.push(message);
            future::ready(Ok::<_, io::Error>(()))
        };
        let round = outbox.send_due(send).await?;
        assert!(round.failures.is_empty(), "{round:?}");
    }
    Ok(all[before..].iter().map(|message| message.seq).collect())
}

async fn state<B: Backend>(db: &Db<B>, second: i64, name: &str) -> Done<Option<AnyBooking>> {
    at(second);
    let round = db.timers().run_due().await?;
    assert!(round.failures.is_empty(), "{round:?}");
    Ok(db.find::<AnyBooking>(&booking("bolt", name)).await?)
}

/// Runs the commands that filled the dumps.
async fn fill<B: Backend>(db: &Db<B>) -> Done {
    for (tenant, name, capacity, price) in
        [("acme", "gala", 4, 500), ("acme", "opera", 9, 900), ("bolt", "gala", 1, 70)]
    {
        let capacity = Capacity::new(capacity)?;
        let price = Price::new(price)?;
        let _ = db.run(OpenShow { id: show(tenant, name), capacity, price }).await?;
    }
    at(1);
    let mut replies = vec![book_once(db, "acme", "first").await?];
    let _ = db.run(Pay { id: booking("acme", "first"), user: "ann".into() }).await?;
    let charge = ChargeId { tenant: Tenant::new("acme"), name: "charge".into() };
    let _ = db.run(ChargeSucceeded { charge, booking: booking("acme", "first") }).await?;
    assert_eq!(fail(db, 1).await?, [(1, 1)]);
    at(2);
    replies.push(book_once(db, "bolt", "first").await?);
    let _ = db.run(Pay { id: booking("bolt", "first"), user: "ann".into() }).await?;
    assert_eq!(fail(db, 20).await?, [(4, 1)]);
    at(62);
    assert_eq!(fail(db, 20).await?, [(4, 2)]);
    at(63);
    replies.push(book_once(db, "bolt", "late").await?);
    let Book { id, show, seats, user } = book("bolt", "next", "ben");
    let _ = db.run(JoinWaitingList { id, show, seats, user }).await?;
    at(64);
    let _ = db.run(book("acme", "second", "ben")).await?;
    let mut dying = db.outbox();
    let round = dying.send_due(|_, _: Event| future::pending::<io::Result<()>>());
    assert!(tokio::time::timeout(Duration::from_secs(3), round).await.is_err());
    at(65);
    let _ = db.run(book("acme", "third", "Zoë O'Neil")).await?;
    replies.push(db.run_once("refund", refund()).await?);

    assert_eq!(Json(wire::to_value(&replies)?), saved("replies.json"));
    Ok(())
}

/// Asserts that everything is still there, and goes on.
async fn assert_whole<B: Backend>(db: &Db<B>) -> Done {
    at(66);
    assert_eq!(rows(db).await?, saved("rows.json"), "the rows");

    let cursor = sample("e58821b2/dumps/cursor.txt");
    let page = db.page(&bookings("acme"), 10, Some(cursor.trim())).await?;
    assert_eq!(
        page.rows.iter().map(|row| row.id.name.as_str()).collect::<Vec<_>>(),
        ["second", "third"],
        "the next page"
    );
    assert_eq!(page.next, None);
    assert!(db.page(&bookings("bolt"), 10, Some(cursor.trim())).await.is_err(), "the cursor of another tenant");

    let mut messages = Vec::new();
    let aside = db.outbox().list_set_aside(0, 10).await?;
    let aside: Vec<_> = aside.iter().map(|it| (it.seq, it.entity.as_str(), it.attempts, it.cause.as_str())).collect();
    assert_eq!(aside, [(1, "Booking", 1, "the mail server is down")]);
    assert_eq!(accept(db, &mut messages).await?, [7, 8], "only the waiting messages are due");
    at(99);
    assert_eq!(accept(db, &mut messages).await?, [0; 0], "the lease lasts");
    at(100);
    assert_eq!(accept(db, &mut messages).await?, [6], "the lease has ended");
    at(181);
    assert_eq!(accept(db, &mut messages).await?, [0; 0], "the pause lasts");
    at(182);
    assert_eq!(fail(db, 20).await?, [(4, 3)], "the attempts count on");
    at(800);
    assert_eq!(accept(db, &mut messages).await?, [4, 5], "the failed message, and the one behind it");
    assert!(db.outbox().send_again(1).await?);
    assert_eq!(accept(db, &mut messages).await?, [1, 2, 3], "the message that was set aside, and those behind it");

    assert!(matches!(state(db, 901, "first").await?, Some(AnyBooking::Paying(_))), "the timer is not yet due");
    assert!(matches!(state(db, 902, "first").await?, Some(AnyBooking::Expired(_))), "the timer has fired");
    assert!(matches!(state(db, 920, "next").await?, Some(AnyBooking::Held(_))), "the waiting list has moved");
    assert_eq!(accept(db, &mut messages).await?, [9, 10], "the numbers go on");
    messages.sort_by_key(|message| message.seq);
    let messages: Vec<_> = messages.iter().map(|it| (it.seq, &it.entity, &it.key, &it.event)).collect();
    assert_eq!(Json(wire::to_value(&messages)?), saved("messages.json"), "the messages");

    // Without their keys, these commands would be answered with `again`.
    let before = rows(db).await?;
    let replies = [
        book_once(db, "acme", "first").await?,
        book_once(db, "bolt", "first").await?,
        book_once(db, "bolt", "late").await?,
        db.run_once("refund", refund()).await?,
    ];
    assert_eq!(Json(wire::to_value(&replies)?), saved("replies.json"), "the first replies");
    assert_eq!(rows(db).await?, before);
    assert!(matches!(db.run_once("refund", book("acme", "other", "ann")).await, Err(Error::KeyReused { .. })));
    assert_eq!(
        db.run_once("first", book("acme", "first", "ann")).await?.outcome.name(),
        "again",
        "the key is Ann's alone"
    );
    Ok(())
}
