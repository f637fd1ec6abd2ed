//! Sends the messages of a lease: those of one row in turn, and several rows at once. It uses no connection.

use super::StoredMessage;
use super::policy::Policy;
use crate::Error;
use futures_util::stream::{FuturesUnordered, StreamExt};
use std::time::{Duration, Instant};
use std::{fmt, io};

/// The time after which a batch starts no further send. So a lease needs no renewal.
pub(super) const SLICE: Duration = Duration::from_millis(250);

/// The sends that are running. Each gives the place of its row in the batch, and its result.
pub(super) type Sends<F> = FuturesUnordered<F>;

/// The error with which a function declines a message for so long. That counts as no attempt.
#[derive(Debug)]
pub struct Busy(pub Duration);

impl fmt::Display for Busy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the receiver is busy for {:?}", self.0)
    }
}

impl std::error::Error for Busy {}

/// The messages of a lease, and what has become of them so far.
#[derive(Debug)]
pub(super) struct Batch {
    pub(super) lease: i64,
    /// The end of the lease.
    pub(super) until: i64,
    pub(super) rows: Vec<RowBatch>,
    /// True if its only message is a [suspect](super::deaths).
    pub(super) is_suspect: bool,
}

/// The earliest messages of one row.
#[derive(Debug)]
pub(super) struct RowBatch {
    pub(super) row: i64,
    pub(super) messages: Vec<StoredMessage>,
    /// The number of times that the first message has failed before.
    earlier_attempts: u32,
    pub(super) stage: Stage,
    pub(super) accepted: usize,
    /// The failure of the message after the accepted ones.
    pub(super) error: Option<Error>,
    /// The time for which that message was [declined](Busy) instead.
    pub(super) postponement: Option<Duration>,
}

/// The progress of a row in its batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stage {
    Untried,
    Sending,
    Tried,
    /// Its results are stored, and it has left the lease.
    Released,
}

impl RowBatch {
    pub(super) fn new(row: i64, messages: Vec<StoredMessage>, earlier_attempts: u32) -> Self {
        Self { row, messages, earlier_attempts, stage: Stage::Untried, accepted: 0, error: None, postponement: None }
    }

    /// Notes the result of its send.
    pub(super) fn record(&mut self, result: Result<(), Error>) {
        self.stage = Stage::Tried;
        let Err(error) = result else { return self.accepted += 1 };
        if let Error::Delivery(cause) = &error
            && let Some(Busy(pause)) = cause.downcast_ref()
        {
            self.postponement = Some(*pause);
        } else {
            self.error = Some(error);
        }
    }

    /// Returns true if a message holds the rest back.
    fn is_stopped(&self) -> bool {
        self.error.is_some() || self.postponement.is_some()
    }

    fn is_finished(&self) -> bool {
        self.is_stopped() || self.rest().is_empty()
    }

    /// The messages that were not accepted.
    pub(super) fn rest(&self) -> &[StoredMessage] {
        &self.messages[self.accepted..]
    }

    /// The number of failures of the message that has just failed.
    pub(super) fn attempts(&self) -> u32 {
        if self.accepted == 0 { self.earlier_attempts.saturating_add(1) } else { 1 }
    }
}

impl Batch {
    /// Makes one attempt for each message, until the slice is over. Returns the sends that have not ended by then. If
    /// the call is dropped, the results so far stay.
    pub(super) async fn send<Attempt: Future<Output = Result<(), Error>>, F: FnMut(&StoredMessage) -> Attempt>(
        &mut self,
        policy: &Policy,
        mut attempt: F,
    ) -> Sends<impl Future<Output = (usize, Result<(), Error>)> + use<Attempt, F>> {
        let end = Instant::now() + SLICE;
        // A stack, so that a row which has started goes on first.
        let mut ready: Vec<usize> =
            (0..self.rows.len()).rev().filter(|place| !self.rows[*place].is_finished()).collect();
        let mut sends = Sends::new();
        loop {
            while sends.len() < policy.concurrency
                && let Some(place) = ready.pop()
            {
                let row = &mut self.rows[place];
                row.stage = Stage::Sending;
                sends.push(within(policy.timeout, place, attempt(&row.rest()[0])));
            }

            let next = sqlx_core::rt::timeout(end.saturating_duration_since(Instant::now()), sends.next()).await;
            let Ok(Some((place, result))) = next else { return sends };
            self.rows[place].record(result);
            if Instant::now() >= end {
                return sends;
            }
            if !self.rows[place].is_finished() {
                ready.push(place);
            }
        }
    }

    /// Records the results of the sends until all have ended. The call may be dropped.
    pub(super) async fn wait_for(&mut self, sends: &mut Sends<impl Future<Output = (usize, Result<(), Error>)>>) {
        while let Some((place, result)) = sends.next().await {
            self.rows[place].record(result);
        }
    }

    /// The size for the next batch: what fits in a slice. A worker with slow sends thus leaves messages to the others.
    pub(super) fn next_size(&self, size: usize) -> usize {
        let attempts = self.rows.iter().map(|it| it.accepted + usize::from(it.is_stopped())).sum();
        if self.rows.iter().all(RowBatch::is_finished) { size.max(2 * attempts) } else { attempts }
    }
}

async fn within(
    timeout: Duration,
    place: usize,
    attempt: impl Future<Output = Result<(), Error>>,
) -> (usize, Result<(), Error>) {
    let result = sqlx_core::rt::timeout(timeout, attempt).await.unwrap_or_else(|_| {
        Err(Error::Delivery(io::Error::new(io::ErrorKind::TimedOut, format!("no answer within {timeout:?}")).into()))
    });
    (place, result)
}
