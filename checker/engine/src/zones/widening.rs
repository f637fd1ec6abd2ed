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
//! The variables of one field in one state share their constants, which [`ReadAges`] has. The field is *related* if it
//! is compared with another stored value, as in `paid <= placed + 5s`.
//!
//! The *horizon* is the largest constant times a factor, the *reach*. The *grain* is a common divisor of the constants.
//! With a reach of 2, they are 20s and 10s in the example.
//!
//! The module `learned` collects the constants, [`Widening::update`] puts them into effect, and the module `constants`
//! applies them to a zone.

mod constants;
mod learned;

use super::location::TimedLocation;
use super::zone::{Constraint, UNLIMITED, Zone, add};
use constants::{ReadAges, WideningConstants};
use learned::LearnedConstants;

/// The largest horizon. Small multiples of it do not overflow.
const MAX_HORIZON: i64 = UNLIMITED / 8;

/// The constants that a search has learned, and those that it uses.
pub(super) struct Widening {
    /// The horizon, as a multiple of the largest constant. Differences beyond it are forgotten, so zones are finite
    /// in number.
    reach: i64,
    /// The search adds to these. They have no effect until the next update.
    pub(super) learned: LearnedConstants,
    /// The constants as of the last update.
    used: WideningConstants,
}

impl Widening {
    /// Starts without constants. The horizon will be `reach` times the largest one.
    pub(super) fn new(reach: i64) -> Self {
        let learned = LearnedConstants::new();
        let used = WideningConstants { ages: Vec::new(), horizon: reach, grain: learned.grain() };
        Self { reach, learned, used }
    }

    /// Begins to use what was learned. Returns true if earlier zones may have forgotten too much.
    pub(super) fn update(&mut self) -> bool {
        if !self.learned.take_news() {
            return false;
        }

        let horizon = self.learned.largest().saturating_mul(self.reach).min(MAX_HORIZON);
        // After `paid = placed`, a comparison of `paid` also reads an age of `placed`.
        let mut ages = self.learned.ages_through_copies(horizon);

        // No constant says which ages of a related value matter, so all are kept up to the horizon.
        for related in ages.iter_mut().filter(|ages| ages.is_related) {
            *related = ReadAges { older_than: Some(horizon), at_most: Some(horizon), is_related: true };
        }

        let constants = WideningConstants { ages, horizon, grain: self.learned.grain() };
        let has_changed = constants != self.used;
        self.used = constants;
        has_changed
    }

    /// Returns a zone that includes this one, and has the same futures unless they depend on differences beyond the
    /// horizon.
    pub(super) fn widen(&self, zone: &Zone, at: &TimedLocation) -> Zone {
        zone.loosened(|constraint| self.used.widened_limit(zone, at, constraint))
    }

    /// Rounds each limit up to a multiple of the grain, or to one less. Without that, each strict comparison on a cycle
    /// would give a new zone, one millisecond from the last.
    ///
    /// With a grain of 10 ms, `<= 20` stays, and `<= 21` to `<= 29` all become `<= 29`, which is `< 30`.
    pub(super) fn round(&self, zone: &Zone) -> Zone {
        let grain = self.used.grain;
        zone.loosened(|Constraint { most, .. }| match most.rem_euclid(grain) {
            0 => most,
            remainder => add(most - remainder, grain - 1),
        })
    }
}
