//! Empty databases of both kinds, and schemas from declarations.

use selvedge::storage::Persistent;
use selvedge::wire::Decode;
use selvedge_engine::__private::check::without_derived_bounds;
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_engine::{CheckPlan, GeneratedSystem, Options, Report};
use selvedge_sql::{Backend, Database, Error, Message};
use selvedge_sql_schema::Dialect;
use sqlx::sqlite::SqlitePoolOptions;
use sqlx::{Pool, SqlitePool};

pub(crate) const STOCK: &str = include_str!("../../src/stock.life");

pub(crate) fn declare(text: &str) -> Declaration {
    let path = if text.contains("lifecycle!") { "test.rs" } else { "test.life" };
    Declaration::parse(path, text, false).unwrap_or_else(|error| panic!("{}", error.message))
}

/// Checks the interpreter within the first bound, or by proofs and runs if the options ask for no bound.
pub(crate) fn check_narrowly(declaration: &Declaration, options: &Options) -> Result<Report, CommandError> {
    let bound = declaration.system.bounds.first().map(|bound| bound.name.text.clone());
    without_derived_bounds(CheckPlan::new()).check_interpreted(declaration, &Options { bound, ..options.clone() })
}

/// Checks a store within the first bound of its declaration.
pub(crate) fn check_store<S: selvedge::Store + 'static>(text: &'static str, options: Options) -> Report {
    let declaration = declare(text);
    let options = Options { bound: Some(declaration.system.bounds[0].name.text.clone()), ..options };
    GeneratedSystem::new::<S>("test", "test", text, "Store").check(&declaration, &options, CheckPlan::new()).unwrap()
}

pub(crate) fn schema(text: &str, dialect: Dialect) -> String {
    selvedge_sql_schema::schema(&declare(text).system, dialect).unwrap()
}

pub(crate) fn dialect<B: Backend>() -> Dialect {
    if B::NAME == "SQLite" { Dialect::Sqlite } else { Dialect::Postgres }
}

pub(crate) async fn open<S: Persistent<Reply: Decode>, B: Backend>(pool: &Pool<B>, text: &str) -> Database<S, B> {
    Database::open_or_create(pool.clone(), &schema(text, dialect::<B>())).await.unwrap()
}

pub(crate) async fn in_memory() -> SqlitePool {
    SqlitePoolOptions::new().max_connections(1).connect("sqlite::memory:").await.unwrap()
}

/// Runs hand-written statements.
pub(crate) async fn sql<B: Backend>(pool: &Pool<B>, text: &str) {
    selvedge_sql::migrate(pool, text).await.unwrap_or_else(|error| panic!("{error}\n{text}"));
}

/// Fails unless a condition in SQL is true.
pub(crate) async fn holds<B: Backend>(pool: &Pool<B>, condition: &str) {
    let table = "CREATE TABLE asserted (is_true boolean NOT NULL CHECK (is_true))";
    sql(pool, &format!("{table}; INSERT INTO asserted VALUES ({condition}); DROP TABLE asserted")).await;
}

pub(crate) async fn outbox<S: Persistent<Reply: Decode>, B: Backend>(database: &Database<S, B>) -> Vec<Message> {
    let mut messages = Vec::new();
    let keep = |message| {
        messages.push(message);
        async { Ok::<_, String>(()) }
    };
    database.deliver(1000, keep).await.unwrap();
    messages
}

#[track_caller]
pub(crate) fn fails<T>(result: Result<T, Error>, words: &str) {
    let Err(error) = result else { panic!("no error with {words:?}") };
    assert!(error.to_string().contains(words), "{words:?} is not in: {error}");
}

/// Defines a test for each database, which passes an empty one to each of the functions. After `; need`
/// stands an optional program that the functions use.
macro_rules! on_both {
    ($($function:ident),+ $(; need $program:ident)?) => {
        #[tokio::test]
        async fn on_sqlite() {
            $(selvedge_tests::need!($program);)?
            $(Box::pin($function($crate::support::in_memory().await)).await;)+
        }

        #[tokio::test]
        async fn on_postgres() {
            $(selvedge_tests::need!($program);)?
            let Some(server) = selvedge_sql_testing::Server::start() else { return };
            $(
                let pool = sqlx::PgPool::connect(&server.url()).await.unwrap();
                $crate::support::sql(&pool, "DROP SCHEMA public CASCADE; CREATE SCHEMA public").await;
                Box::pin($function(pool)).await;
            )+
        }
    };
}
pub(crate) use on_both;
