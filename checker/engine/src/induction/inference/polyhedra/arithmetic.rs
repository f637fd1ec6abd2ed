//! Applies an arithmetic operation to two linear sums over the variables of a polyhedron.
//!
//! The result has to be a linear sum again. If it is not, there are two remedies. The polyhedron can be divided into
//! cases: with `x` in 2..=3, `x * y` is `2 * y` in one case, and `3 * y` in the other. If that would take too many
//! cases, the result is a new variable, which some inequalities limit.
//!
//! Each function returns `None` if it can say nothing about the result, as after an overflow.

use super::affine::Affine;
use super::polyhedron::Polyhedron;
use selvedge_spec::ir::Arithmetic;
use selvedge_spec::ir::BitOperation;

/// The maximum number of values of a factor or a divisor that get a case each.
const MAX_FACTORS: i64 = 16;

/// The maximum number of values of a quotient that get a case each.
const MAX_QUOTIENTS: i64 = 3;

/// A part of a polyhedron, and the value that a number has there.
pub(super) type Case<'w> = (Polyhedron<'w>, Affine);

/// One end of the range of a factor.
#[derive(Clone, Copy, PartialEq)]
enum End {
    Low,
    High,
}

/// Returns a case whose value is a new variable without any limit.
pub(super) fn any_value<'w>(whole: &Polyhedron<'w>) -> Case<'w> {
    let mut case = whole.clone();
    let value = case.add_variable();
    (case, value)
}

/// Lists the cases of the result of an operation.
pub(super) fn results<'w>(
    whole: &Polyhedron<'w>,
    operation: Arithmetic,
    left: &Affine,
    right: &Affine,
) -> Option<Vec<Case<'w>>> {
    if let Some(linear) = left.computed(operation, right) {
        return Some(vec![(whole.clone(), linear)]);
    }

    match operation {
        // These are linear, so they have overflowed.
        Arithmetic::Add | Arithmetic::Sub => None,
        Arithmetic::Min => Some(choice(whole, &left.minus(right)?, left, right)),
        Arithmetic::Max => Some(choice(whole, &right.minus(left)?, left, right)),
        Arithmetic::Bits(operation, _) => Some(vec![bits(whole, operation, left, right)?]),
        Arithmetic::Mul => product(whole, left, right),
        Arithmetic::Div | Arithmetic::Rem => {
            let Some(divisors) = single_values(whole, right) else {
                return Some(vec![division_by_variable(whole, operation, left, right)?]);
            };
            let mut cases = Vec::new();
            for (case, divisor) in divisors {
                cases.extend(division_by_constant(&case, operation, left, divisor)?);
            }
            Some(cases)
        }
    }
}

/// Lists the cases of `if test <= 0 { then } else { otherwise }`.
fn choice<'w>(whole: &Polyhedron<'w>, test: &Affine, then: &Affine, otherwise: &Affine) -> Vec<Case<'w>> {
    let branches = [((i64::MIN, 0), then), ((1, i64::MAX), otherwise)].into_iter();
    branches.filter_map(|(interval, value)| Some((whole.within(test, interval)?, value.clone()))).collect()
}

/// Returns a case for each value of a sum, if it has few.
fn single_values<'w>(whole: &Polyhedron<'w>, sum: &Affine) -> Option<Vec<(Polyhedron<'w>, i64)>> {
    let (low, high) = whole.range(sum);
    let cases = (low..=high).filter_map(|value| Some((whole.within(sum, (value, value))?, value)));
    if high.saturating_sub(low) < MAX_FACTORS { Some(cases.collect()) } else { None }
}

/// Lists the cases of `left * right`. It is exact if one factor has few values.
fn product<'w>(whole: &Polyhedron<'w>, left: &Affine, right: &Affine) -> Option<Vec<Case<'w>>> {
    for (small, other) in [(left, right), (right, left)] {
        if let Some(cases) = single_values(whole, small) {
            return cases.into_iter().map(|(case, value)| Some((case, other.times(value)?))).collect();
        }
    }
    Some(vec![product_envelope(whole, left, right)?])
}

/// Returns a new variable for `left * right`, within the convex envelope of the product.
///
/// If `a` and `b` are ends of the ranges of the factors, the sign of `(left - a) * (right - b)` is known. Multiplied
/// out, that is `product - b * left - a * right + a * b`, which is linear. For example, `left >= 2` and `right >= 3`
/// give `product - 3 * left - 2 * right + 6 >= 0`.
fn product_envelope<'w>(whole: &Polyhedron<'w>, left: &Affine, right: &Affine) -> Option<Case<'w>> {
    // This is known as McCormick's envelope.
    let (mut case, product) = any_value(whole);
    let ends_of = |factor: &Affine| {
        let (low, high) = whole.range(factor);
        [(low, End::Low), (high, End::High)]
    };
    let ends_of_left = ends_of(left);
    let ends_of_right = ends_of(right);

    for (a, end_of_left) in ends_of_left {
        for (b, end_of_right) in ends_of_right {
            let terms = product.plus_times(b.checked_neg()?, left)?.plus_times(a.checked_neg()?, right)?;
            // If the constant `a * b` overflows, the envelope only lacks this inequality.
            let Some(multiplied_out) = terms.plus_times(a, &Affine::constant(b)) else { continue };
            // The two differences have the same sign if both ends are low, or both high.
            if end_of_left == end_of_right {
                case.keep_at_least(&multiplied_out, 0);
            } else {
                case.keep_at_most(&multiplied_out, 0);
            }
        }
    }
    Some((case, product))
}

/// Lists the cases of the quotient or the remainder for a constant divisor. The quotient is rounded down, also for a
/// negative dividend, so the remainder is never negative.
fn division_by_constant<'w>(
    whole: &Polyhedron<'w>,
    operation: Arithmetic,
    dividend: &Affine,
    divisor: i64,
) -> Option<Vec<Case<'w>>> {
    if divisor < 1 {
        return None;
    }

    // `(6 * x + y) / 3` is `2 * x + y / 3`. The exact quotient is `2 * x`, and only the rest `y` needs cases.
    let (exact_quotient, rest) = dividend.divided(divisor);
    let (least_rest, greatest_rest) = whole.range(&rest);
    let low = least_rest.div_euclid(divisor);
    let high = greatest_rest.div_euclid(divisor);
    let quotients_of_rest = if high.saturating_sub(low) < MAX_QUOTIENTS {
        (low..=high).map(|quotient| (whole.clone(), Affine::constant(quotient))).collect()
    } else {
        let (case, quotient) = any_value(whole);
        vec![(case.within(&quotient, (low, high))?, quotient)]
    };

    let mut cases = Vec::new();
    for (case, quotient) in quotients_of_rest {
        // The quotient is right where `0 <= rest - divisor * quotient < divisor`.
        let remainder = rest.plus_times(-divisor, &quotient)?;
        if let Some(case) = case.within(&remainder, (0, divisor - 1)) {
            let result = if operation == Arithmetic::Div { quotient.plus(&exact_quotient)? } else { remainder };
            cases.push((case, result));
        }
    }
    Some(cases)
}

/// Returns a new variable for the result of an operation on bits, whose operands are not negative.
fn bits<'w>(whole: &Polyhedron<'w>, operation: BitOperation, left: &Affine, right: &Affine) -> Option<Case<'w>> {
    let (mut case, result) = any_value(whole);
    case.keep_at_least(&result, 0);
    let excesses = match operation {
        BitOperation::And => vec![result.minus(left)?, result.minus(right)?],
        BitOperation::Or | BitOperation::Xor => vec![result.minus(left)?.minus(right)?],
    };
    excesses.iter().for_each(|excess| case.keep_at_most(excess, 0));
    Some((case, result))
}

/// Returns a new variable for the quotient or the remainder, for a divisor with many values.
fn division_by_variable<'w>(
    whole: &Polyhedron<'w>,
    operation: Arithmetic,
    dividend: &Affine,
    divisor: &Affine,
) -> Option<Case<'w>> {
    let (least_dividend, _) = whole.range(dividend);
    let (least_divisor, greatest_divisor) = whole.range(divisor);
    // The inequalities below need a dividend that is not negative, and a positive divisor.
    if least_dividend < 0 || least_divisor < 1 {
        return None;
    }

    let (mut case, result) = any_value(whole);
    if operation == Arithmetic::Div {
        // `least_dividend / greatest_divisor <= result`, and `least_divisor * result <= dividend`.
        case.keep_at_least(&result, least_dividend / greatest_divisor);
        case.keep_at_most(&dividend.negated().plus_times(least_divisor, &result)?, 0);
    } else {
        // `0 <= result < divisor`, and `result <= dividend`.
        case.keep_at_least(&result, 0);
        case.keep_at_most(&result.minus(divisor)?, -1);
        case.keep_at_most(&result.minus(dividend)?, 0);
    }
    Some((case, result))
}
