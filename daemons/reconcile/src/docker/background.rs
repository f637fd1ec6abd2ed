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
            Some(patience) => match tokio::time::timeout(patience, begun.outcome).await {
                Ok(outcome) => outcome,
                Err(_) => return Err(DockerError::in_progress(what, begun.since.elapsed())),
            },
        };
        self.locked().remove(what);
        outcome
    }

    /// Returns true if an operation has ended without a caller that waited for its end.
    pub(super) fn has_ended(&self) -> bool {
        self.locked().values().any(|begun| begun.outcome.peek().is_some())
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
        Self { since: Instant::now(), outcome }
    }
}
