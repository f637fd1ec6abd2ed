//! Executes one command on a connection: lock, read, dispatch, lock, write, commit.

mod refusals;
mod selections;

use crate::backend::driver::Dialect;
use crate::backend::{Backend, Cells, fetch};
use crate::clock::Clock;
use crate::locks::{self, LockCall, Locks};
use crate::opened_file::OpenedFile;
use crate::read::{Query, REQUEST, VERSION};
use crate::reply::{events, is_not_due};
use crate::statement::MAX_PARTS;
use crate::transaction::{Guard, Owner};
use crate::write::{self, Writes};
use crate::write_faults::{Access, Privilege, WriteFaults};
use crate::{Error, cell, erased_keys, long_work, pool, read_back, row_hashes, schema};
use selvedge::storage::{Execution, Footprint, Isolation, Persistent, RowChange, Selection, Table};
use selvedge::wire::{self, Decode};
use serde_json::Value;
use std::time::Duration;

const ENCODES: &str = "generated types always encode";
pub(crate) const MAX_KEY_BYTES: usize = 1000;

/// The first words of the row of `selvedge_schema` that stands for the triggers of a backfill.
const CONVERTING: &str = "converting to ";
/// Its last words, if these triggers read or write what the locks of a command do not cover.
const SERIAL: &str = ", one command at a time";

/// The use of the table `selvedge_history`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum History {
    Off,
    Recorded,
}

/// A command with the options of its call.
pub(crate) struct Request<'a, S: Persistent> {
    pub(crate) command: S::Command,
    pub(crate) clock: &'a Clock,
    /// True if the command comes from [`Timers`](crate::Timers).
    pub(crate) is_timer: bool,
    /// The longest wait of the server for a statement or for the program.
    pub(crate) timeout: Option<Duration>,
    /// Its longest wait for a lock.
    pub(crate) lock_wait: Option<Duration>,
    /// The owner of the idempotency key: the name of the system, followed by the caller if there is one.
    pub(crate) keys: &'a str,
    /// The idempotency key.
    pub(crate) key: Option<&'a str>,
    /// Another spelling of that key, under which the command may be stored.
    pub(crate) alias: Option<&'a str>,
    pub(crate) history: History,
    pub(crate) has_history_index: bool,
    pub(crate) faults: &'a WriteFaults,
    pub(crate) file: Option<&'a OpenedFile>,
    pub(crate) owner: Owner,
    /// True if the written rows are to be read again and compared.
    pub(crate) reads_back: bool,
}

/// The result of a command.
pub(crate) struct Executed<S: Persistent> {
    pub(crate) reply: S::Reply,
    /// The rows that this call has written.
    pub(crate) changes: Vec<RowChange>,
}

/// The reason for which an attempt ends without a reply.
enum Stop {
    /// The attempt needs a lock that it must not wait for.
    LockTaken,
    /// A primary key refused a row that the attempt had not seen, although it reads the latest commits.
    KeyTaken(sqlx::Error),
    Failed(Error),
}

impl<E: Into<Error>> From<E> for Stop {
    fn from(error: E) -> Self {
        Self::Failed(error.into())
    }
}

impl<S: Persistent<Reply: Decode>> Request<'_, S> {
    /// Executes the command in a new transaction, or under a savepoint of the caller's.
    pub(crate) async fn execute<B: Backend>(&self, connection: &mut B::Connection) -> Result<Executed<S>, Error> {
        if self.key.is_some_and(|key| key.is_empty() || key.len() > MAX_KEY_BYTES || key.contains('\0')) {
            return Err(Error::Value {
                column: "key",
                problem: "an idempotency key has 1 to 1000 bytes and no U+0000",
            });
        }
        let mut locks = Locks::new(B::DIALECT, S::SYSTEM, S::layout(), self.key.map(|key| [self.keys, key]));
        self.alias.inspect(|alias| locks.want_request(self.keys, alias));
        let mut was_key_taken = false;
        loop {
            let mut execution = Execution::<S>::new(self.command.clone());
            let selections = execution.next_selections().expect("every command reads its row");
            locks.start();
            locks.want_reads(&selections);
            // The attempt holds no locks yet, so it may wait for all of these, and their results need no test.
            let first_locks = locks::statement(&locks.take_missing());
            let first = pool::settings(B::DIALECT, self.timeout, self.lock_wait) + &first_locks;
            // Every exit but the commit drops the guard. That rolls back, and frees the locks of the attempt.
            let mut guard = Guard::<B>::begin(connection, self.owner, &first).await?;
            match self.attempt::<B>(guard.connection(), &mut locks, execution, selections).await {
                Ok(executed) => {
                    self.file.map(OpenedFile::check_cheaply).transpose()?;
                    return guard.commit().await.map(|()| executed);
                }
                Err(Stop::Failed(error)) => {
                    if error.is_forbidden() {
                        self.faults.note_refused(self.accesses_for_options());
                    }
                    return Err(error);
                }
                // A hand-written statement has inserted the row meanwhile. If the next attempt does not see it either,
                // the primary key is narrower than the declared one, or a policy hides the row.
                Err(Stop::KeyTaken(error)) if was_key_taken => return Err(Error::Refused(error)),
                Err(Stop::KeyTaken(_)) => was_key_taken = true,
                Err(Stop::LockTaken) => {}
            }
        }
    }

    /// Continues an attempt that holds the locks of its first selections.
    async fn attempt<B: Backend>(
        &self,
        connection: &mut B::Connection,
        locks: &mut Locks,
        mut execution: Execution<S>,
        mut selections: Vec<Selection>,
    ) -> Result<Executed<S>, Stop> {
        let mut now = None;
        let addressed = selections[0].clone();
        let mut is_first = true;
        let mut is_converting = false;
        let mut has_snapshot = false;
        let mut loaded = 0;
        loop {
            for chunk in selections.chunks(MAX_PARTS) {
                let mut query = Query::new(B::DIALECT, S::layout());
                if is_first {
                    query.versions(S::SYSTEM, self.owner);
                    self.key.inspect(|key| query.request(S::SYSTEM, self.keys, key, self.alias));
                }
                selections::select(&mut query, &execution, chunk)?;
                let asked = if S::READS_CLOCK { Some(self.clock.ask(&mut query)) } else { None };
                let mut rows = fetch::<B>(connection, query.statement).await?;
                now = asked.map(|asked| self.clock.take(asked, &mut rows));
                if std::mem::take(&mut is_first) {
                    has_snapshot = self.check_transaction(execution.footprint(), &rows)?;
                    let mut versions = tagged(&rows, VERSION).map(|(version, _)| version);
                    let backfill = versions.find(|version| version.starts_with(CONVERTING));
                    is_converting = backfill.is_some();
                    if backfill.is_some_and(|it| it.ends_with(SERIAL))
                        && B::DIALECT == Dialect::Postgres
                        && !locks.want_system()
                    {
                        return Err(Stop::LockTaken);
                    }
                    if let Some(stored) = tagged(&rows, REQUEST).next() {
                        return Ok(Executed { reply: self.stored_reply(stored)?, changes: Vec::new() });
                    }
                }
                loaded += rows.len();
                long_work::on_rows(rows.len(), || selections::supply(&mut execution, chunk, rows))?;
            }
            let Some(next) = execution.next_selections() else { break };
            // A statement sees the rows as they were at its start. Only if the locks have an earlier statement than
            // the reads do these see the writes of everyone who held the locks before.
            locks.want_reads(&next);
            take::<B>(connection, &locks.take_missing()).await?;
            selections = next;
        }
        now.inspect(|now| execution.advance_clock(*now));
        let (reply, changes) = long_work::on_rows(loaded, || execution.finish());
        if self.is_timer && is_not_due::<S>(&reply) {
            return Ok(Executed { reply, changes });
        }
        let writes = self.writes(Writes::at(B::DIALECT, now), &addressed, &reply, &changes)?;
        locks.want_writes(&changes);
        let mut last_locks = locks.take_missing();
        // Of two commands that conflict, the later must not read the earlier instant. So a command reads the clock while
        // it holds all its locks, which the next attempt takes at its start.
        if S::READS_CLOCK && !last_locks.is_empty() {
            return Err(Stop::LockTaken);
        }
        // The order of the history is a serial order only if a command draws its number while it holds all its locks.
        if self.history == History::Recorded || !last_locks.iter().all(LockCall::may_accompany_writes) {
            take::<B>(connection, &std::mem::take(&mut last_locks)).await?;
        }
        let written = writes.execute::<B>(connection, &last_locks).await;
        if let Err(error) = written {
            let stop = Self::explain(error, &addressed, &changes, has_snapshot);
            if matches!(&stop, Stop::Failed(error) if error.is_forbidden()) {
                self.faults.note_refused(Self::accesses_for_result(&reply, &changes));
            }
            return Err(stop);
        }
        // The triggers of a backfill change rows on purpose.
        if self.reads_back && !is_converting {
            read_back::check::<B>(connection, S::layout(), &changes).await?;
        }
        Ok(Executed { reply, changes })
    }

    fn accesses_for_options(&self) -> Vec<Access> {
        let mut accesses = Vec::new();
        if self.key.is_some() {
            accesses.extend([("selvedge_requests", Privilege::Select), ("selvedge_requests", Privilege::Insert)]);
        }
        if self.history == History::Recorded {
            accesses.push(("selvedge_history", Privilege::Insert));
        }
        accesses
    }

    fn accesses_for_result(reply: &S::Reply, changes: &[RowChange]) -> Vec<Access> {
        let mut accesses = Vec::new();
        for change in changes {
            let table = &S::layout().tables[change.table];
            match (&change.before, &change.after) {
                (None, _) => accesses.push((table.name, Privilege::Insert)),
                (_, None) => accesses.push((table.name, Privilege::Delete)),
                (Some(before), Some(after)) => {
                    let cells = write::changed_cells(table, before, after);
                    accesses.extend(cells.map(|(column, _)| (table.name, Privilege::Update(column.name))));
                }
            }
        }

        if events(&wire::to_value(reply).expect(ENCODES)).next().is_some() {
            accesses.push(("selvedge_outbox", Privilege::Insert));
        }
        accesses
    }

    /// Checks the version of the schema and the isolation level. Returns true if the transaction reads a snapshot.
    ///
    /// A snapshot can be older than the locks. For the addressed row that is safe: if it has changed since, its row lock
    /// fails, and if it has appeared since, its primary key refuses the insertion. Nothing protects other rows so.
    fn check_transaction(&self, footprint: &Footprint, rows: &[Cells]) -> Result<bool, Error> {
        schema::check_version::<S>(tagged(rows, VERSION).map(|(version, _)| version))?;
        let Some((_, level @ ("repeatable read" | "serializable"))) = tagged(rows, VERSION).next() else {
            return Ok(false);
        };
        let is_serial = tagged(rows, VERSION).any(|(version, _)| version.ends_with(SERIAL));
        if footprint.isolation > Isolation::Row || self.history == History::Recorded || is_serial {
            return Err(Error::Isolation { command: footprint.command, level: level.to_owned() });
        }
        Ok(true)
    }

    fn stored_reply(&self, (command, reply): (&str, &str)) -> Result<S::Reply, Error> {
        let key = self.key.unwrap_or_default().to_owned();
        if command == erased_keys::ERASED {
            return Err(Error::Erased);
        }
        if command != self.command_text() {
            return Err(Error::KeyReused(key));
        }
        wire::from_str(reply).map_err(|error| Error::Row {
            table: "selvedge_requests",
            key,
            problem: error.to_string(),
        })
    }

    fn command_text(&self) -> String {
        cell::canonical(&wire::to_value(&self.command).expect(ENCODES))
    }

    /// The statements that store a result. Fails if a part of it could not be read back.
    fn writes(
        &self,
        mut writes: Writes,
        addressed: &Selection,
        reply: &S::Reply,
        changes: &[RowChange],
    ) -> Result<Writes, Error> {
        let (table, key) = Self::row(addressed);
        for change in changes {
            let table = &S::layout().tables[change.table];
            if let Some(row) = &change.after {
                cell::check_nulls(table.name, row, |row| S::default().load_unchecked(table.entity, row))?;
            }
            writes.change(table, change)?;
        }

        let reply = wire::to_value(reply).expect(ENCODES);
        let is_reply_stored = self.history == History::Recorded || self.key.is_some();
        if is_reply_stored || events(&reply).next().is_some() {
            cell::check_nulls("reply", &reply, wire::from_value::<S::Reply>)?;
        }

        for (index, (row, event)) in events(&reply).enumerate() {
            if index > 0 || row.is_some() {
                writes.end_statement();
            }
            cell::check_readable("event", event)?;
            let (entity, key) = row.unwrap_or((table.entity, key));
            writes.message(S::SYSTEM, entity, key, event);
        }

        if !is_reply_stored {
            return Ok(writes);
        }

        cell::check_readable("reply", &reply)?;
        let command = self.command_text();
        let row_hashes = (self.history == History::Recorded && self.has_history_index).then(|| {
            let changed = changes.iter().map(|change| (S::layout().tables[change.table].entity, &change.key));
            let emitting = events(&reply).filter_map(|(row, _)| row);
            row_hashes::column_value(
                &changed.chain(emitting).chain([(table.entity, key)]).map(row_hashes::row_hash).collect(),
            )
        });
        let reply = cell::json_text(&reply);

        if self.history == History::Recorded {
            cell::check_readable("command", &wire::to_value(&self.command).expect(ENCODES))?;
            if let Some(row_hashes) = &row_hashes {
                let values = [S::SYSTEM, &command, &reply, row_hashes];
                writes
                    .record_with_time("selvedge_history (system, command, reply, row_hashes, created_at)", &values)?;
            } else {
                let values = [S::SYSTEM, &command, &reply];
                writes.record_with_time("selvedge_history (system, command, reply, created_at)", &values)?;
            }
        }

        if let Some(key) = self.key {
            let values = [self.keys, key, &command, &reply];
            writes.record_with_time("selvedge_requests (system, key, command, reply, created_at)", &values)?;
        }

        Ok(writes)
    }

    /// The table and the key of the addressed row.
    fn row(addressed: &Selection) -> (&'static Table, &Value) {
        (&S::layout().tables[addressed.read.table], addressed.equal.as_ref().map_or(&Value::Null, |(_, key)| key))
    }
}

/// The two values of each row with a tag.
fn tagged<'a>(rows: &'a [Cells], tag: &'a str) -> impl Iterator<Item = (&'a str, &'a str)> + Clone {
    let rows = rows.iter().filter(move |cells| cells[0].as_deref() == Some(tag));
    rows.map(|cells| (cells[1].as_deref().unwrap_or_default(), cells[2].as_deref().unwrap_or_default()))
}

/// Takes locks in a statement of their own.
async fn take<B: Backend>(connection: &mut B::Connection, calls: &[LockCall]) -> Result<(), Stop> {
    if calls.is_empty() {
        return Ok(());
    }
    let results = B::fetch(connection, locks::statement(calls), Vec::new()).await?;
    if results.iter().flatten().any(|cell| cell.as_deref() == Some("f")) { Err(Stop::LockTaken) } else { Ok(()) }
}
