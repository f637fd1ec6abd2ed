//! Diagnostics: errors and lints of a declaration, and their renderers.
//!
//! The parser and the analysis report to a [`Sink`]. [`render_plain`] writes a diagnostic without colours, for
//! compiler errors about `.life` files; `render` (feature `render`) draws it like rustc.

#[cfg(feature = "render")]
mod annotated;
mod edit;
mod excerpt;
mod plain;

#[cfg(feature = "render")]
pub use annotated::{render, render_lex_error};
pub use edit::Edit;
pub(crate) use edit::TokenEdge;
pub use plain::{render_plain, render_plain_lex_error};

pub use crate::spans::Spans;

use crate::code::Code;
use crate::ir::SpanId;
use std::cell::{Cell, RefCell};

/// An error or a lint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnostic {
    /// The stable code. `selvedge explain CODE` prints its explanation.
    pub code: Code,
    /// The location: the smallest wrong token.
    pub at: SpanId,
    /// A description of the problem, in one line.
    pub message: String,
    /// The remedy.
    pub help: Option<String>,
    /// A second location that explains the problem, such as the first of two declarations.
    pub related: Option<(SpanId, String)>,
    /// The edits that apply the help, in the order of the text. Empty if the author has to decide something.
    pub fix: Vec<Edit>,
}

impl Diagnostic {
    /// Creates a diagnostic without help.
    pub(crate) fn new(code: Code, at: SpanId, message: impl Into<String>) -> Self {
        Self { code, at, message: message.into(), help: None, related: None, fix: Vec::new() }
    }

    /// Adds the remedy.
    pub(crate) fn help(self, help: impl Into<String>) -> Self {
        self.maybe_help(Some(help.into()))
    }

    /// Adds the remedy if there is one.
    pub(crate) fn maybe_help(self, help: Option<String>) -> Self {
        Self { help, ..self }
    }

    /// Adds the edits that apply the help.
    pub(crate) fn fix(self, fix: Vec<Edit>) -> Self {
        Self { fix, ..self }
    }

    /// Adds the fix that replaces the wrong token, if there is a replacement.
    pub(crate) fn replacing(self, replacement: Option<&str>) -> Self {
        let edits = replacement.map(|text| Edit::replace(self.at, self.at, text));
        self.fix(Vec::from_iter(edits))
    }

    /// Adds a second location.
    pub(crate) fn related(self, at: SpanId, label: impl Into<String>) -> Self {
        Self { related: Some((at, label.into())), ..self }
    }
}

/// Collects diagnostics. Dropping a sink without reading it is a bug and panics.
#[derive(Debug, Default)]
pub struct Sink {
    problems: RefCell<Vec<Diagnostic>>,
    looked: Cell<bool>,
    ignores_lints: bool,
}

impl Sink {
    /// Creates a sink for errors alone: it gets no lint, no unused `#[allow]`, and no `two_readings`.
    pub(crate) fn without_lints() -> Self {
        Self { problems: RefCell::default(), looked: Cell::default(), ignores_lints: true }
    }

    pub(crate) fn ignores_lints(&self) -> bool {
        self.ignores_lints
    }

    pub(crate) fn add(&self, problem: Diagnostic) {
        self.problems.borrow_mut().push(problem);
    }

    /// Returns true if a problem of this kind was reported at this place.
    pub(crate) fn has(&self, code: Code, at: SpanId) -> bool {
        self.problems.borrow().iter().any(|problem| problem.code == code && problem.at == at)
    }

    /// Returns the number of diagnostics so far.
    #[must_use]
    pub fn count(&self) -> usize {
        self.problems.borrow().len()
    }

    /// Returns the diagnostics in the order in which they were reported.
    pub(crate) fn into_diagnostics(self) -> Vec<Diagnostic> {
        self.looked.set(true);
        self.problems.take()
    }
}

impl Drop for Sink {
    fn drop(&mut self) {
        assert!(
            self.looked.get() || std::thread::panicking(),
            "a sink of diagnostics was dropped before anybody looked into it"
        );
    }
}
