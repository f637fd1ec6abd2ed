//! Multiplies out the products in a number, so that products of two variables show.
//!
//! `dose * (cycles - 1)` becomes `cycles * dose - 1 * dose`.

use super::{Formula, Number};
use selvedge_spec::ir::{Arithmetic, Comparison};

/// The maximum number of parts of two factors that are multiplied out.
const MAX_PARTS: usize = 24;

/// Multiplies out each product of which neither factor is constant.
pub(super) fn expanded(number: &Number) -> Number {
    let number = number.mapped(&expanded);
    let Number::Computed(Arithmetic::Mul, factors) = &number else { return number };
    if factors.iter().any(is_constant) || number.parts().len() > MAX_PARTS {
        return number;
    }
    let [left, right] = &**factors;
    distributed(left, right).or_else(|| distributed(right, left)).unwrap_or(number)
}

/// Moves a factor into the operands of another. `(a + b) * c` becomes `a * c + b * c`, and `min(a, b) * c` becomes
/// `if a <= b { a * c } else { b * c }`. `(2 * a) * c` becomes `2 * (a * c)`.
/// Returns `None` if `compound` has no such form.
fn distributed(compound: &Number, factor: &Number) -> Option<Number> {
    let Number::Computed(operation, operands) = compound else { return None };
    let products = || operands.each_ref().map(|operand| expanded(&times(operand, factor))).into();
    match operation {
        Arithmetic::Add | Arithmetic::Sub => Some(Number::Computed(*operation, products())),
        Arithmetic::Min => Some(Number::Choice(Formula::Compare(Comparison::Le, operands.clone()), products())),
        Arithmetic::Max => Some(Number::Choice(Formula::Compare(Comparison::Ge, operands.clone()), products())),
        Arithmetic::Mul => {
            let (constant, other) = match &**operands {
                [constant, other] | [other, constant] if is_constant(constant) => (constant, other),
                _ => return None,
            };
            Some(times(constant, &expanded(&times(other, factor))))
        }
        Arithmetic::Div | Arithmetic::Rem | Arithmetic::Bits(..) => None,
    }
}

fn is_constant(number: &Number) -> bool {
    number.variables().is_empty()
}

pub(super) fn times(one: &Number, other: &Number) -> Number {
    Number::Computed(Arithmetic::Mul, [one.clone(), other.clone()].into())
}
