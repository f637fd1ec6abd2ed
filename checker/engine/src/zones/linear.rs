//! Sums of variables with constant factors: the numbers that depend on time.

use super::zone::{Constraint, Offset, ZERO, ZoneVariable};
use selvedge_spec::linear::Linear;

/// The largest constant of a zone, about 35,000 years. Thousands of them can be added without overflow.
const MAX_CONSTANT: i128 = 1 << 50;

/// A linear sum of the variables of a zone.
///
/// The static analysis guarantees that no value exceeds 128 bits. Factors and the constant saturate there, and
/// [`LinearSum::is_small`] refuses far smaller ones.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct LinearSum {
    /// [`ZERO`] is never among its variables.
    sum: Linear<ZoneVariable>,
}

impl From<i128> for LinearSum {
    fn from(constant: i128) -> Self {
        Self { sum: Linear::constant(constant) }
    }
}

impl From<i64> for LinearSum {
    fn from(constant: i64) -> Self {
        i128::from(constant).into()
    }
}

impl LinearSum {
    pub(super) fn variable(variable: ZoneVariable) -> Self {
        if variable == ZERO { Self::default() } else { Self { sum: Linear::variable(variable) } }
    }

    pub(super) fn terms(&self) -> &[(ZoneVariable, i128)] {
        self.sum.terms()
    }

    pub(super) fn constant(&self) -> i128 {
        self.sum.constant
    }

    /// Returns the value if it depends on no variable.
    pub(super) fn as_constant(&self) -> Option<i128> {
        self.sum.as_constant()
    }

    /// Returns true if zones can compute with the factors and the constant.
    pub(super) fn is_small(&self) -> bool {
        self.sum.coefficients().all(|number| (-MAX_CONSTANT..=MAX_CONSTANT).contains(&number))
    }

    pub(super) fn plus(self, other: &Self) -> Self {
        self.plus_times(1, other)
    }

    pub(super) fn minus(self, other: &Self) -> Self {
        self.plus_times(-1, other)
    }

    pub(super) fn shifted(mut self, by: impl Into<i128>) -> Self {
        self.sum.constant = self.sum.constant.saturating_add(by.into());
        self
    }

    pub(super) fn times(&self, factor: i128) -> Self {
        Self::default().plus_times(factor, self)
    }

    fn plus_times(self, factor: i128, other: &Self) -> Self {
        Self { sum: self.sum.saturating_plus_times(factor, &other.sum) }
    }

    /// Returns the sum without its constant.
    pub(super) fn variable_part(&self) -> Self {
        let mut part = self.clone();
        part.sum.constant = 0;
        part
    }

    /// Replaces each variable by a sum.
    pub(super) fn substituted(&self, value: impl Fn(ZoneVariable) -> Self) -> Self {
        let mut sum = Self::from(self.constant());
        for &(variable, factor) in self.terms() {
            sum = sum.plus_times(factor, &value(variable));
        }
        sum
    }

    /// Returns the value at a point.
    pub(super) fn at(&self, point: &[i64]) -> i128 {
        self.substituted(|variable| point[variable].into()).constant()
    }

    /// Returns the sum as one variable plus a constant, if it is that.
    pub(super) fn as_offset(&self) -> Option<Offset> {
        let by = i64::try_from(self.constant()).ok()?;
        match *self.terms() {
            [] => Some(Offset { variable: ZERO, by }),
            [(variable, 1)] => Some(Offset { variable, by }),
            _ => None,
        }
    }

    /// Returns `self <= 0` as a limit on one difference, if it is that. So `2x - 2y - 5` gives `x - y <= 2`.
    pub(super) fn as_constraint(&self) -> Option<Constraint> {
        let (left, right, factor) = match *self.terms() {
            [] => (ZERO, ZERO, 1),
            [(left, factor)] => (left, ZERO, factor),
            [(left, factor), (right, opposite)] if factor.checked_add(opposite) == Some(0) => (left, right, factor),
            _ => return None,
        };

        // Variables are integers, so rounding the quotient down loses no point.
        let (left, right) = if factor > 0 { (left, right) } else { (right, left) };
        let most = self.constant().checked_neg()?.div_euclid(factor.checked_abs()?);
        Some(Constraint { left, right, most: i64::try_from(most).ok()? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_multiple_of_a_difference_is_rounded_to_the_same_integers() {
        for factor in [-3, -1, 1, 2] {
            for constant in -7..=7 {
                let sum = LinearSum::variable(1).minus(&LinearSum::variable(2)).times(factor).shifted(constant);
                let Constraint { left, right, most } = sum.as_constraint().expect("a difference");
                for point in (-9..=9).map(|value| [0, value, 0]) {
                    assert_eq!(point[left] - point[right] <= most, sum.at(&point) <= 0, "{sum:?} at {point:?}");
                }
            }
        }
    }
}
