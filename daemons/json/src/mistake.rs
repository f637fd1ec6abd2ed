//! The errors of derived code, in the words of the wire format.

use selvedge::__private::unknown_name;
use selvedge::wire::WireError;
use serde::de::{self, Expected, Unexpected};
use std::fmt;

/// An error whose path begins at the value that is being read.
#[derive(Debug)]
pub(crate) struct Mistake(pub(crate) WireError);

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl std::error::Error for Mistake {}

impl de::Error for Mistake {
    fn custom<T: fmt::Display>(message: T) -> Self {
        Self(WireError::new(message.to_string()))
    }

    fn invalid_type(_: Unexpected<'_>, expected: &dyn Expected) -> Self {
        Self::custom(format_args!("expected {expected}"))
    }

    fn unknown_variant(name: &str, known: &'static [&'static str]) -> Self {
        Self::custom(unknown_name("name", name, known))
    }

    fn unknown_field(key: &str, known: &'static [&'static str]) -> Self {
        Self::custom(unknown_name("key", key, known))
    }

    fn missing_field(key: &'static str) -> Self {
        Self(WireError::new("this key is missing").under(key))
    }

    fn duplicate_field(key: &'static str) -> Self {
        Self(WireError::new("this key occurs twice").under(key))
    }
}
