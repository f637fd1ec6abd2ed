//! The clock of a database, and the workers that send due commands.

use crate::support::{declare, dialect, fails, holds, on_both, open, outbox, schema, sql};
use selvedge::storage::Persistent;
use selvedge::{Store, Timestamp, wire};
use selvedge_sql::{Backend, Database};
use selvedge_sql_schema::{Dialect, MigrationOptions};
use selvedge_sql_testing::{Server, timers};
use selvedge_tests::systems::plans::{Command, PlansStore, SOURCE};
use serde_json::{Value, json};
use sqlx::{AssertSqlSafe, Pool};
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};

on_both!(
    timers_fire_at_their_instants,
    the_views_agree_with_generated_code,
    no_timer_blocks_another,
    a_retry_gets_the_reply_of_the_first_instant,
    a_changed_timer_needs_a_migration,
    timers_go_on_through_a_migration,
    mapped_tables_have_timers
);

const START: &str = "2028-01-01T00:00:00Z";

fn at(text: &str) -> Timestamp {
    text.parse().unwrap()
}

#[allow(clippy::needless_pass_by_value, reason = "a literal reads better without a borrow")]
fn command(json: Value) -> Command {
    wire::from_value(&json).unwrap()
}

fn subscribe(id: usize, anchor: &str, periods: i64) -> Command {
    command(json!({"Subscribe": {"id": id, "anchor": anchor, "periods": periods}}))
}

/// A database, and a function that sets its clock.
async fn with_clock<B: Backend>(pool: &Pool<B>) -> (Database<PlansStore, B>, impl Fn(&str) + use<B>) {
    let clock = Arc::new(AtomicI64::new(at(START).millis()));
    let shared = clock.clone();
    let database = open(pool, SOURCE).await.with_clock(move || Timestamp::from_millis(shared.load(Ordering::Relaxed)));
    (database, move |now: &str| clock.store(at(now).millis(), Ordering::Relaxed))
}

async fn outcome<B: Backend>(database: &Database<PlansStore, B>, json: Value) -> Value {
    wire::to_value(&database.run(command(json)).await.unwrap()).unwrap()["outcome"].take()
}

async fn timers_fire_at_their_instants<B: Backend>(pool: Pool<B>) {
    let (database, set_clock) = with_clock(&pool).await;
    let database = database.with_history();
    let mut timers = database.timers();
    let _ = database.run(subscribe(1, "2028-01-31T09:00:00Z", 1)).await.unwrap();
    set_clock("2028-02-29T08:59:59.999Z");
    assert_eq!(timers.run_due().await.unwrap().fired, 0);
    assert_eq!(outcome(&database, json!({"Renew": {"id": 1}})).await, "not_due");
    set_clock("2028-02-29T09:00:00Z");
    assert_eq!([timers.run_due().await.unwrap().fired, timers.run_due().await.unwrap().fired], [1, 0]);
    assert_eq!(outbox(&database).await[0].event, json!({"Billed": {"id": 1, "periods": 1}}));
    let billed = "SELECT created_at FROM selvedge_history WHERE reply LIKE '%billed%'";
    holds(&pool, &format!("({billed}) = '2028-02-29T09:00:00.000000000Z'")).await;

    set_clock("2028-03-07T09:00:00Z");
    assert_eq!(outcome(&database, json!({"Pay": {"id": 1}})).await, "too_late");
    set_clock("2028-03-01T00:00:00Z");
    assert_eq!(outcome(&database, json!({"Pay": {"id": 1}})).await, "too_late", "the clock does not go back");
    assert_eq!(timers.run_due().await.unwrap().fired, 1);
    holds(&pool, "(SELECT state FROM plan) = 'Ended'").await;
}

async fn the_views_agree_with_generated_code<B: Backend>(pool: Pool<B>) {
    let database = open::<PlansStore, B>(&pool, SOURCE).await;
    let anchors = [
        "0001-01-31T00:00:00Z",
        "1969-12-31T23:59:59.000001Z",
        "1900-01-29T12:00:00Z",
        "2028-01-31T23:59:59.9995Z",
        "2028-02-29T00:00:00.001Z",
        "2099-12-31T09:00:00Z",
        "9999-11-15T00:00:00Z",
    ];
    let plans = anchors.iter().flat_map(|anchor| [0, 1, 2, 12, 48, 1200].map(|periods| (anchor, periods)));
    for (id, (anchor, periods)) in plans.enumerate() {
        let _ = database.run(subscribe(id, anchor, periods)).await.unwrap();
        let job = json!({"Schedule": {"name": id.to_string(), "at": anchor, "pause": 10_000 + periods}});
        let _ = database.run(command(job)).await.unwrap();
    }
    let timers = database.snapshot().await.unwrap().timers();
    assert_eq!(timers.len(), 84);
    for timer in timers {
        let json = wire::to_value(&timer.command).unwrap();
        let view = PlansStore::TIMERS.iter().find(|view| json.get(view.command).is_some()).unwrap();
        let key = json[view.command][view.input].to_string().replace('"', "'");
        holds(
            &pool,
            &format!("(SELECT selvedge_due FROM {} WHERE {} = {key}) = {}", view.name, view.input, timer.at.millis()),
        )
        .await;
    }
}

/// More than a page of timers fail, and as many stay due, before the one that matters.
async fn no_timer_blocks_another<B: Backend>(pool: Pool<B>) {
    let (database, _) = with_clock(&pool).await;
    for id in 0..=70 {
        let _ = database.run(subscribe(id, "2020-01-01T00:00:00Z", 0)).await.unwrap();
        let name = id.to_string();
        outcome(&database, json!({"Schedule": {"name": name, "at": START, "pause": 10_000}})).await;
        outcome(&database, json!({"Switch": {"name": name, "mode": 1}})).await;
    }
    let column = if dialect::<B>() == Dialect::Sqlite { "COLUMN own integer" } else { "" };
    sql(&pool, &format!("ALTER TABLE plan ADD {column} CHECK (id = 70 OR state = 'Active')")).await;
    let mut timers = database.timers();
    for fired in [1 + 71, 71] {
        let first = timers.run_due().await.unwrap();
        let second = timers.run_due().await.unwrap();
        assert!(first.pause.is_zero() && !second.pause.is_zero());
        assert_eq!((first.fired + second.fired, first.failures.len() + second.failures.len()), (fired, 70));
        assert_eq!((first.failures[1].command, first.failures[1].key.as_str()), ("Renew", "1"));
    }
    assert_eq!(outbox(&database).await[0].key, 70);
}

async fn a_retry_gets_the_reply_of_the_first_instant<B: Backend>(pool: Pool<B>) {
    let (database, set_clock) = with_clock(&pool).await;
    outcome(&database, json!({"Schedule": {"name": "a", "at": "2027-01-01T00:00:00Z", "pause": 10_000}})).await;
    let retry = command(json!({"Retry": {"name": "a"}}));
    let first = database.run_once("k", retry.clone()).await.unwrap();
    assert_eq!(wire::to_value(&first).unwrap()["event"]["Retried"]["at"], START);
    assert!(database.snapshot().await.unwrap().views()[0].1.is_empty());
    set_clock("2028-01-01T01:00:00Z");
    assert_eq!(database.run_once("k", retry).await.unwrap(), first);
    assert_eq!(database.snapshot().await.unwrap().views()[0].1.len(), 1);
}

async fn a_changed_timer_needs_a_migration<B: Backend>(pool: Pool<B>) {
    // A schema that exists keeps its views, so their names never change.
    assert_eq!(PlansStore::TIMERS[0].name, "selvedge_due_renew_a2e2c4ee");
    sql(&pool, &schema(&SOURCE.replace("due self.at + self.pause", "due self.at"), dialect::<B>())).await;
    fails(Database::<PlansStore, B>::open(pool).await, "for the timer of `Retry`, which is new or has changed");
}

async fn timers_go_on_through_a_migration<B: Backend>(pool: Pool<B>) {
    let old = SOURCE
        .replace("billing.plans", "billing.plans @ \"0\"")
        .replace("due self.at + self.pause", "due self.at + 1d");
    let judge = |old: &str, new: &str, offline| {
        let migration = MigrationOptions { offline, ..MigrationOptions::default() };
        selvedge_sql_schema::migration(&declare(old).system, &declare(new).system, &migration, dialect::<B>()).unwrap()
    };
    sql(&pool, &schema(&old, dialect::<B>())).await;
    let offline = judge(&old, &old.replace("@ \"0\"", "@ \"00\""), true);
    sql(&pool, &offline.before).await;
    let steps = judge(&old.replace("@ \"0\"", "@ \"00\""), SOURCE, false);
    assert_eq!(steps.before.matches("CREATE INDEX").count(), 1, "the other timers keep their indexes");
    for step in [&steps.before, steps.undo.as_ref().unwrap(), &steps.before, steps.after.as_ref().unwrap()] {
        sql(&pool, step).await;
    }
    let (database, set_clock) = with_clock(&pool).await;
    outcome(&database, json!({"Schedule": {"name": "a", "at": START, "pause": 10_000}})).await;
    set_clock("2028-01-01T00:00:10Z");
    assert_eq!(database.timers().run_due().await.unwrap().fired, 1);
    let views = if dialect::<B>() == Dialect::Sqlite { "sqlite_master WHERE name" } else { "pg_views WHERE viewname" };
    holds(&pool, &format!("(SELECT count(*) FROM {views} LIKE 'selvedge_due_%') = 5")).await;
}

mod mapped {
    selvedge::lifecycle!(file = "tests/databases/mapped_timers.life");
}

async fn mapped_tables_have_timers<B: Backend>(pool: Pool<B>) {
    let database = open::<mapped::HoldStore, B>(&pool, include_str!("mapped_timers.life")).await;
    for number in 0..70 {
        let expires = if number < 69 { "2020-01-01T00:00:00.5Z" } else { "9000-01-01T00:00:00Z" };
        let place = json!({"Place": {"id": {"shop": "a'b", "number": number}, "expires": expires}});
        let _ = database.run(wire::from_value::<mapped::Command>(&place).unwrap()).await.unwrap();
    }
    let mut timers = database.timers();
    assert_eq!([timers.run_due().await.unwrap().fired, timers.run_due().await.unwrap().fired], [64, 5]);
}

#[test]
fn a_timer_that_no_index_can_sort_is_refused() {
    let text = "context a { record Terms { until: Timestamp }
        entity Hold { key id: Int; terms: Terms; states initial final Open; }
        command Place(id: Int, terms: Terms) on Hold[id] {
            placed when absent => create, set { terms }; again otherwise => keep; }
        command End(id: Int) on Hold[id] due self.terms.until { ended otherwise => delete; } }";
    let refusal = selvedge_sql_schema::schema(&declare(text).system, Dialect::Sqlite).unwrap_err();
    assert!(refusal.place.contains("End") && refusal.words.contains("a field of its own"), "{refusal:?}");
}

fn poll(view: &str) -> String {
    format!("SELECT * FROM {view} WHERE selvedge_due <= 1800000000000 ORDER BY selvedge_due, 1 LIMIT 64")
}

#[tokio::test]
async fn a_poll_searches_an_index_on_sqlite() {
    let pool = crate::support::in_memory().await;
    open::<PlansStore, _>(&pool, SOURCE).await;
    for view in PlansStore::TIMERS {
        let explain = AssertSqlSafe(format!("EXPLAIN QUERY PLAN {}", poll(view.name)));
        let plan: Vec<(i64, i64, i64, String)> = sqlx::query_as(explain).fetch_all(&pool).await.unwrap();
        assert!(
            plan.len() == 1 && plan[0].3.starts_with("SEARCH") && plan[0].3.contains("selvedge_timers_"),
            "{plan:?}"
        );
    }
}

#[tokio::test]
async fn an_idle_poll_reads_no_row_and_a_locked_row_blocks_no_other() {
    let Some(server) = Server::start() else { return };
    let pool = sqlx::PgPool::connect(&server.url()).await.unwrap();
    let database = open::<PlansStore, _>(&pool, SOURCE).await;
    sql(&pool, "INSERT INTO plan SELECT -n, 'Active', '9000-01-01Z', 1, NULL FROM generate_series(1, 3000) n; ANALYZE")
        .await;
    let explain = AssertSqlSafe(format!("EXPLAIN ANALYZE {}", poll(PlansStore::TIMERS[0].name)));
    let plan = sqlx::query_scalar::<_, String>(explain).fetch_all(&pool).await.unwrap().join("\n");
    assert!(plan.contains("Index Scan using selvedge_timers_") && !plan.contains("Removed"), "{plan}");

    for id in [1, 2] {
        let _ = database.run(subscribe(id, "2020-01-01T00:00:00Z", 0)).await.unwrap();
    }
    let mut holder = database.begin().await.unwrap();
    let _ = database.run_in(&mut holder, subscribe(1, START, 0)).await.unwrap();
    let mut timers = database.timers();
    let round = timers.run_due().await.unwrap();
    assert_eq!((round.fired, round.failures[0].key.as_str()), (1, "1"));
    holder.commit().await.unwrap();
    assert_eq!(timers.run_due().await.unwrap().fired, 1);
}

#[tokio::test]
async fn killed_workers_lose_and_double_no_timer() {
    let Some(mut server) = Server::start() else { return };
    let program = env!("CARGO_BIN_EXE_selvedge-sql-testing");
    println!("{}", timers::kills(&mut server, program.as_ref(), 3, 100).await);
}
