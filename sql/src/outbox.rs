//! Delivers the events of committed commands.
//!
//! A command numbers its events while it holds the locks of their rows, so the events of a row commit in the order of their
//! numbers. A message stays in `selvedge_outbox` until it is accepted or discarded, and every sender starts with the
//! earliest message of a row. So the order holds for any mix of senders. Nobody keeps a cursor, which would skip an
//! event that commits late.
//!
//! A message of an `unordered` event counts as the only one of a row of its own.

mod batch;
mod claim;
mod deaths;
mod deliver;
mod policy;
mod queue;
mod route;
mod set_aside;
mod upgrade;
mod worker;

pub use batch::Busy;
pub(crate) use deaths::Backlog;
pub(crate) use set_aside::Failed;
pub use set_aside::{Remedy, SetAsideMessage};
pub use worker::{Outbox, OutboxFailure, OutboxRound};

use crate::backend::driver::Dialect;
use crate::backend::{Cells, integer};
use crate::locks::lock_number;
use crate::{Error, cell};
use selvedge::wire::{self, Decode};
use serde_json::Value;
use std::fmt::Display;

/// An event in the outbox.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// The number of the message in its outbox. It grows from each event of a row to the next.
    pub seq: i64,
    /// The entity of the row that emitted the event: the addressed row, or one that an `also` changed.
    pub entity: String,
    /// The key of that row.
    pub key: Value,
    /// The event in the wire format of the version that emitted it.
    pub event: Value,
}

impl Message {
    /// The text by which a receiver recognises a repeat: `seq`, and a hash of the row and the event.
    ///
    /// After a failover or a restored backup, a database can give the numbers of lost messages to new ones. These have
    /// other identifiers, unless they have the same row and the same event too.
    #[must_use]
    pub fn id(&self) -> String {
        let hash = lock_number(&[&self.entity, &cell::canonical(&self.key), &cell::canonical(&self.event)]);
        format!("{}-{hash:016x}", self.seq)
    }
}

/// A message before it is decoded.
#[derive(Debug)]
struct StoredMessage {
    seq: i64,
    /// A positive hash that stands for the row. Two rows with one hash only wait for each other. It is stored, so it
    /// never changes.
    row: i64,
    is_unordered: bool,
    entity: String,
    key: String,
    event: String,
}

impl StoredMessage {
    /// The columns that [`new`](Self::new) takes, of the outbox `o`.
    const COLUMNS: &str = "CAST(o.seq AS text), o.entity, o.key, o.event";

    /// `unordered` has the names of the events of that kind.
    fn new(system: &str, unordered: &[&str], mut cells: Cells) -> Self {
        let seq = integer(&cells, 0);
        let [entity, key, event] = [1, 2, 3].map(|index| cells[index].take().unwrap_or_default());

        // An event is an object with its name as the only key.
        let name = event.strip_prefix("{\"").and_then(|rest| rest.split_once("\":"));
        if name.is_some_and(|(name, _)| unordered.contains(&name)) {
            let row = lock_number(&[system, &seq.to_string()]).max(1);
            return Self { seq, row, is_unordered: true, entity, key, event };
        }

        // The order of a record's fields depends on the features of `serde_json` in the program that wrote it.
        let sorted = key.contains('{').then(|| key.parse().ok()).flatten().map(|key| cell::canonical(&key));
        let row = lock_number(&[system, &entity, sorted.as_ref().unwrap_or(&key)]).max(1);
        Self { seq, row, is_unordered: false, entity, key, event }
    }

    fn decode(&self) -> Result<Message, Error> {
        let parse = |text: &str| text.parse::<Value>().map_err(|error| illegal(self.seq, &error));
        Ok(Message { seq: self.seq, entity: self.entity.clone(), key: parse(&self.key)?, event: parse(&self.event)? })
    }

    fn decode_with_event<Event: Decode>(&self) -> Result<(Message, Event), Error> {
        let message = self.decode()?;
        let event = wire::from_value(&message.event).map_err(|error| illegal(self.seq, &error))?;
        Ok((message, event))
    }
}

/// The error for a message that no further attempt can send.
fn illegal(seq: i64, problem: &dyn Display) -> Error {
    Error::Row { table: "selvedge_outbox", key: seq.to_string(), problem: problem.to_string() }
}

/// The items with commas in between.
fn list(items: impl IntoIterator<Item = impl ToString>) -> String {
    items.into_iter().map(|item| item.to_string()).collect::<Vec<_>>().join(", ")
}

/// The condition that a message `o` has one of these numbers.
fn is_one_of(dialect: Dialect, numbers: impl IntoIterator<Item = i64>) -> String {
    match dialect {
        // The server parses one array much faster than a thousand constants.
        Dialect::Postgres => format!("o.seq = ANY ('{{{}}}')", list(numbers)),
        Dialect::Sqlite => format!("o.seq IN ({})", list(numbers)),
    }
}

/// The number of the lock that senders share, and that an [upgrade] of the outbox holds exclusively.
fn delivery_lock(system: &str) -> i64 {
    lock_number(&["outbox", system])
}

/// The statement that returns a row if no call of `deliver` is running on this outbox, and keeps such calls out.
///
/// Advisory locks belong to the whole database, so the exclusive one contains the identity of the table: outboxes in
/// other schemas stay free. The shared one makes an upgrade wait.
fn exclude_deliver(system: &str) -> String {
    let number = delivery_lock(system);
    format!(
        "SELECT WHERE pg_try_advisory_xact_lock_shared({number}) \
         AND pg_try_advisory_xact_lock({number} # 'selvedge_outbox'::regclass::oid::bigint)"
    )
}
