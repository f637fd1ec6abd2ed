//! Comparisons of terms. Where it is possible, a comparison of a computed number becomes one of its variable.
//!
//! The solver can refute comparisons of variables with constants, but little arithmetic. Each rewrite must be an
//! equivalence, because its result may be negated.
//!
//! For example, `x * 3 + 1 < 11` becomes `x * 3 < 10`, then `x * 3 <= 9`, and then `x <= 3`.

use super::limits::Limits;
use super::term::{Operator, Term, each_case};
use super::time::TimeOperator;
use selvedge_spec::ir::Arithmetic::{Add, Div, Max, Min, Mul, Sub};
use selvedge_spec::ir::Comparison::{self, Eq, Ge, Gt, Le, Lt, Ne};
use std::cmp::Ordering;

impl Term {
    /// The condition that two values are equal, or both absent.
    pub(crate) fn equals(&self, other: &Self) -> Self {
        self.compare(Eq, other)
    }

    pub(super) fn compare(&self, comparison: Comparison, other: &Self) -> Self {
        match (self, other) {
            (Self::Int(left), Self::Int(right)) => Self::Bool(comparison.holds(left.cmp(right))),
            (Self::Bool(left), Self::Bool(right)) => Self::Bool(comparison.holds(left.cmp(right))),
            (Self::Constant(left), Self::Constant(right)) => Self::Bool(comparison.holds(left.cmp(right))),
            (Self::Unknown, _) | (_, Self::Unknown) => Self::Unknown,

            // A case may be absent, so cases come before absent values.
            (Self::Node(Operator::Cases, cases), _) => Self::any(
                each_case(cases).map(|[condition, value]| condition.clone().and(|| value.compare(comparison, other))),
            ),
            (_, Self::Node(Operator::Cases, _)) => other.compare(comparison.mirrored(), self),
            (Self::Absent, Self::Absent) => Self::Bool(comparison == Eq),
            (Self::Absent, _) | (_, Self::Absent) => Self::Bool(comparison == Ne),

            // A timestamp that is made from a number of milliseconds is compared by that number.
            (Self::Node(Operator::Time(TimeOperator::Instant), millis), _) => {
                Self::compare_converted(&millis[0], comparison, other)
            }
            // The rewrites expect a constant on the right.
            _ if self.is_constant() && !other.is_constant() => other.compare(comparison.mirrored(), self),
            _ => self.compare_present(comparison, other),
        }
    }

    /// Compares two values that are present and have no cases. If only one is a constant, it is `other`.
    fn compare_present(&self, comparison: Comparison, other: &Self) -> Self {
        let is_equality = matches!(comparison, Eq | Ne);
        let negated_if_ne = |equal: Self| if comparison == Eq { equal } else { equal.negated() };
        let ordered_as = |ordering| Self::Bool(comparison.holds(ordering));

        match (self, other) {
            (Self::Variable(left), Self::Variable(right)) if left == right => ordered_as(Ordering::Equal),
            (Self::Node(Operator::Record, fields), _) if is_equality => {
                let equalities = fields.iter().enumerate().map(|(index, field)| field.equals(&other.field(index)));
                negated_if_ne(Self::all(equalities))
            }
            (_, Self::Bool(true)) if is_equality => negated_if_ne(self.clone()),
            (_, Self::Bool(false)) if is_equality => negated_if_ne(self.clone().negated()),
            (_, Self::Int(number)) => self.compare_number(comparison, *number),
            _ if Limits::of(self).are_below(Limits::of(other)) => ordered_as(Ordering::Less),
            _ if Limits::of(other).are_below(Limits::of(self)) => ordered_as(Ordering::Greater),
            _ => Self::Node(Operator::Compare(comparison), [self.clone(), other.clone()].into()),
        }
    }

    fn compare_number(&self, comparison: Comparison, number: i128) -> Self {
        if let Some(result) = Limits::of(self).decide(comparison, number) {
            return Self::Bool(result);
        }

        let solved = match self {
            // A count that includes unknown rows has only a lower limit, which has not decided the comparison.
            Self::AtLeast(_) => Some(Self::Unknown),
            Self::Node(Operator::Arithmetic(operator), sides) => match (operator, &sides[..]) {
                // `x + c < n` is `x < n - c`, and likewise for the other comparisons.
                (Add, [left, Self::Int(right)]) => {
                    Some(left.compare(comparison, &Self::Int(number.saturating_sub(*right))))
                }
                // `c - x < n` is `c - n < x`.
                (Sub, [Self::Int(left), right]) => {
                    Some(Self::Int(left.saturating_sub(number)).compare(comparison, right))
                }
                _ => self.compare_monotone(comparison, number),
            },
            _ => None,
        };
        solved.unwrap_or_else(|| Self::Node(Operator::Compare(comparison), [self.clone(), Self::Int(number)].into()))
    }

    /// Expresses any comparison by [`at_most`](Self::at_most).
    fn compare_monotone(&self, comparison: Comparison, number: i128) -> Option<Self> {
        Some(match comparison {
            Le => self.at_most(number)?,
            Lt => self.at_most(number.saturating_sub(1))?,
            Eq => Self::all([self.compare_monotone(Le, number)?, self.compare_monotone(Ge, number)?]),
            Gt | Ge | Ne => self.compare_monotone(comparison.negated(), number)?.negated(),
        })
    }

    /// `self <= number` as a condition on the operands, if the result grows with them.
    fn at_most(&self, number: i128) -> Option<Self> {
        if let Self::Node(Operator::Time(TimeOperator::Millis), instant) = self {
            return Some(Self::millis_at_most(&instant[0], number));
        }
        let Self::Node(Operator::Arithmetic(operator), sides) = self else { return None };
        let at_most = |side: &Self, number| side.compare(Le, &Self::Int(number));
        match (operator, &sides[..]) {
            (Max, _) => Some(Self::all(sides.iter().map(|side| at_most(side, number)))),
            (Min, _) => Some(Self::any(sides.iter().map(|side| at_most(side, number)))),
            // For a positive `c`, `x * c <= n` is `x <= floor(n / c)`.
            (Mul, [left, Self::Int(factor @ 1..)]) => Some(at_most(left, number.div_euclid(*factor))),
            // Division rounds down, so `x / c <= n` is `x <= n * c + c - 1`.
            (Div, [left, Self::Int(divisor)]) => {
                Some(at_most(left, number.checked_mul(*divisor)?.checked_add(divisor - 1)?))
            }
            _ => None,
        }
    }
}
