//! Columns of the types `numeric` and `date`.

use super::{Readable, outcome, rows};
use crate::support::{declare, dialect, fails, holds, on_both, open, sql};
use invoices::{Command, Invoices, InvoicesQuery};
use selvedge::{Store, Timestamp, wire};
use selvedge_sql::{Database, migrate};
use selvedge_sql_schema::{Dialect, adoption, audit, schema};
use serde_json::{Value, json};
use sqlx::Pool;

#[allow(dead_code, unreachable_pub)]
mod invoices {
    selvedge::lifecycle!(file = "tests/databases/existing/invoices.life");
}

const INVOICES: &str = include_str!("invoices.life");

on_both!(values_read_back_equal_or_are_refused, a_table_of_another_application_is_adopted);

fn issue(id: i64, cents: i64, rate: i64, due_on: &str) -> Value {
    json!({ "Issue": { "id": id, "cents": cents, "rate": rate, "due_on": due_on } })
}

async fn values_read_back_equal_or_are_refused<B: Readable>(pool: Pool<B>) {
    const MOST: i64 = 999_999_999_999_999;
    let now: Timestamp = "2028-02-29T00:00:00Z".parse().unwrap();
    let database = open::<Invoices, B>(&pool, INVOICES).await.with_clock(move || now);
    let mut store = Invoices::default();

    let mut rng = fastrand::Rng::with_seed(1);
    let random: Vec<_> = (0..150).map(|index| rng.i64(-MOST..=MOST) >> (index % 50)).collect();
    for (id, cents) in (0..).zip([0, 1, -1, 10, 100, MOST, -MOST].into_iter().chain(random)) {
        let day = ["0001-01-01", "2028-02-29", "2028-03-01", "9999-12-30"][rng.usize(..4)];
        let inputs = issue(MOST - id, cents, cents % 10_000_000, &format!("{day}T00:00:00Z"));
        let command: Command = wire::from_value(&inputs).unwrap();
        assert_eq!(database.run(command.clone()).await.unwrap(), store.execute(command, now), "{inputs}");
    }
    assert_eq!(database.snapshot().await.unwrap().rows(), store.rows());
    assert!(rows(&pool, &audit(&declare(INVOICES).system, dialect::<B>()).unwrap().sql).await.is_empty());

    let page = wire::to_value(&database.page(&InvoicesQuery { least: -1 }, 3, None).await.unwrap()).unwrap();
    assert_eq!([0, 1, 2].map(|index| page["rows"][index]["cents"].clone()), [-1, 0, 1]);

    let mut timers = database.timers();
    while timers.run_due().await.unwrap().fired > 0 {}
    holds(&pool, "NOT EXISTS (SELECT 1 FROM invoice WHERE (state = 'Late') != (due_on <= '2028-02-29'))").await;

    for (inputs, words) in [
        (issue(1, MOST + 1, 0, "2028-01-01T00:00:00Z"), "more digits"),
        (issue(1, 77_777, -10_000_000, "2028-01-01T00:00:00Z"), "more digits"),
        (issue(1, 77_777, 0, "2028-01-01T00:00:00.001Z"), "a day begins"),
    ] {
        fails(outcome(&database, inputs).await, words);
    }
}

async fn a_table_of_another_application_is_adopted<B: Readable>(pool: Pool<B>) {
    let system = declare(INVOICES).system;
    let illegal: &[_] = match dialect::<B>() {
        Dialect::Postgres => &["amount = 'NaN'", "due_on = 'infinity'", "due_on = '500000-01-01'", "rate = 5.000001"],
        Dialect::Sqlite => {
            &["amount = 0.125", "amount = 'x'", "amount = 1e13", "due_on = '2027-02-29'", "rate = 5.000001"]
        }
    };
    let create =
        "CREATE TABLE invoice (id decimal(18, 0) PRIMARY KEY, state text NOT NULL, amount decimal(15, 2) NOT NULL,
        rate decimal(7, 6) NOT NULL, due_on date NOT NULL)";
    let fill = "DELETE FROM invoice; INSERT INTO invoice VALUES (7, 'Open', 12.5, 0.000019, '2026-01-31')";
    sql(&pool, create).await;

    for change in illegal {
        sql(&pool, &format!("{fill}; UPDATE invoice SET {change}")).await;
        assert!(!rows(&pool, &audit(&system, dialect::<B>()).unwrap().sql).await.is_empty(), "{change}");
    }
    sql(&pool, fill).await;
    sql(&pool, &adoption(&system, &[], dialect::<B>()).unwrap().sql).await;
    for change in illegal {
        assert!(migrate(&pool, &format!("UPDATE invoice SET {change}")).await.is_err(), "{change}");
    }

    let database = Database::<Invoices, B>::open(pool.clone()).await.unwrap();
    let row = json!({ "id": 7, "state": "Open", "cents": 1250, "rate": 19, "due_on": "2026-01-31T00:00:00Z" });
    assert_eq!(database.snapshot().await.unwrap().rows()[0].1, row);
    assert_eq!(outcome(&database, issue(8, 1250, 0, "2026-02-01T00:00:00Z")).await.unwrap(), "twice");
    assert_eq!(outcome(&database, issue(8, -5, 0, "2026-02-01T00:00:00Z")).await.unwrap(), "issued");
    holds(&pool, "(SELECT amount = -0.05 AND due_on = '2026-02-01' FROM invoice WHERE id = 8)").await;
}

#[tokio::test]
async fn a_migration_gives_such_columns_their_defaults() {
    let old = declare(INVOICES).system;
    let wider = INVOICES.replace("@ \"1\"", "@ \"2\"").replace("rate: Int;", "rate: Int; fee: Int; sent: Timestamp;");
    let wider = wider.replace("due_on: date;", "due_on: date; fee: numeric(4, 2); sent: date;");
    let new = declare(&wider.replace("set { cents,", "set { fee = input.rate, sent = input.due_on, cents,")).system;
    let steps = |fee: &str, sent: &str| {
        let defaults = vec![format!("Invoice.fee={fee}"), format!("Invoice.sent=\"2026-01-31T{sent}Z\"")];
        let options = selvedge_sql_schema::MigrationOptions { defaults, ..Default::default() };
        selvedge_sql_schema::migration(&old, &new, &options, Dialect::Sqlite)
    };
    assert!(steps("10000", "00:00:00").is_err() && steps("1", "00:00:01").is_err());

    let pool = crate::support::in_memory().await;
    sql(&pool, &schema(&old, Dialect::Sqlite).unwrap()).await;
    sql(&pool, "INSERT INTO invoice (id, state, amount, rate, due_on) VALUES (7, 'Open', 1, 0, '2026-01-31')").await;
    sql(&pool, &steps("-250", "00:00:00").unwrap().before).await;
    holds(&pool, "(SELECT fee = -2.5 AND sent = '2026-01-31' FROM invoice)").await;
}

#[test]
fn a_date_that_a_command_takes_from_now_is_refused() {
    let text = INVOICES.replace("set { cents, rate, due_on }", "set { cents, rate, due_on = now }");
    assert!(schema(&declare(&text).system, Dialect::Postgres).unwrap_err().words.contains("has only days"));
}
