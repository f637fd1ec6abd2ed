//! Arithmetic on vectors of integers.

use selvedge_spec::linear::greatest_common_divisor;

/// Coordinates that are missing at the end are 0.
pub(super) type Vector = Vec<i64>;

/// Returns `of_one * one + of_other * other`, unless that overflows.
pub(super) fn combination(of_one: i128, one: &[i64], of_other: i128, other: &[i64]) -> Option<Vec<i128>> {
    let mut sum = vec![0_i128; one.len().max(other.len())];
    for (factor, vector) in [(of_one, one), (of_other, other)] {
        for (total, part) in sum.iter_mut().zip(vector).filter(|(_, part)| **part != 0) {
            *total = total.checked_add(factor.checked_mul((*part).into())?)?;
        }
    }
    Some(sum)
}

/// Returns the shortest vector in the same direction, unless it is too large.
pub(super) fn reduced(vector: &[i128]) -> Option<Vector> {
    let divisor = common_divisor(vector.iter().copied());
    // `collect` into an `Option` would not know the length.
    let mut parts = Vec::with_capacity(vector.len());
    for part in vector {
        parts.push(if divisor > 1 { part / divisor } else { *part }.try_into().ok()?);
    }
    Some(parts)
}

/// Returns the greatest common divisor, which is 0 if all numbers are.
pub(super) fn common_divisor(numbers: impl Iterator<Item = i128>) -> i128 {
    numbers.fold(0, |divisor, number| if divisor == 1 { 1 } else { greatest_common_divisor(divisor, number) })
}

pub(super) fn dot(one: &[i64], other: &[i64]) -> i128 {
    one.iter().zip(other).fold(0, |sum, (one, other)| sum.saturating_add(i128::from(*one) * i128::from(*other)))
}

pub(super) fn negated(vector: &[i64]) -> Vector {
    vector.iter().map(|part| part.saturating_neg()).collect()
}

pub(super) fn unit(coordinate: usize) -> Vector {
    (0..=coordinate).map(|index| (index == coordinate).into()).collect()
}
