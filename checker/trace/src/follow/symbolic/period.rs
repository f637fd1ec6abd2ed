//! Finds out how much arithmetic a condition has, which decides whether trying a few values can refute it.

use super::term::{Operator, Term, each_case};
use selvedge_spec::ir::Arithmetic;

/// The greatest period of remainders that is tried in full.
const LONGEST_PERIOD: i128 = 1_000;

/// Returns true if a condition compares its variables, and does not compute with them.
pub(super) fn only_compares(condition: &Term) -> bool {
    period_of(condition) == Some(1)
}

/// The distance after which a condition repeats between two of its constants: 1 if it only compares variables, a
/// multiple of the divisors if it also compares their remainders with constants. `None` for other arithmetic.
///
/// For example, `x > 10 && x % 3 == 1` has the period 3: if none of 11, 12 and 13 satisfies it, no greater number does.
pub(super) fn period_of(condition: &Term) -> Option<i128> {
    let mut period = Some(1);
    condition.visit(&mut |part| {
        let Term::Node(Operator::Compare(_), sides) = part else { return };
        period = period.and_then(|so_far| common_period(so_far, period_of_comparison(sides)?));
    });
    period
}

/// The period of one comparison, or `None` if no constant marks the values at which its result changes.
///
/// | comparison | period | reason |
/// |---|---|---|
/// | `x < 3`, `x < y` | 1 | Nothing is computed. |
/// | `cases(a: 1, !a: 0) + cases(b: 1, !b: 0) < 2` | 1 | The variables only choose among constants. |
/// | `(x + 1) % 3 == 1` | 3 | It compares a remainder with a constant. |
/// | `x + y < 3` | none | A variable is computed with. |
/// | `x < cases(a: 1, !a: 0) + cases(b: 1, !b: 0)` | none | The sum can be 2, which is none of the constants. |
///
/// `Term::compare` has moved a constant to the right, and has split a side that is itself `cases`.
fn period_of_comparison(sides: &[Term]) -> Option<i128> {
    let is_computed = sides.iter().any(|side| matches!(side, Term::Node(..)));
    if !is_computed || !sides.iter().any(has_variable_operand) {
        return Some(1);
    }

    let [Term::Node(Operator::Arithmetic(Arithmetic::Rem), operands), Term::Int(_)] = sides else { return None };
    let [dividend, Term::Int(divisor)] = &operands[..] else { return None };
    if keeps_remainders(dividend, *divisor) { Some(*divisor) } else { None }
}

/// A multiple of both periods, unless it is too long to be tried.
fn common_period(first: i128, second: i128) -> Option<i128> {
    let multiple = if first % second == 0 { first } else { first * second };
    if multiple <= LONGEST_PERIOD { Some(multiple) } else { None }
}

/// Returns true if the remainder of a number depends only on the remainders of its variables. That holds for negative
/// numbers too, because a remainder is never negative in a declaration: `-1 % 3` is 2.
fn keeps_remainders(number: &Term, divisor: i128) -> bool {
    match number {
        Term::Node(Operator::Arithmetic(operator), sides) => {
            let is_ring = matches!(operator, Arithmetic::Add | Arithmetic::Sub | Arithmetic::Mul);
            (is_ring || (*operator == Arithmetic::Rem && sides[1] == Term::Int(divisor)))
                && sides.iter().all(|side| keeps_remainders(side, divisor))
        }
        _ => matches!(number, Term::Int(_) | Term::Variable(_)),
    }
}

/// Returns true if a variable is an operand of a number, and does not only choose among cases.
fn has_variable_operand(number: &Term) -> bool {
    match number {
        Term::Variable(_) => true,
        Term::Node(Operator::Cases, cases) => each_case(cases).any(|[_, value]| has_variable_operand(value)),
        Term::Node(_, parts) => parts.iter().any(has_variable_operand),
        _ => false,
    }
}
