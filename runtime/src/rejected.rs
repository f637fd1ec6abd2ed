//! The errors of typed methods, which return the row.

use core::error::Error;
use core::fmt;

/// A rejected command: the declared error, and the unchanged row.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Rejected<T, E> {
    /// The row on which the method was called, unchanged.
    pub subject: T,
    /// The reason for the rejection.
    pub error: E,
}

impl<T, E: fmt::Display> fmt::Display for Rejected<T, E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.error.fmt(f)
    }
}

impl<T: fmt::Debug, E: Error> Error for Rejected<T, E> {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        self.error.source()
    }
}

/// A row lacks something that the declaration proves for every row in a state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Unmet {
    /// The state.
    pub state: &'static str,
    /// The path to the field by its names on the wire.
    pub path: &'static str,
    /// The requirement on the field, such as `must be present`.
    pub must: &'static str,
}

impl fmt::Display for Unmet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "`{}` {} in state `{}`", self.path, self.must, self.state)
    }
}

impl Error for Unmet {}

/// A row is in another state than the one that was asked for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct OtherState {
    /// The state that was asked for.
    pub expected: &'static str,
    /// The state of the row.
    pub found: &'static str,
}

impl fmt::Display for OtherState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "expected the state `{}`, found `{}`", self.expected, self.found)
    }
}

impl Error for OtherState {}

/// A single row cannot execute a command: it addresses, reads or changes another row, or may delete this one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct NeedsStore;

impl fmt::Display for NeedsStore {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("this command needs another row or may delete this one: send it to the store")
    }
}

impl Error for NeedsStore {}

/// A machine has no such transition in its state, or none whose guard holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct RefusedTransition {
    /// The name of the transition.
    pub transition: &'static str,
    /// The state of the machine.
    pub state: &'static str,
}

impl fmt::Display for RefusedTransition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "`{}` is refused in state `{}`", self.transition, self.state)
    }
}

impl Error for RefusedTransition {}
