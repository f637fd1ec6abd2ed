//! Lets the database compute `count`, `sum`, `some` and `all` over the rows of a selection.

use crate::backend::Cells;
use crate::backend::driver::Dialect;
use crate::filter::Filter;
use crate::read::{self, Query};
use crate::statement::Statement;
use crate::{Error, cell, mapping};
use selvedge::__private::{RowTest, Total, TotalKind};
use selvedge::storage::{Column, ColumnType, Selection, SqlType, Table, Term};
use serde_json::Value;

/// The start of the tag of a total. The index of its selection, a space and its own index follow.
const TAG: &str = "total ";

/// Writes the queries for the totals of one selection.
pub(crate) struct Totals<'a> {
    pub(crate) table: &'a Table,
    pub(crate) selection: &'a Selection,
    /// See [`values_of`](selvedge::__private::values_of).
    pub(crate) values_of: &'a dyn Fn(&Term) -> Option<Vec<Value>>,
}

impl Totals<'_> {
    /// Adds the totals to a query. Returns false, and adds nothing, if the rows are needed: there are no totals, or the
    /// database could not compare one of the values exactly.
    pub(crate) fn add(&self, query: &mut Query, tag: usize, totals: &[(usize, &Total)]) -> bool {
        let text = query.statement.text.len();
        let parameters = query.statement.parameters.len();

        for (index, total) in totals {
            query.select().push(TAG).number(tag).push(" ").number(*index).push("', ");
            if self.total(query, total).is_none() {
                query.statement.text.truncate(text);
                query.statement.parameters.truncate(parameters);
                return false;
            }
        }
        !totals.is_empty()
    }

    /// Selects two numbers, of which the second counts 2^32 times.
    fn total(&self, query: &mut Query, total: &Total) -> Option<()> {
        let sql = &mut query.statement;
        match total.kind {
            TotalKind::Exists | TotalKind::Count => sql.push("CAST(count(*) AS text), NULL"),
            // A sum of `SQLite` fails beyond 64 bits, even on its way. Those of the halves have room for 2^31 rows.
            TotalKind::Sum(column, true) if sql.dialect == Dialect::Sqlite => {
                let name = self.table.columns[column].name;
                sql.push("CAST(sum(r.").name(name).push(" & 4294967295) AS text), ");
                sql.push("CAST(sum(r.").name(name).push(" >> 32) AS text)")
            }
            TotalKind::Sum(column, _) => {
                sql.push("CAST(sum(r.").name(self.table.columns[column].name).push(") AS text), NULL")
            }
        };

        let (open, close) = if total.kind == TotalKind::Exists { (" FROM (SELECT 1", " LIMIT 1) t") } else { ("", "") };
        let sql = query.pad(2).push(open);
        read::source(sql, self.table, Filter::of(self.table, self.selection), self.selection.read.states).ok()?;
        self.test(sql.push(" AND "), &total.test)?.push(close);
        Some(())
    }

    fn test<'s>(&self, sql: &'s mut Statement, test: &RowTest) -> Option<&'s mut Statement> {
        let columns = self.table.columns;
        Some(match test {
            RowTest::All(parts) | RowTest::Any(parts) => {
                let is_all = matches!(test, RowTest::All(_));
                sql.push("(").truth(is_all);
                for part in *parts {
                    self.test(sql.push(if is_all { " AND " } else { " OR " }), part)?;
                }
                sql.push(")")
            }
            RowTest::In(states) => read::is_in(sql, self.table, states),
            RowTest::Has(column, is_some) => {
                sql.push(if *is_some { "NOT (" } else { "(" }).truth(true);
                for leaf in mapping::leaves(&columns[*column]) {
                    sql.push(" AND r.").name(leaf.name).push(" IS NULL");
                }
                sql.push(")")
            }
            RowTest::Given(term, is_some) => sql.truth((self.values_of)(term)?.is_empty() != *is_some),
            RowTest::Compares(column, operator, term) => match (self.values_of)(term)?.first() {
                Some(value) => compare(sql, &columns[*column], operator, value)?,
                None => sql.truth(false),
            },
            RowTest::Columns(left, operator, right) => {
                left_side(sql, &columns[*left], operator).push("r.").name(columns[*right].name)
            }
        })
    }
}

fn compare<'s>(sql: &'s mut Statement, column: &Column, operator: &str, value: &Value) -> Option<&'s mut Statement> {
    Some(match (column.ty, mapping::sql_type(column)) {
        (ColumnType::Int, None | Some(SqlType::Integer(_))) => {
            left_side(sql, column, operator).integer(value.as_i64()?)
        }
        // Outside a subquery, `PostgreSQL` would convert the text again for each row.
        (ColumnType::Timestamp, None) => {
            left_side(sql, column, operator).push("(SELECT ").value(column, Some(value)).ok()?.push(")")
        }
        // An existing column can have a collation that takes different texts for equal.
        (ColumnType::Text, None | Some(SqlType::Text | SqlType::Varchar(_))) => {
            let text = cell::encode(sql.dialect, column, value).ok()?;
            let collation = if sql.dialect == Dialect::Postgres { " COLLATE \"C\"" } else { " COLLATE BINARY" };
            left_side(sql, column, operator).bind(text).push(collation)
        }
        _ if operator == "==" => sql.push("(").equals(column, value).ok()?.push(")"),
        _ if operator == "!=" => sql.push("NOT (").equals(column, value).ok()?.push(")"),
        _ => return None,
    })
}

fn left_side<'s>(sql: &'s mut Statement, column: &Column, operator: &str) -> &'s mut Statement {
    sql.push("r.").name(column.name).push(" ").push(if operator == "==" { "=" } else { operator }).push(" ")
}

/// The index of the selection and that of the total, if a row of the result has a total.
pub(crate) fn indexes(cells: &Cells) -> Option<(usize, usize)> {
    let (selection, total) = cells[0].as_deref()?.strip_prefix(TAG)?.split_once(' ')?;
    Some((selection.parse().ok()?, total.parse().ok()?))
}

/// The value in such a row. A sum over no rows is `NULL`.
pub(crate) fn value(table: &Table, cells: &Cells) -> Result<i64, Error> {
    let [Ok(low), Ok(high)] = [1, 2].map(|index| cells[index].as_deref().unwrap_or("0").parse::<i128>()) else {
        let problem = "a summed column contains no Int: the audit finds the row".to_owned();
        return Err(Error::Row { table: table.name, key: "?".to_owned(), problem });
    };

    let sum = low + (high << 32);
    Ok(sum.try_into().unwrap_or(if sum < 0 { i64::MIN } else { i64::MAX }))
}
