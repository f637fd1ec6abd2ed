//! Finds the *readers* of a source: the rows whose place in an index was computed from it.
//!
//! An index sorts rows into *groups*, such as bookings by their show. If it takes only the bookings with
//! `Show[b.show] in Open`, then `Show[7]` is a *source*, and the bookings of that show are its readers. When the show
//! changes, they become *stale*: their places must be computed again. A source can also be all rows of an entity, or a
//! group of another index.

use super::{IndexKey, IndexSource};
use selvedge_spec::interpret::Value;
use std::collections::BTreeSet;

/// The key that sorts first, so a range from it covers all groups of an index.
const LEAST_KEY: IndexKey = None;

/// The readers of one index, by their sources. A reader is taken out when its source changes.
#[derive(Clone, Default)]
pub(super) struct Readers {
    /// Each source with the key of a reader. The key is always `Some`. As `None` sorts first, a range from
    /// `(source, None)` finds all readers of a source.
    pairs: BTreeSet<(IndexSource, Option<Value>)>,
}

impl Readers {
    pub(super) fn add(&mut self, reader: &Value, sources: &[IndexSource]) {
        self.pairs.extend(sources.iter().map(|source| (source.clone(), Some(reader.clone()))));
    }

    pub(super) fn remove(&mut self, reader: &Value, sources: Box<[IndexSource]>) {
        for source in sources {
            self.pairs.remove(&(source, Some(reader.clone())));
        }
    }

    pub(super) fn take_all(&mut self) -> impl Iterator<Item = Value> {
        std::mem::take(&mut self.pairs).into_iter().filter_map(|(_, reader)| reader)
    }

    /// Moves the readers of a source into `stale`.
    pub(super) fn take_of_source(&mut self, changed: &IndexSource, stale: &mut BTreeSet<Value>) {
        self.take_range(changed.clone(), |source| source == changed, stale);
    }

    /// Moves the readers of any group of the index at this position into `stale`.
    pub(super) fn take_of_index(&mut self, position: usize, stale: &mut BTreeSet<Value>) {
        let is_its_group = |source: &IndexSource| matches!(source, IndexSource::Group(index, _) if *index == position);
        self.take_range(IndexSource::Group(position, LEAST_KEY), is_its_group, stale);
    }

    /// The range begins at `first`, and ends at the first source for which `is_in_range` is false.
    fn take_range(
        &mut self,
        first: IndexSource,
        is_in_range: impl Fn(&IndexSource) -> bool,
        stale: &mut BTreeSet<Value>,
    ) {
        let start = (first, None);
        while let Some(pair @ (source, _)) = self.pairs.range(&start..).next()
            && is_in_range(source)
        {
            let pair = pair.clone();
            self.pairs.remove(&pair);
            let (_, reader) = pair;
            stale.extend(reader);
        }
    }
}
