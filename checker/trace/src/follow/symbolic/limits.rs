//! The least and the greatest value that a number can have, which often decide a comparison.

use super::term::{Operator, Term, Variable, VariableDomain};
use selvedge_spec::ir::Arithmetic::{Add, Rem};
use selvedge_spec::ir::Comparison;

/// Inclusive limits. The extremes of `i128` stand for infinity.
#[derive(Clone, Copy)]
pub(super) struct Limits {
    low: i128,
    high: i128,
}

impl Limits {
    const NONE: Self = Self { low: i128::MIN, high: i128::MAX };

    /// The limits of a term. They may be too wide, and a term that is no number has none.
    pub(super) fn of(term: &Term) -> Self {
        match term {
            Term::Int(number) => Self { low: *number, high: *number },
            Term::AtLeast(number) => Self { low: *number, ..Self::NONE },
            Term::Variable(Variable { domain: VariableDomain::Int(low, high), .. }) => Self { low: *low, high: *high },
            Term::Node(Operator::Arithmetic(operator), sides) => match (operator, &sides[..]) {
                (Rem, [_, divisor]) => Self { low: 0, high: Self::of(divisor).high - 1 },
                (Add, [left, Term::Int(offset)]) => Self::of(left).shifted(*offset),
                _ => Self::NONE,
            },
            _ => Self::NONE,
        }
    }

    fn shifted(self, offset: i128) -> Self {
        let shift =
            |limit: i128| if matches!(limit, i128::MIN | i128::MAX) { limit } else { limit.saturating_add(offset) };
        Self { low: shift(self.low), high: shift(self.high) }
    }

    /// Returns true if all values are less than all of the other, as for instants on different days.
    pub(super) fn are_below(self, other: Self) -> bool {
        self.high < other.low
    }

    /// The result of a comparison with a number, if it is the same for all values.
    pub(super) fn decide(self, comparison: Comparison, number: i128) -> Option<bool> {
        // The result changes only at `number`. If it is the same there and at both limits, it is so for all values.
        let telling_values = [self.low, number.clamp(self.low, self.high), self.high];
        let [least, nearest, greatest] = telling_values.map(|value| comparison.holds(value.cmp(&number)));
        if least == nearest && nearest == greatest { Some(least) } else { None }
    }
}
