//! The tickets go through the usual changes while 16 clients of both versions book, and a reader holds the table.

use crate::support::{declare, fails, holds, open, sql};
use crate::tenant_keys::tickets;
use selvedge::storage::Persistent;
use selvedge::wire::{self, Decode};
use selvedge_sql::{Database, backfill, migrate};
use selvedge_sql_schema::{Dialect, Migration, MigrationOptions, MigrationRequest, audit, plan_migration};
use selvedge_sql_testing::Server;
use selvedge_tests::scaled;
use serde_json::{Value, json};
use sqlx::postgres::PgPoolOptions;
use sqlx::{AssertSqlSafe, PgPool, Postgres};
use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering::Relaxed};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use tokio::task::JoinSet;

#[allow(dead_code, unreachable_pub)]
mod second {
    selvedge::lifecycle!(file = "tests/databases/tickets_2.life");
}

#[allow(dead_code, unreachable_pub)]
mod third {
    selvedge::lifecycle!(file = "tests/databases/tickets_3.life");
}

const TEXTS: [&str; 3] = [include_str!("tickets.life"), include_str!("tickets_2.life"), include_str!("tickets_3.life")];

/// Each show has 100 bookings, of which 80 occupy one of its 90 seats. The agency has paid for five.
const ROWS: &str = "
    INSERT INTO show SELECT jsonb_build_object('tenant', 't' || s % 10, 'name', 's' || s), 'OnSale', 90, 5
    FROM generate_series(0, SHOWS - 1) AS s;
    INSERT INTO booking (id, state, show, customer, seats, amount, refunded, created_at, expires_at, charge)
    SELECT id, state, show, CASE n % 20 WHEN 5 THEN 'agency' ELSE 'ann' END, 1, 5, 0, 0,
        CASE WHEN state != 'Paid' THEN 900 END, CASE WHEN state = 'Paid' THEN id END
    FROM (SELECT n, jsonb_build_object('tenant', 't' || n / 100 % 10, 'name', 'b' || n) AS id,
            jsonb_build_object('tenant', 't' || n / 100 % 10, 'name', 's' || n / 100) AS show,
            CASE n % 10 WHEN 0 THEN 'Paying' WHEN 1 THEN 'Held' WHEN 2 THEN 'Expired' WHEN 3 THEN 'Expired' ELSE 'Paid' END AS state
        FROM generate_series(0, SHOWS * 100 - 1) AS n) AS rows;
    ANALYZE show, booking";

/// The state that all clients share.
#[derive(Default)]
struct Traffic {
    shows: usize,
    /// The number of new bookings that clients have asked for.
    bookings: AtomicUsize,
    commands: AtomicUsize,
    outcomes: Mutex<BTreeSet<String>>,
    longest: Mutex<Duration>,
}

impl Traffic {
    /// A command of any version. All clients work on the same show, and go on to the next after 30 bookings.
    fn command(&self, rng: &mut fastrand::Rng) -> Value {
        let books = rng.u8(..5) < 2;
        let next = self.bookings.fetch_add(books.into(), Relaxed);
        let number = if books { next } else { next.saturating_sub(rng.usize(1..9)) };
        let show = number / 30 * 7 % self.shows;
        let key = |name: String| json!({ "tenant": format!("t{}", show % 10), "name": name });
        let is_old = !books && rng.u8(..3) == 0;
        let id = key(if is_old { format!("b{}", show * 100 + rng.usize(..10) * 10) } else { format!("new{number}") });
        let customer = if rng.bool() { "ann" } else { "agency" };
        match rng.u8(..4) {
            _ if books => {
                json!({ "Book": { "id": id, "show": key(format!("s{show}")), "customer": customer, "seats": 2, "now": 0 } })
            }
            0 => json!({ "Expire": { "id": id, "now": 900 } }),
            1 => json!({ "Pay": { "id": id, "now": 0 } }),
            _ => json!({ "ChargeSucceeded": { "charge": key(rng.u64(..).to_string()), "booking": id } }),
        }
    }

    /// Waits until the clients have executed some more commands.
    async fn goes_on(&self) {
        let goal = self.commands.load(Relaxed) + 60;
        let started = Instant::now();
        while self.commands.load(Relaxed) < goal {
            assert!(started.elapsed() < Duration::from_mins(2), "the clients have stopped");
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    }
}

/// Eight clients of one version.
struct Clients {
    tasks: JoinSet<()>,
    stops: Arc<AtomicBool>,
}

impl Clients {
    fn start<S>(database: &Database<S, Postgres>, traffic: &Arc<Traffic>) -> Self
    where
        S: Persistent<Reply: Decode> + 'static,
        Database<S, Postgres>: Service,
    {
        let stops = Arc::new(AtomicBool::new(false));
        let tasks = (0..8).map(|_| {
            let (database, traffic, stops) = (database.clone(), traffic.clone(), stops.clone());
            async move {
                let mut rng = fastrand::Rng::new();
                while !stops.load(Relaxed) {
                    let started = Instant::now();
                    let outcome = database.outcome(traffic.command(&mut rng)).await;
                    let waited = started.elapsed().max(*traffic.longest.lock().unwrap());
                    *traffic.longest.lock().unwrap() = waited;
                    traffic.outcomes.lock().unwrap().insert(outcome);
                    traffic.commands.fetch_add(1, Relaxed);
                    tokio::time::sleep(Duration::from_millis(rng.u64(..400))).await;
                }
            }
        });
        Self { tasks: tasks.collect(), stops }
    }

    /// Panics if a command has failed.
    async fn stop(self) {
        self.stops.store(true, Relaxed);
        self.tasks.join_all().await;
    }
}

/// A version of the service. Only for a known store can the compiler see that its futures are `Send`.
trait Service: Send + Sync {
    fn outcome(&self, command: Value) -> impl Future<Output = String> + Send;
}

macro_rules! services {
    ($($version:ident),+) => {$(
        impl Service for Database<$version::TicketsStore, Postgres> {
            async fn outcome(&self, command: Value) -> String {
                let reply = self.run(wire::from_value::<$version::Command>(&command).unwrap()).await;
                reply.unwrap_or_else(|error| panic!("{command}: {error}")).outcome.name().to_owned()
            }
        }
    )+};
}
services!(tickets, second, third);

fn plan(from: usize, request: MigrationRequest<'_>) -> Migration {
    let [old, new] = [from, from + 1].map(|version| declare(TEXTS[version]).system);
    let request = MigrationRequest { old_text: Some(TEXTS[from]), ..request };
    let planned = plan_migration(&old, &new, request, Dialect::Postgres).unwrap();
    assert_eq!(planned.problems, []);
    planned
}

async fn long_reader(pool: &PgPool) -> sqlx::Transaction<'static, Postgres> {
    let mut reader = pool.begin().await.unwrap();
    sqlx::query("SELECT FROM booking, show LIMIT 1").execute(&mut *reader).await.unwrap();
    reader
}

/// Runs a step, which gives way to a long reader first.
async fn step(pool: &PgPool, traffic: &Traffic, script: &str) {
    let reader = long_reader(pool).await;
    fails(migrate(pool, script).await, "lock timeout");
    reader.rollback().await.unwrap();
    traffic.goes_on().await;
    until_locked(async || migrate(pool, script).await).await;
}

/// Repeats a call that did not get a lock in time, as an operator would.
async fn until_locked(call: impl AsyncFn() -> Result<(), selvedge_sql::Error>) {
    for _ in 0..20 {
        match call().await {
            Err(error) if error.to_string().contains("lock timeout") => {
                tokio::time::sleep(Duration::from_secs(1)).await;
            }
            result => return result.unwrap(),
        }
    }
    panic!("the step never gets its locks");
}

async fn assert_legal(pool: &PgPool, version: usize) {
    let query = audit(&declare(TEXTS[version]).system, Dialect::Postgres).unwrap().sql;
    let illegal: Vec<(Option<String>, Option<String>, String)> =
        sqlx::query_as(AssertSqlSafe(query)).fetch_all(pool).await.unwrap();
    assert!(illegal.is_empty(), "{:?}", &illegal[..illegal.len().min(9)]);
}

#[tokio::test]
#[ignore = "slow: takes several seconds"]
async fn the_usual_changes_run_while_clients_of_both_versions_book() {
    let Some(server) = Server::start() else { return };
    let options = PgPoolOptions::new().max_connections(20).test_before_acquire(false);
    let pool = options.connect(&format!("{}&options=-c%20jit%3Doff", server.url())).await.unwrap();
    let shows = scaled::<usize>(2000).div_ceil(100);
    let traffic = Arc::new(Traffic { shows, ..Traffic::default() });
    let first = open::<tickets::TicketsStore, _>(&pool, TEXTS[0]).await;
    sql(&pool, &ROWS.replace("SHOWS", &shows.to_string())).await;
    let [old, other] = [(); 2].map(|()| Clients::start(&first, &traffic));

    // A field that a move sets and old rows lack, and a new state.
    let planned = plan(0, MigrationRequest { hold_back: true, ..MigrationRequest::new(&MigrationOptions::default()) });
    step(&pool, &traffic, &planned.before).await;
    let second = Database::<second::TicketsStore, _>::open(pool.clone()).await.unwrap();
    other.stop().await;
    let other = Clients::start(&second, &traffic);
    traffic.goes_on().await;
    old.stop().await;
    let old = Clients::start(&second, &traffic);
    step(&pool, &traffic, &planned.after.unwrap()).await;
    assert_eq!(second.outcome(json!({ "Invoice": { "id": { "tenant": "t0", "name": "b4" } } })).await, "invoiced");

    // Defaults from the old row and from related rows, a merged state and a split one.
    let sold = "Show.sold=sum(b.seats for b in Booking: b.show == self.id && b in Occupying)";
    let options = MigrationOptions {
        renames: vec!["Booking.Paying=Held".into(), r#"Booking.Paid=Invoiced if self.customer == "agency""#.into()],
        defaults: vec!["Booking.contact=self.customer".into(), sold.into()],
        ..MigrationOptions::default()
    };
    let recomputed = &["Show.sold".to_owned()];
    let planned = plan(1, MigrationRequest { backfill: true, recomputed, ..MigrationRequest::new(&options) });
    step(&pool, &traffic, &planned.before).await;
    fails(Database::<third::TicketsStore, _>::open(pool.clone()).await, "converting to 3");
    let reader = long_reader(&pool).await;
    let started = Instant::now();
    until_locked(async || backfill(&pool, planned.backfill.as_ref().unwrap()).await).await;
    let backfill_time = started.elapsed();
    reader.rollback().await.unwrap();
    let third = Database::<third::TicketsStore, _>::open(pool.clone()).await.unwrap();
    other.stop().await;
    let other = Clients::start(&third, &traffic);
    for _ in 0..3 {
        traffic.goes_on().await;
    }
    assert_legal(&pool, 2).await;
    old.stop().await;
    let old = Clients::start(&third, &traffic);
    step(&pool, &traffic, &planned.after.unwrap()).await;
    traffic.goes_on().await;
    old.stop().await;
    other.stop().await;

    holds(
        &pool,
        "NOT EXISTS (SELECT FROM booking WHERE contact != customer OR state = 'Paid' AND customer = 'agency')",
    )
    .await;
    holds(&pool, &format!("(SELECT count(*) = {shows} * 100 FROM booking WHERE id ->> 'name' LIKE 'b%')")).await;
    let outcomes = traffic.outcomes.lock().unwrap().clone();
    assert!(["held", "sold_out", "started", "paid", "expired"].iter().all(|it| outcomes.contains(*it)), "{outcomes:?}");
    assert!(!server.log().contains("deadlock"), "{}", server.log());
    println!(
        "rollout: {} commands, longest {} ms, backfill {} s",
        traffic.commands.load(Relaxed),
        traffic.longest.lock().unwrap().as_millis(),
        backfill_time.as_secs()
    );
}
