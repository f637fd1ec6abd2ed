//! Collects the constants with which a search compares stored instants.
//!
//! Variables with one meaning, such as `placed` in all open holds, share a *place*, and a location gives the place of
//! each variable. For example:
//!
//! | the search meets | it learns |
//! |---|---|
//! | the guard `now <= placed + 10s` | the constant 10s, and the comparison `age(placed) <= 10s` |
//! | the guard `paid <= placed + 5s` | the constant 5s, and that both places are *related* to another value |
//! | the effect `expires = placed + 10s` | the constant 10s, and that comparisons of `expires` also read `placed` |
//!
//! The search tells ages apart only up to the horizon. A missed constant only makes zones larger, so it cannot hide a
//! run.

use super::constants::ReadAges;
use crate::zones::branch::{Arrival, Branch};
use crate::zones::drift::MAX_SHIFT;
use crate::zones::guard::Unknown;
use crate::zones::location::{TimePlace, TimedLocation};
use crate::zones::zone::{Constraint, FIRST_SLOT, NOW, ZERO, Zone, ZoneVariable};
use std::collections::BTreeSet;

/// The common divisor before any constant is known: a day.
const COARSEST_GRAIN: i64 = 86_400_000;

/// An assignment `target = source + by` between places.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct PlaceCopy {
    source: TimePlace,
    target: TimePlace,
    by: i64,
}

/// The constants and comparisons that a search has met.
pub(in crate::zones) struct LearnedConstants {
    /// The largest absolute value of a constant.
    largest: i64,
    /// A common divisor of the constants.
    grain: i64,
    /// For each place, the comparisons that read it directly, not through a copy.
    direct_ages: Vec<ReadAges>,
    copies: BTreeSet<PlaceCopy>,
    /// For each branch, true if it was added.
    is_learned: Vec<bool>,
    /// True if something has changed since the last call of `take_news`.
    has_news: bool,
}

impl LearnedConstants {
    pub(super) fn new() -> Self {
        Self {
            largest: 1,
            grain: COARSEST_GRAIN,
            direct_ages: Vec::new(),
            copies: BTreeSet::new(),
            is_learned: Vec::new(),
            has_news: false,
        }
    }

    pub(super) fn largest(&self) -> i64 {
        self.largest
    }

    pub(super) fn grain(&self) -> i64 {
        self.grain
    }

    /// Returns true if something was learned since the last call.
    pub(super) fn take_news(&mut self) -> bool {
        std::mem::take(&mut self.has_news)
    }

    /// Notes that a zone of this location was restricted by the constraint `left - right <= most`.
    pub(in crate::zones) fn add_constraint(&mut self, at: &TimedLocation, constraint: Constraint) {
        let Constraint { left, right, most } = constraint;
        // The variable `ZERO` is always 0, so a difference to it limits the other variable alone.
        let limits_one_variable = left == ZERO || right == ZERO;
        // So large a limit is an end of the range of `Timestamp`. Telling apart all distances up to it could take
        // billions of zones.
        if limits_one_variable && most.abs() > MAX_SHIFT {
            return;
        }

        // `< 1000` is stored as `<= 999`, and learning 999 would make the grain 1. The constraint does not say which
        // was written, so learn whichever of `most` and `most + 1` keeps the grain coarser.
        let is_strict = gcd(self.grain, most + 1) > gcd(self.grain, most);
        self.add_constant(most + i64::from(is_strict));

        // The variables from `size` on are intermediate results of a step, which have no place.
        let size = at.places.len();
        match (left, right) {
            // `now - stored <= most` is `age <= most`.
            (NOW, stored) if stored < size => {
                self.add_comparisons(at, stored, ReadAges { at_most: Some(most), ..ReadAges::default() });
            }
            // This is the negation of such a constraint, and so `age > c`.
            (stored, NOW) if stored < size => {
                let older_than = Some(constraint.negated().most);
                self.add_comparisons(at, stored, ReadAges { older_than, ..ReadAges::default() });
            }
            // The constraint has two stored values, as `paid <= placed + 5s` does, or an intermediate result.
            _ => {
                self.mark_related(at, left);
                self.mark_related(at, right);
            }
        }
    }

    /// Notes that a branch, one case of a step or a rule, was taken. `to` is the location after it, if it changes
    /// something.
    pub(in crate::zones) fn add_branch(&mut self, at: &TimedLocation, branch: &Branch, to: Option<&TimedLocation>) {
        self.is_learned.resize(self.is_learned.len().max(branch.id + 1), false);
        if std::mem::replace(&mut self.is_learned[branch.id], true) {
            return;
        }

        branch.guard.constraints.iter().for_each(|constraint| self.add_constraint(at, *constraint));
        for (index, unknown) in branch.guard.unknowns.iter().enumerate() {
            self.add_unknown(at, unknown, at.places.len() + index);
        }
        if let Some((arrival, to)) = branch.result.arrival.as_ref().zip(to) {
            self.add_assignments(at, arrival, to);
        }
    }

    /// Notes the constants of an intermediate result of a step, which has this variable.
    fn add_unknown(&mut self, at: &TimedLocation, unknown: &Unknown, variable: ZoneVariable) {
        // The zone of all points contributes no limits of its own. So these constraints have only the constants of the
        // unknown itself, such as 28 and 31 days for `months(placed, 1)`.
        let constraints = unknown.constraints(&Zone::all(variable + 1));
        constraints.into_iter().for_each(|constraint| self.add_constraint(at, constraint));

        match unknown {
            Unknown::Sum(sum) => {
                sum.terms().iter().for_each(|(term, _)| self.mark_related(at, *term));
                // The limits of a stored duration are those of its difference to 0.
                self.mark_related(at, ZERO);
            }
            Unknown::Reading(_) | Unknown::Months { .. } | Unknown::Next { .. } | Unknown::Nonlinear(..) => {}
        }
    }

    /// Notes the constants and the copies by which a step gives each stored variable of the location `to` its value.
    fn add_assignments(&mut self, at: &TimedLocation, arrival: &Arrival, to: &TimedLocation) {
        // Each assignment is `target = value.variable + value.by`. Stored variables follow `ZERO` and `NOW`.
        for (value, target) in arrival.values.iter().zip(&to.places).skip(FIRST_SLOT) {
            // This is an end of the range of `Timestamp`. As in `add_constraint`, it must not set the horizon.
            if value.variable == ZERO && value.by.abs() > MAX_SHIFT {
                continue;
            }
            self.add_constant(value.by);

            // No comparison has to be passed back to `now`, and an intermediate result has no place.
            if value.variable == NOW {
                continue;
            }
            let Some(&source) = at.places.get(value.variable) else { continue };

            let keeps_value = source == *target && value.by == 0;
            if !keeps_value {
                self.has_news |= self.copies.insert(PlaceCopy { source, target: *target, by: value.by });
            }
        }
    }

    /// Notes a constant that a value or a comparison has.
    pub(in crate::zones) fn add_constant(&mut self, constant: i64) {
        let largest = self.largest.max(constant.abs());
        let grain = gcd(self.grain, constant);
        self.has_news |= largest != self.largest || grain != self.grain;
        self.largest = largest;
        self.grain = grain;
    }

    /// Notes that a variable is compared or added up with other values. `now` and intermediate results are ignored.
    fn mark_related(&mut self, at: &TimedLocation, variable: ZoneVariable) {
        if variable != NOW && variable < at.places.len() {
            self.add_comparisons(at, variable, ReadAges { is_related: true, ..ReadAges::default() });
        }
    }

    /// Adds comparisons to the place of a variable.
    fn add_comparisons(&mut self, at: &TimedLocation, variable: ZoneVariable, ages: ReadAges) {
        let place = at.places[variable];
        self.direct_ages.resize(self.direct_ages.len().max(place + 1), ReadAges::default());
        let old = self.direct_ages[place];
        self.direct_ages[place].merge(ages);
        self.has_news |= old != self.direct_ages[place];
    }

    /// Returns, for each place, the comparisons that read it directly or through copies. No constant in them
    /// grows beyond `horizon` on the way.
    pub(super) fn ages_through_copies(&self, horizon: i64) -> Vec<ReadAges> {
        let mut ages = self.direct_ages.clone();
        let places = self.copies.iter().map(|copy| copy.source.max(copy.target) + 1).max().unwrap_or(0);
        ages.resize(ages.len().max(places), ReadAges::default());

        // A comparison of a copy also reads its source. Pass comparisons back along the copies until nothing changes.
        for round in 0.. {
            let old = ages.clone();
            for &PlaceCopy { source, target, by } in &self.copies {
                // More rounds than places mean a cycle of copies that postpones a value, such as `x = x + 1s`. Its
                // constants would grow step by step up to the horizon, so jump there at once. Only a copy that adds
                // a positive amount makes a constant grow.
                let by = if round > ages.len() && by > 0 { horizon } else { by };
                let inherited = ages[target].of_source(by, horizon);
                ages[source].merge(inherited);
            }
            if ages == old {
                break;
            }
        }
        ages
    }
}

/// Returns the greatest common divisor.
fn gcd(left: i64, right: i64) -> i64 {
    if right == 0 { left.abs() } else { gcd(right, left % right) }
}
