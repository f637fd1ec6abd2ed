//! A database under the engine's random test. The programs of `selvedge-sql-testing compiled` include this file too.

use selvedge::query::{Page, PageRequest};
use selvedge::storage::Persistent;
use selvedge::wire::{self, Decode, WireError};
use selvedge::{Store, Timestamp};
use selvedge_engine::__private::random_testing::{DrivenStore, StoreContents, drive_store};
use selvedge_engine::random_testing::Drive;
use selvedge_sql::{Backend, Database};
use serde_json::Value;
use sqlx::pool::PoolOptions;
use sqlx::{Pool, Postgres, Sqlite};
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use tokio::runtime::{Builder, Runtime};

/// The number of times that a comparison begins with an empty database.
const LIVES: u64 = 2;

/// The number of commands in each of them.
const COMMANDS: usize = 101;

/// Returns the number of commands on each database. `schemas` are those of `SQLite` and of `PostgreSQL`.
pub(super) fn compare_on_both<S: Persistent<Reply: Decode>>(
    url: &str,
    seed: u64,
    text: &str,
    schemas: [&str; 2],
) -> usize {
    let tokens = selvedge_spec::source::tokens(text).expect("tokens");
    let (system, _) = selvedge_spec::declare(tokens).into_valid().expect("it is valid");
    let runtime = Builder::new_current_thread().enable_all().build().expect("a runtime");
    let _entered = runtime.enter();

    let mut commands = 0;
    for life in 0..LIVES {
        let bound = system.bounds.first().map(|bound| bound.name.text.clone());
        let how = Drive { commands: COMMANDS, life: 0, seed: seed * LIVES + life, bound };
        let mut sqlite = DrivenDatabase::<S, Sqlite>::new(&runtime, runtime.block_on(empty_sqlite()), schemas[0]);
        let mut postgres =
            DrivenDatabase::<S, Postgres>::new(&runtime, runtime.block_on(empty_postgres(url)), schemas[1]);

        for (name, database) in [("SQLite", &mut sqlite as &mut dyn DrivenStore), ("PostgreSQL", &mut postgres)] {
            if let Err(difference) = drive_store(&system, &how, database) {
                panic!("on {name}, seed {seed}:\n{text}\n{difference}");
            }
        }
        runtime.block_on(postgres.database.close());
        commands += COMMANDS;
    }
    commands
}

async fn empty_sqlite() -> Pool<Sqlite> {
    PoolOptions::new().max_connections(1).connect("sqlite::memory:").await.expect("a database")
}

/// Each process has a schema of its own, because several share the server.
async fn empty_postgres(url: &str) -> Pool<Postgres> {
    let name = format!("process_{}", std::process::id());
    let url = format!("{url}&options[search_path]={name}");
    let pool = PoolOptions::new().max_connections(1).test_before_acquire(false).connect(&url).await.expect("a server");

    let statements = format!("DROP SCHEMA IF EXISTS {name} CASCADE; CREATE SCHEMA {name}");
    selvedge_sql::migrate(&pool, &statements).await.expect("a schema");
    pool
}

struct DrivenDatabase<'a, S: Persistent<Reply: Decode>, B: Backend> {
    runtime: &'a Runtime,
    database: Database<S, B>,
    /// The instant of the last command, in milliseconds.
    clock: Arc<AtomicI64>,
}

impl<'a, S: Persistent<Reply: Decode>, B: Backend> DrivenDatabase<'a, S, B> {
    fn new(runtime: &'a Runtime, pool: Pool<B>, schema: &str) -> Self {
        let clock = Arc::new(AtomicI64::new(0));
        let shown = Arc::clone(&clock);
        let opened = runtime.block_on(Database::open_or_create(pool, schema));
        let database = opened.unwrap_or_else(|error| panic!("{error}\n{schema}"));
        let database = database.with_clock(move || Timestamp::from_millis(shown.load(Ordering::Relaxed)));
        Self { runtime, database, clock }
    }
}

impl<S: Persistent<Reply: Decode>, B: Backend> DrivenStore for DrivenDatabase<'_, S, B> {
    /// A run has only one life, so the database is still empty.
    fn clear(&mut self) {}

    fn load(&mut self, _: &str, _: &Value) -> Result<(), WireError> {
        Err(WireError::new("only commands write to the database"))
    }

    fn execute(&mut self, command: &str, now: Timestamp) -> Result<Result<Value, WireError>, WireError> {
        self.clock.store(now.millis(), Ordering::Relaxed);
        let command: S::Command = wire::from_str(command)?;
        Ok(match self.runtime.block_on(self.database.run(command)) {
            Ok(reply) => wire::to_value(&reply),
            Err(error) => Err(WireError::new(format!("the database fails: {error}"))),
        })
    }

    fn contents(&self) -> StoreContents {
        let mut snapshot = self.runtime.block_on(self.database.snapshot()).expect("the rows can be read");
        Store::set_clock(&mut snapshot, Timestamp::from_millis(self.clock.load(Ordering::Relaxed)));
        StoreContents::of(&snapshot)
    }

    fn page(&self, view: &str, parameters: &Value, limit: usize, cursor: Option<&str>) -> Result<Page<Value>, String> {
        let index = S::QUERIES.iter().position(|query| query.name == view).ok_or("the store has no pages of it")?;
        let request = PageRequest::new::<S>(index, parameters, limit, cursor).map_err(|error| error.to_string())?;
        self.runtime.block_on(self.database.read_page(&request)).map_err(|error| error.to_string())
    }
}
