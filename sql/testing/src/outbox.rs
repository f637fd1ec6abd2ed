//! The throughput of the outbox on `PostgreSQL` when nothing fails.

use crate::stock::Event;
use crate::{Server, StockDatabase, open_stock};
use selvedge_tests::rounds::{median, ratio};
use sqlx::{AssertSqlSafe, raw_sql};
use std::fmt::Write;
use std::future::ready;
use std::time::Instant;

/// The number of messages that each way sends in a round.
const PER_ROUND: usize = 20_000;
const WAYS: [&str; 2] = ["`deliver(100)`", "one `Outbox`, with typed events"];

/// Adds messages. Each two neighbours come from one reservation.
async fn add(database: &StockDatabase, count: usize) {
    let script = format!(
        "INSERT INTO selvedge_outbox (system, entity, key, event) SELECT 'shop.stock', 'Reservation', n / 2,
         format('{{\"Reserved\":{{\"item\":1,\"reservation\":%s}}}}', n / 2) FROM generate_series(1, {count}) n"
    );
    for statement in [script, "VACUUM ANALYZE selvedge_outbox".to_owned()] {
        raw_sql(AssertSqlSafe(statement)).execute(database.pool()).await.expect("it runs");
    }
}

/// Returns a table with the medians of alternating rounds, during which at least `waiting` messages wait.
pub async fn throughput(server: &Server, rounds: usize, waiting: usize) -> String {
    let database = open_stock(&server.url(), 1).await;
    let mut outbox = database.outbox();
    let accept = || ready(Ok::<_, String>(()));
    add(&database, waiting + PER_ROUND).await;

    let mut rates = vec![[0.0; WAYS.len()]; rounds];
    for (round, rates) in rates.iter_mut().enumerate() {
        // Each round begins with another way, so that none always runs first.
        for way in (round..round + WAYS.len()).map(|way| way % WAYS.len()) {
            let started = Instant::now();
            let mut sent = 0;
            while sent < PER_ROUND {
                sent += match way {
                    0 => database.deliver(100, |_| accept()).await.expect("a batch"),
                    _ => outbox.send_due(|_, _: Event| accept()).await.expect("a round").sent,
                };
            }
            rates[way] = f64::from(u32::try_from(sent).expect("one round")) / started.elapsed().as_secs_f64();
            add(&database, sent).await;
        }
    }

    let mut table = "| code | messages a second | the first divided by it |\n| --- | ---: | ---: |\n".to_owned();
    for (way, name) in WAYS.iter().enumerate() {
        let row = writeln!(table, "| {name} | {:.0} | {} |", median(&rates, way), ratio(&rates, way));
        row.expect("a string accepts any text");
    }
    format!("{table}\n{waiting} more messages were waiting.\n")
}
