//! Chooses the facets of a polyhedron that are worth keeping in an invariant.
//!
//! A convex hull of a few rows has facets such as `score - 60 * darts <= 0`, but also some like
//! `17 * x + 23 * y - 41 * z <= 5`, which are accidents of these rows. They are costly, and the next step would break
//! them.
//!
//! The *factors* of that first direction are 1 and 60. They are no accident if a command adds 60 to `score`. `Steps`
//! has the clauses of the commands, and the precision, which says how detailed the inequalities may be.

use super::affine::Direction;
use super::cone::Generators;
use super::steps::Steps;
use std::collections::BTreeSet;

/// The greatest [`weight`] of a simple direction in which some variable has the factor 1 or -1.
const MAX_WEIGHT: u64 = 1 << 24;

/// The greatest weight of any other simple direction.
const MAX_WEIGHT_OF_RATIO: u64 = 1 << 10;

/// Lists the directions of those facets of `rows` that are worth keeping. That is the case if the clauses suggest all
/// its factors, if it is simple and the precision allows other factors too, or if it has one value in all rows.
pub(super) fn simple_facets(steps: &Steps<'_>, rows: &Generators) -> BTreeSet<Direction> {
    let has_one_value = |sum: &Direction| {
        let (low, high) = rows.range(sum, steps.work);
        low == high
    };

    let mut kept = BTreeSet::new();
    for direction in rows.facets(&steps.precision.numbers, steps.work) {
        let is_allowed = is_suggested(steps, &direction) || (steps.precision.has_any_factors && is_simple(&direction));
        if is_allowed || has_one_value(&direction) {
            kept.insert(direction);
        }
    }
    kept
}

/// Returns true if each factor, without its sign, is 1 or a constant that a clause adds, subtracts or multiplies by.
fn is_suggested(steps: &Steps<'_>, direction: &Direction) -> bool {
    direction.terms().all(|(_, factor)| steps.factors.contains(&i128::from(factor).abs()))
}

/// Returns true if a direction has a low weight, and at most two different factors above 1, without their signs.
fn is_simple(direction: &Direction) -> bool {
    let mut factors = different_factors(direction);
    let has_unit = factors.remove(&1);
    let max_weight = if has_unit { MAX_WEIGHT } else { MAX_WEIGHT_OF_RATIO };
    factors.len() <= 2 && weight(direction) <= max_weight
}

/// Collects the factors of a direction, without their signs.
fn different_factors(direction: &Direction) -> BTreeSet<u64> {
    direction.terms().map(|(_, factor)| factor.unsigned_abs()).collect()
}

/// Measures how hard a direction is to read, and to compute with. The weight is the number of terms times each
/// different factor, so `score - 60 * darts` weighs `2 * 1 * 60`.
pub(super) fn weight(direction: &Direction) -> u64 {
    let term_count = direction.terms().count() as u64;
    different_factors(direction).into_iter().fold(term_count, u64::saturating_mul)
}
