//! Turns the guard of a step into conditions on the instants of a run.
//!
//! A guard may have unknowns: intermediate values that zones only approximate. A real run needs their exact values. For
//! `now <= months(placed, 1)`, the solver fixes `placed`, say at 31 January. The unknown is then the constant 28
//! February, and the guard a condition on `now`.
//!
//! `None` means that the solver has found no instants with its choices so far.

use super::{Jump, Schedule, ShapeValues};
use crate::state_graph::Delivery;
use crate::zones::guard::{Guard, Unknown};
use crate::zones::linear::LinearSum;
use crate::zones::symbolic::months;
use crate::zones::zone::NOW;

/// The values that exist during one step, as sums of the solver's variables.
pub(super) struct ValuesInStep {
    /// Those from before the step, and then those of the guard's unknowns.
    pub(super) values: ShapeValues,
    /// The instant that the clock of the sender shows.
    pub(super) reading: LinearSum,
}

impl Schedule<'_> {
    /// Requires each constraint of a guard as soon as both its variables have a value, so that it guides the choices
    /// for later unknowns.
    pub(super) fn require_guard(&mut self, guard: &Guard, delivery: Delivery) -> Option<ValuesInStep> {
        let mut values = self.values.clone();
        values.require(&mut self.solver, guard.constraints.iter().filter(|it| values.knows(it)))?;

        let mut reading = values.of(NOW);
        for unknown in &guard.unknowns {
            let value = self.choose_unknown(unknown, &values, delivery)?;
            if matches!(unknown, Unknown::Reading(_)) {
                reading = value.clone();
            }

            // The constraints know the unknown by its index among the values.
            let variable = values.0.len();
            values.0.push(value);
            let newly_complete = guard.constraints.iter().filter(|it| it.last_variable() == variable);
            values.require(&mut self.solver, newly_complete)?;
        }
        Some(ValuesInStep { values, reading })
    }

    /// Makes the choices that give an unknown an exact value in a step with this delivery, and returns that value.
    /// It records these choices in `jumps`, so that they can be compared between the rounds of a cycle.
    fn choose_unknown(&mut self, unknown: &Unknown, values: &ShapeValues, delivery: Delivery) -> Option<LinearSum> {
        match unknown {
            // A path has no step that is both late and skewed.
            Unknown::Reading(skew) => self.skewed_reading(if delivery == Delivery::AtOnce { *skew } else { 0 }),
            Unknown::Months { from, count } => {
                self.jumps.push(Jump::FixedOperands);
                let from = self.solver.fix(values.of_offset(*from))?;
                Some(months(self.system, from, *count)?.into())
            }
            Unknown::Next { from, period, clock } => {
                self.choose_next(values.of_offset(*from), *period, values.of(*clock))
            }
            Unknown::Nonlinear(operator, left, right) => {
                self.jumps.push(Jump::FixedOperands);
                let left = self.solver.fix(values.of_sum(left))?;
                let right = self.solver.fix(values.of_sum(right))?;
                Some(operator.apply(left, right)?.into())
            }
            Unknown::Sum(sum) => Some(values.of_sum(sum)),
        }
    }

    /// Returns a new variable that differs from `now` by at most `skew`.
    fn skewed_reading(&mut self, skew: i64) -> Option<LinearSum> {
        let now = self.values.of(NOW);
        let reading = self.solver.fresh_variable();
        self.solver.require_between(-i128::from(skew), &reading.clone().minus(&now), skew.into())?;
        Some(reading)
    }

    /// Chooses the number of periods that `next(from, period)` adds to get past `clock`, and returns its value.
    /// For a period of 10 and a clock that is 25 after `from`, these are 3 periods. That number stays right while the
    /// clock is 20 to 29 after `from`, which is then required.
    fn choose_next(&mut self, from: LinearSum, period: i64, clock: LinearSum) -> Option<LinearSum> {
        let elapsed = clock.minus(&from);
        let periods = i128::from(self.solver.choose(&elapsed).checked_div_euclid(period)?) + 1;
        let length = periods * i128::from(period);
        self.jumps.push(Jump::Periods(periods));

        self.solver.require_between(length - i128::from(period), &elapsed, length - 1)?;
        Some(from.shifted(length))
    }
}
