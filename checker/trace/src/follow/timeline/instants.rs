//! The true instant of a line, and the time by which a command may be late. All instants are milliseconds.
//!
//! The clock of an actor may be wrong by its *skew*, and a timestamp may be later than its step by the *lag* of the
//! line.

use crate::line::{LogLine, LogRecord};
use selvedge_instant::Instant;
use selvedge_instant::millis::clamped;
use selvedge_spec::ir::{CommandId, System};
use selvedge_spec::print::duration;

/// The instant of a line. A command reads the clock of its actor, which the actor's `skew` allows to be wrong.
#[derive(Clone, Copy, Default)]
pub(crate) struct LineInstant {
    pub(crate) shown: i64,
    /// The limits of the true instant.
    pub(crate) earliest: i64,
    pub(crate) latest: i64,
}

impl LineInstant {
    pub(crate) fn of(system: &System, line: &LogLine) -> Option<Self> {
        let shown = millis(line)?;
        let skew = match &line.record {
            LogRecord::Command(exchange) => greatest_skew(system, exchange.command),
            LogRecord::Row(_) | LogRecord::Unreadable(_) => 0,
        };
        Some(Self { shown, earliest: shown - skew - line.lag, latest: shown + skew })
    }
}

/// The time by which the bounds allow a timer or a message to be late.
#[derive(Clone, Copy)]
pub(crate) struct Tolerance {
    delay: i64,
    skew: i64,
}

impl Tolerance {
    /// The greatest delay and skew of all bounds; `None` if none states a delay.
    pub(crate) fn of(system: &System, command: CommandId) -> Option<Self> {
        let delay = system.bounds.iter().filter_map(|bound| *bound.delay.get(command.0)?).max()?;
        Some(Self { delay, skew: greatest_skew(system, command) })
    }

    /// The last instant for a command that is due from this one on.
    pub(crate) fn limit(self, since: i64) -> i64 {
        since + self.delay + self.skew
    }

    pub(crate) fn words(self) -> String {
        let skew = if self.skew == 0 { String::new() } else { format!(" plus a skew of {}", duration(self.skew)) };
        format!("the bounds assume at most {}{skew}", duration(self.delay))
    }
}

/// The greatest skew that a bound states for the actor of a command.
fn greatest_skew(system: &System, command: CommandId) -> i64 {
    system.bounds.iter().map(|bound| bound.skew_of(&system.command(command).by)).max().unwrap_or(0)
}

/// The instant of a line, rounded down as a clock is.
pub(super) fn millis(line: &LogLine) -> Option<i64> {
    line.at.map(|at| clamped(at.as_nanosecond().div_euclid(1_000_000)))
}

pub(crate) fn instant(millis: i64) -> String {
    Instant::from_millis(millis.into()).to_string()
}
