//! The time that Z3 has had for a question.
//!
//! On a busy machine, a question that takes two seconds can wait a minute for a processor. Linux counts that waiting, so
//! it is left out here, and the load changes no answer. Processor time would not do: the program may be a script that
//! only waits for the real solver.

use crate::support::Instant;
use std::time::Duration;

pub(super) struct QuestionClock {
    process: u32,
    started: Instant,
    /// The time that the process had waited for a processor at the start.
    queued: Duration,
}

impl QuestionClock {
    pub(super) fn start(process: u32) -> Self {
        Self { process, started: Instant::now(), queued: queued_time(process) }
    }

    pub(super) fn elapsed(&self) -> Duration {
        self.started.elapsed().saturating_sub(queued_time(self.process).saturating_sub(self.queued))
    }
}

/// Returns the time that a process has waited for a processor; zero where `/proc` does not tell.
fn queued_time(process: u32) -> Duration {
    let statistics = std::fs::read_to_string(format!("/proc/{process}/schedstat")).unwrap_or_default();
    // The fields are the nanoseconds on a processor, those in its queue, and the number of turns.
    let nanoseconds = statistics.split_whitespace().nth(1).and_then(|field| field.parse().ok());
    Duration::from_nanos(nanoseconds.unwrap_or(0))
}
