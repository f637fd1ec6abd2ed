//! Arithmetic on vectors of integers.

use selvedge_spec::linear::greatest_common_divisor;

/// Coordinates that are missing at the end are 0.
pub(super) type Vector = Vec<i64>;

/// Adds `factor * other` to `sum`. Returns `None` after an overflow.
pub(super) fn add_multiple(sum: &mut Vector, factor: i64, other: &[i64]) -> Option<()> {
    sum.resize(sum.len().max(other.len()), 0);
    for (total, part) in sum.iter_mut().zip(other) {
        *total = (i128::from(*total) + i128::from(factor) * i128::from(*part)).try_into().ok()?;
    }
    Some(())
}

/// Writes `of_one * one + of_other * other` into `sum`. Returns `None` after an overflow.
pub(super) fn combine(sum: &mut [i128], of_one: i128, one: &[i64], of_other: i128, other: &[i64]) -> Option<()> {
    let times = |factor: i128, part: i64| match i64::try_from(factor) {
        // This product cannot overflow, and takes one instruction.
        Ok(small) => Some(i128::from(small) * i128::from(part)),
        Err(_) => factor.checked_mul(part.into()),
    };
    for ((total, one), other) in sum.iter_mut().zip(one).zip(other) {
        *total = times(of_one, *one)?.checked_add(times(of_other, *other)?)?;
    }
    Some(())
}

/// Returns the greatest common divisor, which is 0 if all numbers are.
pub(super) fn common_divisor(numbers: impl Iterator<Item = i128>) -> i128 {
    let mut divisor = 0;
    for number in numbers.filter(|number| *number != 0) {
        divisor = greatest_common_divisor(number, divisor);
        if divisor == 1 {
            break;
        }
    }
    divisor
}

pub(super) fn negated(vector: &[i64]) -> Vector {
    vector.iter().map(|part| part.saturating_neg()).collect()
}

pub(super) fn unit(coordinate: usize) -> Vector {
    (0..=coordinate).map(|index| (index == coordinate).into()).collect()
}
