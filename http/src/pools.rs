//! Makes the pools of [`AnyDatabase::connect`](crate::AnyDatabase::connect).

use crate::start_error::{StartError, variable};
use std::time::Duration;

/// The size and the waits of a pool.
#[derive(Clone, Copy)]
#[cfg_attr(not(feature = "postgres"), allow(dead_code, reason = "`SQLite` needs only the wait"))]
pub(crate) struct Settings {
    connections: u32,
    /// The longest wait of a call for a connection.
    pub(crate) wait: Duration,
    /// The time to open a connection. `sqlx` tries a server that is down or full for all of it.
    connect: Duration,
}

impl Settings {
    pub(crate) fn from_env() -> Result<Self, StartError> {
        let wait = Duration::from_millis(number("SELVEDGE_POOL_WAIT_MS", "2000")?.into());
        let connect = Duration::from_millis(number("SELVEDGE_CONNECT_WAIT_MS", "10000")?.into());
        Ok(Self { connections: number("SELVEDGE_POOL_SIZE", "16")?, wait, connect: connect.max(wait) })
    }
}

fn number(name: &str, default: &str) -> Result<u32, StartError> {
    let number = variable(name, default)?.trim().parse().ok().filter(|number| (1..=600_000).contains(number));
    number.ok_or_else(|| {
        StartError::new(format!("use `{name}`"), format!("write a number from 1 to 600000, such as {default}"))
    })
}

#[cfg(feature = "postgres")]
pub(crate) async fn postgres(url: &str, settings: Settings) -> sqlx::Result<sqlx::PgPool> {
    use sqlx::Connection;

    /// A connection that has answered so recently needs no test.
    const JUST_USED: Duration = Duration::from_millis(100);
    /// The time for that test. The test of `sqlx` has no limit, and would leave none to replace a silent connection.
    const PING_TIMEOUT: Duration = Duration::from_secs(1);

    let server = crate::postgres_url::connect_options(url)?;
    tracing::info!(
        host = ?server.get_socket().map_or(server.get_host().into(), |folder| folder.to_string_lossy()),
        port = server.get_port(),
        name = ?server.get_database().unwrap_or(server.get_username()),
        "the database is PostgreSQL"
    );

    let options =
        sqlx::postgres::PgPoolOptions::new().max_connections(settings.connections).acquire_timeout(settings.connect);
    let options = options.test_before_acquire(false).before_acquire(|connection, about| {
        Box::pin(async move {
            if about.idle_for < JUST_USED {
                return Ok(true);
            }
            Ok(matches!(tokio::time::timeout(PING_TIMEOUT, connection.ping()).await, Ok(Ok(()))))
        })
    });
    options.connect_with(server).await
}

/// Returns the pool for writing, and for a file one for reading.
#[cfg(feature = "sqlite")]
pub(crate) async fn sqlite(
    file: sqlx::sqlite::SqliteConnectOptions,
    settings: Settings,
) -> sqlx::Result<(sqlx::SqlitePool, Option<sqlx::SqlitePool>)> {
    use sqlx::sqlite::{SqliteJournalMode, SqlitePoolOptions};

    let file = file.journal_mode(SqliteJournalMode::Wal);
    let options = SqlitePoolOptions::new().acquire_timeout(settings.wait);
    // SQLite has one writer, and the queue of the pool is fairer than SQLite's own waiting. A database in memory ends
    // with its connection, so that one stays.
    let writer = options.clone().max_connections(1).idle_timeout(None).max_lifetime(None);
    let writer = writer.connect_with(file.clone()).await?;

    // Only with a write-ahead log do readers and the writer not wait for each other. A database in memory has none.
    let mode: String = sqlx::query_scalar("PRAGMA journal_mode").fetch_one(&writer).await?;
    if mode != "wal" {
        return Ok((writer, None));
    }
    Ok((writer, Some(options.max_connections(4).connect_lazy_with(file))))
}
