//! The range of instants at which a step may have read the clock.

use selvedge_instant::millis::{FIRST, LAST};

/// The first and the last millisecond in which a step may have read the clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Window {
    pub(crate) first: i64,
    pub(crate) last: i64,
}

/// The window of a line without a time, which has all instants.
impl Default for Window {
    fn default() -> Self {
        Self::ALL
    }
}

impl Window {
    /// All instants.
    pub(crate) const ALL: Self = Self { first: FIRST, last: LAST };

    pub(crate) fn at(instant: i64) -> Self {
        Self { first: instant, last: instant }
    }

    /// The only instant, if there is no other.
    pub(crate) fn exact(self) -> Option<i64> {
        if self.first == self.last { Some(self.last) } else { None }
    }

    /// The instants at which the line shows its rows: the last one, and `span` milliseconds before it. A window
    /// without an end stays as it is, because the time of its line is unknown.
    pub(crate) fn end(self, span: i64) -> Self {
        let has_end = self.last != LAST;
        if has_end { Self { first: self.last - span, ..self } } else { self }
    }
}
