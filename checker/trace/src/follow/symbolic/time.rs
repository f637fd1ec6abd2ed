//! Terms for time, which has two representations.
//!
//! A *timestamp* is the value of a field or an input of type `Timestamp`, and may lie between two milliseconds.
//! *Millis* are an integer term: the milliseconds since 1970. `now` and all arithmetic use millis, and [`TimeOperator`]
//! converts between the two. Timestamps end at [`FIRST`] and [`LAST`], whereas a computed number can lie beyond them.
//!
//! For example, `self.sent + 1s <= now` is `Millis(sent) + 1000 <= now`. If `now` is 5000, that becomes
//! `Millis(sent) <= 4000`, and then a comparison of `sent` with the timestamp of 4000, which the solver can decide.

use super::term::{Operator, Term, Variable, each_case};
use crate::line::Window;
use selvedge_instant::millis::{FIRST, LAST, add_months, next_in_cycle};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::Arithmetic;
use selvedge_spec::ir::Comparison::{self, Eq, Ge, Gt, Le, Lt, Ne};
use std::cmp::Ordering;

impl Window {
    /// The value of `now` in a step, in millis. Steps with different numbers have different variables.
    pub(super) fn now_millis(self, step: u32) -> Term {
        match self.exact() {
            Some(now) => Term::Int(now.into()),
            None => Term::Variable(Variable::now(step, self)),
        }
    }
}

/// The functions of [`Time`](selvedge_spec::ir::Time).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum TimeOperator {
    /// From a timestamp to millis, rounded up.
    Millis,
    /// From millis to the nearest timestamp, so a number beyond the first or the last timestamp is clamped.
    Instant,
    /// From an anchor in millis and a number of months to the millis that many months later.
    Months,
    /// From an anchor, a period and `now`, all in millis, to the millis of the next time in that cycle.
    Next,
}

impl Term {
    /// Applies an operator, and computes the result as far as the operands are known.
    pub(super) fn time(operator: TimeOperator, operands: Vec<Self>) -> Self {
        use TimeOperator::{Instant, Millis, Months, Next};
        match (operator, &operands[..]) {
            _ if operands.iter().any(|operand| matches!(operand, Self::Unknown | Self::Absent)) => Self::Unknown,
            (Millis, [Self::Constant(instant)]) => {
                instant.millis().map_or(Self::Unknown, |millis| Self::Int(millis.into()))
            }
            // The two conversions cancel. This leaves out the clamp, so it is exact only within the range of
            // timestamps.
            (Millis, [Self::Node(Operator::Time(Instant), millis)]) => millis[0].clone(),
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

    /// Compares `Instant(millis)` with a timestamp, by comparing the millis of both.
    pub(super) fn compare_converted(millis: &Self, comparison: Comparison, timestamp: &Self) -> Self {
        let other = Self::time(TimeOperator::Millis, vec![timestamp.clone()]);
        // The clamp of `Instant` changes the result only if the timestamp is the first or the last of all, and it
        // hinders the solver. So it is applied only where the timestamp is known to be one of those two.
        let clamped = match other {
            Self::Int(limit) if limit == LAST.into() => Self::compute(Arithmetic::Min, millis.clone(), other.clone()),
            Self::Int(limit) if limit == FIRST.into() => Self::compute(Arithmetic::Max, millis.clone(), other.clone()),
            _ => millis.clone(),
        };
        let (Self::Constant(exact), Self::Int(rounded)) = (timestamp, &other) else {
            return clamped.compare(comparison, &other);
        };

        // A timestamp between two milliseconds is rounded up, except within the last millisecond of all.
        let rounding = Value::instant(*rounded).cmp(exact);
        // No `Instant` equals such a timestamp. For 4.5, rounded to 5, both `x < 4.5` and `x <= 4.5` mean `x < 5`.
        let comparison = match (rounding, comparison) {
            (Ordering::Equal, _) => comparison,
            (_, Eq | Ne) => return Self::Bool(comparison == Ne),
            (Ordering::Greater, Lt | Le) => Lt,
            (Ordering::Greater, Gt | Ge) => Ge,
            (Ordering::Less, Lt | Le) => Le,
            (Ordering::Less, Gt | Ge) => Gt,
        };
        clamped.compare(comparison, &other)
    }

    /// Expresses `Millis(timestamp) <= limit` as a condition on the timestamp. `Millis` rounds up, so that holds
    /// exactly if the timestamp is not after the whole millisecond `limit`.
    pub(super) fn millis_at_most(timestamp: &Self, limit: i128) -> Self {
        if limit < FIRST.into() {
            Self::Bool(false)
        } else if limit >= LAST.into() {
            Self::Bool(true)
        } else {
            timestamp.compare(Le, &Self::Constant(Value::instant(limit)))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_converted_number_compares_like_its_timestamp() {
        let timestamps = [
            "0000-01-01T00:00:00Z",
            "0000-01-01T00:00:00.0005Z",
            "1969-12-31T23:59:59.9995Z",
            "2026-03-04T10:00:00Z",
            "2026-03-04T10:00:00.000000001Z",
            "9999-12-30T22:00:00.9985Z",
            "9999-12-30T22:00:00.999Z",
            "9999-12-30T22:00:00.9995Z",
        ];
        for text in timestamps {
            let timestamp = Value::Timestamp(text.parse().unwrap());
            let rounded = i128::from(timestamp.millis().unwrap());
            for millis in rounded - 2..=rounded + 2 {
                for comparison in [Eq, Ne, Lt, Le, Gt, Ge] {
                    let expected = comparison.holds(Value::instant(millis).cmp(&timestamp));
                    let found =
                        Term::compare_converted(&Term::Int(millis), comparison, &Term::Constant(timestamp.clone()));
                    assert!(found.is(expected), "{millis} {comparison:?} {text}");
                }
            }
        }
    }
}
