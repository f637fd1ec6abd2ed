//! Errors of the engine, and answers that only look like errors.

use bollard::errors::Error as BollardError;
use std::error::Error;
use std::fmt::{self, Write as _};
use std::path::Path;

/// The reason why the engine did not carry out a call.
#[derive(Clone, Debug)]
pub struct DockerError {
    kind: Kind,
    message: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    /// The object does not exist.
    Missing,
    /// The container is already being removed.
    BeingRemoved,
    /// The operation is still running, and takes longer than a round waits.
    InProgress,
    /// The engine did not answer, so the result of the call is unknown.
    Unanswered,
    /// Another container holds something that the call needs.
    Occupied,
    Other,
}

impl DockerError {
    pub(super) fn new(socket: &Path, cause: &BollardError) -> Self {
        match cause {
            BollardError::DockerResponseServerError { status_code, message } => {
                let kind = match status_code {
                    404 => Kind::Missing,
                    409 if message.contains("is already in progress") => Kind::BeingRemoved,
                    _ => Kind::Other,
                };
                Self { kind, message: format!("{} (status {status_code})", message.trim_end()) }
            }
            // The engine answered first, and reported an error later.
            BollardError::DockerStreamError { error } => Self::refused(error.trim_end()),
            cause => {
                // The outermost error only says that the engine did not answer.
                let mut message = format!("{}: {cause}", socket.display());
                let mut cause = cause.source();
                while let Some(inner) = cause {
                    let _ = write!(message, ": {inner}");
                    cause = inner.source();
                }
                Self::unanswered(message)
            }
        }
    }

    /// The error of a call that was refused.
    pub fn refused(message: impl Into<String>) -> Self {
        Self { kind: Kind::Other, message: message.into() }
    }

    /// The error of a call without an answer.
    pub fn unanswered(message: impl Into<String>) -> Self {
        Self { kind: Kind::Unanswered, message: message.into() }
    }

    /// The error of a call that continues in the background.
    pub fn in_progress(message: impl Into<String>) -> Self {
        Self { kind: Kind::InProgress, message: message.into() }
    }

    pub(super) fn occupied(message: String) -> Self {
        Self { kind: Kind::Occupied, message }
    }

    pub(super) fn is_occupied(&self) -> bool {
        self.kind == Kind::Occupied
    }

    /// Adds a consequence to the error.
    pub(super) fn and(self, consequence: &str) -> Self {
        Self { message: format!("{}; {consequence}", self.message), ..self }
    }

    /// Adds the error of a call that was to limit the damage.
    pub(super) fn followed_by(self, later: Option<Self>) -> Self {
        match later {
            Some(later) => self.and(&format!("then: {later}")),
            None => self,
        }
    }

    pub(super) fn is_unanswered(&self) -> bool {
        self.kind == Kind::Unanswered
    }

    /// Adds the subject of the call to the error.
    pub(super) fn about(self, what: &str) -> Self {
        Self { message: format!("{what}: {}", self.message), ..self }
    }

    /// Returns true if nothing failed: the operation is still running.
    #[must_use]
    pub fn is_in_progress(&self) -> bool {
        self.kind == Kind::InProgress
    }
}

impl fmt::Display for DockerError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl Error for DockerError {}

/// Converts the error that an object does not exist to `None`.
pub(super) fn found<T>(answer: Result<T, DockerError>) -> Result<Option<T>, DockerError> {
    match answer {
        Ok(value) => Ok(Some(value)),
        Err(DockerError { kind: Kind::Missing, .. }) => Ok(None),
        Err(error) => Err(error),
    }
}

/// Accepts that a container does not exist or is being removed, because that is the desired result (RC-26).
pub(super) fn gone_or(answer: Result<(), DockerError>) -> Result<(), DockerError> {
    match answer {
        Err(DockerError { kind: Kind::BeingRemoved, .. }) => Ok(()),
        answer => found(answer).map(|_| ()),
    }
}
