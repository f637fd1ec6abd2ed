//! Linear combinations of expressions, such as `left + 60 * thrown - 501`.

use super::templates::times;
use super::terms::{compare, int};
use selvedge_spec::ir::build::compute;
use selvedge_spec::ir::{Arithmetic, Comparison, Expr};
use std::collections::BTreeMap;

/// A sum of multiples of numbers, and a constant.
#[derive(Clone, Default, PartialEq)]
pub struct Linear {
    pub factors: BTreeMap<Expr, i64>,
    pub constant: i64,
}

impl Linear {
    pub fn of(number: Expr) -> Self {
        Self { factors: [(number, 1)].into(), constant: 0 }
    }

    pub fn of_constant(constant: i64) -> Self {
        Self { factors: BTreeMap::new(), constant }
    }

    pub fn as_constant(&self) -> Option<i64> {
        if self.factors.is_empty() { Some(self.constant) } else { None }
    }

    /// Adds a multiple of another sum. Returns `None` after an overflow.
    pub fn plus(mut self, factor: i64, other: &Self) -> Option<Self> {
        self.constant = self.constant.checked_add(factor.checked_mul(other.constant)?)?;
        for (number, more) in &other.factors {
            let own = self.factors.entry(number.clone()).or_default();
            *own = own.checked_add(factor.checked_mul(*more)?)?;
        }
        self.factors.retain(|_, factor| *factor != 0);
        Some(self)
    }

    /// Adds up the positive terms (`sign` is 1) or the negative ones (-1), each without its sign.
    fn side(&self, sign: i64) -> Expr {
        let terms = self.factors.iter().filter(|(_, factor)| factor.signum() == sign);
        let terms = terms.map(|(number, factor)| times(factor.saturating_abs(), number.clone()));
        let constant = if self.constant.signum() == sign { Some(int(self.constant.saturating_abs())) } else { None };
        terms.chain(constant).reduce(|sum, term| compute(Arithmetic::Add, sum, term)).unwrap_or(int(0))
    }

    /// Compares the sum with 0, with positive terms on both sides: `a - b - 3 <= 0` is written `a <= b + 3`.
    pub fn compared_with_zero(&self, order: Comparison) -> Expr {
        compare(order, &self.side(1), &self.side(-1))
    }

    pub fn to_expr(&self) -> Expr {
        let negative = self.side(-1);
        if negative == int(0) { self.side(1) } else { compute(Arithmetic::Sub, self.side(1), negative) }
    }
}
