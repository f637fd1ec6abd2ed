//! Indexes that answer aggregates (`all`, `some`, `count`, `sum`, `unique`) without reading all rows.
//!
//! They are maintained incrementally. Each row has an [`IndexPlace`] in each index of its entity, and the index remembers the
//! [`IndexSource`]s from which that place was computed. A change marks the row itself and the rows that have read it as
//! *stale*. Only those are computed again, and an index with a stale row answers nothing.
//!
//! For `count(b in Booking: b in Held && b.show == s.id)`, the place of a held booking is the group of its show, and
//! any other booking is outside. When a booking of show 7 is cancelled, it alone becomes stale, and [`Indexes::put`]
//! lowers the count of group 7.
//!
//! There, `b in Held` is a *filter*, and `b.show == s.id` a *join*: an equality with a value from outside the
//! aggregate, by which the rows are grouped. An index's *plan* has both, and its *summary* says what is kept of each
//! group, here the count.
//!
//! The index of an inner aggregate must precede those that enclose it: a change is passed on only to later indexes.
//!
//! Without an answer, or if a part of it is unknown, the evaluator reads all rows. So an index changes only the speed.

mod plan;
mod reads;
mod refresh;

pub(crate) use plan::{IndexPlan, IndexPlans, Summary};
pub(crate) use reads::Reads;

use super::symbolic::RowRef;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{EntityId, Expr};
use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// The signs with which a row counts when it enters a place, and when it leaves one.
const ENTER: i64 = 1;
const LEAVE: i64 = -1;

/// The value that the rows of a group share; a record if there are several joins.
pub(crate) type IndexKey = Option<Value>;

/// The key that sorts first, so a range from it covers all groups of an index.
const LEAST_KEY: IndexKey = None;

/// The place of a row in an index.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum IndexPlace {
    /// The row is absent or fails a filter.
    Outside,
    /// The place depends on something unknown.
    Unknown,
    /// The group, and the amount that the row adds to its sum.
    In(IndexKey, i64),
}

/// Something that an evaluation has read besides its own row.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum IndexSource {
    Row(EntityId, Value),
    AllRows(EntityId),
    /// A group of the index at this position.
    Group(usize, IndexKey),
}

/// Limits and records the reads of an evaluation.
pub(crate) struct Meter {
    /// The number of rows that may still be read; `None` after a read was refused.
    left: Cell<Option<usize>>,
    sources: RefCell<Vec<IndexSource>>,
}

impl Meter {
    pub(crate) fn new(rows: usize) -> Self {
        Self { left: Some(rows).into(), sources: RefCell::default() }
    }

    /// Returns true if this many rows may be read.
    pub(crate) fn pay(&self, rows: usize) -> bool {
        self.left.update(|left| left?.checked_sub(rows));
        self.left().is_some()
    }

    pub(crate) fn left(&self) -> Option<usize> {
        self.left.get()
    }

    pub(crate) fn record(&self, source: IndexSource) {
        let mut sources = self.sources.borrow_mut();
        if sources.last() != Some(&source) {
            sources.push(source);
        }
    }

    pub(crate) fn take_sources(&self) -> Box<[IndexSource]> {
        self.sources.take().into()
    }
}

/// The rows of an index that have the same [`IndexKey`].
#[derive(Clone, Default)]
pub(crate) struct IndexGroup {
    pub(crate) count: i64,
    pub(crate) sum: i128,
    /// Only for [`Summary::Keys`].
    pub(crate) keys: BTreeSet<Value>,
}

/// The place of a row, with the sources from which it was computed.
#[derive(Clone)]
struct Placement {
    place: IndexPlace,
    sources: Box<[IndexSource]>,
}

/// The rows of one entity, grouped as an [`IndexPlan`] says.
#[derive(Clone, Default)]
pub(crate) struct Index {
    pub(crate) groups: BTreeMap<IndexKey, IndexGroup>,
    /// The number of rows whose place is unknown.
    pub(crate) unknown: i64,
    /// The number of rows that are not the first of their group.
    pub(crate) duplicates: i64,
    /// The placement of each row. Rows that are outside and have read nothing are left out.
    places: BTreeMap<Value, Placement>,
    /// Each source with the key of a *reader*: a row whose place was computed from it. The key is always `Some`. As
    /// `None` sorts first, a range from `(source, None)` finds all readers of a source.
    readers: BTreeSet<(IndexSource, Option<Value>)>,
    /// The keys of the rows whose place has to be computed again.
    stale: BTreeSet<Value>,
    /// True if the index is no longer maintained.
    is_dropped: bool,
}

impl Index {
    /// Marks the readers of a range of sources as stale. The range begins at `first`, and ends at the first source for
    /// which `is_changed` is false.
    fn invalidate(&mut self, first: IndexSource, is_changed: impl Fn(&IndexSource) -> bool) {
        let start = (first, None);
        while let Some(reader @ (source, _)) = self.readers.range(&start..).next()
            && is_changed(source)
        {
            let reader = reader.clone();
            self.readers.remove(&reader);
            let (_, key) = reader;
            self.stale.extend(key);
        }
    }

    fn invalidate_readers_of(&mut self, changed: &IndexSource) {
        self.invalidate(changed.clone(), |source| source == changed);
    }

    /// Marks the rows as stale that have read any group of the index at this position.
    fn invalidate_readers_of_index(&mut self, position: usize) {
        let first = IndexSource::Group(position, LEAST_KEY);
        self.invalidate(first, |source| matches!(source, IndexSource::Group(index, _) if *index == position));
    }

    /// Adds a row to its place or takes it from there: `sign` is [`ENTER`] or [`LEAVE`]. Returns the key of its group,
    /// if that changes the summary of the group.
    fn tally<'p>(&mut self, summary: Summary, key: &Value, place: &'p IndexPlace, sign: i64) -> Option<&'p IndexKey> {
        let IndexPlace::In(group_key, amount) = place else {
            if *place == IndexPlace::Unknown {
                self.unknown += sign;
            }
            return None;
        };

        let group = self.groups.entry(group_key.clone()).or_default();
        let had_rows = group.count > 0;
        group.count += sign;
        group.sum += i128::from(*amount) * i128::from(sign);
        if matches!(summary, Summary::Keys) && sign == ENTER {
            group.keys.insert(key.clone());
        } else {
            group.keys.remove(key);
        }
        let has_rows = group.count > 0;
        if !has_rows {
            self.groups.remove(group_key);
        }
        if had_rows && has_rows {
            self.duplicates += sign;
        }

        let is_changed = match summary {
            Summary::Any => had_rows != has_rows,
            // Its readers depend on no single group, but on the `OverallFacts`.
            Summary::Unique(_) => false,
            Summary::Count | Summary::Sum(_) | Summary::Keys => true,
        };
        is_changed.then_some(group_key)
    }

    fn overall(&self, summary: Summary) -> OverallFacts {
        OverallFacts {
            has_unknown: self.unknown > 0,
            breaks_uniqueness: matches!(summary, Summary::Unique(_)) && self.duplicates > 0,
        }
    }
}

/// The facts that every reader of an index depends on, whichever group it reads.
#[derive(PartialEq, Eq)]
struct OverallFacts {
    has_unknown: bool,
    breaks_uniqueness: bool,
}

/// An index for each plan.
#[derive(Clone)]
pub(crate) struct Indexes<'a> {
    plans: &'a IndexPlans<'a>,
    all: Vec<Index>,
}

impl<'a> Indexes<'a> {
    pub(crate) fn new(plans: &'a IndexPlans<'a>) -> Self {
        Self { plans, all: vec![Index::default(); plans.all.len()] }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    /// The index of an aggregate with its position and plan, if it is up to date.
    pub(crate) fn of(&self, aggregate: &Expr) -> Option<(usize, &'a IndexPlan<'a>, &Index)> {
        let position = self.plans.position(aggregate)?;
        let plan = &self.plans.all[position];
        // The indexes of the aggregates inside this one directly precede it, and must be up to date too.
        let is_fresh =
            self.all[plan.inner.start..=position].iter().all(|index| index.stale.is_empty() && !index.is_dropped);
        if is_fresh { Some((position, plan, &self.all[position])) } else { None }
    }

    /// Notes that the content of a row is replaced.
    pub(crate) fn change(&mut self, entity: EntityId, key: &Value, before: RowRef, after: RowRef) {
        for (plan, index) in self.plans.all.iter().zip(&mut self.all) {
            if index.is_dropped || !plan.reads.notices(entity, before, after) {
                continue;
            }
            if plan.entity == entity {
                index.stale.insert(key.clone());
            }
            for changed in [IndexSource::Row(entity, key.clone()), IndexSource::AllRows(entity)] {
                index.invalidate_readers_of(&changed);
            }
        }
    }

    /// Notes that rows with any key may have been created.
    pub(crate) fn change_all(&mut self) {
        for index in &mut self.all {
            index.stale.extend(std::mem::take(&mut index.readers).into_iter().filter_map(|(_, key)| key));
        }
    }

    /// Frees indexes that nobody asks any more.
    pub(crate) fn drop_range(&mut self, positions: Range<usize>) {
        self.all[positions].fill_with(|| Index { is_dropped: true, ..Index::default() });
    }

    /// A stale row of an index, with the plan.
    pub(crate) fn next_stale(&self, position: usize) -> Option<(&'a IndexPlan<'a>, Value)> {
        let plan = &self.plans.all[position];
        Some((plan, self.all[position].stale.first()?.clone()))
    }

    /// Moves a stale row to its place. Rows of enclosing indexes that have read a changed group become stale.
    pub(crate) fn put(&mut self, position: usize, key: &Value, place: IndexPlace, sources: Box<[IndexSource]>) {
        let summary = self.plans.all[position].summary;
        let (index, later) = self.all[position..].split_first_mut().expect("the position is that of an index");
        let old_overall = index.overall(summary);
        let Placement { place: old_place, sources: old_sources } =
            index.places.remove(key).unwrap_or(Placement { place: IndexPlace::Outside, sources: Box::default() });
        index.stale.remove(key);
        for source in old_sources {
            index.readers.remove(&(source, Some(key.clone())));
        }
        index.readers.extend(sources.iter().map(|source| (source.clone(), Some(key.clone()))));

        // With `Summary::Keys`, a reader goes on to read the rows of the group. So it has to notice even a change that
        // leaves the row in its place.
        let changed_groups = if old_place != place || matches!(summary, Summary::Keys) {
            [index.tally(summary, key, &old_place, LEAVE), index.tally(summary, key, &place, ENTER)]
        } else {
            [None, None]
        };
        let is_overall_changed = old_overall != index.overall(summary);

        let enclosing = later.iter_mut().zip(&self.plans.all[position + 1..]);
        for (outer, _) in enclosing.filter(|(_, plan)| plan.inner.contains(&position)) {
            for group in changed_groups.into_iter().flatten() {
                outer.invalidate_readers_of(&IndexSource::Group(position, group.clone()));
            }
            if is_overall_changed {
                outer.invalidate_readers_of_index(position);
            }
        }

        if place != IndexPlace::Outside || !sources.is_empty() {
            index.places.insert(key.clone(), Placement { place, sources });
        }
    }
}
