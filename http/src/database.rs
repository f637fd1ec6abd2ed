//! A database whose kind is chosen when the program starts.

use crate::start_error::{StartError, variable};
use selvedge::storage::Persistent;
use selvedge::wire::Decode;
use selvedge_sql::{Database, Error};
use sqlx::Connection;
use std::time::Duration;

/// The longest wait for a connection. `sqlx` tries a server that is down for all this time, by default 30 seconds.
const ACQUIRE_TIMEOUT: Duration = Duration::from_secs(2);

/// The outputs of `selvedge export sql`. That of a database which you do not use can be empty.
#[derive(Clone, Copy, Debug)]
pub struct Schemas<'a> {
    /// The output for `--dialect postgres`.
    pub postgres: &'a str,
    /// The output for `--dialect sqlite`.
    pub sqlite: &'a str,
}

/// A [`Database`] of either kind. Clones share the pool. Match on it for the methods that it lacks.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum AnyDatabase<S> {
    /// The rows are in `PostgreSQL`.
    #[cfg(feature = "postgres")]
    Postgres(Database<S, sqlx::Postgres>),
    /// The rows are in `SQLite`.
    #[cfg(feature = "sqlite")]
    Sqlite(Database<S, sqlx::Sqlite>),
}

/// Evaluates an expression with the [`Database`] inside an [`AnyDatabase`].
macro_rules! with_database {
    ($any:expr, $database:ident => $body:expr) => {
        match $any {
            #[cfg(feature = "postgres")]
            $crate::AnyDatabase::Postgres($database) => $body,
            #[cfg(feature = "sqlite")]
            $crate::AnyDatabase::Sqlite($database) => $body,
        }
    };
}
pub(crate) use with_database;

#[cfg(feature = "postgres")]
impl<S> From<Database<S, sqlx::Postgres>> for AnyDatabase<S> {
    fn from(database: Database<S, sqlx::Postgres>) -> Self {
        Self::Postgres(database)
    }
}

#[cfg(feature = "sqlite")]
impl<S> From<Database<S, sqlx::Sqlite>> for AnyDatabase<S> {
    fn from(database: Database<S, sqlx::Sqlite>) -> Self {
        Self::Sqlite(database)
    }
}

impl<S: Persistent<Reply: Decode>> AnyDatabase<S> {
    /// [Connects](Self::connect) to the URL in the environment variable `DATABASE_URL`, or else to `default_url`.
    ///
    /// # Errors
    /// As [`connect`](Self::connect).
    pub async fn from_env(default_url: &str, schemas: Schemas<'_>) -> Result<Self, StartError> {
        Self::connect(&variable("DATABASE_URL", default_url)?, schemas).await
    }

    /// Opens the database at a URL that starts with `postgres:`, `postgresql:` or `sqlite:`, and creates a missing
    /// schema or file. A call then waits at most two seconds for a connection.
    ///
    /// # Errors
    /// If the URL is wrong, the database does not answer, or its schema does not fit the declaration.
    pub async fn connect(url: &str, schemas: Schemas<'_>) -> Result<Self, StartError> {
        let opened = match url.split(':').next() {
            #[cfg(feature = "postgres")]
            Some("postgres" | "postgresql") => {
                let pool = postgres_pool(url).await.map_err(unreachable)?;
                Database::open_or_create(pool, schemas.postgres).await.map(Self::Postgres)
            }
            #[cfg(feature = "sqlite")]
            Some("sqlite") => {
                let pool = sqlite_pool(url).await.map_err(unreachable)?;
                Database::open_or_create(pool, schemas.sqlite).await.map(Self::Sqlite)
            }
            _ => {
                let remedy = "its URL must start with `postgres:` or `sqlite:`, and `selvedge-http` needs that feature";
                return Err(StartError::new("connect to the database", remedy));
            }
        };
        opened.map_err(|error| StartError::new("open the database", error))
    }

    /// Executes a command, as [`Database::run`] does. Nobody checks its actor.
    ///
    /// # Errors
    /// See [`Error`]. A rejection is a reply.
    pub async fn run(&self, command: impl Into<S::Command>) -> Result<S::Reply, Error> {
        let command: S::Command = command.into();
        with_database!(self, database => database.run(command).await)
    }

    /// Succeeds if a connection of the pool answers.
    pub(crate) async fn ping(&self) -> sqlx::Result<()> {
        with_database!(self, database => database.pool().acquire().await?.ping().await)
    }

    /// Waits for the connections that are in use, and closes all.
    pub(crate) async fn close(&self) {
        with_database!(self, database => database.pool().close().await);
    }
}

#[cfg(feature = "postgres")]
async fn postgres_pool(url: &str) -> sqlx::Result<sqlx::PgPool> {
    sqlx::postgres::PgPoolOptions::new().max_connections(16).acquire_timeout(ACQUIRE_TIMEOUT).connect(url).await
}

#[cfg(feature = "sqlite")]
async fn sqlite_pool(url: &str) -> sqlx::Result<sqlx::SqlitePool> {
    use sqlx::sqlite::{SqliteConnectOptions, SqliteJournalMode, SqlitePoolOptions};
    let file = url.parse::<SqliteConnectOptions>()?.create_if_missing(true).journal_mode(SqliteJournalMode::Wal);
    // SQLite has one writer, and the queue of the pool is fairer than SQLite's own waiting. A database in memory ends
    // with its connection, so that one stays.
    let pool = SqlitePoolOptions::new().max_connections(1).idle_timeout(None).max_lifetime(None);
    pool.acquire_timeout(ACQUIRE_TIMEOUT).connect_with(file).await
}

fn unreachable(error: sqlx::Error) -> StartError {
    match error {
        sqlx::Error::PoolTimedOut => StartError::new("connect to the database", "no server answers at its URL"),
        error => StartError::new("connect to the database", error),
    }
}
