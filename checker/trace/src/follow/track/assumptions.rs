//! The things that an explanation assumes and its log does not say. Of two explanations, a report describes the one
//! that assumes less.

/// A number of lines, with the first of them.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct LineCount {
    pub(crate) count: u64,
    pub(crate) first: Option<u64>,
}

impl LineCount {
    pub(crate) fn add(&mut self, line: u64) {
        self.merge(Self { count: 1, first: Some(line) });
    }

    fn merge(&mut self, other: Self) {
        self.count += other.count;
        self.first = self.first.into_iter().chain(other.first).min();
    }
}

/// The assumptions of one explanation. Explanations are ranked by these fields, in this order.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Assumptions {
    /// The commands without a reply or a result that the declaration may refuse.
    pub(crate) maybe_refused: LineCount,
    /// Those of them that it certainly rejects.
    pub(crate) rejected: LineCount,
    /// The first lines of the ties that are taken in another order than that of the log.
    pub(crate) reordered: LineCount,
    /// True if a machine was started without a line for `New`.
    pub(crate) has_started_machine: bool,
}

impl Assumptions {
    pub(crate) fn merge(&mut self, other: Self) {
        self.maybe_refused.merge(other.maybe_refused);
        self.rejected.merge(other.rejected);
        self.reordered.merge(other.reordered);
        self.has_started_machine |= other.has_started_machine;
    }
}
