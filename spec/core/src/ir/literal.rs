//! Order of constants.

use super::Literal;
use selvedge_instant::Instant;
use std::cmp::Ordering;

impl Literal {
    /// Compares two constants of one type. The constant of a newtype is compared as its base value. Integers and instants have their natural order. For other types only
    /// equality has a meaning; the order is arbitrary but fixed.
    #[must_use]
    pub fn compare(&self, other: &Self) -> Ordering {
        match (self, other) {
            (Self::Timestamp(a), Self::Timestamp(b)) => match (Instant::read(a), Instant::read(b)) {
                (Some(a), Some(b)) => a.cmp(&b),
                _ => a.cmp(b),
            },
            (Self::Newtype(_, a), _) => a.compare(other),
            (_, Self::Newtype(_, b)) => self.compare(b),
            _ => self.cmp(other),
        }
    }
}
