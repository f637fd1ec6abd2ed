//! The first step tests a sum with little more work than a grouped query by hand.

use crate::premises::{proved_steps, versions};
use crate::support::{fails, in_memory, schema, sql};
use selvedge_sql::migrate;
use selvedge_sql_schema::Dialect;
use selvedge_tests::need;
use sqlx::{AssertSqlSafe, PgPool};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// No command reads the claims of a team, so they have no index. Two invariants of the proof have their sum, and a third
/// reads each claim.
const BUDGETS: &str = "
    newtype Cents(Int in 0..=1000000);
    entity Team { key id: Int; budget: Cents; spent: Cents; states initial final Open; }
    entity Claim { key id: Int; team: ref Team; amount: Cents; states initial final Paid; }
    command Found(id: Int, budget: Cents) on Team[id] { founded when absent => create, set { budget, spent = 0 }; known otherwise => keep; }
    command Pay(id: Int, team: ref Team, amount: Cents) on Claim[id] {
        paid when absent && Team[input.team] is some && Team[input.team].spent + input.amount <= Team[input.team].budget
            => create, set { team, amount }, also Team[input.team] { set { spent = Team[input.team].spent + input.amount } };
        refused otherwise => keep;
    }
    ‹¬always kept: all t in Team: sum(c.amount for c in Claim: c.team == t.id) <= t.budget;›";

/// 200 teams with 100,000 claims.
const ROWS: &str = "
    WITH RECURSIVE ids (id) AS (SELECT 1 UNION ALL SELECT id + 1 FROM ids WHERE id < 200)
        INSERT INTO team SELECT id, 'Open', 5000, 1000 FROM ids;
    WITH RECURSIVE ids (id) AS (SELECT 1 UNION ALL SELECT id + 1 FROM ids WHERE id < 100000)
        INSERT INTO claim SELECT id, 'Paid', 1 + id % 200, 2 FROM ids;";

const BY_HAND: &str = "SELECT id FROM team
    LEFT JOIN (SELECT team, sum(amount) AS total FROM claim GROUP BY team) AS totals ON totals.team = id
    WHERE coalesce(total, 0) != spent";

/// The blocks of tables and indexes that some statements read. They change nothing.
async fn blocks(pool: &PgPool, statements: &str) -> i64 {
    let counter = "SELECT CAST(sum(pg_stat_get_xact_blocks_fetched(oid)) AS bigint) FROM pg_class
        WHERE relnamespace = 'public'::regnamespace";
    let mut transaction = pool.begin().await.unwrap();
    // The counter lacks the reads of parallel workers.
    sqlx::raw_sql("SET LOCAL max_parallel_workers_per_gather = 0").execute(&mut *transaction).await.unwrap();

    let start: i64 = sqlx::query_scalar(counter).fetch_one(&mut *transaction).await.unwrap();
    sqlx::raw_sql(AssertSqlSafe(statements)).execute(&mut *transaction).await.unwrap();
    let end: i64 = sqlx::query_scalar(counter).fetch_one(&mut *transaction).await.unwrap();
    transaction.rollback().await.unwrap();
    end - start
}

#[tokio::test]
async fn postgres_reads_at_most_three_times_the_blocks() {
    need!(Z3);
    let Some(server) = selvedge_sql_testing::Server::start() else { return };
    let pool = PgPool::connect(&server.url()).await.unwrap();
    let steps = proved_steps(BUDGETS, false, Dialect::Postgres);
    assert!(steps.tested.iter().any(|words| words.contains("sum(")), "{:?}", steps.tested);
    sql(&pool, &(schema(&versions(BUDGETS)[0], Dialect::Postgres) + ROWS + "ANALYZE")).await;

    let by_hand = blocks(&pool, BY_HAND).await;
    let by_step = blocks(&pool, &steps.before).await;
    println!("blocks: {by_hand} by hand, {by_step} by the step");
    assert!(by_hand > 500 && by_step <= 3 * by_hand, "{by_step} blocks, and {by_hand} by hand");

    sql(&pool, "UPDATE claim SET amount = 3 WHERE id = 6").await;
    fails(migrate(&pool, &steps.before).await, "Team 7 breaks the invariant");
}

#[tokio::test]
async fn sqlite_executes_at_most_three_times_the_instructions() {
    need!(Z3);
    let pool = in_memory().await;
    let steps = proved_steps(BUDGETS, false, Dialect::Sqlite);
    sql(&pool, &(schema(&versions(BUDGETS)[0], Dialect::Sqlite) + ROWS)).await;

    let thousands = Arc::new(AtomicU64::new(0));
    let counter = Arc::clone(&thousands);
    let count = move || {
        counter.fetch_add(1, Ordering::Relaxed);
        true
    };
    pool.acquire().await.unwrap().lock_handle().await.unwrap().set_progress_handler(1000, count);
    let work = async |statements: &str| {
        sql(&pool, statements).await;
        thousands.swap(0, Ordering::Relaxed)
    };

    let by_hand = work(BY_HAND).await;
    let by_step = work(&steps.before).await;
    println!("thousands of instructions: {by_hand} by hand, {by_step} by the step");
    assert!(by_hand > 100 && by_step <= 3 * by_hand, "{by_step} thousand instructions, and {by_hand} by hand");
}
