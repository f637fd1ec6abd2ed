//! Triggers and batches that convert rows while old code runs. Hand-written statements stand for that code here.

use crate::conversions::{DEFAULTS, OLD, ROWS, has_values, reset, with_field};
use crate::support::{declare, dialect, fails, holds, on_both, sql};
use selvedge_sql::{Backend, backfill, migrate};
use selvedge_sql_schema::{Dialect, Migration, MigrationOptions, MigrationRequest, plan_migration};
use sqlx::{PgPool, Pool};

on_both!(
    defaults_are_those_of_an_offline_step,
    rows_stay_converted_under_random_writes,
    a_split_follows_the_rows_it_reads,
    undo_keeps_a_value_that_is_not_the_computed_one
);

const TOTAL: &str = "Reader.added=sum(l.days for l in Loan: l.reader == self.id && !(l in Back))";

fn try_plan(new: &str, [renames, defaults, recomputed]: [&[&str]; 3], dialect: Dialect) -> Result<Migration, String> {
    let owned = |texts: &[&str]| texts.iter().map(|text| (*text).to_owned()).collect::<Vec<_>>();
    let options =
        MigrationOptions { renames: owned(renames), defaults: owned(defaults), ..MigrationOptions::default() };
    let recomputed = &owned(recomputed);
    let request =
        MigrationRequest { old_text: Some(OLD), backfill: true, recomputed, ..MigrationRequest::new(&options) };
    let new = declare(&new.replace("@ \"1\"", "@ \"2\""));
    plan_migration(&declare(OLD).system, &new.system, request, dialect).map_err(|error| error.to_string())
}

fn plan<B: Backend>(new: &str, options: [&[&str]; 3]) -> Migration {
    let planned = try_plan(new, options, dialect::<B>()).unwrap();
    assert_eq!(planned.problems, [], "{options:?}");
    planned
}

async fn fill<B: Backend>(pool: &Pool<B>, planned: &Migration) {
    assert_eq!(planned.backfill.is_some(), dialect::<B>() == Dialect::Postgres);
    if let Some(step) = &planned.backfill {
        backfill(pool, step).await.unwrap_or_else(|error| panic!("{error}\n{step}"));
    }
}

async fn defaults_are_those_of_an_offline_step<B: Backend>(pool: Pool<B>) {
    let loans = &ROWS[ROWS.find("INSERT INTO loan").unwrap()..].replace("loan", "loan (id, state, reader, days, note)");
    for (entity, ty, defaults, values) in DEFAULTS {
        let planned = plan::<B>(&with_field(entity, ty), [&[], defaults, &[]]);
        let table = entity.to_lowercase();
        reset(&pool).await;
        sql(&pool, &planned.before).await;
        fill(&pool, &planned).await;
        has_values(&pool, &table, "added", values).await;
        if entity == "Loan" {
            sql(&pool, &format!("DELETE FROM loan; {loans}")).await;
            has_values(&pool, &table, "added", values).await;
        }
        // These values are no data, because the same steps bring them back.
        sql(&pool, planned.undo.as_ref().unwrap()).await;
        sql(&pool, &planned.before).await;
        fill(&pool, &planned).await;
        has_values(&pool, &table, "added", values).await;
        sql(&pool, &planned.after.unwrap()).await;
        assert!(migrate(&pool, &format!("UPDATE {table} SET added = NULL")).await.is_err(), "{defaults:?}");
    }
}

async fn undo_keeps_a_value_that_is_not_the_computed_one<B: Backend>(pool: Pool<B>) {
    let planned = plan::<B>(&with_field("Reader", "String"), [&[], &["Reader.added=self.mail"], &[]]);
    reset(&pool).await;
    sql(&pool, &planned.before).await;
    fill(&pool, &planned).await;
    sql(&pool, "UPDATE reader SET added = 'a@x'").await;

    fails(migrate(&pool, &planned.undo.unwrap()).await, "the column `reader.added`");
    has_values(&pool, "reader", "added", &["'a@x'", "'a@x'"]).await;
    sql(&pool, &planned.undo_and_discard.unwrap()).await;
    holds(&pool, "(SELECT count(*) = 1 FROM selvedge_schema)").await;
}

async fn rows_stay_converted_under_random_writes<B: Backend>(pool: Pool<B>) {
    let planned =
        plan::<B>(&with_field("Reader", "Int"), [&["Loan.Out=Late if self.days > 30"], &[TOTAL], &["Reader.added"]]);
    let is_converted = "NOT EXISTS (SELECT 1 FROM loan WHERE state = 'Out' AND days > 30) AND NOT EXISTS (SELECT 1 FROM reader r
        WHERE coalesce(added, -1) != (SELECT coalesce(sum(days), 0) FROM loan WHERE reader = r.id AND state != 'Back'))";
    let mut rng = fastrand::Rng::with_seed(1);
    let mut write = || {
        let [id, reader, days] = [rng.u8(1..7), rng.u8(1..4), rng.u8(..60)];
        match rng.u8(..7) {
            0 | 1 => format!("INSERT INTO loan VALUES ({id}, 'Out', {reader}, {days}, NULL) ON CONFLICT DO NOTHING"),
            2 => format!("UPDATE loan SET reader = {reader} WHERE id = {id}"),
            3 => format!("UPDATE loan SET days = {days} WHERE id <= {id}"),
            4 => format!("UPDATE loan SET state = 'Back' WHERE id = {id}"),
            5 => format!("DELETE FROM loan WHERE id = {id}"),
            _ => format!(
                "DELETE FROM reader WHERE id = {reader}; INSERT INTO reader (id, state, mail, card, since)
                 VALUES ({reader}, 'Known', '', '{{\"number\":1}}', '2026-01-02T03:04:05.000000000Z')"
            ),
        }
    };
    reset(&pool).await;
    let undo = planned.undo.as_ref().unwrap();
    // The first step can be taken back before the backfill and after it.
    sql(&pool, &planned.before).await;
    sql(&pool, undo).await;
    for last in [undo, planned.after.as_ref().unwrap()] {
        sql(&pool, &planned.before).await;
        sql(&pool, &write()).await;
        for _ in 0..2 {
            fill(&pool, &planned).await;
        }
        for _ in 0..30 {
            holds(&pool, is_converted).await;
            sql(&pool, &write()).await;
        }
        sql(&pool, last).await;
        holds(&pool, "(SELECT count(*) = 1 FROM selvedge_schema)").await;
    }
    sql(&pool, "INSERT INTO loan VALUES (9, 'Out', 1, 60, NULL)").await;
    holds(&pool, "(SELECT state = 'Out' FROM loan WHERE id = 9)").await;
}

async fn a_split_follows_the_rows_it_reads<B: Backend>(pool: Pool<B>) {
    let split = r#"Loan.Out=Back if Reader[self.reader] is none || Reader[self.reader].mail == "it's $code$ gone""#;
    let planned = plan::<B>(OLD, [&[split], &[], &[]]);
    reset(&pool).await;
    sql(&pool, &planned.before).await;
    fill(&pool, &planned).await;
    has_values(&pool, "loan", "state", &["'Out'", "'Late'", "'Back'", "'Back'"]).await;
    sql(&pool, "UPDATE reader SET mail = 'it''s $code$ gone' WHERE id = 1").await;
    has_values(&pool, "loan", "state", &["'Back'", "'Late'", "'Back'", "'Back'"]).await;
}

#[tokio::test]
async fn a_backfill_needs_its_first_step_and_writers_that_run_alone() {
    let Some(server) = selvedge_sql_testing::Server::start() else { return };
    let pool = PgPool::connect(&server.url()).await.unwrap();
    let planned = plan::<sqlx::Postgres>(&with_field("Reader", "Int"), [&[], &[TOTAL], &["Reader.added"]]);
    let batches = planned.backfill.as_ref().unwrap();
    reset(&pool).await;
    fails(backfill(&pool, batches).await, "needs the schema that before.sql leaves");
    sql(&pool, &planned.before).await;
    fails(migrate(&pool, planned.after.as_ref().unwrap()).await, "version 1 and 2");
    fails(migrate(&pool, batches).await, "invalid transaction termination");

    let mut writer = pool.begin().await.unwrap();
    sqlx::query("DELETE FROM loan WHERE id = 1").execute(&mut *writer).await.unwrap();
    let other = migrate(&pool, "DELETE FROM loan WHERE id = 2").await;
    assert!(matches!(other, Err(selvedge_sql::Error::Conflict(_))), "{other:?}");
}

#[test]
fn only_a_new_field_with_a_default_is_recomputed() {
    for (ty, default, recomputed, words) in [
        ("Int", TOTAL, "Reader.mail", "that has a `--default`"),
        ("Int", TOTAL, "added", "that has a `--default`"),
        ("Card", "Reader.added=self.card", "Reader.added", "cannot be recomputed"),
        ("Int", "Loan.note=x", "Loan.note", "old code writes this field too"),
    ] {
        let error =
            try_plan(&with_field("Reader", ty), [&[], &[default], &[recomputed]], Dialect::Postgres).unwrap_err();
        assert!(error.contains(words) && error.contains("--recompute"), "{error}");
    }
}
