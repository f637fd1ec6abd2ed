//! Guards: the conditions on time under which a step or a rule takes one course.
//!
//! The variable of an [`Unknown`] comes after those of the zone. For example, `now <= months(placed, 1)` is the guard
//!
//! ```text
//! unknowns      u = months(placed, 1), of which a zone knows only 28d <= u - placed <= 31d
//! constraints   now - u <= 0
//! ```

use super::linear::LinearSum;
use super::zone::{Constraint, NOW, Offset, UNLIMITED, Zone, ZoneVariable};
use selvedge_spec::ir::Arithmetic;
use std::borrow::Cow;

const DAY: i64 = 86_400_000;

/// A value that exists during one step or one evaluation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Unknown {
    /// The clock of an actor with this skew. Zones describe it exactly, and the other kinds by limits.
    Reading(i64),
    /// `months(from, count)`. An [`Offset`] is a variable plus the constant `by`.
    Months { from: Offset, count: i64 },
    /// `next(from, period)`: the first of `from`, `from + period`, ... that is after the step's clock, whose variable
    /// is `clock`. The first two of these need no unknown. Of a later one, a zone knows only `0 < u - clock <= period`.
    Next { from: Offset, period: i64, clock: ZoneVariable },
    /// A sum that is no variable plus a constant.
    Sum(LinearSum),
    /// A product, a quotient or a remainder that is no sum. Zones allow it any value.
    Nonlinear(Arithmetic, LinearSum, LinearSum),
}

impl Unknown {
    /// Returns true if a zone says exactly which values it can have.
    pub(super) fn is_exact(&self) -> bool {
        matches!(self, Self::Reading(_))
    }

    /// Returns constraints that its variable satisfies. It is the last variable of the zone.
    pub(super) fn constraints(&self, zone: &Zone) -> Vec<Constraint> {
        let unknown = zone.size() - 1;
        match self {
            Self::Reading(skew) => difference_within(unknown, NOW, -skew, *skew),
            Self::Months { from, count } => {
                let (least, most) = length_of_months(*count);
                difference_within(unknown, from.variable, from.by + least, from.by + most)
            }
            Self::Next { period, clock, .. } => difference_within(unknown, *clock, 1, *period),
            Self::Nonlinear(..) => Vec::new(),
            Self::Sum(sum) => limits_of_sum(sum, unknown, zone),
        }
    }
}

/// Returns the limits that a zone implies for the difference between a sum, whose variable is `unknown`, and each
/// earlier variable.
fn limits_of_sum(sum: &LinearSum, unknown: ZoneVariable, zone: &Zone) -> Vec<Constraint> {
    let limits = (0..unknown).flat_map(|earlier| {
        let difference = sum.clone().minus(&LinearSum::variable(earlier));
        let least = -zone.above(&difference.times(-1));
        difference_within(unknown, earlier, least, zone.above(&difference))
    });
    limits.filter(|limit| limit.most != UNLIMITED).collect()
}

/// Returns limits on the length of this number of calendar months, from any day on.
///
/// A month has 28 to 31 days, and the first of each month lies within 2.5 days of where months of the mean length would
/// put it. Clamping a day to the end of a month gives a length between those from the firsts of two months.
fn length_of_months(count: i64) -> (i64, i64) {
    // The calendar repeats after 146,097 days, which are 4,800 months.
    const MEAN: i64 = 146_097 * DAY / 4_800;
    // Both ends of the span may be off by 2.5 days. The upper limit has one more day, because the lower is rounded
    // down.
    let least_by_mean = (MEAN * count - 5 * DAY).div_euclid(DAY) * DAY;
    let most_by_mean = least_by_mean + 11 * DAY;

    // For few months, their extreme lengths give tighter limits. A negative count swaps the two.
    let all_short = 28 * DAY * count;
    let all_long = 31 * DAY * count;
    (least_by_mean.max(all_short.min(all_long)), most_by_mean.min(all_short.max(all_long)))
}

/// Returns the constraints `least <= left - right <= most`.
fn difference_within(left: ZoneVariable, right: ZoneVariable, least: i64, most: i64) -> Vec<Constraint> {
    vec![Constraint { left, right, most }, Constraint { left: right, right: left, most: -least }]
}

/// The points at which a computation takes one course.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Guard {
    pub(super) unknowns: Vec<Unknown>,
    pub(super) constraints: Vec<Constraint>,
}

impl Guard {
    /// Returns true if the guard has neither a constraint nor an unknown, and so allows every point.
    pub(super) fn is_empty(&self) -> bool {
        self.unknowns.is_empty() && self.constraints.is_empty()
    }

    /// Returns the variable of the clock that the step reads, given the number of variables before the unknowns.
    pub(super) fn clock_variable(&self, first_unknown: ZoneVariable) -> ZoneVariable {
        let reading = self.unknowns.iter().position(|unknown| matches!(unknown, Unknown::Reading(_)));
        reading.map_or(NOW, |index| first_unknown + index)
    }

    /// Returns true if [`Guard::part_of`] has only points at which the computation takes this course.
    pub(super) fn is_exact(&self) -> bool {
        self.unknowns.iter().all(Unknown::is_exact)
    }

    /// Returns the part of a zone that may satisfy the guard, with the variables of the unknowns.
    pub(super) fn part_of<'z>(&self, zone: &'z Zone) -> Option<Cow<'z, Zone>> {
        let mut part = Cow::Borrowed(zone);
        let mut unknowns = self.unknowns.iter();

        // The limits of an unknown depend on the zone, so each constraint applies as soon as its variables exist.
        loop {
            let size = part.size();
            for constraint in self.constraints.iter().filter(|it| it.last_variable() < size) {
                if part.implies(constraint.negated()) {
                    return None;
                }
                if !part.implies(*constraint) && !part.to_mut().constrain(*constraint) {
                    return None;
                }
            }

            let Some(unknown) = unknowns.next() else { return Some(part) };
            let extended = part.extended();
            let constraints = unknown.constraints(&extended);
            part = Cow::Owned(extended.within(&constraints)?);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use jiff::ToSpan;

    /// The calendar repeats after 400 years.
    #[test]
    fn months_from_any_day_are_within_their_limits() {
        for month in 0..4_800 {
            let first = jiff::civil::date(2000, 1, 1) + month.months();
            for from in [first, first.last_of_month()] {
                for count in [-13, -1, 0, 1, 2, 7, 12, 49, 1_201, 2_322] {
                    let length = i64::from(((from + count.months()) - from).get_days()) * DAY;
                    let (least, most) = length_of_months(count);
                    assert!((least..=most).contains(&length), "{count} months from {from}");
                }
            }
        }
    }
}
