//! Tells development from production.

use crate::start_error::{StartError, variable};

/// The kind of place in which a program runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// Nothing is at stake, so a missing setting may have a convenient default.
    Development,
    /// A missing setting is a mistake.
    Production,
}

impl Mode {
    /// Reads the environment variable `SELVEDGE_MODE`. Without it, only a debug build is in development.
    ///
    /// # Errors
    /// If the variable is neither `development` nor `production`.
    pub fn from_env() -> Result<Self, StartError> {
        let default = if cfg!(debug_assertions) { "development" } else { "production" };
        match variable("SELVEDGE_MODE", default)?.trim() {
            "development" => Ok(Self::Development),
            "production" => Ok(Self::Production),
            _ => Err(StartError::new("use `SELVEDGE_MODE`", "write `development` or `production`")),
        }
    }
}
