//! Writes linear sums of numbers as expressions, such as `left + 60 * thrown - 501`.

use super::templates::times;
use super::terms::{compare, int};
use selvedge_spec::ir::build::compute;
use selvedge_spec::ir::{Arithmetic, Comparison, Expr};
use selvedge_spec::linear::Linear;

/// Compares a sum with 0, with positive terms on both sides: `a - b - 3 <= 0` is written `a <= b + 3`.
pub fn compared_with_zero(sum: &Linear<Expr>, order: Comparison) -> Expr {
    compare(order, &side(sum, 1), &side(sum, -1))
}

/// Writes a sum as its positive terms minus its negative ones.
pub(super) fn written(sum: &Linear<Expr>) -> Expr {
    let negative = side(sum, -1);
    if negative == int(0) { side(sum, 1) } else { compute(Arithmetic::Sub, side(sum, 1), negative) }
}

/// Adds up the positive terms (`sign` is 1) or the negative ones (-1), each without its sign. A coefficient saturates at
/// the 64 bits of a literal.
fn side(sum: &Linear<Expr>, sign: i128) -> Expr {
    let magnitude = |coefficient: i128| i64::try_from(coefficient.unsigned_abs()).unwrap_or(i64::MAX);
    let terms = sum.terms().iter().filter(|(_, factor)| factor.signum() == sign);
    let terms = terms.map(|(number, factor)| times(magnitude(*factor), number.clone()));
    let constant = if sum.constant.signum() == sign { Some(int(magnitude(sum.constant))) } else { None };
    terms.chain(constant).reduce(|sum, term| compute(Arithmetic::Add, sum, term)).unwrap_or(int(0))
}
