//! Guesses conditions on one row: on its values, on the rows that it names, and on the rows that name it.
//!
//! This file has the order of these guesses, and the simple templates.
//!
//! | module | job |
//! |---|---|
//! | `vocabulary` | the values, rows and conditions from which guesses are built |
//! | `variations` | the guesses that vary a restated condition |

mod variations;
mod vocabulary;

use super::bound_row::BoundRow;
use super::candidates::Breadth;
use super::terms::{
    COMPARISONS, ROW, RowValue, column, compare, flags_of, int, lookup, millis, not, scalars_of, terms_of,
};
use selvedge_spec::ir::build::compute;
use selvedge_spec::ir::{Arithmetic, Comparison, Expr, Lookup, Slot, System, Time};
use selvedge_spec::places::ValueSort;
use std::collections::BTreeSet;
pub use vocabulary::Vocabulary;

/// The maximum number of guesses about the rows of one entity.
pub const MAX_GUESSES: usize = 5_000;

/// The largest constant factor of a guess. With it, no guess needs more than 128 bits.
pub(crate) const MAX_FACTOR: i64 = 1_000_000;

/// The maximum number of pairs of numbers of one entity that are treated as versions.
const MAX_VERSIONS: usize = 4;

/// Different conditions, in the order in which a proof should prefer them.
#[derive(Default)]
pub struct Guesses {
    pub list: Vec<Expr>,
    known: BTreeSet<Expr>,
}

impl Guesses {
    pub fn is_full(&self) -> bool {
        self.list.len() >= MAX_GUESSES
    }

    /// Takes conditions while there is room. The iterators that make them can be very long.
    pub fn add(&mut self, conditions: impl IntoIterator<Item = Expr>) {
        for condition in conditions {
            if self.is_full() {
                return;
            }
            if self.known.insert(condition.clone()) {
                self.list.push(condition);
            }
        }
    }

    fn add_comparisons(&mut self, system: &System, one: &RowValue, others: &[RowValue]) {
        for other in others {
            self.add(one.comparisons(other, system).iter().map(|order| compare(*order, &one.expr, &other.expr)));
        }
    }
}

impl Vocabulary<'_> {
    /// Adds the guesses about one row. The order matters, since `guesses` has limited room. `all` has the vocabulary of
    /// each entity.
    pub fn guess(&self, all: &[Self], breadth: Breadth, guesses: &mut Guesses) {
        self.guess_flags(guesses);
        self.guess_links(guesses);
        self.guess_signs(guesses);
        self.guess_for_messages(guesses);
        self.guess_past_instants(guesses);
        self.guess_restated(guesses);
        if self.is_log() {
            self.guess_as_received(all, guesses);
        }
        self.guess_stronger_rules(guesses);
        self.guess_comparisons_of_values(guesses);
        if self.has_lists {
            self.guess_lists(guesses);
        }
        self.guess_aggregates(all, breadth, guesses);
        self.guess_across_widths(guesses);
        self.guess_declared_limits(guesses);
        self.guess_aligned_pairs(guesses);
        self.guess_closer_witnesses(guesses);
        if breadth == Breadth::Wide {
            self.guess_totals_of_pairs(guesses);
        }
    }

    /// Guesses the values of Booleans and enums, and the presence of optional fields.
    fn guess_flags(&self, guesses: &mut Guesses) {
        let BoundRow { system, entity, .. } = self.row;
        // Each list has one condition for each case of a field, such as `a.size == Small` and `a.size == Large`.
        for cases in flags_of(system, entity, &ROW) {
            // With two cases, excluding one is the same as having the other.
            let excluded = cases.iter().filter_map(|case| match case {
                Expr::Compare(_, field, variant) if cases.len() > 2 => Some(compare(Comparison::Ne, field, variant)),
                _ => None,
            });
            guesses.add(cases.iter().cloned().chain(excluded));
        }
    }

    /// Guesses the existence, the state and the values of each row that this one names.
    fn guess_links(&self, guesses: &mut Guesses) {
        let system = self.row.system;
        for Lookup { entity, key } in &self.links {
            let target = lookup(*entity, key);
            guesses.add([true, false].map(|exists| Expr::Exists(target.clone(), exists)));
            let states = system.entity(*entity).state_ids();
            guesses.add(states.map(|state| not(Expr::In(target.clone(), [state].into()))));
            guesses.add(flags_of(system, *entity, &target).concat());

            // Compare its values with those of this row (`self.terms`), as in `Room[a.room].beds >= a.guests`. Its key
            // is `a.room` itself, and so adds nothing.
            let target_key = Expr::Path(column(target.clone(), Slot::Key));
            for term in &terms_of(system, *entity, &target, self.has_lists) {
                if term.expr != target_key && !guesses.is_full() {
                    guesses.add_comparisons(system, term, &self.terms);
                }
            }
            if self.has_lists {
                self.guess_members(*entity, &target, guesses);
            }
        }
    }

    /// Compares each number with 0.
    fn guess_signs(&self, guesses: &mut Guesses) {
        self.numbers().for_each(|term| guess_constant(term, 0, guesses));
    }

    /// Guesses, in a system with messages, that a version is at most one ahead of the other side, and whether a key is 0.
    fn guess_for_messages(&self, guesses: &mut Guesses) {
        for (own, other) in self.versions() {
            guesses.add([compare(Comparison::Le, &own, &compute(Arithmetic::Add, other, int(1)))]);
        }
        if self.has_logs() {
            // A message can fix the key of the row that it creates, as an idempotency key does.
            let keys = self.terms.iter().filter(|term| term.sort == ValueSort::Int && term.is_identity);
            keys.filter(|key| key.range.0 >= 0).for_each(|key| guess_constant(key, 0, guesses));
        }
    }

    /// Pairs numbers of the row with numbers of the same type in a row that it names, if the system has messages. Often
    /// the first is then a version that was sent, and the second the last version that has arrived.
    fn versions(&self) -> Vec<(Expr, Expr)> {
        if !self.has_logs() {
            return Vec::new();
        }
        let system = self.row.system;
        let mut pairs = Vec::new();
        for link in &self.links {
            let linked = scalars_of(system, link.entity, &lookup(link.entity, &link.key));
            for own in self.numbers() {
                let alike = linked.iter().filter(|other| other.is_number() && other.ty == own.ty);
                pairs.extend(alike.map(|other| (own.expr.clone(), other.expr.clone())));
            }
        }
        pairs.truncate(MAX_VERSIONS);
        pairs
    }

    fn has_logs(&self) -> bool {
        self.row.system.has_hidden_entities()
    }

    /// Guesses that each stored instant lies in the past.
    fn guess_past_instants(&self, guesses: &mut Guesses) {
        for term in self.terms.iter().filter(|term| term.sort == ValueSort::Instant && self.row.system.reads_clock()) {
            guesses.add([compare(Comparison::Le, &millis(term.expr.clone()), &Expr::Time(Time::Now))]);
        }
    }

    /// Compares each two values of the row: `a.used <= a.limit`.
    fn guess_comparisons_of_values(&self, guesses: &mut Guesses) {
        for (index, term) in self.terms.iter().enumerate() {
            if !guesses.is_full() {
                guesses.add_comparisons(self.row.system, term, &self.terms[index + 1..]);
            }
        }
    }

    /// Compares each number with the constants that limit some value of its type in the declaration.
    fn guess_declared_limits(&self, guesses: &mut Guesses) {
        self.numbers().for_each(|term| guesses.add(self.limits_of(term)));
    }

    /// Guesses that two numbers together are at most a third: `a.used + a.held <= a.limit`.
    fn guess_totals_of_pairs(&self, guesses: &mut Guesses) {
        for (index, one) in self.numbers().enumerate() {
            self.numbers().skip(index + 1).for_each(|other| self.guess_total(one, other, guesses));
        }
    }

    /// Guesses that no two rows in some states have the same value.
    pub fn guess_unique(&self, guesses: &mut Guesses) {
        if self.is_log() {
            return;
        }
        for term in self.terms.iter().filter(|term| !matches!(term.sort, ValueSort::Bool | ValueSort::Enum)) {
            let Some(path) = term.path().filter(|path| **path != column(ROW, Slot::Key)) else { continue };
            for states in self.state_sets() {
                let rows_with_value = self.row.rows(&states, &[], Some(&term.expr));
                guesses.add([Expr::Unique(path.clone(), rows_with_value)]);
            }
        }
    }
}

/// Guesses each order of a number and a constant that the range of the number does not decide.
fn guess_constant(term: &RowValue, constant: i64, guesses: &mut Guesses) {
    let (low, high) = term.range;
    let orders: &[Comparison] = match i128::from(constant) {
        constant if constant == low => &[Comparison::Eq, Comparison::Gt],
        constant if constant == high => &[Comparison::Eq, Comparison::Lt],
        constant if low < constant && constant < high => &COMPARISONS,
        _ => &[],
    };
    guesses.add(orders.iter().map(|order| compare(*order, &term.expr, &int(constant))));
}

pub fn times(factor: i64, number: Expr) -> Expr {
    if factor == 1 { number } else { compute(Arithmetic::Mul, int(factor), number) }
}
