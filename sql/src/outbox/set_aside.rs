//! The messages that have failed: an operator lists them, and sends them again or discards them.

use super::queue::Queue;
use super::{Backlog, Outbox, StoredMessage, upgrade};
use crate::Error;
use crate::backend::{Backend, integer};
use selvedge::storage::Persistent;
use selvedge::wire::Decode;

/// The number of such messages that one round looks for.
const CHECKED: usize = 64;

/// A message that no worker sends any more. Unless it is `unordered`, it holds back the later messages of its row.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SetAsideMessage {
    /// The number of the message.
    pub seq: i64,
    /// The entity of its row.
    pub entity: String,
    /// The key of its row, as it is stored.
    pub key: String,
    /// The event, as it is stored.
    pub event: String,
    /// The number of its attempts.
    pub attempts: u32,
    /// The error of the last one.
    pub cause: String,
}

/// The messages that a call is about.
#[derive(Clone, Copy)]
pub(crate) enum Failed {
    SetAside,
    /// Also those that will be tried again.
    All,
}

/// What an operator does with a message that has failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Remedy {
    /// Makes it due, with all its attempts.
    SendAgain,
    /// Deletes it.
    Discard,
}

impl<S: Persistent<Reply: Decode>, B: Backend> Outbox<S, B> {
    /// Lists up to `limit` messages that are set aside, in the order of `seq`. `after` is 0, or the last `seq` of the
    /// previous page.
    ///
    /// # Errors
    /// If the database fails, and [`Error::OutboxUpgrade`].
    pub async fn list_set_aside(&self, after: i64, limit: u32) -> Result<Vec<SetAsideMessage>, Error> {
        let messages = self.list(Failed::SetAside, after, limit).await?;
        Ok(messages.into_iter().map(|(message, _)| message).collect())
    }

    /// Lists messages, each with true if it is set aside. It takes no lock, so it answers while the workers are stuck.
    pub(crate) async fn list(
        &self,
        which: Failed,
        after: i64,
        limit: u32,
    ) -> Result<Vec<(SetAsideMessage, bool)>, Error> {
        let pool = &self.database.pool;
        upgrade::run(pool, S::SYSTEM).await?;

        let selection = match which {
            Failed::SetAside => set_aside_after(S::SYSTEM, after),
            Failed::All => {
                format!("b.system = '{}' AND {} AND b.seq > {after} ORDER BY b.seq", S::SYSTEM, Backlog::has_failed())
            }
        };
        let select = format!(
            "SELECT {}, CAST(b.attempts AS text), b.cause, CAST(b.due AS text)
             FROM selvedge_backlogs b CROSS JOIN selvedge_outbox o WHERE o.seq = b.seq AND {selection} LIMIT {limit}",
            StoredMessage::COLUMNS
        );
        let found = pool.read(select, Vec::new()).await?;

        let messages = found.into_iter().map(|mut cells| {
            let attempts = integer(&cells, 4).try_into().unwrap_or_default();
            let cause = cells[5].take().unwrap_or_default();
            let is_set_aside = cells[6].is_none();
            let StoredMessage { seq, entity, key, event, .. } =
                StoredMessage::new(S::SYSTEM, S::unordered_events(), cells);
            (SetAsideMessage { seq, entity, key, event, attempts, cause }, is_set_aside)
        });
        Ok(messages.collect())
    }

    /// Makes a message that is set aside due, with all its attempts. Returns false if no such message is set aside.
    ///
    /// # Errors
    /// As [`list_set_aside`](Self::list_set_aside).
    pub async fn send_again(&self, seq: i64) -> Result<bool, Error> {
        self.resume(Failed::SetAside, seq, Remedy::SendAgain).await
    }

    /// Deletes a message that is set aside, so that the later ones of its row are sent. Returns false, and deletes
    /// nothing, if no such message is set aside.
    ///
    /// # Errors
    /// As [`list_set_aside`](Self::list_set_aside).
    pub async fn discard(&self, seq: i64) -> Result<bool, Error> {
        self.resume(Failed::SetAside, seq, Remedy::Discard).await
    }

    /// Applies a remedy to a message, and makes its backlog due. Returns false if it is not among those that are meant.
    pub(crate) async fn resume(&self, which: Failed, seq: i64, remedy: Remedy) -> Result<bool, Error> {
        let system = S::SYSTEM;
        upgrade::run(&self.database.pool, system).await?;

        let condition = |now: i64| match which {
            Failed::SetAside => "b.due IS NULL".to_owned(),
            // The backlog that a worker sends is due at the end of its lease. No second worker may get it sooner.
            Failed::All => format!(
                "{} AND EXISTS (SELECT 1 FROM selvedge_outbox o WHERE o.seq = {seq}) AND NOT EXISTS
                 (SELECT 1 FROM selvedge_leases l WHERE l.system = '{system}' AND l.until = b.due AND l.until > {now})",
                Backlog::has_failed()
            ),
        };

        let call = async {
            let mut connection = self.database.pool.writer().await?;
            let mut queue = Queue::lock(&self.database, &mut connection).await?;
            let update = format!(
                "UPDATE selvedge_backlogs AS b SET due = {}, attempts = 0
                 WHERE b.system = '{system}' AND b.seq = {seq} AND {} RETURNING system",
                queue.now,
                condition(queue.now)
            );
            let is_found = !queue.run(update).await?.is_empty();

            if is_found && remedy == Remedy::Discard {
                queue.run(format!("DELETE FROM selvedge_outbox WHERE seq = {seq}")).await?;
            }
            queue.commit().await.map(|()| is_found)
        };
        self.database.pool.in_time(Error::Database, call).await
    }
}

impl<B: Backend> Queue<'_, B> {
    /// Looks for the next few messages that are set aside, and resumes the row of each that is gone: `deliver` or a
    /// hand-written statement has deleted it. Returns `after` for the next call.
    pub(super) async fn resume_after_deleted(&mut self, after: i64) -> Result<i64, Error> {
        let select = format!(
            "SELECT CAST(b.id AS text), CAST(b.seq AS text), (SELECT o.system FROM selvedge_outbox o WHERE o.seq = b.seq)
             FROM selvedge_backlogs b WHERE {} LIMIT {CHECKED}",
            set_aside_after(self.system, after)
        );
        let page = self.run(select).await?;
        let gone: Vec<_> = page.iter().filter(|cells| cells[2].is_none()).map(|cells| integer(cells, 0)).collect();
        self.set_due(&gone, self.now).await?;
        Ok(page.get(CHECKED - 1).map_or(0, |last| integer(last, 1)))
    }
}

/// The condition and the order for the backlogs `b` whose message is set aside.
fn set_aside_after(system: &str, after: i64) -> String {
    format!("b.system = '{system}' AND b.due IS NULL AND b.seq > {after} ORDER BY b.due, b.seq")
}
