//! The worker that sends the outbox: claim a batch, send it outside any transaction, and settle it.

use super::batch::{Batch, SLICE, Sends, Stage};
use super::claim::{Part, WINDOW};
use super::deaths::Suspects;
use super::policy::Policy;
use super::queue::Queue;
use super::{Message, StoredMessage, exclude_deliver, upgrade};
use crate::backend::Backend;
use crate::backend::driver::Dialect;
use crate::clock::Jump;
use crate::pause::{self, millis};
use crate::{Database, Error};
use futures_util::StreamExt;
use futures_util::future::{Either, select};
use selvedge::storage::Persistent;
use selvedge::wire::Decode;
use std::pin::pin;
use std::time::Duration;

/// The part of a lease that is for its transactions.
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

impl<S: Persistent<Reply: Decode>, B: Backend> Database<S, B> {
    /// Creates a worker for the outbox.
    #[must_use]
    pub fn outbox(&self) -> Outbox<S, B> {
        Outbox {
            database: self.clone(),
            policy: Policy::new::<S>(),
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
    /// Sets a message aside when it has failed this often. By default it is tried for about eight hours, which are 20
    /// attempts with the default pauses.
    #[must_use]
    pub fn with_attempts(mut self, attempts: u32) -> Self {
        self.policy.attempts = Some(attempts);
        self
    }

    /// Sets the pause after the first failure of a message. Each further one doubles it, up to the longest. The default
    /// is a second.
    #[must_use]
    pub fn with_first_pause(mut self, pause: Duration) -> Self {
        self.policy.first_pause = pause;
        self
    }

    /// Sets the pause at which those between the attempts of a message stop growing. The default is an hour, or the
    /// shortest `delay` of the declaration.
    #[must_use]
    pub fn with_longest_pause(mut self, pause: Duration) -> Self {
        self.policy.longest_pause = pause;
        self
    }

    /// Makes this a further worker in the process of another. It leaves the suspects of several deaths to that one: if a
    /// process sent two of them at once, its death would count against both.
    #[doc(hidden)]
    #[must_use]
    pub fn into_spare(self) -> Self {
        Self { is_spare: true, ..self }
    }

    /// Returns true after [`into_spare`](Self::into_spare).
    #[doc(hidden)]
    #[must_use]
    pub fn is_spare(&self) -> bool {
        self.is_spare
    }

    /// Describes each `delay` of the declaration that the pauses of this worker can exceed.
    #[doc(hidden)]
    #[must_use]
    pub fn exceeded_delays(&self) -> Vec<String> {
        self.policy.exceeded_delays::<S>()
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
            let sends = batch.send(&self.policy, attempt).await;
            finish(batch, sends, database, &self.policy).await;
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
        if jump != self.jump && !self.is_spare {
            queue.end_pauses().await?;
        }
        self.last_checked = queue.resume_after_deleted(self.last_checked).await?;
        self.size = self.size.clamp(self.policy.concurrency, WINDOW);
        let until = queue.now.saturating_add(millis(self.policy.timeout.saturating_add(SLICE + LEASE_MARGIN)));
        let suspects = if self.is_spare { Suspects::OfOneDeath } else { Suspects::All };
        // If the result of the commit stays unknown, the next call ends the lease.
        self.batch = queue.claim(self.size, until, if self.had_suspect { Suspects::None } else { suspects }).await?;
        if self.batch.is_none() && self.had_suspect {
            self.batch = queue.claim(self.size, until, suspects).await?;
        }
        self.had_suspect = self.batch.as_ref().is_some_and(|batch| batch.is_suspect);

        queue.commit().await?;
        self.jump = jump;
        Ok(())
    }

    async fn settle(&mut self) -> Result<OutboxRound, Error> {
        let mut is_counted = false;
        if let Some(batch) = self.batch.as_ref().filter(|batch| !batch.rows.is_empty()) {
            is_counted = store(batch, Part::Whole, &self.database, &self.policy).await?;
            self.size = batch.next_size(self.size);
        }

        let mut round = OutboxRound::default();
        for mut row in self.batch.take().into_iter().flat_map(|batch| batch.rows) {
            round.sent += row.accepted;
            let attempts = row.attempts();
            if let Some(error) = row.error {
                let StoredMessage { seq, entity, key, .. } = row.messages.swap_remove(row.accepted);
                let is_stored = is_counted || row.stage == Stage::Released;
                let is_set_aside = is_stored && self.policy.pause(attempts, &error).is_none();
                round.failures.push(OutboxFailure { seq, entity, key, attempts, is_set_aside, error });
            }
        }
        Ok(round)
    }
}

/// Waits for the sends that have outlasted the slice. While some go on, it releases the other rows to other workers.
async fn finish<S: Persistent<Reply: Decode>, B: Backend>(
    batch: &mut Batch,
    mut sends: Sends<impl Future<Output = (usize, Result<(), Error>)>>,
    database: &Database<S, B>,
    policy: &Policy,
) {
    while sqlx_core::rt::timeout(SLICE, batch.wait_for(&mut sends)).await.is_err() {
        let idle: Vec<_> = (0..batch.rows.len()).filter(|place| Part::Idle.has(&batch.rows[*place])).collect();
        if idle.is_empty() {
            continue;
        }

        // The sends go on meanwhile, because the commands of one may hold the only connection.
        let mut results = Vec::new();
        let stored = {
            let mut storing = pin!(store(batch, Part::Idle, database, policy));
            loop {
                match select(&mut storing, sends.next()).await {
                    Either::Left((stored, _)) => break stored,
                    Either::Right((Some(result), _)) => results.push(result),
                    Either::Right((None, storing)) => break storing.await,
                }
            }
        };
        for (place, result) in results {
            batch.rows[place].record(result);
        }

        // The end of the round stores these rows too, and reports an error that lasts.
        let Ok(true) = stored else { return batch.wait_for(&mut sends).await };
        for place in idle {
            batch.rows[place].stage = Stage::Released;
        }
    }
}

/// Calls [`Queue::settle`] in a transaction of its own.
async fn store<S: Persistent<Reply: Decode>, B: Backend>(
    batch: &Batch,
    part: Part,
    database: &Database<S, B>,
    policy: &Policy,
) -> Result<bool, Error> {
    let mut connection = database.pool.writer().await?;
    let call = async {
        let mut queue = Queue::lock(database, &mut connection).await?;
        let is_counted = queue.settle(batch, part, policy).await?;
        queue.commit().await.map(|()| is_counted)
    };
    let result = database.pool.in_time(Error::Database, call).await;
    database.pool.react_to_failure(&mut connection, &result);
    result
}
