//! Decoding errors.

use super::Doc;
use crate::{OutOfRange, WrongLength};
use alloc::format;
use alloc::string::{String, ToString};
use core::error::Error;
use core::fmt;

/// A decoding error, with the path to the wrong value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WireError {
    /// The path to the wrong value, such as `RecordCheck.exit_code` or `items[2].name`. Empty for the document itself.
    pub path: String,
    /// The description of the error.
    pub message: String,
    /// Line and column, counted from 1, if the text is not valid JSON.
    pub place: Option<(usize, usize)>,
}

impl WireError {
    /// Creates an error without a path. Callers add the path with [`under`](Self::under) and
    /// [`at_index`](Self::at_index).
    #[must_use]
    pub fn new(message: impl Into<String>) -> Self {
        Self { path: String::new(), message: message.into(), place: None }
    }

    /// Creates the error "expected {what}, found ...".
    #[doc(hidden)]
    #[must_use]
    pub fn expected(what: &str, found: &Doc) -> Self {
        Self::new(format!("expected {what}, found {}", found.kind()))
    }

    /// Prepends a key to the path.
    #[must_use]
    pub fn under(mut self, key: &str) -> Self {
        let plain = !key.is_empty() && key.chars().all(|c| c.is_alphanumeric() || matches!(c, '_' | '-' | '$'));
        let step = if plain { key.to_string() } else { format!("[{key:?}]") };
        self.prepend(&step);
        self
    }

    /// Prepends the index of a list's item to the path.
    #[must_use]
    pub fn at_index(mut self, index: usize) -> Self {
        self.prepend(&format!("[{index}]"));
        self
    }

    fn prepend(&mut self, step: &str) {
        let dot = if self.path.is_empty() || self.path.starts_with('[') { "" } else { "." };
        self.path = format!("{step}{dot}{}", self.path);
    }
}

impl fmt::Display for WireError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.place, self.path.as_str()) {
            (Some((line, column)), _) => write!(f, "at line {line} column {column}: ")?,
            (None, "") => {}
            (None, path) => write!(f, "at `{path}`: ")?,
        }
        f.write_str(&self.message)
    }
}

impl Error for WireError {}

impl From<crate::Unmet> for WireError {
    fn from(unmet: crate::Unmet) -> Self {
        let message = format!("{} in state `{}`", unmet.must, unmet.state);
        Self { path: unmet.path.to_string(), message, place: None }
    }
}

impl From<crate::OtherState> for WireError {
    fn from(other: crate::OtherState) -> Self {
        Self::new(other.to_string()).under("state")
    }
}

impl From<OutOfRange> for WireError {
    fn from(error: OutOfRange) -> Self {
        Self::new(error.to_string())
    }
}

impl From<WrongLength> for WireError {
    fn from(error: WrongLength) -> Self {
        Self::new(error.to_string())
    }
}
