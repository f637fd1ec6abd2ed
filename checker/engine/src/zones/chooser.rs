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

/// A strategy to choose values. The attempts 0 to 2 each keep to one [`Preference`], and later attempts draw a
/// preference for each value.
#[derive(Clone)]
pub(super) struct Chooser {
    attempt: u64,
    random: Rng,
}

impl Chooser {
    pub(super) fn new(attempt: u64) -> Self {
        Self { attempt, random: Rng::with_seed(attempt) }
    }

    /// Creates the chooser of the first attempt, which takes the earliest value of each interval.
    pub(super) fn earliest() -> Self {
        Self::new(0)
    }

    /// Returns a value of an interval, by the strategy of this attempt.
    pub(super) fn choose(&mut self, low: Option<i64>, high: Option<i64>) -> i64 {
        let index = if self.attempt < 3 { self.attempt } else { self.random.u64(..3) };
        let preference = match index {
            0 => Preference::Earliest,
            1 => Preference::Latest,
            _ => Preference::Between,
        };
        self.prefer(preference, low, high)
    }

    /// Returns a value of an interval. An end that is missing or very far is replaced by one nearby.
    pub(super) fn prefer(&mut self, preference: Preference, low: Option<i64>, high: Option<i64>) -> i64 {
        const DAY: i64 = 86_400_000;
        // The value of the interval that is nearest to the start of the clock.
        let anchor = 0.clamp(low.unwrap_or(i64::MIN), high.unwrap_or(i64::MAX));
        let near = |end: Option<i64>| end.filter(|end| end.abs_diff(anchor) < FAR);
        match (preference, near(low), near(high)) {
            (Preference::Earliest, Some(end), _) | (Preference::Latest, _, Some(end)) => end,
            (Preference::Earliest, None, _) => anchor,
            // The clock starts on 1 January, so this reaches a day that the next month lacks.
            (Preference::Latest, _, None) => anchor + 30 * DAY,
            (Preference::Between, Some(low), Some(high)) if high - low > 1 => self.random.i64(low + 1..high),
            (Preference::Between, Some(low), Some(high)) => self.random.i64(low..=high),
            (Preference::Between, None, Some(high)) => anchor.min(high - 1) - self.distance(),
            (Preference::Between, _, None) => anchor + 1 + self.distance(),
        }
    }

    /// Returns a duration of up to two years. Each order of magnitude is equally likely.
    fn distance(&mut self) -> i64 {
        let bits = self.random.u32(8..37);
        self.random.i64(0..1 << bits)
    }
}

/// Returns the point of a zone that the first attempt chooses.
pub(super) fn earliest_point(zone: &Zone) -> Vec<i64> {
    let mut chooser = Chooser::earliest();
    zone.point(|low, high| chooser.choose(low, high))
}
