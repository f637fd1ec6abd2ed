//! Adds rows to a region by an approximation of the convex hull.
//!
//! The exact hull gains facets with each step, and most of them are accidents. So a join first chooses the directions
//! that are worth keeping, and then takes the limit of the exact hull in each of them.
//!
//! A facet is *simple* if it belongs to an equation, or if its factors are constants of the declaration or, in most
//! analyses, few and small. So `score - 60 * darts <= 0` is simple, and `17 * x + 23 * y - 41 * z <= 5` is not. Only
//! simple facets give new directions.

use super::affine::{Affine, Direction};
use super::cone::Generators;
use super::directions::simple_facets;
use super::region::{Region, polyhedron};
use super::steps::{Postcondition, Steps};
use super::thresholds::Thresholds;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// The least limit that counts as *far*. Such a limit is the end of a type, and would give a hull facets with huge
/// factors.
const FAR: i64 = 1 << 30;

/// The work that is charged for testing whether one update conserves a sum, roughly in operations on vectors.
const WORK_PER_UPDATE: usize = 8;

/// Builds and joins the regions of one analysis. It takes a set of rows as the [`Generators`] of a polyhedron: its
/// vertices, and the rays and lines along which it has no end.
pub(super) struct Joiner<'s, 'a> {
    steps: &'s Steps<'a>,
    /// Each region gets a limit in the directions of these thresholds, if its rows have one.
    thresholds: &'s Thresholds,
    /// For each case of each step, the new value of each variable.
    updates: BTreeSet<Vec<Affine>>,
    /// The answers of `is_conserved` so far. Each join asks about nearly the same sums.
    conserved: RefCell<BTreeMap<Direction, bool>>,
}

impl<'s, 'a> Joiner<'s, 'a> {
    pub(super) fn new(steps: &'s Steps<'a>, thresholds: &'s Thresholds, postconditions: Vec<Postcondition>) -> Self {
        let updates = postconditions.into_iter().map(|postcondition| postcondition.after).collect();
        Self { steps, thresholds, updates, conserved: RefCell::default() }
    }

    /// Returns a region that contains some rows.
    pub(super) fn region_of(&self, rows: &Generators) -> Region {
        self.region_in_directions(rows, simple_facets(self.steps, rows))
    }

    /// Returns a region that contains both a region and some further rows.
    pub(super) fn joined(&self, region: &Region, rows: &Generators) -> Region {
        let added = self.region_of(rows);
        let mut directions = self.facets_of_near_hull(region, &added);
        directions.extend(self.directions_to_keep(region));
        directions.extend(self.directions_to_keep(&added));
        directions.extend(self.opposites_of_conserved(&directions));

        let exact_hull = polyhedron(self.steps, region).generators().hull(rows);
        let mut joined = self.region_in_directions(&exact_hull, directions);
        // An old inequality that the new rows satisfy stays exactly as it is. This adds its direction if that was not
        // chosen, and otherwise replaces the limit of the hull by the old one, which is the same or looser.
        joined.extend(self.stable_limits(region, rows));
        joined
    }

    /// Returns the directions of the simple facets of the hull of two regions, whose far limits are left out. The hull
    /// of `darts == 0 && score == 0` and `darts == 1 && 0 <= score <= 60` has the new direction `score - 60 * darts`.
    fn facets_of_near_hull(&self, one: &Region, other: &Region) -> BTreeSet<Direction> {
        let near = |region: &Region| polyhedron(self.steps, region.iter().filter(|(_, limit)| **limit < FAR));
        simple_facets(self.steps, &near(one).generators().hull(near(other).generators()))
    }

    /// Lists the directions of a region that a join keeps even if they are not among the facets of the near hull.
    ///
    /// That hull cannot show a direction with a far limit. And it can lose a conserved direction. Say that `spent + credit`
    /// is at most 1,000 if `loans == 0`, and at most 9,001,000 if `loans == 1`. The hull has the facet
    /// `spent + credit - 9_000_000 * loans <= 1_000` in place of both. If that is not simple, the sum would have no limit.
    fn directions_to_keep(&self, region: &Region) -> Vec<Direction> {
        let kept = region.iter().filter(|(direction, limit)| **limit >= FAR || self.is_conserved(direction));
        kept.map(|(direction, _)| direction.clone()).collect()
    }

    /// Lists the opposite of each conserved direction, since such a sum is as likely to have a lower limit as an upper
    /// one.
    fn opposites_of_conserved(&self, directions: &BTreeSet<Direction>) -> Vec<Direction> {
        directions.iter().filter(|direction| self.is_conserved(direction)).map(Direction::negated).collect()
    }

    /// Returns true if a sum is *conserved*: some step changes its variables, but not its value. `spent + credit` is
    /// conserved by a step with `spent += 250` and `credit -= 250`. Such a sum is likely to stay within limits.
    fn is_conserved(&self, sum: &Direction) -> bool {
        self.steps.work.add(WORK_PER_UPDATE * self.updates.len());
        *self.conserved.borrow_mut().entry(sum.clone()).or_insert_with(|| {
            self.updates.iter().any(|after| {
                let changes_part = sum.terms().any(|(variable, _)| after[variable] != Affine::variable(variable));
                changes_part && sum.substituted(after).as_ref() == Some(sum)
            })
        })
    }

    /// Returns the inequalities of a region that some further rows satisfy too.
    fn stable_limits(&self, region: &Region, rows: &Generators) -> Region {
        let mut stable = Region::new();
        for (direction, limit) in region {
            let (_, greatest) = rows.range(direction, self.steps.work);
            if greatest <= *limit {
                stable.insert(direction.clone(), *limit);
            }
        }
        stable
    }

    /// Returns the limits that some rows have in some directions, and in those of the thresholds.
    fn region_in_directions(&self, rows: &Generators, mut directions: BTreeSet<Direction>) -> Region {
        directions.extend(self.thresholds.directions().cloned());
        let mut region = Region::new();
        for direction in directions {
            let (_, greatest) = rows.range(&direction, self.steps.work);
            // `i64::MAX` stands for no limit.
            if greatest < i64::MAX {
                region.insert(direction, greatest);
            }
        }
        region
    }
}
