//! Problems: the diagnostics as the parser, the analysis and our tools have them.
//!
//! [`Diagnostic`] and [`Code`] are released, so they can gain neither a field nor a code. These types can. Programs get
//! a `Diagnostic` that is derived from each problem.

use super::{Diagnostic, Edit};
use crate::code::Code;
use crate::ir::SpanId;
use std::fmt;

/// The code of a [`Problem`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ProblemCode {
    /// A code that a [`Diagnostic`] can have too.
    Released(Code),
    /// A rule over every step reads `basis`.
    NoBasis,
}

impl ProblemCode {
    /// The codes that [`Code`] lacks.
    const ADDED: [Self; 1] = [Self::NoBasis];

    /// Lists all codes, the released ones first.
    pub fn all() -> impl Iterator<Item = Self> {
        Code::ALL.iter().copied().map(Self::Released).chain(Self::ADDED)
    }

    /// Finds a code by its name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::all().find(|code| code.name() == name)
    }

    /// Returns the code that a [`Diagnostic`] has in its place. That is a lint just if this is one.
    #[must_use]
    pub fn released(self) -> Code {
        match self {
            Self::Released(code) => code,
            Self::NoBasis => Code::Syntax,
        }
    }

    /// Returns the code as it is printed, and as it is written in `#[allow(...)]`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Released(code) => code.name(),
            Self::NoBasis => "no_basis",
        }
    }

    /// Returns true if `#[allow(code, reason = "...")]` suppresses it.
    #[must_use]
    pub fn is_allowable(self) -> bool {
        self.released().is_allowable()
    }

    /// Returns the reason for the error, and the remedy.
    #[must_use]
    pub fn page(self) -> &'static str {
        match self {
            Self::Released(code) => code.page(),
            Self::NoBasis => {
                "A rule with `every step of` reads `basis`. It also judges the steps without a row, and these have no \
                 basis. Remove `every`."
            }
        }
    }
}

impl From<Code> for ProblemCode {
    fn from(code: Code) -> Self {
        Self::Released(code)
    }
}

impl fmt::Display for ProblemCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// An error or a lint.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Problem {
    /// The code that tools print.
    pub code: ProblemCode,
    /// The location: the smallest wrong token.
    pub at: SpanId,
    /// A description, in one line.
    pub message: String,
    /// The remedy.
    pub help: Option<String>,
    /// A second location that explains the problem, such as the first of two declarations.
    pub related: Option<(SpanId, String)>,
    /// The edits that apply the help, in the order of the text. Empty if the author has to decide something.
    pub fix: Vec<Edit>,
}

impl Problem {
    /// Creates a problem without help.
    pub(crate) fn new(code: impl Into<ProblemCode>, at: SpanId, message: impl Into<String>) -> Self {
        Self { code: code.into(), at, message: message.into(), help: None, related: None, fix: Vec::new() }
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

    /// Returns the diagnostic that programs get.
    #[must_use]
    pub fn released(&self) -> Diagnostic {
        let Self { code, at, message, help, related, fix } = self.clone();
        Diagnostic { code: code.released(), at, message, help, related, fix }
    }

    /// Returns the problem of a diagnostic that a program passes in.
    #[must_use]
    pub fn of(diagnostic: Diagnostic) -> Self {
        let Diagnostic { code, at, message, help, related, fix } = diagnostic;
        Self { code: code.into(), at, message, help, related, fix }
    }
}
