//! The loops that send due commands and the messages of the outbox.

use crate::AnyDatabase;
use crate::log_limit::LogLimit;
use crate::receivers::Receivers;
use futures_util::future::BoxFuture;
use futures_util::stream::FuturesUnordered;
use futures_util::{FutureExt, StreamExt};
use selvedge::storage::Persistent;
use selvedge::wire::Decode;
use selvedge_sql::{Backend, Error, Message, Outbox, OutboxRound, Timers};
use std::collections::VecDeque;
use std::panic::AssertUnwindSafe;
use std::pin::{Pin, pin};
use std::time::Duration;
use tokio::time::Instant;
use tracing::{error, warn};

/// The pause after a round that has failed as a whole.
const PAUSE_AFTER_ERROR: Duration = Duration::from_secs(1);
/// The time after which a round for the outbox counts as slow, so that a spare worker starts the next.
pub(crate) const SLOW_ROUND: Duration = Duration::from_millis(500);
/// The greatest number of such rounds that wait for the database, and not for a receiver.
const MAX_WAITING_ROUNDS: usize = 4;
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
    mut outbox: Outbox<S, B>,
    send: impl Fn(Message, Event) -> Sent,
    stop: impl Future<Output = ()>,
) where
    S: Persistent<Reply: Decode>,
    B: Backend,
    Event: Decode,
    Sent: Future<Output = Result<(), E>>,
    E: Into<Box<dyn std::error::Error + Send + Sync>>,
{
    for problem in outbox.exceeded_delays() {
        warn!("{problem}");
    }

    // Otherwise one message would end the program several times before it is set aside.
    let send = &send;
    let send = |message, event| {
        let sent = AssertUnwindSafe(async move { send(message, event).await.map_err(Into::into) });
        sent.catch_unwind().map(|result| result.unwrap_or_else(|_| Err(SendError::from(PANICKED))))
    };

    let mut stop = pin!(stop);
    let mut log_limit = LogLimit::new("outbox");
    loop {
        let pause = outbox.send_due(&send).await.map(|round| log_failures(&round, &mut log_limit));
        if is_stopped("outbox", pause, stop.as_mut()).await {
            return;
        }
    }
}

/// Like [`run_outbox`], but a round that is slow does not delay the next, and each kind of event has its own threads.
pub(crate) async fn run_outbox_with_spares<S: Persistent<Reply: Decode>, B: Backend, Event: Decode>(
    new_worker: impl Fn() -> Outbox<S, B>,
    call: impl Fn(Message, Event) -> BoxFuture<'static, Result<(), SendError>>,
    stop: impl Future<Output = ()>,
) {
    let receivers = Receivers::default();
    let send = &|message, event| receivers.run(message, |message| call(message, event));

    let mut stop = pin!(stop);
    let mut log_limit = LogLimit::new("outbox");
    let mut idle = VecDeque::from([new_worker()]);
    let mut rounds = FuturesUnordered::new();
    let mut latest = 0_u64;
    let mut next_start = Instant::now();
    loop {
        tokio::select! {
            biased;
            () = &mut stop => break,
            Some((number, worker, result)) = rounds.next() => {
                let result: Result<OutboxRound, Error> = result;
                let worker: Outbox<S, B> = worker;
                if result.is_err() {
                    // Only this worker can store the results of its round.
                    idle.push_front(worker);
                } else if !worker.is_spare() || idle.is_empty() {
                    idle.push_back(worker);
                }

                let pause = pause_after("outbox", result.map(|round| log_failures(&round, &mut log_limit)));
                if number == latest {
                    next_start = Instant::now() + pause;
                }
            }
            () = receivers.hopeless_call() => next_start = Instant::now(),
            () = sleep_until(next_start) => {
                next_start = Instant::now() + SLOW_ROUND;
                if rounds.len() < MAX_WAITING_ROUNDS + receivers.calls() {
                    let mut worker = idle.pop_front().unwrap_or_else(|| new_worker().into_spare());
                    latest += 1;
                    rounds.push(async move {
                        let result = worker.send_due(send).await;
                        (latest, worker, result)
                    });
                }
            }
        }
    }

    while let Some((_, _, result)) = rounds.next().await {
        pause_after("outbox", result.map(|round| log_failures(&round, &mut log_limit)));
    }
}

async fn sleep_until(instant: Instant) {
    // Even a sleep of no time lasts until the next millisecond.
    if instant > Instant::now() {
        tokio::time::sleep_until(instant).await;
    }
}

/// Logs the failures of a round, and returns its pause.
fn log_failures(round: &OutboxRound, log_limit: &mut LogLimit) -> Duration {
    for failure in log_limit.admit(&round.failures) {
        let (seq, attempts, error) = (failure.seq, failure.attempts, failure.error.to_string());
        if failure.is_set_aside {
            error!(seq, attempts, ?error, "a message is set aside");
        } else {
            warn!(seq, attempts, ?error, "a message has failed");
        }
    }
    round.pause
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

/// The pause that a round asks for. If it has failed, this logs the error.
fn pause_after(worker: &str, round: Result<Duration, Error>) -> Duration {
    round.unwrap_or_else(|error| {
        error!(worker, error = ?error.to_string(), "a round has failed");
        PAUSE_AFTER_ERROR
    })
}

/// Waits until the next round. Returns true if the worker is to stop instead.
async fn is_stopped(worker: &str, round: Result<Duration, Error>, stop: Pin<&mut impl Future<Output = ()>>) -> bool {
    tokio::select! {
        biased;
        () = stop => true,
        () = sleep_until(Instant::now() + pause_after(worker, round)) => false,
    }
}
