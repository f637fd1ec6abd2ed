//! The values by which a query selects and sorts, in expressions that an index can store and every database orders alike.

use super::{Scope, Stored, Translated};
use crate::dialect::Dialect;
use selvedge_spec::ir::{Expr, Lookup, Slot, Step};
use selvedge_spec::storage::{SortKind, SortedValue, StoredType};

impl Scope<'_> {
    /// The parts of a key in JSON, if a lookup compares these and not the whole, which the primary key would find.
    pub(crate) fn compared_key(&self, lookup: &Lookup) -> Translated<Option<Vec<String>>> {
        let row = &Self::of_index(self.translator, lookup.entity).rows[0];
        let key = row.value(Slot::Key);
        let is_json = matches!(key, Stored::Column(column, _) if column.ty == StoredType::Json);
        let is_whole =
            self.translator.dialect == Dialect::Postgres && matches!(self.path(&lookup.key)?.0, Stored::Column(..));
        if is_json && !is_whole { self.leaves(&key, &row.table.entity.key.ty).map(Some) } else { Ok(None) }
    }

    /// An integer, a text or an instant; `NULL` if the row lacks the value.
    pub(crate) fn sorted(&self, value: &SortedValue<'_>) -> Translated {
        let (dialect, path) = (self.translator.dialect, Expr::Path(value.path.clone()));
        let ranks = |tests: Vec<String>| {
            let cases = tests.iter().enumerate().map(|(rank, test)| format!(" WHEN {test} THEN {rank}"));
            format!("CASE{} END", cases.collect::<String>())
        };
        Ok(match &value.kind {
            SortKind::Bool => ranks(vec![self.is(&path, false)?, self.is(&path, true)?]),
            // Stored spellings and the labels of an enum can have another order than the declared one.
            SortKind::Choice(names) => {
                let is_state = value.path.steps == [Step::Slot(Slot::State)];
                let stored =
                    if is_state { self.row(&value.path.root)?.value(Slot::State) } else { self.path(value.path)?.0 };
                ranks(names.iter().map(|(declared, _)| stored.is_one_of(dialect, &[declared])).collect())
            }
            // A mapped column, and a text inside JSON, have the collation of their table or database.
            SortKind::Text => format!("({}) COLLATE {}", self.operand(&path)?, dialect.choose("\"C\"", "BINARY")),
            SortKind::Int | SortKind::Timestamp => self.operand(&path)?,
        })
    }
}
