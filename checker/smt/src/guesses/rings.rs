//! Guesses relations of counters that wrap around.
//!
//! The indices `head` and `tail` of a queue are in no order, and satisfy no linear equation. But their *distance*
//! `(tail - head) % 65536` is an ordinary number: it is at most 256, and equal to `256 - free`.

use super::counters::CounterGuesses;
use super::equations::equations_of;
use super::linear::Linear;
use super::strides::unlimited;
use super::terms::{add_new, compare, int};
use selvedge_spec::internal::{add_fields, compute};
use selvedge_spec::ir::{Arithmetic, Comparison, Expr, Root, ValueExpr};
use std::collections::{BTreeMap, BTreeSet};

/// The most counters with one modulus. The guesses grow with the cube of their number.
const MAX_INDICES: usize = 4;

impl CounterGuesses<'_> {
    pub(super) fn guess_for_rings(&mut self) {
        for (modulus, mut indices) in self.rings() {
            indices.retain(|index| self.numbers.contains(index));
            indices.truncate(MAX_INDICES);
            let others: Vec<_> = self.numbers.iter().filter(|it| !indices.contains(it)).cloned().collect();
            self.guess_distances(modulus, &indices, &others);

            // The distance is 0 for a full buffer too, so only a congruence relates it to the length.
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

    /// Lists the counters of each modulus: those that are stored after `%`, those that a guard reads before it, and their copies.
    fn rings(&self) -> BTreeMap<i64, Vec<Expr>> {
        let mut fields: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        for set in self.own.updates().into_iter().flat_map(|(_, sets)| sets) {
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

    fn guess_distances(&mut self, modulus: i64, indices: &[Expr], others: &[Expr]) {
        let mut columns = others.to_vec();
        for start in indices {
            let ends = indices.iter().filter(|end| *end != start);
            let distances: Vec<_> = ends.map(|end| remainder(&difference(end, start), modulus)).collect();
            for distance in &distances {
                self.guess_limits(&Linear::of(distance.clone()));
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
        Expr::Arithmetic(Arithmetic::Rem, _, modulus) => unlimited(modulus)?.as_constant().filter(|it| *it > 1),
        _ => None,
    }
}

fn difference(one: &Expr, other: &Expr) -> Linear {
    Linear { factors: [(one.clone(), 1), (other.clone(), -1)].into(), constant: 0 }
}

fn remainder(sum: &Linear, modulus: i64) -> Expr {
    compute(Arithmetic::Rem, sum.to_expr(), int(modulus))
}
