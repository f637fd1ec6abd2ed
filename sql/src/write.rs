//! The statements that store the result of a command. `PostgreSQL` gets several writes in one statement.

use crate::backend::driver::Dialect;
use crate::backend::{Backend, fetch};
use crate::filter::key_column;
use crate::locks::LockCall;
use crate::statement::{MAX_PARTS, Statement};
use crate::{Error, cell, mapping};
use selvedge::Timestamp;
use selvedge::storage::{Column, ColumnType, Mapping, RowChange, Table};
use serde_json::Value;
use std::ops::Range;

pub(crate) struct Writes {
    dialect: Dialect,
    /// Each statement, with the place of the text that opens its last write.
    statements: Vec<(Statement, Range<usize>)>,
    count: usize,
    /// The instant that the command has read, for `created_at`.
    now: Option<Timestamp>,
}

impl Writes {
    pub(crate) fn at(dialect: Dialect, now: Option<Timestamp>) -> Self {
        Self { dialect, statements: Vec::new(), count: 0, now }
    }

    /// The statement to which the next write is appended.
    fn next(&mut self) -> &mut Statement {
        let part = self.count % MAX_PARTS;
        self.count += 1;
        if part == 0 || self.dialect == Dialect::Sqlite {
            self.statements.push((Statement::new(self.dialect), 0..0));
        }
        let (sql, opening) = self.statements.last_mut().expect("the first write adds a statement");
        if self.dialect == Dialect::Postgres {
            opening.start = sql.text.len();
            opening.end = sql.push(if part == 0 { "WITH w" } else { "), w" }).number(part).push(" AS (").text.len();
        }
        sql
    }

    /// Makes later writes happen later: `PostgreSQL` executes those of one statement in any order.
    pub(crate) fn end_statement(&mut self) {
        self.count = 0;
    }

    pub(crate) fn insert(&mut self, table: &Table, row: &Value) -> Result<(), Error> {
        let sql = self.next().push("INSERT INTO ").name(table.name);
        for (index, column) in mapping::all_leaves(table).enumerate() {
            sql.push(if index == 0 { " (" } else { ", " }).name(column.name);
        }
        let cells = table.columns.iter().flat_map(|column| mapping::split(column, row.get(column.wire)));
        for (index, (column, value)) in cells.enumerate() {
            sql.push(if index == 0 { ") VALUES (" } else { ", " }).value(column, value)?;
        }
        sql.push(")");
        Ok(())
    }

    pub(crate) fn change(&mut self, table: &Table, change: &RowChange) -> Result<(), Error> {
        let sql = match (&change.before, &change.after) {
            (None, Some(row)) => return self.insert(table, row),
            (_, None) => self.next().push("DELETE FROM ").name(table.name).push(" AS r"),
            (Some(before), Some(after)) => {
                let sql = self.next().push("UPDATE ").name(table.name).push(" AS r");
                for (index, (column, value)) in changed_cells(table, before, after).enumerate() {
                    sql.push(if index == 0 { " SET " } else { ", " }).name(column.name).push(" = ");
                    sql.value(column, value)?;
                }
                sql
            }
        };
        sql.push(" WHERE ").equals(key_column(table), &change.key)?;
        Ok(())
    }

    /// Inserts an event of a row into the outbox.
    pub(crate) fn message(&mut self, system: &str, entity: &str, key: &Value, event: &Value) {
        let sql = self.next().push("INSERT INTO selvedge_outbox (system, entity, key, event) VALUES (");
        sql.constant(system).push(", ").constant(entity).push(", ");
        sql.bind(cell::json_text(key)).push(", ").bind(cell::json_text(event)).push(")");
    }

    /// Inserts texts into one of Selvedge's own tables. `target` is its name with a list of columns, of which the last is
    /// `created_at`. The default of that column has another format than all other timestamps in `SQLite` files of the
    /// first release.
    pub(crate) fn record_with_time(&mut self, target: &'static str, values: &[&str]) -> Result<(), Error> {
        if let Some(now) = self.now {
            let column = Column { name: "created_at", wire: "", ty: ColumnType::Timestamp, mapping: Mapping::Plain };
            self.open_values(target, values).push(", ").value(&column, Some(&now.to_string().into()))?.push(")");
            return Ok(());
        }
        let now = match self.dialect {
            Dialect::Postgres => ", DEFAULT)",
            Dialect::Sqlite => ", strftime('%Y-%m-%dT%H:%M:%f000000Z'))",
        };
        self.open_values(target, values).push(now);
        Ok(())
    }

    fn open_values(&mut self, target: &'static str, values: &[&str]) -> &mut Statement {
        let sql = self.next().push("INSERT INTO ").push(target);
        for (index, value) in values.iter().enumerate() {
            sql.push(if index == 0 { " VALUES (" } else { ", " }).bind(*value);
        }
        sql
    }

    /// Executes the statements. The first also takes the locks, which saves a round trip.
    pub(crate) async fn execute<B: Backend>(
        self,
        connection: &mut B::Connection,
        mut locks: &[LockCall],
    ) -> sqlx::Result<()> {
        for (mut statement, opening) in self.statements {
            if locks.is_empty() {
                // The last write is cheaper as the statement itself.
                let closing = if opening.start == 0 { "" } else { ") " };
                statement.text.replace_range(opening, closing);
            } else {
                statement.push(") SELECT");
                for (index, call) in std::mem::take(&mut locks).iter().enumerate() {
                    statement.push(if index == 0 { " " } else { ", " }).push(call.function());
                    statement.push("(").integer(call.number()).push(")");
                }
            }
            fetch::<B>(connection, statement).await?;
        }
        Ok(())
    }
}

/// The columns that an update sets, each with its new value.
pub(crate) fn changed_cells<'a>(
    table: &'a Table,
    before: &'a Value,
    after: &'a Value,
) -> impl Iterator<Item = (&'a Column, Option<&'a Value>)> {
    let changed = table.columns.iter().filter(|column| before.get(column.wire) != after.get(column.wire));
    changed.flat_map(|column| mapping::split(column, after.get(column.wire)))
}
