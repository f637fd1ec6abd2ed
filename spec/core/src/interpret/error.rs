//! Errors of the interpreter.

use std::fmt;

/// The declaration has no meaning for this input, for example because it reads an absent value or because no outcome
/// answers. A valid declaration never causes this error; if it occurs, the checker reports it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EvalError(
    /// Each step of an evaluation returns a result. With a box, that fits into two registers.
    Box<EvalFault>,
);

#[derive(Clone, Debug, PartialEq, Eq)]
struct EvalFault {
    /// The location in the declaration, such as `RecordCheck.running`. Empty if the caller knows it.
    place: String,
    words: String,
}

impl EvalError {
    #[cold]
    pub(super) fn new(words: impl Into<String>) -> Self {
        Self(Box::new(EvalFault { place: String::new(), words: words.into() }))
    }

    /// Sets the location unless the error already has one.
    #[must_use]
    pub fn at(mut self, place: impl FnOnce() -> String) -> Self {
        if self.0.place.is_empty() {
            self.0.place = place();
        }
        self
    }
}

impl fmt::Display for EvalError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let EvalFault { place, words } = &*self.0;
        if place.is_empty() { f.write_str(words) } else { write!(f, "{place}: {words}") }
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
