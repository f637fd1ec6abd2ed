//! Widening: forgets the limits of a zone that no later comparison can read.
//!
//! The *age* of a variable is `now` minus its value. If no comparison asks for an age above some constant, a greater
//! age can do nothing that this constant cannot, and likewise below. That is the extrapolation by lower and upper
//! bounds of Behrmann, Bouyer, Larsen and Pelánek, here for ages that may be negative.
//!
//! For example, let the only guard be `now <= placed + 10s`. Zones in which `placed` is at least 20s, 30s, 40s... old
//! all fail it forever. Each is widened to "more than 10s old", so the search keeps one zone in place of infinitely
//! many.
//!
//! The constants are learned from the branches that a search takes, and the search starts again when they grow. No
//! verdict depends on their being right: [`Zone::loosened`] only adds points, and every finding is replayed.
//!
//! A *place* is a set of variables that share their constants, such as the field `placed` of all holds in one state.
//! A *location* gives the place of each variable of a zone. The variable `ZERO`, the instant from which all others
//! count, has a place too, because `now <= 5s` compares its age. [`ReadAges`] has the largest constants with which the
//! ages of a place are compared. A place is *related* if it is compared with another stored value, as in
//! `paid <= placed + 5s`: then no constant says which of its ages matter.
//!
//! The *horizon* is the largest constant times a factor, the *reach*. The *grain* is a common divisor of the constants.
//! With a reach of 2, they are 20s and 10s in the example.
//!
//! This file collects the constants in `learn_*`, and puts them into effect in [`Widening::update`]. The module
//! `constants` applies them to a zone.

mod constants;

use super::branch::{Arrival, Branch};
use super::cases::Unknown;
use super::drift::MAX_SHIFT;
use super::location::{TimePlace, TimedLocation};
use super::zone::{Constraint, FIRST_SLOT, NOW, UNLIMITED, ZERO, Zone, ZoneVariable, add};
use constants::{ReadAges, WideningConstants};
use std::collections::BTreeSet;

/// The grain before any constant is known: a day.
const COARSEST_GRAIN: i64 = 86_400_000;

/// The largest horizon. Small multiples of it do not overflow.
const MAX_HORIZON: i64 = UNLIMITED / 8;

/// An assignment `target = source + by` between places.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct PlaceCopy {
    source: TimePlace,
    target: TimePlace,
    by: i64,
}

/// The constants that a search has learned, and those that it uses.
pub(super) struct Widening {
    /// The horizon, as a multiple of the largest constant. Differences beyond it are forgotten, so zones are finite
    /// in number.
    reach: i64,
    /// The largest absolute value of a constant.
    largest: i64,
    /// A common divisor of the constants.
    grain: i64,
    /// For each place, the comparisons that read it directly, not through a copy.
    direct_ages: Vec<ReadAges>,
    copies: BTreeSet<PlaceCopy>,
    /// For each branch, true if its constants are known.
    is_learned: Vec<bool>,
    /// True if something was learned since the last update.
    has_news: bool,
    /// The constants as of the last update.
    used: WideningConstants,
}

impl Widening {
    /// Starts without constants. The horizon will be `reach` times the largest one.
    pub(super) fn new(reach: i64) -> Self {
        let grain = COARSEST_GRAIN;
        Self {
            reach,
            largest: 1,
            grain,
            direct_ages: Vec::new(),
            copies: BTreeSet::new(),
            is_learned: Vec::new(),
            has_news: false,
            used: WideningConstants { ages: Vec::new(), horizon: reach, grain },
        }
    }

    /// Notes that a zone of this location was restricted by a constraint.
    pub(super) fn learn_constraint(&mut self, at: &TimedLocation, constraint: Constraint) {
        let Constraint { left, right, most } = constraint;
        // Telling apart all distances up to an end of the range of `Timestamp` could take billions of zones.
        if most.abs() > MAX_SHIFT && (left == ZERO || right == ZERO) {
            return;
        }

        // `< 1000` is stored as `<= 999`, and learning 999 would make the grain 1. The constraint does not say which
        // was written, so learn whichever of `most` and `most + 1` keeps the grain coarser.
        let is_strict = gcd(self.grain, most + 1) > gcd(self.grain, most);
        self.learn_constant(most + i64::from(is_strict));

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
    pub(super) fn learn_branch(&mut self, at: &TimedLocation, branch: &Branch, to: Option<&TimedLocation>) {
        self.is_learned.resize(self.is_learned.len().max(branch.id + 1), false);
        if std::mem::replace(&mut self.is_learned[branch.id], true) {
            return;
        }

        branch.guard.constraints.iter().for_each(|constraint| self.learn_constraint(at, *constraint));
        for (index, unknown) in branch.guard.unknowns.iter().enumerate() {
            self.learn_unknown(at, unknown, at.places.len() + index);
        }
        if let Some((arrival, to)) = branch.result.arrival.as_ref().zip(to) {
            self.learn_assignments(at, arrival, to);
        }
    }

    /// Notes the constants of an intermediate result of a step, which has this variable.
    fn learn_unknown(&mut self, at: &TimedLocation, unknown: &Unknown, variable: ZoneVariable) {
        // The zone of all points contributes no limits of its own. So these constraints have only the constants of the
        // unknown itself, such as 28 and 31 days for `months(placed, 1)`.
        let constraints = unknown.constraints(&Zone::all(variable + 1));
        constraints.into_iter().for_each(|constraint| self.learn_constraint(at, constraint));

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
    fn learn_assignments(&mut self, at: &TimedLocation, arrival: &Arrival, to: &TimedLocation) {
        for (value, target) in arrival.values.iter().zip(&to.places).skip(FIRST_SLOT) {
            // This is an end of the range of `Timestamp`. As in `learn_constraint`, it must not set the horizon.
            if value.variable == ZERO && value.by.abs() > MAX_SHIFT {
                continue;
            }
            self.learn_constant(value.by);

            if value.variable != NOW
                && let Some(source) = at.places.get(value.variable)
            {
                let is_moved = source != target || value.by != 0;
                if is_moved {
                    self.has_news |= self.copies.insert(PlaceCopy { source: *source, target: *target, by: value.by });
                }
            }
        }
    }

    /// Notes a constant that a value or a comparison has.
    pub(super) fn learn_constant(&mut self, constant: i64) {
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

    /// Begins to use what was learned. Returns true if earlier zones may have forgotten too much.
    pub(super) fn update(&mut self) -> bool {
        if !std::mem::take(&mut self.has_news) {
            return false;
        }

        let horizon = self.largest.saturating_mul(self.reach).min(MAX_HORIZON);
        let mut ages = self.ages_through_copies(horizon);

        // No constant says which ages of a related value matter, so all are kept up to the horizon.
        for related in ages.iter_mut().filter(|ages| ages.is_related) {
            *related = ReadAges { older_than: Some(horizon), at_most: Some(horizon), is_related: true };
        }

        let constants = WideningConstants { ages, horizon, grain: self.grain };
        let has_changed = constants != self.used;
        self.used = constants;
        has_changed
    }

    /// Returns, for each place, the comparisons that read it directly or through copies.
    fn ages_through_copies(&self, horizon: i64) -> Vec<ReadAges> {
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

    /// Returns a zone that includes this one, and has the same futures unless they depend on differences beyond the
    /// horizon.
    pub(super) fn widen(&self, zone: &Zone, at: &TimedLocation) -> Zone {
        zone.loosened(|constraint| self.used.widened_limit(zone, at, constraint))
    }

    /// Rounds each limit up to a multiple of the grain, or to one less. Without that, each strict comparison on a cycle
    /// would give a new zone, one millisecond from the last.
    pub(super) fn round(&self, zone: &Zone) -> Zone {
        let grain = self.used.grain;
        zone.loosened(|Constraint { most, .. }| match most.rem_euclid(grain) {
            0 => most,
            remainder => add(most - remainder, grain - 1),
        })
    }
}

/// Returns the greatest common divisor.
fn gcd(left: i64, right: i64) -> i64 {
    if right == 0 { left.abs() } else { gcd(right, left % right) }
}
