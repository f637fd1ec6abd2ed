//! Timers in schemas of other versions, and during migrations.

use super::{START, outcome, subscribe, until_idle, with_clock};
use crate::support::{declare, dialect, fails, holds, on_both, open, schema, sql};
use selvedge::storage::Persistent;
use selvedge_sql::{Backend, Database, Error};
use selvedge_sql_schema::{Dialect, Migration, MigrationOptions};
use selvedge_sql_testing::Server;
use selvedge_tests::systems::plans::{PlansStore, SOURCE};
use serde_json::json;
use sqlx::Pool;

on_both!(a_changed_timer_needs_a_migration, another_version_calls_no_timer_changed, timers_go_on_through_a_migration);

async fn a_changed_timer_needs_a_migration<B: Backend>(pool: Pool<B>) {
    // A schema that exists keeps its views, so their names never change.
    assert_eq!(PlansStore::TIMERS[0].name, "selvedge_due_renew_a2e2c4ee");
    sql(&pool, &schema(&SOURCE.replace("due self.at + self.pause", "due self.at"), dialect::<B>())).await;
    let error = Database::<PlansStore, B>::open(pool).await.err().unwrap().to_string();
    assert!(
        error.contains("`Retry`, which is new or has changed") && error.matches("timer of").count() == 1,
        "{error}"
    );
}

async fn another_version_calls_no_timer_changed<B: Backend>(pool: Pool<B>) {
    sql(&pool, &schema(&version("0"), dialect::<B>())).await;
    sql(&pool, "UPDATE selvedge_schema SET version = ''").await;
    let error = Database::<PlansStore, B>::open(pool).await.err().unwrap().to_string();
    assert!(error.contains("lacks the views for the timers of version") && !error.contains("timer of"), "{error}");
}

fn version(name: &str) -> String {
    SOURCE.replace("billing.plans", &format!("billing.plans @ \"{name}\""))
}

fn migration(old: &str, new: &str, offline: bool, dialect: Dialect) -> Migration {
    let options = MigrationOptions { offline, ..MigrationOptions::default() };
    selvedge_sql_schema::migration(&declare(old).system, &declare(new).system, &options, dialect).unwrap()
}

async fn timers_go_on_through_a_migration<B: Backend>(pool: Pool<B>) {
    let old = |name| version(name).replace("due self.at + self.pause", "due self.at + 1d");
    sql(&pool, &schema(&old("0"), dialect::<B>())).await;
    sql(&pool, &migration(&old("0"), &old("00"), true, dialect::<B>()).before).await;
    let steps = migration(&old("00"), SOURCE, false, dialect::<B>());
    let building = steps.indexes.as_ref().unwrap_or(&steps.before);
    assert_eq!(building.matches("CREATE INDEX").count(), 1, "the other timers keep their indexes");
    sql(&pool, &steps.before).await;
    let mut withdrawn = Database::<PlansStore, B>::open(pool.clone()).await.unwrap().timers();
    until_idle(&mut withdrawn).await;
    sql(&pool, steps.undo.as_ref().unwrap()).await;
    assert!(matches!(withdrawn.run_due().await, Err(Error::Version { .. })));
    sql(&pool, &steps.before).await;
    if let Some(indexes) = &steps.indexes {
        selvedge_sql::build_indexes(&pool, indexes).await.unwrap();
    }
    sql(&pool, steps.after.as_ref().unwrap()).await;
    let (database, set_clock) = with_clock(&pool).await;
    outcome(&database, json!({"Schedule": {"name": "a", "at": START, "pause": 10_000}})).await;
    set_clock("2028-01-01T00:00:10Z");
    assert_eq!(database.timers().run_due().await.unwrap().fired, 1);
    let views = if dialect::<B>() == Dialect::Sqlite { "sqlite_master WHERE name" } else { "pg_views WHERE viewname" };
    holds(&pool, &format!("(SELECT count(*) FROM {views} LIKE 'selvedge_due_%') = 5")).await;

    let next = migration(SOURCE, &version("2"), false, dialect::<B>());
    assert_eq!(next.indexes, None);
    sql(&pool, &(next.before + &next.after.unwrap())).await;
    assert!(matches!(database.timers().run_due().await, Err(Error::Version { .. })));
}

#[tokio::test]
async fn commands_go_on_while_the_index_of_a_timer_is_built() {
    let Some(server) = Server::start() else { return };
    let pool = sqlx::PgPool::connect(&server.url()).await.unwrap();
    let database = open::<PlansStore, _>(&pool, SOURCE).await;
    let new = version("2").replace("when in Active {", "when in Active && self.id > 0 {");
    let new = new.replace("when in Stuck {", "when in Stuck && self.name != \"a';\\\"b;\" {");
    let steps = migration(SOURCE, &new, false, Dialect::Postgres);
    let indexes = steps.indexes.unwrap();
    let after = steps.after.unwrap();
    assert!(!steps.before.contains("CREATE INDEX"));
    selvedge_sql::migrate(&pool, &steps.before).await.unwrap();
    fails(selvedge_sql::migrate(&pool, &after).await, "run indexes.sql first");

    // A build waits for open transactions that have written. So this one keeps it from ending.
    let mut writer = database.begin().await.unwrap();
    let _ = database.run_in(&mut writer, subscribe(1, START, 0)).await.unwrap();
    let meanwhile = async {
        let waiting = "SELECT pid FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND query LIKE '%CREATE INDEX%'";
        let builder = loop {
            if let Some(pid) = sqlx::query_scalar::<_, i32>(waiting).fetch_optional(&pool).await.unwrap() {
                break pid;
            }
            tokio::time::sleep(std::time::Duration::from_millis(10)).await;
        };
        let _ = database.run(subscribe(2, START, 0)).await.unwrap();
        sql(&pool, &format!("SELECT pg_cancel_backend({builder})")).await;
    };
    fails(tokio::join!(selvedge_sql::build_indexes(&pool, &indexes), meanwhile).0, "canceling statement");
    writer.commit().await.unwrap();
    fails(selvedge_sql::migrate(&pool, &after).await, "run indexes.sql first");
    selvedge_sql::build_indexes(&pool, &indexes).await.unwrap();
    selvedge_sql::migrate(&pool, &after).await.unwrap();
    holds(&pool, "(SELECT count(*) FROM pg_indexes WHERE indexname LIKE 'selvedge_timers_%') = 5").await;
}
