//! The source locations to which a declaration and its problems refer.

use crate::ir::SpanId;
use proc_macro2::Span;
use std::cell::RefCell;

/// Table of source locations. A [`SpanId`] is an index into it.
#[derive(Clone, Debug, Default)]
pub struct Spans(RefCell<Vec<Span>>);

impl Spans {
    /// Adds a location.
    ///
    /// # Panics
    /// Panics if there are more than 2^32 locations.
    pub fn add(&self, span: Span) -> SpanId {
        let mut spans = self.0.borrow_mut();
        let index = u32::try_from(spans.len()).expect("a source text has fewer than 2^32 tokens");
        spans.push(span);
        SpanId(index)
    }

    /// Returns the compiler's span of a location, or the call site if the location belongs to another text.
    #[must_use]
    pub fn span(&self, at: SpanId) -> Span {
        self.0.borrow().get(at.0 as usize).copied().unwrap_or_else(Span::call_site)
    }

    /// Returns line (from 1) and column (from 0) of every location, indexed by [`SpanId`]. Unlike spans, the result
    /// can be sent to another thread.
    #[must_use]
    pub fn positions(&self) -> Vec<(usize, usize)> {
        let count = u32::try_from(self.0.borrow().len()).unwrap_or(u32::MAX);
        (0..count).map(|index| self.position(SpanId(index))).collect()
    }

    /// Returns the start and the end of a location: lines from 1, columns from 0, in characters.
    #[must_use]
    pub fn range(&self, at: SpanId) -> ((usize, usize), (usize, usize)) {
        let span = self.span(at);
        ((span.start().line, span.start().column), (span.end().line, span.end().column))
    }

    /// Returns line (from 1) and column (from 0) of a location. Diagnostics are sorted by it.
    #[must_use]
    pub fn position(&self, at: SpanId) -> (usize, usize) {
        let start = self.span(at).start();
        (start.line, start.column)
    }
}
