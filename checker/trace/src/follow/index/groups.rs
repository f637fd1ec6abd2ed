//! The groups of one index, with the counts and sums from which an aggregate is answered.
//!
//! The *place* of a row is its group, or outside all groups, or unknown. The *summary* of an index says which of these
//! numbers its aggregate reads.

use super::{IndexKey, IndexPlace, Summary};
use selvedge_spec::interpret::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The rows of an index that have the same [`IndexKey`].
#[derive(Clone, Default)]
pub(crate) struct IndexGroup {
    pub(crate) count: i64,
    /// The sum of the amounts that the rows have in their [`IndexPlace::In`].
    pub(crate) sum: i128,
    /// Only for [`Summary::Keys`].
    pub(crate) keys: BTreeSet<Value>,
}

/// The groups that have at least one row.
#[derive(Clone, Default)]
pub(crate) struct Groups {
    by_key: BTreeMap<IndexKey, IndexGroup>,
    /// The number of rows whose place is unknown.
    unknown: i64,
    /// The number of rows that are not the first of their group.
    duplicates: i64,
}

/// The facts that every reader of an index depends on, whichever group it reads.
#[derive(PartialEq, Eq)]
pub(super) struct OverallFacts {
    has_unknown: bool,
    breaks_uniqueness: bool,
}

impl Groups {
    pub(crate) fn get(&self, key: &IndexKey) -> Option<&IndexGroup> {
        self.by_key.get(key)
    }

    /// Returns true if the place of some row is unknown.
    pub(crate) fn has_unknown(&self) -> bool {
        self.unknown > 0
    }

    /// Returns true if some group has several rows.
    pub(crate) fn has_duplicates(&self) -> bool {
        self.duplicates > 0
    }

    pub(super) fn overall(&self, summary: Summary) -> OverallFacts {
        OverallFacts {
            has_unknown: self.has_unknown(),
            breaks_uniqueness: matches!(summary, Summary::Unique(_)) && self.has_duplicates(),
        }
    }

    /// Adds a row to a place. Returns the key of its group, if the readers of that group can notice the change.
    pub(super) fn enter<'p>(&mut self, summary: Summary, row: &Value, place: &'p IndexPlace) -> Option<&'p IndexKey> {
        let IndexPlace::In(key, amount) = place else {
            self.unknown += i64::from(*place == IndexPlace::Unknown);
            return None;
        };

        let group = self.by_key.entry(key.clone()).or_default();
        let has_other_rows = group.count > 0;
        group.count += 1;
        group.sum += *amount;
        if matches!(summary, Summary::Keys) {
            group.keys.insert(row.clone());
        }

        self.duplicates += i64::from(has_other_rows);
        if is_noticed(summary, has_other_rows) { Some(key) } else { None }
    }

    /// Takes a row from the place that it has entered. The result is like that of [`Self::enter`].
    pub(super) fn leave<'p>(&mut self, summary: Summary, row: &Value, place: &'p IndexPlace) -> Option<&'p IndexKey> {
        let IndexPlace::In(key, amount) = place else {
            self.unknown -= i64::from(*place == IndexPlace::Unknown);
            return None;
        };

        let group = self.by_key.get_mut(key)?;
        group.count -= 1;
        group.sum -= *amount;
        group.keys.remove(row);
        let has_other_rows = group.count > 0;
        if !has_other_rows {
            self.by_key.remove(key);
        }

        self.duplicates -= i64::from(has_other_rows);
        if is_noticed(summary, has_other_rows) { Some(key) } else { None }
    }
}

/// Returns true if the readers of a group can notice that one row enters or leaves it.
fn is_noticed(summary: Summary, has_other_rows: bool) -> bool {
    match summary {
        // Its readers ask only whether the group has a row.
        Summary::Any => !has_other_rows,
        // Its readers depend on no single group, but on the `OverallFacts`.
        Summary::Unique(_) => false,
        Summary::Count | Summary::Sum(_) | Summary::Keys => true,
    }
}
