//! Guesses conditions on a row with a product or a remainder that the declaration does not state itself.
//!
//! Products: a pump adds `dose` to `total`, and 1 to `count`, in one outcome. `dose` is an *amount* and `count` is a
//! *counter*, which suggests `total == dose * count`. A *wide* guess also pairs fields of different outcomes: one sets
//! `left = dose`, another counts `left` down, and a third adds 1 to `count`.
//!
//! Remainders: a rule says `sent % 188 == 0` between packets, so `sent` is *aligned*. If `room` is what the current
//! packet still lacks, that suggests `(sent + room) % 188 == 0` at all times.
//!
//! The engine proves each guess before relying on it, so a wrong or missing guess can only lose a proof.

use super::equations::equations_of;
use super::templates::{Guesses, MAX_FACTOR, Vocabulary};
use super::terms::{add_new, compare, int};
use super::updates::constant_of;
use selvedge_spec::internal::places::sort_of;
use selvedge_spec::internal::{add_fields, compute, searched_condition};
use selvedge_spec::interpret::Scope;
use selvedge_spec::ir::{Arithmetic, Comparison, Expr, FieldId, Outcome, Root, ValueExpr};
use std::collections::BTreeSet;

/// The maximum number of products whose amount and counter come from different outcomes.
const MAX_PRODUCTS: usize = 24;

impl Vocabulary<'_> {
    /// Lists the products of an amount and a counter. Unless `is_wide`, one outcome has to use both.
    pub fn products(&self, is_wide: bool) -> Vec<Expr> {
        let commands = self.row.system.commands_on(self.row.entity);
        let outcomes: Vec<_> = commands.flat_map(|(_, command)| &command.outcomes).collect();
        let mut pairs: BTreeSet<_> = outcomes.chunks(1).flat_map(counted_amounts).collect();
        if is_wide {
            pairs.extend(counted_amounts(&outcomes).into_iter().take(MAX_PRODUCTS));
        }

        let mut products = Vec::new();
        for (amount, count) in pairs {
            // The proof file could not state an equation that may need more than 128 bits.
            let fits = self.is_narrow(amount) || self.is_narrow(count);
            if fits && let (Some(amount), Some(count)) = (self.counter(amount), self.counter(count)) {
                products.push(compute(Arithmetic::Mul, amount, count));
            }
        }
        products
    }

    /// Guesses equations with a product. `states` has the observed rows of each state.
    pub fn equations_with(&self, product: &Expr, states: &[Vec<Scope<'_>>]) -> Vec<Expr> {
        let mut numbers: Vec<_> = self.numbers().map(|term| self.as_int(&term.expr)).collect();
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

    fn is_narrow(&self, field: FieldId) -> bool {
        let system = self.row.system;
        let (_, (low, high)) = sort_of(system, &system.entity(self.row.entity).field(field).ty);
        low.abs().max(high) <= u32::MAX.into()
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

/// Pairs each *amount* of some outcomes with each of their *counters*. A counter changes by constants. A field is
/// *stepped* if its new value reads its old one, as in `total = self.total + self.dose`. An amount, here `dose`, is
/// read by an assignment to a stepped field, and is not stepped itself.
fn counted_amounts(outcomes: &[&Outcome]) -> Vec<(FieldId, FieldId)> {
    let mut stepped = BTreeSet::new();
    let mut counters = BTreeSet::new();
    let mut flows = Vec::new();
    for set in outcomes.iter().flat_map(|outcome| &outcome.sets) {
        let value = match &set.value {
            ValueExpr::Number(value) => (**value).clone(),
            ValueExpr::Path(path) => Expr::Path(path.clone()),
            _ => continue,
        };
        let mut read = BTreeSet::new();
        add_fields(&value, &Root::Row, &mut read);
        if read.remove(&set.field) {
            stepped.insert(set.field);
            if read.is_empty() && !value.reads_input() {
                counters.insert(set.field);
            }
        }
        flows.extend(read.into_iter().map(|source| (source, set.field)));
    }

    flows.retain(|(source, target)| stepped.contains(target) && !stepped.contains(source));
    let amounts: BTreeSet<_> = flows.into_iter().map(|(source, _)| source).collect();
    amounts.into_iter().flat_map(|amount| counters.iter().map(move |counter| (amount, *counter))).collect()
}
