//! Keeps the calls for one kind of event from using up what the other kinds need (the bulkhead pattern).

use crate::threads::Threads;
use crate::workers::{SLOW_ROUND, SendError};
use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use selvedge_sql::__private::Busy;
use selvedge_sql::Message;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use tokio::sync::{Notify, Semaphore};

/// The greatest number of running calls for one kind. Two workers fit.
const MAX_CALLS: usize = 32;
/// The range of the time, in seconds, for which a further message waits.
const PAUSES: [u64; 2] = [1, 20];

/// The receivers of the events that have come so far.
#[derive(Default)]
pub(crate) struct Receivers {
    by_event: Mutex<BTreeMap<String, Receiver>>,
    hopeless_call: Notify,
}

struct Receiver {
    threads: Threads,
    calls: Arc<Semaphore>,
    last_start: Instant,
    /// The instant since which it has had running calls, and has accepted none.
    silent_since: Arc<Mutex<Instant>>,
}

impl Receivers {
    /// Runs the call for a message, or declines it if too many of its kind are running.
    pub(crate) fn run(
        &self,
        message: Message,
        call: impl FnOnce(Message) -> BoxFuture<'static, Result<(), SendError>>,
    ) -> BoxFuture<'static, Result<(), SendError>> {
        // An event is an object with its name as the only key.
        let name = message.event.as_object().and_then(|event| event.keys().next()).cloned().unwrap_or_default();
        let mut receivers = lock(&self.by_event);
        let receiver = receivers.entry(name).or_insert_with(|| Receiver {
            threads: Threads::new(),
            calls: Arc::new(Semaphore::new(MAX_CALLS)),
            last_start: Instant::now(),
            silent_since: Arc::new(Mutex::new(Instant::now())),
        });

        let Ok(permit) = receiver.calls.clone().try_acquire_owned() else {
            // The longer a receiver hangs, the less often its messages take a worker's time.
            let seconds = receiver.last_start.elapsed().as_secs().clamp(PAUSES[0], PAUSES[1]);
            return std::future::ready(Err(Busy(Duration::from_secs(seconds)).into())).boxed();
        };
        receiver.last_start = Instant::now();

        let silent_since = receiver.silent_since.clone();
        if receiver.calls() == 1 {
            *lock(&silent_since) = Instant::now();
        } else if lock(&silent_since).elapsed() >= SLOW_ROUND {
            self.hopeless_call.notify_one();
        }

        let note_end = move |result: &Result<(), SendError>| {
            if result.is_ok() {
                *lock(&silent_since) = Instant::now();
            }
            drop(permit);
        };
        receiver.threads.run(call(message)).inspect(note_end).boxed()
    }

    /// Completes when a call has begun whose receiver hangs, so that its round will be slow.
    pub(crate) async fn hopeless_call(&self) {
        self.hopeless_call.notified().await;
    }

    /// The number of running calls.
    pub(crate) fn calls(&self) -> usize {
        lock(&self.by_event).values().map(Receiver::calls).sum()
    }
}

impl Receiver {
    fn calls(&self) -> usize {
        MAX_CALLS - self.calls.available_permits()
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
