//! The loops that send due commands and the messages of the outbox.

use crate::AnyDatabase;
use crate::log_limit::LogLimit;
use futures_util::FutureExt;
use futures_util::future::{BoxFuture, join_all};
use selvedge::storage::Persistent;
use selvedge::wire::Decode;
use selvedge_sql::{Backend, Error, Message, Outbox, OutboxFailure, Timers};
use std::panic::AssertUnwindSafe;
use std::pin::{Pin, pin};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};
use tracing::{error, warn};

/// The pause after a round that has failed as a whole.
const PAUSE_AFTER_ERROR: Duration = Duration::from_secs(1);
/// The time after which the round of a worker for the outbox counts as slow.
const SLOW_ROUND: Duration = Duration::from_secs(1);
/// The number of those workers in a service. All but one are spares.
const OUTBOX_WORKERS: usize = 8;
/// The time between two searches for old copies, unless they expire sooner.
const LONGEST_EXPIRY_PAUSE: Duration = Duration::from_hours(1);
/// The same after a search that has failed.
const FAILED_EXPIRY_PAUSE: Duration = Duration::from_secs(20);

/// The cause of a message whose function has panicked.
pub(crate) const PANICKED: &str = "the function has panicked";

pub(crate) type SendError = Box<dyn std::error::Error + Send + Sync>;

/// Sends due commands until `stop` completes, and logs the failures. A round that has begun is finished.
pub async fn run_timers<S: Persistent<Reply: Decode>, B: Backend>(
    mut timers: Timers<S, B>,
    stop: impl Future<Output = ()>,
) {
    let mut stop = pin!(stop);
    let mut log_limit = LogLimit::new("timers");
    loop {
        let pause = timers.run_due().await.map(|round| {
            crate::metrics::count_timers(&round);
            for failure in log_limit.admit(&round.failures) {
                warn!(command = failure.command, key = ?failure.key, error = ?failure.error.to_string(), "a timer has failed");
            }
            round.pause
        });
        if is_stopped("timers", pause, stop.as_mut()).await {
            return;
        }
    }
}

/// Passes the messages of the outbox to `send` until `stop` completes, and logs the failures. A round that has begun is
/// finished, so no message waits for the end of a lease. A panic of `send` counts as a failure of its message.
///
/// It first logs a warning for each `delay` of the declaration that its pauses can exceed.
pub async fn run_outbox<S, B, Event, Sent, E>(
    outbox: Outbox<S, B>,
    send: impl Fn(Message, Event) -> Sent,
    stop: impl Future<Output = ()>,
) where
    S: Persistent<Reply: Decode>,
    B: Backend,
    Event: Decode,
    Sent: Future<Output = Result<(), E>>,
    E: Into<Box<dyn std::error::Error + Send + Sync>>,
{
    warn_of_delays(&outbox);
    run_rounds(outbox, &send, &[], &RoundStart::default(), stop).await;
}

/// Like [`run_outbox`], with several workers. A round ends with its slowest message, so each further worker steps in
/// while all before it are in slow rounds.
pub(crate) async fn run_outbox_with_spares<S: Persistent<Reply: Decode>, B: Backend, Event: Decode>(
    new_worker: impl Fn() -> Outbox<S, B>,
    send: impl Fn(Message, Event) -> BoxFuture<'static, Result<(), SendError>>,
    stop: impl Future<Output = ()> + Clone,
) {
    warn_of_delays(&new_worker());

    let starts: [RoundStart; OUTBOX_WORKERS] = Default::default();
    let mut workers = Vec::new();
    for (index, own) in starts.iter().enumerate() {
        let worker = if index == 0 { new_worker() } else { new_worker().into_spare() };
        workers.push(run_rounds(worker, &send, &starts[..index], own, stop.clone()));
    }
    join_all(workers).await;
}

fn warn_of_delays<S: Persistent<Reply: Decode>, B: Backend>(outbox: &Outbox<S, B>) {
    for problem in outbox.exceeded_delays() {
        warn!("{problem}");
    }
}

/// The instant at which a worker has begun its round, while it is in one.
#[derive(Default)]
struct RoundStart(Mutex<Option<Instant>>);

impl RoundStart {
    fn set(&self, start: Option<Instant>) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = start;
    }

    fn is_slow(&self) -> bool {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).is_some_and(|start| start.elapsed() >= SLOW_ROUND)
    }
}

/// Runs the rounds of one worker, while those of the `earlier` workers are all slow.
async fn run_rounds<S, B, Event, Sent, E>(
    mut outbox: Outbox<S, B>,
    send: &impl Fn(Message, Event) -> Sent,
    earlier: &[RoundStart],
    own: &RoundStart,
    stop: impl Future<Output = ()>,
) where
    S: Persistent<Reply: Decode>,
    B: Backend,
    Event: Decode,
    Sent: Future<Output = Result<(), E>>,
    E: Into<Box<dyn std::error::Error + Send + Sync>>,
{
    // Otherwise one message would end the program several times before it is set aside.
    let send = |message, event| {
        let sent = AssertUnwindSafe(async move { send(message, event).await.map_err(Into::into) });
        sent.catch_unwind().map(|result| result.unwrap_or_else(|_| Err(SendError::from(PANICKED))))
    };

    let mut stop = pin!(stop);
    let mut log_limit = LogLimit::new("outbox");
    // After a round that has failed, only this worker can store its results.
    let mut has_failed = false;
    loop {
        let mut pause = Ok(SLOW_ROUND / 4);
        if has_failed || earlier.iter().all(RoundStart::is_slow) {
            own.set(Some(Instant::now()));
            pause = outbox.send_due(&send).await.map(|round| {
                log_failures(log_limit.admit(&round.failures));
                round.pause
            });
            own.set(None);
        }

        has_failed = pause.is_err();
        if is_stopped("outbox", pause, stop.as_mut()).await {
            return;
        }
    }
}

fn log_failures(failures: &[OutboxFailure]) {
    for failure in failures {
        let (seq, attempts, error) = (failure.seq, failure.attempts, failure.error.to_string());
        if failure.is_set_aside {
            error!(seq, attempts, ?error, "a message is set aside");
        } else {
            warn!(seq, attempts, ?error, "a message has failed");
        }
    }
}

/// The copies of commands that can expire.
#[derive(Clone, Copy)]
pub(crate) enum Copies {
    Keys,
    History,
}

/// Deletes the copies that are older than `age`, again and again. It may be dropped at any time.
pub(crate) async fn expire<S: Persistent<Reply: Decode>>(database: AnyDatabase<S>, copies: Copies, age: Duration) {
    loop {
        let (result, what) = match copies {
            Copies::Keys => (database.expire_keys(age).await, "idempotency keys"),
            Copies::History => (database.expire_history(age).await, "commands of the history"),
        };

        let mut longest = LONGEST_EXPIRY_PAUSE;
        if let Err(error) = result {
            error!(error = ?error.to_string(), "old {what} were not deleted");
            longest = FAILED_EXPIRY_PAUSE;
        }
        tokio::time::sleep(age.clamp(PAUSE_AFTER_ERROR, longest)).await;
    }
}

/// Waits until the next round. Returns true if the worker is to stop instead.
async fn is_stopped(worker: &str, pause: Result<Duration, Error>, stop: Pin<&mut impl Future<Output = ()>>) -> bool {
    let pause = pause.unwrap_or_else(|error| {
        error!(worker, error = ?error.to_string(), "a round has failed");
        PAUSE_AFTER_ERROR
    });
    // Even a sleep of no time lasts until the next millisecond.
    if pause.is_zero() { stop.now_or_never().is_some() } else { tokio::time::timeout(pause, stop).await.is_ok() }
}
