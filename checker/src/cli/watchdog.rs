//! Gives up a check that overruns its limits.
//!
//! A search looks at its limits between two worlds. One world can take any time and memory, for example under thirty
//! nested quantifiers, and nothing can stop a thread in the middle of generated code. Only the end of the process does.

use crate::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use crate::sync::thread;
use selvedge_engine::__private::limits::{Limits, Stop};
use selvedge_engine::__private::memory::{addressable_bytes, bytes_in_use};
use selvedge_engine::__private::progress::Watch;
use std::time::{Duration, Instant};

/// The time between two looks at the check.
const PAUSE: Duration = Duration::from_millis(50);

/// The minimum time that a check gets after its limit, to end by itself.
const GRACE: Duration = Duration::from_secs(5);

/// A check may allocate twice the memory limit for its worlds, and this many bytes more.
const SPARE_BYTES: u64 = 256 << 20;

/// Runs a check. If it overruns a limit, another thread calls `give_up`, which should end the process.
pub(super) fn guarded<T>(
    limits: Limits,
    watch: &Watch,
    check: impl FnOnce() -> T,
    give_up: impl FnOnce(Stop) + Send,
) -> T {
    let (end, ended) = channel::<()>();
    let watchdog = Watchdog { limits, watch, started: Instant::now(), max_bytes: max_resident_bytes(limits) };

    thread::scope(|scope| {
        scope.spawn(move || {
            if let Some(stop) = watchdog.wait_for_overrun(&ended) {
                give_up(stop);
            }
        });
        let result = check();
        drop(end);
        result
    })
}

/// The size that the process may reach during a check that begins at once.
fn max_resident_bytes(limits: Limits) -> u64 {
    let mut growth = limits.max_bytes().saturating_mul(2).saturating_add(SPARE_BYTES);
    if let Some(addressable) = addressable_bytes() {
        // A failed allocation would end the process without a report.
        growth = growth.min(addressable / 4 * 3);
    }
    bytes_in_use().saturating_add(growth)
}

struct Watchdog<'a> {
    limits: Limits,
    watch: &'a Watch,
    started: Instant,
    max_bytes: u64,
}

impl Watchdog<'_> {
    /// Returns the limit that the check overruns; `None` if it has `ended` before.
    fn wait_for_overrun(&self, ended: &Receiver<()>) -> Option<Stop> {
        let mut progress = self.watch.progress();
        let mut grace = GRACE;
        let mut over_since = None;

        while ended.recv_timeout(PAUSE) == Err(RecvTimeoutError::Timeout) {
            let latest = self.watch.progress();
            if latest != progress {
                progress = latest;
                // The longer a search has found worlds, the longer it takes to report them.
                grace = GRACE + self.started.elapsed() / 2;
            }

            if bytes_in_use() > self.max_bytes {
                return Some(Stop::Memory);
            }
            if let Some(stop) = self.limits.over(self.started, self.watch) {
                let since = *over_since.get_or_insert_with(Instant::now);
                if since.elapsed() > grace {
                    return Some(stop);
                }
            }
        }
        None
    }
}
