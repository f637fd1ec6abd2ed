//! Guesses relations of counters that wrap around.
//!
//! The indices `head` and `tail` of a queue are in no order, and satisfy no linear equation. But their *distance*
//! `(tail - head) % 65536` is an ordinary number: it is at most 256, and equal to `256 - free`.
//!
//! A *ring* is the counters of a row that wrap at one modulus, and these are its *indices*. A *guess* is a condition
//! that may be an invariant. The engine proves each before relying on it, so a wrong guess can only lose a proof.

use super::equations::equations_of;
use super::linear::Linear;
use super::templates::{Guesses, Vocabulary};
use super::terms::{add_new, compare, int};
use super::updates::constant_of;
use selvedge_spec::internal::{add_fields, compute};
use selvedge_spec::interpret::Scope;
use selvedge_spec::ir::{Arithmetic, Comparison, Expr, Root, ValueExpr};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of counters with one modulus. The guesses grow with the cube of their number.
const MAX_INDICES: usize = 4;

/// The guesses about the rings of one entity, in the making.
struct RingGuesses<'g> {
    own: &'g Vocabulary<'g>,
    /// The observed rows of each state.
    states: &'g [Vec<Scope<'g>>],
    /// The numbers that a guess may read, each as an `Int`.
    numbers: Vec<Expr>,
    guesses: Guesses,
}

/// Guesses limits and equations for the distances. `states` has the observed rows of each state.
pub fn guess(own: &Vocabulary<'_>, states: &[Vec<Scope<'_>>]) -> Vec<Expr> {
    let numbers = own.numbers().map(|term| own.as_int(&term.expr)).collect();
    let mut rings = RingGuesses { own, states, numbers, guesses: Guesses::default() };
    rings.guess_for_rings();
    rings.guesses.list
}

impl RingGuesses<'_> {
    fn guess_for_rings(&mut self) {
        for (modulus, mut indices) in self.rings() {
            indices.retain(|index| self.numbers.contains(index));
            indices.truncate(MAX_INDICES);
            let others: Vec<_> = self.numbers.iter().filter(|it| !indices.contains(it)).cloned().collect();
            self.guess_distances(modulus, &indices, &others);

            // If a buffer has as many slots as the modulus, its distance is 0 both when it is empty and when it is
            // full. So only a remainder relates it to the length: `(tail - head - length) % modulus == 0`.
            for (position, index) in indices.iter().enumerate() {
                self.guesses.add([compare(Comparison::Lt, index, &int(modulus))]);
                let differences = indices[position + 1..].iter().map(|other| difference(index, other));
                for base in differences.chain([Linear::of(index.clone())]) {
                    self.guess_remainder(&base, modulus);
                    self.with_third_number(&base).iter().for_each(|sum| self.guess_remainder(sum, modulus));
                }
            }
        }
    }

    /// Lists the indices of each modulus. `set { tail = (self.tail + 1) % 8 }` makes `tail` an index of 8. Further ones
    /// are the counters that a guard reads within a `(...) % 8`, and those into which an outcome copies an index.
    fn rings(&self) -> BTreeMap<i64, Vec<Expr>> {
        let mut fields: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        for set in self.own.updates() {
            if let ValueExpr::Number(value) = &set.value
                && let Some(modulus) = modulus_of(value)
            {
                fields.entry(modulus).or_default().insert(set.field);
            }
        }
        let outcomes = self.own.row.system.commands_on(self.own.row.entity).flat_map(|(_, it)| &it.outcomes);
        for guard in outcomes.filter_map(|outcome| outcome.guard.as_ref()) {
            guard.visit(&mut |part| {
                if let Some(known) = modulus_of(part).and_then(|modulus| fields.get_mut(&modulus)) {
                    add_fields(part, &Root::Row, known);
                }
            });
        }

        let mut rings = BTreeMap::new();
        for (modulus, fields) in fields {
            let mut indices: Vec<_> = fields.into_iter().filter_map(|field| self.own.counter(field)).collect();
            for (original, copy) in self.own.copies() {
                if indices.contains(&original) {
                    add_new(&mut indices, copy);
                }
            }
            rings.insert(modulus, indices);
        }
        rings
    }

    /// Limits the distance between each two indices, and compares it with the other distances from the same index and
    /// with the `others`, the numbers outside the ring. Then seeks linear equations among distances and `others`.
    fn guess_distances(&mut self, modulus: i64, indices: &[Expr], others: &[Expr]) {
        let mut columns = others.to_vec();
        for start in indices {
            let ends = indices.iter().filter(|end| *end != start);
            let distances: Vec<_> = ends.map(|end| remainder(&difference(end, start), modulus)).collect();
            for distance in &distances {
                self.guess_limits(distance);
                let greater = distances.iter().chain(others).filter(|other| *other != distance);
                self.guesses.add(greater.map(|other| compare(Comparison::Le, distance, other)));
                self.guesses.add(others.iter().map(|other| compare(Comparison::Le, other, distance)));
            }
            columns.extend(distances);
        }
        if indices.len() > 1 {
            self.guesses.add(equations_of(self.own, columns, self.states));
        }
    }

    /// Guesses that a distance stays within its observed values, or else below the next constant of the declaration.
    fn guess_limits(&mut self, distance: &Expr) {
        let mut constants = BTreeSet::new();
        for condition in &self.own.restated.conditions {
            condition.visit(&mut |part| constants.extend(constant_of(part)));
        }
        for (least, greatest) in self.observed_ranges(distance) {
            let above = constants.range(greatest..).take(1).chain([&greatest]);
            self.guesses.add([compare(Comparison::Ge, distance, &int(least))]);
            self.guesses.add(above.map(|limit| compare(Comparison::Le, distance, &int(*limit))));
        }
    }

    /// Lists `base + n` and `base - n` for each number `n` of the row that is not in `base`.
    fn with_third_number(&self, base: &Linear) -> Vec<Linear> {
        let mut sums = Vec::new();
        for third in self.numbers.iter().filter(|number| !base.factors.contains_key(number)) {
            sums.extend([1, -1].into_iter().filter_map(|sign| base.clone().plus(sign, &Linear::of(third.clone()))));
        }
        sums
    }

    /// Lists the least and the greatest value of a number in each state.
    fn observed_ranges(&self, number: &Expr) -> Vec<(i64, i64)> {
        let mut ranges = Vec::new();
        for scopes in self.states {
            let values: Vec<_> = scopes.iter().filter_map(|scope| scope.number(number).ok()).collect();
            ranges.extend(values.iter().copied().min().zip(values.iter().copied().max()));
        }
        ranges
    }

    /// Guesses that a sum keeps the one remainder that it has in some state.
    fn guess_remainder(&mut self, sum: &Linear, modulus: i64) {
        let number = remainder(sum, modulus);
        for (least, greatest) in self.observed_ranges(&number) {
            if least == greatest && sum.factors.len() > 1 {
                self.guesses.add([compare(Comparison::Eq, &number, &int(least))]);
            }
        }
    }
}

fn modulus_of(value: &Expr) -> Option<i64> {
    match value {
        Expr::Convert(_, inner) => modulus_of(inner),
        Expr::Arithmetic(Arithmetic::Rem, _, modulus) => constant_of(modulus).filter(|it| *it > 1),
        _ => None,
    }
}

fn difference(one: &Expr, other: &Expr) -> Linear {
    Linear { factors: [(one.clone(), 1), (other.clone(), -1)].into(), constant: 0 }
}

fn remainder(sum: &Linear, modulus: i64) -> Expr {
    compute(Arithmetic::Rem, sum.to_expr(), int(modulus))
}
