//! Sends the messages of a lease: those of one row in turn, and several rows at once. It uses no connection.

use super::StoredMessage;
use super::worker::Policy;
use crate::Error;
use futures_util::stream::{FuturesUnordered, StreamExt};
use std::io;
use std::time::{Duration, Instant};

/// The time after which a batch starts no further send. So a lease needs no renewal.
pub(super) const SLICE: Duration = Duration::from_millis(250);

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
    pub(super) is_started: bool,
    pub(super) accepted: usize,
    /// The failure of the message after the accepted ones.
    pub(super) error: Option<Error>,
}

impl RowBatch {
    pub(super) fn new(row: i64, messages: Vec<StoredMessage>, earlier_attempts: u32) -> Self {
        Self { row, messages, earlier_attempts, is_started: false, accepted: 0, error: None }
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
    /// Makes one attempt for each message, until the slice is over. If the call is dropped, the results so far stay.
    pub(super) async fn send<Attempt: Future<Output = Result<(), Error>>>(
        &mut self,
        policy: &Policy,
        mut attempt: impl FnMut(&StoredMessage) -> Attempt,
    ) {
        let started = Instant::now();
        let mut has_time = true;
        // A stack, so that a row which has started goes on first.
        let mut ready: Vec<usize> =
            (0..self.rows.len()).rev().filter(|place| self.rows[*place].error.is_none()).collect();
        let mut running = FuturesUnordered::new();
        loop {
            while has_time
                && running.len() < policy.concurrency
                && let Some(place) = ready.pop()
            {
                let row = &mut self.rows[place];
                row.is_started = true;
                running.push(within(policy.timeout, place, attempt(&row.rest()[0])));
            }
            let Some((place, result)) = running.next().await else { return };
            has_time = started.elapsed() < SLICE;
            let row = &mut self.rows[place];
            row.accepted += usize::from(result.is_ok());
            row.error = result.err();
            if row.error.is_none() && !row.rest().is_empty() {
                ready.push(place);
            }
        }
    }

    /// The size for the next batch: what fits in a slice. A worker with slow sends thus leaves messages to the others.
    pub(super) fn next_size(&self, size: usize) -> usize {
        let attempts = self.rows.iter().map(|it| it.accepted + usize::from(it.error.is_some())).sum();
        let is_finished = self.rows.iter().all(|it| it.error.is_some() || it.rest().is_empty());
        if is_finished { size.max(2 * attempts) } else { attempts }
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
