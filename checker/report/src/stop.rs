//! The limits at which a search ends.

/// The reason why a search ended before it was complete.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    /// The search reached `--max-depth`.
    Depth,
    /// The search found `--max-worlds`, or as many worlds as its budget allows.
    Worlds,
    /// The time of `--timeout` is over.
    Time,
    /// The worlds need more memory than is allowed.
    Memory,
    /// Ctrl-C, SIGTERM or the caller asked the search to end.
    Interrupted,
    /// The search over zones left something undecided.
    Undecided,
    /// A rule is violated, and `--fail-fast` is given.
    Violation,
}

impl Stop {
    /// Returns the reason as the report prints it.
    #[must_use]
    pub fn reason(self) -> &'static str {
        match self {
            Self::Depth => "the depth limit was reached",
            Self::Worlds => "the limit of worlds was reached",
            Self::Time => "the time limit was reached",
            Self::Memory => "the worlds do not fit into the memory allowed",
            Self::Interrupted => "interrupted",
            Self::Undecided => "zones left something undecided",
            Self::Violation => "the search stopped at the first violation",
        }
    }
}
