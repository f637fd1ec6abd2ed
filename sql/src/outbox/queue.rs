//! The state that the workers of an outbox share, and the short transactions in which they change it, one at a time.
//!
//! A message is *fresh* while its column `backlog` is 0. Workers take fresh messages in the order of `seq`, and record
//! a whole batch as one *lease* in `selvedge_leases`. So a message that is accepted at once is never updated.
//!
//! A row whose messages must wait gets a *backlog*: an entry in `selvedge_backlogs`, whose `id` is the hash of the row.
//! Its messages get that number as their `backlog` when a worker meets them, so no search passes them twice. The entry
//! is `due` at the end of a pause or of a lease, and never if its message `seq` is set aside.
//!
//! Every transaction keeps this true: the messages in the backlog of a row are earlier than its fresh ones, and
//! have an entry. So a batch starts with the earliest message of each row. Leases only avoid repeats, and show
//! which messages a worker had when it [died](super::deaths).
//!
//! Waiting messages stay in the outbox. `deliver` stores none of this state, and so needs no new table or privilege.

use super::list;
use crate::backend::driver::Dialect;
use crate::backend::{Backend, Cells};
use crate::locks::lock_number;
use crate::transaction::{Guard, Owner};
use crate::{Database, Error};
use selvedge::storage::Persistent;
use selvedge::wire::Decode;
use std::collections::BTreeSet;

/// The statistics of a queue are often far off, so the planner gets no alternative to the indexes. The timeout frees
/// the lock of a process that stalls inside the transaction.
const SETTINGS: &str = "SET LOCAL enable_seqscan = off; SET LOCAL enable_bitmapscan = off; \
    SET LOCAL enable_sort = off; SET LOCAL jit = off; SET LOCAL idle_in_transaction_session_timeout = '30s'";

/// A transaction that has the state to itself.
pub(super) struct Queue<'c, B: Backend> {
    guard: Guard<'c, B>,
    /// A declared name, which contains no quotes.
    pub(super) system: &'static str,
    /// The names of its `unordered` events.
    pub(super) unordered: &'static [&'static str],
    /// In milliseconds, as all instants here.
    pub(super) now: i64,
}

/// A message that is to wait in the backlog of its row.
#[derive(Clone, Copy)]
pub(super) struct Waiting {
    pub(super) seq: i64,
    pub(super) row: i64,
    /// The instant at which the backlog is due, if it is new.
    pub(super) due: i64,
}

impl<'c, B: Backend> Queue<'c, B> {
    /// The condition that another transaction has locked a message `o`, as an operator does who corrects one. A worker
    /// that waited for it would keep all others waiting.
    pub(super) const IS_LOCKED: &'static str = match B::DIALECT {
        // A lock sets `xmax`. Testing that first saves a write to each of the other messages.
        Dialect::Postgres => {
            "CASE WHEN o.xmax = '0' THEN FALSE
             ELSE NOT EXISTS (SELECT FROM selvedge_outbox free WHERE free.seq = o.seq FOR UPDATE SKIP LOCKED) END"
        }
        Dialect::Sqlite => "FALSE",
    };

    pub(super) async fn lock<S: Persistent<Reply: Decode>>(
        database: &Database<S, B>,
        connection: &'c mut B::Connection,
    ) -> Result<Self, Error> {
        let number = lock_number(&["outbox workers", S::SYSTEM]);
        let first = match B::DIALECT {
            Dialect::Postgres => {
                let limits = database.pool.patient_settings();
                format!(
                    "{SETTINGS}; {limits}SELECT pg_advisory_xact_lock({number} # 'selvedge_outbox'::regclass::oid::bigint)"
                )
            }
            Dialect::Sqlite => String::new(),
        };
        let mut guard = Guard::<B>::begin(connection, Owner::Call, &first).await?;
        let now = database.clock.read::<S, B>(guard.connection()).await?.millis();
        Ok(Self { guard, system: S::SYSTEM, unordered: S::unordered_events(), now })
    }

    /// Executes statements without parameters, and returns the rows of all.
    pub(super) async fn run(&mut self, script: String) -> Result<Vec<Cells>, Error> {
        self.run_with(script, Vec::new()).await
    }

    pub(super) async fn run_with(&mut self, statement: String, parameters: Cells) -> Result<Vec<Cells>, Error> {
        Ok(B::fetch(self.guard.connection(), statement, parameters).await?)
    }

    pub(super) async fn commit(self) -> Result<(), Error> {
        self.guard.commit().await
    }

    /// Moves messages to the backlogs of their rows. No earlier message of these rows may stay fresh.
    pub(super) async fn hold_back(&mut self, messages: &[Waiting]) -> Result<(), Error> {
        if messages.is_empty() {
            return Ok(());
        }
        let system = self.system;
        let mut rows = BTreeSet::new();
        let firsts = messages.iter().filter(|it| rows.insert(it.row));
        let entries = list(firsts.map(|Waiting { seq, row, due }| format!("({row}, '{system}', {seq}, {due})")));
        let pairs = list(messages.iter().map(|it| format!("({}, {})", it.seq, it.row)));
        let numbers = list(messages.iter().map(|it| it.seq));
        let script = format!(
            "INSERT INTO selvedge_backlogs (id, system, seq, due) VALUES {entries} ON CONFLICT (id) DO NOTHING;
             UPDATE selvedge_outbox SET backlog = v.column2 FROM (VALUES {pairs}) v
             WHERE seq IN ({numbers}) AND seq = v.column1 AND backlog != v.column2"
        );
        self.run(script).await.map(drop)
    }

    /// Makes all backlogs due that no worker has. Their pauses may have begun on a clock that was ahead.
    pub(super) async fn end_pauses(&mut self) -> Result<(), Error> {
        let Self { system, now, .. } = *self;
        let update = format!(
            "UPDATE selvedge_backlogs SET due = {now} WHERE system = '{system}' AND due > {now}
             AND due NOT IN (SELECT until FROM selvedge_leases WHERE system = '{system}')"
        );
        self.run(update).await.map(drop)
    }

    pub(super) async fn set_due(&mut self, rows: &[i64], due: i64) -> Result<(), Error> {
        if !rows.is_empty() {
            self.run(format!("UPDATE selvedge_backlogs SET due = {due} WHERE id IN ({})", list(rows))).await?;
        }
        Ok(())
    }
}
