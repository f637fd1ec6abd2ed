//! Ranges of integers, with exact arithmetic in 128 bits.

use crate::ir::{Arithmetic, BitOperation, System, Type, range};
use selvedge_instant::millis;

/// An inclusive range.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Range {
    /// The least integer.
    pub low: i128,
    /// The greatest integer.
    pub high: i128,
}

impl Range {
    /// Every `Int`.
    pub(crate) const INT: Self = Self { low: i64::MIN as i128, high: i64::MAX as i128 };

    /// Every instant, in milliseconds.
    pub(crate) const INSTANT: Self = Self { low: millis::FIRST as i128, high: millis::LAST as i128 };

    /// One integer.
    #[must_use]
    pub fn only(value: i128) -> Self {
        Self { low: value, high: value }
    }

    /// The only integer, if some type has it.
    pub(crate) fn constant(self) -> Option<i128> {
        if self.low == self.high && (Self::INT.low..=u64::MAX.into()).contains(&self.low) {
            Some(self.low)
        } else {
            None
        }
    }

    /// Returns an integer of this range next to another range, or as near as can be; `None` if it has none outside that.
    pub(crate) fn outside(self, allowed: Self) -> Option<i128> {
        if self.high > allowed.high {
            Some(self.low.max(allowed.high + 1))
        } else if self.low < allowed.low {
            Some(self.high.min(allowed.low - 1))
        } else {
            None
        }
    }

    /// Returns true if the other range lies within this one.
    pub(crate) fn covers(self, other: Self) -> bool {
        self.low <= other.low && other.high <= self.high
    }

    /// The values of a numeric type.
    pub(crate) fn of_type(system: &System, ty: &Type) -> Self {
        let declared = range(system, ty);
        Self { low: declared.low, high: declared.high }
    }

    /// The smallest range that contains both.
    pub(crate) fn and(self, other: Self) -> Self {
        Self { low: self.low.min(other.low), high: self.high.max(other.high) }
    }

    /// The common part of two ranges, which overlap.
    pub(super) fn within(self, other: Self) -> Self {
        Self { low: self.low.max(other.low), high: self.high.min(other.high) }
    }

    /// The results of an operation. `None` if some may need more than 128 bits. Divisors are positive.
    #[must_use]
    pub fn combine(self, operator: Arithmetic, other: Self) -> Option<Self> {
        let (low, high) = match operator {
            Arithmetic::Add => (self.low.checked_add(other.low)?, self.high.checked_add(other.high)?),
            Arithmetic::Sub => (self.low.checked_sub(other.high)?, self.high.checked_sub(other.low)?),
            Arithmetic::Mul => {
                let corners = [
                    self.low.checked_mul(other.low)?,
                    self.low.checked_mul(other.high)?,
                    self.high.checked_mul(other.low)?,
                    self.high.checked_mul(other.high)?,
                ];
                (corners.into_iter().min()?, corners.into_iter().max()?)
            }
            Arithmetic::Div => {
                let quotients = |end: i128| [other.low, other.high].map(|divisor| end.div_euclid(divisor.max(1)));
                (quotients(self.low).into_iter().min()?, quotients(self.high).into_iter().max()?)
            }
            Arithmetic::Rem if self.low >= 0 && self.high < other.low => (self.low, self.high),
            Arithmetic::Rem => (0, other.high.max(1) - 1),
            Arithmetic::Min => (self.low.min(other.low), self.high.min(other.high)),
            Arithmetic::Max => (self.low.max(other.low), self.high.max(other.high)),
            Arithmetic::Bits(operation, width) => {
                let all = (1 << width) - 1;
                let [left, right] = [self, other].map(|it| if it.low < 0 { all } else { it.high.clamp(0, all) });
                let ones = (1 << left.max(right).cast_unsigned().checked_ilog2().map_or(0, |highest| highest + 1)) - 1;
                (0, if operation == BitOperation::And { left.min(right) } else { ones.min(left + right) })
            }
        };
        Some(Self { low, high })
    }
}
