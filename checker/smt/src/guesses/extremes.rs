//! Guesses that the numbers of a row stay within the extremes that runs have reached.
//!
//! Plot two numbers of all rows in one state. In snooker, the points for `reds` and `break` lie below a line, whose equation
//! gives `break + 8 * reds <= 120`. No guard says so. If one of the numbers has few values, each of these also gets a limit of
//! its own. All this is worth trying only if runs have been to the boundaries of the guards.
//!
//! The engine proves each guess before relying on it, so a wrong or missing guess can only lose a proof.

use super::equations::greatest_common_divisor;
use super::linear::Linear;
use super::lists::lists_of_numbers;
use super::templates::{Guesses, MAX_FACTOR, Vocabulary};
use super::terms::{compare, element, int, over};
use selvedge_spec::internal::{compute, implies};
use selvedge_spec::interpret::{Scope, Value};
use selvedge_spec::ir::{Arithmetic, Comparison, Expr, ListQuery, Path};
use std::collections::BTreeMap;

/// The number of points on a line that make it more than an accident.
const MIN_POINTS: usize = 3;

/// The maximum number of numbers of a row that are combined in pairs.
const MAX_PAIRED: usize = 16;

/// The maximum number of values of a number that get a condition each.
const MAX_CASES: usize = 12;

/// A number of the row or an element of a list, times 1 or -1.
struct SignedTerm<'t> {
    number: &'t Expr,
    sign: i64,
    /// The list, if the number is an element.
    list: Option<&'t Path>,
    /// The greatest value in each observed row; `None` for an absent number or an empty list.
    values: Vec<Option<i64>>,
}

/// The line `y == slope * x + offset`.
#[derive(Debug, PartialEq)]
struct UpperEdge {
    slope: i64,
    offset: i64,
}

impl Vocabulary<'_> {
    /// Lists limits of each number, by itself and in terms of another. `states` has the observed rows of each state.
    pub fn extremes(&self, states: &[Vec<Scope<'_>>]) -> Vec<Expr> {
        let system = self.row.system;
        let plain = self.numbers().filter(|term| !term.ty.as_ref().is_some_and(|ty| system.is_duration(ty)));
        let numbers: Vec<_> = plain.take(MAX_PAIRED).map(|term| self.as_int(&term.expr)).collect();
        let each = &self.as_int(&Expr::Path(element(0)));
        let lists = lists_of_numbers(self);

        let mut guesses = Guesses::default();
        for rows in states {
            let mut terms = Vec::new();
            for (number, list) in numbers.iter().map(|it| (it, None)).chain(lists.iter().map(|it| (each, Some(it)))) {
                terms.extend([1, -1].map(|sign| SignedTerm::observed(number, sign, list, rows)));
            }
            for y in &terms {
                guesses.add(y.values.iter().flatten().max().and_then(|limit| y.at_most(&Linear::of_constant(*limit))));
                for x in terms.iter().filter(|x| x.sign > 0 && x.list.is_none() && x.number != y.number) {
                    guesses.add(y.below_lines(x));
                    if self.is_in_rule(y.number) {
                        guesses.add(y.limits_by_case(x).into_iter().chain(y.divisors_by_case(x)));
                    }
                }
            }
        }
        guesses.list
    }

    fn is_in_rule(&self, number: &Expr) -> bool {
        let number = if let Expr::Convert(_, inner) = number { inner } else { number };
        self.restated.of_rules.iter().any(|condition| condition.contains(|part| part == number))
    }
}

impl<'t> SignedTerm<'t> {
    fn observed(number: &'t Expr, sign: i64, list: Option<&'t Path>, rows: &[Scope<'_>]) -> Self {
        let mut term = Self { number, sign, list, values: Vec::new() };
        term.values = rows.iter().map(|row| term.greatest_in(row)).collect();
        term
    }

    fn greatest_in(&self, row: &Scope<'_>) -> Option<i64> {
        let Some(list) = self.list else { return row.number(self.number).ok()?.checked_mul(self.sign) };
        let elements = row.find(list).ok()??.elements()?;
        elements
            .iter()
            .filter_map(|it| if let Value::Int(number) = it { number.checked_mul(self.sign) } else { None })
            .max()
    }

    /// Combines the values of this term for each value of another.
    fn grouped_by(&self, x: &Self, combine: fn(i64, i64) -> i64) -> BTreeMap<i64, i64> {
        let mut groups = BTreeMap::new();
        for (x, y) in x.values.iter().zip(&self.values).filter_map(|(x, y)| x.zip(*y)) {
            let known = groups.entry(x).or_insert(y);
            *known = combine(*known, y);
        }
        groups
    }

    fn at_most(&self, limit: &Linear) -> Option<Expr> {
        let own = Linear { factors: [(self.number.clone(), self.sign)].into(), constant: 0 };
        let condition = own.plus(-1, limit)?.compared_with_zero(Comparison::Le);
        Some(match self.list {
            Some(list) => over(ListQuery::All, list, condition),
            None => condition,
        })
    }

    /// States that the term is at most a multiple of another, plus a constant.
    fn below_lines(&self, x: &Self) -> Vec<Expr> {
        let edges = upper_edges(&self.grouped_by(x, i64::max)).into_iter().filter(|edge| edge.slope != 0);
        let lines =
            edges.map(|edge| Linear { factors: [(x.number.clone(), edge.slope)].into(), constant: edge.offset });
        lines.filter_map(|line| self.at_most(&line)).collect()
    }

    /// States a limit for each value of another term, if that has few, and the limit moves with it.
    fn limits_by_case(&self, x: &Self) -> Option<Expr> {
        let limits = self.grouped_by(x, i64::max);
        let is_monotonic = limits.values().is_sorted_by(|a, b| a < b) || limits.values().is_sorted_by(|a, b| a > b);
        if !is_monotonic {
            return None;
        }
        x.by_case(&limits, &|limit| self.at_most(&Linear::of_constant(limit)))
    }

    /// States a divisor for each value of another term, if it grows with that: a register is shifted at each count.
    fn divisors_by_case(&self, x: &Self) -> Option<Expr> {
        let mut divisors = self.grouped_by(x, common_divisor);
        divisors.retain(|_, divisor| (2..=MAX_FACTOR).contains(divisor));
        if self.list.is_some() || !divisors.values().is_sorted_by(|a, b| a < b && **b % **a == 0) {
            return None;
        }
        let remainder = |divisor| compute(Arithmetic::Rem, self.number.clone(), int(divisor));
        x.by_case(&divisors, &|divisor| Some(compare(Comparison::Eq, &remainder(divisor), &int(0))))
    }

    /// States for each value of the term a condition with the constant for that value.
    fn by_case(&self, constants: &BTreeMap<i64, i64>, condition: &dyn Fn(i64) -> Option<Expr>) -> Option<Expr> {
        if !(MIN_POINTS..=MAX_CASES).contains(&constants.len()) {
            return None;
        }
        let mut cases = Vec::new();
        for (value, constant) in constants {
            cases.push(implies(compare(Comparison::Eq, self.number, &int(*value)), condition(*constant)?));
        }
        Some(Expr::All(cases))
    }
}

fn common_divisor(one: i64, other: i64) -> i64 {
    greatest_common_divisor(one.unsigned_abs().into(), other.unsigned_abs().into()).try_into().unwrap_or(1)
}

/// Lists the edges of the upper convex hull of some points that have a whole slope, and several points on them. The hull
/// comes from Andrew's monotone chain.
fn upper_edges(points: &BTreeMap<i64, i64>) -> Vec<UpperEdge> {
    let mut hull: Vec<(i128, i128)> = Vec::new();
    for (x, y) in points.iter().map(|(x, y)| (i128::from(*x), i128::from(*y))) {
        while let [.., (x0, y0), (x1, y1)] = hull[..]
            && (y1 - y0).saturating_mul(x - x0) < (y - y0).saturating_mul(x1 - x0)
        {
            hull.pop();
        }
        hull.push((x, y));
    }

    let mut edges: Vec<_> = hull.windows(MIN_POINTS).filter_map(line_through).collect();
    edges.dedup();
    edges
}

fn line_through(points: &[(i128, i128)]) -> Option<UpperEdge> {
    let [(x0, y0), (x1, y1), ..] = *points else { return None };
    let slope = Some((y1 - y0) / (x1 - x0)).filter(|slope| slope.abs() <= MAX_FACTOR.into())?;
    let offset = y0 - slope * x0;
    let edge = UpperEdge { slope: slope.try_into().ok()?, offset: offset.try_into().ok()? };
    points.iter().all(|(x, y)| *y == slope * x + offset).then_some(edge)
}

#[cfg(test)]
mod tests {
    use super::{UpperEdge, upper_edges};
    use std::collections::BTreeMap;

    #[test]
    fn a_planted_edge_is_found_and_no_edge_cuts_off_a_point() {
        let mut random = fastrand::Rng::with_seed(1);
        for _ in 0..200 {
            let planted = UpperEdge { slope: random.i64(-300..300), offset: random.i64(-1000..1000) };
            let mut gap = |x: i64| if x % 7 == 0 { 0 } else { random.i64(0..5) };
            let points: BTreeMap<_, _> = (-10..12).map(|x| (x, planted.slope * x + planted.offset - gap(x))).collect();

            let edges = upper_edges(&points);
            assert!(edges.contains(&planted), "{points:?}");
            assert!(edges.iter().all(|edge| points.iter().all(|(x, y)| *y <= edge.slope * x + edge.offset)));
        }
        assert_eq!(upper_edges(&[(i64::MIN, i64::MAX), (0, i64::MIN), (i64::MAX, i64::MAX)].into()), []);
    }
}
