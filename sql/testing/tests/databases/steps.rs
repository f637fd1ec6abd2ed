//! An online step can be taken back, and does not stall a service.

use crate::support::{declare, dialect, fails, holds, on_both, open, schema, sql};
use crate::upgrades::{CURRENCY, LINES, NO_NOTE, OLD, advance, new, old, plan};
use selvedge::Store;
use selvedge_sql::{Backend, Database, migrate};
use selvedge_sql_schema::{MigrationOptions, MigrationRequest, plan_migration};
use serde_json::json;
use sqlx::{PgPool, Pool, Postgres};

#[allow(dead_code, unreachable_pub)]
mod grown {
    selvedge::lifecycle!(file = "tests/databases/bill_grown.life");
}

on_both!(a_new_state_and_a_late_field_come_online, a_new_variant_is_held_back, undo_restores_the_old_schema);

async fn a_new_state_and_a_late_field_come_online<B: Backend>(pool: Pool<B>) {
    let plan = |text: &str, hold_back| {
        let options = MigrationOptions::default();
        let request = MigrationRequest { hold_back, ..MigrationRequest::new(&options) };
        plan_migration(&declare(OLD).system, &declare(text).system, request, dialect::<B>()).unwrap()
    };
    let text = include_str!("bill_grown.life");
    assert!(plan(text, false).advice[0].contains("--hold-back"));
    assert!(plan(&text.replace("#[allow", "// "), true).advice[0].contains("absent_in_old_rows"));
    let planned = plan(text, true);
    assert_eq!((planned.problems.len(), planned.held_back.len()), (0, 1));

    let old = open::<old::BillStore, B>(&pool, OLD).await;
    for step in [&planned.before, planned.undo.as_ref().unwrap(), &planned.before] {
        sql(&pool, step).await;
    }
    let new = Database::<grown::BillStore, B>::open(pool.clone()).await.unwrap();
    for (by_old, by_new) in [(1, 2), (2, 1)] {
        let _ = old.run(advance::<old::Command>(by_old)).await.unwrap();
        let _ = new.run(advance::<grown::Command>(by_new)).await.unwrap();
    }
    let dispute = || selvedge::wire::from_value::<grown::Command>(&json!({ "Dispute": { "id": 2 } })).unwrap();
    fails(new.run(dispute()).await, "until after.sql");
    assert_eq!(old.snapshot().await.unwrap().rows().len(), 2);
    sql(&pool, &planned.after.unwrap()).await;
    assert_eq!(new.run(dispute()).await.unwrap().outcome, grown::Outcome::DisputeRaised);
    let rows = new.snapshot().await.unwrap().rows();
    let found: Vec<_> = rows.iter().map(|(_, row)| (row["state"].clone(), row["receipt"].clone())).collect();
    assert_eq!(found, [(json!("Settled"), json!(1)), (json!("Disputed"), json!(null))]);
    sql(&pool, "DROP TABLE bill; DROP TABLE selvedge_schema").await;
    if B::NAME != "SQLite" {
        sql(&pool, "DROP SCHEMA public CASCADE; CREATE SCHEMA public").await;
    }
}

async fn a_new_variant_is_held_back<B: Backend>(pool: Pool<B>) {
    let old = r#"context test.paint @ "1" {
        enum Colour { Red, Green }
        record Trim { colour: Colour }
        entity Wall { key id: Int; colour: Colour; trim: Int; states initial final Painted; }
        command Paint(id: Int, colour: Colour, trim: Trim) on Wall[id] {
            painted when absent && input.trim.colour == Red => create, set { colour, trim = input.id };
            kept when absent || present => keep;
        }
    }"#;
    let plan = |old: &str, hold_back| {
        let new = declare(&old.replace("\"1\"", "\"2\"").replace("Green", "Green, Blue"));
        let options = MigrationOptions::default();
        let request = MigrationRequest { hold_back, ..MigrationRequest::new(&options) };
        plan_migration(&declare(old).system, &new.system, request, dialect::<B>()).unwrap()
    };
    assert!(plan(old, false).advice[0].contains("--hold-back"));
    // Constraints do not cover all that is inside JSON, so they cannot hold it back.
    let stored_record = old.replace("trim: Int", "trim: Trim").replace("trim = input.id", "trim");
    assert!(plan(&stored_record, true).problems[0].message.contains("`Wall.trim` cannot hold"));
    let planned = plan(old, true);
    assert_eq!(planned.problems, []);
    assert_eq!(planned.held_back[0].row.as_ref().unwrap()["colour"], "Blue");

    sql(&pool, &(schema(old, dialect::<B>()) + &planned.before)).await;
    sql(&pool, "INSERT INTO wall VALUES (1, 'Painted', 'Green', 0)").await;
    fails(migrate(&pool, "UPDATE wall SET colour = 'Blue'").await, "until after.sql");
    sql(&pool, &planned.after.unwrap()).await;
    sql(&pool, "UPDATE wall SET colour = 'Blue'").await;
    fails(migrate(&pool, "UPDATE wall SET colour = 'Black'").await, "type_of_colour");
}

async fn undo_restores_the_old_schema<B: Backend>(pool: Pool<B>) {
    let old = open::<old::BillStore, B>(&pool, OLD).await;
    for (id, (edits, options)) in
        (1..).zip([(LINES, ""), (NO_NOTE, "drop:Bill.note"), (CURRENCY, "default:Bill.currency=EUR")])
    {
        let planned = plan::<B>(edits, options);
        let undo = planned.undo.unwrap();
        fails(migrate(&pool, &undo).await, "version 1 and 2");
        sql(&pool, &planned.before).await;
        let _ = old.run(advance::<old::Command>(id)).await.unwrap();
        sql(&pool, &undo).await;
        assert_eq!(old.run(advance::<old::Command>(id)).await.unwrap().outcome, old::Outcome::AdvanceSettled);
        fails(migrate(&pool, "UPDATE bill SET paid = total + 1").await, "constraint");
        fails(migrate(&pool, "UPDATE bill SET state = 'Void', paid = 0").await, "declared move");
    }
    // The mended release takes the same steps, and finds the rows that the withdrawn one wrote.
    let planned = plan::<B>(CURRENCY, "default:Bill.currency=EUR");
    sql(&pool, &planned.before).await;
    let new = Database::<new::BillStore, B>::open(pool.clone()).await.unwrap();
    let _ = new.run(advance::<new::Command>(4)).await.unwrap();
    fails(migrate(&pool, &planned.undo.unwrap()).await, "the column `bill.currency`");
    sql(&pool, &planned.undo_and_discard.unwrap()).await;
    fails(new.run(advance::<new::Command>(4)).await, "the schema has version \"1\"");
    let old = Database::<old::BillStore, B>::open(pool.clone()).await.unwrap();
    assert_eq!(old.snapshot().await.unwrap().rows().len(), 4);
    sql(&pool, &planned.before).await;
    sql(&pool, &planned.after.unwrap()).await;
}

#[tokio::test]
async fn a_step_gives_way_to_a_reader_and_validates_only_its_changes() {
    let Some(server) = selvedge_sql_testing::Server::start() else { return };
    let pool = PgPool::connect(&server.url()).await.unwrap();
    sql(&pool, &schema(OLD, dialect::<Postgres>())).await;
    let old = Database::<old::BillStore, Postgres>::open(pool.clone()).await.unwrap();
    let planned = plan::<Postgres>(CURRENCY, "default:Bill.currency=EUR");

    let mut reader = pool.begin().await.unwrap();
    sqlx::query("SELECT FROM bill, selvedge_schema").execute(&mut *reader).await.unwrap();
    let (step, command) = tokio::join!(migrate(&pool, &planned.before), old.run(advance::<old::Command>(1)));
    fails(step, "lock timeout");
    assert_eq!(command.unwrap().outcome, old::Outcome::AdvanceOpened);
    reader.rollback().await.unwrap();

    // A command that has begun keeps out even a step that does not touch its table.
    let mut running = pool.begin().await.unwrap();
    let _ = old.run_in(&mut running, advance::<old::Command>(1)).await.unwrap();
    fails(migrate(&pool, &plan::<Postgres>(LINES, "").before).await, "lock timeout");
    running.commit().await.unwrap();

    // Other systems read `selvedge_schema`, and they do not keep the step out.
    let mut other = pool.begin().await.unwrap();
    sqlx::query("SELECT FROM selvedge_schema").execute(&mut *other).await.unwrap();
    let scans = "pg_stat_get_xact_numscans('bill'::regclass)";
    let counted =
        format!("CREATE TABLE scans AS SELECT {scans} AS n; {} UPDATE scans SET n = {scans} - n", planned.before);
    sql(&pool, &counted).await;
    holds(&pool, "(SELECT n = 0 FROM scans)").await;
    other.rollback().await.unwrap();

    let narrow = plan::<Postgres>(&[("b.paid <= b.total", "b.paid < b.total + 1")], "");
    assert_eq!(narrow.problems, []);
    sql(&pool, &planned.undo.unwrap()).await;
    sql(&pool, &narrow.before).await;
    holds(&pool, "(SELECT array_agg(conname::text) = '{rule_limit}' FROM pg_constraint WHERE NOT convalidated)").await;
    sql(&pool, &narrow.after.unwrap()).await;
    holds(&pool, "NOT EXISTS (SELECT FROM pg_constraint WHERE NOT convalidated)").await;
}
