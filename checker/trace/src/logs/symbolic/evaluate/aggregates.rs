//! Evaluates `all`, `some`, `count`, `sum` and `unique`: from an index if there is one, else row by row.

use super::{Evaluator, RowRef, Term};
use crate::logs::index::{Group, IndexKey, IndexPlan, IndexSource, Place, Summary};
use selvedge_spec::internal::Aggregate;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{EntityId, Expr, Path, Root, Slot, Step, Type, TypeKind};
use std::collections::BTreeMap;

/// The part of an index that an aggregate needs.
struct Found<'i> {
    summary: Summary<'i>,
    group: Option<&'i Group>,
    has_duplicates: bool,
    /// True if further rows may belong to the group.
    is_open: bool,
}

impl<'a> Evaluator<'a> {
    pub(super) fn aggregate(&self, expr: &Expr) -> Term {
        let (Some(aggregate), Some(others)) = (Aggregate::of(expr), self.others) else {
            return if matches!(expr, Expr::Count(_)) { Term::AtLeast(0) } else { Term::Unknown };
        };
        let entity = aggregate.entity;
        let Some(Found { summary, group, has_duplicates, is_open }) = self.find(expr, entity) else {
            self.record(|| IndexSource::AllRows(entity));
            return self.scan(expr, aggregate, others.listed(entity), &mut others.rows(entity));
        };
        let count = group.map_or(0, |group| group.count);
        let total =
            |total| Term::sum([Term::Int(total)].into_iter().chain(is_open.then(|| self.unknown_summand(aggregate))));
        match summary {
            Summary::Any if count > 0 => Term::Bool(aggregate.wanted),
            Summary::Unique(_) if has_duplicates => Term::Bool(false),
            Summary::Any | Summary::Unique(_) if is_open => Term::Unknown,
            Summary::Any => Term::Bool(!aggregate.wanted),
            Summary::Unique(_) => Term::Bool(true),
            Summary::Count => total(count.into()),
            Summary::Sum(_) => total(group.map_or(0, |group| group.sum)),
            Summary::Keys => {
                let rows = group.into_iter().flat_map(|group| &group.keys).map(|key| others.row(entity, key));
                let cost = group.map_or(0, |group| group.keys.len());
                self.scan(expr, aggregate, cost, &mut rows.chain(is_open.then_some(RowRef::Unknown)))
            }
        }
    }

    /// Computes the place of a row in an index.
    pub(in crate::logs) fn place(&self, plan: &IndexPlan, row: RowRef) -> Place {
        match row {
            RowRef::Absent => return Place::Outside,
            RowRef::Unknown => return Place::Unknown,
            _ => {}
        }
        let inner = Evaluator { bound: Some((plan.depth, row, self)), ..*self };
        let passes = |(filter, wanted): &(&Expr, bool)| inner.holds(filter).equals(&Term::Bool(*wanted));
        let group = || group_key(plan.joins.iter().map(|(own, _)| inner.term(own)));
        let place = match (Term::all(plan.filters.iter().map(passes)), plan.summary) {
            (Term::Bool(false), _) => Some(Place::Outside),
            (Term::Bool(true), Summary::Unique(path)) => inner.path(path).value().map(|own| Place::In(Some(own), 0)),
            (Term::Bool(true), Summary::Sum(path)) => match inner.path(path).value() {
                Some(Value::Int(amount)) => group().map(|group| Place::In(group, amount)),
                _ => None,
            },
            (Term::Bool(true), _) => group().map(|group| Place::In(group, 0)),
            _ => None,
        };
        place.unwrap_or(Place::Unknown)
    }

    /// Looks an aggregate up. That needs an index that is up to date, and constants on the outer side of its joins.
    fn find(&self, expr: &Expr, entity: EntityId) -> Option<Found<'a>> {
        let others = self.others?;
        let (position, plan, index) = others.indexes.of(expr)?;
        let key = group_key(plan.joins.iter().map(|(_, outer)| self.term(outer)))?;
        let group = index.groups.get(&key);
        self.record(|| IndexSource::Group(position, key));
        let is_open = index.unknown > 0 || others.is_open(entity);
        Some(Found { summary: plan.summary, group, has_duplicates: index.duplicates > 0, is_open })
    }

    /// Evaluates an aggregate on each of these rows. `cost` is their number.
    fn scan(&self, expr: &Expr, aggregate: Aggregate, cost: usize, rows: &mut dyn Iterator<Item = RowRef<'a>>) -> Term {
        if !self.meter.is_none_or(|meter| meter.pay(cost)) {
            return Term::Unknown;
        }
        let selected = rows.map(|row| {
            let inner = self.with_bound(row);
            (if row.state().is_some() { inner.holds(aggregate.condition) } else { Term::Unknown }, inner)
        });
        match expr {
            Expr::Quantified { all, .. } => Term::chain(*all, selected.map(|(holds, _)| holds)),
            Expr::Unique(path, _) => {
                unique(selected.filter(|(holds, _)| !holds.is(false)).map(|(holds, row)| (holds, row.path(path))))
            }
            _ => Term::sum(selected.map(|(holds, row)| {
                match (holds, aggregate.value.map_or(Term::Int(1), |path| row.path(path))) {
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
    fn least(&self, entity: EntityId, path: &Path) -> Option<i64> {
        let entity = match &path.root {
            Root::Bound(depth) if *depth == self.depth() => entity,
            Root::Other(lookup) => lookup.entity,
            _ => return None,
        };
        let kind = |ty: &Type| if let Type::Named(id) = ty { Some(&self.system.type_def(*id).kind) } else { None };
        let [Step::Slot(Slot::Field(id)), rest @ ..] = &path.steps[..] else { return None };
        let last =
            rest.iter().try_fold(kind(&self.system.entity(entity).field(*id).ty)?, |own, step| match (own, step) {
                (TypeKind::Record(fields), Step::Field(index)) => kind(&fields[*index].ty),
                _ => None,
            });
        if let TypeKind::Newtype(_, Some(range)) = last? { Some(range.low) } else { None }
    }
}

/// The key for these sides of joins, if all are values or absent.
fn group_key(mut sides: impl ExactSizeIterator<Item = Term>) -> Option<IndexKey> {
    let part = |side: Term| if side == Term::Absent { Some(None) } else { side.value().map(Some) };
    if sides.len() <= 1 {
        return sides.next().map_or(Some(None), part);
    }
    Some(Some(Value::Record(sides.map(part).collect::<Option<_>>()?)))
}

/// The condition under which no two selected rows have the same value. Each row comes with its condition and value.
fn unique(rows: impl Iterator<Item = (Term, Term)>) -> Term {
    let mut earlier = BTreeMap::<Value, Term>::new();
    Term::all(rows.map(|(is_selected, value)| {
        let Some(value) = value.value() else { return Term::Unknown };
        let is_taken = earlier.entry(value).or_insert(Term::Bool(false));
        let clashes = is_taken.clone().and(|| is_selected.clone());
        *is_taken = Term::any([is_taken.clone(), is_selected]);
        clashes.negated()
    }))
}
