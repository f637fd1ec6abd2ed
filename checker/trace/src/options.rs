//! The options that relax the check of a log.

/// Options that relax the check for incomplete logs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TraceOptions {
    /// The greatest number of steps between two observations of a row. The default is 1, or 0 in a log that contains
    /// commands.
    pub coalesced: Option<u32>,
    /// Accept missing lines: an unexplained row is accepted if it satisfies the facts of its state.
    pub gaps: bool,
    /// The log starts in the middle: the first observation of each row is accepted.
    pub midway: bool,
    /// The number of lines by which a line may be too early.
    pub reordered: u64,
}

impl TraceOptions {
    /// Returns true if steps may have taken place that no line shows.
    pub(crate) fn hides_steps(self) -> bool {
        self.gaps || self.coalesced.is_some_and(|most| most > 1)
    }

    /// Returns true if the log has every step, in their order.
    pub(crate) fn is_complete(self) -> bool {
        !self.hides_steps() && self.reordered == 0
    }
}
