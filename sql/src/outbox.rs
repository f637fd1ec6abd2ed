//! Delivers the events of committed commands.
//!
//! A command numbers its events while it holds the locks of their rows, so the events of a row commit in the order of their
//! numbers. The reader deletes delivered events and keeps no cursor, which would skip an event that commits late.

use crate::backend::driver::Dialect;
use crate::backend::{Backend, Cells};
use crate::locks::lock_number;
use crate::{Database, Error};
use selvedge::storage::Persistent;
use selvedge::wire::Decode;
use serde_json::Value;

/// An event in the outbox.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// The number that identifies the message. It grows from each event of a row to the next.
    pub seq: i64,
    /// The entity of the row that emitted the event: the addressed row, or one that an `also` changed.
    pub entity: String,
    /// The key of that row.
    pub key: Value,
    /// The event in the wire format of the version that emitted it.
    pub event: Value,
}

impl<S: Persistent<Reply: Decode>, B: Backend> Database<S, B> {
    /// Passes up to `limit` messages to `send`, oldest first, and deletes those that it accepted. Returns their number.
    ///
    /// After a crash or a dropped call, messages are passed again. On `PostgreSQL` the call keeps one connection, and returns 0 while
    /// another call is delivering.
    ///
    /// # Errors
    /// [`Error::Delivery`] if `send` fails; the next call starts with that message.
    pub async fn deliver<Sent, E>(&self, limit: u32, mut send: impl FnMut(Message) -> Sent) -> Result<usize, Error>
    where
        Sent: Future<Output = Result<(), E>>,
        E: Into<Box<dyn std::error::Error + Send + Sync>>,
    {
        let select = format!(
            "SELECT CAST(seq AS text), entity, key, event FROM selvedge_outbox o WHERE system = $1 ORDER BY o.seq LIMIT {limit}"
        );
        let system = vec![Some(S::SYSTEM.to_owned())];
        // On SQLite a transaction would block all commands while `send` runs.
        let (rows, transaction) = if B::DIALECT == Dialect::Postgres {
            let mut transaction = self.begin().await?;
            if B::fetch(&mut transaction, claim(S::SYSTEM), Vec::new()).await?.is_empty() {
                return Ok(0);
            }
            (B::fetch(&mut transaction, select, system).await?, Some(transaction))
        } else {
            (B::fetch(&mut *self.pool().acquire().await?, select, system).await?, None)
        };
        let mut sent = Vec::new();
        let sending = async {
            for cells in rows {
                let message = decode(&cells)?;
                let seq = message.seq;
                send(message).await.map_err(|error| Error::Delivery(error.into()))?;
                sent.push(seq.to_string());
            }
            Ok(sent.len())
        };
        let result = sending.await;
        let mut transaction = match transaction {
            Some(transaction) => transaction,
            None if sent.is_empty() => return result,
            None => self.begin().await?,
        };
        if !sent.is_empty() {
            let delete = format!("DELETE FROM selvedge_outbox WHERE seq IN ({})", sent.join(", "));
            B::fetch(&mut transaction, delete, Vec::new()).await?;
        }
        transaction.commit().await?;
        result
    }
}

/// The statements that return a row if no other call delivers from this outbox, and keep others out.
///
/// Advisory locks belong to the whole database, so the exclusive one contains the identity of the table: outboxes in
/// other schemas stay free. The first release takes the plain number exclusively, and the shared lock excludes it.
/// The transaction is idle while `send` runs, which must not end the session.
fn claim(system: &str) -> String {
    let number = lock_number(&["outbox", system]);
    format!(
        "SET LOCAL idle_in_transaction_session_timeout = 0; \
         SELECT WHERE pg_try_advisory_xact_lock_shared({number}) \
         AND pg_try_advisory_xact_lock({number} # 'selvedge_outbox'::regclass::oid::bigint)"
    )
}

fn decode(cells: &Cells) -> Result<Message, Error> {
    let [seq, entity, key, event] = [0, 1, 2, 3].map(|index| cells[index].as_deref().unwrap_or_default());
    let parse = || -> serde_json::Result<Message> {
        let (seq, key, event) = (serde_json::from_str(seq)?, key.parse()?, event.parse()?);
        Ok(Message { seq, entity: entity.to_owned(), key, event })
    };
    parse().map_err(|error| Error::Row { table: "selvedge_outbox", key: seq.to_owned(), problem: error.to_string() })
}
