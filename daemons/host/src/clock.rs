//! The clock of the host.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::time::{Instant, SystemTime, UNIX_EPOCH};

/// Milliseconds since the beginning of 1970, UTC.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Moment(pub i64);

impl Moment {
    /// This many milliseconds later.
    #[must_use]
    pub const fn plus(self, milliseconds: i64) -> Self {
        Self(self.0.saturating_add(milliseconds))
    }
}

impl fmt::Display for Moment {
    /// Formats the time as RFC 3339. Times outside of that format are limited to its range.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let end = if self.0 < 0 { Timestamp::MIN } else { Timestamp::MAX };
        Timestamp::from_millisecond(self.0).unwrap_or(end).fmt(f)
    }
}

/// A clock. The host uses it only for periods, such as the 15 minutes of WD-52. It draws no conclusion from a timeout
/// (WD-65).
pub trait Clock {
    /// The current time. It never goes back.
    fn now(&self) -> Moment;
}

impl<C: Clock + ?Sized> Clock for Box<C> {
    fn now(&self) -> Moment {
        (**self).now()
    }
}

/// A clock that starts with the machine's time of day and then only advances, even if the machine's clock is set back.
#[derive(Clone, Copy, Debug)]
pub struct WallClock {
    began: Instant,
    at: Moment,
}

impl WallClock {
    /// Reads the time of day.
    #[must_use]
    pub fn new() -> Self {
        let passed = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        Self { began: Instant::now(), at: Moment(0).plus(i64::try_from(passed.as_millis()).unwrap_or(i64::MAX)) }
    }
}

impl Default for WallClock {
    fn default() -> Self {
        Self::new()
    }
}

impl Clock for WallClock {
    fn now(&self) -> Moment {
        self.at.plus(i64::try_from(self.began.elapsed().as_millis()).unwrap_or(i64::MAX))
    }
}
