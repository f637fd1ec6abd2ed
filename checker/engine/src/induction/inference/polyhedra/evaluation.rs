//! Evaluates the formulas and the numbers of a clause on a polyhedron.
//!
//! Whatever is not convex or not linear divides it into cases. With `x` in 0..=9, `min(x + 1, 5)` is `x + 1` in the case
//! `x <= 4`, and 5 in the case `x >= 5`.

use super::affine::Affine;
use super::polyhedron::{Interval, Polyhedron};
use selvedge_smt::guesses::horn::{Formula, Number};
use selvedge_spec::ir::{Arithmetic, Comparison};

/// The maximum number of cases of a formula or a number. Beyond that, a formula is ignored, and a number has any value.
const MAX_CASES: usize = 48;

/// The maximum number of values of a factor or a divisor that get a case each.
const MAX_FACTORS: i64 = 16;

/// The maximum number of values of a quotient that get a case each.
const MAX_QUOTIENTS: i64 = 3;

/// A part of a polyhedron, and the value that a number has there.
pub(super) type Case<'w> = (Polyhedron<'w>, Affine);

/// The value of each variable of a clause; `None` if the analysis does not follow it.
#[derive(Clone)]
pub(super) struct Valuation(pub(super) Vec<Option<Affine>>);

impl Valuation {
    /// Lists parts of a polyhedron that contain each point at which a formula has a value.
    pub(super) fn assume<'w>(&self, whole: &Polyhedron<'w>, formula: &Formula, value: bool) -> Vec<Polyhedron<'w>> {
        match (formula, value) {
            _ if whole.work.is_used_up() => vec![whole.clone()],
            (Formula::Not(inner), _) => self.assume(whole, inner, !value),
            (Formula::All(parts), true) | (Formula::Any(parts), false) => self.assume_all(whole, parts, value),
            (Formula::All(parts) | Formula::Any(parts), _) => {
                let mut cases = Vec::new();
                for part in parts {
                    cases.extend(self.assume(whole, part, value));
                    if cases.last().is_some_and(|case| case.is_all_of(whole)) {
                        return vec![whole.clone()];
                    }
                }
                cases
            }
            (Formula::Compare(_, sides), _) if !sides.iter().all(|side| self.follows(side)) => vec![whole.clone()],
            (Formula::Compare(order, sides), _) => {
                let allowed = differences(if value { *order } else { order.negated() });
                let mut cases = Vec::new();
                for (case, difference) in self.compute(whole, Arithmetic::Sub, sides) {
                    cases.extend(allowed.iter().filter_map(|interval| case.within(&difference, *interval)));
                }
                cases
            }
        }
    }

    pub(super) fn assume_all<'w>(&self, whole: &Polyhedron<'w>, parts: &[Formula], value: bool) -> Vec<Polyhedron<'w>> {
        // The convex parts go first, since they rule out most cases of the others.
        let mut convex = whole.clone();
        let mut dividing = Vec::new();
        for part in parts {
            match &self.assume(&convex, part, value)[..] {
                [] => return Vec::new(),
                [only] => convex = only.clone(),
                _ => dividing.push(part),
            }
        }

        let mut cases = vec![convex];
        for part in dividing.into_iter().rev() {
            let narrower: Vec<_> = cases.iter().flat_map(|case| self.assume(case, part, value)).collect();
            if narrower.len() <= MAX_CASES {
                cases = narrower;
            }
        }
        cases
    }

    fn follows(&self, number: &Number) -> bool {
        match number {
            Number::Constant(_) => true,
            Number::Variable(index) => self.0.get(*index).is_some_and(Option::is_some),
            Number::Computed(_, parts) | Number::Choice(_, parts) => parts.iter().all(|part| self.follows(part)),
        }
    }

    pub(super) fn evaluate<'w>(&self, whole: &Polyhedron<'w>, number: &Number) -> Vec<Case<'w>> {
        let value = match number {
            Number::Constant(_) => Affine::of(number),
            Number::Variable(index) => self.0.get(*index).cloned().flatten(),
            Number::Computed(operation, operands) => return self.compute(whole, *operation, operands),
            Number::Choice(formula, numbers) => {
                let mut cases = Vec::new();
                for (value, chosen) in [true, false].into_iter().zip(numbers.iter()) {
                    cases
                        .extend(self.assume(whole, formula, value).iter().flat_map(|case| self.evaluate(case, chosen)));
                }
                return cases;
            }
        };
        vec![value.map_or_else(|| any_value(whole), |value| (whole.clone(), value))]
    }

    fn compute<'w>(&self, whole: &Polyhedron<'w>, operation: Arithmetic, operands: &[Number; 2]) -> Vec<Case<'w>> {
        let mut cases = Vec::new();
        for (case, left) in self.evaluate(whole, &operands[0]) {
            for (case, right) in self.evaluate(&case, &operands[1]) {
                cases.extend(results(&case, operation, &left, &right).unwrap_or_else(|| vec![any_value(&case)]));
            }
            if cases.len() > MAX_CASES {
                return vec![any_value(whole)];
            }
        }
        cases
    }
}

/// Returns the values of `left - right` for which two numbers are in an order.
fn differences(order: Comparison) -> &'static [Interval] {
    match order {
        Comparison::Eq => &[(0, 0)],
        Comparison::Ne => &[(i64::MIN, -1), (1, i64::MAX)],
        Comparison::Lt => &[(i64::MIN, -1)],
        Comparison::Le => &[(i64::MIN, 0)],
        Comparison::Gt => &[(1, i64::MAX)],
        Comparison::Ge => &[(0, i64::MAX)],
    }
}

fn any_value<'w>(whole: &Polyhedron<'w>) -> Case<'w> {
    let mut case = whole.clone();
    let value = case.add_variable();
    (case, value)
}

/// Returns `None` if nothing is known about the result of an operation.
fn results<'w>(whole: &Polyhedron<'w>, operation: Arithmetic, left: &Affine, right: &Affine) -> Option<Vec<Case<'w>>> {
    if let Some(linear) = left.computed(operation, right) {
        return Some(vec![(whole.clone(), linear)]);
    }

    match operation {
        Arithmetic::Add | Arithmetic::Sub => None,
        Arithmetic::Min | Arithmetic::Max => {
            let excess = if operation == Arithmetic::Min { left.plus(-1, right) } else { right.plus(-1, left) }?;
            let cases = [((i64::MIN, 0), left), ((1, i64::MAX), right)].into_iter();
            Some(
                cases.filter_map(|(interval, value)| Some((whole.within(&excess, interval)?, value.clone()))).collect(),
            )
        }
        Arithmetic::Mul => product(whole, left, right),
        Arithmetic::Div | Arithmetic::Rem => {
            let Some(divisors) = single_values(whole, right) else {
                return division_by_any(whole, operation, left, right);
            };
            let mut cases = Vec::new();
            for (case, divisor) in divisors {
                cases.extend(division(&case, operation, left, divisor)?);
            }
            Some(cases)
        }
    }
}

/// Returns a case for each value of a sum, if it has few.
fn single_values<'w>(whole: &Polyhedron<'w>, sum: &Affine) -> Option<Vec<(Polyhedron<'w>, i64)>> {
    let (low, high) = whole.range(sum);
    let cases = (low..=high).filter_map(|value| Some((whole.within(sum, (value, value))?, value)));
    if high.saturating_sub(low) < MAX_FACTORS { Some(cases.collect()) } else { None }
}

fn product<'w>(whole: &Polyhedron<'w>, left: &Affine, right: &Affine) -> Option<Vec<Case<'w>>> {
    for (small, other) in [(left, right), (right, left)] {
        if let Some(cases) = single_values(whole, small) {
            return cases.into_iter().map(|(case, it)| Some((case, Affine::constant(0).plus(it, other)?))).collect();
        }
    }

    // McCormick's envelope: at each corner (a, b) of both ranges, the sign of (left - a) * (right - b) is known.
    let (mut case, product) = any_value(whole);
    let [of_left, of_right] = [left, right].map(|factor| whole.range(factor)).map(|(low, high)| [(low, 1), (high, -1)]);
    for (a, sign_of_left) in of_left {
        for (b, sign_of_right) in of_right {
            let expanded = product.plus(b.checked_neg()?, left)?.plus(a.checked_neg()?, right)?;
            if let Some(expanded) = expanded.plus(a, &Affine::constant(b)) {
                case.cut(&if sign_of_left == sign_of_right { expanded.negated() } else { expanded }, 0);
            }
        }
    }
    Some(vec![(case, product)])
}

/// Returns the quotient or the remainder for a constant divisor.
fn division<'w>(
    whole: &Polyhedron<'w>,
    operation: Arithmetic,
    dividend: &Affine,
    divisor: i64,
) -> Option<Vec<Case<'w>>> {
    if divisor < 1 {
        return None;
    }

    let (multiples, dividend) = &dividend.divided(divisor);
    let [low, high] = <[_; 2]>::from(whole.range(dividend)).map(|end| end.div_euclid(divisor));
    let quotients = if high.saturating_sub(low) < MAX_QUOTIENTS {
        (low..=high).map(|quotient| (whole.clone(), Affine::constant(quotient))).collect()
    } else {
        let (case, quotient) = any_value(whole);
        vec![(case.within(&quotient, (low, high))?, quotient)]
    };

    let mut cases = Vec::new();
    for (case, quotient) in quotients {
        let remainder = dividend.plus(-divisor, &quotient)?;
        if let Some(case) = case.within(&remainder, (0, divisor - 1)) {
            cases.push((case, if operation == Arithmetic::Div { quotient.plus(1, multiples)? } else { remainder }));
        }
    }
    Some(cases)
}

/// Returns limits of the quotient or the remainder for a divisor with many values.
fn division_by_any<'w>(
    whole: &Polyhedron<'w>,
    operation: Arithmetic,
    dividend: &Affine,
    divisor: &Affine,
) -> Option<Vec<Case<'w>>> {
    let [(low, _), (least_divisor, greatest_divisor)] = [dividend, divisor].map(|sum| whole.range(sum));
    if low < 0 || least_divisor < 1 {
        return None;
    }

    let (mut case, result) = any_value(whole);
    if operation == Arithmetic::Div {
        case.cut(&result.negated(), -(low / greatest_divisor));
        case.cut(&dividend.negated().plus(least_divisor, &result)?, 0);
    } else {
        case.cut(&result.negated(), 0);
        case.cut(&result.plus(-1, divisor)?, -1);
        case.cut(&result.plus(-1, dividend)?, 0);
    }
    Some(vec![(case, result)])
}
