//! Good upgrades keep every row. Bad ones are refused with a row, which the databases confirm.

use crate::support::{declare, dialect, fails, on_both, open, schema, sql};
use selvedge::{Store, wire};
use selvedge_sql::{Backend, Database, migrate};
use selvedge_sql_schema::ProblemKind::{self, Data, IllegalRow, Overlap};
use selvedge_sql_schema::{Migration, MigrationOptions, migration};
use serde_json::{Value, json};
use sqlx::Pool;

#[allow(dead_code, unreachable_pub)]
pub(crate) mod old {
    selvedge::lifecycle!(file = "tests/databases/bill.life");
}

#[allow(dead_code, unreachable_pub)]
pub(crate) mod new {
    selvedge::lifecycle!(file = "tests/databases/bill_2.life");
}

pub(crate) const OLD: &str = include_str!("bill.life");

type Edits = &'static [(&'static str, &'static str)];

pub(crate) const CURRENCY: Edits =
    &[("paid: Cents;", "paid: Cents; currency: String;"), ("paid = 0,", "paid = 0, currency = \"CHF\",")];
const RECEIPT: Edits =
    &[("paid: Cents;", "paid: Cents; receipt: Int?;"), ("paid = self.total", "paid = self.total, receipt = input.id")];
const DRAFT: Edits = &[
    ("paid: Cents;", "paid: Cents; draft: Int?;"),
    ("total: Cents, ", "total: Cents, draft: Int?, "),
    ("paid = 0,", "paid = 0, draft,"),
    ("=> move cancel", "=> move cancel, clear { draft }"),
];
pub(crate) const NO_NOTE: Edits = &[("note: String?;", ""), (" note,", "")];
const NO_VOID: Edits = &[(", final Void", ""), ("-> Void", "-> Settled")];
pub(crate) const LINES: Edits = &[(
    "always",
    "entity Line { key n: Int; states initial final Kept; } command Add(n: Int) on Line[n] { added when absent => create; again otherwise => keep; } always",
)];

/// The edits, the options, and a condition that holds for all three rows afterwards.
const GOOD: [(Edits, &str, &str); 11] = [
    (CURRENCY, "default:Bill.currency=E'R", "currency = 'E''R'"),
    (NO_NOTE, "drop:Bill.note", "total = 5"),
    (&[("note", "memo"), ("memo: String?;", "memo: String? as \"note\";")], "", "(note = 'n' OR id > 1)"),
    (LINES, "", "NOT EXISTS (SELECT 1 FROM line)"),
    (&[("paid", "received")], "offline rename:Bill.paid=received", "(received = 5) = (id = 2)"),
    (&[("Void", "Cancelled")], "offline rename:Bill.Void=Cancelled", "(state = 'Cancelled') = (id = 3)"),
    (NO_VOID, "offline rename:Bill.Void=Settled", "(state = 'Settled') = (id > 1)"),
    (RECEIPT, "offline default:Bill.Settled.receipt=0", "(receipt IS NULL) = (id != 2)"),
    (&[("note: String?", "note: String")], "offline default:Bill.note=7", "(note = '7') = (id > 1)"),
    (&[("1000", "2000"), ("zip: Int?", "zip: Int?, floor: Int?")], "offline", "total = 5"),
    (&[("b.paid <= b.total", "b.paid * 2 <= b.total + 1000")], "offline", "total = 5"),
];

/// The edits, the options, and the first problem.
const BAD: [(Edits, &str, ProblemKind, &str); 12] = [
    (CURRENCY, "offline", IllegalRow, "the type `currency: String`"),
    (RECEIPT, "offline", IllegalRow, "the facts of `Settled`"),
    (NO_VOID, "offline", IllegalRow, "Bill in `Void`"),
    (&[("1000", "999")], "offline", IllegalRow, "\"total\":1000"),
    (&[("b.paid <= b.total", "b.paid + b.total != 1777")], "offline", IllegalRow, "the rule `limit`"),
    (&[("note: String?", "note: String")], "offline", IllegalRow, "the type `note: String`"),
    (NO_NOTE, "", Data, "`Bill.note` would be lost"),
    (&[("note: String?", "note: Int?")], "", Data, "type of `Bill.note`"),
    (&[("zip: Int?", "zip: Int")], "", Data, "type of `Bill.address`"),
    (&[("1000", "2000")], "", Overlap, "\"total\":1001"),
    (&[("zip: Int?", "zip: Int?, floor: Int?")], "", Overlap, "\"floor\""),
    (DRAFT, "", Overlap, "after old code takes it from `Open` to `Void`"),
];

on_both!(good_upgrades_keep_every_row, bad_upgrades_are_refused, old_and_new_code_run_at_once);

pub(crate) fn plan<B: Backend>(edits: Edits, options: &str) -> Migration {
    let new = edits.iter().fold(OLD.replace("@ \"1\"", "@ \"2\""), |text, (from, to)| text.replace(from, to));
    let given = |name| options.split(' ').filter_map(|it| it.strip_prefix(name)).map(String::from).collect();
    let offline = options.contains("offline");
    let options =
        MigrationOptions { renames: given("rename:"), defaults: given("default:"), drops: given("drop:"), offline };
    migration(&declare(OLD).system, &declare(&new).system, &options, dialect::<B>()).unwrap()
}

async fn reset<B: Backend>(pool: &Pool<B>) {
    sql(pool, "DROP TABLE IF EXISTS bill; DROP TABLE IF EXISTS selvedge_schema").await;
    if B::NAME != "SQLite" {
        sql(pool, "DROP FUNCTION IF EXISTS selvedge_bill_moves").await;
    }
    sql(pool, &schema(OLD, dialect::<B>())).await;
}

async fn insert<B: Backend>(pool: &Pool<B>, row: &Value) {
    let values = ["id", "state", "total", "paid", "note", "address"].map(|column| match &row[column] {
        Value::Null => "NULL".to_owned(),
        value => format!("'{}'", value.to_string().trim_matches('"')),
    });
    sql(pool, &format!("INSERT INTO bill VALUES ({})", values.join(", "))).await;
}

async fn good_upgrades_keep_every_row<B: Backend>(pool: Pool<B>) {
    for (edits, options, condition) in GOOD {
        let planned = plan::<B>(edits, options);
        assert_eq!(planned.problems, [], "{edits:?}");
        reset(&pool).await;
        for (id, state, paid, note) in [(1, "Open", 0, Some("n")), (2, "Settled", 5, None), (3, "Void", 0, None)] {
            insert(&pool, &json!({ "id": id, "state": state, "total": 5, "paid": paid, "note": note, "address": { "city": "B" } })).await;
        }
        sql(&pool, "ALTER TABLE bill ADD own integer; UPDATE bill SET own = id").await;
        for step in [planned.before].into_iter().chain(planned.after) {
            sql(&pool, &step).await;
            fails(migrate(&pool, &step).await, "this step needs the schema of version 1");
        }
        let count = format!(
            "SELECT count(*) FROM bill WHERE own = id AND total = 5 AND address ->> 'city' = 'B' AND {condition}"
        );
        sql(&pool, &format!("CREATE TABLE kept (n integer CHECK (n = 3)); INSERT INTO kept {count}; DROP TABLE kept"))
            .await;
        fails(migrate(&pool, "UPDATE bill SET total = -1").await, "constraint");
    }
}

async fn bad_upgrades_are_refused<B: Backend>(pool: Pool<B>) {
    for (edits, options, kind, words) in BAD {
        let planned = plan::<B>(edits, options);
        let problem = planned.problems.first().unwrap_or_else(|| panic!("{edits:?} is accepted"));
        assert!(problem.kind == kind && problem.to_string().contains(words), "{edits:?}: {problem}");
        let row = problem.row.as_ref().expect("a row shows the problem");
        assert_eq!(old::BillStore::new().load("Bill", row).is_ok(), kind != Overlap, "{problem}");
        if kind == IllegalRow {
            reset(&pool).await;
            insert(&pool, row).await;
            assert!(migrate(&pool, &planned.before).await.is_err(), "{problem}");
            let unchanged = Database::<old::BillStore, B>::open(pool.clone()).await.unwrap();
            assert_eq!(unchanged.snapshot().await.unwrap().rows(), [("Bill", row.clone())]);
        }
    }
}

#[test]
fn renames_and_new_sets_need_an_offline_migration() {
    const SET: Edits = &[("input.total > 0", "(some b in Bill: b.total == input.total)")];
    let offline = GOOD.into_iter().filter_map(|(edits, options, _)| Some((edits, options.strip_prefix("offline")?)));
    for (edits, options) in offline.chain([(SET, "")]) {
        let problems = plan::<sqlx::Postgres>(edits, options).problems;
        assert!(!problems.is_empty() && problems.iter().all(|it| it.kind == Overlap), "{edits:?}: {problems:?}");
    }
}

pub(crate) fn advance<C: wire::Decode>(id: i64) -> C {
    wire::from_value(&json!({ "Advance": { "id": id, "total": 5, "address": { "city": "B" } } })).unwrap()
}

async fn old_and_new_code_run_at_once<B: Backend>(pool: Pool<B>) {
    let planned = plan::<B>(CURRENCY, "default:Bill.currency=EUR");
    let old = open::<old::BillStore, B>(&pool, OLD).await;
    let _ = old.run(advance::<old::Command>(1)).await.unwrap();
    fails(Database::<new::BillStore, B>::open(pool.clone()).await, "the schema has version \"1\"");
    fails(migrate(&pool, planned.after.as_ref().unwrap()).await, "version 1 and 2");
    let (created, ()) = tokio::join!(old.run(advance::<old::Command>(2)), sql(&pool, &planned.before));
    assert_eq!(created.unwrap().outcome, old::Outcome::AdvanceOpened);
    let new = Database::<new::BillStore, B>::open(pool.clone()).await.unwrap();
    for (by_old, by_new) in [(3, 4), (4, 3), (1, 2)] {
        let _ = old.run(advance::<old::Command>(by_old)).await.unwrap();
        let _ = new.run(advance::<new::Command>(by_new)).await.unwrap();
    }
    sql(&pool, &planned.after.unwrap()).await;
    fails(old.run(advance::<old::Command>(5)).await, "the schema has version \"2\"");
    let rows = new.snapshot().await.unwrap().rows();
    assert!(rows.iter().all(|(_, row)| row["state"] == "Settled"));
    assert_eq!(rows.iter().map(|(_, row)| &row["currency"]).collect::<Vec<_>>(), ["EUR", "EUR", "EUR", "CHF"]);
}
