//! The store of the tickets in the process of the test, which can choose the clock and what becomes of each message.

use crate::program::{PATIENCE, key};
use selvedge::{Timestamp, wire};
use selvedge_example_tickets::{Command, Event, TicketsStore};
use selvedge_http::selvedge_sql::{Backend, Database, Message, Outbox};
use selvedge_http::{AnyDatabase, Service};
use selvedge_sql_testing::Server;
use selvedge_tests::scaled;
use serde_json::{Value, json};
use sqlx::sqlite::SqlitePoolOptions;
use sqlx::{PgPool, Sqlite};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicI64, Ordering};
use std::time::Duration;

const HOUR: i64 = 3_600_000;

async fn in_memory() -> Database<TicketsStore, Sqlite> {
    let pool = SqlitePoolOptions::new().max_connections(1).connect("sqlite::memory:").await.unwrap();
    Database::open_or_create(pool, include_str!("../schema/sqlite.sql")).await.unwrap()
}

/// Defines a test that passes a new database of each kind to a function.
macro_rules! on_both {
    ($test:ident, $function:ident) => {
        mod $test {
            use super::{Database, PgPool, Server, in_memory, $function};

            #[tokio::test]
            async fn on_sqlite() {
                Box::pin($function(in_memory().await)).await;
            }

            #[tokio::test]
            async fn on_postgres() {
                let Some(server) = Server::start() else { return };
                let pool = PgPool::connect(&server.url()).await.unwrap();
                let database = Database::open_or_create(pool, include_str!("../schema/postgres.sql")).await.unwrap();
                Box::pin($function(database)).await;
            }
        }
    };
}

fn command(name: &str, inputs: &Value) -> Command {
    wire::from_value(&json!({ name: inputs })).unwrap()
}

fn open_show(show: &str, capacity: u32) -> Command {
    command("OpenShow", &json!({ "id": key(show), "capacity": capacity, "price": 5 }))
}

/// `Book` or `JoinWaitingList`.
fn one_seat(name: &str, booking: &str, show: &str) -> Command {
    command(name, &json!({ "id": key(booking), "show": key(show), "seats": 1, "user": "ann" }))
}

fn pay(booking: &str) -> Command {
    command("Pay", &json!({ "id": key(booking), "user": "ann" }))
}

async fn run_all<B: Backend>(database: &Database<TicketsStore, B>, commands: Vec<Command>) {
    for command in commands {
        let reply = wire::to_value(&database.run(command).await.unwrap()).unwrap();
        assert!(reply.get("error").is_none(), "{reply}");
    }
}

async fn count<B: Backend>(database: &Database<TicketsStore, B>, rows: &str) -> usize {
    let select = format!("SELECT CAST(count(*) AS text) FROM {rows}");
    let found = B::fetch(&mut database.pool().acquire().await.unwrap(), select, Vec::new()).await.unwrap();
    found[0][0].as_ref().unwrap().parse().unwrap()
}

/// Runs a worker until it is idle, and returns the numbers of the accepted messages.
async fn drain<B: Backend>(worker: &mut Outbox<TicketsStore, B>, fails: &dyn Fn(i64) -> bool) -> Vec<i64> {
    let mut accepted = Vec::new();
    loop {
        let send = |message: Message, _: Event| {
            accepted.extend((!fails(message.seq)).then_some(message.seq));
            std::future::ready(if fails(message.seq) { Err("the receiver is down") } else { Ok(()) })
        };
        if !Box::pin(worker.send_due(send)).await.unwrap().pause.is_zero() {
            accepted.sort_unstable();
            return accepted;
        }
    }
}

on_both!(an_unordered_message_neither_waits_nor_holds_others_back, unordered_messages);

async fn unordered_messages<B: Backend>(database: Database<TicketsStore, B>) {
    // One booking gets the messages 1 and 4, which are unordered, and 2 and 3, which are not.
    let declined = command("ChargeFailed", &json!({ "booking": key("b") }));
    let charged = command("ChargeSucceeded", &json!({ "charge": key("c"), "booking": key("b") }));
    let commands = vec![open_show("s", 1), one_seat("Book", "b", "s"), pay("b"), declined, pay("b"), charged];
    run_all(&database, commands).await;

    let mut offered = Vec::new();
    let refuse = |message: Message| {
        offered.push(message.seq);
        std::future::ready(Err::<(), _>("the receiver is down"))
    };
    database.deliver(2, refuse).await.unwrap_err();
    let refuse = |message: Message| {
        offered.push(message.seq);
        std::future::ready(Err::<(), _>("the receiver is down"))
    };
    database.deliver(1, refuse).await.unwrap_err();
    assert_eq!(offered, [1, 2, 4], "the second call starts with what has not failed");

    let mut worker = database.outbox().with_attempts(1);
    assert_eq!(drain(&mut worker, &|seq| seq <= 2).await, [4]);
    assert!(worker.send_again(2).await.unwrap());
    assert_eq!(drain(&mut worker, &|_| false).await, [2, 3]);
    assert!(worker.send_again(1).await.unwrap());
    assert_eq!(drain(&mut worker, &|_| false).await, [1]);
}

#[tokio::test]
async fn a_message_that_hangs_keeps_no_later_one_of_another_row_waiting() {
    /// Records that the call which owns it has been given up.
    struct Call(Arc<AtomicBool>);

    impl Drop for Call {
        fn drop(&mut self) {
            self.0.store(true, Ordering::Relaxed);
        }
    }

    let database = in_memory().await;
    let is_given_up = Arc::new(AtomicBool::new(false));
    let (started, mut starts) = tokio::sync::mpsc::unbounded_channel();
    let flag = is_given_up.clone();
    let hang = move |message: Message, _: Event| {
        let call = Call(flag.clone());
        started.send(message.key).unwrap();
        async move {
            let _call = call;
            std::future::pending::<Result<(), String>>().await
        }
    };

    let service = Service::new(database.clone(), axum::Router::new()).on_event(hang);
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let running = tokio::spawn(service.run_until(listener, std::future::pending()));

    run_all(&database, vec![open_show("s", 9)]).await;
    for name in ["first", "second", "third"] {
        run_all(&database, vec![one_seat("Book", name, "s")]).await;
        assert_eq!(tokio::time::timeout(PATIENCE, starts.recv()).await, Ok(Some(key(name))));
    }
    assert!(!is_given_up.load(Ordering::Relaxed), "a message has waited for the timeout of another");
    running.abort();
}

on_both!(a_receiver_that_hangs_keeps_no_other_kind_of_event_waiting, hanging_kind);

async fn hanging_kind<B: Backend>(database: Database<TicketsStore, B>)
where
    AnyDatabase<TicketsStore>: From<Database<TicketsStore, B>>,
{
    // Each booking has a mail, and every tenth a charge too. There are more mails than threads.
    const BOOKINGS: usize = 300;
    let names: Vec<_> = (0..BOOKINGS).map(|number| number.to_string()).collect();
    run_all(&database, vec![open_show("s", 999)]).await;
    for (number, name) in names.iter().enumerate() {
        run_all(&database, vec![one_seat("Book", name, "s")]).await;
        if number % 10 == 0 {
            run_all(&database, vec![pay(name)]).await;
        }
    }

    // A worker has died with the first 22 messages, of which two are charges. So each gets a batch of its own.
    let mut dying = database.clone().with_clock(|| Timestamp::from_millis(0)).outbox().with_concurrency(22);
    let (started, mut starts) = tokio::sync::mpsc::unbounded_channel();
    let hang = |_, _: Event| {
        started.send(()).unwrap();
        std::future::pending::<Result<(), String>>()
    };
    tokio::select! {
        _ = Box::pin(dying.send_due(hang)) => unreachable!("its messages hang"),
        _ = starts.recv() => {}
    }

    let (recover, is_recovered) = tokio::sync::watch::channel(false);
    let (accepted, mut events) = tokio::sync::mpsc::unbounded_channel();
    let send = move |message: Message, event: Event| {
        let mut is_recovered = is_recovered.clone();
        let accepted = accepted.clone();
        async move {
            if matches!(event, Event::SeatsHeld(_)) {
                is_recovered.wait_for(|it| *it).await.unwrap();
            }
            accepted.send(message.seq)
        }
    };
    let service = Service::new(database.clone(), axum::Router::new()).on_event(send);
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let running = tokio::spawn(service.run_until(listener, std::future::pending()));

    let mut seen = BTreeSet::new();
    let mut expect = async |messages: usize| {
        for _ in 0..messages {
            let seq = tokio::time::timeout(PATIENCE, events.recv()).await.unwrap().unwrap();
            assert!(seen.insert(seq), "message {seq} has come twice");
        }
    };
    expect(BOOKINGS / 10).await;
    // The earlier charge of this row was in a batch with mails that still hang.
    run_all(&database, vec![command("ChargeFailed", &json!({ "booking": key("0") })), pay("0")]).await;
    expect(1).await;
    assert_eq!(count(&database, "selvedge_backlogs WHERE attempts > 0").await, 0, "no mail has timed out or failed");

    recover.send_replace(true);
    expect(BOOKINGS).await;
    running.abort();
}

#[tokio::test]
async fn a_setting_that_cannot_work_is_refused_at_the_start() {
    let database = in_memory().await;
    let service = |timeout| Service::new(database.clone().with_timeout(timeout), axum::Router::new());

    for (service, name) in [
        (service(Duration::ZERO), "`with_timeout`"),
        (service(PATIENCE).expire_keys_after(Duration::from_millis(24)), "`expire_keys_after`"),
        (service(PATIENCE).with_longest_pause(Duration::from_millis(999)), "`with_longest_pause`"),
    ] {
        let error = tokio::time::timeout(PATIENCE, service.run()).await.unwrap().unwrap_err();
        assert!(error.to_string().contains(name), "{error}");
    }
}

#[tokio::test]
async fn a_message_with_short_pauses_outlasts_a_long_outage() {
    // Each look at the clock ends a pause.
    let clock = AtomicI64::new(0);
    let read = move || Timestamp::from_millis(clock.fetch_add(1000, Ordering::Relaxed));
    let database = in_memory().await.with_clock(read);
    run_all(&database, vec![open_show("s", 1), one_seat("Book", "b", "s")]).await;

    let (attempted, mut attempts) = tokio::sync::mpsc::unbounded_channel();
    let fail = move |message: Message, _: Event| {
        let _ = attempted.send(message.seq);
        std::future::ready(Err::<(), _>("the receiver is down"))
    };
    let service = Service::new(database, axum::Router::new()).on_event(fail).with_longest_pause(Duration::from_secs(1));
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let running = tokio::spawn(service.run_until(listener, std::future::pending()));

    // By default there are 20.
    for _ in 0..25 {
        assert_eq!(tokio::time::timeout(PATIENCE, attempts.recv()).await, Ok(Some(1)));
    }
    running.abort();
}

/// A database with a clock of the test, in milliseconds.
fn with_clock<B: Backend>(database: Database<TicketsStore, B>) -> (Database<TicketsStore, B>, Arc<AtomicI64>) {
    let clock = Arc::new(AtomicI64::new(500_000 * HOUR));
    let shared = clock.clone();
    (database.with_clock(move || Timestamp::from_millis(shared.load(Ordering::Relaxed))), clock)
}

/// Fires timers until none is due, and returns their number.
async fn fire<B: Backend>(database: &Database<TicketsStore, B>) -> usize {
    let mut timers = database.timers();
    let mut fired = 0;
    loop {
        let round = Box::pin(timers.run_due()).await.unwrap();
        assert!(round.failures.is_empty(), "{round:?}");
        if round.fired == 0 {
            return fired;
        }
        fired += round.fired;
    }
}

on_both!(a_waiting_list_has_one_timer_and_is_served_in_its_order, waiting_list);

async fn waiting_list<B: Backend>(database: Database<TicketsStore, B>) {
    let (database, clock) = with_clock(database);
    let waiters = ["z", "elsewhere", "m", "a"];
    run_all(&database, vec![open_show("s", 1), one_seat("Book", "holder", "s")]).await;
    run_all(&database, waiters.map(|name| one_seat("JoinWaitingList", name, "s")).into()).await;
    run_all(&database, vec![open_show("t", 1), one_seat("Book", "elsewhere", "t")]).await;
    assert_eq!(fire(&database).await, 1);

    // The second place is dropped, because its key has a booking. After the last, a new list begins.
    for name in ["z", "m", "a", "late"] {
        if name == "late" {
            run_all(&database, vec![one_seat("JoinWaitingList", name, "s")]).await;
        }
        clock.fetch_add(HOUR, Ordering::Relaxed);
        fire(&database).await;

        let booking: Option<selvedge::Json> = database.get("Booking", key(name)).await.unwrap();
        assert_eq!(booking.unwrap().0["state"], "Held");
    }
    assert_eq!(count(&database, "wait").await, 0);
}

on_both!(no_table_of_the_service_grows_from_day_to_day, days);

async fn days<B: Backend>(database: Database<TicketsStore, B>) {
    let bookings: usize = scaled(1);
    let (database, clock) = with_clock(database.with_history());
    let mut worker = database.outbox();

    let mut sizes = Vec::new();
    for hour in 0..48 {
        for number in 0..bookings {
            let name = format!("{hour}-{number}");
            let show = format!("{hour}-{}", number / 20);
            if number % 20 == 0 {
                run_all(&database, vec![open_show(&show, 20)]).await;
            }
            let _ = database.run_once_as(&name, "book", one_seat("Book", &name, &show)).await.unwrap();
            let _ = database.run_once_as(&name, "pay", pay(&name)).await.unwrap();
        }

        // A third of the messages fail until the next hour.
        drain(&mut worker, &|seq| seq % 3 == 0).await;
        clock.fetch_add(HOUR, Ordering::Relaxed);
        assert_eq!(fire(&database).await, bookings);
        drain(&mut worker, &|_| false).await;
        database.expire_keys(Duration::from_hours(24)).await.unwrap();
        database.expire_history(Duration::from_mins(30)).await.unwrap();
        assert_eq!(count(&database, "selvedge_history").await, bookings, "only the timers are younger");

        for table in ["outbox", "backlogs", "leases"] {
            assert_eq!(count(&database, &format!("selvedge_{table}")).await, 0, "{table} in hour {hour}");
        }
        sizes.push(count(&database, "selvedge_requests").await);
    }

    assert!(sizes[23..].iter().all(|size| *size == 24 * 2 * bookings), "{sizes:?}");
    println!("days: {} bookings in each of two, and never more than {} idempotency keys", 24 * bookings, sizes[47]);
}

on_both!(the_index_of_the_history_has_each_changed_row_whichever_program_writes, indexed_history);

async fn indexed_history<B: Backend>(database: Database<TicketsStore, B>) {
    let join = |name| one_seat("JoinWaitingList", name, "s");
    let unaware = database.with_history();
    run_all(&unaware, vec![open_show("s", 1), join("a")]).await;
    assert_eq!(unaware.index_history().await.unwrap(), 2);

    // The second command changes the place `a` without an event.
    let aware = Database::<TicketsStore, B>::open(unaware.pool().clone()).await.unwrap().with_history();
    run_all(&aware, vec![open_show("a", 1), join("b"), join("c")]).await;
    run_all(&unaware, vec![join("a"), join("c")]).await;

    for unlisted in [2, 0] {
        let mut found = Vec::new();
        let search = aware.search_history("Wait", &key("a"), &mut |entry| found.push(entry["seq"].clone())).await;
        assert_eq!(found, [2, 4, 6]);
        assert_eq!(search.unwrap().unlisted, unlisted, "it reads no other entry that the index has");
        assert_eq!(aware.index_history().await.unwrap(), unlisted);
    }

    // Only the index knows that this command changes the place `c`.
    let _ = aware.run_once("k", join("d")).await.unwrap();
    let erased = aware.erase("Wait", &key("c")).await.unwrap();
    assert_eq!((erased.history, erased.requests, count(&aware, "selvedge_history").await), (3, 1, 5));
}
