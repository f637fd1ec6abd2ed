//! The clock of a database, and the workers that send due commands.

mod versions;

use crate::support::{declare, holds, on_both, open, outbox, sql};
use selvedge::storage::Persistent;
use selvedge::{Store, Timestamp, wire};
use selvedge_sql::{Backend, Database, TimerRound, Timers};
use selvedge_sql_schema::Dialect;
use selvedge_sql_testing::{Server, timers};
use selvedge_tests::systems::plans::{Command, PlansStore, SOURCE};
use serde_json::{Value, json};
use sqlx::{AssertSqlSafe, Pool};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

on_both!(
    timers_fire_at_their_instants,
    the_views_agree_with_generated_code,
    no_timer_blocks_another,
    slow_timers_take_turns_with_those_of_other_commands,
    failing_timers_wait_longer_and_longer,
    a_timer_catches_up_without_a_pause_and_none_spins,
    a_retry_gets_the_reply_of_the_first_instant,
    mapped_tables_have_timers
);

const MAPPED: &str = include_str!("mapped_timers.life");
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

/// Runs rounds until the worker may pause. Returns their sum.
async fn until_idle<B: Backend>(timers: &mut Timers<PlansStore, B>) -> TimerRound {
    let mut sum = TimerRound::default();
    for _ in 0..100 {
        let round = timers.run_due().await.unwrap();
        sum.fired += round.fired;
        sum.failures.extend(round.failures);
        if !round.pause.is_zero() {
            return sum;
        }
    }
    panic!("the worker never pauses");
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
        "9999-12-30T22:00:00.999001Z",
    ];

    let plans = anchors.iter().flat_map(|anchor| [0, 1, 2, 12, 48, 1200].map(|periods| (anchor, periods)));
    for (id, (anchor, periods)) in plans.enumerate() {
        let _ = database.run(subscribe(id, anchor, periods)).await.unwrap();
        let job = json!({"Schedule": {"name": id.to_string(), "at": anchor, "pause": 10_000 + periods}});
        let _ = database.run(command(job)).await.unwrap();
        if periods == 1 {
            outcome(&database, json!({"Switch": {"name": id.to_string(), "mode": 0}})).await;
        }
    }

    let timers = database.snapshot().await.unwrap().timers();
    assert_eq!(timers.len(), 96);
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
    let (database, set_clock) = with_clock(&pool).await;
    for id in 0..=70 {
        let _ = database.run(subscribe(id, "2020-01-01T00:00:00Z", 0)).await.unwrap();
        let name = id.to_string();
        outcome(&database, json!({"Schedule": {"name": name, "at": START, "pause": 10_000}})).await;
        outcome(&database, json!({"Switch": {"name": name, "mode": 1}})).await;
    }
    refuse_renewals(&pool, "id = 70").await;
    let mut timers = database.timers();
    let first = timers.run_due().await.unwrap();
    let second = timers.run_due().await.unwrap();
    assert!(first.pause.is_zero() && !second.pause.is_zero());
    assert_eq!((first.fired + second.fired, first.failures.len() + second.failures.len()), (1 + 71, 70));
    assert_eq!((first.failures[1].command, first.failures[1].key.as_str()), ("Renew", "1"));
    assert_eq!(outbox(&database).await[0].key, 70);

    // Only a few of them fail again before the next healthy timer, and each gets its turn.
    set_clock("2028-01-01T00:00:01Z");
    let mut repeated = BTreeSet::new();
    for _ in 0..9 {
        let failures = until_idle(&mut timers).await.failures;
        assert!(failures.len() <= 8);
        repeated.extend(failures.into_iter().map(|failure| failure.key));
    }
    assert_eq!(repeated.len(), 70);
    sql(&pool, "ALTER TABLE plan DROP COLUMN own; DELETE FROM job").await;
    set_clock("2028-01-01T00:00:02Z");
    assert_eq!(until_idle(&mut timers).await.fired, 70);
}

async fn slow_timers_take_turns_with_those_of_other_commands<B: Backend>(pool: Pool<B>) {
    let (database, _) = with_clock(&pool).await;
    for id in 0..3 {
        let _ = database.run(subscribe(id, START, 0)).await.unwrap();
    }
    outcome(&database, json!({"Schedule": {"name": "a", "at": "2027-01-01T00:00:00Z", "pause": 10_000}})).await;

    // Each timer reads the clock, and so outlasts a turn.
    let slowly = || {
        std::thread::sleep(Duration::from_millis(101));
        at(START)
    };
    let mut timers = database.with_clock(slowly).with_timeout(Duration::from_hours(1)).timers();
    let mut rounds = Vec::new();
    for _ in 0..3 {
        let round = timers.run_due().await.unwrap();
        rounds.push((round.fired, round.pause.is_zero()));
    }
    assert_eq!(rounds, [(2, true), (1, true), (1, false)]);
}

/// Makes `Renew` fail for all other plans, until the column `own` is dropped.
async fn refuse_renewals<B: Backend>(pool: &Pool<B>, except: &str) {
    let check = format!("CHECK (own IS NOT NULL OR {except} OR state = 'Active')");
    sql(pool, &format!("ALTER TABLE plan ADD COLUMN own integer {check}")).await;
}

async fn failing_timers_wait_longer_and_longer<B: Backend>(pool: Pool<B>) {
    let (database, set_clock) = with_clock(&pool).await;
    let _ = database.run(subscribe(1, START, 0)).await.unwrap();
    refuse_renewals(&pool, "periods > 1").await;
    let mut timers = database.timers();
    let mut now = at(START).millis();
    assert_eq!(until_idle(&mut timers).await.failures.len(), 1);
    for pause in [250, 500, 1000, 2000, 4000, 8000, 16_000, 32_000, 60_000, 60_000] {
        now += pause;
        for (instant, failures) in [(now - 1, 0), (now, 1)] {
            set_clock(&Timestamp::from_millis(instant).to_string());
            assert_eq!(until_idle(&mut timers).await.failures.len(), failures, "at a pause of {pause} ms");
        }
    }
    sql(&pool, "UPDATE plan SET anchor = '2020-01-01T00:00:00.000000000Z', periods = 5").await;
    assert_eq!(until_idle(&mut timers).await.fired, 1, "a timer with another instant does not wait");
}

async fn a_timer_catches_up_without_a_pause_and_none_spins<B: Backend>(pool: Pool<B>) {
    let database = open::<mapped::HoldsStore, B>(&pool, MAPPED).await.with_clock(|| at(START));
    for (number, step) in [0, 100, 250].into_iter().enumerate() {
        let start = json!({"Start": {"id": number, "at": "2027-12-31T23:59:59Z", "step": step}});
        let _ = database.run(wire::from_value::<mapped::Command>(&start).unwrap()).await.unwrap();
    }
    let mut timers = database.timers();
    let mut rounds = Vec::new();
    for _ in 0..12 {
        let round = timers.run_due().await.unwrap();
        rounds.push((round.fired, round.pause.is_zero()));
    }
    // The first meter stays at its instant and fires once. The others need 11 and 5 steps to pass the clock.
    let expected = [vec![(3, true)], vec![(2, true); 4], vec![(1, true); 5], vec![(1, false), (0, false)]];
    assert_eq!(rounds, expected.concat());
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

#[test]
fn a_column_that_is_too_coarse_for_now_is_refused() {
    let cases = [
        ("timestamp(0)", "now + 30s", false),
        ("timestamptz(2)", "min(self.until, now)", false),
        ("timestamp(1)", "months(now, 1)", false),
        ("timestamp(3)", "now + 30s", true),
        ("timestamp(0)", "self.until + 30s", true),
        ("timestamp(0)", "next(self.until, 30s)", true),
        ("timestamp(0)", "self.until + (now - self.until).div_euclid(1000) * 1000", true),
    ];
    for (column, value, fits) in cases {
        let text = format!(
            "context a {{ entity Lease {{ key id: Int; until: Timestamp; states initial final Live; }}
            table Lease as \"leases\" {{ until as \"ends\": {column}; }}
            command Take(id: Int, until: Timestamp) on Lease[id] {{
                taken when absent => create, set {{ until }}; renewed otherwise => set {{ until = {value} }}; }} }}"
        );
        for dialect in [Dialect::Postgres, Dialect::Sqlite] {
            let refusal = selvedge_sql_schema::schema(&declare(&text).system, dialect).err();
            assert_eq!(refusal.is_none(), fits, "{value} in {column}");
            assert!(refusal.is_none_or(|it| it.place == "Lease.until" && it.words.contains("`Take`")));
        }
    }
}

mod mapped {
    selvedge::lifecycle!(file = "tests/databases/mapped_timers.life");
}

async fn mapped_tables_have_timers<B: Backend>(pool: Pool<B>) {
    let database = open::<mapped::HoldsStore, B>(&pool, MAPPED).await;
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
async fn an_idle_poll_reads_no_row_and_locked_rows_block_no_other() {
    let Some(server) = Server::start() else { return };
    let pool = sqlx::PgPool::connect(&server.url()).await.unwrap();
    let (database, set_clock) = with_clock(&pool).await;
    sql(&pool, "INSERT INTO plan SELECT -n, 'Active', '9000-01-01Z', 1, NULL FROM generate_series(1, 3000) n; ANALYZE")
        .await;
    let explain = AssertSqlSafe(format!("EXPLAIN ANALYZE {}", poll(PlansStore::TIMERS[0].name)));
    let plan = sqlx::query_scalar::<_, String>(explain).fetch_all(&pool).await.unwrap().join("\n");
    assert!(plan.contains("Index Scan using selvedge_timers_") && !plan.contains("Removed"), "{plan}");

    for id in 1..=21 {
        let _ = database.run(subscribe(id, "2020-01-01T00:00:00Z", 0)).await.unwrap();
    }
    // Each event records the limit under which its command has waited for locks.
    sql(&pool, "ALTER TABLE selvedge_outbox ADD waited text DEFAULT current_setting('lock_timeout')").await;
    let mut holder = database.begin().await.unwrap();
    let _ = database.run_in(&mut holder, subscribe(1, START, 0)).await.unwrap();
    sqlx::query("SELECT FROM plan WHERE id BETWEEN 2 AND 20 FOR UPDATE").execute(&mut *holder).await.unwrap();
    let mut timers = database.timers();
    let round = until_idle(&mut timers).await;
    assert_eq!((round.fired, round.failures.len(), round.failures[0].key.as_str()), (1, 20, "1"));
    let _ = database.run(subscribe(22, START, 0)).await.unwrap();
    let round = until_idle(&mut timers).await;
    assert_eq!((round.fired, round.failures.len()), (1, 0));
    holds(&pool, "(SELECT count(*) FROM selvedge_outbox WHERE waited = '10ms') = 2").await;
    holder.commit().await.unwrap();
    set_clock("2028-01-01T00:00:10Z");
    assert_eq!(until_idle(&mut timers).await.fired, 20);
    holds(&pool, "(SELECT count(*) FROM selvedge_outbox WHERE waited = '500ms') = 20").await;
}

#[tokio::test]
async fn killed_workers_lose_and_double_no_timer() {
    let Some(mut server) = Server::start() else { return };
    let program = env!("CARGO_BIN_EXE_selvedge-sql-testing");
    println!("{}", timers::kills(&mut server, program.as_ref(), 3, 100).await);
}
