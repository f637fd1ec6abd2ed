//! Guesses conditions on a row with a product or a remainder that the declaration does not state itself.
//!
//! Each `dispense` adds `dose` to `total`, and 1 to `count`. That suggests equations with the product `dose * count`.
//! A rule says `sent % 188 == 0` between packets. That suggests `(sent + room) % 188 == 0` within one.
//!
//! The engine proves each guess before relying on it, so a wrong or missing guess can only lose a proof.

use super::equations::equations_of;
use super::templates::{Guesses, MAX_FACTOR, Vocabulary};
use super::terms::{compare, int};
use super::updates::constant_of;
use selvedge_spec::internal::places::sort_of;
use selvedge_spec::internal::{add_fields, compute, searched_condition};
use selvedge_spec::interpret::Scope;
use selvedge_spec::ir::{Arithmetic, Comparison, Expr, FieldId, Root, ValueExpr};
use std::collections::BTreeSet;

impl Vocabulary<'_> {
    /// Guesses equations with the product of a counter and an amount. `states` has the observed rows of each state.
    pub fn equations_with_products(&self, states: &[Vec<Scope<'_>>]) -> Vec<Expr> {
        let mut products = Vec::new();
        for (amount, count) in self.counted_amounts() {
            // The proof file could not state an equation that may need more than 128 bits.
            let fits = self.is_narrow(amount) || self.is_narrow(count);
            if fits && let (Some(amount), Some(count)) = (self.counter(amount), self.counter(count)) {
                products.push(compute(Arithmetic::Mul, amount, count));
            }
        }

        let mut found = Vec::new();
        for product in products {
            let columns = self.numbers().map(|term| self.as_int(&term.expr)).chain([product.clone()]).collect();
            let equations = equations_of(self, columns, states).into_iter();
            found.extend(equations.filter(|equation| equation.contains(|part| *part == product)));
        }
        found
    }

    fn is_narrow(&self, field: FieldId) -> bool {
        let system = self.row.system;
        let (_, (low, high)) = sort_of(system, &system.entity(self.row.entity).field(field).ty);
        low.abs().max(high) <= u32::MAX.into()
    }

    /// Lists each field that an outcome accumulates in another, with each field that counts these steps.
    fn counted_amounts(&self) -> BTreeSet<(FieldId, FieldId)> {
        let mut pairs = BTreeSet::new();
        for outcome in self.row.system.commands_on(self.row.entity).flat_map(|(_, command)| &command.outcomes) {
            let mut amounts = BTreeSet::new();
            let mut counts = Vec::new();
            for set in &outcome.sets {
                let ValueExpr::Number(value) = &set.value else { continue };
                let mut read = BTreeSet::new();
                add_fields(value, &Root::Row, &mut read);
                if read.remove(&set.field) {
                    if read.is_empty() && !value.reads_input() { counts.push(set.field) } else { amounts.extend(read) }
                }
            }

            amounts.retain(|amount| outcome.sets.iter().all(|set| set.field != *amount));
            for amount in amounts {
                pairs.extend(counts.iter().map(|count| (amount, *count)));
            }
        }
        pairs
    }

    /// Guesses that the sum or the difference of two numbers is aligned.
    pub(super) fn guess_aligned_pairs(&self, guesses: &mut Guesses) {
        let numbers: Vec<_> = self.numbers().map(|term| self.as_int(&term.expr)).collect();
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
