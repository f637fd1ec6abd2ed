//! Workers for the outbox, and `deliver` when messages fail.

mod designs;
mod failing;
mod routing;
mod scale;
mod sharing;
mod upgrade;

use crate::support::{STOCK, open, sql};
use selvedge::Timestamp;
use selvedge_sql::{Backend, Database, Error, Message, Outbox, OutboxRound};
use selvedge_sql_testing::stock::{Event, StockStore};
use sqlx::Pool;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};

/// The answer of a receiver. One type for all tests keeps the build short.
type Answer = Pin<Box<dyn Future<Output = Result<(), String>>>>;
type Receiver<'a> = &'a mut dyn FnMut(Message) -> Answer;

fn answer(is_accepted: bool) -> Answer {
    Box::pin(std::future::ready(if is_accepted { Ok(()) } else { Err("the provider\0is 'down'".to_owned()) }))
}

async fn round<B: Backend>(worker: &mut Outbox<StockStore, B>, receive: Receiver<'_>) -> Result<OutboxRound, Error> {
    let send = |message: Message, event: Event| {
        assert_eq!(selvedge::wire::to_value(&event).unwrap(), message.event);
        receive(message)
    };
    Box::pin(worker.send_due(send)).await
}

/// Runs a worker until it is idle. Returns the accepted messages in order, and each failure with its number of attempts.
async fn drain<B: Backend>(worker: &mut Outbox<StockStore, B>, failing: &[i64]) -> (Vec<i64>, Vec<(i64, u32)>) {
    let mut accepted = Vec::new();
    let mut failures = Vec::new();
    let mut sent = 0;
    loop {
        let mut receive = |message: Message| {
            let is_accepted = !failing.contains(&message.seq);
            accepted.extend(is_accepted.then_some(message.seq));
            answer(is_accepted)
        };
        let round = round(worker, &mut receive).await.unwrap();
        sent += round.sent;
        failures.extend(round.failures.iter().map(|it| (it.seq, it.attempts)));
        if !round.pause.is_zero() {
            assert!(sent >= accepted.len());
            return (accepted, failures);
        }
    }
}

/// A database whose clock stands still.
struct Stopped<B: Backend> {
    database: Database<StockStore, B>,
    millis: Arc<AtomicI64>,
}

impl<B: Backend> Stopped<B> {
    async fn open(pool: &Pool<B>) -> Self {
        let millis = Arc::new(AtomicI64::new(0));
        let copy = millis.clone();
        let read = move || Timestamp::from_millis(copy.load(Ordering::Relaxed));
        Self { database: open::<StockStore, B>(pool, STOCK).await.with_clock(read), millis }
    }

    fn advance(&self, millis: i64) {
        self.millis.fetch_add(millis, Ordering::Relaxed);
    }
}

/// Adds a message for each of these keys, as every release writes it.
async fn emit<B: Backend>(pool: &Pool<B>, keys: &[i64]) {
    let each = keys
        .iter()
        .map(|key| format!(r#"('shop.stock', 'Reservation', '{key}', '{{"Ended":{{"reservation":{key}}}}}')"#));
    let values = each.collect::<Vec<_>>().join(", ");
    sql(pool, &format!("INSERT INTO selvedge_outbox (system, entity, key, event) VALUES {values}")).await;
}

async fn number<B: Backend>(pool: &Pool<B>, query: &str) -> i64 {
    let query = format!("SELECT CAST(({query}) AS text)");
    let rows = B::fetch(&mut pool.acquire().await.unwrap(), query, Vec::new()).await.unwrap();
    rows[0][0].as_ref().unwrap().parse().unwrap()
}

async fn assert_nothing_is_left<B: Backend>(pool: &Pool<B>) {
    for table in ["selvedge_outbox", "selvedge_backlogs", "selvedge_leases"] {
        assert_eq!(number(pool, &format!("SELECT count(*) FROM {table}")).await, 0, "{table}");
    }
}
