//! Executes the commands that come `from` the event of a message, in one transaction with the deletion of the message.
//!
//! Only one transaction can delete a message, and any other rolls its commands back. So they take effect once, even if
//! several senders have the message.
//!
//! The deletion comes last. A transaction that holds the row of a message thus waits for no lock of a command, and a
//! command that waits keeps no other worker from updating the outbox.
//!
//! Each command takes its locks in order, but those of several commands together have none. So such a transaction waits
//! only briefly for a lock, and then starts again with the lock of the whole system, under which it needs no other.

use super::{Message, illegal};
use crate::backend::Backend;
use crate::backend::driver::Dialect;
use crate::database::RETRIES;
use crate::locks::{self, Locks};
use crate::pool::{self, BRIEF_WAIT};
use crate::{Database, Error};
use selvedge::storage::Persistent;
use selvedge::wire::{self, Decode};
use sqlx::{Connection, Transaction};
use std::time::Duration;

impl Message {
    /// The commands of the service that come from the event.
    pub(super) fn commands<S: Persistent>(&self) -> Result<Vec<S::Command>, Error> {
        S::commands_from(&self.event).map_err(|error| illegal(self.seq, &error))
    }
}

impl<S: Persistent<Reply: Decode>, B: Backend> Database<S, B> {
    /// Executes the commands of a message and deletes it, or does neither. Succeeds if the message is gone afterwards.
    pub(super) async fn route(&self, seq: i64, commands: &[S::Command]) -> Result<(), Error> {
        let call = async {
            let mut waits = self.pool.lock_waits();
            loop {
                let Err(error) = self.route_within(seq, commands, waits.limit()).await else { return Ok(()) };
                if !(error.is_lock_timeout() && waits.await_turn().await) {
                    return Err(error);
                }
            }
        };
        self.pool.in_time(Error::CommitUnknown, call).await
    }

    /// The same, with a limit on the wait for a lock.
    async fn route_within(&self, seq: i64, commands: &[S::Command], lock_wait: Option<Duration>) -> Result<(), Error> {
        let settings = |lock_wait| pool::settings(B::DIALECT, self.pool.timeout, lock_wait);
        let mut first_statements = settings(lock_wait);

        if commands.len() > 1 && B::DIALECT == Dialect::Postgres {
            // This wait ends long before the server would look for a deadlock, which by default is after a second.
            match self.route_once(seq, commands, &settings(Some(BRIEF_WAIT))).await {
                Err(error) if error.is_lock_timeout() || matches!(error, Error::Conflict(_)) => {}
                result => return result,
            }

            let mut locks = Locks::new(B::DIALECT, S::SYSTEM, S::layout(), None);
            locks.want_system();
            // While all commands wait for this one, it must not wait long for a row that a hand-written statement locks.
            let then = settings(lock_wait.map(|_| BRIEF_WAIT));
            first_statements += &format!("{}; {then}", locks::statement(&locks.take_missing()));
        }

        let mut retries = 0;
        loop {
            match self.route_once(seq, commands, &first_statements).await {
                Err(Error::Conflict(_)) if retries < RETRIES => retries += 1,
                result => return result,
            }
        }
    }

    async fn route_once(&self, seq: i64, commands: &[S::Command], first_statements: &str) -> Result<(), Error> {
        let mut connection = self.pool.writer().await?;
        let mut transaction = connection.begin_with(B::DIALECT.begin()).await?;
        if !first_statements.is_empty() {
            B::fetch(&mut transaction, first_statements.to_owned(), Vec::new()).await?;
        }

        let rejection = self.run_all(&mut transaction, commands).await?;
        let delete = format!("DELETE FROM selvedge_outbox WHERE seq = {seq} RETURNING system");
        let is_gone = B::fetch(&mut transaction, delete, Vec::new()).await?.is_empty();
        if !is_gone && rejection.is_none() {
            return transaction.commit().await.map_err(Error::of_commit);
        }
        transaction.rollback().await?;
        rejection.filter(|_| !is_gone).map_or(Ok(()), Err)
    }

    /// Executes commands until all have accepted, or else returns a rejection. One that rejects gets another turn if
    /// others have accepted, since it may have waited for their effects.
    async fn run_all(
        &self,
        transaction: &mut Transaction<'_, B>,
        commands: &[S::Command],
    ) -> Result<Option<Error>, Error> {
        let mut open = commands.to_vec();
        loop {
            let count = open.len();
            let mut rejection = None;
            for command in std::mem::take(&mut open) {
                let reply = self.run_in(transaction, command.clone()).await?;
                let reply = wire::to_value(&reply).expect("generated types always encode");
                if !reply["error"].is_null() {
                    let text = format!("the command {} rejects it with {}", reply["command"], reply["error"]);
                    rejection.get_or_insert(Error::Delivery(text.into()));
                    open.push(command);
                }
            }
            if open.is_empty() || open.len() == count {
                return Ok(rejection);
            }
        }
    }
}
