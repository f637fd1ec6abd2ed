//! The connections of a [`Database`](crate::Database), and the limits on its waits. Without a timeout there are none.
//!
//! Each side can lose the other without notice, so each has limits of its own:
//!
//! | wait | ended by |
//! |---|---|
//! | of the program, for an answer | [`LimitedPool::in_time`] |
//! | of the pool, for a connection that a call has left | [`Borrowed`], which then closes it |
//! | of `PostgreSQL`, for a lock, a statement or the program | [`settings`] |
//!
//! A limit alone would still let the clients of one locked row take all connections, again and again. So only a few
//! calls at a time may wait long for a lock; see [`LockWaits`].
//!
//! The limits of the server are set in each transaction, because those of a session would pass through a pooler to
//! other programs.

use crate::acquire::Acquirer;
use crate::backend::Backend;
use crate::backend::driver::Dialect;
use crate::write_faults::WriteFaults;
use crate::{Error, pause};
use sqlx::Pool;
use sqlx::pool::PoolConnection;
use std::io;
use std::ops::{Deref, DerefMut};
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::runtime::Handle;
use tokio::sync::{Semaphore, SemaphorePermit};
use tokio::time::timeout;

/// The wait for a lock that every call may afford. Most commands ahead of it end within this time.
pub(crate) const BRIEF_WAIT: Duration = Duration::from_millis(50);
/// The wait for a lock that lets a command take its turn among those of a busy row.
pub(crate) const LONG_WAIT: Duration = Duration::from_secs(1);
/// One in so many connections may be in a long wait.
const CONNECTIONS_PER_LONG_WAIT: usize = 4;
/// The first pause of a call that may not wait long. Each further one is twice as long.
const FIRST_PAUSE: Duration = Duration::from_millis(250);
/// The time in which a connection must be ready for the next call. A long wait ends within it.
const RETURN_TIMEOUT: Duration = Duration::from_secs(2);

/// A pool, and the time that each call may take.
#[derive(Debug)]
pub(crate) struct LimitedPool<B: Backend> {
    pub(crate) writers: Pool<B>,
    /// The connections for calls that only read, if these are others.
    pub(crate) readers: Option<Pool<B>>,
    acquirer: Arc<Acquirer<B>>,
    /// The wait of a call for a connection to `PostgreSQL`, if that is shorter than the time to open one.
    pub(crate) connection_wait: Option<Duration>,
    pub(crate) timeout: Option<Duration>,
    /// The permits for [`LONG_WAIT`].
    long_waits: Arc<Semaphore>,
    pub(crate) faults: Arc<WriteFaults>,
}

impl<B: Backend> Clone for LimitedPool<B> {
    fn clone(&self) -> Self {
        Self {
            writers: self.writers.clone(),
            readers: self.readers.clone(),
            acquirer: self.acquirer.clone(),
            connection_wait: self.connection_wait,
            timeout: self.timeout,
            long_waits: self.long_waits.clone(),
            faults: self.faults.clone(),
        }
    }
}

impl<B: Backend> LimitedPool<B> {
    pub(crate) fn new(pool: Pool<B>) -> Self {
        let permits = (pool.options().get_max_connections() as usize / CONNECTIONS_PER_LONG_WAIT).max(1);
        let long_waits = Arc::new(Semaphore::new(permits));
        let acquirer = Arc::new(Acquirer::new(pool.clone()));
        Self {
            writers: pool,
            readers: None,
            acquirer,
            connection_wait: None,
            timeout: None,
            long_waits,
            faults: Arc::default(),
        }
    }

    pub(crate) async fn writer(&self) -> sqlx::Result<Borrowed<B>> {
        // `SQLite` refuses no connection and cannot fall silent, and a database in memory would end with its connection.
        if B::DIALECT == Dialect::Sqlite || Handle::try_current().is_err() {
            return Ok(Borrowed { connection: self.writers.acquire().await?, is_watched: false });
        }
        Ok(Borrowed {
            connection: self.acquirer.acquire(self.connection_wait).await?,
            is_watched: self.timeout.is_some(),
        })
    }

    pub(crate) async fn reader(&self) -> sqlx::Result<Borrowed<B>> {
        let Some(readers) = &self.readers else { return self.writer().await };
        Ok(Borrowed { connection: readers.acquire().await?, is_watched: false })
    }

    /// Drops a call at the timeout. `classify` makes the error then.
    pub(crate) fn in_time<T, Call: Future<Output = Result<T, Error>>>(
        &self,
        classify: fn(sqlx::Error) -> Error,
        call: Call,
    ) -> impl Future<Output = Result<T, Error>> + use<B, T, Call> {
        let limit = self.timeout;
        // Otherwise the future would have room for the call several times.
        let call = Box::pin(call);

        async move {
            let Some(limit) = limit else { return call.await };
            timeout(limit, call).await.unwrap_or_else(|_| {
                let words = format!("the database has not answered within {limit:?}");
                Err(classify(io::Error::new(io::ErrorKind::TimedOut, words).into()))
            })
        }
    }

    /// The time in which a call may wait for locks. The rest of the timeout lets the server's own answer arrive.
    pub(crate) fn patience(&self) -> Option<Duration> {
        self.timeout.map(|timeout| timeout / 5 * 4)
    }

    /// The [`settings`] for a transaction that may wait for a lock as long as the timeout allows.
    pub(crate) fn patient_settings(&self) -> String {
        settings(B::DIALECT, self.timeout, self.patience())
    }

    /// Starts the waits of one call.
    pub(crate) fn lock_waits(&self) -> LockWaits<'_> {
        LockWaits {
            permits: &self.long_waits,
            permit: None,
            started: Instant::now(),
            patience: self.patience(),
            pause: FIRST_PAUSE,
        }
    }

    /// Remembers a full disk. Closes a connection that may not write, and the idle ones with it: they lead to a standby,
    /// and after a failover only new connections reach the primary.
    pub(crate) fn react_to_failure<T>(&self, connection: &mut Borrowed<B>, result: &Result<T, Error>) {
        let Err(error) = result else { return };
        if error.may_be_full_disk() {
            self.faults.note_full_disk();
        }
        if !error.is_read_only() {
            return;
        }

        connection.is_watched = false;
        connection.connection.close_on_drop();
        for mut idle in std::iter::from_fn(|| self.writers.try_acquire()) {
            idle.close_on_drop();
        }
    }
}

/// The statements that limit the waits of the server until the end of a transaction, each with its semicolon.
///
/// Settings of the session would save these statements, but behind a pooler they would reach other programs.
pub(crate) fn settings(dialect: Dialect, timeout: Option<Duration>, lock_wait: Option<Duration>) -> String {
    if dialect == Dialect::Sqlite {
        return String::new();
    }

    let limits =
        [("lock_timeout", lock_wait), ("statement_timeout", timeout), ("idle_in_transaction_session_timeout", timeout)];
    let statements = limits.into_iter().filter_map(|(name, limit)| {
        // Zero would switch the limit off.
        let millis = pause::millis(limit?).clamp(1, i32::MAX.into());
        Some(format!("SET LOCAL {name} = {millis}; "))
    });
    statements.collect()
}

/// A connection of the pool.
///
/// `sqlx` takes a connection back by asking the server, and waits for the answer without a limit. So each connection
/// that falls silent while it is in use would be lost to the pool.
pub(crate) struct Borrowed<B: Backend> {
    connection: PoolConnection<B>,
    /// True if the connection is closed unless it returns in time.
    is_watched: bool,
}

impl<B: Backend> Borrowed<B> {
    pub(crate) fn watched(connection: PoolConnection<B>) -> Self {
        Self { connection, is_watched: true }
    }
}

impl<B: Backend> Deref for Borrowed<B> {
    type Target = B::Connection;

    fn deref(&self) -> &B::Connection {
        &self.connection
    }
}

impl<B: Backend> DerefMut for Borrowed<B> {
    fn deref_mut(&mut self) -> &mut B::Connection {
        &mut self.connection
    }
}

impl<B: Backend> Drop for Borrowed<B> {
    fn drop(&mut self) {
        if self.is_watched
            && let Ok(runtime) = Handle::try_current()
        {
            // This future owns the connection and its place in the pool. Dropping it closes the one and frees the other.
            let returned = self.connection.return_to_pool();
            runtime.spawn(async move { timeout(RETURN_TIMEOUT, returned).await });
        }
    }
}

/// The waits of one call for the locks of its commands.
///
/// The first attempt waits briefly. If that is in vain, the call returns its connection and queues for a permit to wait
/// long. The calls of a locked row can use up these permits, so it also tries briefly again, after growing pauses.
pub(crate) struct LockWaits<'p> {
    permits: &'p Semaphore,
    permit: Option<SemaphorePermit<'p>>,
    started: Instant,
    patience: Option<Duration>,
    pause: Duration,
}

impl LockWaits<'_> {
    /// The longest wait for a lock in the next attempt.
    pub(crate) fn limit(&self) -> Option<Duration> {
        let left = self.time_left()?;
        Some(if self.permit.is_some() { left.clamp(BRIEF_WAIT, LONG_WAIT) } else { BRIEF_WAIT })
    }

    /// Waits until the next attempt, after a lock was not free in time. Returns false if the call is to give up.
    pub(crate) async fn await_turn(&mut self) -> bool {
        self.permit = None;
        let Some(left) = self.time_left().filter(|left| !left.is_zero()) else { return false };

        self.permit = timeout(self.pause.min(left), self.permits.acquire()).await.ok().and_then(Result::ok);
        self.pause = self.pause.saturating_mul(2);
        true
    }

    fn time_left(&self) -> Option<Duration> {
        Some(self.patience?.saturating_sub(self.started.elapsed()))
    }
}
