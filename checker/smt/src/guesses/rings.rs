//! Guesses relations of counters that wrap around.
//!
//! The indices `head` and `tail` of a queue are in no order, and satisfy no linear equation. But their *distance*
//! `(tail - head) % 65536` is an ordinary number: it is at most 256, and equal to `256 - free`.
//!
//! A *ring* is the counters of a row that wrap at one modulus, and these are its *indices*.

use super::equations::equations_of;
use super::linear::written;
use super::templates::{Guesses, Vocabulary};
use super::terms::{add_new, compare, int};
use super::updates::{CounterCopy, constant_of};
use selvedge_spec::interpret::Scope;
use selvedge_spec::ir::build::compute;
use selvedge_spec::ir::{Arithmetic, Comparison, Expr, FieldId, Root, ValueExpr, add_fields};
use selvedge_spec::linear::Linear;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of counters with one modulus. The guesses grow with the cube of their number.
const MAX_INDICES: usize = 4;

struct Ring {
    modulus: i64,
    indices: Vec<Expr>,
}

/// The guesses about the rings of one entity, in the making.
struct RingGuesses<'g> {
    /// The values and conditions of the entity from which guesses are built.
    own: &'g Vocabulary<'g>,
    /// The observed rows of each state.
    states: &'g [Vec<Scope<'g>>],
    /// The numbers that a guess may read, each as an `Int`.
    numbers: Vec<Expr>,
    guesses: Guesses,
}

/// Guesses limits and equations for the distances. `states` has the observed rows of each state.
pub fn guess(own: &Vocabulary<'_>, states: &[Vec<Scope<'_>>]) -> Vec<Expr> {
    let numbers = own.numbers_as_ints();
    let rings = rings_of(own, &numbers);

    let mut found = RingGuesses { own, states, numbers, guesses: Guesses::default() };
    for ring in &rings {
        found.guess_distances(ring);
        found.guess_remainders(ring);
    }
    found.guesses.list
}

/// Lists the rings among some numbers of a row. A *counter* is the number in a field, or the length of its list.
/// One into which an outcome copies an index is an index too.
fn rings_of(own: &Vocabulary<'_>, numbers: &[Expr]) -> Vec<Ring> {
    let mut rings = Vec::new();
    for (modulus, fields) in wrapping_fields(own) {
        let mut indices: Vec<_> = fields.into_iter().filter_map(|field| own.counter(field)).collect();
        for CounterCopy { original, copy } in own.copies() {
            if indices.contains(&original) {
                add_new(&mut indices, copy);
            }
        }

        indices.retain(|index| numbers.contains(index));
        indices.truncate(MAX_INDICES);
        rings.push(Ring { modulus, indices });
    }
    rings
}

/// Finds the fields that wrap at each modulus. `set { tail = (self.tail + 1) % 8 }` makes `tail` such a field for 8.
/// Further ones are then those that a guard reads within a `(...) % 8`.
fn wrapping_fields(own: &Vocabulary<'_>) -> BTreeMap<i64, BTreeSet<FieldId>> {
    let mut fields: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for set in own.updates() {
        if let ValueExpr::Number(value) = &set.value
            && let Some(modulus) = modulus_of(value)
        {
            fields.entry(modulus).or_default().insert(set.field);
        }
    }

    for guard in own.guards() {
        guard.visit(&mut |part| {
            if let Some(known) = modulus_of(part).and_then(|modulus| fields.get_mut(&modulus)) {
                add_fields(part, &Root::Row, known);
            }
        });
    }
    fields
}

impl RingGuesses<'_> {
    /// Limits the distance between each two indices, and compares it with the other distances from the same index and
    /// with the numbers outside the ring. Then seeks linear equations among all of these.
    fn guess_distances(&mut self, ring: &Ring) {
        let outside: Vec<_> = self.numbers.iter().filter(|number| !ring.indices.contains(number)).cloned().collect();
        let mut columns = outside.clone();
        for start in &ring.indices {
            let ends = ring.indices.iter().filter(|end| *end != start);
            let distances: Vec<_> = ends.map(|end| remainder(&difference(end, start), ring.modulus)).collect();
            for distance in &distances {
                self.guess_limits(distance);
                let upper_bounds = distances.iter().chain(&outside).filter(|other| *other != distance);
                self.guesses.add(upper_bounds.map(|other| compare(Comparison::Le, distance, other)));
                self.guesses.add(outside.iter().map(|other| compare(Comparison::Le, other, distance)));
            }
            columns.extend(distances);
        }

        let has_distances = ring.indices.len() > 1;
        if has_distances {
            self.guesses.add(equations_of(self.own, columns, self.states));
        }
    }

    /// Guesses that each index is below the modulus, and that some sums with it keep their remainder.
    ///
    /// If a buffer has as many slots as the modulus, its distance is 0 both when it is empty and when it is full. So only
    /// a remainder relates it to the length: `(tail - head - length) % modulus == 0`.
    fn guess_remainders(&mut self, ring: &Ring) {
        for (position, index) in ring.indices.iter().enumerate() {
            self.guesses.add([compare(Comparison::Lt, index, &int(ring.modulus))]);

            let differences = ring.indices[position + 1..].iter().map(|later| difference(index, later));
            for base in differences.chain([Linear::variable(index.clone())]) {
                self.guess_remainder(&base, ring.modulus);
                for sum in self.with_third_number(&base) {
                    self.guess_remainder(&sum, ring.modulus);
                }
            }
        }
    }

    /// Guesses that a distance stays within its observed values, or else below the next constant of the declaration.
    fn guess_limits(&mut self, distance: &Expr) {
        let mut constants = BTreeSet::new();
        for condition in &self.own.restated.conditions {
            condition.visit(&mut |part| constants.extend(constant_of(part)));
        }
        for (least, greatest) in self.observed_ranges(distance) {
            self.guesses.add([compare(Comparison::Ge, distance, &int(least))]);
            if let Some(next_constant) = constants.range(greatest..).next() {
                self.guesses.add([compare(Comparison::Le, distance, &int(*next_constant))]);
            }
            self.guesses.add([compare(Comparison::Le, distance, &int(greatest))]);
        }
    }

    /// Lists `base + n` and `base - n` for each number `n` of the row that is not in `base`.
    fn with_third_number(&self, base: &Linear<Expr>) -> Vec<Linear<Expr>> {
        let mut sums = Vec::new();
        for third in self.numbers.iter().filter(|number| base.factor(number) == 0) {
            sums.extend(
                [1, -1].into_iter().filter_map(|sign| base.clone().plus_times(sign, &Linear::variable(third.clone()))),
            );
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

    /// Guesses that a sum keeps the one remainder that it has in some state. An index alone counts as no sum.
    fn guess_remainder(&mut self, sum: &Linear<Expr>, modulus: i64) {
        let has_several_terms = sum.terms().len() > 1;
        let number = remainder(sum, modulus);
        for (least, greatest) in self.observed_ranges(&number) {
            if least == greatest && has_several_terms {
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

fn difference(one: &Expr, other: &Expr) -> Linear<Expr> {
    Linear::new([(one.clone(), 1), (other.clone(), -1)], 0)
}

fn remainder(sum: &Linear<Expr>, modulus: i64) -> Expr {
    compute(Arithmetic::Rem, written(sum), int(modulus))
}
