//! Chooses values within intervals, to turn a zone, which is a set of instants, into concrete instants.
//!
//! For example, a guard allows a step from 0s to 10s. The attempt 0 takes 0s, the attempt 1 takes 10s, and the attempt
//! 2 an instant between them. The choices are only guesses: a finding counts after its run has been executed.

use super::zone::Zone;
use crate::support::random::Rng;

/// The distance from which the end of an interval is too far to be chosen: about 35 years.
const FAR: u64 = 1 << 40;

/// A part of an interval.
#[derive(Clone, Copy)]
pub(super) enum Preference {
    Earliest,
    Latest,
    Between,
}

/// The preferences of the first attempts, one each.
const PREFERENCES: [Preference; 3] = [Preference::Earliest, Preference::Latest, Preference::Between];

/// A strategy to choose values.
#[derive(Clone)]
pub(super) struct Chooser {
    /// The preference for all values; `None` if one is drawn for each.
    fixed: Option<Preference>,
    random: Rng,
}

impl Chooser {
    pub(super) fn new(attempt: u64) -> Self {
        Self { fixed: nth_preference(attempt), random: Rng::with_seed(attempt) }
    }

    /// Creates the chooser of the first attempt, which takes the earliest value of each interval.
    pub(super) fn earliest() -> Self {
        Self::new(0)
    }

    /// Returns a value of an interval, by the strategy of this attempt.
    pub(super) fn choose(&mut self, low: Option<i64>, high: Option<i64>) -> i64 {
        let preference = self.fixed.unwrap_or_else(|| {
            nth_preference(self.random.u64(..PREFERENCES.len() as u64)).expect("the index is in range")
        });
        self.prefer(preference, low, high)
    }

    /// Returns a value of an interval. An end that is missing or very far is replaced by one nearby.
    pub(super) fn prefer(&mut self, preference: Preference, low: Option<i64>, high: Option<i64>) -> i64 {
        const DAY: i64 = 86_400_000;
        // The value of the interval that is nearest to the start of the clock.
        let anchor = 0.clamp(low.unwrap_or(i64::MIN), high.unwrap_or(i64::MAX));
        let near = |end: Option<i64>| end.filter(|end| end.abs_diff(anchor) < FAR);

        match preference {
            Preference::Earliest => near(low).unwrap_or(anchor),
            // The clock starts on 1 January, so 30 days reach a day that the next month lacks.
            Preference::Latest => near(high).unwrap_or_else(|| anchor + 30 * DAY),
            Preference::Between => self.between(anchor, near(low), near(high)),
        }
    }

    /// Draws a value of an interval that contains `anchor`, and avoids its ends if possible.
    fn between(&mut self, anchor: i64, low: Option<i64>, high: Option<i64>) -> i64 {
        match (low, high) {
            (Some(low), Some(high)) if high - low > 1 => self.random.i64(low + 1..high),
            (Some(low), Some(high)) => self.random.i64(low..=high),
            (None, Some(high)) => anchor.min(high - 1) - self.distance(),
            (_, None) => anchor + 1 + self.distance(),
        }
    }

    /// Returns a duration of up to two years. Each order of magnitude is equally likely.
    fn distance(&mut self) -> i64 {
        let bits = self.random.u32(8..37);
        self.random.i64(0..1 << bits)
    }
}

fn nth_preference(index: u64) -> Option<Preference> {
    PREFERENCES.get(usize::try_from(index).ok()?).copied()
}

/// Returns the point of a zone that the first attempt chooses.
pub(super) fn earliest_point(zone: &Zone) -> Vec<i64> {
    let mut chooser = Chooser::earliest();
    zone.point(|low, high| chooser.choose(low, high))
}
