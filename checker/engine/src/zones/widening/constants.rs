//! Decides which limits of a zone can be forgotten, given the constants with which its variables may be compared.
//!
//! The module `widening` defines ages, by which `now` itself has the age 0. Each limit of a zone says that one variable
//! is at most so much older than another. Here a *place* is a set of variables that share their constants.
//!
//! This follows the extrapolation Extra⁺ by lower and upper bounds of Behrmann, Bouyer, Larsen and Pelánek.
//!
//! For example, let the only comparisons be `age(placed) <= 10s` and `age(placed) > 10s`. They cannot tell apart any
//! ages above 10s:
//!
//! | limit | older | younger | by | becomes |
//! |---|---|---|---|---|
//! | `age(placed) <= 8s` | `placed` | `now` | 8s | the same |
//! | `age(placed) <= 15s` | `placed` | `now` | 15s | no limit, by `allows_old_age` |
//! | `age(placed) >= 15s` | `now` | `placed` | -15s | `age(placed) > 10s`, by `is_too_old` |
//!
//! Let `paid` have the same comparisons. A limit between the two matters only for what it implies about their ages:
//!
//! | limit | the least age of `paid` | becomes |
//! |---|---|---|
//! | `age(placed) <= age(paid) + 4s` | 2s | the same, unless `placed` is always more than 10s old |
//! | `age(placed) <= age(paid) + 4s` | 8s | no limit, by `allows_old_age`: it always allows an age of 12s |
//! | `age(placed) <= age(paid) - 12s` | 15s | no limit, by `is_too_old` for `paid` |
//!
//! If the two are also compared with each other, such limits stay, up to twice the horizon. With a horizon of 20s,
//! `+ 50s` becomes no limit, and `- 50s` becomes `- 40s`.

use crate::zones::location::TimedLocation;
use crate::zones::zone::{Constraint, NOW, UNLIMITED, Zone, ZoneVariable, add};

/// The ages that comparisons distinguish in one place.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct ReadAges {
    /// The largest `c` of a comparison `age > c`; `None` if there is no such comparison.
    pub(super) older_than: Option<i64>,
    /// The largest `c` of a comparison `age <= c`; `None` if there is no such comparison.
    pub(super) at_most: Option<i64>,
    /// True if the value is compared with another stored one, as in `paid <= placed + 5s`, or added up with others.
    pub(super) is_related: bool,
}

impl ReadAges {
    /// Adds other comparisons of the same place.
    pub(super) fn merge(&mut self, other: Self) {
        self.older_than = self.older_than.max(other.older_than);
        self.at_most = self.at_most.max(other.at_most);
        self.is_related |= other.is_related;
    }

    /// Translates these comparisons to the source of an assignment `this = source + by`, with no constant above the
    /// horizon. After `expires = placed + 10s`, for example, asking whether `expires` is older than 5s asks whether
    /// `placed` is older than 15s.
    pub(super) fn of_source(self, by: i64, horizon: i64) -> Self {
        let shifted = |limit: Option<i64>| limit.map(|limit| limit.saturating_add(by).min(horizon));
        Self { older_than: shifted(self.older_than), at_most: shifted(self.at_most), ..self }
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
    /// A common divisor of the constants, to whose multiples [`Widening::round`](super::Widening::round) rounds limits.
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
                // Keep only `age(younger) > at_most`, which is `age(now) <= age(younger) - at_most - 1`. A limit
                // against another stored value is forgotten, because the one against `now` keeps that fact.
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

    /// Returns true if the older variable of a limit can pass all comparisons `age > c` in spite of that limit. No
    /// such comparison then shows whether the limit is there.
    fn allows_old_age(&self, zone: &Zone, at: &TimedLocation, AgeLimit { older, younger, by }: AgeLimit) -> bool {
        if older == NOW {
            return false;
        }

        // The limit is tightest where the younger variable has its least age.
        let youngest = least_age(zone, younger);
        let allowed_age = if youngest == NO_LEAST_AGE { NO_LEAST_AGE } else { add(by, youngest) };
        let largest_constant = self.ages_of(at, older).older_than;
        let limit_is_beyond_constants = exceeds(allowed_age, largest_constant);
        let is_already_older = exceeds(least_age(zone, older), largest_constant);
        limit_is_beyond_constants || is_already_older
    }

    /// Returns true if a stored value fails every comparison `age <= c` at every point of a zone.
    fn is_too_old(&self, zone: &Zone, at: &TimedLocation, variable: ZoneVariable) -> bool {
        variable != NOW && exceeds(least_age(zone, variable), self.ages_of(at, variable).at_most)
    }

    /// Returns the comparisons of a variable's place. A place beyond the end of `ages` has none.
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
