//! The worker that sends the outbox: claim a batch, send it outside any transaction, and settle it.

use super::batch::{Batch, SLICE};
use super::claim::WINDOW;
use super::queue::Queue;
use super::{Message, StoredMessage, exclude_deliver, upgrade};
use crate::backend::Backend;
use crate::backend::driver::Dialect;
use crate::clock::Jump;
use crate::pause::{self, millis};
use crate::{Database, Error};
use selvedge::storage::Persistent;
use selvedge::wire::Decode;
use std::time::Duration;

/// The part of a lease that is for its two transactions.
const LEASE_MARGIN: Duration = Duration::from_secs(5);

/// A worker that sends the messages of the outbox. Any number of them can run at once, in any processes.
///
/// Each message is sent at least once, and only after the earlier messages of its row were accepted. It can be repeated
/// at any later time.
#[derive(Debug)]
pub struct Outbox<S, B: Backend> {
    pub(super) database: Database<S, B>,
    policy: Policy,
    is_upgraded: bool,
    is_spare: bool,
    /// True if the last batch was a suspect, so that it is the turn of other messages.
    had_suspect: bool,
    /// The last jump of the clock that this worker has made up for.
    jump: Option<Jump>,
    /// The number of fresh messages to claim.
    size: usize,
    /// The last message that was set aside and has been looked for.
    last_checked: i64,
    /// The batch of the current round. The next call settles it if this one is dropped or fails.
    batch: Option<Batch>,
}

/// The result of [`Outbox::send_due`].
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct OutboxRound {
    /// The number of messages that were accepted and deleted.
    pub sent: usize,
    /// The messages that failed. Each holds back the later messages of its row.
    pub failures: Vec<OutboxFailure>,
    /// The time to wait before the next call. It is zero while more messages may be due.
    pub pause: Duration,
}

/// A failed attempt to send a message.
#[derive(Debug)]
#[non_exhaustive]
pub struct OutboxFailure {
    /// The number of the message.
    pub seq: i64,
    /// The entity of its row.
    pub entity: String,
    /// The key of its row, as JSON.
    pub key: String,
    /// The number of its attempts, with this one.
    pub attempts: u32,
    /// True if it now waits for [`Outbox::send_again`] or [`Outbox::discard`].
    pub is_set_aside: bool,
    /// [`Error::Delivery`] with the error of your function or the rejection of a command, [`Error::Row`] if the message
    /// does not decode or has killed its workers, or the failure of a command.
    pub error: Error,
}

/// The settings of a worker.
#[derive(Debug)]
pub(super) struct Policy {
    pub(super) concurrency: usize,
    pub(super) timeout: Duration,
    attempts: u32,
    first_pause: Duration,
    longest_pause: Duration,
}

impl Policy {
    /// The milliseconds until the next attempt; `None` if the message is to be set aside.
    pub(super) fn pause(&self, attempts: u32, error: &Error) -> Option<i64> {
        let pause = pause::growing(self.first_pause, self.longest_pause, attempts);

        // Only a fault of the message itself is sure to last. Any other can end with a repair or a migration.
        let is_lasting = matches!(error, Error::Row { table: "selvedge_outbox", .. } | Error::Value { .. });
        (attempts < self.attempts && !is_lasting).then(|| millis(pause))
    }
}

impl<S: Persistent<Reply: Decode>, B: Backend> Database<S, B> {
    /// Creates a worker for the outbox.
    #[must_use]
    pub fn outbox(&self) -> Outbox<S, B> {
        let policy = Policy {
            concurrency: 16,
            timeout: Duration::from_secs(30),
            attempts: 20,
            first_pause: Duration::from_secs(1),
            longest_pause: Duration::from_hours(1),
        };
        Outbox {
            database: self.clone(),
            policy,
            is_upgraded: false,
            is_spare: false,
            had_suspect: false,
            jump: None,
            size: 0,
            last_checked: 0,
            batch: None,
        }
    }
}

impl<S: Persistent<Reply: Decode>, B: Backend> Outbox<S, B> {
    /// Sets a message aside when it has failed this often. The default is 20.
    #[must_use]
    pub fn with_attempts(mut self, attempts: u32) -> Self {
        self.policy.attempts = attempts;
        self
    }

    /// Sets the pause after the first failure of a message. Each further one doubles it, up to the longest. The default
    /// is a second.
    #[must_use]
    pub fn with_first_pause(mut self, pause: Duration) -> Self {
        self.policy.first_pause = pause;
        self
    }

    /// Sets the pause at which those between the attempts of a message stop growing. The default is an hour.
    #[must_use]
    pub fn with_longest_pause(mut self, pause: Duration) -> Self {
        self.policy.longest_pause = pause;
        self
    }

    /// Makes this a further worker in the process of another. It leaves the suspects of a death to that one: if a
    /// process sent two of them at once, its death would count against both.
    #[doc(hidden)]
    #[must_use]
    pub fn into_spare(self) -> Self {
        Self { is_spare: true, ..self }
    }

    /// Describes each `delay` of the declaration that the pauses of this worker can exceed.
    #[doc(hidden)]
    #[must_use]
    pub fn exceeded_delays(&self) -> Vec<String> {
        let Policy { attempts, first_pause, longest_pause, .. } = self.policy;
        // No pause follows the last attempt.
        if attempts <= 1 {
            return Vec::new();
        }

        let longest = pause::growing(first_pause, longest_pause, attempts - 1);
        let delays = S::MESSAGE_DELAYS.iter().map(|(command, millis)| (command, Duration::from_millis(*millis)));
        let describe = |(command, delay)| {
            format!(
                "the check assumes that a message for `{command}` comes again within {delay:?}, but the pause between two \
                 attempts grows to {longest:?}: shorten it with `with_longest_pause`, or raise `{command}.delay`"
            )
        };
        delays.filter(|(_, delay)| *delay < longest).map(describe).collect()
    }

    /// Drops a send after this time, and counts that as a failure. The default is 30 seconds. Other workers take over
    /// the messages of one that has died about five seconds later than this.
    #[must_use]
    pub fn with_timeout(mut self, timeout: Duration) -> Self {
        self.policy.timeout = timeout;
        self
    }

    /// Sends the messages of up to this many rows at once, between 1 and 1,024. The default is 16.
    #[must_use]
    pub fn with_concurrency(mut self, rows: usize) -> Self {
        self.policy.concurrency = rows.clamp(1, WINDOW);
        self
    }

    /// Passes a batch of messages to `send`, each with its event as the generated enum `Event`, and deletes those that it
    /// accepted. Call it in a loop, and wait for [`OutboxRound::pause`] in between. No connection is in use while `send`
    /// runs. The call may be dropped.
    ///
    /// If commands of the service come `from` an event, they run after `send` has accepted it, in one transaction with
    /// the deletion of the message. If one of them rejects it, none takes effect, and the attempt has failed.
    ///
    /// The first call upgrades an outbox that an earlier release created.
    ///
    /// # Errors
    /// If the database fails, and [`Error::OutboxUpgrade`]. A message that fails is in [`OutboxRound::failures`].
    pub async fn send_due<Event, Sent, E>(
        &mut self,
        mut send: impl FnMut(Message, Event) -> Sent,
    ) -> Result<OutboxRound, Error>
    where
        Event: Decode,
        Sent: Future<Output = Result<(), E>>,
        E: Into<Box<dyn std::error::Error + Send + Sync>>,
    {
        if self.batch.is_none() {
            self.claim().await?;
            let Some(batch) = &mut self.batch else {
                return Ok(OutboxRound { pause: pause::IDLE, ..OutboxRound::default() });
            };
            let database = &self.database;
            // The commands delete the message, so they come after `send`, which a crash must not skip.
            let attempt = |stored: &StoredMessage| {
                let seq = stored.seq;
                let started = stored
                    .decode_with_event()
                    .and_then(|(message, event)| Ok((message.commands::<S>()?, send(message, event))));
                async move {
                    let (commands, sent) = started?;
                    sent.await.map_err(|error| Error::Delivery(error.into()))?;
                    if commands.is_empty() { Ok(()) } else { Box::pin(database.route(seq, &commands)).await }
                }
            };
            batch.send(&self.policy, attempt).await;
        }
        self.settle().await
    }

    async fn claim(&mut self) -> Result<(), Error> {
        if !self.is_upgraded {
            upgrade::run(&self.database.pool, S::SYSTEM).await?;
            self.is_upgraded = true;
        }

        let mut connection = self.database.pool.writer().await?;
        let result = self.database.pool.clone().in_time(Error::Database, self.claim_on(&mut connection)).await;
        self.database.pool.react_to_failure(&mut connection, &result);
        result
    }

    async fn claim_on(&mut self, connection: &mut B::Connection) -> Result<(), Error> {
        let mut queue = Queue::lock(&self.database, connection).await?;
        // `deliver` takes no lease, so every message would go out twice.
        if B::DIALECT == Dialect::Postgres && queue.run(exclude_deliver(S::SYSTEM)).await?.is_empty() {
            return queue.commit().await;
        }

        let jump = self.database.clock.last_jump();
        if jump != self.jump {
            queue.end_pauses().await?;
        }
        self.last_checked = queue.resume_after_deleted(self.last_checked).await?;
        self.size = self.size.clamp(self.policy.concurrency, WINDOW);
        let until = queue.now.saturating_add(millis(self.policy.timeout.saturating_add(SLICE + LEASE_MARGIN)));
        // If the result of the commit stays unknown, the next call ends the lease.
        self.batch = queue.claim(self.size, until, self.is_spare || self.had_suspect).await?;
        if self.batch.is_none() && self.had_suspect {
            self.batch = queue.claim(self.size, until, self.is_spare).await?;
        }
        self.had_suspect = self.batch.as_ref().is_some_and(|batch| batch.is_suspect);

        queue.commit().await?;
        self.jump = jump;
        Ok(())
    }

    async fn settle(&mut self) -> Result<OutboxRound, Error> {
        let mut is_counted = false;
        if let Some(batch) = self.batch.as_ref().filter(|batch| !batch.rows.is_empty()) {
            let mut connection = self.database.pool.writer().await?;
            let call = async {
                let mut queue = Queue::lock(&self.database, &mut connection).await?;
                let is_counted = queue.settle(batch, &self.policy).await?;
                queue.commit().await.map(|()| is_counted)
            };
            let result = self.database.pool.in_time(Error::Database, call).await;
            self.database.pool.react_to_failure(&mut connection, &result);

            is_counted = result?;
            self.size = batch.next_size(self.size);
        }
        let mut round = OutboxRound::default();
        for mut row in self.batch.take().into_iter().flat_map(|batch| batch.rows) {
            round.sent += row.accepted;
            let attempts = row.attempts();
            if let Some(error) = row.error {
                let StoredMessage { seq, entity, key, .. } = row.messages.swap_remove(row.accepted);
                let is_set_aside = is_counted && self.policy.pause(attempts, &error).is_none();
                round.failures.push(OutboxFailure { seq, entity, key, attempts, is_set_aside, error });
            }
        }
        Ok(round)
    }
}
