//! The SQL views of the rows that a query searches with `some` or `all`.
//!
//! Their columns continue the numbers of the query's own view. So a name means the same inside a subquery and outside.

use super::query::{hashed_names, value};
use super::related::{RelatedTest, Search, is_searched};
use super::{SortedValue, StoredQuery, hash};
use crate::ir::{Comparison, Path, System, View};
use crate::spelling::snake;
use std::collections::BTreeSet;

/// The most columns that an index of `PostgreSQL` has.
pub(crate) const MAX_INDEX_COLUMNS: usize = 32;

/// A search as a database answers it.
#[derive(Clone, Debug)]
pub struct StoredSearch<'a> {
    /// The search.
    pub search: &'a Search<'a>,
    /// The name of its SQL view.
    pub name: String,
    /// Its index in [`RelatedTest::numbered`].
    pub number: usize,
    /// The number of the column of the first value.
    pub first_value: usize,
    /// The distinct values of the searched row that are compared with `self` or a parameter.
    pub values: Vec<SortedValue<'a>>,
}

/// The searches of a query.
#[must_use]
pub fn stored_searches<'a>(system: &'a System, view: &View, query: &'a StoredQuery<'a>) -> Vec<StoredSearch<'a>> {
    let stem = snake(view.name.as_str());
    let stem = &stem[..stem.floor_char_boundary(32)];

    let mut searches: Vec<StoredSearch<'a>> = Vec::new();
    for (number, test) in query.related.iter().flat_map(RelatedTest::numbered).enumerate() {
        let RelatedTest::Search(search) = test else { continue };
        let mut seen = BTreeSet::new();
        let paths = search.test.values().into_iter().filter(|path| is_searched(&path.root) && seen.insert(*path));
        let values: Vec<_> = paths.map(|path| value(system, system.entity(search.entity), path)).collect();

        let content = hash([query.name.as_str()].into_iter().chain(values.iter().flat_map(hashed_names)));
        let name = format!("selvedge_search_{stem}_{}_{:08x}", searches.len(), content >> 32);
        let first_value = searches.last().map_or(query.values.len(), |last| last.first_value + last.values.len());
        searches.push(StoredSearch { search, name, number, first_value, values });
    }
    searches
}

impl StoredSearch<'_> {
    /// The index of a path in [`values`](Self::values).
    #[must_use]
    pub fn position(&self, path: &Path) -> usize {
        self.values.iter().take_while(|value| value.path != path).count()
    }

    /// The positions of the values in the index of the search.
    ///
    /// Only the first range narrows what a database reads. A lower limit comes first, because it skips the past, and
    /// that is the part of a table that grows.
    #[must_use]
    pub fn index(&self) -> Vec<usize> {
        let mut compared = self.search.indexed();
        compared.sort_by_key(|(_, comparison)| match comparison {
            Comparison::Eq => 0,
            Comparison::Gt | Comparison::Ge => 1,
            Comparison::Lt | Comparison::Le | Comparison::Ne => 2,
        });

        let mut seen = BTreeSet::new();
        let positions = compared.into_iter().map(|(path, _)| self.position(path));
        positions.filter(|position| seen.insert(*position)).take(MAX_INDEX_COLUMNS).collect()
    }
}
