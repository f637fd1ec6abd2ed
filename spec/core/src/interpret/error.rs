//! Errors of the interpreter.

use std::fmt;

/// The declaration has no meaning for this input, for example because it reads an absent value or because no outcome
/// answers. A valid declaration never causes this error; if it occurs, the checker reports it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EvalError {
    /// The location in the declaration, such as `RecordCheck.running`. Empty if the caller knows it.
    pub place: String,
    /// A description of the error.
    pub words: String,
}

impl EvalError {
    pub(super) fn new(words: impl Into<String>) -> Self {
        Self { place: String::new(), words: words.into() }
    }

    /// Sets the location unless the error already has one.
    #[must_use]
    pub fn at(mut self, place: impl FnOnce() -> String) -> Self {
        if self.place.is_empty() {
            self.place = place();
        }
        self
    }
}

impl fmt::Display for EvalError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.place.is_empty() { f.write_str(&self.words) } else { write!(f, "{}: {}", self.place, self.words) }
    }
}

impl std::error::Error for EvalError {}

/// A row cannot be rebuilt from an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FoldError {
    /// No outcome that emits the event can answer in the row's state.
    Impossible {
        /// The event.
        event: String,
        /// The row's state, or `absent`.
        place: String,
    },
    /// The event does not contain the key of its row.
    NoIdentity {
        /// The event.
        event: String,
    },
    /// The event does not contain a value that the outcome writes.
    NotCarried {
        /// The event.
        event: String,
        /// The written field.
        field: String,
        /// The outcome that writes it, as `Command.outcome`.
        outcome: String,
    },
    /// The event can come from two outcomes that leave different rows.
    Ambiguous {
        /// The event.
        event: String,
        /// One outcome, as `Command.outcome`.
        first: String,
        /// Another outcome.
        second: String,
    },
}

impl fmt::Display for FoldError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Impossible { event, place } => {
                write!(f, "no outcome that emits `{event}` with this payload can answer where the row is `{place}`")
            }
            Self::NoIdentity { event } => write!(f, "`{event}` does not carry the identity of its row"),
            Self::NotCarried { event, field, outcome } => {
                write!(f, "`{event}` does not carry what `{outcome}` writes to `{field}`")
            }
            Self::Ambiguous { event, first, second } => {
                write!(
                    f,
                    "`{event}` does not tell whether `{first}` or `{second}` answered, and they leave different rows"
                )
            }
        }
    }
}

impl std::error::Error for FoldError {}
