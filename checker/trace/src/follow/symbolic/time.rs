//! Terms for instants. A `Timestamp` is a constant or a variable of its own kind, and arithmetic uses its milliseconds.

use super::term::{Operator, Term, Variable, VariableDomain, each_case};
use crate::line::Window;
use selvedge_instant::millis::{FIRST, LAST, add_months, next_in_cycle};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Arithmetic, Comparison};

impl Window {
    /// The instant of a step. Steps with different numbers have different variables.
    pub(super) fn now(self, step: u32) -> Term {
        // These ids count down from the top, far from those of inputs and fields.
        let variable = Variable { id: u32::MAX - step, domain: VariableDomain::Int(self.first, self.last) };
        self.exact().map_or(Term::Variable(variable), |now| Term::Int(now.into()))
    }
}

/// The functions of [`Time`](selvedge_spec::ir::Time). The last operand of `Next` is `now`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum TimeOperator {
    /// Converts an instant to its milliseconds since 1970.
    Millis,
    /// Converts milliseconds to the nearest instant.
    Instant,
    /// Adds a number of months to an anchor.
    Months,
    /// The next time of a cycle with an anchor and a period.
    Next,
}

impl Term {
    pub(super) fn time(operator: TimeOperator, operands: Vec<Self>) -> Self {
        use TimeOperator::{Instant, Millis, Months, Next};
        match (operator, &operands[..]) {
            _ if operands.iter().any(|operand| matches!(operand, Self::Unknown | Self::Absent)) => Self::Unknown,
            (Millis, [Self::Constant(instant)]) => {
                instant.millis().map_or(Self::Unknown, |millis| Self::Int(millis.into()))
            }
            (Millis, [Self::Node(Operator::Time(Instant), number)]) => number[0].clone(),
            (Millis, [Self::Node(Operator::Cases, cases)]) => Self::cases(
                each_case(cases).map(|[condition, value]| (condition.clone(), Self::time(Millis, vec![value.clone()]))),
            ),
            (Instant, [Self::Int(millis)]) => Self::Constant(Value::instant(*millis)),
            (Months, [Self::Int(anchor), Self::Int(count)]) => Self::Int(add_months(*anchor, *count).into()),
            (Next, [Self::Int(anchor), Self::Int(period), Self::Int(now)]) => {
                Self::Int(next_in_cycle(*anchor, *period, selvedge_instant::millis::clamped(*now)).into())
            }
            _ => Self::Node(Operator::Time(operator), operands.into()),
        }
    }

    /// Compares the instant that is nearest to this number with another instant.
    pub(super) fn compare_as_instant(&self, comparison: Comparison, other: &Self) -> Self {
        let other_millis = Self::time(TimeOperator::Millis, vec![other.clone()]);
        // A number after the last instant stands for that instant, and likewise for the first. With any instant in
        // between, the number compares the same either way, so it is clamped only for a comparison with those two.
        let clamped = match other_millis {
            Self::Int(limit) if limit == LAST.into() => {
                Self::compute(Arithmetic::Min, self.clone(), other_millis.clone())
            }
            Self::Int(limit) if limit == FIRST.into() => {
                Self::compute(Arithmetic::Max, self.clone(), other_millis.clone())
            }
            _ => self.clone(),
        };
        clamped.compare(comparison, &other_millis)
    }

    /// The condition that this instant, rounded up, is at most a number of milliseconds.
    pub(super) fn is_until(&self, millis: i128) -> Self {
        if !(FIRST.into()..LAST.into()).contains(&millis) {
            // The number is either before all instants, and negative, or at least the last one.
            return Self::Bool(millis > 0);
        }
        self.compare(Comparison::Le, &Self::Constant(Value::instant(millis)))
    }
}
