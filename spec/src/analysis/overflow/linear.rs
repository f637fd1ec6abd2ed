//! Linear expressions over the parts of a number.

use crate::ir::{Arithmetic, Expr, Literal};
use std::collections::BTreeMap;

/// `2 * a - b + 3`. The parts are values, and everything that is not linear.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Linear {
    /// The factor of each part, never 0.
    pub(super) parts: BTreeMap<Expr, i128>,
    pub(super) constant: i128,
}

/// The integer of a constant.
pub(in crate::analysis) fn integer(literal: &Literal) -> Option<i64> {
    match literal {
        Literal::Int(value) => Some(*value),
        Literal::Newtype(_, inner) => integer(inner),
        _ => None,
    }
}

impl Linear {
    /// The linear form of a number. `None` if a factor would need more than 128 bits.
    pub(super) fn of(expr: &Expr) -> Option<Self> {
        match expr {
            Expr::Literal(literal) => {
                Some(Self { parts: BTreeMap::new(), constant: integer(literal).map(i128::from)? })
            }
            Expr::Convert(_, inner) => Self::of(inner),
            Expr::Arithmetic(Arithmetic::Add, left, right) => Self::of(left)?.plus(&Self::of(right)?, 1),
            Expr::Arithmetic(Arithmetic::Sub, left, right) => Self::of(left)?.plus(&Self::of(right)?, -1),
            Expr::Arithmetic(Arithmetic::Mul, left, right) => {
                let (left, right) = (Self::of(left)?, Self::of(right)?);
                match (left.parts.is_empty(), right.parts.is_empty()) {
                    (true, _) => Self::default().plus(&right, left.constant),
                    (_, true) => Self::default().plus(&left, right.constant),
                    _ => Some(Self::part(expr)),
                }
            }
            _ => Some(Self::part(expr)),
        }
    }

    /// A single part.
    pub(super) fn part(expr: &Expr) -> Self {
        let mut linear = Self::default();
        linear.parts.insert(expr.clone(), 1);
        linear
    }

    /// `self + factor * other`
    pub(super) fn plus(mut self, other: &Self, factor: i128) -> Option<Self> {
        self.constant = self.constant.checked_add(other.constant.checked_mul(factor)?)?;
        for (part, theirs) in &other.parts {
            let sum = self.parts.remove(part).unwrap_or(0).checked_add(theirs.checked_mul(factor)?)?;
            if sum != 0 {
                self.parts.insert(part.clone(), sum);
            }
        }
        Some(self)
    }
}
