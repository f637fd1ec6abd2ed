//! Explains why the database has refused the writes of a command.

use super::{Request, Stop};
use crate::filter::is_indexed;
use crate::{Error, error};
use selvedge::storage::{Persistent, RowChange, Selection};
use selvedge::wire::Decode;

/// An entry of an index of `PostgreSQL` has at most 2,704 bytes, so a value of this size fits with its state.
const INDEXABLE_BYTES: usize = 2000;

impl<S: Persistent<Reply: Decode>> Request<'_, S> {
    /// Classifies the failure of a write.
    pub(super) fn explain(
        error: sqlx::Error,
        addressed: &Selection,
        changes: &[RowChange],
        has_snapshot: bool,
    ) -> Stop {
        let Some(refusal) = error.as_database_error() else { return error.into() };
        if refusal.is_check_violation() {
            let (table, key) = Self::row(addressed);
            let problem = format!("a constraint refuses the result of the command: {}", refusal.message());
            return Error::Row { table: table.name, key: key.to_string(), problem }.into();
        }
        // A row or an idempotency key has appeared that the command did not see.
        let is_read = |name| name == "selvedge_requests" || S::layout().tables.iter().any(|table| table.name == name);
        if refusal.is_unique_violation()
            && refusal.constraint().is_some_and(|name| name.ends_with("_pkey"))
            && refusal.table().is_some_and(is_read)
        {
            return if has_snapshot { Error::Conflict(error).into() } else { Stop::KeyTaken(error) };
        }
        // The code stands for any limit of the server, and does not name the column.
        if error::code(&error).as_deref() == Some("54000")
            && let Some(column) = changes.iter().find_map(Self::long_indexed_column)
        {
            return Error::Value { column, problem: "it is too long for an index: use at most 2000 bytes" }.into();
        }
        error.into()
    }

    fn long_indexed_column(change: &RowChange) -> Option<&'static str> {
        let row = change.after.as_ref()?;
        let columns = S::layout().tables[change.table].columns.iter().enumerate();
        let values = S::QUERIES.iter().filter(|query| query.table == change.table).flat_map(|query| query.values);
        let is_sorted = |wire| values.clone().any(|value| value.path[0] == wire);
        let indexed = columns.filter(|(index, it)| is_indexed(S::layout(), change.table, *index) || is_sorted(it.wire));
        let sizes = indexed.filter_map(|(_, column)| Some((row.get(column.wire)?.to_string().len(), column.name)));
        // The index of a view has several columns, which can be too long together.
        let is_long = sizes.clone().map(|(size, _)| size).sum::<usize>() > INDEXABLE_BYTES;
        if is_long { sizes.max().map(|(_, name)| name) } else { None }
    }
}
