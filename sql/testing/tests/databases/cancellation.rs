//! Every call is dropped at each of its await points. A command is then stored wholly or not at all, the caller's other
//! writes share the fate of its transaction, and the connection stays usable.

use crate::support::{STOCK, dialect, open, outbox, schema, sql};
use selvedge_sql::{Backend, Database, Error, migrate};
use selvedge_sql_testing::Server;
use selvedge_sql_testing::stock::{AnyItem, Command, Delist, Reserve, Restock, StockStore};
use sqlx::pool::PoolOptions;
use sqlx::sqlite::{SqliteConnectOptions, SqliteJournalMode, SqliteSynchronous};
use sqlx::{Acquire, PgPool, Pool, SqlitePool, Transaction};
use std::collections::BTreeSet;
use std::future::{poll_fn, ready};
use std::sync::{Arc, Mutex};
use std::task::Poll;
use std::time::{Duration, Instant};
use tokio::net::{UnixListener, UnixStream};

/// The thread of `SQLite` needs this lock to end a statement. While a poll holds it, no await point can be skipped.
type Gate = Arc<Mutex<()>>;

/// The moment at which a call is dropped.
#[derive(Clone, Copy, Debug)]
struct Point {
    /// The number of times that the call has had to wait.
    waits: usize,
    /// True if an answer has arrived since the last of them.
    is_woken: bool,
}

fn points() -> impl Iterator<Item = Point> {
    (1..).flat_map(|waits| [false, true].map(|is_woken| Point { waits, is_woken }))
}

struct Fixture<B: Backend> {
    /// It has one connection, so each call gets that of the dropped one.
    database: Database<StockStore, B>,
    /// It has its own connection, so it sees only what is committed.
    observer: Database<StockStore, B>,
    gate: Gate,
}

/// The rows, and the numbers of events and of idempotency keys.
type Stored = (StockStore, usize, usize);

/// Three items. `Delist` of the first needs more writes than one statement takes.
const ROWS: &str = "DELETE FROM reservation; DELETE FROM item; DELETE FROM selvedge_outbox; DELETE FROM selvedge_requests;
    INSERT INTO item VALUES (1, 'OnSale', 99), (2, 'OnSale', 0), (3, 'OnSale', 0);
    WITH RECURSIVE n(i) AS (SELECT 1 UNION SELECT i + 1 FROM n WHERE i < 16) INSERT INTO reservation SELECT i, 'Held', 1 FROM n";
const EARLIER: Restock = Restock { item: 2, stock: 1 };
const LATER: Restock = Restock { item: 3, stock: 1 };
const RESERVE: Reserve = Reserve { reservation: 0, item: 1 };

/// A command without an idempotency key, and one with.
fn calls() -> [(Option<&'static str>, Command); 2] {
    [(None, Delist { item: 1 }.into()), (Some("k"), RESERVE.into())]
}

fn after((store, events, keys): &Stored, key: Option<&str>, command: impl Into<Command>) -> Stored {
    let mut store = store.clone();
    let reply = store.execute(command.into());
    (store, events + usize::from(reply.event.is_some()), keys + usize::from(key.is_some()))
}

impl<B: Backend> Fixture<B> {
    /// Returns `None` if the call was dropped.
    async fn until<T>(&self, point: Point, call: impl Future<Output = T>) -> Option<T> {
        let mut call = Box::pin(call);
        let mut waits = 0;
        poll_fn(|context| {
            if waits == point.waits {
                return Poll::Ready(None);
            }
            let _closed = self.gate.lock().unwrap();
            if let Poll::Ready(result) = call.as_mut().poll(context) {
                return Poll::Ready(Some(result));
            }
            waits += 1;
            if waits == point.waits && !point.is_woken { Poll::Ready(None) } else { Poll::Pending }
        })
        .await
    }

    async fn reset(&self) -> Stored {
        // A connection returns to its pool in the background. Waiting for that would shift the points.
        while self.database.pool().num_idle() == 0 {
            tokio::time::sleep(Duration::from_millis(1)).await;
        }
        sql(self.observer.pool(), ROWS).await;
        self.stored().await
    }

    async fn stored(&self) -> Stored {
        let counts = "SELECT CAST(count(*) AS text) FROM selvedge_outbox UNION ALL SELECT CAST(count(*) AS text) FROM selvedge_requests";
        let counts =
            B::fetch(&mut self.observer.pool().acquire().await.unwrap(), counts.into(), Vec::new()).await.unwrap();
        let count = |index: usize| counts[index][0].as_ref().unwrap().parse().unwrap();
        (self.observer.snapshot().await.unwrap(), count(0), count(1))
    }

    /// Starts a transaction with a write. `sqlx` leaves an older savepoint behind when a nested one rolls back.
    async fn begin_and_write(&self) -> Transaction<'static, B> {
        let mut transaction = self.database.begin().await.unwrap();
        Acquire::begin(&mut transaction).await.unwrap().rollback().await.unwrap();
        B::fetch(&mut transaction, "UPDATE item SET stock = 1 WHERE item = 2".into(), Vec::new()).await.unwrap();
        transaction
    }

    async fn run_in(
        &self,
        transaction: &mut Transaction<'_, B>,
        key: Option<&str>,
        command: Command,
    ) -> Result<(), Error> {
        match key {
            Some(key) => self.database.run_once_in(transaction, key, command).await.map(drop),
            None => self.database.run_in(transaction, command).await.map(drop),
        }
    }

    async fn commands_in_a_transaction(&self) {
        for (key, command) in calls() {
            let mut seen = BTreeSet::new();
            for point in points() {
                let mut has_ended = true;
                for commits in [false, true] {
                    let before = self.reset().await;
                    let mut transaction = self.begin_and_write().await;
                    let result = self.until(point, self.run_in(&mut transaction, key, command.clone())).await;
                    has_ended &= result.transpose().unwrap().is_some();
                    let _ = self.database.run_in(&mut transaction, LATER).await.unwrap();

                    if !commits {
                        transaction.rollback().await.unwrap();
                        assert_eq!(self.stored().await, before, "{command:?} at {point:?}");
                        continue;
                    }

                    transaction.commit().await.unwrap();
                    let without = after(&(after(&before, None, EARLIER).0, 0, 0), None, LATER);
                    let stored = self.stored().await;
                    assert!(
                        stored == without || stored == after(&without, key, command.clone()),
                        "{point:?}: {stored:?}"
                    );
                    seen.insert(stored == without);
                }

                if has_ended {
                    assert!(point.waits > 5 && seen.len() == 2, "{point:?}");
                    break;
                }
            }
        }
    }

    /// The error of a dropped call can reach the commit, but then that fails.
    async fn failing_commands_in_a_transaction(&self) {
        sql(self.observer.pool(), "ALTER TABLE selvedge_outbox ADD own integer CHECK (entity = 'Item')").await;
        for point in points() {
            let before = self.reset().await;
            let mut transaction = self.begin_and_write().await;
            let result = self.until(point, self.database.run_in(&mut transaction, RESERVE)).await;
            let expected =
                if transaction.commit().await.is_ok() { (after(&before, None, EARLIER).0, 0, 0) } else { before };
            assert_eq!(self.stored().await, expected, "{point:?}");
            if let Some(result) = result {
                assert!(matches!(result, Err(Error::Row { .. })), "{result:?}");
                break;
            }
        }
    }

    /// Drops a call of the pool at each point. It stores nothing, or `effect`; a later command commits.
    async fn pool_call(&self, call: impl AsyncFn() -> Result<(), Error>, effect: impl Fn(&Stored) -> Stored) {
        for point in points() {
            let before = self.reset().await;
            let result = self.until(point, call()).await.transpose().unwrap();
            let _ = self.database.run(LATER).await.unwrap();
            let stored = self.stored().await;
            let is_whole = stored == after(&effect(&before), None, LATER);
            assert!(is_whole || (result.is_none() && stored == after(&before, None, LATER)), "{point:?}: {stored:?}");
            if result.is_some() {
                break;
            }
        }
    }

    async fn calls_of_the_pool(&self) {
        let database = &self.database;
        let pool = database.pool();
        for (key, command) in calls() {
            let run = async || match key {
                Some(key) => database.run_once(key, command.clone()).await.map(drop),
                None => database.run(command.clone()).await.map(drop),
            };
            self.pool_call(run, |before| after(before, key, command.clone())).await;
        }
        let step = "UPDATE item SET stock = 7 WHERE item = 2; UPDATE item SET stock = 1 WHERE item = 2";
        self.pool_call(async || migrate(pool, step).await, |before| (after(before, None, EARLIER).0, 0, 0)).await;
        self.pool_call(async || database.begin().await.map(drop), Stored::clone).await;
        self.pool_call(async || database.get::<AnyItem>("Item", 1).await.map(drop), Stored::clone).await;
        self.pool_call(async || database.snapshot().await.map(drop), Stored::clone).await;
        self.pool_call(async || Database::<StockStore, B>::open(pool.clone()).await.map(drop), Stored::clone).await;
    }

    async fn deliveries(&self) {
        for point in points() {
            self.reset().await;
            let _ = (self.observer.run(EARLIER).await.unwrap(), self.observer.run(LATER).await.unwrap());
            let mut received = BTreeSet::new();
            let receive = |message: selvedge_sql::Message| {
                received.insert(message.seq);
                ready(Ok::<_, String>(()))
            };
            let result = self.until(point, self.database.deliver(9, receive)).await.transpose().unwrap();
            received.extend(outbox(&self.database).await.iter().map(|message| message.seq));
            assert_eq!((received.len(), self.stored().await.1), (2, 0), "{point:?}");
            if result.is_some() {
                break;
            }
        }
    }

    async fn creations(&self) {
        let pool = self.database.pool();
        let script = schema(STOCK, dialect::<B>());
        let functions = "DROP FUNCTION selvedge_item_moves, selvedge_reservation_moves";
        let functions = if B::NAME == "SQLite" { "" } else { functions };
        for point in points() {
            sql(pool, &format!("DELETE FROM selvedge_schema; DROP TABLE item; DROP TABLE reservation; {functions}"))
                .await;
            let create = || Database::<StockStore, B>::open_or_create(pool.clone(), &script);
            let result = self.until(point, create()).await.transpose().unwrap();
            create().await.unwrap();
            assert!(self.observer.snapshot().await.unwrap().is_empty());
            if result.is_some() {
                break;
            }
        }
    }
}

async fn drop_every_call<B: Backend>(pool: Pool<B>, other: Pool<B>, gate: Gate) {
    let fixture = Fixture { database: open(&pool, STOCK).await, observer: open(&other, STOCK).await, gate };
    Box::pin(fixture.commands_in_a_transaction()).await;
    Box::pin(fixture.calls_of_the_pool()).await;
    Box::pin(fixture.deliveries()).await;
    Box::pin(fixture.creations()).await;
    Box::pin(fixture.failing_commands_in_a_transaction()).await;
}

fn one_connection<B: Backend>() -> PoolOptions<B> {
    PoolOptions::new().max_connections(1).test_before_acquire(false)
}

/// A poll that ends a savepoint waits for the thread of `SQLite`, so that gives up on a gate which stays closed.
async fn gate_of(pool: &SqlitePool) -> Gate {
    let gate = Gate::default();
    let copy = gate.clone();
    let mut has_given_up = false;
    pool.acquire().await.unwrap().lock_handle().await.unwrap().set_progress_handler(1, move || {
        let started = Instant::now();
        while copy.try_lock().is_err() {
            has_given_up |= started.elapsed() > Duration::from_millis(100);
            if has_given_up {
                return true;
            }
            std::thread::sleep(Duration::from_micros(50));
        }
        has_given_up = false;
        true
    });
    gate
}

/// A full disk and a trigger make `SQLite` roll back the caller's whole transaction, perhaps after the call was dropped.
#[tokio::test]
async fn a_transaction_that_sqlite_has_rolled_back_cannot_commit() {
    const FULL_DISK: &str = "PRAGMA max_page_count = 1";
    const TRIGGER: &str = "CREATE TRIGGER own AFTER INSERT ON reservation BEGIN SELECT RAISE(ROLLBACK, 'no'); END";
    for (cause, has_foreign_keys, is_nested) in
        [(FULL_DISK, true, false), (TRIGGER, true, true), (TRIGGER, false, false)]
    {
        let options = SqliteConnectOptions::new().foreign_keys(has_foreign_keys).page_size(512);
        let pool = one_connection().connect_with(options).await.unwrap();
        let database: Database<StockStore, _> = open(&pool, STOCK).await;
        let fixture = Fixture { observer: database.clone(), database, gate: gate_of(&pool).await };
        fixture.reset().await;
        sql(&pool, cause).await;
        let mut has_rolled_back_silently = false;
        let mut remaining_points = points();
        // Two answers that arrive together save a wait, so one pass over the points can miss the statement that fails.
        let mut remaining_passes = 50;
        while let Some(point) = remaining_points.next() {
            sql(&pool, "UPDATE item SET stock = 0 WHERE item > 1").await;
            let mut outer = fixture.begin_and_write().await;
            let key = "k".repeat(1000);
            let run = async |transaction: &mut Transaction<'_, _>| {
                let result = fixture.until(point, fixture.run_in(transaction, Some(&key), RESERVE.into())).await;
                sqlx::query("UPDATE item SET stock = 1 WHERE item = 3").execute(&mut **transaction).await.unwrap();
                result
            };
            let result = if is_nested {
                let mut inner = Acquire::begin(&mut outer).await.unwrap();
                let result = run(&mut inner).await;
                inner.commit().await.unwrap();
                result
            } else {
                run(&mut outer).await
            };
            let commits = outer.commit().await.is_ok();
            let stocks: Vec<bool> = sqlx::query_scalar("SELECT stock FROM item WHERE item > 1 ORDER BY item")
                .fetch_all(&pool)
                .await
                .unwrap();
            assert_eq!(stocks, [commits, commits || !has_foreign_keys], "{cause} at {point:?}");
            has_rolled_back_silently |= result.is_none() && !commits;
            let Some(result) = result else { continue };
            assert!(result.is_err() && !commits, "{cause}: {result:?}");
            if has_rolled_back_silently {
                break;
            }
            remaining_passes -= 1;
            assert!(remaining_passes > 0, "{cause}: no call was dropped during the statement that fails");
            remaining_points = points();
        }
    }
}

#[tokio::test]
#[ignore = "slow: needs a thousand transactions"]
async fn on_sqlite() {
    let folder = tempfile::tempdir().unwrap();
    let file = SqliteConnectOptions::new().filename(folder.path().join("db")).create_if_missing(true);
    let file = file.journal_mode(SqliteJournalMode::Wal).synchronous(SqliteSynchronous::Off);
    let file = file.busy_timeout(Duration::from_mins(2));
    let pool: SqlitePool = one_connection().connect_with(file.clone()).await.unwrap();
    let gate = gate_of(&pool).await;
    drop_every_call(pool, SqlitePool::connect_with(file).await.unwrap(), gate).await;
}

/// The connection passes through a task of the test's own thread. So no answer arrives during a poll, and no await point
/// can be skipped.
async fn on_postgres_with(option: &str) {
    let Some(server) = Server::start() else { return };
    let socket = server.data().with_file_name(".s.PGSQL.5432");
    let relay = UnixListener::bind(socket.with_extension("5433")).unwrap();
    tokio::spawn(async move {
        let (mut client, _) = relay.accept().await?;
        tokio::io::copy_bidirectional(&mut client, &mut UnixStream::connect(socket).await?).await
    });
    let pool: PgPool =
        one_connection().connect(&(server.url().replace("port=5432", "port=5433") + option)).await.unwrap();
    drop_every_call(pool, PgPool::connect(&server.url()).await.unwrap(), Gate::default()).await;
}

#[tokio::test]
async fn on_postgres() {
    on_postgres_with("").await;
}

/// Each statement is then prepared anew, which adds await points.
#[tokio::test]
#[ignore = "slow: needs a thousand transactions"]
async fn on_postgres_without_a_cache_of_statements() {
    on_postgres_with("&statement-cache-capacity=0").await;
}

async fn an_ended_transaction_is_refused<B: Backend>(pool: Pool<B>) {
    let database = crate::commands::listed(&pool, 1).await;
    let mut transaction = database.begin().await.unwrap();
    B::fetch(&mut transaction, "ROLLBACK".into(), Vec::new()).await.unwrap();
    let result = database.run_in(&mut transaction, RESERVE).await;
    assert!(matches!(result, Err(Error::NoTransaction)), "{result:?}");
    drop(transaction);
    assert_eq!(database.snapshot().await.unwrap().len(), 1);
}

#[tokio::test]
async fn an_ended_transaction_is_refused_on_sqlite() {
    an_ended_transaction_is_refused(crate::support::in_memory().await).await;
}

#[tokio::test]
async fn an_ended_transaction_is_refused_on_postgres() {
    let Some(server) = Server::start() else { return };
    an_ended_transaction_is_refused(PgPool::connect(&server.url()).await.unwrap()).await;
}
