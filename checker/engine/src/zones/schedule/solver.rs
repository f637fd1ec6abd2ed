//! Solves linear conditions on the instants of a run.
//!
//! Most conditions limit the difference of two variables, and a [`Zone`] solves these exactly. For another condition,
//! variables are fixed until it has that form. For example, `t1 + t2 - t3 <= 0` becomes `t2 - t3 <= -5` once `t1 = 5`.
//!
//! A value that was fixed is never taken back. So `None` means that this attempt has failed, and another attempt, which
//! chooses other values, may succeed.

use crate::zones::chooser::Chooser;
use crate::zones::linear::LinearSum;
use crate::zones::zone::{Constraint, ZERO, Zone, finite};

/// The maximum number of variables of a sum whose range is computed. The work grows with the factorial of this number.
const MAX_RANGE_TERMS: usize = 6;

/// Limits on the values of a sum. An end is `None` if no limit is known.
pub(in crate::zones) struct SumRange {
    pub(in crate::zones) low: Option<i64>,
    pub(in crate::zones) high: Option<i64>,
}

/// The conditions so far, and their solutions.
#[derive(Clone)]
pub(in crate::zones) struct Solver {
    chooser: Chooser,
    zone: Zone,
    /// The number of variables of the zone that are in use, including `ZERO`.
    used_variables: usize,
    /// Every condition so far, as a sum that must not be positive.
    conditions: Vec<LinearSum>,
}

impl Solver {
    /// Starts without conditions. `size` is the number of variables that will be needed, including `ZERO`.
    pub(super) fn new(size: usize, attempt: u64) -> Self {
        Self { chooser: Chooser::new(attempt), zone: Zone::all(size), used_variables: 1, conditions: Vec::new() }
    }

    /// Returns the values of the variables that satisfy all conditions and agree with all choices.
    pub(in crate::zones) fn solutions(&self) -> &Zone {
        &self.zone
    }

    pub(in crate::zones) fn used_variables(&self) -> usize {
        self.used_variables
    }

    pub(in crate::zones) fn conditions(&self) -> &[LinearSum] {
        &self.conditions
    }

    /// Takes the next unused variable.
    pub(super) fn fresh_variable(&mut self) -> LinearSum {
        self.used_variables += 1;
        LinearSum::variable(self.used_variables - 1)
    }

    /// Returns limits on the values that a sum can still have.
    pub(in crate::zones) fn range(&self, sum: &LinearSum) -> SumRange {
        if sum.terms().len() > MAX_RANGE_TERMS {
            return SumRange { low: None, high: None };
        }

        let negated_low = finite(self.zone.above(&sum.times(-1)));
        SumRange { low: negated_low.map(|limit| -limit), high: finite(self.zone.above(sum)) }
    }

    /// Proposes a value within the range of a sum. It adds no condition.
    pub(super) fn choose(&mut self, sum: &LinearSum) -> i64 {
        let SumRange { low, high } = self.range(sum);
        self.chooser.choose(low, high)
    }

    /// Requires `low <= sum <= high`.
    pub(in crate::zones) fn require_between(&mut self, low: i128, sum: &LinearSum, high: i128) -> Option<()> {
        self.require_not_positive(sum.clone().shifted(-high))?;
        self.require_not_positive(sum.times(-1).shifted(low))
    }

    /// Requires that a sum is not positive. A zone can only limit one difference, so variables are fixed until the sum
    /// has that form.
    pub(super) fn require_not_positive(&mut self, mut sum: LinearSum) -> Option<()> {
        self.conditions.push(sum.clone());
        loop {
            if let Some(constraint) = sum.as_constraint() {
                return if self.zone.constrain(constraint) { Some(()) } else { None };
            }
            sum = self.fix_oldest(&sum)?;
        }
    }

    /// Fixes all variables of a sum, and returns its value.
    pub(super) fn fix(&mut self, mut sum: LinearSum) -> Option<i128> {
        while sum.as_constant().is_none() {
            sum = self.fix_oldest(&sum)?;
        }
        sum.as_constant()
    }

    /// Chooses the value of the first variable of a sum, and returns the sum with it.
    fn fix_oldest(&mut self, sum: &LinearSum) -> Option<LinearSum> {
        let (oldest, _) = *sum.terms().first()?;
        let value = self.choose(&LinearSum::variable(oldest));
        let is_fixed = self.zone.constrain(Constraint { left: oldest, right: ZERO, most: value })
            && self.zone.constrain(Constraint { left: ZERO, right: oldest, most: -value });
        if !is_fixed {
            return None;
        }
        Some(sum.substituted(|variable| if variable == oldest { value.into() } else { LinearSum::variable(variable) }))
    }
}
