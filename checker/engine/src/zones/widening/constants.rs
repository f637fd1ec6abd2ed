//! Decides which limits of a zone can be forgotten, given the constants with which its variables may be compared.
//!
//! The *age* of a variable is `now` minus its value, so `now` itself has the age 0. Each limit of a zone says that one
//! variable is at most so much older than another. A *place* is a set of variables that share their constants.
//!
//! For example, let the only comparisons be `age(placed) <= 10s` and `age(placed) > 10s`. They cannot tell apart any
//! ages above 10s:
//!
//! | limit | older | younger | by | becomes |
//! |---|---|---|---|---|
//! | `age(placed) <= 8s` | `placed` | `now` | 8s | the same |
//! | `age(placed) <= 15s` | `placed` | `now` | 15s | no limit, by `allows_old_age` |
//! | `age(placed) >= 15s` | `now` | `placed` | -15s | `age(placed) > 10s`, by `is_too_old` |

use crate::zones::location::TimedLocation;
use crate::zones::zone::{Constraint, NOW, UNLIMITED, Zone, ZoneVariable, add};

/// The ages that comparisons distinguish in one place.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct ReadAges {
    /// The largest `c` of a comparison `age > c`; `None` if there is no such comparison.
    pub(super) older_than: Option<i64>,
    /// The largest `c` of a comparison `age <= c`; `None` if there is no such comparison.
    pub(super) at_most: Option<i64>,
    /// True if the value is compared with another stored one, or enters a value that zones approximate.
    pub(super) is_related: bool,
}

impl ReadAges {
    /// Adds the comparisons of `target`, a place that gets this value plus `by`. After `expires = placed + 10s`, for
    /// example, asking whether `expires` is older than 5s asks whether `placed` is older than 15s.
    pub(super) fn inherit(&mut self, target: Self, by: i64, horizon: i64) {
        let shifted = |limit: Option<i64>| limit.map(|limit| limit.saturating_add(by).min(horizon));
        self.older_than = self.older_than.max(shifted(target.older_than));
        self.at_most = self.at_most.max(shifted(target.at_most));
        self.is_related |= target.is_related;
    }
}

/// A limit of a zone, read as `age(older) <= age(younger) + by`.
#[derive(Clone, Copy)]
struct AgeLimit {
    older: ZoneVariable,
    younger: ZoneVariable,
    by: i64,
}

impl From<Constraint> for AgeLimit {
    /// The difference `left - right` of two values is the age of `right` minus that of `left`.
    fn from(Constraint { left, right, most }: Constraint) -> Self {
        Self { older: right, younger: left, by: most }
    }
}

/// The constants by which zones are widened.
#[derive(PartialEq, Eq)]
pub(super) struct WideningConstants {
    /// For each place, the comparisons that can follow: there, or in a place to which its value is copied.
    pub(super) ages: Vec<ReadAges>,
    /// The largest age that zones keep exactly.
    pub(super) horizon: i64,
    /// A common divisor of the constants.
    pub(super) grain: i64,
}

impl WideningConstants {
    /// Returns the constant that replaces that of a limit of a zone, or [`UNLIMITED`] if the limit is forgotten.
    #[inline]
    pub(super) fn widened_limit(&self, zone: &Zone, at: &TimedLocation, constraint: Constraint) -> i64 {
        let limit = AgeLimit::from(constraint);
        // Ages may be negative, so two that are within the horizon differ by up to twice as much.
        let widest = 2 * self.horizon;
        if limit.by > widest {
            return UNLIMITED;
        }

        if !self.may_be_compared(at, limit) {
            if self.allows_old_age(zone, at, limit) {
                return UNLIMITED;
            }
            if self.is_too_old(zone, at, limit.younger) {
                // Keep only `age(younger) > at_most`, which is `age(now) <= age(younger) - at_most - 1`.
                return match self.ages_of(at, limit.younger).at_most {
                    Some(at_most) if limit.older == NOW => -at_most - 1,
                    _ => UNLIMITED,
                };
            }
        }
        limit.by.max(-widest)
    }

    /// Returns true if the two variables of a limit are stored values that may be compared with each other. Their
    /// difference then matters at any age.
    fn may_be_compared(&self, at: &TimedLocation, AgeLimit { older, younger, .. }: AgeLimit) -> bool {
        younger != NOW && older != NOW && self.ages_of(at, younger).is_related && self.ages_of(at, older).is_related
    }

    /// Returns true if a limit keeps its older variable from no comparison `age > c`. That is so if the variable may
    /// pass them all even where the other one is youngest, or if it passes them at every point of the zone.
    fn allows_old_age(&self, zone: &Zone, at: &TimedLocation, AgeLimit { older, younger, by }: AgeLimit) -> bool {
        if older == NOW {
            return false;
        }

        let allowed_age = match least_age(zone, younger) {
            NO_LEAST_AGE => NO_LEAST_AGE,
            youngest => add(by, youngest),
        };
        exceeds(allowed_age.max(least_age(zone, older)), self.ages_of(at, older).older_than)
    }

    /// Returns true if a stored value fails every comparison `age <= c` at every point of a zone.
    fn is_too_old(&self, zone: &Zone, at: &TimedLocation, variable: ZoneVariable) -> bool {
        variable != NOW && exceeds(least_age(zone, variable), self.ages_of(at, variable).at_most)
    }

    fn ages_of(&self, at: &TimedLocation, variable: ZoneVariable) -> ReadAges {
        self.ages.get(at.places[variable]).copied().unwrap_or_default()
    }
}

/// The least age of a value that may lie arbitrarily far in the future. It is below every real age.
const NO_LEAST_AGE: i64 = -UNLIMITED;

/// Returns the least age that a variable has in a zone: the greatest `variable - now`, negated.
fn least_age(zone: &Zone, variable: ZoneVariable) -> i64 {
    -zone.most(variable, NOW)
}

/// Returns true if an age is above the largest constant with which it is compared, or if there is none.
fn exceeds(age: i64, constant: Option<i64>) -> bool {
    constant.is_none_or(|constant| age > constant)
}
