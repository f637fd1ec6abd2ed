//! The pauses of the workers for timers and for the outbox.

use std::time::Duration;

/// The time between two rounds of an idle worker.
pub(crate) const IDLE: Duration = Duration::from_millis(250);

/// The pause after a number of failures in a row. It doubles from `first` on, up to `longest`.
pub(crate) fn growing(first: Duration, longest: Duration, failures: u32) -> Duration {
    first.saturating_mul(2_u32.saturating_pow(failures.saturating_sub(1))).min(longest).max(first)
}

pub(crate) fn millis(duration: Duration) -> i64 {
    duration.as_millis().try_into().unwrap_or(i64::MAX)
}
