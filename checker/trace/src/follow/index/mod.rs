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

mod groups;
mod meter;
mod plan;
mod readers;
mod reads;
mod refresh;

pub(crate) use groups::{Groups, IndexGroup};
pub(crate) use meter::Meter;
pub(crate) use plan::{FilterReach, IndexPlan, IndexPlans, Summary};
pub(crate) use reads::Reads;

use super::symbolic::RowRef;
use readers::Readers;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{EntityId, Expr};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// The value that the rows of a group share; a record if there are several joins.
pub(crate) type IndexKey = Option<Value>;

/// The place of a row in an index.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum IndexPlace {
    /// The row is absent or fails a filter.
    Outside,
    /// The place depends on something unknown.
    Unknown,
    /// The group, and the amount that the row adds to its sum.
    In(IndexKey, i128),
}

/// Something that an evaluation has read besides its own row.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum IndexSource {
    Row(EntityId, Value),
    AllRows(EntityId),
    /// A group of the index at this position.
    Group(usize, IndexKey),
}

/// The place of a row, with the sources from which it was computed.
#[derive(Clone)]
struct Placement {
    place: IndexPlace,
    sources: Box<[IndexSource]>,
}

/// The rows of one entity, grouped as an [`IndexPlan`] says.
#[derive(Clone, Default)]
struct Index {
    groups: Groups,
    /// The placement of each row. Rows that are outside and have read nothing are left out.
    places: BTreeMap<Value, Placement>,
    /// For each source in `places`, the rows that have read it. Its methods `take_...` remove such rows, which then
    /// belong in `stale`.
    readers: Readers,
    /// The keys of the rows whose place has to be computed again.
    stale: BTreeSet<Value>,
    /// True if nobody asks the index any more, so that it is not maintained.
    is_dropped: bool,
}

impl Index {
    fn is_fresh(&self) -> bool {
        self.stale.is_empty() && !self.is_dropped
    }

    /// Forgets the placement of a row, and returns its place. The row still counts in `groups`.
    fn take_placement(&mut self, key: &Value) -> IndexPlace {
        let Some(Placement { place, sources }) = self.places.remove(key) else { return IndexPlace::Outside };
        self.readers.remove(key, sources);
        place
    }

    fn store_placement(&mut self, key: &Value, placement: Placement) {
        self.readers.add(key, &placement.sources);
        if placement.place != IndexPlace::Outside || !placement.sources.is_empty() {
            self.places.insert(key.clone(), placement);
        }
    }
}

/// An index that is up to date.
pub(crate) struct FreshIndex<'i> {
    pub(crate) position: usize,
    pub(crate) plan: &'i IndexPlan<'i>,
    pub(crate) groups: &'i Groups,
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

    /// The index of an aggregate, if it is up to date.
    pub(crate) fn of(&self, aggregate: &Expr) -> Option<FreshIndex<'_>> {
        let position = self.plans.position(aggregate)?;
        let plan = &self.plans.all[position];
        let index = &self.all[position];

        let inner = &self.all[plan.inner.clone()];
        let is_fresh = index.is_fresh() && inner.iter().all(Index::is_fresh);
        if is_fresh { Some(FreshIndex { position, plan, groups: &index.groups }) } else { None }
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
                index.readers.take_of_source(&changed, &mut index.stale);
            }
        }
    }

    /// Notes that rows with any key may have been created. Each row whose place depends on anything besides the
    /// row itself becomes stale.
    pub(crate) fn change_all(&mut self) {
        for index in &mut self.all {
            index.stale.extend(index.readers.take_all());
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
        let old_overall = index.groups.overall(summary);
        let old_place = index.take_placement(key);
        index.stale.remove(key);

        // With `Summary::Keys`, a reader goes on to read the rows of the group. So it has to notice even a change that
        // leaves the row in its place. `leave` and `enter` each return their group if its readers can notice.
        let noticed_groups = if old_place != place || matches!(summary, Summary::Keys) {
            [index.groups.leave(summary, key, &old_place), index.groups.enter(summary, key, &place)]
        } else {
            [None, None]
        };
        // The overall facts concern the readers of every group: some place is unknown, or a `unique` is broken.
        let is_overall_changed = old_overall != index.groups.overall(summary);

        let later = later.iter_mut().zip(&self.plans.all[position + 1..]);
        for (outer, _) in later.filter(|(_, plan)| plan.inner.contains(&position)) {
            for group in noticed_groups.into_iter().flatten() {
                outer.readers.take_of_source(&IndexSource::Group(position, group.clone()), &mut outer.stale);
            }
            if is_overall_changed {
                outer.readers.take_of_index(position, &mut outer.stale);
            }
        }

        index.store_placement(key, Placement { place, sources });
    }
}
