//! Guesses that the numbers of a row stay within the extremes that runs have reached.
//!
//! Plot two numbers of all rows in one state. In snooker, the points for `reds` and `break` lie below a line, whose equation
//! gives `break + 8 * reds <= 120`. No guard says so. If one of the numbers has few values, each of these also gets a limit of
//! its own. All this is worth trying only if runs have been to the boundaries of the guards.

use super::hull::{MIN_POINTS, upper_edges};
use super::linear::compared_with_zero;
use super::lists::lists_of_numbers;
use super::templates::{Guesses, MAX_FACTOR, Vocabulary};
use super::terms::{compare, element, int, over};
use selvedge_spec::interpret::{Scope, Value};
use selvedge_spec::ir::build::{all, compute, implies};
use selvedge_spec::ir::{Arithmetic, Comparison, Expr, ListQuery, Path};
use selvedge_spec::linear::{Linear, greatest_common_divisor};
use std::collections::BTreeMap;

/// The maximum number of numbers of a row that are combined in pairs.
const MAX_PAIRED: usize = 16;

/// The maximum number of values of a number that get a condition each.
const MAX_CASES: usize = 12;

/// A number of the row, or each element of one of its lists.
#[derive(Clone, Copy)]
struct RowQuantity<'t> {
    /// The expression that reads the number or the element.
    number: &'t Expr,
    /// The list, if the number is an element.
    list: Option<&'t Path>,
}

/// A quantity times 1 or -1, with its observed values. Only upper limits are sought: one of `-y` is a lower
/// limit of `y`.
struct SignedTerm<'t> {
    quantity: RowQuantity<'t>,
    sign: i64,
    /// The greatest value in each observed row; `None` for an absent number or an empty list.
    values: Vec<Option<i64>>,
}

impl Vocabulary<'_> {
    /// Lists limits of each number, by itself and in terms of another. `states` has the observed rows of each state.
    pub fn extremes(&self, states: &[Vec<Scope<'_>>]) -> Vec<Expr> {
        let system = self.row.system;
        let plain = self.numbers().filter(|term| !term.ty.as_ref().is_some_and(|ty| system.is_duration(ty)));
        let numbers: Vec<_> = plain.take(MAX_PAIRED).map(|term| self.as_int(&term.expr)).collect();
        // This reads the `x` of `all x in list: ...`, whichever the list is.
        let each_element = self.as_int(&Expr::Path(element(0)));
        let lists = lists_of_numbers(self);

        let mut quantities: Vec<_> = numbers.iter().map(|number| RowQuantity { number, list: None }).collect();
        quantities.extend(lists.iter().map(|list| RowQuantity { number: &each_element, list: Some(list) }));

        let mut guesses = Guesses::default();
        for rows in states {
            self.guess_extremes_in_state(&quantities, rows, &mut guesses);
        }
        guesses.list
    }

    /// Guesses limits of each term `y`: a constant, and some that depend on another number `x`.
    fn guess_extremes_in_state(&self, quantities: &[RowQuantity<'_>], rows: &[Scope<'_>], guesses: &mut Guesses) {
        let mut terms = Vec::new();
        for quantity in quantities {
            terms.extend([1, -1].map(|sign| SignedTerm::observed(*quantity, sign, rows)));
        }

        for y in &terms {
            guesses.add(y.below_constant());
            for x in terms.iter().filter(|x| x.is_unnegated_scalar() && x.quantity.number != y.quantity.number) {
                guesses.add(y.below_lines(x));
                if self.is_in_rule(y.quantity.number) {
                    guesses.add(y.limits_by_case(x));
                    guesses.add(y.divisors_by_case(x));
                }
            }
        }
    }

    /// Returns true if some rule mentions a number. The conversion that `as_int` may have put around it is ignored.
    fn is_in_rule(&self, number: &Expr) -> bool {
        let number = if let Expr::Convert(_, inner) = number { inner } else { number };
        self.restated.of_rules.iter().any(|condition| condition.contains(|part| part == number))
    }
}

impl RowQuantity<'_> {
    /// Returns the greatest value of `sign * number` in a row.
    fn greatest_in(self, row: &Scope<'_>, sign: i64) -> Option<i64> {
        let Some(list) = self.list else { return row.number(self.number).ok()?.checked_mul(sign) };
        let elements = row.find(list).ok()??.elements()?;
        let signed = |element: &Value| {
            if let Value::Int(number) = element { i64::try_from(*number).ok()?.checked_mul(sign) } else { None }
        };
        elements.iter().filter_map(signed).max()
    }
}

impl<'t> SignedTerm<'t> {
    fn observed(quantity: RowQuantity<'t>, sign: i64, rows: &[Scope<'_>]) -> Self {
        Self { quantity, sign, values: rows.iter().map(|row| quantity.greatest_in(row, sign)).collect() }
    }

    /// Returns true if the term is a number of the row as it stands: neither negated nor an element of a list.
    fn is_unnegated_scalar(&self) -> bool {
        self.sign > 0 && self.quantity.list.is_none()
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

    /// States `term <= limit`, for each element if the quantity is a list.
    fn at_most(&self, limit: &Linear<Expr>) -> Option<Expr> {
        let excess = Linear::new([(self.quantity.number.clone(), self.sign.into())], 0).minus(limit)?;
        if excess.coefficients().any(|coefficient| i64::try_from(coefficient).is_err()) {
            return None;
        }

        let condition = compared_with_zero(&excess, Comparison::Le);
        Some(match self.quantity.list {
            Some(list) => over(ListQuery::All, list, condition),
            None => condition,
        })
    }

    /// States that the term is at most its greatest observed value.
    fn below_constant(&self) -> Option<Expr> {
        let greatest = self.values.iter().flatten().max()?;
        self.at_most(&Linear::constant((*greatest).into()))
    }

    /// States that the term is at most a multiple of another, plus a constant.
    fn below_lines(&self, x: &Self) -> Vec<Expr> {
        let edges = upper_edges(&self.grouped_by(x, i64::max)).into_iter().filter(|edge| edge.slope != 0);
        let lines = edges.map(|edge| Linear::new([(x.quantity.number.clone(), edge.slope.into())], edge.offset.into()));
        lines.filter_map(|line| self.at_most(&line)).collect()
    }

    /// States a limit for each value of another term, if that has few, and the limit moves with it.
    fn limits_by_case(&self, x: &Self) -> Option<Expr> {
        let limits = self.grouped_by(x, i64::max);
        let is_monotonic = limits.values().is_sorted_by(|a, b| a < b) || limits.values().is_sorted_by(|a, b| a > b);
        if !is_monotonic {
            return None;
        }
        x.by_case(&limits, &|limit| self.at_most(&Linear::constant(limit.into())))
    }

    /// States a divisor for each value of another term, if it grows with that. A register that is shifted at each
    /// count gives `(count == 1 implies bits % 2 == 0) && (count == 2 implies bits % 4 == 0) && ...`.
    fn divisors_by_case(&self, x: &Self) -> Option<Expr> {
        let mut divisors = self.grouped_by(x, common_divisor);
        divisors.retain(|_, divisor| (2..=MAX_FACTOR).contains(divisor));
        let each_divides_next = divisors.values().is_sorted_by(|a, b| a < b && **b % **a == 0);
        if self.quantity.list.is_some() || !each_divides_next {
            return None;
        }

        let remainder = |divisor| compute(Arithmetic::Rem, self.quantity.number.clone(), int(divisor));
        x.by_case(&divisors, &|divisor| Some(compare(Comparison::Eq, &remainder(divisor), &int(0))))
    }

    /// States for each value of the term a condition with the constant for that value.
    fn by_case(&self, constants: &BTreeMap<i64, i64>, condition: &dyn Fn(i64) -> Option<Expr>) -> Option<Expr> {
        if !(MIN_POINTS..=MAX_CASES).contains(&constants.len()) {
            return None;
        }
        let mut cases = Vec::new();
        for (value, constant) in constants {
            cases.push(implies(compare(Comparison::Eq, self.quantity.number, &int(*value)), condition(*constant)?));
        }
        Some(all(cases))
    }
}

fn common_divisor(one: i64, other: i64) -> i64 {
    greatest_common_divisor(one.into(), other.into()).try_into().unwrap_or(1)
}
