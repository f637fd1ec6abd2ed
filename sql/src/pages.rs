//! The calls that read a page of a view.
//!
//! The schema has an SQL view for each query. It applies the filter, and has a column for each value that selects or
//! sorts, in a form that every database compares alike. An index has the same expressions. Each `some` and `all` has
//! such a view too. No two of these columns have the same name, so a subquery needs no alias.

use crate::backend::{Backend, fetch};
use crate::read::select_cell;
use crate::rows::checked;
use crate::statement::Statement;
use crate::transaction::Guard;
use crate::{Database, Error, cell, mapping};
use selvedge::__private::{Comparison, Condition, RelatedTest, SortValue, Subquery};
use selvedge::query::{Page, PageRequest, Query};
use selvedge::storage::{Column, ColumnType, Mapping, Persistent, Table};
use selvedge::wire::Decode;
use serde_json::Value;

impl<S: Persistent<Reply: Decode>, B: Backend> Database<S, B> {
    /// Reads at most `limit` rows of a view, without a lock. `cursor` is the [`next`](Page::next) of the page before.
    ///
    /// # Errors
    /// [`Error::Request`] for a wrong limit or cursor, and as [`read_page`](Self::read_page).
    pub async fn page<Q: Query<Store = S>>(
        &self,
        query: &Q,
        limit: usize,
        cursor: Option<&str>,
    ) -> Result<Page<Q::Row>, Error> {
        let page = self.read_page(&query.request(limit, cursor)?).await?;
        page.decode().map_err(|error| Error::Request(error.into()))
    }

    /// Reads the page that a caller asks for, with its rows as JSON.
    ///
    /// # Errors
    /// If the database could not store a parameter, a row is illegal, or the database fails.
    pub async fn read_page(&self, request: &PageRequest) -> Result<Page<Value>, Error> {
        let call = async {
            let mut connection = self.pool.reader().await?;
            let mut guard = Guard::<B>::for_reading_within(&mut connection, &self.pool).await?;
            let page = read::<S, B>(guard.connection(), request).await;
            drop(guard);

            match page {
                Ok(page) => Ok(page),
                Err(error) => Err(Self::cause(&mut connection, error).await),
            }
        };
        self.pool.in_time(Error::Database, call).await
    }
}

/// Reads a page in one statement, so its rows are those of one instant.
pub(crate) async fn read<S: Persistent, B: Backend>(
    connection: &mut B::Connection,
    request: &PageRequest,
) -> Result<Page<Value>, Error> {
    let table = &S::layout().tables[request.layout().table];
    let ranges = request.ranges();
    if ranges.is_empty() {
        return Ok(request.finish(Vec::new()));
    }
    let mut sql = Statement::new(B::DIALECT);
    select(&mut sql, table, request, S::SUBQUERIES, &ranges)?;
    let rows = fetch::<B>(connection, sql).await?.into_iter();
    let rows = rows.map(|cells| cell::load_row(table, cells.into_iter().skip(1), |row| checked::<S>(table, row)));
    Ok(request.finish(rows.collect::<Result<_, _>>()?))
}

/// Selects the first rows of each range, and the first of all these.
fn select(
    sql: &mut Statement,
    table: &Table,
    request: &PageRequest,
    subqueries: &[Subquery],
    ranges: &[Vec<Condition>],
) -> Result<(), Error> {
    sql.push("SELECT NULL");
    mapping::all_leaves(table).for_each(|column| select_cell(sql, column));
    if let [range] = ranges {
        return from_range(sql, request, subqueries, range);
    }

    sql.push(" FROM (");
    for (index, range) in ranges.iter().enumerate() {
        sql.push(if index == 0 { "" } else { " UNION ALL " });
        from_range(sql.push("SELECT * FROM (SELECT *"), request, subqueries, range)?;
        sql.push(") t");
    }
    first_rows(sql.push(") t"), request, &[]);
    Ok(())
}

/// Appends the clauses from `FROM` to `LIMIT` for the first rows of one range.
fn from_range(
    sql: &mut Statement,
    request: &PageRequest,
    subqueries: &[Subquery],
    range: &[Condition],
) -> Result<(), Error> {
    sql.push(" FROM ").name(request.layout().sql_view).push(" t");
    for (index, condition) in range.iter().enumerate() {
        compare(sql.push(if index == 0 { " WHERE " } else { " AND " }), request, condition)?;
    }
    if let Some(test) = &request.layout().related {
        test_related(sql.push(if range.is_empty() { " WHERE " } else { " AND " }), request, subqueries, test)?;
    }
    first_rows(sql, request, range);
    Ok(())
}

/// Appends the filter after the index.
fn test_related(
    sql: &mut Statement,
    request: &PageRequest,
    subqueries: &[Subquery],
    test: &RelatedTest,
) -> Result<(), Error> {
    match test {
        RelatedTest::All(parts) | RelatedTest::Any(parts) => {
            let is_all = matches!(test, RelatedTest::All(_));
            sql.push("(").truth(is_all);
            for part in *parts {
                test_related(sql.push(if is_all { " AND " } else { " OR " }), request, subqueries, part)?;
            }
            sql.push(")")
        }
        RelatedTest::Column(number) => return test_numbered(sql, request, subqueries, *number),
        RelatedTest::Given(path, is_some) => sql.truth(request.parameter(path).is_some() == *is_some),
        RelatedTest::Compares(selector) => match request.condition(selector) {
            Some(condition) => return compare(sql, request, &condition),
            None => sql.truth(false),
        },
    };
    Ok(())
}

/// Appends a subquery, one of its comparisons with the outer row, or a condition that an SQL view computes.
fn test_numbered(
    sql: &mut Statement,
    request: &PageRequest,
    subqueries: &[Subquery],
    number: usize,
) -> Result<(), Error> {
    let own = || subqueries.iter().filter(|it| it.query == request.index());
    if let Some(subquery) = own().find(|it| it.number == number) {
        sql.push(if subquery.exists { "" } else { "NOT " }).push("EXISTS (SELECT 1 FROM ").name(subquery.sql_view);
        test_related(sql.push(" WHERE "), request, subqueries, &subquery.test)?;
        sql.push(")");
    } else if let Some(it) = own().flat_map(|it| it.correlations).find(|it| it.number == number) {
        sql.push("selvedge_").number(it.searched).push(operator(it.comparison)).push("selvedge_").number(it.own);
    } else {
        sql.push("selvedge_test_").number(number);
    }
    Ok(())
}

fn operator(comparison: Comparison) -> &'static str {
    match comparison {
        Comparison::Eq => " = ",
        Comparison::Lt => " < ",
        Comparison::Le => " <= ",
        Comparison::Gt => " > ",
        Comparison::Ge => " >= ",
    }
}

fn compare(sql: &mut Statement, request: &PageRequest, condition: &Condition) -> Result<(), Error> {
    sql.push("selvedge_").number(condition.value).push(operator(condition.comparison));
    let (ty, value) = match &condition.operand {
        SortValue::Int(number) => (ColumnType::Int, Value::from(*number)),
        SortValue::Text(text) => (ColumnType::Text, text.as_str().into()),
        SortValue::Timestamp(instant) => (ColumnType::Timestamp, instant.to_string().into()),
    };
    let name = request.layout().values[condition.value].path[0];
    sql.value(&Column { name, wire: name, ty, mapping: Mapping::Plain }, Some(&value)).map(drop)
}

/// The limit is in the text, because a plan that does not know it may sort all rows instead of reading the index.
fn first_rows<'s>(sql: &'s mut Statement, request: &PageRequest, range: &[Condition]) -> &'s mut Statement {
    // `SQLite` would sort the whole range if its order named an expression that a condition fixes.
    let is_fixed = |value| range.iter().any(|it| it.value == value && it.comparison == Comparison::Eq);
    for (index, (value, descends)) in request.order().iter().filter(|(value, _)| !is_fixed(*value)).enumerate() {
        sql.push(if index == 0 { " ORDER BY " } else { ", " }).push("t.selvedge_").number(*value);
        sql.push(if *descends { " DESC" } else { "" });
    }
    sql.push(" LIMIT ").number(request.rows_needed())
}
