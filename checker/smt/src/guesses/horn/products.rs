//! Restates clauses so that the product of two fields is a variable of its own.
//!
//! A guard reserves `dose * cycles`, and each cycle uses up one dose. With a variable `p` for that product,
//! `cycles - 1` turns `p` into `p - dose`. So the invariant `supply >= p` is linear.
//!
//! The row has the first `width` variables of a clause. If a step stores two inputs in `dose` and `cycles`, the
//! variables change so:
//!
//! ```text
//! before: state, dose, cycles    | input.dose, input.cycles
//! after:  state, dose, cycles, p | input.dose, input.cycles, input.p
//! ```
//!
//! No formula ties a product variable to its factors, since that would not be linear. It is enough that the same
//! variable replaces the product everywhere: a guard limits `input.p`, and the head copies it to `p`.

use super::expansion::{expanded, times};
use super::{Formula, HornClause, Meaning, Number, RowPart, RowTuple, Variable};
use selvedge_spec::ir::build::compute;
use selvedge_spec::ir::{Arithmetic, Comparison};
use std::collections::{BTreeMap, BTreeSet};

/// The two variables that a product multiplies, in ascending order.
type Pair = [usize; 2];

/// The variable that stands for the product of each pair.
type ProductVariables = BTreeMap<Pair, usize>;

impl RowTuple<'_> {
    /// Returns a tuple with a variable for each product of two fields, and the clauses for that tuple. Returns `None`
    /// unless some clauses multiply two fields, or the inputs that they store in them.
    pub fn with_products(&self, clauses: &[HornClause]) -> Option<(Self, Vec<HornClause>)> {
        let width = self.variables.len();
        let multiplied: BTreeSet<_> = clauses.iter().flat_map(|clause| multiplied_fields(clause, width)).collect();

        let mut wider = self.clone();
        let mut pairs = Vec::new();
        for pair in multiplied {
            let [one, other] = pair.map(|variable| &self.variables[variable]);
            if let (Meaning::Number(left), Meaning::Number(right)) = (&one.meaning, &other.meaning) {
                let least = if one.range.0.min(other.range.0) < 0 { i64::MIN } else { 0 };
                let product = compute(Arithmetic::Mul, left.clone(), right.clone());
                wider.variables.push(Variable::number(RowPart::Derived, (least.into(), i64::MAX.into()), product));
                pairs.push(pair);
            }
        }
        if pairs.is_empty() {
            return None;
        }
        Some((wider, clauses.iter().map(|clause| restated(clause, width, &pairs)).collect()))
    }
}

/// Lists the pairs of variables of the row that a clause multiplies. An input counts as the field that stores it.
fn multiplied_fields(clause: &HornClause, width: usize) -> Vec<Pair> {
    let mut pairs = Vec::new();
    for number in clause.body.comparisons().into_iter().flatten().chain(clause.head.iter().flatten()) {
        for [one, other] in expanded(number).parts().into_iter().filter_map(factors_of) {
            pairs.push(pair_of(clause.stored_as(one), clause.stored_as(other)));
        }
    }
    pairs.retain(|pair| !has_input(*pair, width));
    pairs
}

/// Restates a clause for a row that has a further variable for the product of each pair.
fn restated(original: &HornClause, width: usize, pairs: &[Pair]) -> HornClause {
    let mut clause = original.with_gap_after_row(width, pairs.len());
    let mut product_variables: ProductVariables = pairs.iter().copied().zip(width..).collect();

    if let Some(head) = &mut clause.head {
        for [one, other] in pairs {
            let new_product = times(&head[*one], &head[*other]);
            // If the step stores an input in a factor, the new product is a further input, which a guard can limit.
            if let Some(factors) = factors_of(&new_product)
                && has_input(factors, width)
            {
                product_variables.insert(factors, clause.variable_count);
                clause.variable_count += 1;
            }
            head.push(new_product);
        }
    }
    add_equal_products(&mut product_variables, &clause.body);

    clause.mapped(&|number| with_variables(&expanded(number), &product_variables))
}

/// Lets the variable for `a * c` stand for `b * c` too, if the body of a clause has the guard `a == b`.
fn add_equal_products(product_variables: &mut ProductVariables, body: &Formula) {
    for conjunct in body.conjuncts() {
        let Formula::Compare(Comparison::Eq, sides) = conjunct else { continue };
        let [Number::Variable(left), Number::Variable(right)] = **sides else { continue };
        for (pair, variable) in product_variables.clone() {
            for (old, new) in [(left, right), (right, left)] {
                let [one, other] = pair.map(|factor| if factor == old { new } else { factor });
                product_variables.entry(pair_of(one, other)).or_insert(variable);
            }
        }
    }
}

/// Replaces each product that has a variable by that variable.
fn with_variables(number: &Number, product_variables: &ProductVariables) -> Number {
    match factors_of(number).and_then(|pair| product_variables.get(&pair)) {
        Some(variable) => Number::Variable(*variable),
        None => number.mapped(&|part| with_variables(part, product_variables)),
    }
}

/// Returns the factors of a number that is the product of two variables.
fn factors_of(number: &Number) -> Option<Pair> {
    let Number::Computed(Arithmetic::Mul, factors) = number else { return None };
    let [Number::Variable(one), Number::Variable(other)] = **factors else { return None };
    Some(pair_of(one, other))
}

fn pair_of(one: usize, other: usize) -> Pair {
    [one.min(other), one.max(other)]
}

/// Returns true if a factor is not among the `width` variables of the row.
fn has_input(pair: Pair, width: usize) -> bool {
    pair.iter().any(|factor| *factor >= width)
}
