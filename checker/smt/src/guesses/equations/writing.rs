//! Writes a vector of factors as an equation, with only positive factors on each side.
//!
//! The first factor is the constant, and each other belongs to a column. With the columns `x`, `y` and `z`, the factors
//! `[-7, -3, 2, 1]` mean `-7 - 3 * x + 2 * y + z == 0`. That is written from the last column to the first, as
//! `z + 2 * y == 3 * x + 7`.

use super::null_space::last_column;
use super::tables::Column;
use crate::guesses::templates::{MAX_FACTOR, Vocabulary, times};
use crate::guesses::terms::{RowValue, compare, int};
use selvedge_spec::ir::build::compute;
use selvedge_spec::ir::{Arithmetic, Comparison, Expr, System};

/// The maximum number of terms of an equation. Longer ones are mostly accidents of too few observations.
const MAX_TERMS: usize = 8;

/// A multiple of a number, in a sum that equals 0. The factor is not 0.
struct EquationTerm {
    factor: i64,
    number: RowValue,
}

/// Returns the equation for some factors; `None` if it is too large, or has a single term.
pub(super) fn equation(vocabulary: &Vocabulary<'_>, columns: &[Column], factors: &[i128]) -> Option<Expr> {
    // Multiplying by this sign makes the last factor positive, which puts its column on the left side.
    let sign = factors[last_column(factors)?].signum();
    let (constant, of_columns) = factors.split_first()?;
    let terms = merged_terms(vocabulary.row.system, columns, of_columns.iter().map(|factor| factor * sign))?;
    if !(2..=MAX_TERMS).contains(&terms.len()) {
        return None;
    }
    let constant = i64::try_from(constant * sign).ok()?;

    let keeps_types = have_one_type(&terms) || equates_count(&terms, constant);
    let mut left = Vec::new();
    let mut right = Vec::new();
    for EquationTerm { factor, number } in terms {
        let number = if keeps_types { number.expr } else { vocabulary.as_int(&number.expr) };
        let side = if factor > 0 { &mut left } else { &mut right };
        side.push(times(factor.abs(), number));
    }
    if constant != 0 {
        let side = if constant > 0 { &mut left } else { &mut right };
        side.extend(constant.checked_abs().map(int));
    }
    Some(compare(Comparison::Eq, &sum(left), &sum(right)))
}

/// Lists the terms from the last column to the first; `None` if a factor is too large. Counts or sums with the same
/// factor that differ only in the states of their rows become one term.
fn merged_terms(
    system: &System,
    columns: &[Column],
    factors: impl DoubleEndedIterator<Item = i128> + ExactSizeIterator,
) -> Option<Vec<EquationTerm>> {
    let mut merged: Vec<(i64, Column)> = Vec::new();
    for (factor, column) in factors.zip(columns).rev().filter(|(factor, _)| *factor != 0) {
        let factor = i64::try_from(factor).ok().filter(|it| (-MAX_FACTOR..=MAX_FACTOR).contains(it))?;
        let is_absorbed = merged.iter_mut().any(|(known, earlier)| *known == factor && earlier.absorb(column));
        if !is_absorbed {
            merged.push((factor, column.clone()));
        }
    }
    Some(merged.into_iter().map(|(factor, column)| EquationTerm { factor, number: column.term(system) }).collect())
}

fn have_one_type(terms: &[EquationTerm]) -> bool {
    terms.iter().all(|term| term.number.ty == terms[0].number.ty)
}

/// Returns true for `one == other`, if one of them is a count. The language compares a count with a number of any type.
fn equates_count(terms: &[EquationTerm], constant: i64) -> bool {
    let [EquationTerm { factor: 1, number: one }, EquationTerm { factor: -1, number: other }] = terms else {
        return false;
    };
    constant == 0 && (one.is_count() || other.is_count())
}

fn sum(summands: Vec<Expr>) -> Expr {
    summands.into_iter().reduce(|sum, summand| compute(Arithmetic::Add, sum, summand)).unwrap_or(int(0))
}
