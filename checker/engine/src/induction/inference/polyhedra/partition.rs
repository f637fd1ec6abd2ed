//! Divides the rows of an entity by the value of a sum.
//!
//! If a guard says `fill != 56`, the rows with `fill` below, at and above 56 may well obey different inequalities. The
//! partition of `fill` with the point 56 keeps these three intervals apart.

use super::affine::{Affine, Direction};
use super::generators::Interval;
use std::collections::BTreeSet;

/// The greatest value of a counter that can be a point although no clause mentions it.
pub(super) const MAX_SMALL_VALUE: i64 = 16;

/// A division of the values of a sum into intervals: one for each point, and one for each gap around the points.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Partition {
    pub(super) sum: Direction,
    pub(super) points: BTreeSet<i64>,
}

impl Partition {
    /// Makes a point of each value of a variable from 0 to `last`. If it has no others, the analysis visits them one by
    /// one.
    pub(super) fn by_value(variable: usize, last: i64) -> Self {
        Self { sum: Affine::variable(variable), points: (0..=last).collect() }
    }

    /// Lists the intervals in ascending order. The ends of `i64` stand for no limit.
    pub(super) fn intervals(&self) -> Vec<Interval> {
        let mut intervals = Vec::new();
        let mut low = i64::MIN;
        for point in self.points.iter().copied() {
            if low < point {
                intervals.push((low, point - 1));
            }
            intervals.push((point, point));
            low = point.saturating_add(1);
        }
        intervals.push((low, i64::MAX));
        intervals
    }

    pub(super) fn is_of_one_variable(&self) -> bool {
        self.sum.terms().count() == 1
    }

    /// Adds all values from 0 up to the greatest small point, if the sum is one variable. So the points 3 and 100
    /// become 0, 1, 2, 3 and 100.
    pub(super) fn with_small_values(mut self) -> Self {
        let last = self.points.range(..=MAX_SMALL_VALUE).next_back().copied();
        if self.is_of_one_variable() {
            self.points.extend(0..last.unwrap_or(0));
        }
        self
    }
}
