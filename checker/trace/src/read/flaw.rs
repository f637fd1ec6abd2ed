//! The reason why a line was not checked: its words for the report, and its cause for the code that gives advice.
//!
//! The words quote the log, which can have any text. So no decision may depend on them.

#[cfg(test)]
mod tests;

use std::fmt::Display;

/// The reason why a line, or a value in it, was not checked.
pub(crate) struct Flaw {
    pub(crate) words: String,
    pub(crate) cause: Cause,
    /// True if the line has a row whose state is not declared.
    pub(crate) has_undeclared_state: bool,
}

/// The cause of a flaw, as far as there is advice for it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Cause {
    /// A time cannot be read.
    Time,
    /// A row lacks the required field at this path.
    MissingField(String),
    /// The line does not fit the declaration in another way.
    Mismatch,
    #[default]
    Other,
}

impl From<String> for Flaw {
    fn from(words: String) -> Self {
        Self::new(Cause::Other, words)
    }
}

impl Flaw {
    pub(super) fn new(cause: Cause, words: String) -> Self {
        Self { words, cause, has_undeclared_state: false }
    }

    /// Makes this the reason why a line does not fit the declaration: "it is not a row of Order: total: missing key".
    pub(super) fn not_a(self, kind: &str, owner: impl Display) -> Self {
        let cause = match self.cause {
            Cause::Other => Cause::Mismatch,
            exact @ (Cause::Time | Cause::MissingField(_) | Cause::Mismatch) => exact,
        };
        Self { words: format!("it is not a {kind} of {owner}: {}", self.words), cause, ..self }
    }

    /// Puts a place or a circumstance first, such as the key of the value or that the line is cut. That may account for
    /// a mismatch, so the declaration is not blamed for it.
    pub(crate) fn within(self, context: impl Display) -> Self {
        let cause = if self.cause == Cause::Time { Cause::Time } else { Cause::Other };
        Self { words: format!("{context}: {}", self.words), cause, ..self }
    }

    pub(super) fn followed_by(self, words: &str) -> Self {
        Self { words: self.words + words, ..self }
    }
}
