//! Collects the inequalities that are likely to be part of an invariant, before the analysis starts.
//!
//! The hints come from the clauses. Take an outcome with the guard `fill != 56`. It suggests a `Partition`, which
//! divides the values of the sum `fill` at the point 56: below, at and above. The ends of these intervals become
//! thresholds. So do the limits in a `Postcondition`, which has the rows to which one case of a step can lead from any
//! row.

use super::affine::{Affine, Direction};
use super::clauses::is_goal;
use super::directions::simple_facets;
use super::partition::Partition;
use super::steps::{Postcondition, Steps};
use super::suggested_partitions::suggested_partitions;
use selvedge_smt::guesses::horn::HornClause;
use std::collections::{BTreeMap, BTreeSet};

/// The directions in which the analysis always seeks a limit, each with its thresholds. A direction may have none.
pub(super) struct Thresholds(BTreeMap<Direction, BTreeSet<i64>>);

impl Thresholds {
    pub(super) fn new(steps: &Steps<'_>, postconditions: &[Postcondition]) -> Self {
        let compared = followed_partitions(steps, steps.clauses.iter());
        let mut directions = variable_directions(steps);
        directions.extend(ratio_directions(steps, &compared, postconditions));
        let mut likely_limits = compared_limits(&compared);
        likely_limits.extend(limits_after_steps(steps, postconditions));

        let mut thresholds: BTreeMap<_, _> =
            directions.into_iter().map(|direction| (direction, BTreeSet::new())).collect();
        for (direction, limit) in likely_limits {
            let limits = thresholds.entry(direction).or_default();
            // `i64::MAX` stands for no limit.
            if limit < i64::MAX {
                limits.insert(limit);
            }
        }
        Self(thresholds)
    }

    pub(super) fn directions(&self) -> impl Iterator<Item = &Direction> {
        self.0.keys()
    }

    /// Lists the thresholds in a direction.
    pub(super) fn of(&self, direction: &Direction) -> impl Iterator<Item = i64> {
        self.0.get(direction).into_iter().flatten().copied()
    }
}

/// Lists the partitions that some clauses suggest, as far as the analysis follows their variables.
fn followed_partitions<'c>(steps: &Steps<'_>, clauses: impl Iterator<Item = &'c HornClause>) -> Vec<Partition> {
    let mut partitions = suggested_partitions(&clauses.collect::<Vec<_>>());
    partitions.retain(|partition| steps.precision.follows(&partition.sum));
    partitions
}

/// Lists `-x` and `x` for each number `x` that the analysis follows.
fn variable_directions(steps: &Steps<'_>) -> Vec<Direction> {
    let variables = steps.precision.numbers.iter().copied().map(Affine::variable);
    variables.flat_map(|variable| [variable.negated(), variable]).collect()
}

/// Lists the ends of the intervals of some partitions. The point 56 of `fill` gives the limits 55 and 56 for `fill`,
/// and -56 and -57 for `-fill`.
fn compared_limits(partitions: &[Partition]) -> Vec<(Direction, i64)> {
    let mut limits = Vec::new();
    for partition in partitions {
        for (low, high) in partition.intervals() {
            limits.push((partition.sum.clone(), high));
            limits.push((partition.sum.negated(), low.saturating_neg()));
        }
    }
    limits
}

/// Lists the inequalities that hold after a step from any row. `darts += 1` with the guard `darts < 3` gives
/// `darts <= 3`.
fn limits_after_steps(steps: &Steps<'_>, postconditions: &[Postcondition]) -> Vec<(Direction, i64)> {
    let mut limits = Vec::new();
    for Postcondition { rows, .. } in postconditions {
        for direction in simple_facets(steps, rows) {
            let (_, limit) = rows.range(&direction, steps.work);
            limits.push((direction, limit));
        }
    }
    limits
}

/// Lists the [`ratio`] of each variable of the goal to each compared variable, and the same sums before each step.
fn ratio_directions(steps: &Steps<'_>, compared: &[Partition], postconditions: &[Postcondition]) -> Vec<Direction> {
    // With several partitions, the analysis relates the variables by their intervals, and ratios would only cost work.
    if steps.precision.partitions.len() > 1 {
        return Vec::new();
    }

    let mut ratios = Vec::new();
    for of_goal in followed_partitions(steps, steps.clauses.iter().filter(|clause| is_goal(clause))) {
        ratios.extend(compared.iter().filter_map(|other| ratio(&of_goal, other)));
    }

    let mut directions = Vec::new();
    for postcondition in postconditions {
        for ratio in &ratios {
            directions.push(ratio.clone());
            directions.extend(before_step(ratio, postcondition));
        }
    }
    directions.retain(|direction| steps.precision.follows(direction));
    directions
}

/// Returns `goal - n * other` for two variables, where `n` is the ratio of their limits.
///
/// An encoder takes up to 8,192 bytes, and a rule says that it writes at most 16,384. Its author has
/// `written <= 2 * taken` in mind, which need not show in any convex hull. The greatest point of `written` is 16,384,
/// and the next point of `taken` below that is 8,192. So the result is `written - 2 * taken`.
fn ratio(goal: &Partition, other: &Partition) -> Option<Direction> {
    if !goal.is_of_one_variable() || !other.is_of_one_variable() || goal.sum == other.sum {
        return None;
    }

    let limit_of_goal = *goal.points.last()?;
    let limit_of_other = *other.points.range(..limit_of_goal).next_back()?;
    // A point such as 0 or 1 is the start of a counter rather than its limit.
    if limit_of_other <= 1 {
        return None;
    }
    goal.sum.plus_times(-(limit_of_goal / limit_of_other), &other.sum)
}

/// Returns the direction that needs a limit before a step, so that a given direction has one after it. For the step
/// `written += pending`, the direction `written - 2 * taken` gives `written + pending - 2 * taken`.
fn before_step(direction: &Direction, step: &Postcondition) -> Option<Direction> {
    direction.substituted(&step.after)?.direction()
}
