//! The failures of a service that cannot start.

use std::fmt;

/// The reason why a service cannot start, or a subcommand has failed. `Debug` prints the same sentence as `Display`, so `main` can return it.
pub struct StartError {
    action: String,
    cause: Box<dyn std::error::Error + Send + Sync>,
}

impl StartError {
    /// The error "cannot ACTION: CAUSE".
    #[must_use]
    pub fn new(action: impl Into<String>, cause: impl Into<Box<dyn std::error::Error + Send + Sync>>) -> Self {
        Self { action: action.into(), cause: cause.into() }
    }
}

impl fmt::Display for StartError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cannot {}: {}", self.action, self.cause)
    }
}

impl fmt::Debug for StartError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl std::error::Error for StartError {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        Some(&*self.cause)
    }
}

/// The value of an environment variable, or the default if it is not set.
pub(crate) fn variable(name: &str, default: &str) -> Result<String, StartError> {
    match std::env::var(name) {
        Ok(value) => Ok(value),
        Err(std::env::VarError::NotPresent) => Ok(default.to_owned()),
        // The error of `std` would print the value, which can contain a password.
        Err(std::env::VarError::NotUnicode(_)) => Err(StartError::new(format!("read `{name}`"), "it is not UTF-8")),
    }
}
