//! Encodes the remainder of a counter that wraps around, without a division.
//!
//! For two `u32`, `(a + b) % 4294967296` is either `a + b` or `a + b - 4294967296`. Z3 decides these cases at once, but often
//! gives up on the quotient that `mod` brings with it.
//!
//! For a modulus `m`, the encoding of `a % m` is exact if `-m <= a < 2 * m`. For any other `a`, it is the function
//! `remainder`, which has no definition: the solver may choose any result, the real one included. So the ranges of the
//! types only decide whether this encoding is worth using. It stays sound if a script does not assume these ranges.

use super::formula::TermScope;
use super::text::SmtText;
use selvedge_spec::ir::{Arithmetic, Expr, Root};
use selvedge_spec::places::{ValuePlaces, number};

/// Returns true if the types keep a dividend within one modulus of its remainder.
pub(super) fn wraps_at_most_once(places: &ValuePlaces<'_>, dividend: &Expr, modulus: &Expr, scope: &TermScope) -> bool {
    let Expr::Literal(modulus) = modulus else { return false };
    match (range_of(places, dividend, scope), number(&modulus.into())) {
        (Some((low, high)), Some(modulus)) => -modulus <= low && high < 2 * modulus,
        _ => false,
    }
}

/// Returns the range of a sum or a difference of stored numbers, inputs and constants.
fn range_of(places: &ValuePlaces<'_>, operand: &Expr, scope: &TermScope) -> Option<(i128, i128)> {
    match operand {
        Expr::Literal(literal) => number(&literal.into()).map(|constant| (constant, constant)),
        // An element of a list and a computed key, as in `Node[self.node + 1]`, are no fields or inputs.
        Expr::Path(path) if !matches!(path.root, Root::Element(_) | Root::Key(..)) => {
            Some(places.all[places.of_path(path, &scope.roots)?].range)
        }
        Expr::Convert(_, inner) => range_of(places, inner, scope),
        Expr::Arithmetic(operation @ (Arithmetic::Add | Arithmetic::Sub), left, right) => {
            let (left_low, left_high) = range_of(places, left, scope)?;
            let (right_low, right_high) = range_of(places, right, scope)?;
            Some(if *operation == Arithmetic::Add {
                (left_low + right_low, left_high + right_high)
            } else {
                (left_low - right_high, left_high - right_low)
            })
        }
        _ => None,
    }
}

/// Defines the function of [`wrapped`], unless the script has it already.
pub(super) fn declare_wrapping(text: &mut SmtText) {
    text.include(
        "(declare-fun remainder (Int Int) Int)\n\
         (define-fun wrapped ((a Int) (m Int)) Int (ite (< a 0) \
         (ite (<= (- m) a) (+ a m) (remainder a m)) \
         (ite (< a m) a (ite (< a (+ m m)) (- a m) (remainder a m)))))\n",
    );
}

/// Returns the term for such a remainder.
pub(super) fn wrapped(dividend: &str, modulus: &str) -> String {
    format!("(wrapped {dividend} {modulus})")
}
