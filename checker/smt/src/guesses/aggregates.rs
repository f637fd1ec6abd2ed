//! Guesses limits for counts and sums over rows, such as `count(b in Booking: b.room == a.id) <= a.beds`.
//!
//! Here each booking names a room. In the guess, the room `a` is `ROW`, and the booking `b` is `INNER_ROW`.

use super::bound_row::BoundRow;
use super::candidates::Breadth;
use super::templates::{Guesses, Vocabulary};
use super::terms::{INNER_ROW, ROW, RowValue, column, compare, moved, scalars_of};
use selvedge_spec::ir::{Comparison, EntityId, Expr, Path, Root, Rows, Slot, StateId, System};
use std::collections::BTreeSet;

/// A count or a sum over some rows of an entity.
#[derive(Clone, PartialEq)]
pub(crate) struct Aggregate {
    pub entity: EntityId,
    /// The depth of its variable: 1 inside a guess about a row, and 0 in one about the world.
    pub depth: usize,
    pub states: BTreeSet<StateId>,
    /// Further conditions on the row, such as `b.room == a.id`, or that a Boolean field is true.
    pub conditions: Vec<Expr>,
    /// The value to add up; `None` for a count.
    pub(crate) summand: Option<RowValue>,
}

impl Aggregate {
    pub(crate) fn rows(&self, system: &System) -> Rows {
        let row = BoundRow { system, entity: self.entity, depth: self.depth };
        let conditions: Vec<_> = self.conditions.iter().collect();
        row.rows(&self.states, &conditions, self.summand.as_ref().map(|summand| &summand.expr))
    }

    pub(crate) fn term(&self, system: &System) -> RowValue {
        let rows = self.rows(system);
        match self.summand.as_ref().and_then(|summand| Some((summand, summand.path()?))) {
            Some((summand, path)) => RowValue { expr: Expr::Sum(path.clone(), rows), ..summand.clone() },
            None => RowValue::count(Expr::Count(rows)),
        }
    }
}

impl Vocabulary<'_> {
    /// Lists a count, and a sum of each number, over all rows of the entity, for a guess about the world.
    pub(crate) fn aggregates_over_all_rows(&self) -> Vec<Aggregate> {
        self.aggregates(0, None)
    }

    /// Lists a count, and a sum of each number, over the rows that satisfy a condition, inside `depth` quantifiers.
    fn aggregates(&self, depth: usize, condition: Option<&Expr>) -> Vec<Aggregate> {
        let BoundRow { system, entity, .. } = self.row;
        let summands = scalars_of(system, entity, &Root::Bound(depth)).into_iter().filter(RowValue::is_number);
        let states: BTreeSet<_> = system.entity(entity).state_ids().collect();
        let conditions: Vec<_> = condition.into_iter().cloned().collect();
        let aggregate =
            |summand| Aggregate { entity, depth, states: states.clone(), conditions: conditions.clone(), summand };
        [None].into_iter().chain(summands.map(Some)).map(aggregate).collect()
    }

    /// Lists the aggregates over the rows that name a row of this entity. `all` has the vocabulary of each entity.
    pub(crate) fn aggregates_over_referrers(&self, all: &[Self]) -> Vec<Aggregate> {
        let own_key = Expr::Path(column(ROW, Slot::Key));
        let mut aggregates = Vec::new();
        // A log may lack any message, so nothing follows from their number.
        for referrer in all.iter().filter(|other| !other.is_log()) {
            for field in referrer.fields_that_name(self.row.entity, &INNER_ROW) {
                // `b.room == a.id`
                let names_row = compare(Comparison::Eq, &Expr::Path(field), &own_key);
                aggregates.extend(referrer.aggregates(1, Some(&names_row)));
            }
        }
        aggregates
    }

    /// Lists the fields of this entity that hold a key of `target`, as paths from `root`: `b.room` for a booking `b`.
    fn fields_that_name(&self, target: EntityId, root: &Root) -> Vec<Path> {
        // Each vocabulary writes its links from its own row, as `ROW`. A key with another root is constant or computed.
        let keys = self.links.iter().filter(|link| link.entity == target).map(|link| &link.key);
        let stored = keys.filter(|key| key.root == ROW);
        // If the two rows have the same key, the target can look this row up, and needs no aggregate.
        let fields = stored.filter(|key| **key != column(ROW, Slot::Key));
        fields.map(|field| moved(field, root.clone())).collect()
    }

    /// Adds the guesses for each aggregate over the rows that name this row, in each likely set of states. Equations
    /// with several terms come from the module `equations`.
    pub(super) fn guess_aggregates(&self, all: &[Self], breadth: Breadth, guesses: &mut Guesses) {
        let system = self.row.system;
        for over_all_states in self.aggregates_over_referrers(all) {
            for states in all[over_all_states.entity.0].state_sets() {
                let aggregate = Aggregate { states, ..over_all_states.clone() };
                if aggregate.summand.is_none() && breadth == Breadth::Wide {
                    // `some b in Booking: b.room == a.id`
                    let body = aggregate.rows(system).condition;
                    guesses.add([Expr::Quantified { all: false, entity: aggregate.entity, body }]);
                }

                let total = aggregate.term(system);
                self.guess_limits_by_fields(&total, breadth, guesses);
                self.guess_limits_by_rules(&total.expr, guesses);
            }
        }
    }

    /// Guesses that a count or a sum equals a number of the row, or is limited by it.
    fn guess_limits_by_fields(&self, total: &RowValue, breadth: Breadth, guesses: &mut Guesses) {
        let is_comparable = |term: &RowValue| !total.comparisons(term, self.row.system).is_empty();
        for term in self.numbers().filter(|term| is_comparable(term)) {
            // A counter that saturates falls behind the rows that it counts.
            let orders: &[_] = if self.saturates(&self.as_int(&term.expr)) {
                &[Comparison::Eq, Comparison::Le, Comparison::Ge]
            } else {
                &[Comparison::Eq, Comparison::Le]
            };
            guesses.add(orders.iter().map(|order| compare(*order, &total.expr, &term.expr)));
            if breadth == Breadth::Wide {
                // `count(...) + a.blocked <= a.beds`
                self.guess_total(total, term, guesses);
            }
        }
    }

    /// Guesses that a count or a sum keeps the constant limit that a rule sets for a similar one. A limit on the
    /// confirmed bookings often holds together with the pending ones too, because the guards count both.
    fn guess_limits_by_rules(&self, total: &Expr, guesses: &mut Guesses) {
        for condition in &self.restated.of_rules {
            if let Expr::Compare(order, limited, limit) = condition
                && differ_only_in_condition(limited, total)
                && matches!(**limit, Expr::Literal(_))
            {
                guesses.add([compare(as_upper_limit(*order), total, limit)]);
            }
        }
    }
}

/// Returns true for two counts over one entity, and for two sums of one field.
fn differ_only_in_condition(one: &Expr, other: &Expr) -> bool {
    match (one, other) {
        (Expr::Count(one), Expr::Count(other)) => one.entity == other.entity,
        (Expr::Sum(path, one), Expr::Sum(summand, other)) => one.entity == other.entity && path == summand,
        _ => false,
    }
}

/// Returns the operator of the upper limit that a comparison in a rule suggests. The comparison comes without its
/// `always` or `never`, so an operator and its negation give the same result.
fn as_upper_limit(order: Comparison) -> Comparison {
    match order {
        // `always count < 3` and `never count >= 3` both mean `count < 3`.
        Comparison::Lt | Comparison::Ge => Comparison::Lt,
        // `always count <= 3`, `never count > 3`, `always count == 3` and `never count != 3` all imply `count <= 3`.
        Comparison::Le | Comparison::Gt | Comparison::Eq | Comparison::Ne => Comparison::Le,
    }
}
