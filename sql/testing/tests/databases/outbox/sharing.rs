//! Several workers, of which some stall, die or are dropped.

use super::{Answer, Receiver, Stopped, answer, assert_nothing_is_left, drain, emit, number, round};
use crate::support::on_both;
use selvedge_sql::{Backend, Message};
use selvedge_sql_testing::Server;
use selvedge_tests::scaled;
use sqlx::sqlite::{SqliteConnectOptions, SqliteSynchronous};
use sqlx::{PgPool, Pool};
use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::future::poll_fn;
use std::rc::Rc;
use std::task::Poll;
use std::time::Duration;

on_both!(others_take_over_from_a_stalled_worker, a_slow_row_shares_its_worker);

/// Longer than any lease in these tests.
const DAY: i64 = 86_400_000;

/// A dropped call can close its connection, which a database in memory would not survive.
#[tokio::test]
async fn random_senders_on_sqlite() {
    let folder = tempfile::tempdir().unwrap();
    let file = SqliteConnectOptions::new().filename(folder.path().join("stock.db")).create_if_missing(true);
    let options = file.synchronous(SqliteSynchronous::Off).busy_timeout(Duration::from_mins(3));
    Box::pin(random_senders_keep_the_order_of_rows(sqlx::SqlitePool::connect_with(options).await.unwrap())).await;
}

#[tokio::test]
async fn random_senders_on_postgres() {
    let Some(server) = Server::start() else { return };
    Box::pin(random_senders_keep_the_order_of_rows(PgPool::connect(&server.url()).await.unwrap())).await;
}

#[tokio::test]
#[ignore = "slow: needs PgBouncer"]
async fn workers_share_the_outbox_through_pgbouncer() {
    let Some(server) = Server::start() else { return };
    let Some(bouncer) = server.start_pgbouncer() else { return };
    let pool = PgPool::connect(&(bouncer.url() + "&statement-cache-capacity=0")).await.unwrap();
    Box::pin(random_senders_keep_the_order_of_rows(pool)).await;
}

async fn until(condition: impl Fn() -> bool) {
    while !condition() {
        tokio::time::sleep(Duration::from_millis(1)).await;
    }
}

async fn others_take_over_from_a_stalled_worker<B: Backend>(pool: Pool<B>) {
    let stopped = Stopped::open(&pool).await;
    let mut stalled = stopped.database.outbox().with_attempts(1).with_timeout(Duration::from_hours(1));
    let mut other = stopped.database.outbox();
    for (first, is_taken_over) in [(1, false), (5, true)] {
        emit(&pool, &[1]).await;
        let is_sending = Rc::new(Cell::new(false));
        let mut stall = |_| -> Answer {
            is_sending.set(true);
            let is_sending = is_sending.clone();
            Box::pin(async move {
                until(|| !is_sending.get()).await;
                answer(!is_taken_over).await
            })
        };
        let meanwhile = async {
            until(|| is_sending.get()).await;
            // On `SQLite` the pool has one connection, which is thus free.
            if B::NAME != "SQLite" {
                let open = "SELECT count(*) FROM pg_stat_activity WHERE state = 'idle in transaction'";
                let started = std::time::Instant::now();
                // The rollback of an earlier read may still be on its way.
                while number(&pool, open).await > 0 {
                    assert!(started.elapsed() < Duration::from_secs(25), "a transaction is open");
                }
            }
            emit(&pool, &[1, 2, 1]).await;
            assert_eq!(drain(&mut other, &[]).await.0, [first + 2]);
            if is_taken_over {
                stopped.advance(DAY);
                assert_eq!(drain(&mut other, &[first + 3]).await.0, [first, first + 1]);
            }
            is_sending.set(false);
        };
        let (late, ()) = tokio::join!(round(&mut stalled, &mut stall), meanwhile);
        assert!(late.unwrap().failures.iter().all(|it| !it.is_set_aside));
        stopped.advance(1000);
        let rest = if is_taken_over { vec![first + 3] } else { vec![first + 1, first + 3] };
        assert_eq!(drain(&mut other, &[]).await.0, rest);
        assert_nothing_is_left(&pool).await;
    }
}

async fn a_slow_row_shares_its_worker<B: Backend>(pool: Pool<B>) {
    let mut worker = Stopped::open(&pool).await.database.outbox().with_concurrency(2);
    emit(&pool, &[[1; 1500].as_slice(), &[2]].concat()).await;
    let mut keys = Vec::new();
    let mut slowly = |message: Message| -> Answer {
        keys.push(message.key);
        Box::pin(async {
            tokio::time::sleep(Duration::from_millis(260)).await;
            Ok(())
        })
    };
    for _ in 0..3 {
        round(&mut worker, &mut slowly).await.unwrap();
    }
    assert!(keys.contains(&2.into()), "{keys:?}");
}

/// Drops a call when it has had to wait this often.
async fn dropping<T>(mut waits: usize, call: impl Future<Output = T>) -> Option<T> {
    let mut call = Box::pin(call);
    poll_fn(|context| match call.as_mut().poll(context) {
        Poll::Ready(result) => Poll::Ready(Some(result)),
        Poll::Pending if waits == 0 => Poll::Ready(None),
        Poll::Pending => {
            waits -= 1;
            Poll::Pending
        }
    })
    .await
}

/// The receiver's view, which fails if a message comes before an earlier one of its row was accepted.
#[derive(Default)]
struct Ledger {
    emitted: i64,
    /// The messages of each key that were never accepted.
    open: BTreeMap<i64, BTreeSet<i64>>,
}

fn checked(ledger: &Rc<RefCell<Ledger>>, message: &Message, waits: u32, is_accepted: bool) -> Answer {
    let key = message.key.as_i64().unwrap();
    let seq = message.seq;
    assert!(ledger.borrow().open[&key].range(..seq).next().is_none(), "{message:?} is early");
    let ledger = ledger.clone();
    Box::pin(async move {
        for _ in 0..waits {
            tokio::task::yield_now().await;
        }
        if is_accepted {
            ledger.borrow_mut().open.get_mut(&key).unwrap().remove(&seq);
        }
        answer(is_accepted).await
    })
}

async fn random_senders_keep_the_order_of_rows<B: Backend>(pool: Pool<B>) {
    let stopped = Stopped::open(&pool).await;
    let ledger = Rc::new(RefCell::new(Ledger::default()));
    let rounds = scaled(40);
    let sender = async |seed: u64| {
        let mut rng = fastrand::Rng::with_seed(seed);
        let start = || stopped.database.outbox().with_attempts(2).with_concurrency(3);
        let mut worker = start();
        for _ in 0..rounds {
            // With one writer, the numbers are known.
            if seed == 0 {
                let keys: Vec<_> = (0..8).map(|_| rng.i64(0..12).min(rng.i64(0..12))).collect();
                for key in &keys {
                    let Ledger { emitted, open } = &mut *ledger.borrow_mut();
                    *emitted += 1;
                    open.entry(*key).or_default().insert(*emitted);
                }
                emit(&pool, &keys).await;
            }
            let mut answers = rng.fork();
            let receive: Receiver<'_> = &mut |it| checked(&ledger, &it, answers.u32(..4), answers.u8(..5) > 0);
            match rng.u8(..12) {
                0 => worker = start(),
                1 => stopped.advance(DAY),
                2 => drop(stopped.database.deliver(5, receive).await),
                3 => {
                    for message in worker.list_set_aside(0, 3).await.unwrap() {
                        worker.send_again(message.seq).await.unwrap();
                    }
                }
                4..8 => drop(dropping(rng.usize(..40), round(&mut worker, receive)).await.transpose().unwrap()),
                _ => drop(round(&mut worker, receive).await.unwrap()),
            }
            stopped.advance(300);
        }
    };
    tokio::join!(Box::pin(sender(0)), Box::pin(sender(1)), Box::pin(sender(2)));
    stopped.advance(DAY);
    let mut worker = stopped.database.outbox();
    for message in worker.list_set_aside(0, 99).await.unwrap() {
        assert!(worker.send_again(message.seq).await.unwrap());
    }
    while round(&mut worker, &mut |it| checked(&ledger, &it, 0, true)).await.unwrap().pause.is_zero() {}
    assert!(ledger.borrow().open.values().all(BTreeSet::is_empty));
    assert_nothing_is_left(&pool).await;
}
