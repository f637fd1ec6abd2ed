//! The environment variables by which a long run raises the size of a test.

use std::str::FromStr;

/// The number in this variable, if it is set.
///
/// # Panics
/// If it holds something else.
#[must_use]
pub fn asked<T: FromStr>(variable: &str) -> Option<T> {
    let text = std::env::var(variable).ok()?;
    Some(text.parse().unwrap_or_else(|_| panic!("{variable} must be a number, but is `{text}`")))
}

/// The number in this variable, or else the usual one.
#[must_use]
pub fn asked_or<T: FromStr>(variable: &str, usual: T) -> T {
    asked(variable).unwrap_or(usual)
}
