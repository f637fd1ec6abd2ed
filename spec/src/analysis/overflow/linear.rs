//! Reads a number as a linear sum of its *parts*, which are the values and everything that is not linear.

use crate::ir::{Arithmetic, Expr, Literal};
use crate::linear::Linear;

/// The integer of a constant.
pub(in crate::analysis) fn integer(literal: &Literal) -> Option<i128> {
    match literal {
        Literal::Int(value) => Some(*value),
        Literal::Newtype(_, inner) => integer(inner),
        _ => None,
    }
}

/// The linear form of a number. `None` if a factor would need more than 128 bits.
pub(super) fn linear_form(number: &Expr) -> Option<Linear<Expr>> {
    match number {
        Expr::Literal(literal) => Some(Linear::constant(integer(literal)?)),
        Expr::Convert(_, inner) => linear_form(inner),
        Expr::Arithmetic(Arithmetic::Add, left, right) => linear_form(left)?.plus(&linear_form(right)?),
        Expr::Arithmetic(Arithmetic::Sub, left, right) => linear_form(left)?.minus(&linear_form(right)?),
        Expr::Arithmetic(Arithmetic::Mul, left, right) => {
            let left = linear_form(left)?;
            let right = linear_form(right)?;
            match (left.as_constant(), right.as_constant()) {
                (Some(factor), _) => right.times(factor),
                (_, Some(factor)) => left.times(factor),
                (None, None) => Some(Linear::variable(number.clone())),
            }
        }
        _ => Some(Linear::variable(number.clone())),
    }
}
