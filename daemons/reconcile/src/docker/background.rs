//! Long operations of the engine, which continue while the agent does other work.

use super::DockerError;
use futures_util::FutureExt;
use futures_util::future::{BoxFuture, Shared};
use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

type Outcome = Result<(), DockerError>;

/// The running operations, by their subject.
#[derive(Debug, Default)]
pub(super) struct Background {
    begun: Mutex<BTreeMap<String, Begun>>,
    /// The longest time to wait for an operation; `None` waits for its end.
    pub(super) patience: Option<Duration>,
}

#[derive(Clone, Debug)]
struct Begun {
    since: Instant,
    outcome: Shared<BoxFuture<'static, Outcome>>,
    /// True if it had already ended when the current round began.
    is_known: bool,
}

impl Background {
    /// Starts an operation, or continues to wait for it if it is already running.
    ///
    /// # Errors
    /// The error of the operation, or that it is still in progress.
    pub(super) async fn run(&self, what: &str, work: impl Future<Output = Outcome> + Send + 'static) -> Outcome {
        let begun = self.locked().entry(what.to_owned()).or_insert_with(|| Begun::new(work)).clone();
        let outcome = match self.patience {
            None => begun.outcome.await,
            Some(patience) => tokio::time::timeout(patience, begun.outcome).await.map_err(|_| {
                DockerError::in_progress(format!("{what}, for {} s so far", begun.since.elapsed().as_secs()))
            })?,
        };
        self.locked().remove(what);
        outcome
    }

    /// Returns true if an operation has begun and not ended.
    pub(super) fn is_running(&self, what: &str) -> bool {
        self.locked().get(what).is_some_and(|begun| begun.outcome.peek().is_none())
    }

    /// Returns true if an operation has ended since the last round began, without a caller that waited for its end.
    pub(super) fn has_news(&self) -> bool {
        self.locked().values().any(|begun| !begun.is_known && begun.outcome.peek().is_some())
    }

    /// Forgets the operations that have ended, because their container may change again. An error stays for one round,
    /// which reports it.
    pub(super) fn begin_round(&self) {
        self.locked().retain(|_, begun| match begun.outcome.peek() {
            None => true,
            Some(Ok(())) => false,
            Some(Err(_)) => !std::mem::replace(&mut begun.is_known, true),
        });
    }

    fn locked(&self) -> std::sync::MutexGuard<'_, BTreeMap<String, Begun>> {
        self.begun.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Begun {
    fn new(work: impl Future<Output = Outcome> + Send + 'static) -> Self {
        let outcome = work.boxed().shared();
        // The operation continues even if nobody waits for it.
        tokio::spawn(outcome.clone());
        Self { since: Instant::now(), outcome, is_known: false }
    }
}
