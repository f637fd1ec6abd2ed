//! Limits of numbers with nested minima and maxima, which are *extremes*.
//!
//! An extreme equals one of its operands, so a claim about it splits into two claims about these. `left - min(a, b)` is
//! not negative if `left - a` or `left - b` is not, and `left - max(a, b)` if neither is. An extreme in a guard splits what is
//! known in the same way.

use super::linear::linear_form;
use super::relations::Relations;
use crate::analysis::ranges::Range;
use crate::ir::{Arithmetic, Comparison, Expr};
use crate::linear::Linear;

/// The most splits for one limit. Without it, each extreme of a sum could double the work.
const MAX_SPLITS: usize = 64;

/// The most extremes of the guards that are split, each by itself.
const MAX_GUARD_SPLITS: usize = 4;

/// Returns true if splitting extremes shows that a number is within a range.
pub(super) fn is_within(number: &Expr, allowed: Range, known: &Relations<'_>) -> bool {
    let Some(number) = linear_form(number).map(|number| without_wrapping(number, known)) else { return false };
    let margins = [number.clone().minus(&Linear::constant(allowed.low)), Linear::constant(allowed.high).minus(&number)];

    margins.iter().all(|margin| {
        let Some(margin) = margin else { return false };
        let holds = |known: &Relations<'_>| {
            let mut splits_left = MAX_SPLITS;
            is_never_negative(margin, known, &mut splits_left)
        };
        holds(known)
            || known.extremes().take(MAX_GUARD_SPLITS).any(|extreme| cases_of(extreme, known).all(|case| holds(&case)))
    })
}

/// Lists what is known where an extreme equals one of its operands, for each that it can equal.
fn cases_of<'s>(extreme: &Expr, known: &Relations<'s>) -> impl Iterator<Item = Relations<'s>> {
    let Expr::Arithmetic(_, left, right) = extreme else { unreachable!("an extreme has two operands") };
    let equations = [left, right].map(|side| Expr::Compare(Comparison::Eq, extreme.clone().into(), side.clone()));
    equations.into_iter().filter_map(|equation| known.clone().learn(&equation, true))
}

/// Replaces each remainder by its dividend, if that is known to be below the divisor. So a cast that changes no value disappears.
fn without_wrapping(number: Linear<Expr>, known: &Relations<'_>) -> Linear<Expr> {
    let replaced = |sum: &Linear<Expr>, part: &Expr, factor: i128| {
        let Expr::Arithmetic(Arithmetic::Rem, dividend, divisor) = part else { return None };
        let unchanged = Range { low: 0, high: linear_form(divisor)?.as_constant()? - 1 };
        if !unchanged.covers(known.range(dividend)) {
            return None;
        }
        let rest = sum.clone().plus_times(factor.checked_neg()?, &Linear::variable(part.clone()))?;
        rest.plus_times(factor, &linear_form(dividend)?)
    };
    let terms = number.terms().to_vec();
    terms.iter().fold(number, |sum, (part, factor)| replaced(&sum, part, *factor).unwrap_or(sum))
}

fn is_never_negative(number: &Linear<Expr>, known: &Relations<'_>, splits_left: &mut usize) -> bool {
    if known.least(number) >= Some(0) {
        return true;
    }

    // A split that needs both cases loses nothing, so it goes first.
    let splits = number.terms().iter().filter_map(|(part, factor)| Split::of(number, part, *factor));
    let Some(split) = splits.min_by_key(|split| !split.needs_both) else { return false };
    if *splits_left == 0 {
        return false;
    }
    *splits_left -= 1;

    let holds = |case: &Linear<Expr>| is_never_negative(case, known, splits_left);
    if split.needs_both { split.cases.iter().all(holds) } else { split.cases.iter().any(holds) }
}

/// A number with each of the two operands in the place of one of its extremes.
struct Split {
    cases: [Linear<Expr>; 2],
    /// True if the number is the smaller of the cases, and false if it is the greater.
    needs_both: bool,
}

impl Split {
    fn of(number: &Linear<Expr>, part: &Expr, factor: i128) -> Option<Self> {
        let Expr::Arithmetic(operator @ (Arithmetic::Min | Arithmetic::Max), left, right) = part else { return None };
        let rest = number.clone().plus_times(factor.checked_neg()?, &Linear::variable(part.clone()))?;
        let with = |operand: &Expr| rest.clone().plus_times(factor, &linear_form(operand)?);
        Some(Self { cases: [with(left)?, with(right)?], needs_both: (*operator == Arithmetic::Min) == (factor > 0) })
    }
}

/// Lists the operands of an extreme, and those of the extremes of the same kind among them: `min(a, b)`, `a`, `b` and
/// `c` for `min(min(a, b), c)`.
pub(super) fn nested_operands(extreme: &Expr, kind: Arithmetic) -> Vec<Linear<Expr>> {
    let mut operands = Vec::new();
    if let Expr::Arithmetic(operator, left, right) = extreme
        && *operator == kind
    {
        for operand in [left, right] {
            operands.extend(linear_form(operand));
            operands.extend(nested_operands(operand, kind));
        }
    }
    operands
}
