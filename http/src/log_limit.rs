//! Keeps the failures of many rows from filling the log, and with it the disk.

use std::time::{Duration, Instant};

const PERIOD: Duration = Duration::from_secs(10);
const LINES_PER_PERIOD: usize = 20;

/// Counts the failures of one worker. It logs how many were left out when it is dropped.
pub(crate) struct LogLimit {
    worker: &'static str,
    since: Instant,
    failures: usize,
}

impl LogLimit {
    pub(crate) fn new(worker: &'static str) -> Self {
        Self { worker, since: Instant::now(), failures: 0 }
    }

    /// Returns those failures of a round that get a line.
    pub(crate) fn admit<'a, Failure>(&mut self, failures: &'a [Failure]) -> &'a [Failure] {
        if self.since.elapsed() >= PERIOD {
            *self = Self::new(self.worker);
        }

        let room = LINES_PER_PERIOD.saturating_sub(self.failures);
        self.failures += failures.len();
        &failures[..room.min(failures.len())]
    }
}

impl Drop for LogLimit {
    fn drop(&mut self) {
        if self.failures > LINES_PER_PERIOD {
            tracing::error!(worker = self.worker, "{} more failures were not logged", self.failures - LINES_PER_PERIOD);
        }
    }
}
