//! Executes one command on a connection: lock, read, dispatch, lock, write, commit.

use crate::backend::driver::Dialect;
use crate::backend::{Backend, Cells, fetch};
use crate::locks::Locks;
use crate::read::{Query, REQUEST, VERSION, tag_index};
use crate::statement::MOST_PARTS;
use crate::write::Writes;
use crate::{Error, cell, schema};
use selvedge::storage::{Execution, Footprint, Isolation, Persistent, RowChange, Selection};
use selvedge::wire::{self, Decode};
use serde_json::Value;
use sqlx::{AssertSqlSafe, Connection, Transaction};

const ENCODES: &str = "generated types always encode";
const MOST_KEY_BYTES: usize = 1000;

/// A command with the options of its call.
pub(crate) struct Request<'a, S: Persistent> {
    pub(crate) command: S::Command,
    /// The idempotency key.
    pub(crate) key: Option<&'a str>,
    pub(crate) keeps_history: bool,
}

impl<S: Persistent<Reply: Decode>> Request<'_, S> {
    /// Executes the command in a new transaction, or under a savepoint if the connection is in one.
    pub(crate) async fn execute<B: Backend>(&self, connection: &mut B::Connection) -> Result<S::Reply, Error> {
        if self.key.is_some_and(|key| key.is_empty() || key.len() > MOST_KEY_BYTES || key.contains('\0')) {
            return Err(Error::Value {
                column: "key",
                problem: "an idempotency key has 1 to 1000 bytes and no U+0000",
            });
        }
        let is_nested = connection.is_in_transaction();
        let mut locks = Locks::new(S::SYSTEM, S::LAYOUT, self.key);
        loop {
            let mut execution = Execution::<S>::new(self.command.clone());
            let selections = execution.next_selections().expect("every command reads its row");
            locks.start();
            locks.want_reads(&selections);
            // An error or a cancelled call drops the transaction, which rolls it back.
            let mut transaction = begin::<B>(connection, &mut locks).await?;
            let Some(reply) = self.attempt::<B>(&mut transaction, &mut locks, execution, selections).await? else {
                transaction.rollback().await?;
                continue;
            };
            return match transaction.commit().await {
                Ok(()) => Ok(reply),
                Err(error) if is_nested || is_refusal(&error) => Err(error.into()),
                Err(error) => Err(Error::CommitUnknown(error)),
            };
        }
    }

    /// Returns `None` if a lock was not free.
    async fn attempt<B: Backend>(
        &self,
        connection: &mut B::Connection,
        locks: &mut Locks,
        mut execution: Execution<S>,
        mut selections: Vec<Selection>,
    ) -> Result<Option<S::Reply>, Error> {
        let addressed = selections[0].clone();
        let mut is_first = true;
        loop {
            // The locks need an earlier statement than the reads: a statement sees the rows as they were at its start.
            if !take_locks::<B>(connection, locks).await? {
                return Ok(None);
            }
            for chunk in selections.chunks(MOST_PARTS) {
                let rows = fetch::<B>(connection, self.query(B::DIALECT, chunk, is_first)?.statement).await?;
                if std::mem::take(&mut is_first) {
                    self.check_transaction(execution.footprint(), &rows)?;
                    if let Some(stored) = tagged(&rows, REQUEST).next() {
                        return self.stored_reply(stored).map(Some);
                    }
                }
                for cells in rows.into_iter().filter(|cells| cells[0].as_deref() != Some(VERSION)) {
                    let selection = &chunk[tag_index(cells[0].as_deref())];
                    let table = &S::LAYOUT.tables[selection.read.table];
                    cell::load_row(table, cells.into_iter().skip(1), |row| execution.supply(selection, row))?;
                }
            }
            let Some(next) = execution.next_selections() else { break };
            locks.want_reads(&next);
            selections = next;
        }
        let (reply, changes) = execution.finish();
        locks.want_writes(&changes);
        if !take_locks::<B>(connection, locks).await? {
            return Ok(None);
        }
        self.write::<B>(connection, &addressed, &reply, &changes).await?;
        Ok(Some(reply))
    }

    fn query(&self, dialect: Dialect, selections: &[Selection], is_first: bool) -> Result<Query, Error> {
        let mut query = Query::new(dialect, S::LAYOUT);
        if is_first {
            query.versions(S::SYSTEM);
            self.key.inspect(|key| query.request(S::SYSTEM, key));
        }
        for (tag, Selection { read, equal, .. }) in selections.iter().enumerate() {
            // The row lock keeps out hand-written statements, and detects a snapshot that is too old.
            let for_update = read.may_change && matches!(equal, Some((0, _)));
            query.rows(tag, &S::LAYOUT.tables[read.table], equal.as_ref(), read.states, for_update)?;
        }
        Ok(query)
    }

    /// Checks the version of the schema and the isolation level.
    fn check_transaction(&self, footprint: &Footprint, rows: &[Cells]) -> Result<(), Error> {
        schema::check_version::<S>(tagged(rows, VERSION).map(|(version, _)| version))?;
        match tagged(rows, VERSION).next() {
            Some((_, level @ ("repeatable read" | "serializable")))
                if footprint.isolation > Isolation::Row || self.keeps_history =>
            {
                Err(Error::Isolation { command: footprint.command, level: level.to_owned() })
            }
            _ => Ok(()),
        }
    }

    fn stored_reply(&self, (command, reply): (&str, &str)) -> Result<S::Reply, Error> {
        let key = self.key.unwrap_or_default().to_owned();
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

    async fn write<B: Backend>(
        &self,
        connection: &mut B::Connection,
        addressed: &Selection,
        reply: &S::Reply,
        changes: &[RowChange],
    ) -> Result<(), Error> {
        let table = &S::LAYOUT.tables[addressed.read.table];
        let key = addressed.equal.as_ref().map_or(&Value::Null, |(_, key)| key);
        let mut writes = Writes::new(B::DIALECT);
        for change in changes {
            writes.change(&S::LAYOUT.tables[change.table], change)?;
        }
        let reply = wire::to_value(reply).expect(ENCODES);
        for (index, (row, event)) in events(&reply).enumerate() {
            if index > 0 || row.is_some() {
                writes.end_statement();
            }
            let (entity, key) = row.unwrap_or((table.entity, key));
            let values = [S::SYSTEM, entity, &key.to_string(), &event.to_string()];
            writes.record("selvedge_outbox (system, entity, key, event)", &values);
        }
        if self.keeps_history || self.key.is_some() {
            let (command, reply) = (self.command_text(), reply.to_string());
            if self.keeps_history {
                writes.record("selvedge_history (system, command, reply)", &[S::SYSTEM, &command, &reply]);
            }
            if let Some(key) = self.key {
                writes.record("selvedge_requests (system, key, command, reply)", &[S::SYSTEM, key, &command, &reply]);
            }
        }
        writes.execute::<B>(connection).await.map_err(|error| match error.as_database_error() {
            Some(refusal) if refusal.is_check_violation() => {
                let problem = format!("a constraint refuses the result of the command: {}", refusal.message());
                Error::Row { table: table.name, key: key.to_string(), problem }
            }
            _ => error.into(),
        })
    }
}

/// The two values of each row with a tag.
fn tagged<'a>(rows: &'a [Cells], tag: &'a str) -> impl Iterator<Item = (&'a str, &'a str)> + Clone {
    let rows = rows.iter().filter(move |cells| cells[0].as_deref() == Some(tag));
    rows.map(|cells| (cells[1].as_deref().unwrap_or_default(), cells[2].as_deref().unwrap_or_default()))
}

async fn begin<'c, B: Backend>(
    connection: &'c mut B::Connection,
    locks: &mut Locks,
) -> sqlx::Result<Transaction<'c, B>> {
    match (B::DIALECT, connection.is_in_transaction()) {
        // One message starts the transaction and takes the first locks.
        (Dialect::Postgres, false) => {
            let text = format!("{}; {}", B::DIALECT.begin().as_str(), locks.take_missing().unwrap_or_default());
            connection.begin_with(AssertSqlSafe(text)).await
        }
        (Dialect::Postgres, true) => connection.begin().await,
        (Dialect::Sqlite, false) => connection.begin_with(B::DIALECT.begin()).await,
        // A deferred transaction waits for the write lock only if it writes before it reads.
        (Dialect::Sqlite, true) => {
            B::fetch(connection, "DELETE FROM selvedge_schema WHERE 0".into(), Vec::new()).await?;
            connection.begin().await
        }
    }
}

/// Returns `false` if a lock was not free.
async fn take_locks<B: Backend>(connection: &mut B::Connection, locks: &mut Locks) -> sqlx::Result<bool> {
    if B::DIALECT == Dialect::Sqlite {
        return Ok(true);
    }
    let Some(text) = locks.take_missing() else { return Ok(true) };
    Ok(B::fetch(connection, text, Vec::new()).await?.iter().flatten().all(|cell| cell.as_deref() != Some("f")))
}

/// Returns true if the error of a commit proves that nothing was committed.
fn is_refusal(error: &sqlx::Error) -> bool {
    let code = error.as_database_error().and_then(sqlx::error::DatabaseError::code).unwrap_or_default();
    // PostgreSQL: a deferred constraint or a rollback. SQLite: busy, full, a deferred foreign key.
    (code.len() == 5 && matches!(code.get(..2), Some("23" | "40"))) || matches!(&*code, "5" | "13" | "787")
}

/// The events of an encoded reply in order, each with the entity and the key of its row unless that is the addressed one.
pub(crate) fn events(reply: &Value) -> impl Iterator<Item = (Option<(&str, &Value)>, &Value)> {
    std::iter::once(reply).chain(reply["more_events"].as_array().into_iter().flatten()).filter_map(|holder| {
        let row = holder["row"].as_object().and_then(|row| row.iter().next());
        Some((row.map(|(entity, key)| (entity.as_str(), key)), holder.get("event")?))
    })
}
