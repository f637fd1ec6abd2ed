//! Decoding errors.

use std::fmt;

/// A JSON value does not match its type.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WireError {
    /// The path to the value: keys separated by dots, list indices in brackets. Empty for the document itself.
    pub path: String,
    /// A description of the error.
    pub words: String,
}

impl fmt::Display for WireError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.path.is_empty() { f.write_str(&self.words) } else { write!(f, "{}: {}", self.path, self.words) }
    }
}

impl std::error::Error for WireError {}

/// The path to a value, as a linked list. It is formatted only if an error occurs.
pub(super) enum JsonPath<'a> {
    Root,
    Key(&'a JsonPath<'a>, &'a str),
    Item(&'a JsonPath<'a>, usize),
}

impl fmt::Display for JsonPath<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Root => Ok(()),
            Self::Key(Self::Root, key) => f.write_str(key),
            Self::Key(outer, key) => write!(f, "{outer}.{key}"),
            Self::Item(outer, index) => write!(f, "{outer}[{index}]"),
        }
    }
}
