//! Views that take a state, and views that follow a reference.

use crate::support::{declare, in_memory, on_both, open, schema, sql};
use selvedge::{Store, serve};
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::Options;
use selvedge_report::verdict::Verdict;
use selvedge_sql::Backend;
use selvedge_sql::check::{InSqlite, Schema};
use selvedge_sql_schema::Dialect;
use selvedge_tests::systems::forum::{Caller, ForumStore, SOURCE, Tenant, User};
use serde_json::json;
use sqlx::{AssertSqlSafe, Pool, Row};

on_both!(pages_are_those_of_the_store_in_memory);

async fn pages_are_those_of_the_store_in_memory<B: Backend>(pool: Pool<B>) {
    let database = open::<ForumStore, B>(&pool, SOURCE).await;
    let mut store = ForumStore::new();
    let callers = [("a", "ann"), ("a", "bob"), ("b", "ann")]
        .map(|(tenant, user)| Caller { tenant: Tenant::new(tenant).unwrap(), user: User::new(user).unwrap() });

    let mut random = fastrand::Rng::with_seed(1);
    for caller in callers.iter().cycle().take(60) {
        let post = json!({"number": random.u8(..12)});
        let title = random.choice(["é", "ab", "Ab"]);
        let (name, input) = if random.bool() {
            ("Like", json!({"post": post}))
        } else {
            ("Write", json!({"id": post, "title": title}))
        };

        let mut commands = vec![serve::command::<ForumStore>(caller, name, input).unwrap()];
        while let Some(command) = commands.pop() {
            let reply = database.run(command.clone()).await.unwrap();
            assert_eq!(reply, store.execute(command));
            commands.extend(ForumStore::commands_after(&reply));
        }
    }

    let questions = [
        ("Posts", json!({})),
        ("Posts", json!({"state": "on-hold"})),
        ("Received", json!({})),
        ("Received", json!({"except": "ab"})),
    ];
    let mut counts = [0; 4];
    for ((view, parameters), count) in questions.iter().zip(&mut counts) {
        for caller in &callers {
            let mut cursor = None;
            loop {
                let request =
                    serve::page::<ForumStore>(caller, view, parameters.clone(), 2, cursor.as_deref()).unwrap();
                let page = database.read_page(&request).await.unwrap();
                assert_eq!(page, store.read_page(&request), "{view} {parameters}");

                *count += page.rows.len();
                let Some(next) = page.next else { break };
                cursor = Some(next);
            }
        }
    }
    assert!(counts.chunks(2).all(|pair| pair[0] > pair[1] && pair[1] > 0), "{counts:?}");
}

#[tokio::test]
async fn an_index_finds_the_other_row() {
    let pool = in_memory().await;
    sql(&pool, &schema(SOURCE, Dialect::Sqlite)).await;

    let query = format!("EXPLAIN QUERY PLAN SELECT * FROM {} WHERE selvedge_0 = 'a'", ForumStore::QUERIES[1].sql_view);
    let rows = sqlx::query(AssertSqlSafe(query)).fetch_all(&pool).await.unwrap();
    let plan: String = rows.iter().map(|row| row.get::<String, _>("detail") + "\n").collect();
    assert!(plan.contains("SEARCH r") && !plan.contains("SCAN"), "{plan}");
}

/// One row does not decide whether the view has it, so a route for its key could show too much.
#[test]
fn a_view_that_follows_a_reference_has_no_single_rows() {
    let system = declare(SOURCE).system;
    let paths = selvedge_spec::interface::operations(system.as_declared()).into_iter().map(|it| it.path());
    assert_eq!(paths.filter(|path| path.starts_with("/rows")).collect::<Vec<_>>(), ["/rows/Posts"]);
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Forum<const IS_FAULTY: bool>;

impl<const IS_FAULTY: bool> Schema for Forum<IS_FAULTY> {
    type Store = ForumStore;

    fn sqlite() -> String {
        let script = schema(SOURCE, Dialect::Sqlite);
        if IS_FAULTY { script.replace(") AS selvedge_test_0", " OR 1) AS selvedge_test_0") } else { script }
    }
}

#[test]
fn the_checker_compares_these_pages_with_the_interpreter() {
    fn verdict<S: Store + 'static>() -> Verdict {
        // Only this engine reads the pages in every world.
        let options = Options { engine: EngineChoice::Walk, threads: Some(1), ..Options::default() };
        crate::support::check_store::<S>(SOURCE, options).verdict
    }

    assert_eq!(verdict::<ForumStore>(), Verdict::Holds);
    assert_eq!(verdict::<InSqlite<Forum<false>>>(), Verdict::Holds);
    assert_eq!(verdict::<InSqlite<Forum<true>>>(), Verdict::Violated);
}
