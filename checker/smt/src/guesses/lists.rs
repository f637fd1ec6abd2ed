//! Guesses conditions on the lists of a row.
//!
//! An example is `all e in a.levels: e <= a.depth`.
//!
//! Guesses are built from the `Vocabulary` of one row, which is `a` in the example and `ROW` in the code. Its `terms`
//! are the values that conditions can compare, such as `a.depth`. `over(ListQuery::All, list, condition)` builds
//! `all e in list: condition`, in which `element(OUTER)` is `e`.

use super::bound_row::BoundRow;
use super::templates::{Guesses, Vocabulary};
use super::terms::{ORDERS, ROW, RowValue, column, compare, conjunction, element, fields_of, int, lookup, not, over};
use selvedge_spec::ir::build::{any, compute};
use selvedge_spec::ir::{
    Arithmetic, Comparison, EntityId, Expr, ListQuery, Literal, Path, Root, Slot, System, Type, TypeKind,
};
use selvedge_spec::places::{ValueSort, sort_of};

/// The depths of `e` and `x` in `all e in list: some x in other: x == e`.
const OUTER: usize = 0;
const INNER: usize = 1;

/// The condition of a count or a sum over all elements.
const UNFILTERED: Expr = Expr::ALWAYS;

/// A list of a row whose elements can be compared as a whole.
struct RowList<'s> {
    path: Path,
    element_type: &'s Type,
}

impl Vocabulary<'_> {
    /// Guesses that each list of the row at `root` contains a value of this row, or lacks it.
    pub(super) fn guess_members(&self, entity: EntityId, root: &Root, guesses: &mut Guesses) {
        let system = self.row.system;
        for list in lists_of(system, entity, root) {
            let fits =
                |term: &&RowValue| term.ty.as_ref().is_some_and(|ty| system.are_interchangeable(ty, list.element_type));
            for term in self.terms.iter().filter(fits) {
                guesses.add(contains_or_lacks(&list.path, OUTER, &term.expr));
            }
        }
    }

    /// Guesses conditions on the lists of the row.
    pub(super) fn guess_lists(&self, guesses: &mut Guesses) {
        let BoundRow { system, entity, .. } = self.row;
        self.guess_members(entity, &ROW, guesses);

        let lists = lists_of(system, entity, &ROW);
        for list in &lists {
            if let Some(number) = as_number(system, Expr::Path(element(OUTER)), list.element_type) {
                self.guess_first_element(&list.path, &number, guesses);
                // Most numbers begin at 0, so a list of their earlier values does too.
                let (least, _) = number.range;
                if least == 0 {
                    guesses.add([contains(&list.path, OUTER, &int(0))]);
                }
            }

            let conditions = self.conditions_on_element(list, &lists);
            guesses.add(conditions.into_iter().map(|condition| over(ListQuery::All, &list.path, condition)));
        }
    }

    /// Lists conditions that each element of a list may satisfy. `all` has all lists of the row.
    fn conditions_on_element(&self, list: &RowList<'_>, all: &[RowList<'_>]) -> Vec<Expr> {
        let each = Expr::Path(element(OUTER));
        // `count(x in list: x == e) <= 1`
        let is_same = compare(Comparison::Eq, &Expr::Path(element(INNER)), &each);
        let occurs_once = compare(Comparison::Le, &over(ListQuery::Count, &list.path, is_same), &int(1));
        let mut conditions = vec![occurs_once];

        for other in all.iter().filter(|other| other.path != list.path && other.element_type == list.element_type) {
            conditions.extend(self.conditions_on_other_list(other));
        }
        if let Some(number) = as_number(self.row.system, each.clone(), list.element_type) {
            conditions.extend(self.orders_of_element(&number));
            conditions.extend(self.alignments_of(&self.as_int(&each)));
        }
        conditions.extend(self.conditions_on_named_row(list.element_type));
        conditions
    }

    /// Lists the conditions that another list has an element too, or lacks it.
    fn conditions_on_other_list(&self, other: &RowList<'_>) -> Vec<Expr> {
        let each = Expr::Path(element(OUTER));
        let mut conditions = Vec::from(contains_or_lacks(&other.path, INNER, &each));
        // One element may be on its way from list to list, and wait in a field meanwhile.
        for field in self.terms.iter().filter(|term| term.ty.as_ref() == Some(other.element_type)) {
            let is_waiting = compare(Comparison::Eq, &each, &field.expr);
            conditions.push(any([is_waiting, contains(&other.path, INNER, &each)]));
        }
        conditions
    }

    /// Lists conditions on the row whose key an element is, such as `Seat[e]`: it exists, it is not in some state, or
    /// it refers back to this row, as in `Seat[e].booking == a.id`.
    fn conditions_on_named_row(&self, element_type: &Type) -> Vec<Expr> {
        let BoundRow { system, entity, .. } = self.row;
        let Type::Ref(target) = element_type else {
            // The service cannot have a `ref` to a row of an outside system, so a plain key may name one.
            let declared = (0..system.entities.len()).map(EntityId).filter(|it| !system.is_hidden(*it));
            let targets = declared.filter(|it| system.is_outside(*it) && system.identity(*it) == element_type);
            return targets.map(|target| Expr::Exists(lookup(target, &element(OUTER)), true)).collect();
        };

        let row = lookup(*target, &element(OUTER));
        let mut conditions = vec![Expr::Exists(row.clone(), true)];
        conditions.extend(system.entity(*target).state_ids().map(|state| not(Expr::In(row.clone(), [state].into()))));
        for (path, field) in fields_of(system, *target, &row) {
            let is_within_record = path.steps.len() > 1;
            if field.ty == Type::Ref(entity) && !is_within_record {
                let mut parts = vec![Expr::Exists(row.clone(), true)];
                if field.optional {
                    parts.push(Expr::Is(path.clone(), true));
                }
                parts.push(compare(Comparison::Eq, &Expr::Path(path), &Expr::Path(column(ROW, Slot::Key))));
                conditions.push(conjunction(parts));
            }
        }
        conditions
    }

    /// Guesses that the head of a queue is a number of the row, or adds up with one to another. In
    /// `first e in a.batches: e + a.acknowledged == a.stored`, it is the batch in flight.
    fn guess_first_element(&self, list: &Path, head: &RowValue, guesses: &mut Guesses) {
        let reads_head = |part: &Expr| match part {
            Expr::Elements(read) => read.query == ListQuery::First && read.list.steps == list.steps,
            _ => false,
        };
        let is_queue = self.guards().iter().any(|guard| guard.contains(reads_head));
        if !is_queue {
            return;
        }

        let numbers = self.numbers().filter(|number| number.ty == head.ty);
        for total in numbers.clone() {
            let others = numbers.clone().filter(|other| *other != total);
            let sums = others.map(|other| compute(Arithmetic::Add, head.expr.clone(), other.expr.clone()));
            for sum in sums.chain([head.expr.clone()]) {
                guesses.add([over(ListQuery::First, list, compare(Comparison::Eq, &sum, &total.expr))]);
            }
        }
    }

    /// Lists conditions on the lists of a row that may be the `p` of a guess `p implies q`: a list has a variant or
    /// lacks it, or an integer of the row is at least the length of a list.
    pub(super) fn premises_about_lists(&self) -> Vec<Expr> {
        let BoundRow { system, entity, .. } = self.row;
        let mut premises = Vec::new();
        for RowList { path: list, element_type } in lists_of(system, entity, &ROW) {
            for variant in variants_of(system, element_type) {
                premises.extend(contains_or_lacks(&list, OUTER, &variant));
            }
            let length = over(ListQuery::Count, &list, UNFILTERED);
            let counters = self.terms.iter().filter(|term| term.is_plain_integer(system));
            premises.extend(counters.map(|counter| compare(Comparison::Le, &length, &counter.expr)));
        }
        premises
    }

    /// Lists comparisons of an element with 0, and with each limit or number of its type, such as `e <= a.depth`.
    fn orders_of_element(&self, each: &RowValue) -> Vec<Expr> {
        let mut orders = self.limits_of(each);
        orders.push(compare(Comparison::Gt, &each.expr, &int(0)));
        for number in self.numbers().filter(|number| number.ty == each.ty) {
            orders.extend(ORDERS.map(|order| compare(order, &each.expr, &number.expr)));
        }
        orders
    }
}

/// Lists the sum of each list of numbers other than durations in a row, and the count of each variant in a list of
/// enums.
pub(super) fn sums_of_lists(system: &System, entity: EntityId) -> Vec<RowValue> {
    let mut sums = Vec::new();
    for RowList { path: list, element_type } in lists_of(system, entity, &ROW) {
        for variant in variants_of(system, element_type) {
            let is_variant = compare(Comparison::Eq, &Expr::Path(element(OUTER)), &variant);
            sums.push(RowValue::count(over(ListQuery::Count, &list, is_variant)));
        }
        if !system.is_duration(element_type) {
            sums.extend(as_number(system, over(ListQuery::Sum(element(OUTER)), &list, UNFILTERED), element_type));
        }
    }
    sums
}

/// Lists the values of a type if it is an enum.
fn variants_of(system: &System, ty: &Type) -> Vec<Expr> {
    let (Type::Named(id), Some(TypeKind::Enum(variants))) = (system.underlying_type(ty), system.underlying_kind(ty))
    else {
        return Vec::new();
    };
    (0..variants.len()).map(|index| Expr::Literal(Literal::Variant(*id, index))).collect()
}

/// Lists the lists of a row whose elements can be added up.
pub(super) fn lists_of_numbers(own: &Vocabulary<'_>) -> Vec<Path> {
    let summed = own.list_sums.iter().filter_map(|sum| match &sum.expr {
        Expr::Elements(elements) if matches!(elements.query, ListQuery::Sum(_)) => Some(elements.list.clone()),
        _ => None,
    });
    summed.collect()
}

/// Pairs an expression with its type; `None` unless that is a type of numbers.
fn as_number(system: &System, expr: Expr, ty: &Type) -> Option<RowValue> {
    let (sort, range) = sort_of(system, ty);
    let value = RowValue { expr, ty: Some(ty.clone()), sort, range, is_identity: matches!(ty, Type::Ref(_)) };
    if value.is_number() { Some(value) } else { None }
}

/// States `value in list` as `some x in list: x == value`. `depth` is that of `x`: [`OUTER`] or [`INNER`].
fn contains(list: &Path, depth: usize, value: &Expr) -> Expr {
    over(ListQuery::Some, list, compare(Comparison::Eq, &Expr::Path(element(depth)), value))
}

/// Returns that condition and its negation.
fn contains_or_lacks(list: &Path, depth: usize, value: &Expr) -> [Expr; 2] {
    let contains = contains(list, depth, value);
    [contains.clone(), not(contains)]
}

fn lists_of<'s>(system: &'s System, entity: EntityId, root: &Root) -> Vec<RowList<'s>> {
    let mut lists = Vec::new();
    for (path, field) in fields_of(system, entity, root) {
        if let Type::List(element_type) | Type::Set(element_type) = system.underlying_type(&field.ty)
            && is_scalar(system, element_type)
        {
            lists.push(RowList { path, element_type });
        }
    }
    lists
}

/// Returns true unless the values of a type are records, lists, sets or JSON.
fn is_scalar(system: &System, ty: &Type) -> bool {
    let (sort, _) = sort_of(system, ty);
    match sort {
        ValueSort::Bool | ValueSort::Enum | ValueSort::Int | ValueSort::Instant => true,
        // Texts share the sort `Unordered` with lists, sets and JSON.
        ValueSort::Record | ValueSort::Unordered => *system.underlying_type(ty) == Type::String,
    }
}
