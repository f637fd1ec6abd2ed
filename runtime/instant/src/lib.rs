//! Timestamps with nanosecond precision, parsed strictly from RFC 3339 and written in one canonical form.
//!
//! ```
//! use selvedge_instant::Instant;
//!
//! let instant = Instant::read("2026-01-01T01:00:00+01:00").expect("an RFC 3339 timestamp");
//! assert_eq!(instant.to_string(), "2026-01-01T00:00:00Z");
//! assert!(Instant::read("2026-01-01").is_none());
//! ```
//!
//! The macro and the runtime share this crate. It depends on `jiff-core` instead of `jiff` to keep the build of downstream crates short.
#![no_std]

pub mod millis;
mod read;
mod text;

use core::fmt;
use jiff_core::tz::Offset;
pub use text::Text;

/// A point in time from the year 0 to 9999-12-30T22:00:00Z, with nanosecond precision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Instant(jiff_core::Timestamp);

/// `0000-01-01T00:00:00Z`, the earliest time with an RFC 3339 text, which has four digits for the year.
const FIRST: jiff_core::Timestamp = jiff_core::Timestamp::constant(-62_167_219_200, 0);

/// Nanoseconds in a second.
const SECOND: i128 = 1_000_000_000;

impl Instant {
    /// The Unix epoch, `1970-01-01T00:00:00Z`.
    pub const EPOCH: Self = Self(jiff_core::Timestamp::UNIX_EPOCH);

    /// Parses `2026-01-01T00:00:00[.fraction](Z|+hh:mm)`, with one to nine digits in the fraction.
    ///
    /// Returns `None` for any other text, including leap seconds.
    #[must_use]
    pub fn read(text: &str) -> Option<Self> {
        read::instant(text.as_bytes()).and_then(Self::in_range)
    }

    /// Creates an instant from the nanoseconds since the Unix epoch. Returns `None` outside the range of the type.
    #[must_use]
    pub fn from_nanoseconds(nanoseconds: i128) -> Option<Self> {
        jiff_core::Timestamp::from_nanosecond(nanoseconds).ok().and_then(Self::in_range)
    }

    /// Returns the nanoseconds since the Unix epoch, which are negative before it.
    #[must_use]
    pub fn nanoseconds(self) -> i128 {
        self.0.as_nanosecond()
    }

    /// Returns the whole seconds since the Unix epoch, rounded down, and the remaining nanoseconds.
    #[must_use]
    pub fn seconds(self) -> (i64, u32) {
        let seconds = self.nanoseconds().div_euclid(SECOND);
        let rest = self.nanoseconds().rem_euclid(SECOND);
        (i64::try_from(seconds).unwrap_or_default(), u32::try_from(rest).unwrap_or_default())
    }

    /// Formats the instant in UTC: `2026-01-01T00:00:00Z`, with a fraction only if it is not zero.
    #[must_use]
    pub fn text(self) -> Text {
        Text::of(self.0.to_datetime(Offset::UTC))
    }

    fn in_range(instant: jiff_core::Timestamp) -> Option<Self> {
        (instant >= FIRST).then_some(Self(instant))
    }
}

impl fmt::Display for Instant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.text().as_str())
    }
}
