//! Wrong versions of a computed number.
//!
//! Some of those of `total - 5`:
//!
//! ```text
//! words       value
//! -:+         total + 5
//! exchanged   5 - total
//! 6           total - 6
//! ```

use super::Variation;
use selvedge_spec::ir::BitOperation;
use selvedge_spec::ir::build::{compute, not};
use selvedge_spec::ir::{Arithmetic, Expr, Literal, Time};
use selvedge_spec::print::duration;

/// The numbers that differ from `number` in one operator, one constant or the order of one difference.
pub(super) fn wrong_numbers(number: &Expr) -> Vec<Variation<Expr>> {
    match number {
        Expr::Arithmetic(operator, left, right) => wrong_arithmetic(*operator, left, right),
        condition if condition.is_condition() => vec![Variation::new("negated", not(condition.clone()))],
        Expr::Convert(ty, inner) => wrong_parts(inner, |wrong| Expr::Convert(*ty, Box::new(wrong))),
        Expr::Time(Time::Instant(inner)) => wrong_parts(inner, |wrong| Expr::Time(Time::Instant(wrong.into()))),
        // In a computation, only a duration has a type.
        Expr::Literal(Literal::Newtype(ty, base)) if let Literal::Int(millis) = **base => {
            let typed = |millis| Expr::Literal(Literal::Newtype(*ty, Literal::Int(millis).into()));
            let neighbours = [millis.saturating_sub(1), millis.saturating_add(1)];
            neighbours.map(|near| Variation::new(duration(near), typed(near))).into()
        }
        Expr::Literal(Literal::Int(value)) => {
            let neighbours = [value.checked_sub(1), value.checked_add(1)].into_iter().flatten();
            neighbours.map(|near| Variation::new(near.to_string(), Expr::Literal(Literal::Int(near)))).collect()
        }
        _ => Vec::new(),
    }
}

/// The expressions that `enclose` builds around each wrong version of a part.
fn wrong_parts(part: &Expr, enclose: impl Fn(Expr) -> Expr) -> Vec<Variation<Expr>> {
    wrong_numbers(part).into_iter().map(|wrong| wrong.map(&enclose)).collect()
}

fn wrong_arithmetic(operator: Arithmetic, left: &Expr, right: &Expr) -> Vec<Variation<Expr>> {
    use Arithmetic::{Add, Div, Max, Min, Mul, Rem, Sub};
    let replacement = match operator {
        Add => Sub,
        Sub | Mul => Add,
        Div => Rem,
        Rem => Div,
        Min => Max,
        Max => Min,
        Arithmetic::Bits(BitOperation::And, width) => Arithmetic::Bits(BitOperation::Or, width),
        Arithmetic::Bits(_, width) => Arithmetic::Bits(BitOperation::And, width),
    };
    let words = format!("{}:{}", operator.symbol(), replacement.symbol());
    let mut all = vec![Variation::new(words, compute(replacement, left.clone(), right.clone()))];

    if operator == Sub {
        all.push(Variation::new("exchanged", compute(Sub, right.clone(), left.clone())));
    }
    all.extend(wrong_parts(left, |wrong| compute(operator, wrong, right.clone())));

    // A divisor must stay positive. The analysis writes a computed one as `max(divisor, 1)`, which is left alone.
    let is_computed_divisor = matches!(operator, Div | Rem) && matches!(right, Expr::Arithmetic(..));
    if !is_computed_divisor {
        // No right operand becomes 0, so a constant divisor does not either.
        let not_zero = wrong_numbers(right).into_iter().filter(|wrong| wrong.value != Expr::Literal(Literal::Int(0)));
        all.extend(not_zero.map(|wrong| wrong.map(|wrong| compute(operator, left.clone(), wrong))));
    }
    all
}
