//! Arithmetic on instants, as milliseconds since the Unix epoch.

pub use crate::time::{Clock, duration};

use crate::Timestamp;
use selvedge_instant::millis;
#[cfg(feature = "store")]
use {crate::Timer, alloc::vec::Vec};

/// The reading of a clock, rounded down.
#[must_use]
#[inline]
pub fn now(now: Timestamp) -> i128 {
    now.0.millis_rounded_down().into()
}

/// A stored instant, rounded up.
#[must_use]
#[inline]
pub fn stored(instant: Timestamp) -> i64 {
    instant.millis()
}

/// The `Timestamp` that is nearest to a number.
#[must_use]
#[inline]
pub fn instant(number: i128) -> Timestamp {
    Timestamp::from_millis(millis::clamped(number))
}

/// `months(anchor, count)`
#[must_use]
#[inline]
pub fn months(anchor: i128, count: i128) -> i128 {
    millis::add_months(anchor, count).into()
}

/// `next(anchor, period)`
#[must_use]
#[inline]
pub fn next(anchor: i128, period: i128, now: Timestamp) -> i128 {
    millis::next_in_cycle(anchor, period, now.0.millis_rounded_down()).into()
}

/// Sorts timers by their instants. Equal ones keep their order.
#[cfg(feature = "store")]
#[must_use]
pub fn sorted<C>(mut timers: Vec<Timer<C>>) -> Vec<Timer<C>> {
    timers.sort_by_key(|timer| timer.at);
    timers
}

/// The reading of a clock as it is stored: rounded down.
#[must_use]
#[inline]
pub fn stored_now(now: Timestamp) -> Timestamp {
    Timestamp(now.0.rounded_down())
}
