//! Sums of multiples of variables and a constant, and the inequalities that they give.
//!
//! Unlike a [`Linear`](selvedge_spec::linear::Linear), such a sum is a dense vector. The inner loops multiply it with the
//! generators of a polyhedron, and the facets are found as generators of the dual cone.

use super::vector::{Vector, add_multiple, common_divisor, negated, unit};
use selvedge_smt::guesses::horn::Number;
use selvedge_spec::ir::Arithmetic;

/// The constant, and then the factor of each variable: `[7, 0, 2]` is `7 + 2 * v1`. The last factor is not 0.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Affine(Vector);

/// A sum without a constant, whose factors have no common divisor.
pub(super) type Direction = Affine;

/// The statement `direction <= limit`.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Inequality {
    pub(super) direction: Direction,
    pub(super) limit: i64,
}

impl Affine {
    pub(super) fn new(mut parts: Vector) -> Self {
        while parts.len() > 1 && parts.last() == Some(&0) {
            parts.pop();
        }
        Self(parts)
    }

    pub(super) fn constant(value: i64) -> Self {
        Self(vec![value])
    }

    pub(super) fn variable(index: usize) -> Self {
        Self(unit(index + 1))
    }

    /// Returns `None` unless a number is a variable, or a constant that fits.
    pub(super) fn of(number: &Number) -> Option<Self> {
        match number {
            // A polyhedron has 64 bits with a sign, so a `u64` ends where they do.
            Number::Constant(value) if *value == u64::MAX.into() => Some(Self::constant(i64::MAX)),
            Number::Constant(value) => (*value).try_into().ok().map(Self::constant),
            Number::Variable(index) => Some(Self::variable(*index)),
            Number::Computed(..) | Number::Choice(..) => None,
        }
    }

    /// Returns `None` unless the result is linear.
    pub(super) fn computed(&self, operation: Arithmetic, other: &Self) -> Option<Self> {
        match (operation, self.as_constant(), other.as_constant()) {
            (Arithmetic::Add, ..) => self.plus(other),
            (Arithmetic::Sub, ..) => self.minus(other),
            (Arithmetic::Mul, Some(factor), _) => other.times(factor),
            (Arithmetic::Mul, _, Some(factor)) => self.times(factor),
            _ => None,
        }
    }

    pub(super) fn as_vector(&self) -> &[i64] {
        &self.0
    }

    fn constant_term(&self) -> i64 {
        self.0[0]
    }

    /// Returns the factor of each variable, by its index.
    fn factors(&self) -> &[i64] {
        &self.0[1..]
    }

    pub(super) fn as_constant(&self) -> Option<i64> {
        if self.factors().is_empty() { Some(self.constant_term()) } else { None }
    }

    /// Lists the variables with their factors.
    pub(super) fn terms(&self) -> impl Iterator<Item = (usize, i64)> {
        self.factors().iter().copied().enumerate().filter(|(_, factor)| *factor != 0)
    }

    pub(super) fn plus(&self, other: &Self) -> Option<Self> {
        self.plus_times(1, other)
    }

    pub(super) fn minus(&self, other: &Self) -> Option<Self> {
        self.plus_times(-1, other)
    }

    pub(super) fn times(&self, factor: i64) -> Option<Self> {
        Self::constant(0).plus_times(factor, self)
    }

    /// Returns `self + factor * other`. Like all arithmetic on sums, it returns `None` after an overflow.
    pub(super) fn plus_times(&self, factor: i64, other: &Self) -> Option<Self> {
        let mut sum = Vec::with_capacity(self.0.len().max(other.0.len()));
        sum.extend_from_slice(&self.0);
        add_multiple(&mut sum, factor, &other.0)?;
        Some(Self::new(sum))
    }

    pub(super) fn negated(&self) -> Self {
        Self(negated(&self.0))
    }

    /// Returns the quotient of the terms that are multiples of a divisor, and the other terms.
    pub(super) fn divided(&self, divisor: i64) -> (Self, Self) {
        let quotient = self.0.iter().map(|part| if part % divisor == 0 { part / divisor } else { 0 });
        let rest = self.0.iter().map(|part| if part % divisor == 0 { 0 } else { *part });
        (Self::new(quotient.collect()), Self::new(rest.collect()))
    }

    /// Replaces each variable by a sum.
    pub(super) fn substituted(&self, values: &[Self]) -> Option<Self> {
        let mut sum = Vec::with_capacity(self.0.len());
        sum.push(self.constant_term());
        for (variable, factor) in self.terms() {
            add_multiple(&mut sum, factor, &values[variable].0)?;
        }
        Some(Self::new(sum))
    }

    /// Restates `self <= limit` for a direction. The variables are integers, so `2 * x + 1 <= 6` becomes `x <= 2`.
    pub(super) fn at_most(&self, limit: i64) -> Option<Inequality> {
        let divisor = i64::try_from(common_divisor(self.terms().map(|(_, factor)| factor.into()))).ok()?;
        let limit = limit.checked_sub(self.constant_term())?.checked_div_euclid(divisor)?;
        let no_constant = [0];
        let factors = self.factors().iter().map(|factor| if divisor == 1 { *factor } else { factor / divisor });
        let direction = Self(no_constant.into_iter().chain(factors).collect());
        Some(Inequality { direction, limit })
    }

    /// Returns the direction in which the sum grows, so `2 * x + 1` gives `x`. A constant has none.
    pub(super) fn direction(&self) -> Option<Direction> {
        Some(self.at_most(0)?.direction)
    }
}
