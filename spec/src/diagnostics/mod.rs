//! Diagnostics: errors and lints of a declaration, and their renderers.
//!
//! The parser and the analysis report to a [`Sink`]. [`render_plain`] writes a diagnostic without colours, for
//! compiler errors about `.life` files; `render` (feature `render`) draws it like rustc.

#[cfg(feature = "render")]
pub(crate) mod annotated;
mod edit;
mod excerpt;
pub(crate) mod plain;
pub(crate) mod problem;

#[cfg(feature = "render")]
pub use annotated::{render, render_lex_error};
pub use edit::Edit;
pub(crate) use edit::TokenEdge;
pub use plain::{render_plain, render_plain_lex_error};
pub(crate) use problem::{Problem, ProblemCode};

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
    #[must_use]
    pub fn new(code: Code, at: SpanId, message: impl Into<String>) -> Self {
        Self { code, at, message: message.into(), help: None, related: None, fix: Vec::new() }
    }

    /// Adds the remedy.
    #[must_use]
    pub fn help(mut self, help: impl Into<String>) -> Self {
        self.help = Some(help.into());
        self
    }

    /// Adds the remedy if there is one.
    #[must_use]
    pub fn maybe_help(mut self, help: Option<String>) -> Self {
        self.help = help;
        self
    }

    /// Adds a second location.
    #[must_use]
    pub fn related(mut self, at: SpanId, label: impl Into<String>) -> Self {
        self.related = Some((at, label.into()));
        self
    }
}

/// Collects diagnostics. Dropping a sink without reading it is a bug and panics.
#[derive(Debug, Default)]
pub struct Sink {
    problems: RefCell<Vec<Problem>>,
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

    /// Adds a diagnostic.
    pub fn report(&self, diagnostic: Diagnostic) {
        self.add(Problem::of(diagnostic));
    }

    pub(crate) fn add(&self, problem: Problem) {
        self.problems.borrow_mut().push(problem);
    }

    /// Returns the number of diagnostics so far.
    #[must_use]
    pub fn count(&self) -> usize {
        self.problems.borrow().len()
    }

    /// Returns the diagnostics in the order in which they were reported.
    #[must_use]
    pub fn into_diagnostics(self) -> Vec<Diagnostic> {
        self.into_problems().iter().map(Problem::released).collect()
    }

    pub(crate) fn into_problems(self) -> Vec<Problem> {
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
