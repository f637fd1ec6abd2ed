//! The room between the values of an ordered class.
//!
//! Within a gap only the order of the values matters, so the search spaces the stored values evenly after each step,
//! and tries an input in the middle between any two neighbours.
//!
//! Each input halves the distance that is left for the next input of the same command. So neighbours have to be
//! [2 to the power of the number of inputs](ValueClass::spacing) apart.
//!
//! For example, the rows store one value of a class, and a command has two inputs in it. The spacing is 4. Between the
//! constants 0 and 8 the stored value becomes 4, the first input can be 2, and the second still fits at 1 and at 3.
//! Between 0 and 7 there is too little room, so the integers from 1 to 6 become constants, and the search tries each.

use super::value_class::{ValueClass, insert_sorted};
use selvedge_spec::interpret::Value;
use selvedge_spec::places::number;

/// The maximum number of inputs of one command that can be ordered together. Eight values have 545,835 orders.
pub(super) const MAX_ORDERED: usize = 7;

/// The integers strictly between two constants, or between a constant and the end of a range.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct ValueGap {
    pub(super) low: i128,
    pub(super) high: i128,
}

impl ValueGap {
    /// Returns the distance between the ends, which is one more than the number of integers in the gap.
    pub(super) fn width(self) -> i128 {
        self.high - self.low
    }
}

impl ValueClass {
    /// Returns the gap that contains a value which is not a constant.
    pub(super) fn gap(&self, value: &Value) -> ValueGap {
        self.gap_before(&self.constants, self.constants.partition_point(|constant| constant < value))
    }

    /// Returns the gap below `points[index]`, or above the last point. The points are sorted.
    fn gap_before(&self, points: &[Value], index: usize) -> ValueGap {
        let (least, greatest) = self.range;
        let low = points[..index].last().and_then(number).unwrap_or(least - 1);
        let high = points.get(index).and_then(number).unwrap_or(greatest + 1);
        ValueGap { low, high }
    }

    /// Returns the distance between neighbouring values that leaves room for all inputs of one command.
    fn spacing(&self) -> i128 {
        1 << self.inputs_per_command.min(MAX_ORDERED)
    }

    /// Makes each integer of a gap a constant.
    pub(super) fn fill(&mut self, gap: ValueGap) {
        for number in gap.low + 1..gap.high {
            insert_sorted(&mut self.constants, self.sort.value(number));
        }
    }

    /// Fills each gap that is too narrow to hold `stored` values at the necessary spacing, from each other and from its
    /// ends.
    pub(super) fn fill_narrow_gaps(&mut self, stored: usize) {
        let constants = self.constants.clone();
        for position in 0..=constants.len() {
            let gap = self.gap_before(&constants, position);
            if gap.width() < (stored as i128 + 1) * self.spacing() {
                self.fill(gap);
            }
        }
    }

    /// Returns `count` ascending values that divide a gap evenly, and are then all shifted up by at most `max_shift`.
    ///
    /// Between 0 and 90, two values are 30 and 60, or 32 and 62 with a shift of 2. `count` must not exceed the number that
    /// [`Self::fill_narrow_gaps`] was given, so that their distance is at least the spacing.
    pub(super) fn evenly_spaced(&self, gap: ValueGap, count: usize, max_shift: usize) -> impl Iterator<Item = Value> {
        let distance = gap.width() / (count as i128 + 1);
        // The shift takes room from above the last value, where the spacing has to remain.
        let spare_room = distance - self.spacing();
        let base = gap.low + spare_room.min(max_shift as i128);
        (1..=count).map(move |position| self.sort.value(base + position as i128 * distance))
    }

    /// Appends to some sorted values the middle of each interval between and around them that contains an integer, from
    /// the highest interval to the lowest.
    pub(super) fn add_midpoints(&self, values: &mut Vec<Value>) {
        let known = values.len();
        for index in (0..=known).rev() {
            let gap = self.gap_before(&values[..known], index);
            if gap.width() > 1 {
                values.push(self.sort.value(gap.low + gap.width() / 2));
            }
        }
    }
}
