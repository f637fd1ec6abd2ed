//! Guesses limits for counts and sums over rows, such as `count(b in Booking: b.room == a.id) <= a.beds`.
//!
//! Here each booking *names* a room: it has the key of that room. The room is `ROW`, and the booking is
//! `Root::Bound(1)`. A *log* is the hidden entity whose rows are the emitted messages.
//!
//! A *guess* is a condition that may be an invariant. The engine proves each guess before relying on it, so a wrong or
//! missing guess can only lose a proof.

use super::candidates::Breadth;
use super::templates::{Guesses, Vocabulary};
use super::terms::{BoundRow, ROW, RowValue, column, compare, moved, terms_of};
use selvedge_spec::ir::{Comparison, EntityId, Expr, Root, Rows, Slot, StateId, System};
use std::collections::BTreeSet;

/// A count or a sum over some rows of an entity.
#[derive(Clone, PartialEq)]
pub(crate) struct Aggregate {
    pub entity: EntityId,
    /// The depth of its variable: 1 inside a guess about a row, and 0 in one about the world.
    pub depth: usize,
    pub states: BTreeSet<StateId>,
    /// Further conditions: that the row names the one of the guess, and a flag.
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
    /// Lists a count, and a sum of each number, over all rows that satisfy a condition.
    pub(crate) fn aggregates(&self, depth: usize, condition: Option<&Expr>) -> Vec<Aggregate> {
        let BoundRow { system, entity, .. } = self.row;
        let summands = terms_of(system, entity, &Root::Bound(depth), false).into_iter().filter(RowValue::is_number);
        let states: BTreeSet<_> = system.entity(entity).state_ids().collect();
        let conditions: Vec<_> = condition.into_iter().cloned().collect();
        let aggregate =
            |summand| Aggregate { entity, depth, states: states.clone(), conditions: conditions.clone(), summand };
        [None].into_iter().chain(summands.map(Some)).map(aggregate).collect()
    }

    /// Lists the aggregates over the rows that name a row of this entity.
    pub(crate) fn referrers(&self, all: &[Self]) -> Vec<Aggregate> {
        let mut aggregates = Vec::new();
        // A log may lack any message, so nothing follows from their number.
        for other in all.iter().filter(|other| !other.is_log()) {
            for link in other.links.iter().filter(|link| link.entity == self.row.entity) {
                // A row with the same key is one of the links of this row.
                if link.key.root == ROW && link.key != column(ROW, Slot::Key) {
                    let key = Expr::Path(moved(&link.key, Root::Bound(1)));
                    let names_row = compare(Comparison::Eq, &key, &Expr::Path(column(ROW, Slot::Key)));
                    aggregates.extend(other.aggregates(1, Some(&names_row)));
                }
            }
        }
        aggregates
    }

    /// Adds the guesses for each aggregate over the rows that name this row, in each likely set of states.
    pub(super) fn guess_aggregates(&self, all: &[Self], breadth: Breadth, guesses: &mut Guesses) {
        for aggregate in self.referrers(all) {
            for states in all[aggregate.entity.0].state_sets() {
                self.guess_aggregate(&Aggregate { states, ..aggregate.clone() }, breadth, guesses);
            }
        }
    }

    /// Guesses that some row names this one, and that a field or a constant limits such rows. Equations have a module of their own.
    fn guess_aggregate(&self, aggregate: &Aggregate, breadth: Breadth, guesses: &mut Guesses) {
        let system = self.row.system;
        let total = aggregate.term(system);
        if aggregate.summand.is_none() && breadth == Breadth::Wide {
            guesses.add([Expr::Quantified {
                all: false,
                entity: aggregate.entity,
                body: aggregate.rows(system).condition,
            }]);
        }
        for term in self.numbers().filter(|term| !total.comparisons(term, system).is_empty()) {
            // A counter that saturates falls behind the rows that it counts.
            let orders: &[_] = if self.saturates(&self.as_int(&term.expr)) {
                &[Comparison::Eq, Comparison::Le, Comparison::Ge]
            } else {
                &[Comparison::Eq, Comparison::Le]
            };
            guesses.add(orders.iter().map(|order| compare(*order, &total.expr, &term.expr)));
            if breadth == Breadth::Wide {
                self.guess_total(&total, term, guesses);
            }
        }

        // The limit of a rule often holds for the rows in earlier states too, which the guards count.
        for condition in &self.restated.of_rules {
            let Expr::Compare(order, limited, limit) = condition else { continue };
            let is_alike = match (&**limited, &total.expr) {
                (Expr::Count(one), Expr::Count(other)) => one.entity == other.entity,
                (Expr::Sum(path, one), Expr::Sum(summand, other)) => one.entity == other.entity && path == summand,
                _ => false,
            };
            // A `never` states the opposite of its limit.
            let order = if matches!(order, Comparison::Lt | Comparison::Ge) { Comparison::Lt } else { Comparison::Le };
            if is_alike && matches!(**limit, Expr::Literal(_)) {
                guesses.add([compare(order, &total.expr, limit)]);
            }
        }
    }
}
