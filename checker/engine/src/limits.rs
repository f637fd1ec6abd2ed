//! Limits that end a search before it is complete.

pub use selvedge_report::stop::Stop;

use crate::memory::addressable_bytes;
use crate::progress::Watch;
use crate::support::Instant;
use std::sync::LazyLock;
use std::time::Duration;

/// Bytes of worlds that a search may keep where [`Limits::bytes`] is not set.
pub(crate) const DEFAULT_BYTES: u64 = 4 << 30;

/// The maximum number of bytes of worlds that fit into the address space of the process. A table that doubles its size
/// needs three times as much for a moment.
static ADDRESSABLE_BYTES: LazyLock<u64> = LazyLock::new(|| addressable_bytes().map_or(u64::MAX, |bytes| bytes / 3));

/// Limits that end a search before it is complete.
#[derive(Clone, Copy, Debug, Default)]
pub struct Limits {
    /// Worlds this many steps away are not expanded.
    pub depth: Option<u32>,
    /// Once this many worlds are found, no further world is expanded.
    pub worlds: Option<usize>,
    /// After this time, no further world is expanded.
    pub time: Option<Duration>,
    /// Once the worlds take this many bytes, no further world is expanded.
    pub bytes: Option<u64>,
    /// Once a violation is found, no further world is expanded, and no further method begins.
    pub fail_fast: bool,
}

impl Limits {
    /// Returns the limit, if any, that forbids to expand a world at this depth after this many worlds were found.
    pub(crate) fn reached(self, depth: u32, worlds: u64) -> Option<Stop> {
        let too_deep = self.depth.is_some_and(|limit| depth >= limit);
        let too_many = self.worlds.is_some_and(|limit| worlds >= limit as u64);
        if too_deep {
            Some(Stop::Depth)
        } else if too_many {
            Some(Stop::Worlds)
        } else {
            None
        }
    }

    /// Returns the reason to end the search at once, if there is one: an interruption or the time limit.
    #[must_use]
    pub fn over(self, started: Instant, watch: &Watch) -> Option<Stop> {
        let is_interrupted = watch.is_interrupted();
        let is_late = self.time.is_some_and(|limit| started.elapsed() >= limit);
        if is_interrupted {
            Some(Stop::Interrupted)
        } else if is_late {
            Some(Stop::Time)
        } else {
            None
        }
    }

    /// Returns how many bytes of worlds the search may keep: never more than the process's address limit allows.
    #[must_use]
    pub fn max_bytes(self) -> u64 {
        self.bytes.unwrap_or(DEFAULT_BYTES).min(*ADDRESSABLE_BYTES)
    }
}
