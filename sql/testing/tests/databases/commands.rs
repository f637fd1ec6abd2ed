//! Transactions, idempotency keys, the outbox, and schemas that do not fit.

use crate::support::{STOCK, fails, on_both, open, outbox, sql};
use selvedge::wire;
use selvedge_sql::{Backend, Database};
use selvedge_sql_testing::stock::{AnyItem, Delist, List, Outcome, Release, Remove, Reserve, Restock, StockStore};
use sqlx::Pool;

on_both!(
    transactions,
    keys,
    old_keys_are_found_by_their_time,
    failed_delivery,
    events_of_several_rows,
    many_rows_in_one_step,
    changed_schemas,
    a_key_needs_a_unique_index,
    illegal_rows,
    a_row_from_before_a_rule_loads
);

pub(crate) async fn listed<B: Backend>(pool: &Pool<B>, stock: i64) -> Database<StockStore, B> {
    let database = open::<StockStore, B>(pool, STOCK).await;
    assert_eq!(database.run(List { item: 1, stock }).await.unwrap().outcome, Outcome::ListListed);
    database
}

pub(crate) const fn reserve(reservation: i64) -> Reserve {
    Reserve { reservation, item: 1 }
}

async fn transactions<B: Backend>(pool: Pool<B>) {
    let database = listed(&pool, 1).await;
    for commits in [false, true] {
        let mut transaction = pool.begin().await.unwrap();
        let first = database.run_once_in(&mut transaction, "k", reserve(1)).await.unwrap();
        fails(database.run_once_in(&mut transaction, "k", reserve(2)).await, "belongs to another command");
        let second = database.run_in(&mut transaction, reserve(2)).await.unwrap();
        assert_eq!([first.outcome, second.outcome], [Outcome::ReserveReserved, Outcome::ReserveSoldOut]);
        if commits { transaction.commit().await } else { transaction.rollback().await }.unwrap();
        assert_eq!(database.snapshot().await.unwrap().len(), 1 + usize::from(commits));
    }
    assert_eq!(outbox(&database).await.len(), 2);
}

async fn keys<B: Backend>(pool: Pool<B>) {
    let database = listed(&pool, 1).await;
    let accepted = database.run_once("it's $1", reserve(1)).await.unwrap();
    let rejected = database.run_once("b", reserve(2)).await.unwrap();
    assert!(rejected.error.is_some() && database.run(Release { reservation: 1 }).await.unwrap().event.is_some());
    assert_eq!(database.run_once("it's $1", reserve(1)).await.unwrap(), accepted);
    assert_eq!(database.run_once("b", reserve(2)).await.unwrap(), rejected);
    for key in ["", "\0", &"k".repeat(1001)] {
        fails(database.run_once(key, reserve(2)).await, "1 to 1000 bytes");
    }
    assert_eq!(outbox(&database).await.len(), 3);
}

async fn old_keys_are_found_by_their_time<B: Backend>(pool: Pool<B>) {
    let database = listed(&pool, 1).await.with_history();
    let today = format!("{}T00:00:00.000000000Z", &selvedge_sql::now().to_string()[..10]);
    let _ = database.run_once("k", reserve(1)).await.unwrap();
    let since = |table| format!("SELECT command FROM {table} WHERE created_at >= '{today}'");
    let query = format!("{} UNION ALL {}", since("selvedge_requests"), since("selvedge_history"));
    assert_eq!(B::fetch(&mut pool.acquire().await.unwrap(), query, Vec::new()).await.unwrap().len(), 2);
}

async fn failed_delivery<B: Backend>(pool: Pool<B>) {
    let database = listed(&pool, 1).await;
    for stock in 2..=12 {
        let _ = database.run(Restock { item: 1, stock }).await.unwrap();
    }
    fails(
        database.deliver(99, |it| async move { if it.seq == 3 { Err("broker down") } else { Ok(()) } }).await,
        "broker down",
    );
    let rest: Vec<_> = outbox(&database).await.iter().map(|it| it.event["Stocked"]["stock"].clone()).collect();
    assert_eq!(rest, (3..=12).collect::<Vec<_>>());
    assert_eq!(outbox(&database).await, []);
}

async fn a_key_needs_a_unique_index<B: Backend>(pool: Pool<B>) {
    listed(&pool, 1).await;
    let without_key = "CREATE TABLE copy AS SELECT * FROM item; DROP TABLE item; ALTER TABLE copy RENAME TO item";
    // Without fingerprints, the trigger is not missed.
    sql(&pool, &format!("{without_key}; DELETE FROM selvedge_fingerprints")).await;
    for (number, index) in ["(stock)", "(item, stock)", "(item) WHERE stock > 0", "((item + stock))"].iter().enumerate()
    {
        sql(&pool, &format!("CREATE UNIQUE INDEX u{number} ON item {index}; CREATE INDEX i{number} ON item (item)"))
            .await;
        fails(
            Database::<StockStore, B>::open(pool.clone()).await,
            "`item` has no primary key or unique index on `item`",
        );
    }
    sql(&pool, "CREATE UNIQUE INDEX by_key ON item (item)").await;
    Database::<StockStore, B>::open(pool).await.unwrap();
}

/// The step needs more locks and writes than one statement takes.
async fn many_rows_in_one_step<B: Backend>(pool: Pool<B>) {
    let database = listed(&pool, 300).await;
    sql(&pool, "WITH RECURSIVE n(i) AS (SELECT 1 UNION SELECT i + 1 FROM n WHERE i < 300) INSERT INTO reservation SELECT i, 'Held', 1 FROM n").await;
    let mut expected = database.snapshot().await.unwrap();
    for command in [reserve(0).into(), Delist { item: 1 }.into(), Remove { item: 1 }.into()] {
        assert_eq!(expected.execute(Clone::clone(&command)), database.run(command).await.unwrap());
        assert_eq!(database.snapshot().await.unwrap(), expected);
    }
    assert!(expected.is_empty());
}

async fn changed_schemas<B: Backend>(pool: Pool<B>) {
    let reopen = || Database::<StockStore, B>::open(pool.clone());
    fails(reopen().await, "no schema of `shop.stock`");
    let database = listed(&pool, 1).await;
    for (change, words) in [
        ("UPDATE selvedge_schema SET version = '0'", r#"version "1" of `shop.stock`, but the schema has version "0""#),
        ("UPDATE selvedge_schema SET version = '2'", r#"the schema has version "2""#),
        (
            "UPDATE selvedge_schema SET version = '1'; ALTER TABLE item RENAME stock TO s",
            "`item` has no column `stock`",
        ),
        ("ALTER TABLE item RENAME TO gone", "the table `item` is missing"),
    ] {
        sql(&pool, change).await;
        fails(reopen().await, words);
        fails(database.run(reserve(1)).await, words);
    }
    sql(&pool, "ALTER TABLE gone RENAME TO item; ALTER TABLE item ADD stock text").await;
    fails(reopen().await, "`stock` of the type `text`");
    assert_eq!(outbox(&database).await.len(), 1);
}

async fn illegal_rows<B: Backend>(pool: Pool<B>) {
    let database = listed(&pool, 1).await;
    // The reservation is written before its event is refused.
    sql(&pool, "ALTER TABLE selvedge_outbox ADD own integer CONSTRAINT only_items CHECK (entity = 'Item')").await;
    let mut transaction = database.begin().await.unwrap();
    fails(
        database.run_in(&mut transaction, reserve(7)).await,
        "row 7 of the table `reservation`: a constraint refuses",
    );
    transaction.commit().await.unwrap();
    assert_eq!(database.snapshot().await.unwrap().len(), 1);

    let checks = if B::NAME == "SQLite" { "selvedge_checks" } else { "CONSTRAINT type_of_state" };
    sql(&pool, &format!("ALTER TABLE item DROP {checks}; INSERT INTO item VALUES (5, 'Lost', 1)")).await;
    fails(database.run(Delist { item: 5 }).await, "row 5 of the table `item`: at `state`");
    fails(database.get::<AnyItem>("Item", 5).await, "row 5 of the table `item`");
    fails(database.get::<AnyItem>("Itme", 1).await, "no entity `Itme`");
    assert!(matches!(database.get("Item", 1).await, Ok(Some(AnyItem::OnSale(_)))));
}

mod bill {
    selvedge::lifecycle!(file = "tests/databases/bill.life");
}

async fn a_row_from_before_a_rule_loads<B: Backend>(pool: Pool<B>) {
    use bill::{AnyBill, BillStore};
    let database = open::<BillStore, B>(&pool, include_str!("bill.life")).await;
    let checks = if B::NAME == "SQLite" { "selvedge_checks" } else { "CONSTRAINT rule_limit" };
    sql(&pool, &format!("ALTER TABLE bill DROP {checks}")).await;
    sql(&pool, r#"INSERT INTO bill (id, state, total, paid, address) VALUES (1, 'Settled', 5, 9, '{"city":"B"}')"#)
        .await;

    let found = database.find::<AnyBill>(&1).await.unwrap().unwrap();
    assert!(wire::from_value::<AnyBill>(&wire::to_value(&found).unwrap()).is_err());
    assert_eq!(database.get("Bill", 1).await.unwrap(), Some(found.clone()));
    assert_eq!(database.snapshot().await.unwrap().get(&1), Some(found.row()));

    let row = found.row();
    let advance = bill::Advance { id: 1, total: row.total(), note: None, address: row.address().clone() };
    assert_eq!(database.run(advance).await.unwrap().outcome, bill::Outcome::AdvanceDone);
}

mod printer {
    selvedge::lifecycle!(file = "../../examples/lifecycles/printer.life");
}

async fn events_of_several_rows<B: Backend>(pool: Pool<B>) {
    use printer::{Command, Install, PrinterStore, Retire, Send};
    let database = open::<PrinterStore, B>(&pool, include_str!("../../../../examples/lifecycles/printer.life")).await;
    let send = |job| Command::from(Send { printer: 1, job });
    for command in [Install { printer: 1 }.into(), send(9), send(4)] {
        assert_eq!(database.run(command).await.unwrap().error, None);
    }
    assert_eq!(outbox(&database).await.len(), 4);
    let reply = database.run_once("k", Retire { printer: 1 }).await.unwrap();
    assert_eq!(database.run_once("k", Retire { printer: 1 }).await.unwrap(), reply);
    let rows: Vec<_> =
        outbox(&database).await.iter().map(|message| format!("{} {}", message.entity, message.key)).collect();
    assert_eq!(rows, ["Printer 1", "Job 4", "Job 9"]);
}
