//! Finds the partitions that the Horn clauses of an entity suggest.
//!
//! Both the guard `fill != 56` and the assignment `fill = 56` give the sum `fill` the point 56. Each such hint is first
//! written as a *difference* that is 0 at the point, here `fill - 56`.
//!
//! Any partition is sound, and a poor one only costs time or a proof. So a hint is dropped or simplified wherever it is
//! not linear, as with most quotients and remainders.

use super::affine::{Affine, Direction, Inequality};
use super::partition::Partition;
use selvedge_smt::guesses::horn::{HornClause, Number};
use selvedge_spec::ir::Arithmetic;
use std::collections::{BTreeMap, BTreeSet};
use std::iter::successors;

/// Lists a partition for each sum that the clauses compare or assign.
pub(super) fn suggested_partitions(clauses: &[&HornClause]) -> Vec<Partition> {
    let mut differences = Vec::new();
    for clause in clauses {
        differences.extend(differences_of_comparisons(clause));
        differences.extend(differences_from_assigned_constants(clause));
    }
    differences.extend(distances_in_rings(clauses));

    let mut points: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for (sum, point) in differences.iter().filter_map(sum_and_point) {
        points.entry(sum).or_default().insert(point);
    }
    for (variable, value) in clauses.iter().flat_map(|clause| clause.assignments()) {
        if let Some(points) = points.get_mut(&Affine::variable(variable))
            && let Some(factor) = own_factor(variable, value)
        {
            *points = with_quotients(points, factor);
        }
    }
    points.into_iter().map(|(sum, points)| Partition { sum, points }).collect()
}

/// Returns the sum of a difference, and the value of that sum at which the difference is 0. Both `fill - 56` and
/// `56 - fill` give `(fill, 56)`.
fn sum_and_point(difference: &Affine) -> Option<(Direction, i64)> {
    let as_written = difference.at_most(0);
    let mirrored = difference.negated().at_most(0);
    // These are `fill <= 56` and `-fill <= -56`. Inequalities are ordered by their factors, so the greater is the one
    // whose first factor is positive.
    let Inequality { direction, limit } = as_written.max(mirrored)?;
    Some((direction, limit))
}

/// Lists `left - right` for each comparison in the body of a clause, or in a choice within its head.
fn differences_of_comparisons(clause: &HornClause) -> Vec<Affine> {
    let mut comparisons = clause.body.comparisons();
    for part in clause.head.iter().flatten().flat_map(Number::parts) {
        if let Number::Choice(formula, _) = part {
            comparisons.extend(formula.comparisons());
        }
    }
    comparisons.into_iter().filter_map(|[left, right]| difference(left, right)).collect()
}

/// Lists `variable - constant` for each constant that a clause may assign to a variable.
fn differences_from_assigned_constants(clause: &HornClause) -> Vec<Affine> {
    let mut differences = Vec::new();
    for (variable, value) in clause.head.iter().flatten().enumerate() {
        let constants = alternatives(value).into_iter().filter(|it| it.variables().is_empty());
        differences.extend(constants.filter_map(|constant| difference(&Number::Variable(variable), constant)));
    }
    differences
}

/// Lists the differences of the variables that wrap around at the same modulus, such as the positions for reading and
/// writing in a ring buffer. The sign of such a difference tells which variable is a lap ahead.
fn distances_in_rings(clauses: &[&HornClause]) -> Vec<Affine> {
    let mut wrapping = Vec::new();
    for (variable, value) in clauses.iter().flat_map(|clause| clause.assignments()) {
        if let Some(modulus) = value.modulus() {
            wrapping.push((Affine::variable(variable), modulus));
        }
    }

    let mut distances = Vec::new();
    for (one, modulus) in &wrapping {
        for (other, other_modulus) in &wrapping {
            if modulus == other_modulus {
                distances.extend(one.minus(other));
            }
        }
    }
    distances
}

/// Adds the values through which a variable passes if it is multiplied or divided by a factor again and again. With the
/// factor 2, the point 20 brings 10, 5, 2 and 1.
fn with_quotients(points: &BTreeSet<i64>, factor: i64) -> BTreeSet<i64> {
    let next = |value: &i64| Some(value / factor).filter(|quotient| *quotient > 0);
    points.iter().flat_map(|point| successors(Some(*point), next)).collect()
}

/// Returns the constant above 1 by which the new `value` of a variable multiplies or divides that variable. It is 2 for
/// `delay = min(delay * 2, 60)`.
fn own_factor(variable: usize, value: &Number) -> Option<i64> {
    let Number::Computed(operation, operands) = value else { return None };
    let is_applied = match operation {
        Arithmetic::Mul => value.variables().contains(&variable),
        Arithmetic::Div => operands[0] == Number::Variable(variable),
        Arithmetic::Add
        | Arithmetic::Sub
        | Arithmetic::Rem
        | Arithmetic::Min
        | Arithmetic::Max
        | Arithmetic::Bits(..) => false,
    };
    if is_applied {
        let constant = i64::try_from(operands.iter().find_map(Number::as_constant)?).ok()?;
        return if constant > 1 { Some(constant) } else { None };
    }

    // Any other quotient is not examined further.
    if *operation == Arithmetic::Div {
        return None;
    }
    operands.iter().find_map(|operand| own_factor(variable, operand))
}

/// Returns `left - right`, if that is linear.
fn difference(left: &Number, right: &Number) -> Option<Affine> {
    without_fractions(left)?.minus(&without_fractions(right)?)
}

/// Returns a number as a sum. Of a quotient it keeps the terms that can be divided, so `(2 * q + r) / 2` is `q`.
fn without_fractions(number: &Number) -> Option<Affine> {
    let Number::Computed(operation, operands) = number else { return Affine::of(number) };
    let left = without_fractions(&operands[0])?;
    let right = without_fractions(&operands[1])?;
    if *operation != Arithmetic::Div {
        return left.computed(*operation, &right);
    }

    let divisor = right.as_constant().filter(|divisor| *divisor > 0)?;
    let (quotient, _) = left.divided(divisor);
    let has_variables = quotient.as_constant().is_none();
    if has_variables { Some(quotient) } else { None }
}

/// Lists the numbers between which `min`, `max` or a choice selects: `min(x, 5)` gives `x` and 5.
fn alternatives(number: &Number) -> Vec<&Number> {
    match number {
        Number::Computed(Arithmetic::Min | Arithmetic::Max, parts) | Number::Choice(_, parts) => {
            parts.iter().flat_map(alternatives).collect()
        }
        _ => vec![number],
    }
}
