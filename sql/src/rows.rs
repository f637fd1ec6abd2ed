//! The calls that read single rows, and decode those of the user's own queries.

use crate::backend::{Backend, fetch};
use crate::filter::Filter;
use crate::read::{Query, RowLock, cell_of};
use crate::statement::Statement;
use crate::transaction::Guard;
use crate::{Database, Error, cell, mapping};
use selvedge::serve::RowRequest;
use selvedge::storage::{Persistent, StoredRow, Table};
use selvedge::wire::{self, Decode, WireError};
use serde_json::Value;

impl<S: Persistent<Reply: Decode>, B: Backend> Database<S, B> {
    /// Reads a row without a lock, as in `find::<AnyPayment>(&id)`. Like every stored row, it may be older than a rule,
    /// and loads although it breaks that.
    ///
    /// # Errors
    /// If the row is illegal, or the database fails.
    pub async fn find<R: StoredRow<Store = S>>(&self, key: &R::Key) -> Result<Option<R>, Error> {
        let key = wire::to_value(key).map_err(|error| Error::Request(error.into()))?;
        self.row(&S::layout().tables[R::TABLE], &key, |row| wire::from_value_unchecked(&row)).await
    }

    /// Like [`find`](Self::find), with the name of the entity and the key in its wire format.
    ///
    /// # Errors
    /// As [`find`](Self::find), and if the entity is unknown.
    pub async fn get<Row: Decode>(&self, entity: &str, key: impl Into<Value>) -> Result<Option<Row>, Error> {
        let table = S::layout().tables.iter().find(|table| table.entity == entity);
        let table = table.ok_or_else(|| Error::UnknownEntity(entity.to_owned()))?;
        self.row(table, &key.into(), |row| wire::from_value_unchecked(&row)).await
    }

    /// Reads the row that a caller asks for, as JSON. One that the caller may not see counts as absent.
    ///
    /// # Errors
    /// As [`find`](Self::find).
    pub async fn read_row(&self, request: &RowRequest) -> Result<Option<Value>, Error> {
        let table = &S::layout().tables[request.table()];
        let admitted = |row| request.admits(&row).then(|| checked::<S>(table, row)).transpose();
        Ok(self.row(table, request.key(), admitted).await?.flatten())
    }

    /// The text after `SELECT` in a query of your own whose rows [`decode`](Self::decode) reads. `alias` is the name of
    /// the table in that query. It becomes SQL as it is.
    #[must_use]
    pub fn columns<R: StoredRow<Store = S>>(&self, alias: &'static str) -> String {
        let mut sql = Statement::new(B::DIALECT);
        for (index, column) in mapping::all_leaves(&S::layout().tables[R::TABLE]).enumerate() {
            // With the name of the column, `ORDER BY` would sort by this text instead of the stored value.
            cell_of(sql.push(if index == 0 { "" } else { ", " }), alias, column)
                .push(" AS ")
                .push(&own_name::<R>(index));
        }
        sql.text
    }

    /// Decodes a row of a query of your own that selects [`columns`](Self::columns), and perhaps more.
    ///
    /// # Errors
    /// If the row lacks these columns, or is illegal.
    pub fn decode<R: StoredRow<Store = S>>(&self, row: &B::Row) -> Result<R, Error> {
        let table = &S::layout().tables[R::TABLE];
        let cells = (0..mapping::all_leaves(table).count()).map(|index| B::cell(row, &own_name::<R>(index)));
        let cells = cells.collect::<Result<Vec<_>, _>>().map_err(|_| Error::Value {
            column: table.name,
            problem: "the query does not select the columns of this table: put `columns` after `SELECT`",
        })?;
        cell::load_row(table, cells.into_iter(), |row| wire::from_value_unchecked(&row))
    }

    async fn row<T>(
        &self,
        table: &Table,
        key: &Value,
        load: impl FnOnce(Value) -> Result<T, WireError>,
    ) -> Result<Option<T>, Error> {
        let mut query = Query::new(B::DIALECT, S::layout());
        query.rows(0, table, Filter::Key(key), &[], RowLock::None)?;

        let call = async {
            let mut connection = self.pool.reader().await?;
            let mut guard = Guard::<B>::for_reading_within(&mut connection, &self.pool).await?;
            Ok(fetch::<B>(guard.connection(), query.statement).await?.pop())
        };
        let found = self.pool.in_time(Error::Database, call).await?;
        found.map(|cells| cell::load_row(table, cells.into_iter().skip(1), load)).transpose()
    }
}

/// The name of a selected column. It differs between tables, so one query can join several.
fn own_name<R: StoredRow>(index: usize) -> String {
    format!("selvedge_{}_{index}", R::TABLE)
}

/// Returns a row if the declaration allows it.
pub(crate) fn checked<S: Persistent>(table: &Table, row: Value) -> Result<Value, WireError> {
    S::default().load_unchecked(table.entity, &row).map(|()| row)
}
