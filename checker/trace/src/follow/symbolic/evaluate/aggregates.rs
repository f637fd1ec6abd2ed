//! Evaluates `all`, `some`, `count`, `sum` and `unique`: from an index if there is one, else row by row.
//!
//! Unknown rows may or may not be selected. So the result is a constant only if no such row could change it: one
//! witness decides `some`, one counterexample `all`, one duplicate `unique`, and a count becomes a lower limit.
//!
//! For example, with three known bookings and perhaps further ones, their count is `AtLeast(3)`. So `count <= 2` is
//! false, and `count <= 5` is unknown.
//!
//! An index sorts the rows that pass the *filters* of an aggregate into *groups*, by their side of its *joins*. In
//! `count(b in Booking: b in Held && b.show == s.id)`, the filter is `b in Held`, and the join gives a group for each
//! show. The *place* of a row is its group, or outside all groups, or unknown.

use super::{QuantifiedRow, RowRef, Term, TermEvaluator};
use crate::follow::index::{FreshIndex, IndexGroup, IndexKey, IndexPlace, IndexPlan, IndexSource, Summary};
use crate::follow::knowledge::Knowledge;
use crate::follow::symbolic::junction::Junction;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Aggregate, EntityId, Expr, Limit, Path, Root, Slot, Step, Type, TypeKind};
use std::collections::BTreeMap;

/// The part of an index that an aggregate needs.
struct IndexLookup<'i> {
    summary: Summary<'i>,
    group: Option<&'i IndexGroup>,
    has_duplicates: bool,
    /// True if further rows may belong to the group.
    is_open: bool,
}

impl<'a> TermEvaluator<'a> {
    pub(super) fn aggregate(&self, expr: &Expr) -> Term {
        let Some(aggregate) = Aggregate::of(expr) else { return Term::Unknown };
        let Some(others) = self.others else {
            // Nothing is known about any other row.
            return if matches!(expr, Expr::Count(_)) { Term::AtLeast(0) } else { Term::Unknown };
        };

        let entity = aggregate.entity;
        if let Some(lookup) = self.find(expr, entity) {
            return self.answer_from_index(expr, aggregate, others, &lookup);
        }
        // Note what the result depends on: here all rows, and in `find` only one group.
        self.record(|| IndexSource::AllRows(entity));
        self.scan(expr, aggregate, others.listed(entity), &mut others.rows(entity))
    }

    fn answer_from_index(
        &self,
        expr: &Expr,
        aggregate: Aggregate,
        others: &'a Knowledge,
        lookup: &IndexLookup,
    ) -> Term {
        let IndexLookup { summary, group, has_duplicates, is_open } = *lookup;
        let count = group.map_or(0, |group| group.count);
        let unless_open = |value| if is_open { Term::Unknown } else { Term::Bool(value) };
        let with_unknown_rows = |known| {
            let unknown = if is_open { self.unknown_summand(aggregate) } else { Term::Int(0) };
            Term::sum([Term::Int(known), unknown])
        };

        match summary {
            // The group has the witnesses of `some` (`wanted` is true), or the counterexamples of `all` (it is false).
            Summary::Any if count > 0 => Term::Bool(aggregate.wanted),
            Summary::Any => unless_open(!aggregate.wanted),
            Summary::Unique(_) if has_duplicates => Term::Bool(false),
            Summary::Unique(_) => unless_open(true),
            Summary::Count => with_unknown_rows(count.into()),
            Summary::Sum(_) => with_unknown_rows(group.map_or(0, |group| group.sum)),
            // A part of the condition is neither filter nor join, so it has to be evaluated on the rows of the group.
            Summary::Keys => {
                let keys = group.into_iter().flat_map(|group| &group.keys);
                let known_rows = keys.map(|key| others.row(aggregate.entity, key));
                let unknown_row = if is_open { Some(RowRef::Unknown) } else { None };
                let cost = group.map_or(0, |group| group.keys.len());
                self.scan(expr, aggregate, cost, &mut known_rows.chain(unknown_row))
            }
        }
    }

    /// Computes the place of a row in an index.
    pub(crate) fn place(&self, plan: &IndexPlan, row: RowRef) -> IndexPlace {
        match row {
            RowRef::Absent => return IndexPlace::Outside,
            RowRef::Unknown => return IndexPlace::Unknown,
            _ => {}
        }

        let inner = TermEvaluator { bound: Some(QuantifiedRow { depth: plan.depth, row, outer: self }), ..*self };
        let filters = plan.filters.iter().map(|filter| inner.holds(filter.expr).equals(&Term::Bool(filter.wanted)));
        match Term::all(filters) {
            Term::Bool(false) => IndexPlace::Outside,
            Term::Bool(true) => inner.place_in_group(plan).unwrap_or(IndexPlace::Unknown),
            _ => IndexPlace::Unknown,
        }
    }

    /// The place of the bound row, which passes all filters. `None` if its group or its amount is no constant.
    fn place_in_group(&self, plan: &IndexPlan) -> Option<IndexPlace> {
        let amount = match plan.summary {
            Summary::Unique(path) => {
                // The rows are grouped by the value that must be unique, and add nothing to a sum.
                let value = self.path(path).value()?;
                return Some(IndexPlace::In(Some(value), 0));
            }
            Summary::Sum(path) => {
                let Value::Int(amount) = self.path(path).value()? else { return None };
                amount
            }
            Summary::Any | Summary::Count | Summary::Keys => 0,
        };
        let group = group_key(plan.joins.iter().map(|join| self.term(join.row_side)))?;
        Some(IndexPlace::In(group, amount))
    }

    /// Looks an aggregate up. That needs an index that is up to date, and constants on the outer side of its joins.
    fn find(&self, expr: &Expr, entity: EntityId) -> Option<IndexLookup<'a>> {
        let others = self.others?;
        let FreshIndex { position, plan, groups } = others.indexes.of(expr)?;
        let key = group_key(plan.joins.iter().map(|join| self.term(join.outer_side)))?;
        let group = groups.get(&key);
        self.record(|| IndexSource::Group(position, key));
        let is_open = groups.has_unknown() || others.is_open(entity);
        Some(IndexLookup { summary: plan.summary, group, has_duplicates: groups.has_duplicates(), is_open })
    }

    /// Evaluates an aggregate on each of these rows. `cost` is their number.
    fn scan(&self, expr: &Expr, aggregate: Aggregate, cost: usize, rows: &mut dyn Iterator<Item = RowRef<'a>>) -> Term {
        if let Some(meter) = self.meter
            && !meter.pay(cost)
        {
            return Term::Unknown;
        }
        // For each row, the value of the aggregate's condition, and an evaluator in which the row is bound.
        let evaluated = rows.map(|row| {
            let inner = self.with_bound(row);
            let holds = if row.state().is_some() { inner.holds(aggregate.condition) } else { Term::Unknown };
            (holds, inner)
        });
        match expr {
            Expr::Quantified { all, .. } => {
                let junction = if *all { Junction::All } else { Junction::Any };
                junction.of(evaluated.map(|(holds, _)| holds))
            }
            Expr::Unique(path, _) => {
                unique(evaluated.filter(|(holds, _)| !holds.is(false)).map(|(holds, inner)| (holds, inner.path(path))))
            }
            // A count is a sum of ones.
            _ => Term::sum(evaluated.map(|(holds, inner)| {
                let amount = aggregate.value.map_or(Term::Int(1), |path| inner.path(path));
                match (holds, amount) {
                    (Term::Unknown, _) | (Term::Bool(true), Term::Unknown) => self.unknown_summand(aggregate),
                    (holds, amount) => holds.choose(amount, Term::Int(0)),
                }
            })),
        }
    }

    /// The amount that unknown rows add to a count or a sum. They cannot lower it if its type has no negative values.
    fn unknown_summand(&self, aggregate: Aggregate) -> Term {
        let least = aggregate.value.map_or(Some(0), |path| self.least(aggregate.entity, path));
        if least.is_some_and(|least| least >= 0) { Term::AtLeast(0) } else { Term::Unknown }
    }

    /// The least value that the type of a summand allows, if it has a range.
    fn least(&self, entity: EntityId, path: &Path) -> Option<i128> {
        let entity = match &path.root {
            // This is the row over which the sum ranges.
            Root::Bound(depth) if *depth == self.depth() => entity,
            Root::Other(lookup) => lookup.entity,
            _ => return None,
        };
        let [Step::Slot(Slot::Field(id)), rest @ ..] = &path.steps[..] else { return None };

        let mut current = self.named_kind(&self.system.entity(entity).field(*id).ty)?;
        for step in rest {
            let TypeKind::Record(fields) = current else { return None };
            let Step::Field(index) = step else { return None };
            current = self.named_kind(&fields[*index].ty)?;
        }
        if let TypeKind::Newtype(_, Limit::Range(range) | Limit::Duration(range)) = current {
            Some(range.low)
        } else {
            None
        }
    }

    fn named_kind(&self, ty: &Type) -> Option<&'a TypeKind> {
        if let Type::Named(id) = ty { Some(&self.system.type_def(*id).kind) } else { None }
    }
}

/// The key for these sides of joins, if all are values or absent.
fn group_key(mut sides: impl ExactSizeIterator<Item = Term>) -> Option<IndexKey> {
    let key = match sides.len() {
        0 => None,
        1 => key_of_side(sides.next()?)?,
        _ => Some(Value::Record(sides.map(key_of_side).collect::<Option<_>>()?)),
    };
    Some(key)
}

/// The key for one side of a join, if it is constant. An absent value is a key too.
fn key_of_side(side: Term) -> Option<IndexKey> {
    match side {
        Term::Absent => Some(None),
        present => present.value().map(Some),
    }
}

/// The condition under which no two selected rows have the same value. Each row comes with its condition and value.
fn unique(rows: impl Iterator<Item = (Term, Term)>) -> Term {
    // For each value, the condition under which an earlier selected row has it.
    let mut earlier = BTreeMap::<Value, Term>::new();
    Term::all(rows.map(|(is_selected, value)| {
        let Some(value) = value.value() else { return Term::Unknown };
        let is_taken = earlier.entry(value).or_insert(Term::Bool(false));
        let clashes = is_taken.clone().and(|| is_selected.clone());
        *is_taken = Term::any([is_taken.clone(), is_selected]);
        clashes.negated()
    }))
}
