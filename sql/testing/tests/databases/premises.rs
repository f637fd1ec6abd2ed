//! The first step of a migration tests what the verdict assumes of the stored data, and changes nothing if that is false.

use crate::support::{declare, dialect, fails, holds, on_both, schema, sql};
use selvedge_checker::__private::migrate::{MigrateOptions, judge_migration};
use selvedge_engine::__private::unbounded::all_invariants;
use selvedge_engine::Options;
use selvedge_report::verdict::Exit;
use selvedge_spec::print::Printer;
use selvedge_sql::{Backend, migrate};
use selvedge_sql_schema::{Dialect, Migration, MigrationOptions};
use selvedge_tests::need;
use sqlx::sqlite::SqliteConnectOptions;
use sqlx::{AssertSqlSafe, PgPool, Pool, SqlitePool};
use std::time::Duration;

on_both!(new_isolation_needs_rows_of_one_tenant, a_changed_event_needs_its_messages_delivered);

mod with_z3 {
    use super::{
        a_mended_guard_needs_rows_that_keep_its_rule, a_mended_guard_needs_the_invariants_of_its_rule,
        a_proof_needs_its_inferred_invariants, a_proof_needs_its_invariants_about_time,
        a_search_needs_rows_that_old_commands_can_leave, on_both,
    };

    on_both!(
        a_mended_guard_needs_rows_that_keep_its_rule,
        a_mended_guard_needs_the_invariants_of_its_rule,
        a_proof_needs_its_inferred_invariants,
        a_proof_needs_its_invariants_about_time,
        a_search_needs_rows_that_old_commands_can_leave;
        need Z3
    );
}

pub(crate) fn options(migration: MigrationOptions, dialect: Dialect) -> MigrateOptions {
    MigrateOptions {
        migration,
        dialect,
        hold_back: false,
        backfill: false,
        recomputed: Vec::new(),
        unproved: false,
        skipped_rules: Vec::new(),
        skipped_events: Vec::new(),
        check: Options { threads: Some(1), ..Options::default() },
    }
}

/// The two versions of a text in which `‹old¬new›` marks their differences.
pub(crate) fn versions(both: &str) -> [String; 2] {
    [0, 1].map(|version| {
        let body: String = both.split(['‹', '›']).map(|part| part.split('¬').nth(version).unwrap_or(part)).collect();
        format!("context test.premises @ \"{}\" {{\n{body}}}", version + 1)
    })
}

pub(crate) fn proved_steps(both: &str, offline: bool, dialect: Dialect) -> Migration {
    let [old, new] = versions(both).map(|text| declare(&text));
    let options = options(MigrationOptions { offline, ..MigrationOptions::default() }, dialect);
    let judged = judge_migration(&old, &new, &options).unwrap();
    assert_eq!(judged.checklist.exit(), Exit::Holds, "{}\n{}", judged.headline(), judged.details());
    judged.steps
}

/// The step fails with these words after the first statements, and succeeds after the repair.
async fn needs_repair<B: Backend>(pool: &Pool<B>, both: &str, offline: bool, [rows, words, repair]: [&str; 3]) {
    let steps = proved_steps(both, offline, dialect::<B>());
    sql(pool, &(schema(&versions(both)[0], dialect::<B>()) + rows)).await;

    fails(migrate(pool, &steps.before).await, words);
    holds(pool, "(SELECT max(version) = '1' FROM selvedge_schema)").await;

    sql(pool, repair).await;
    sql(pool, &steps.before).await;
    holds(pool, "(SELECT max(version) = '2' FROM selvedge_schema)").await;
}

/// The new rule holds because old code stages no more than the limit. It does not need that `spare` stays 0.
const QUOTAS: &str = "
    entity Quota { key id: Int; most: Int; staged: Int; used: Int; spare: Int; states initial final Open; }
    command Stage(id: Int, amount: Int) on Quota[id] {
        opened when absent => create, set { most = input.amount, staged = input.amount, used = input.amount, spare = input.id - input.id };
        staged when input.amount <= self.most => set { staged = input.amount };
        refused otherwise => keep;
    }
    command Apply(id: Int) on Quota[id] { unknown when absent => keep; applied otherwise => set { used = self.staged }; }
    always no_spare: count(q in Quota: q.spare != 0) == 0;
    ‹¬always kept: count(q in Quota: q.used > q.most) == 0;›";

const OVERSTAGED: &str = "INSERT INTO quota VALUES (1, 'Open', 5, 5, 5, 0), (2, 'Open', 5, 6, 5, 7)";

async fn a_proof_needs_its_inferred_invariants<B: Backend>(pool: Pool<B>) {
    needs_repair(&pool, QUOTAS, false, [OVERSTAGED, "Quota 2 breaks the invariant", "UPDATE quota SET staged = 5"])
        .await;
}

async fn a_mended_guard_needs_rows_that_keep_its_rule<B: Backend>(pool: Pool<B>) {
    let hall = "
        entity Guest { key id: Int; states initial final Inside; }
        error Full {}
        command Enter(id: Int) on Guest[id] {
            entered when absent && count(guest in Guest) ‹<=¬<› 5000 => create;
            refused when present => keep;
            full otherwise => reject Full;
        }
        always fire_code: count(guest in Guest) <= 5000;";
    let guests = "WITH RECURSIVE ids (id) AS (SELECT 1 UNION ALL SELECT id + 1 FROM ids WHERE id < 5001)
        INSERT INTO guest SELECT id, 'Inside' FROM ids";
    needs_repair(&pool, hall, true, [guests, "breaks the rule `fire_code`", "DELETE FROM guest WHERE id = 1"]).await;
    holds(&pool, "(SELECT count(*) = 5000 FROM guest)").await;
}

/// The stored rows keep the rule, but the next `Apply` would break it.
async fn a_mended_guard_needs_the_invariants_of_its_rule<B: Backend>(pool: Pool<B>) {
    let mended = QUOTAS.replace("<= self.most", "<= self.most‹ + 1¬›").replace("‹¬always kept", "‹¬›always kept");
    let both = mended.trim_end_matches('›');
    needs_repair(&pool, both, true, [OVERSTAGED, "Quota 2 breaks the invariant", "UPDATE quota SET staged = 5"]).await;
}

async fn a_proof_needs_its_invariants_about_time<B: Backend>(pool: Pool<B>) {
    let loans = "
        entity Loan { key id: Int; lent: Timestamp; states initial Out, final Recalled; move recall: Out -> Recalled; }
        command Lend(id: Int) on Loan[id] { lent when absent => create, set { lent = now }; known otherwise => keep; }
        command Recall(id: Int) on Loan[id] due self.lent + 14d when in Out { recalled otherwise => move recall; }
        never early: some l in Loan: l in Recalled && now < l.lent + ‹14d¬7d›;";
    let row = |year| format!("INSERT INTO loan VALUES (1, 'Recalled', '{year}-01-01T00:00:00.000000000Z')");
    let repair = format!("DELETE FROM loan; {}", row(2001));
    needs_repair(&pool, loans, false, [&row(3001), "Loan 1 breaks the", &repair]).await;
}

/// Old code gives each holder a lease, but only new code asks for it.
async fn a_search_needs_rows_that_old_commands_can_leave<B: Backend>(pool: Pool<B>) {
    let leases = "
        entity Client { key id: Int; states initial Idle, Holding; move get: Idle -> Holding; move free: Holding -> Idle; }
        entity Lease { key id: Int; states initial final Running; }
        command Step(id: Int) on Client[id] {
            added when absent => create;
            gets when in Idle && Lease[input.id] is none => move get, also Lease[input.id] { create };
            frees when in Holding && Lease[input.id] is some => move free, also Lease[input.id] { delete };
            ‹forced when in Holding => move free;¬›
            waits otherwise => keep;
        }
        bound two { Client: 2; Lease: 2; }
        eventually freed within two under fair Step: all c in Client: c in Holding leads to c in Idle;";
    let holder = "INSERT INTO client VALUES (4, 'Holding')";
    needs_repair(&pool, leases, false, [holder, "Client 4 breaks", "INSERT INTO lease VALUES (4, 'Running')"]).await;
}

#[test]
fn invariants_are_found_for_states_that_no_short_run_reaches() {
    need!(Z3);
    let seniors = declare(
        "context test.seniors {
            entity Client { key id: Int; visits: Int; states initial New, final Senior; move promote: New -> Senior; }
            entity Lease { key id: Int; states initial final Running; }
            command Visit(id: Int) on Client[id] {
                added when absent => create, set { visits = 0 };
                counted when self.visits < 1000000 => set { visits = self.visits + 1 };
                promoted when in New && Lease[input.id] is none => move promote, also Lease[input.id] { create };
                known otherwise => keep;
            }
        }",
    );
    let found = all_invariants(&seniors, &Options::default(), &|_| true).unwrap();
    let found: Vec<_> = found.iter().map(|invariant| Printer::new(&seniors.system).expr(invariant)).collect();
    assert!(found.iter().any(|text| text.ends_with("{Senior} implies Lease[a.id] is some")), "{found:#?}");
}

async fn new_isolation_needs_rows_of_one_tenant<B: Backend>(pool: Pool<B>) {
    let notes = r#"
        newtype Org(String);
        ‹#[allow(no_isolation, reason = "not yet")] supplied org: Org;¬supplied org: Org isolates;›
        record Id { org: Org, number: Int }
        entity Note { key id: Id; links: List<Id>; states initial final Kept; }
        command Write(id: Id, links: List<Id>) on Note[id] { written when absent => create, set { links }; stays otherwise => keep; }"#;
    let row = |org| {
        let links = format!(r#"[{{"number":2,"org":"acme"}},{{"number":3,"org":"{org}"}}]"#);
        format!(r#"INSERT INTO note VALUES ('{{"number":1,"org":"acme"}}', 'Kept', '{links}')"#)
    };
    let repair = format!("DELETE FROM note; {}", row("acme"));
    needs_repair(&pool, notes, true, [&row("globex"), "the isolation of tenants in `Note.links`", &repair]).await;
}

const BELLS: &str = "
    entity Bell { key id: Int; states initial final Hung; }
    event Rung { id: Int‹¬, pitch: Int› }
    event RungTwice { id: Int }
    command Ring(id: Int) on Bell[id] { hung when absent => create, emit Rung‹¬ { pitch = 1 }›; again otherwise => keep, emit RungTwice; }";

async fn a_changed_event_needs_its_messages_delivered<B: Backend>(pool: Pool<B>) {
    let messages = r#"INSERT INTO selvedge_outbox (system, entity, key, event) VALUES
        ('test.premises', 'Bell', '1', '{"Rung":{"id":1}}'),
        ('test.premises', 'Bell', '1', '{"RungTwice":{"id":1}}'),
        ('another.system', 'Bell', '1', '{"Rung":{"id":1}}')"#;
    let delivery = "DELETE FROM selvedge_outbox WHERE seq = 1";
    needs_repair(&pool, BELLS, true, [messages, "the message 1 is a `Rung`", delivery]).await;
}

/// A step that waited for the lock first would fail with a timeout here.
#[tokio::test]
async fn the_rows_are_tested_while_commands_run() {
    need!(Z3);
    let Some(server) = selvedge_sql_testing::Server::start() else { return };
    let pool = PgPool::connect(&server.url()).await.unwrap();
    sql(&pool, &(schema(&versions(QUOTAS)[0], Dialect::Postgres) + OVERSTAGED)).await;
    let steps = proved_steps(QUOTAS, true, Dialect::Postgres);

    let lock = steps.before.lines().find(|line| line.contains("pg_advisory_xact_lock")).unwrap();
    let command = lock.replace("xact_lock", "xact_lock_shared") + "UPDATE quota SET used = 0";
    let mut running = pool.begin().await.unwrap();
    sqlx::raw_sql(AssertSqlSafe(command)).execute(&mut *running).await.unwrap();

    fails(migrate(&pool, &steps.before).await, "Quota 2 breaks the invariant");
    running.commit().await.unwrap();
}

/// The three steps of a migration that changes nothing but the version, in an order in which they can run.
fn plain_steps(dialect: Dialect) -> (String, [String; 4]) {
    let text = BELLS.replace(['‹', '¬', '›'], "");
    let Migration { before, after, undo, .. } = proved_steps(&text, false, dialect);
    (schema(&versions(&text)[0], dialect), [before.clone(), undo.unwrap(), before, after.unwrap()])
}

/// At a stricter level, a step would not see the writes of the commands for which it has waited.
#[tokio::test]
async fn each_step_sets_its_isolation_level() {
    let Some(server) = selvedge_sql_testing::Server::start() else { return };
    let pool = PgPool::connect(&server.url()).await.unwrap();
    let (schema, steps) = plain_steps(Dialect::Postgres);
    sql(&pool, &schema).await;

    for step in steps {
        let mut transaction = pool.begin_with("BEGIN ISOLATION LEVEL SERIALIZABLE").await.unwrap();
        sqlx::raw_sql(AssertSqlSafe(step)).execute(&mut *transaction).await.unwrap();
        let level: String =
            sqlx::query_scalar("SHOW transaction_isolation").fetch_one(&mut *transaction).await.unwrap();
        assert_eq!(level, "read committed");
        transaction.commit().await.unwrap();
    }
}

/// `SQLite` does not wait for the write lock in a transaction that has read. The schema here has no version at all, so a
/// step that read first would complain of that.
#[tokio::test]
async fn each_step_takes_the_write_lock_of_sqlite_before_it_reads() {
    let folder = tempfile::tempdir().unwrap();
    let file = SqliteConnectOptions::new().filename(folder.path().join("bells.db")).create_if_missing(true);
    let pool = SqlitePool::connect_with(file.busy_timeout(Duration::ZERO)).await.unwrap();
    let (schema, steps) = plain_steps(Dialect::Sqlite);
    sql(&pool, &(schema + "DELETE FROM selvedge_schema")).await;

    let _writer = pool.begin_with("BEGIN IMMEDIATE").await.unwrap();
    for step in steps {
        let mut connection = pool.acquire().await.unwrap().detach();
        let error = sqlx::raw_sql(AssertSqlSafe(step)).execute(&mut connection).await.unwrap_err();
        assert!(error.to_string().contains("database is locked"), "{error}");
    }
}
