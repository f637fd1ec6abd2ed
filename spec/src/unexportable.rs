//! The error of all exports, also of those in other crates.

use std::fmt;

/// The reason why an export failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unexportable {
    /// The place in the declaration, such as `LoomAgent.conditions` or `bound late`.
    pub place: String,
    /// The construct that cannot be exported, and the remedy.
    pub words: String,
}

#[cfg(feature = "tools")]
impl Unexportable {
    pub(crate) fn new(place: impl Into<String>, words: impl Into<String>) -> Self {
        Self { place: place.into(), words: words.into() }
    }
}

impl fmt::Display for Unexportable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.place, self.words)
    }
}

impl std::error::Error for Unexportable {}
