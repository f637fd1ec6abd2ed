//! The two environment variables by which a long run changes the random tests: one factor and one seed.

use std::ops::Mul;
use std::str::FromStr;

/// The usual size of a test, multiplied by `SELVEDGE_SCALE`.
///
/// # Panics
/// If that is no positive number.
#[must_use]
pub fn scaled<T: Mul<Output = T> + From<u16>>(usual: T) -> T {
    let factor = number_in("SELVEDGE_SCALE").map_or(1, std::num::NonZeroU16::get);
    usual * T::from(factor)
}

/// Returns true if `SELVEDGE_SCALE` asks for more than the usual size.
#[must_use]
pub fn is_long_run() -> bool {
    scaled(1_u32) > 1
}

/// The seed of a test's first random case: `SELVEDGE_SEED`, or else 0.
///
/// # Panics
/// If that is no number.
#[must_use]
pub fn first_seed() -> u64 {
    number_in("SELVEDGE_SEED").unwrap_or(0)
}

fn number_in<T: FromStr<Err: std::fmt::Display>>(variable: &str) -> Option<T> {
    let text = std::env::var(variable).ok()?;
    Some(text.parse().unwrap_or_else(|error| panic!("{variable} is `{text}`: {error}")))
}
