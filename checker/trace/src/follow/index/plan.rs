//! Plans an index for each aggregate, as a database plans a query.
//!
//! The condition of an aggregate is split into conjuncts. In `count(b in Booking: b in Held && b.show == s.id)`,
//! `b in Held` is a *filter*: it depends on nothing outside the aggregate. `b.show == s.id` is a *join*: it equates a
//! value of the row with one from outside. The index holds the rows that pass all filters, grouped by their side of the
//! joins. An index outlives the step, so the clock is outside like an input: `now < b.until` is no filter.

use super::reads::Reads;
use selvedge_spec::internal::Aggregate;
use selvedge_spec::ir::{Comparison, EntityId, Expr, Path};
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

/// The definition of an index.
pub(crate) struct IndexPlan<'a> {
    pub(crate) entity: EntityId,
    /// The number of enclosing aggregates.
    pub(crate) depth: usize,
    /// Conditions, each with the value that it must have.
    pub(crate) filters: Vec<(&'a Expr, bool)>,
    /// Pairs of the row's side and the outer side.
    pub(crate) joins: Vec<(&'a Expr, &'a Expr)>,
    pub(crate) summary: Summary<'a>,
    pub(super) reads: Reads,
    /// The indexes of the aggregates inside this one. They directly precede it.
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
    /// Plans the aggregates of a condition, and returns their positions. With `may_relate`, filters may read other rows;
    /// one change can then move many rows in an index, so the caller has to limit the work.
    pub(crate) fn add(&mut self, condition: &'a Expr, may_relate: bool) -> Range<usize> {
        let first = self.all.len();
        self.add_within(condition, &[], may_relate);
        first..self.all.len()
    }

    pub(crate) fn len(&self) -> usize {
        self.all.len()
    }

    pub(super) fn position(&self, aggregate: &Expr) -> Option<usize> {
        self.positions.get(&std::ptr::from_ref(aggregate).addr()).copied()
    }

    fn add_within(&mut self, expr: &'a Expr, outer: &[EntityId], may_relate: bool) {
        let Some(aggregate) = Aggregate::of(expr) else {
            // An aggregate inside a condition on a list may read the element, which no index knows.
            if !matches!(expr, Expr::Elements(_)) {
                expr.for_each_child(|child, _| self.add_within(child, outer, may_relate));
            }
            return;
        };
        let first = self.all.len();
        let depth = outer.len();
        let scope = [outer, &[aggregate.entity]].concat();
        self.add_within(aggregate.condition, &scope, may_relate);

        let is_own = |reads: Reads| !reads.has_outer(depth) && (may_relate || !reads.has_other_rows());
        // The outer side is evaluated without the row, which would shift the depths of aggregates in it.
        let is_outer = |reads: Reads| !reads.has_row(depth) && !reads.has_aggregate;
        let is_join =
            |(own, other): &(&Expr, &Expr)| is_own(Reads::of(own, &scope)) && is_outer(Reads::of(other, &scope));
        let mut filters = Vec::new();
        let mut joins = Vec::new();
        let mut is_covered = aggregate.value.is_none_or(|path| is_own(Reads::of_path(path, &scope)));
        for (conjunct, wanted) in conjuncts(aggregate.condition, aggregate.wanted) {
            if is_own(Reads::of(conjunct, &scope)) {
                filters.push((conjunct, wanted));
            } else if let Some(join) = equated(conjunct, wanted).into_iter().flatten().find(is_join) {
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
            _ if filters.is_empty() && joins.is_empty() => return,
            _ => Summary::Keys,
        };
        let inner = first..self.all.len();
        self.positions.insert(std::ptr::from_ref(expr).addr(), self.all.len());
        let reads = Reads::of(expr, outer);
        self.all.push(IndexPlan { entity: aggregate.entity, depth, filters, joins, summary, reads, inner });
    }
}

/// Conditions with their values that together say that `condition` has the value `wanted`.
fn conjuncts(condition: &Expr, wanted: bool) -> Vec<(&Expr, bool)> {
    match (condition, wanted) {
        (Expr::Not(inner), _) => conjuncts(inner, !wanted),
        (Expr::All(parts), true) | (Expr::Any(parts), false) => {
            parts.iter().flat_map(|part| conjuncts(part, wanted)).collect()
        }
        (Expr::Implies(premise, conclusion), false) => {
            [conjuncts(premise, true), conjuncts(conclusion, false)].concat()
        }
        _ => vec![(condition, wanted)],
    }
}

/// The sides of a conjunct that says that they are equal, in both orders.
fn equated(conjunct: &Expr, wanted: bool) -> Option<[(&Expr, &Expr); 2]> {
    match (conjunct, wanted) {
        (Expr::Compare(Comparison::Eq, left, right), true) | (Expr::Compare(Comparison::Ne, left, right), false) => {
            Some([(left, right), (right, left)])
        }
        _ => None,
    }
}
