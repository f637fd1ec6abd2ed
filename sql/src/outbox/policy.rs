//! The settings of a worker: how long it waits for a message, and how often it tries one.

use crate::Error;
use crate::pause::{self, millis};
use selvedge::storage::Persistent;
use std::time::Duration;

const FIRST_PAUSE: Duration = Duration::from_secs(1);
const LONGEST_PAUSE: Duration = Duration::from_hours(1);
/// The number of pauses that are shorter than that.
const GROWING_PAUSES: u32 = 12;
/// The outage of a receiver that a message outlasts by default.
const OUTAGE: Duration = Duration::from_hours(8);

#[derive(Debug)]
pub(super) struct Policy {
    pub(super) concurrency: usize,
    pub(super) timeout: Duration,
    /// `None` stands for as many as outlast the [`OUTAGE`].
    pub(super) attempts: Option<u32>,
    pub(super) first_pause: Duration,
    pub(super) longest_pause: Duration,
}

impl Policy {
    /// The defaults. No pause exceeds a `delay` that the check of `S` assumes.
    pub(super) fn new<S: Persistent>() -> Self {
        let longest_pause = S::CONSUMERS.iter().filter_map(|it| it.delay).fold(LONGEST_PAUSE, Duration::min);
        Self {
            concurrency: 16,
            timeout: Duration::from_secs(30),
            attempts: None,
            first_pause: FIRST_PAUSE.min(longest_pause),
            longest_pause,
        }
    }

    fn attempts(&self) -> u32 {
        self.attempts.unwrap_or_else(|| {
            let steady = OUTAGE.as_millis() / self.longest_pause.clamp(FIRST_PAUSE, LONGEST_PAUSE).as_millis();
            GROWING_PAUSES + u32::try_from(steady).expect("at most one for each second")
        })
    }

    /// The milliseconds until the next attempt; `None` if the message is to be set aside.
    pub(super) fn pause(&self, attempts: u32, error: &Error) -> Option<i64> {
        let pause = pause::growing(self.first_pause, self.longest_pause, attempts);

        // Only a fault of the message itself is sure to last. Any other can end with a repair or a migration.
        let is_lasting = matches!(error, Error::Row { table: "selvedge_outbox", .. } | Error::Value { .. });
        if is_lasting || attempts >= self.attempts() { None } else { Some(millis(pause)) }
    }

    /// Describes each `delay` of the declaration that the pauses can exceed.
    pub(super) fn exceeded_delays<S: Persistent>(&self) -> Vec<String> {
        // No pause follows the last attempt.
        if self.attempts() <= 1 {
            return Vec::new();
        }

        let longest = pause::growing(self.first_pause, self.longest_pause, self.attempts() - 1);
        let delays = S::CONSUMERS.iter().filter_map(|it| Some((it.command, it.delay?)));
        let describe = |(command, delay)| {
            format!(
                "the check assumes that a message for `{command}` comes again within {delay:?}, but the pause between two \
                 attempts grows to {longest:?}: shorten it with `with_longest_pause`, or raise `{command}.delay`"
            )
        };
        delays.filter(|(_, delay)| *delay < longest).map(describe).collect()
    }
}
