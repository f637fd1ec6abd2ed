//! Follows the references of a view by joins, which a database can also read backwards, from the rows that are referred to.

use super::{Scope, Stored, Translated};
use crate::dialect::Dialect;
use selvedge_spec::ir::{Lookup, Path, Root};
use selvedge_spec::storage::StoredType;

impl Scope<'_> {
    /// Binds the row of a lookup, and returns the joins for it that the scope has lacked.
    pub(crate) fn join(&mut self, lookup: &Lookup) -> Translated {
        let earlier = if let Root::Other(inner) = &lookup.key.root { self.join(inner)? } else { String::new() };
        let mut row = self.row(&Root::Other(Box::new(lookup.clone())))?;
        let Some(filter) = row.filter.take() else { return Ok(earlier) };

        let joins = format!("{earlier}\n    LEFT JOIN {} ON {filter}", row.source());
        self.joined.push((lookup.clone(), row));
        Ok(joins)
    }

    /// The values that the join of a lookup compares in the referring row, which is that of this scope.
    pub(crate) fn compared_reference(&self, lookup: &Lookup) -> Translated<Vec<String>> {
        let (reference, ty) = self.path(&Path { root: Root::Row, steps: lookup.key.steps.clone() })?;
        match &reference {
            Stored::Column(column, sql)
                if column.ty != StoredType::Json || self.translator.dialect == Dialect::Postgres =>
            {
                Ok(vec![sql.clone()])
            }
            Stored::Parts(parts) => Ok(parts.iter().map(Stored::presence).collect()),
            _ => self.leaves(&reference, ty),
        }
    }
}
