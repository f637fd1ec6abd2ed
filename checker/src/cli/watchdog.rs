//! Gives up a check that overruns its limits.
//!
//! A search looks at its limits between two worlds. One world can take any time and memory, for example under thirty
//! nested quantifiers, and nothing can stop a thread in the middle of generated code. Only the end of the process does.

use crate::sync::mpsc::{RecvTimeoutError, channel};
use crate::sync::thread;
use selvedge_engine::limits::{Limits, Stop};
use selvedge_engine::memory::{addressable_bytes, bytes_in_use};
use selvedge_engine::progress::Watch;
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
    let started = Instant::now();
    let growth = limits.max_bytes().saturating_mul(2).saturating_add(SPARE_BYTES);
    let growth = addressable_bytes().map_or(growth, |bytes| growth.min(bytes / 4 * 3));
    let max_bytes = bytes_in_use().saturating_add(growth);
    thread::scope(|scope| {
        scope.spawn(move || {
            let mut progress = watch.progress();
            let mut time_until_last_progress = Duration::ZERO;
            let mut over_since = None;
            while ended.recv_timeout(PAUSE) == Err(RecvTimeoutError::Timeout) {
                let latest = watch.progress();
                if latest != progress {
                    progress = latest;
                    time_until_last_progress = started.elapsed();
                }
                if bytes_in_use() > max_bytes {
                    return give_up(Stop::Memory);
                }
                // The more a search has found, the longer it takes to report it.
                if let Some(stop) = limits.over(started, watch)
                    && over_since.get_or_insert_with(Instant::now).elapsed() > GRACE + time_until_last_progress / 2
                {
                    return give_up(stop);
                }
            }
        });
        let result = check();
        drop(end);
        result
    })
}
