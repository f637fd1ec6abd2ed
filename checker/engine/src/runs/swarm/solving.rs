//! Guesses the number for which a comparison holds, from the results of a function alone.
//!
//! For `amount <= 500`, the function is `amount - 500`. At the start 800 it is 300 too large, and it rises by 1 for
//! each 1. So the guess is `800 - 300 / 1`. The caller tests each guess.

use selvedge_spec::ir::Comparison;
use std::ops::RangeInclusive;

/// Guesses the number nearest to `start`, but not `start` itself, for which `function(number) <order> 0` holds.
///
/// One step of Newton's method is exact for a linear function. Where the function is flat, as a quotient or a saturated
/// sum is, bisection takes its place.
pub(super) fn solve(
    order: Comparison,
    start: i128,
    range: RangeInclusive<i128>,
    function: &mut dyn FnMut(i128) -> i128,
) -> Option<i128> {
    let (low, high) = range.into_inner();
    // The result of the function at which the comparison just holds.
    let sought = match order {
        Comparison::Ne => return next_in_range(start, low, high),
        Comparison::Lt => -1,
        Comparison::Gt => 1,
        Comparison::Eq | Comparison::Le | Comparison::Ge => 0,
    };

    let at_start = function(start);
    let excess = at_start.checked_sub(sought)?;
    let step = if start < high { 1 } else { -1 };
    let slope = function(start + step).checked_sub(at_start)?.checked_mul(step)?;
    if slope == 0 {
        let has_crossed = |number| function(number).cmp(&sought) != at_start.cmp(&sought);
        return nearest_crossing(start, [low, high], has_crossed);
    }

    let distance = i128::try_from(excess.unsigned_abs().div_ceil(slope.unsigned_abs())).ok()?;
    let number = start.saturating_sub(distance * excess.signum() * slope.signum()).clamp(low, high);
    if number == start { None } else { Some(number) }
}

/// Returns the next number, which after `high` is `low`; `None` if the range has only one.
fn next_in_range(number: i128, low: i128, high: i128) -> Option<i128> {
    if low >= high {
        return None;
    }
    Some(if number < high { number + 1 } else { low })
}

/// Bisects between `start` and the first of the `ends` that `has_crossed`, and returns the nearest number that has.
fn nearest_crossing(start: i128, ends: [i128; 2], mut has_crossed: impl FnMut(i128) -> bool) -> Option<i128> {
    let mut before = start;
    let mut beyond = ends.into_iter().find(|end| has_crossed(*end))?;
    while before.abs_diff(beyond) > 1 {
        let middle = before.midpoint(beyond);
        if has_crossed(middle) { beyond = middle } else { before = middle }
    }
    Some(beyond)
}
