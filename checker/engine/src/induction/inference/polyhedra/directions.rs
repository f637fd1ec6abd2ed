//! Chooses the sums that a region limits: the simple facets of its rows, and the sums that the declaration suggests.
//!
//! An encoder takes up to 8,192 bytes, and a rule says that it writes at most 16,384. Its author has `written <= 2 * taken` in mind.
//! That need not be a facet of any hull, so the ratio of two limits is a direction too.
//!
//! The analysis divides the rows into *cells*, such as "in `Open` with `fill < 56`". The *region* of a cell is a set of
//! linear inequalities, such as `padding - fill <= 8`, whose left side is a *direction* and whose right side is a
//! *limit*. A *clause* is the Horn clause for an outcome, or for a violation of the *goal*, the rule to prove. A
//! *threshold* is a value to which a growing limit may jump. The result is only a guess, which the induction has to
//! prove.

use super::affine::{Affine, Direction};
use super::cone::Generators;
use super::precision::{Partition, partitions};
use super::steps::{Postcondition, Steps};
use std::collections::{BTreeMap, BTreeSet};

/// The greatest [`weight`] of a facet. Heavier ones are accidents of the first few steps.
const MAX_WEIGHT: u64 = 1 << 24;

/// The greatest weight of a facet in which no variable has the factor 1.
const MAX_WEIGHT_OF_RATIO: u64 = 1 << 10;

/// Returns the limits that are likely to last: those that the clauses compare, and those that hold after a step from any row.
pub(super) fn thresholds(steps: &Steps<'_>, postconditions: &[Postcondition]) -> BTreeMap<Direction, BTreeSet<i64>> {
    let mut thresholds: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for number in steps.precision.numbers.iter().copied().map(Affine::variable) {
        thresholds.extend([number.negated(), number].map(|direction| (direction, BTreeSet::new())));
    }
    let mut compared = partitions(&Vec::from_iter(steps.clauses));
    let mut of_goal = partitions(&steps.clauses.iter().filter(|clause| clause.head.is_none()).collect::<Vec<_>>());
    for partitions in [&mut compared, &mut of_goal] {
        partitions.retain(|partition| steps.precision.follows(&partition.sum));
    }
    for partition in &compared {
        for (low, high) in partition.intervals() {
            thresholds.entry(partition.sum.clone()).or_default().insert(high);
            thresholds.entry(partition.sum.negated()).or_default().insert(low.saturating_neg());
        }
    }

    // With several partitions, the many cells relate the variables already, and ratios would only cost work.
    if steps.precision.partitions.len() > 1 {
        of_goal.clear();
    }
    let ratios: Vec<_> =
        of_goal.iter().flat_map(|goal| compared.iter().filter_map(|other| ratio(goal, other))).collect();
    for Postcondition { after, rows } in postconditions {
        // A limit holds after a step only if the corresponding one has held before it.
        let before = ratios.iter().filter_map(|ratio| Some(ratio.substituted(after)?.at_most(0)?.0));
        for direction in before.chain(ratios.iter().cloned()).filter(|it| steps.precision.follows(it)) {
            thresholds.entry(direction).or_default();
        }
        for direction in simple_facets(steps, rows) {
            let (_, limit) = rows.range(&direction, steps.work);
            thresholds.entry(direction).or_default().insert(limit);
        }
    }
    // `i64::MAX` stands for no limit.
    thresholds.values_mut().for_each(|limits| _ = limits.remove(&i64::MAX));
    thresholds
}

/// Returns `goal - n * other`, if the limit of the goal is about `n` times that of another variable.
fn ratio(goal: &Partition, other: &Partition) -> Option<Direction> {
    let limit = goal.points.last()?;
    let lower = other.points.range(..limit).next_back().filter(|it| **it > 1)?;
    if goal.is_of_one_variable() && other.is_of_one_variable() && goal.sum != other.sum {
        goal.sum.plus(-(limit / lower), &other.sum)
    } else {
        None
    }
}

/// Lists the directions of the facets that are worth keeping: equations, and facets with likely or small factors.
pub(super) fn simple_facets(steps: &Steps<'_>, rows: &Generators) -> BTreeSet<Direction> {
    let facets = rows.facets(&steps.precision.numbers, steps.work).into_iter();
    let is_equation = |sum: &Direction| matches!(rows.range(sum, steps.work), (low, high) if low == high);
    facets
        .filter(|direction| {
            is_suggested(steps, direction)
                || steps.precision.has_any_factors && is_simple(direction)
                || is_equation(direction)
        })
        .collect()
}

/// Returns true if each factor is 1, or a stride or a factor in the clauses.
fn is_suggested(steps: &Steps<'_>, direction: &Direction) -> bool {
    direction.terms().all(|(_, factor)| steps.factors.contains(&i128::from(factor).abs()))
}

fn is_simple(direction: &Direction) -> bool {
    let factors: BTreeSet<_> =
        direction.terms().map(|(_, factor)| factor.unsigned_abs()).filter(|it| *it > 1).collect();
    let has_unit = direction.terms().any(|(_, factor)| factor.unsigned_abs() == 1);
    factors.len() <= 2 && weight(direction) <= if has_unit { MAX_WEIGHT } else { MAX_WEIGHT_OF_RATIO }
}

/// Measures how hard a direction is to read, and to compute with.
pub(super) fn weight(direction: &Direction) -> u64 {
    let factors: BTreeSet<_> = direction.terms().map(|(_, factor)| factor.unsigned_abs()).collect();
    factors.into_iter().fold(direction.terms().count() as u64, u64::saturating_mul)
}
