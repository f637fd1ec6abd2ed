//! Queries for rows. Several are joined by `UNION ALL`: the first column of a result row tags its query.

use crate::backend::driver::Dialect;
use crate::backend::{Backend, fetch};
use crate::clock::CLOCK;
use crate::filter::{Filter, state_column};
use crate::statement::Statement;
use crate::transaction::Owner;
use crate::{Error, cell, erased_keys, mapping};
use selvedge::storage::{Column, ColumnType, Persistent, SqlType, StorageLayout, Table};

/// The tag of a row with an accepted version and the isolation level.
pub(crate) const VERSION: &str = "version";
/// The tag of a row with the command and the reply of an idempotency key.
pub(crate) const REQUEST: &str = "request";

/// The effect of a read on hand-written statements, which take no advisory locks.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum RowLock {
    None,
    /// They cannot change the row until the commit.
    ForUpdate,
}

pub(crate) struct Query {
    pub(crate) statement: Statement,
    /// The number of columns after the tag.
    width: usize,
}

impl Query {
    pub(crate) fn new(dialect: Dialect, layout: &StorageLayout) -> Self {
        let width = layout.tables.iter().map(|table| mapping::all_leaves(table).count()).max().unwrap_or(2);
        Self { statement: Statement::new(dialect), width }
    }

    /// Begins a query, up to the opening quote of its tag.
    pub(crate) fn select(&mut self) -> &mut Statement {
        self.statement.push(if self.statement.text.is_empty() { "SELECT '" } else { " UNION ALL SELECT '" })
    }

    /// Ends the columns of a query that has so many after its tag.
    pub(crate) fn pad(&mut self, columns: usize) -> &mut Statement {
        (columns..self.width).fold(&mut self.statement, |statement, _| statement.push(", NULL"))
    }

    pub(crate) fn versions(&mut self, system: &str, owner: Owner) {
        let level = match (self.statement.dialect, owner) {
            (Dialect::Postgres, Owner::Caller) => "current_setting('transaction_isolation')",
            _ => "NULL",
        };
        self.select().push(VERSION).push("', version, ").push(level);
        self.pad(2).push(" FROM selvedge_schema WHERE system = ").constant(system);
    }

    pub(crate) fn request(&mut self, system: &str, owner: &str, key: &str, alias: Option<&str>) {
        let [hidden, hidden_alias] = [key, alias.unwrap_or(key)].map(|key| erased_keys::hidden_key(owner, key));
        self.requests_of(&erased_keys::hidden_owner(system))
            .push(" IN (")
            .bind(hidden)
            .push(", ")
            .bind(hidden_alias)
            .push(")");

        self.requests_of(owner).push(" = ");
        let Some(alias) = alias else {
            self.statement.bind(key);
            return;
        };

        // An earlier release can have stored both spellings, each with a command of its own.
        self.statement.push("coalesce((SELECT key FROM selvedge_requests WHERE system = ").bind(owner);
        self.statement.push(" AND key = ").bind(key).push("), ").bind(alias).push(")");
    }

    /// Begins the query for an idempotency key, up to its comparison.
    fn requests_of(&mut self, owner: &str) -> &mut Statement {
        self.select().push(REQUEST).push("', command, reply");
        self.pad(2).push(" FROM selvedge_requests WHERE system = ").bind(owner).push(" AND key")
    }

    /// Selects the clock of `PostgreSQL`. Its `now()` would be the start of the transaction, before the wait for locks.
    pub(crate) fn clock(&mut self) {
        self.select().push(CLOCK).push("', CAST(floor(extract(epoch FROM clock_timestamp()) * 1000) AS text)");
        self.pad(1);
    }

    pub(crate) fn rows(
        &mut self,
        tag: usize,
        table: &Table,
        filter: Filter<'_>,
        states: &[&str],
        lock: RowLock,
    ) -> Result<(), Error> {
        let is_postgres = self.statement.dialect == Dialect::Postgres;
        let sql = self.select().number(tag).push("'");
        mapping::all_leaves(table).for_each(|column| select_cell(sql, column));
        let sql = self.pad(mapping::all_leaves(table).count()).push(" FROM (SELECT *");
        source(sql, table, filter, states)?;
        sql.push(if lock == RowLock::ForUpdate && is_postgres { " FOR NO KEY UPDATE) t" } else { ") t" });
        Ok(())
    }
}

/// Appends `FROM` and `WHERE` for the rows `r` of a read.
pub(crate) fn source(sql: &mut Statement, table: &Table, filter: Filter<'_>, states: &[&str]) -> Result<(), Error> {
    sql.push(" FROM ").name(table.name).push(" r WHERE ");
    match filter.equality(table) {
        Some((column, value)) => sql.equals(column, value)?,
        None => sql.truth(true),
    };
    if !states.is_empty() {
        is_in(sql.push(" AND "), table, states);
    }
    Ok(())
}

/// Appends the condition that the row `r` is in one of some states.
pub(crate) fn is_in<'s>(sql: &'s mut Statement, table: &Table, states: &[&str]) -> &'s mut Statement {
    // The language allows no quotes in a spelling.
    let column = state_column(table);
    let stored: Vec<&str> = states.iter().map(|state| mapping::spelled(column, state)).collect();
    sql.push("r.").name(column.name).push(" IN ('").push(&stored.join("', '")).push("')")
}

/// Appends a comma and a column of the row `t` as text.
pub(crate) fn select_cell(sql: &mut Statement, column: &Column) {
    cell_of(sql.push(", "), "t", column);
}

/// Appends a column of a row as text.
pub(crate) fn cell_of<'s>(sql: &'s mut Statement, row: &str, column: &Column) -> &'s mut Statement {
    // Names are qualified, because SQLite takes an unknown name in quotes for a string.
    if sql.dialect == Dialect::Postgres && column.ty == ColumnType::Timestamp {
        let has_zone = !matches!(mapping::sql_type(column), Some(SqlType::Timestamp(_) | SqlType::Date));
        sql.push("(to_json(").push(row).push(".").name(column.name);
        sql.push(if has_zone { " AT TIME ZONE 'UTC'" } else { "" }).push(") #>> '{}') || 'Z'")
    } else {
        sql.push("CAST(").push(row).push(".").name(column.name).push(" AS text)")
    }
}

/// The index in the tag of a row that [`Query::rows`] selected.
pub(crate) fn tag_index(tag: Option<&str>) -> usize {
    tag.and_then(|tag| tag.parse().ok()).expect("the query tags its rows with numbers")
}

/// Reads all rows of a system in one statement.
pub(crate) async fn all_rows<S: Persistent, B: Backend>(connection: &mut B::Connection) -> Result<S, Error> {
    let mut query = Query::new(B::DIALECT, S::layout());
    for (index, table) in S::layout().tables.iter().enumerate() {
        query.rows(index, table, Filter::All, &[], RowLock::None)?;
    }
    let mut store = S::default();
    for cells in fetch::<B>(connection, query.statement).await? {
        let table = &S::layout().tables[tag_index(cells[0].as_deref())];
        cell::load_row(table, cells.into_iter().skip(1), |row| store.load_unchecked(table.entity, &row))?;
    }
    Ok(store)
}
