//! Takes a connection from a pool whose server may be slow to accept new ones, or at its limit.
//!
//! Once `sqlx` has decided to connect, it keeps trying and ignores the connections that become free. So a call that waits
//! makes further attempts, and takes the first result. The others go on without it: if they were dropped, a pool whose
//! server is slow to connect would never grow.

use crate::backend::Backend;
use crate::error::code;
use crate::pool::Borrowed;
use futures_util::stream::{FuturesUnordered, StreamExt};
use sqlx::pool::PoolConnection;
use sqlx::{ConnectOptions, Connection, Pool};
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::{Mutex, Semaphore};
use tokio::time::timeout;

/// The pause between two looks for an idle connection.
const LOOK: Duration = Duration::from_millis(25);
/// After this time a call also queues at a full pool, where a free connection goes to the queue and is never idle.
const QUEUE_AFTER: Duration = Duration::from_millis(250);
/// The time after which an attempt that was left behind asks for the reason.
const ASK_AFTER: Duration = Duration::from_millis(500);
const REPORT_EVERY: Duration = Duration::from_secs(10);
const SHRINK_EVERY: Duration = Duration::from_secs(1);
/// The number of idle connections that the pool keeps at a server that has been full.
const KEPT_IDLE: usize = 2;
const TOO_MANY_CONNECTIONS: &str = "53300";

#[derive(Debug)]
pub(crate) struct Acquirer<B: Backend> {
    pool: Pool<B>,
    /// The permits for calls whose attempts go on.
    left_behind: Arc<Semaphore>,
    /// The last report of the server's limit. Its lock lets one task at a time ask the server.
    reported: Mutex<Option<Instant>>,
    /// The last time that the pool has given up a connection; `None` until the server has been full.
    shrunk: Mutex<Option<Instant>>,
}

impl<B: Backend> Acquirer<B> {
    pub(crate) fn new(pool: Pool<B>) -> Self {
        let left_behind = Arc::new(Semaphore::new(pool.options().get_max_connections() as usize));
        Self { pool, left_behind, reported: Mutex::default(), shrunk: Mutex::default() }
    }

    /// Waits as long as the pool does, and at most for `wait`.
    pub(crate) async fn acquire(self: &Arc<Self>, wait: Option<Duration>) -> sqlx::Result<PoolConnection<B>> {
        self.shrink();

        let attempt = || Box::pin(self.pool.acquire());
        let started = Instant::now();
        let mut first = attempt();
        if let Ok(result) = timeout(LOOK, &mut first).await {
            return result;
        }

        let mut attempts = FuturesUnordered::from_iter([first]);
        let mut has_queued = false;
        let result = loop {
            let is_full = self.pool.size() >= self.pool.options().get_max_connections();
            let queues = is_full && !has_queued && started.elapsed() >= QUEUE_AFTER;
            if queues || self.pool.num_idle() > 0 {
                has_queued |= queues;
                attempts.push(attempt());
            }

            if let Ok(Some(result)) = timeout(LOOK, attempts.next()).await {
                break result;
            }
            if wait.is_some_and(|wait| started.elapsed() >= wait) {
                break Err(sqlx::Error::PoolTimedOut);
            }
        };

        if !attempts.is_empty() {
            self.clone().leave_behind(attempts.for_each(async |result| drop(result.map(Borrowed::watched))));
        }
        result
    }

    fn leave_behind(self: Arc<Self>, attempts: impl Future<Output = ()> + Send + 'static) {
        let Ok(permit) = self.left_behind.clone().try_acquire_owned() else { return };
        tokio::spawn(async move {
            let refusal = async {
                tokio::time::sleep(ASK_AFTER).await;
                if !self.is_server_full().await {
                    std::future::pending::<()>().await;
                }
            };
            tokio::select! {
                () = attempts => {}
                () = refusal => {}
                () = self.pool.close_event() => {}
            }
            drop(permit);
        });
    }

    /// Returns true if the server is at its limit, which `sqlx` does not pass on.
    async fn is_server_full(&self) -> bool {
        let mut reported = self.reported.lock().await;
        let error = match self.pool.connect_options().connect().await {
            Err(error) if code(&error).as_deref() == Some(TOO_MANY_CONNECTIONS) => error,
            Err(_) => return false,
            Ok(connection) => {
                let _ = connection.close().await;
                return false;
            }
        };

        if reported.is_none_or(|last| last.elapsed() >= REPORT_EVERY) {
            *reported = Some(Instant::now());
            tracing::warn!(error = ?error.to_string(), "the server allows fewer connections than the pool: make the pool smaller");
        }
        self.shrunk.lock().await.get_or_insert_with(Instant::now);
        true
    }

    /// Closes an idle connection now and then if the server has been full, so that an operator or a new process gets one.
    /// The pool's own timeout would close none, because the workers use them all in turn.
    fn shrink(&self) {
        if self.pool.num_idle() > KEPT_IDLE
            && let Ok(mut shrunk) = self.shrunk.try_lock()
            && shrunk.is_some_and(|last| last.elapsed() >= SHRINK_EVERY)
            && let Some(mut idle) = self.pool.try_acquire()
        {
            idle.close_on_drop();
            *shrunk = Some(Instant::now());
        }
    }
}
