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
#[derive(Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Instant {
    /// Since the Unix epoch, rounded down. Declarations compute with these, and so need no division.
    millis: i64,
    /// Less than a millisecond.
    nanos: u32,
}

/// Nanoseconds in a millisecond.
const MILLISECOND: u32 = 1_000_000;

impl Instant {
    /// The Unix epoch, `1970-01-01T00:00:00Z`.
    pub const EPOCH: Self = Self { millis: 0, nanos: 0 };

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
        i128::from(self.millis) * i128::from(MILLISECOND) + i128::from(self.nanos)
    }

    /// Returns the whole seconds since the Unix epoch, rounded down, and the remaining nanoseconds.
    #[must_use]
    pub fn seconds(self) -> (i64, u32) {
        let millis = u32::try_from(self.millis.rem_euclid(1_000)).unwrap_or_default();
        (self.millis.div_euclid(1_000), millis * MILLISECOND + self.nanos)
    }

    /// Rounds down to whole milliseconds.
    #[must_use]
    #[inline]
    pub fn rounded_down(self) -> Self {
        Self { nanos: 0, ..self }
    }

    /// Formats the instant in UTC: `2026-01-01T00:00:00Z`, with a fraction only if it is not zero.
    #[must_use]
    pub fn text(self) -> Text {
        Text::of(self.to_jiff().to_datetime(Offset::UTC))
    }

    fn to_jiff(self) -> jiff_core::Timestamp {
        let (seconds, nanos) = self.seconds();
        jiff_core::Timestamp::constant(seconds, nanos.cast_signed())
    }

    fn in_range(instant: jiff_core::Timestamp) -> Option<Self> {
        // Before the epoch, these are negative too.
        let nanos = instant.subsec_nanosecond();
        let millis = instant.as_second() * 1_000 + i64::from(nanos.div_euclid(MILLISECOND.cast_signed()));
        let nanos = nanos.rem_euclid(MILLISECOND.cast_signed()).cast_unsigned();
        (millis >= millis::FIRST).then_some(Self { millis, nanos })
    }
}

impl fmt::Debug for Instant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Instant").field(&self.to_jiff()).finish()
    }
}

impl fmt::Display for Instant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.text().as_str())
    }
}
