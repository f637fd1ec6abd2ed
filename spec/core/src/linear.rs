//! Linear sums over the integers, such as `2 * a - b + 3`.
//!
//! Each analysis chooses what a variable is: an index, or an expression that it does not look into.

/// A constant plus multiples of variables.
///
/// Equal sums have the same form, so they can be compared and used as keys.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Linear<V> {
    /// The variables in ascending order, each with a factor other than 0.
    terms: Vec<(V, i128)>,
    /// The value of the sum if all variables are 0.
    pub constant: i128,
}

impl<V> Default for Linear<V> {
    fn default() -> Self {
        Self::constant(0)
    }
}

impl<V> Linear<V> {
    /// Creates a sum without variables.
    #[must_use]
    pub fn constant(constant: i128) -> Self {
        Self { terms: Vec::new(), constant }
    }

    /// Creates the sum `1 * variable`.
    #[must_use]
    pub fn variable(variable: V) -> Self {
        Self { terms: vec![(variable, 1)], constant: 0 }
    }

    /// Lists the variables in ascending order, each with its factor, which is not 0.
    #[must_use]
    pub fn terms(&self) -> &[(V, i128)] {
        &self.terms
    }

    /// Lists the variables in ascending order.
    pub fn variables(&self) -> impl Iterator<Item = &V> {
        self.terms.iter().map(|(variable, _)| variable)
    }

    /// Returns the value if it depends on no variable.
    #[must_use]
    pub fn as_constant(&self) -> Option<i128> {
        if self.terms.is_empty() { Some(self.constant) } else { None }
    }

    /// Lists the factors, and then the constant.
    pub fn coefficients(&self) -> impl Iterator<Item = i128> {
        self.terms.iter().map(|(_, factor)| *factor).chain([self.constant])
    }
}

/// Arithmetic. A result is `None` after an overflow. So is one with the factor `i128::MIN`, which cannot be negated.
impl<V: Clone + Ord> Linear<V> {
    /// Creates a sum of different variables, which may come in any order.
    #[must_use]
    pub fn new(terms: impl IntoIterator<Item = (V, i128)>, constant: i128) -> Self {
        let mut sum = Self::constant(constant);
        for (variable, factor) in terms {
            *sum.factor_mut(&variable) = factor;
        }
        sum.without_zeros()
    }

    /// Returns the factor of a variable, which is 0 if it does not occur.
    #[must_use]
    pub fn factor(&self, variable: &V) -> i128 {
        self.position(variable).map_or(0, |index| self.terms[index].1)
    }

    /// Returns `self + other`.
    #[must_use]
    pub fn plus(self, other: &Self) -> Option<Self> {
        self.plus_times(1, other)
    }

    /// Returns `self - other`.
    #[must_use]
    pub fn minus(self, other: &Self) -> Option<Self> {
        self.plus_times(-1, other)
    }

    /// Returns `factor * self`.
    #[must_use]
    pub fn times(&self, factor: i128) -> Option<Self> {
        Self::default().plus_times(factor, self)
    }

    /// Returns `self + factor * other`.
    #[must_use]
    pub fn plus_times(mut self, factor: i128, other: &Self) -> Option<Self> {
        self.constant = self.constant.checked_add(factor.checked_mul(other.constant)?)?;
        for (variable, theirs) in &other.terms {
            let own = self.factor_mut(variable);
            *own = own.checked_add(factor.checked_mul(*theirs)?).filter(|sum| *sum != i128::MIN)?;
        }
        Some(self.without_zeros())
    }

    /// Returns `self + factor * other`, with each coefficient held at the limit of 128 bits that it would exceed.
    #[must_use]
    pub fn saturating_plus_times(mut self, factor: i128, other: &Self) -> Self {
        self.constant = self.constant.saturating_add(factor.saturating_mul(other.constant));
        for (variable, theirs) in &other.terms {
            let own = self.factor_mut(variable);
            *own = own.saturating_add(factor.saturating_mul(*theirs));
        }
        self.without_zeros()
    }

    /// Returns the value of the sum. `value` gets each variable with its factor, and returns the value of the variable.
    #[must_use]
    pub fn evaluate(&self, value: impl Fn(&V, i128) -> i128) -> Option<i128> {
        self.terms.iter().try_fold(self.constant, |sum, (variable, factor)| {
            sum.checked_add(factor.checked_mul(value(variable, *factor))?)
        })
    }

    fn position(&self, variable: &V) -> Result<usize, usize> {
        self.terms.binary_search_by(|(known, _)| known.cmp(variable))
    }

    /// Gives a variable that does not occur the factor 0, so the caller must end with [`Self::without_zeros`].
    fn factor_mut(&mut self, variable: &V) -> &mut i128 {
        let index = self.position(variable).unwrap_or_else(|index| {
            self.terms.insert(index, (variable.clone(), 0));
            index
        });
        &mut self.terms[index].1
    }

    fn without_zeros(mut self) -> Self {
        self.terms.retain(|(_, factor)| *factor != 0);
        self
    }
}

/// Returns the greatest common divisor, which is 0 if both numbers are.
///
/// `num-integer` has this function, but adds three crates and a CPU second to the first build of a test.
#[must_use]
#[inline]
pub fn greatest_common_divisor(one: i128, other: i128) -> i128 {
    let mut divisor = one.saturating_abs();
    let mut rest = other.saturating_abs();
    while rest != 0 && divisor != 1 {
        // A division of 64 bits is several times faster.
        let remainder = match (u64::try_from(divisor), u64::try_from(rest)) {
            (Ok(divisor), Ok(rest)) => (divisor % rest).into(),
            _ => divisor % rest,
        };
        (divisor, rest) = (rest, remainder);
    }
    divisor
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arithmetic_agrees_with_values_and_keeps_one_form() {
        let mut random = fastrand::Rng::with_seed(1);
        let mut draw = || Linear::new([2, 0, 1].map(|it: usize| (it, random.i128(-2..=2))), random.i128(-9..=9));
        let value = |sum: &Linear<usize>| sum.evaluate(|variable, _| [7, -100, 3000][*variable]).expect("it is small");
        for factor in (-3..=3).cycle().take(700) {
            let one = draw();
            let other = draw();
            let sum = one.clone().plus_times(factor, &other).expect("it is small");

            assert_eq!(value(&sum), value(&one) + factor * value(&other));
            assert!(sum.variables().is_sorted_by(|a, b| a < b) && sum.terms().iter().all(|(_, factor)| *factor != 0));
            assert_eq!(sum.saturating_plus_times(-factor, &other), one);
        }
    }

    #[test]
    fn an_overflow_gives_no_sum_or_saturates() {
        let large = Linear::new([('x', i128::MAX)], 0);
        assert_eq!(large.times(2), None);
        assert_eq!(Linear::<char>::constant(i128::MIN).times(-1), None);
        assert_eq!(Linear::new([('x', -1)], 0).minus(&large), None);
        assert_eq!(large.evaluate(|_, _| 2), None);
        assert_eq!(large.clone().saturating_plus_times(2, &large), large);
    }

    #[test]
    fn a_common_divisor_has_no_sign() {
        let pairs = [(0, 0), (0, -4), (-12, 18), (1, 9), (9, 1)];
        assert_eq!(pairs.map(|(one, other)| greatest_common_divisor(one, other)), [0, 4, 6, 1, 1]);
    }
}
