//! Guesses conditions on a row with a product or a remainder that the declaration does not state itself.
//!
//! Products: a pump adds `dose` to `total`, and 1 to `count`, in one outcome. `dose` is an *amount* and `count` is a
//! *counter*, which suggests `total == dose * count`. A *wide* guess also pairs fields of different outcomes: one sets
//! `left = dose`, another counts `left` down, and a third adds 1 to `count`.
//!
//! Remainders: a rule says `sent % 188 == 0` between packets, so `sent` is *aligned*. If `room` is what the current
//! packet still lacks, that suggests `(sent + room) % 188 == 0` at all times.

use super::equations::equations_of;
use super::templates::{Guesses, MAX_FACTOR, Vocabulary};
use super::terms::{add_new, compare, int};
use super::updates::constant_of;
use selvedge_spec::interpret::Scope;
use selvedge_spec::ir::build::compute;
use selvedge_spec::ir::{Arithmetic, Assignment, Comparison, Expr, FieldId, Outcome, Root, ValueExpr, add_fields};
use selvedge_spec::places::sort_of;
use selvedge_spec::proof_scope::searched_condition;
use std::collections::BTreeSet;

/// The maximum number of products whose amount and counter come from different outcomes.
const MAX_PRODUCTS: usize = 24;

/// The fields of a guessed product, such as `dose * count`.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Factors {
    amount: FieldId,
    counter: FieldId,
}

/// An assignment of a number or a copy, by the fields that it reads.
struct NumberAssignment {
    target: FieldId,
    /// True if the new value reads the old one, as in `total = self.total + self.dose`.
    is_update: bool,
    /// The other fields of the row that it reads.
    sources: BTreeSet<FieldId>,
    reads_input: bool,
}

impl NumberAssignment {
    fn of(set: &Assignment) -> Option<Self> {
        let value = match &set.value {
            ValueExpr::Number(value) => (**value).clone(),
            ValueExpr::Path(path) => Expr::Path(path.clone()),
            ValueExpr::Literal(_)
            | ValueExpr::Retained(_)
            | ValueExpr::Record(..)
            | ValueExpr::List(..)
            | ValueExpr::Absent
            | ValueExpr::If(_) => return None,
        };
        let mut sources = BTreeSet::new();
        add_fields(&value, &Root::Row, &mut sources);
        let is_update = sources.remove(&set.field);
        Some(Self { target: set.field, is_update, sources, reads_input: value.reads_input() })
    }

    fn updates_by_constant(&self) -> bool {
        self.is_update && self.sources.is_empty() && !self.reads_input
    }
}

impl Vocabulary<'_> {
    /// Lists the products of an amount and a counter. Unless `is_wide`, one outcome has to use both.
    pub fn products(&self, is_wide: bool) -> Vec<Expr> {
        let outcomes = self.outcomes();
        let mut pairs: BTreeSet<_> = outcomes.iter().flat_map(|outcome| counted_amounts(&[outcome])).collect();
        if is_wide {
            pairs.extend(counted_amounts(&outcomes).into_iter().take(MAX_PRODUCTS));
        }

        // This is the number in any field, or the length of its list.
        let number_in = |field| self.counter(field);
        let mut products = Vec::new();
        for Factors { amount, counter } in pairs {
            // The proof file could not state an equation that may need more than 128 bits.
            let fits = self.has_32_bits(amount) || self.has_32_bits(counter);
            if fits && let (Some(amount), Some(counter)) = (number_in(amount), number_in(counter)) {
                products.push(compute(Arithmetic::Mul, amount, counter));
            }
        }
        products
    }

    /// Guesses equations with a product. `states` has the observed rows of each state.
    pub fn equations_with(&self, product: &Expr, states: &[Vec<Scope<'_>>]) -> Vec<Expr> {
        let mut numbers = self.numbers_as_ints();
        let mut equations = self.equations_between(&numbers, product, states);

        // Runs count furthest with the least amount. If that is 100, the rows seem to say `total == 100 * count` and
        // `dose * count == 100 * count`. A second search, without `count` alone, finds `total == dose * count`.
        if let Expr::Arithmetic(Arithmetic::Mul, _, counter) = product
            && !equations.is_empty()
        {
            numbers.retain(|number| *number != **counter);
            for equation in self.equations_between(&numbers, product, states) {
                add_new(&mut equations, equation);
            }
        }
        equations
    }

    fn equations_between(&self, numbers: &[Expr], product: &Expr, states: &[Vec<Scope<'_>>]) -> Vec<Expr> {
        let columns = numbers.iter().chain([product]).cloned().collect();
        let mut equations = equations_of(self, columns, states);
        equations.retain(|equation| equation.contains(|part| part == product));
        equations
    }

    fn has_32_bits(&self, field: FieldId) -> bool {
        let system = self.row.system;
        let (_, (low, high)) = sort_of(system, &system.entity(self.row.entity).field(field).ty);
        low.abs().max(high) <= u32::MAX.into()
    }

    /// Guesses that the sum or the difference of two numbers is aligned.
    pub(super) fn guess_aligned_pairs(&self, guesses: &mut Guesses) {
        let numbers = self.numbers_as_ints();
        for (index, one) in numbers.iter().enumerate() {
            for other in &numbers[index + 1..] {
                for operation in [Arithmetic::Add, Arithmetic::Sub] {
                    guesses.add(self.alignments_of(&compute(operation, one.clone(), other.clone())));
                }
            }
        }
    }

    /// States that a number is a multiple, for each modulus in the rules.
    pub(super) fn alignments_of(&self, number: &Expr) -> Vec<Expr> {
        let mut moduli = BTreeSet::new();
        for condition in self.row.system.rules.iter().filter_map(searched_condition) {
            condition.visit(&mut |part| {
                if let Expr::Arithmetic(Arithmetic::Rem, _, modulus) = part {
                    moduli.extend(constant_of(modulus));
                }
            });
        }
        let remainders = moduli.range(2..=MAX_FACTOR).map(|it| compute(Arithmetic::Rem, number.clone(), int(*it)));
        remainders.map(|remainder| compare(Comparison::Eq, &remainder, &int(0))).collect()
    }
}

/// Pairs each amount of some outcomes with each of their counters.
fn counted_amounts(outcomes: &[&Outcome]) -> Vec<Factors> {
    let sets: Vec<_> = outcomes.iter().flat_map(|outcome| &outcome.sets).filter_map(NumberAssignment::of).collect();
    let updated: BTreeSet<_> = sets.iter().filter(|set| set.is_update).map(|set| set.target).collect();
    let counters: BTreeSet<_> = sets.iter().filter(|set| set.updates_by_constant()).map(|set| set.target).collect();

    // An amount (`dose`) goes into a field that is updated from its old value (`total`), and is not such a field.
    let mut amounts = BTreeSet::new();
    for set in sets.iter().filter(|set| updated.contains(&set.target)) {
        amounts.extend(set.sources.difference(&updated).copied());
    }

    amounts.into_iter().flat_map(|amount| counters.iter().map(move |&counter| Factors { amount, counter })).collect()
}
