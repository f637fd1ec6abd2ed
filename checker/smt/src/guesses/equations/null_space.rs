//! Computes the null space of some vectors of integers, which gives the linear equations that they all satisfy.
//!
//! The observations `[1, 0, 7]` and `[1, 1, 10]` of `[1, x, y]` leave the one vector of factors `[-7, -3, 1]`. It stands
//! for `-7 - 3 * x + y == 0`.

use selvedge_spec::linear::greatest_common_divisor;
use selvedge_spec::sort::sort_by_key;

/// The value of each column in one world; `None` if the value is absent there.
pub(super) type Observation = Vec<Option<i128>>;

/// Returns the last column whose factor is not 0.
pub(super) fn last_column(factors: &[i128]) -> Option<usize> {
    factors.iter().rposition(|factor| *factor != 0)
}

/// Returns a basis of the vectors of factors whose product with each observation is 0. Columns with an absent value take
/// no part. No two vectors of the basis have the same [`last_column`].
pub(super) fn null_space(mut observations: Vec<Observation>) -> Vec<Vec<i128>> {
    let width = observations.first().map_or(0, Vec::len);
    let is_present = |column: &usize| observations.iter().all(|it| it[*column].is_some());
    let unit = |column| (0..width).map(|index| i128::from(index == column)).collect();
    let mut basis: Vec<Vec<i128>> = (0..width).filter(is_present).map(unit).collect();

    // Small numbers come first, because they remove most vectors before a product can overflow.
    sort_by_key(&mut observations, |it| it.iter().flatten().map(|value| value.unsigned_abs()).max());
    // `basis` spans the null space of the observations so far, and its last columns are strictly ascending.
    for observation in &observations {
        if let Some(smaller) = restricted(&basis, observation) {
            basis = smaller;
        }
    }
    basis
}

/// Returns a basis with one vector less, which also satisfies an observation; `None` if the basis satisfies it already.
///
/// An overflow gives `None` too. The equations are then those of the other observations, and are tested like any guess.
fn restricted(basis: &[Vec<i128>], observation: &[Option<i128>]) -> Option<Vec<Vec<i128>>> {
    let mut residuals = Vec::new();
    for factors in basis {
        residuals.push(Residual { factors, value: product(factors, observation)? });
    }

    // The pivot is the first vector that fails. So it is subtracted only from later ones, which keep their last column.
    let pivot = residuals.remove(residuals.iter().position(|residual| residual.value != 0)?);
    residuals.iter().map(|residual| residual.cancelled_by(&pivot)).collect()
}

/// A vector of factors, and its product with one observation.
struct Residual<'b> {
    factors: &'b [i128],
    value: i128,
}

impl Residual<'_> {
    /// Returns a combination of two vectors whose product with the observation is 0; `None` after an overflow.
    ///
    /// The observation `[1, 0, 7]` gives `[0, 0, 1]` the value 7, and the pivot `[1, 0, 0]` the value 1. The result is
    /// `1 * [0, 0, 1] - 7 * [1, 0, 0]`.
    fn cancelled_by(&self, pivot: &Self) -> Option<Vec<i128>> {
        let mut factors = Vec::new();
        for (own, of_pivot) in self.factors.iter().zip(pivot.factors) {
            factors.push(own.checked_mul(pivot.value)?.checked_sub(of_pivot.checked_mul(self.value)?)?);
        }
        in_lowest_terms(&factors)
    }
}

/// Returns the dot product; `None` after an overflow.
fn product(factors: &[i128], observation: &[Option<i128>]) -> Option<i128> {
    let mut terms = factors.iter().zip(observation).filter(|(factor, _)| **factor != 0);
    terms.try_fold(0_i128, |sum, (factor, value)| sum.checked_add(factor.checked_mul((*value)?)?))
}

/// Divides a vector by the greatest common divisor of its entries; `None` after an overflow.
fn in_lowest_terms(factors: &[i128]) -> Option<Vec<i128>> {
    let mut divisor = 0;
    for factor in factors {
        divisor = greatest_common_divisor(divisor, factor.checked_abs()?);
    }
    Some(factors.iter().map(|factor| factor / divisor.max(1)).collect())
}

#[cfg(test)]
mod tests {
    use super::null_space;

    #[test]
    fn the_null_space_has_exactly_the_planted_equations() {
        let mut random = fastrand::Rng::with_seed(1);
        for largest in [3, 1000, i128::from(i32::MAX)] {
            let observe = |_| {
                let [a, b, c] = [0; 3].map(|_| random.i128(0..=largest));
                vec![Some(1), Some(a), Some(b), Some(3 * a - 2 * b + 7), (c % 2 == 0).then_some(a), Some(c)]
            };
            let basis = null_space((0..40).map(observe).collect());
            let signed: Vec<Vec<_>> =
                basis.iter().map(|it| it.iter().map(|factor| factor * it[3].signum()).collect()).collect();
            assert_eq!(signed, [[-7, -3, 2, 1, 0, 0]], "{largest}");
        }
    }
}
