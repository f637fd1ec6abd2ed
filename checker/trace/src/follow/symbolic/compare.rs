//! Comparisons of terms. Where it is possible, a comparison of a computed number becomes one of its variable.
//!
//! The solver can refute comparisons of variables with constants, but little arithmetic. Each rewrite must be an
//! equivalence, because its result may be negated. The order of the arms in `compare` matters: cases and absent values
//! are resolved first, and a constant is then moved to the right, where the later arms expect it.
//!
//! For example, `x * 3 + 1 < 11` becomes `x * 3 < 10`, then `x * 3 <= 9`, and then `x <= 3`.

use super::term::{Operator, Term, Variable, VariableDomain, each_case};
use super::time::TimeOperator;
use selvedge_spec::ir::Arithmetic::{Add, Div, Max, Min, Mul, Rem, Sub};
use selvedge_spec::ir::Comparison::{self, Eq, Ge, Gt, Le, Lt, Ne};

impl Term {
    /// The condition that two values are equal, or both absent.
    pub(crate) fn equals(&self, other: &Self) -> Self {
        self.compare(Eq, other)
    }

    pub(super) fn compare(&self, comparison: Comparison, other: &Self) -> Self {
        let is_equality = matches!(comparison, Eq | Ne);
        let negated_if_ne = |equal: Self| if comparison == Eq { equal } else { equal.negated() };

        match (self, other) {
            (Self::Int(left), Self::Int(right)) => Self::Bool(comparison.holds(left.cmp(right))),
            (Self::Bool(left), Self::Bool(right)) => Self::Bool(comparison.holds(left.cmp(right))),
            (Self::Constant(left), Self::Constant(right)) => Self::Bool(comparison.holds(left.cmp(right))),
            (Self::Unknown, _) | (_, Self::Unknown) => Self::Unknown,
            // `Cases` lists pairs of a condition and the value that the term has under it.
            (Self::Node(Operator::Cases, cases), _) => Self::any(
                each_case(cases).map(|[condition, value]| condition.clone().and(|| value.compare(comparison, other))),
            ),
            (_, Self::Node(Operator::Cases, _)) => other.compare(comparison.mirrored(), self),
            (Self::Absent, Self::Absent) => Self::Bool(comparison == Eq),
            (Self::Absent, _) | (_, Self::Absent) => Self::Bool(comparison == Ne),
            (Self::Node(Operator::Time(TimeOperator::Instant), number), _) => {
                Self::compare_converted(&number[0], comparison, other)
            }
            _ if self.is_constant() && !other.is_constant() => other.compare(comparison.mirrored(), self),
            (Self::Variable(left), Self::Variable(right)) if left == right => {
                Self::Bool(matches!(comparison, Eq | Le | Ge))
            }
            (Self::Node(Operator::Record, fields), _) if is_equality => {
                let equalities = fields.iter().enumerate().map(|(index, field)| field.equals(&other.field(index)));
                negated_if_ne(Self::all(equalities))
            }
            (_, Self::Bool(value)) if is_equality => {
                negated_if_ne(if *value { self.clone() } else { self.clone().negated() })
            }
            (_, Self::Int(number)) => self.compare_number(comparison, *number),
            _ if self.is_below(other) => Self::Bool(matches!(comparison, Lt | Le | Ne)),
            _ if other.is_below(self) => Self::Bool(matches!(comparison, Gt | Ge | Ne)),
            _ => Self::Node(Operator::Compare(comparison), [self.clone(), other.clone()].into()),
        }
    }

    fn compare_number(&self, comparison: Comparison, number: i128) -> Self {
        // The result changes only at `number`. If it is the same there and at both limits, it is so in the whole range.
        let (low, high) = self.range();
        let [least, nearest, greatest] =
            [low, number.clamp(low, high), high].map(|value| comparison.holds(value.cmp(&number)));
        if least == nearest && nearest == greatest {
            return Self::Bool(least);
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

    /// Returns true if all values of a number are less than those of another, as for instants on different days.
    fn is_below(&self, other: &Self) -> bool {
        let (_, high) = self.range();
        let (low, _) = other.range();
        high < low
    }

    /// Inclusive limits of a number.
    fn range(&self) -> (i128, i128) {
        match self {
            Self::Int(number) => (*number, *number),
            Self::AtLeast(number) => (*number, i128::MAX),
            Self::Variable(Variable { domain: VariableDomain::Int(low, high), .. }) => ((*low).into(), (*high).into()),
            Self::Node(Operator::Arithmetic(Rem), sides) => {
                let (_, greatest_divisor) = sides[1].range();
                (0, greatest_divisor - 1)
            }
            Self::Node(Operator::Arithmetic(Add), sides) if let [left, Self::Int(offset)] = &sides[..] => {
                let (low, high) = left.range();
                (shifted(low, *offset), shifted(high, *offset))
            }
            _ => (i128::MIN, i128::MAX),
        }
    }
}

/// Adds an offset to the limit of a range. The extremes of `i128` stand for infinity, and stay.
fn shifted(limit: i128, offset: i128) -> i128 {
    if matches!(limit, i128::MIN | i128::MAX) { limit } else { limit.saturating_add(offset) }
}
