//! The delays and skews that a bound assumes.

use selvedge_spec::ir::System;

/// The last instant of a run, in the year 9000. Declarations can add centuries to it without leaving the range.
pub(crate) const CLOCK_END: i64 = 221_845_392_000_000;

/// The assumptions about time, for each command.
#[derive(Debug)]
pub(crate) struct TimeAssumptions {
    /// The longest true time for which its timer stays due: the `delay`, plus the skew of the clock that it reads.
    pub(crate) limits: Vec<Option<i64>>,
    /// The most by which its clock differs from the true time.
    pub(crate) skews: Vec<i64>,
}

impl TimeAssumptions {
    /// Reads the assumptions of the bound with this index. If there is no such bound, nothing is assumed.
    pub(crate) fn new(system: &System, bound: usize) -> Self {
        let bound = system.bounds.get(bound);
        let skews = system.commands.iter().map(|command| match bound {
            Some(bound) => bound.skew_of(&command.by),
            // A command without an actor reads the true time.
            None if command.by.is_empty() => 0,
            None => CLOCK_END,
        });
        let skews: Vec<i64> = skews.collect();

        let limits = skews.iter().enumerate().map(|(command, skew)| {
            let delay = bound?.delay.get(command).copied().flatten()?;
            Some(delay.saturating_add(*skew))
        });
        Self { limits: limits.collect(), skews }
    }
}
