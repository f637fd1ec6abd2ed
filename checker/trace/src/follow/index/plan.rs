//! Plans an index for each aggregate, as a database plans a query.
//!
//! The condition of an aggregate is split into conjuncts. In `count(b in Booking: b in Held && b.show == s.id)`,
//! `b in Held` is a *filter*: it depends on nothing outside the aggregate. `b.show == s.id` is a *join*: it equates a
//! value of the row with one from outside. The index holds the rows that pass all filters, grouped by their side of the
//! joins. An index outlives the step, so the clock is outside like an input: `now < b.until` is no filter.

use super::reads::Reads;
use selvedge_spec::ir::{Aggregate, Comparison, EntityId, Expr, Path};
use std::collections::BTreeMap;
use std::ops::Range;

/// The content of an index.
#[derive(Clone, Copy)]
pub(crate) enum Summary<'a> {
    /// For each group, whether it has a row.
    Any,
    Count,
    Sum(&'a Path),
    /// The rows are grouped by this value, and no group may have two.
    Unique(&'a Path),
    /// The keys of each group's rows, because a conjunct that is neither filter nor join has to be evaluated on them.
    Keys,
}

/// A part of a condition, with the value that it must have.
#[derive(Clone, Copy)]
pub(crate) struct Conjunct<'a> {
    pub(crate) expr: &'a Expr,
    pub(crate) wanted: bool,
}

/// The rows that a filter may read.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum FilterReach {
    OwnRow,
    /// One change can then move many rows in an index, so the caller has to limit the work.
    AnyRow,
}

/// An equality between a value of the indexed row and one from outside the aggregate.
pub(crate) struct IndexJoin<'a> {
    pub(crate) row_side: &'a Expr,
    pub(crate) outer_side: &'a Expr,
}

/// The definition of an index.
pub(crate) struct IndexPlan<'a> {
    pub(crate) entity: EntityId,
    /// The number of enclosing aggregates.
    pub(crate) depth: usize,
    pub(crate) filters: Vec<Conjunct<'a>>,
    pub(crate) joins: Vec<IndexJoin<'a>>,
    pub(crate) summary: Summary<'a>,
    pub(super) reads: Reads,
    /// The positions of the plans for the aggregates inside this one. They directly precede it.
    pub(super) inner: Range<usize>,
}

/// The definitions of all indexes.
#[derive(Default)]
pub(crate) struct IndexPlans<'a> {
    pub(super) all: Vec<IndexPlan<'a>>,
    /// The position of each plan, by the address of its aggregate. The declaration is borrowed, so it does not move.
    positions: BTreeMap<usize, usize>,
}

impl<'a> IndexPlans<'a> {
    /// Plans the aggregates of a condition, and returns their positions.
    pub(crate) fn add(&mut self, condition: &'a Expr, reach: FilterReach) -> Range<usize> {
        let first = self.all.len();
        self.add_within(condition, &[], reach);
        first..self.all.len()
    }

    pub(crate) fn len(&self) -> usize {
        self.all.len()
    }

    pub(super) fn position(&self, aggregate: &Expr) -> Option<usize> {
        self.positions.get(&std::ptr::from_ref(aggregate).addr()).copied()
    }

    /// Plans the aggregates of an expression, inner ones first. `outer` has the entities of the enclosing aggregates.
    fn add_within(&mut self, expr: &'a Expr, outer: &[EntityId], reach: FilterReach) {
        let Some(aggregate) = Aggregate::of(expr) else {
            // An aggregate inside a condition on a list may read the element, which no index knows.
            if !matches!(expr, Expr::Elements(_)) {
                expr.for_each_child(|child, _| self.add_within(child, outer, reach));
            }
            return;
        };
        let first = self.all.len();
        let depth = outer.len();
        let scope = [outer, &[aggregate.entity]].concat();
        self.add_within(aggregate.condition, &scope, reach);

        let context = AggregateContext { scope: &scope, depth, reach };
        let mut filters = Vec::new();
        let mut joins = Vec::new();
        // As in a database, an index *covers* an aggregate if it answers it without reading any row. It must then hold
        // the value that a `sum` or a `unique` reads, and each conjunct must be a filter or a join.
        let mut is_covered = aggregate.value.is_none_or(|path| context.is_indexable(&Reads::of_path(path, &scope)));
        for conjunct in conjuncts(aggregate.condition, aggregate.wanted) {
            if context.is_indexable(&Reads::of(conjunct.expr, &scope)) {
                filters.push(conjunct);
            } else if let Some(join) = context.as_join(conjunct) {
                joins.push(join);
            } else {
                is_covered = false;
            }
        }

        let summary = match expr {
            Expr::Quantified { .. } if is_covered => Summary::Any,
            Expr::Count(_) if is_covered => Summary::Count,
            Expr::Sum(path, _) if is_covered => Summary::Sum(path),
            Expr::Unique(path, _) if is_covered && joins.is_empty() => Summary::Unique(path),
            // An index would list all rows in one group, which saves nothing.
            _ if filters.is_empty() && joins.is_empty() => return,
            _ => Summary::Keys,
        };
        let inner = first..self.all.len();
        self.positions.insert(std::ptr::from_ref(expr).addr(), self.all.len());
        let reads = Reads::of(expr, outer);
        self.all.push(IndexPlan { entity: aggregate.entity, depth, filters, joins, summary, reads, inner });
    }
}

/// All that decides whether a conjunct of an aggregate is a filter, a join, or neither.
struct AggregateContext<'s> {
    /// The entities of the enclosing aggregates, outermost first, and then that of this one.
    scope: &'s [EntityId],
    /// The number of enclosing aggregates.
    depth: usize,
    reach: FilterReach,
}

impl AggregateContext<'_> {
    /// Returns true if an expression with these reads can be computed for each row before any lookup.
    fn is_indexable(&self, reads: &Reads) -> bool {
        !reads.has_outer(self.depth) && (self.reach == FilterReach::AnyRow || !reads.has_other_rows())
    }

    /// Returns true if an expression with these reads can be the key of a lookup. That is evaluated without the row,
    /// which would shift the depths of any aggregates in it.
    fn is_lookup_key(&self, reads: &Reads) -> bool {
        !reads.has_row(self.depth) && !reads.has_aggregate
    }

    fn as_join<'a>(&self, conjunct: Conjunct<'a>) -> Option<IndexJoin<'a>> {
        for (row_side, outer_side) in equated(conjunct)? {
            if self.is_indexable(&Reads::of(row_side, self.scope))
                && self.is_lookup_key(&Reads::of(outer_side, self.scope))
            {
                return Some(IndexJoin { row_side, outer_side });
            }
        }
        None
    }
}

/// The conjuncts that together say that `condition` has the value `wanted`.
fn conjuncts(condition: &Expr, wanted: bool) -> Vec<Conjunct<'_>> {
    match (condition, wanted) {
        (Expr::Not(inner), _) => conjuncts(inner, !wanted),
        (Expr::All(parts), true) | (Expr::Any(parts), false) => {
            parts.iter().flat_map(|part| conjuncts(part, wanted)).collect()
        }
        (Expr::Implies(premise, conclusion), false) => {
            [conjuncts(premise, true), conjuncts(conclusion, false)].concat()
        }
        _ => vec![Conjunct { expr: condition, wanted }],
    }
}

/// The sides of a conjunct that says that they are equal, in both orders.
fn equated(conjunct: Conjunct<'_>) -> Option<[(&Expr, &Expr); 2]> {
    match (conjunct.expr, conjunct.wanted) {
        (Expr::Compare(Comparison::Eq, left, right), true) | (Expr::Compare(Comparison::Ne, left, right), false) => {
            Some([(left, right), (right, left)])
        }
        _ => None,
    }
}
