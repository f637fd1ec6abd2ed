//! Evaluates `now`, `months` and `next`. A result that is no sum of known variables becomes an [`Unknown`].
//!
//! For example, `months(placed, 1)` becomes a new variable, of which zones know only that it lies 28 to 31 days after
//! `placed`. That can only add runs.
//!
//! An evaluation runs once for each combination of answers to its comparisons of instants. `self.case` is the current
//! combination: it answers `is_at_most`, and holds the new variables. Its `offset` writes a sum as one variable plus a
//! constant (`by`), which is the only form that a zone can compare.

use super::{Surroundings, Symbolic};
use crate::zones::cases::NoValue;
use crate::zones::guard::Unknown;
use crate::zones::linear::LinearSum;
use crate::zones::zone::{NOW, ZoneVariable};
use selvedge_spec::interpret::{Scope, World};
use selvedge_spec::ir::{CLOCK_START, Expr, Literal, System, Time};

/// The maximum number of months that zones add to an instant: 10,000 years.
const MAX_MONTHS: i64 = 120_000;

impl Symbolic<'_, '_> {
    pub(super) fn time(&mut self, time: &Time, at: &Surroundings<'_>) -> Result<LinearSum, NoValue> {
        match time {
            Time::Now => Ok(LinearSum::variable(self.read_clock(at.skew))),
            Time::Millis(inner) | Time::Instant(inner) => self.number(inner, at),
            Time::Months(from, count) => {
                let from = self.number(from, at)?;
                let count = self.number(count, at)?;
                self.add_months(from, &count)
            }
            Time::Next(from, period) => {
                let from = self.number(from, at)?;
                let period = self.number(period, at)?;
                self.next(&from, &period, at)
            }
        }
    }

    /// Evaluates `months(from, count)`. The result is exact if `from` is a constant, or nothing is added.
    fn add_months(&mut self, from: LinearSum, count: &LinearSum) -> Result<LinearSum, NoValue> {
        let count = match count.as_constant().map(i64::try_from) {
            Some(Ok(count)) if (-MAX_MONTHS..=MAX_MONTHS).contains(&count) => count,
            _ => return Err(NoValue::Undecidable("its number of months is too large or depends on the clock")),
        };

        match from.as_constant() {
            Some(from) => months(self.system, from, count).map(LinearSum::from).ok_or(NoValue::Unevaluable),
            None if count == 0 => Ok(from),
            None => {
                let from = self.case.offset(&from)?;
                Ok(LinearSum::variable(self.case.unknown(Unknown::Months { from, count })))
            }
        }
    }

    /// Evaluates `next(from, period)`: the first of `from`, `from + period`, ... that is after the clock. The result is
    /// exact unless a whole period was missed.
    fn next(&mut self, from: &LinearSum, period: &LinearSum, at: &Surroundings<'_>) -> Result<LinearSum, NoValue> {
        if period.as_constant().is_none() {
            return Err(NoValue::Undecidable("its period depends on the clock"));
        }

        let clock = self.read_clock(at.skew);
        for candidate in [from.clone(), from.clone().plus(period)] {
            if !self.case.is_at_most(&candidate, &LinearSum::variable(clock))? {
                return Ok(candidate);
            }
        }

        let next = Unknown::Next { from: self.case.offset(from)?, period: self.case.offset(period)?.by, clock };
        Ok(LinearSum::variable(self.case.unknown(next)))
    }

    /// Returns the variable that `now` reads on a clock that may be wrong by `skew`. Counts the reading, by which
    /// `depends_on_clock` notices it.
    fn read_clock(&mut self, skew: i64) -> ZoneVariable {
        self.timed_reads += 1;
        if skew == 0 { NOW } else { self.case.unknown(Unknown::Reading(skew)) }
    }
}

/// Returns `months(from, count)` as the interpreter computes it. Both instants count from [`CLOCK_START`].
pub(in crate::zones) fn months(system: &System, from: i128, count: i64) -> Option<i128> {
    let from = i64::try_from(from).ok()?.checked_add(CLOCK_START)?;
    let [from, count] = [from, count].map(|number| Box::new(Expr::Literal(Literal::Int(number.into()))));
    let instant = Scope::world(system, &World::empty(system)).exact(&Expr::Time(Time::Months(from, count)));
    Some(instant.ok()? - i128::from(CLOCK_START))
}
