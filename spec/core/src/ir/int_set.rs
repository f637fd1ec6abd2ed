//! Sets of integers, as sorted inclusive ranges.

use super::{Comparison, IntRange, IntSet};
use crate::sort::sort;

impl IntSet {
    /// The smallest `Int`.
    pub const LOW: i128 = IntRange::INT.low;
    /// The largest `Int`.
    pub const HIGH: i128 = IntRange::INT.high;

    /// The values of `Int` for which a comparison with `value` holds.
    #[must_use]
    pub fn comparing(op: Comparison, value: i128) -> Self {
        let IntRange { low, high } = IntRange::INT;
        let ranges = match op {
            Comparison::Eq => vec![(value, value)],
            Comparison::Ne => vec![(low, value - 1), (value + 1, high)],
            Comparison::Lt => vec![(low, value - 1)],
            Comparison::Le => vec![(low, value)],
            Comparison::Gt => vec![(value + 1, high)],
            Comparison::Ge => vec![(value, high)],
        };
        Self { ranges }.intersection(&Self { ranges: vec![(low, high)] })
    }

    /// The union.
    #[must_use]
    pub fn union(&self, other: &Self) -> Self {
        let mut all: Vec<(i128, i128)> = self.ranges.iter().chain(&other.ranges).copied().collect();
        sort(&mut all);
        let mut ranges: Vec<(i128, i128)> = Vec::new();
        for (low, high) in all {
            match ranges.last_mut() {
                Some((_, last)) if low <= last.saturating_add(1) => *last = (*last).max(high),
                _ => ranges.push((low, high)),
            }
        }
        Self { ranges }
    }

    /// The intersection.
    #[must_use]
    pub fn intersection(&self, other: &Self) -> Self {
        let overlaps = self.ranges.iter().flat_map(|&(low, high)| {
            other.ranges.iter().filter_map(move |&(other_low, other_high)| {
                let overlap = (low.max(other_low), high.min(other_high));
                (overlap.0 <= overlap.1).then_some(overlap)
            })
        });
        Self { ranges: overlaps.collect() }
    }

    /// Returns true if the set contains `value`.
    #[must_use]
    pub fn contains(&self, value: i128) -> bool {
        self.ranges.iter().any(|&(low, high)| low <= value && value <= high)
    }

    /// Returns true if the set is empty.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.ranges.is_empty()
    }

    /// Returns true if the set contains every integer.
    #[must_use]
    pub fn is_all(&self) -> bool {
        self.ranges == [(IntSet::LOW, IntSet::HIGH)]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn union_joins_neighbours_and_intersection_cuts() {
        let not_zero = IntSet::comparing(Comparison::Ne, 0);
        let zero = IntSet::comparing(Comparison::Eq, 0);
        assert!(not_zero.union(&zero).is_all());
        assert!(not_zero.intersection(&zero).is_empty());
        let small = IntSet::comparing(Comparison::Le, 5);
        assert_eq!(not_zero.intersection(&small).ranges, [(IntSet::LOW, -1), (1, 5)]);
    }

    #[test]
    fn limits_do_not_overflow() {
        assert!(IntSet::comparing(Comparison::Lt, IntSet::LOW).is_empty());
        assert!(IntSet::comparing(Comparison::Gt, IntSet::HIGH).is_empty());
        assert_eq!(IntSet::comparing(Comparison::Ne, IntSet::HIGH).ranges, [(IntSet::LOW, IntSet::HIGH - 1)]);
    }
}
