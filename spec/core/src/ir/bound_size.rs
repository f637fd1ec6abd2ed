//! The size of a bound once its commands and first worlds are listed. It is computed without listing them.

use super::{Bound, Literal, Start};
use std::fmt;

/// With more commands, even listing them takes too long.
const MAX_COMMANDS: u128 = 1_000_000;

/// More single values would take gigabytes.
const MAX_VALUES: u128 = 30_000_000;

/// The length of a text that takes about as much memory as a single value.
const BYTES_OF_VALUE: usize = 32;

/// The limit that a bound exceeds, with its size. `Display` completes the words "the bound has".
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Oversize {
    /// The number of commands, with each combination of inputs.
    Commands(u128),
    /// The [single values](single_values) in all commands and first worlds.
    Values(u128),
}

impl Oversize {
    /// The remedy.
    pub const HELP: &str = "give its inputs and its first rows fewer or shorter values";

    /// Returns `None` if the bound is small enough to be listed.
    #[must_use]
    pub fn of(bound: &Bound) -> Option<Self> {
        let commands = sum(bound.inputs.iter().map(|domains| combinations(domains)));
        if commands > MAX_COMMANDS {
            return Some(Self::Commands(commands));
        }

        let of_commands = bound.inputs.iter().map(|domains| values_in(combinations(domains), domains));
        let values = sum(of_commands.chain(bound.start.iter().map(values_in_first_worlds)));
        (values > MAX_VALUES).then_some(Self::Values(values))
    }
}

impl fmt::Display for Oversize {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Commands(count) => write!(f, "{count} commands, more than the limit of {MAX_COMMANDS}"),
            Self::Values(count) => {
                write!(f, "{count} values in its commands and first worlds, more than the limit of {MAX_VALUES}")
            }
        }
    }
}

/// Counts the *single values* of a constant: itself, and those of its elements and fields. A long text counts as several.
#[must_use]
pub fn single_values(constant: &Literal) -> u128 {
    match constant {
        Literal::Bool(_) | Literal::Int(_) | Literal::Timestamp(_) | Literal::Variant(..) => 1,
        Literal::Text(text) | Literal::Json(text) => 1 + (text.len() / BYTES_OF_VALUE) as u128,
        Literal::Newtype(_, base) => single_values(base),
        Literal::List(elements) => 1 + sum(elements.iter().map(single_values)),
        Literal::Record(_, fields) => 1 + sum(fields.iter().map(|field| field.as_ref().map_or(1, single_values))),
    }
}

/// Counts the single values in `count` combinations, in which the values of each domain occur equally often.
#[must_use]
pub fn values_in(count: u128, domains: &[Vec<Option<Literal>>]) -> u128 {
    sum(domains.iter().map(|domain| {
        let once = sum(domain.iter().map(|value| value.as_ref().map_or(1, single_values)));
        count.checked_div(domain.len() as u128).unwrap_or(0).saturating_mul(once)
    }))
}

fn values_in_first_worlds(start: &Start) -> u128 {
    let worlds = start.count();
    let of_rows =
        start.rows.iter().map(|row| [worlds.saturating_mul(single_values(&row.key)), values_in(worlds, &row.fields)]);
    sum(of_rows.flatten())
}

fn combinations(domains: &[Vec<Option<Literal>>]) -> u128 {
    domains.iter().fold(1, |product, domain| product.saturating_mul(domain.len() as u128))
}

fn sum(counts: impl Iterator<Item = u128>) -> u128 {
    counts.fold(0, u128::saturating_add)
}
