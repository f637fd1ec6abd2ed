//! Turns regions into a short condition. People read it, and Z3 has to prove it.
//!
//! The analysis divides the rows into *cells*, such as "in `Open` with `fill < 56`". The *region* of a cell is a set of
//! linear inequalities, such as `padding - fill <= 8`, whose left side is a *direction* and whose right side is a
//! *limit*. The *goal* is the rule to prove.
//!
//! A cell has a value for each *flag* (the state, and some Booleans and enums) and an interval for each *partition* (a
//! sum whose values are divided into intervals). In the example, the flag is the state and the partition is `fill`.
//! `steps.precision` lists the flags and partitions, and `steps.tuple` says what each variable means in a row.

use super::affine::Direction;
use super::applied_clause::RowCell;
use super::directions::weight;
use super::generators::Interval;
use super::region::{CellRegions, Region, contains, rows_of};
use super::steps::Steps;
use selvedge_smt::guesses::horn::{Meaning, RowTuple};
use selvedge_smt::guesses::linear::Linear;
use selvedge_smt::guesses::terms::conjunction;
use selvedge_spec::internal::any;
use selvedge_spec::ir::{Comparison, Expr, Root, StateId};
use std::collections::{BTreeMap, BTreeSet};

/// Drops the limits that neither the goal nor another limit needs, until the budget `steps.work` is used up.
pub(super) fn weaken(steps: &Steps<'_>, regions: &mut CellRegions) {
    let directions = regions.values().flat_map(Region::keys);
    let by_weight: BTreeSet<_> = directions.map(|direction| (weight(direction), direction.clone())).collect();
    // The directions that are hardest to read, those of the greatest `weight`, are tried first. A limit that was only
    // needed for one that is dropped later goes in the second pass.
    for (_, direction) in by_weight.iter().rev().chain(by_weight.iter().rev()) {
        drop_where_needless(steps, regions, direction);
    }
}

/// Drops the limit in a direction from all regions at once, since these limits may only be needed to keep each other.
/// Then restores it in each region that is not closed without it.
fn drop_where_needless(steps: &Steps<'_>, regions: &mut CellRegions, direction: &Direction) {
    let limits = regions.iter_mut().filter_map(|(cell, region)| Some((cell.clone(), region.remove(direction)?)));
    let mut dropped: Vec<_> = limits.collect();
    loop {
        let count = dropped.len();
        for (cell, limit) in std::mem::take(&mut dropped).into_iter().rev() {
            if is_closed(steps, regions, &cell) {
                dropped.push((cell, limit));
            } else {
                regions.entry(cell).or_default().insert(direction.clone(), limit);
            }
        }
        if dropped.len() == count {
            return;
        }
    }
}

/// Returns true if the rows of a region satisfy the goal, and no step leads from them out of the regions.
fn is_closed(steps: &Steps<'_>, regions: &CellRegions, cell: &RowCell) -> bool {
    if steps.work.is_used_up() {
        return false;
    }
    let Some(rows) = rows_of(steps, cell, &regions[cell]) else { return true };
    let clauses: Vec<_> = steps.changing.values().flatten().copied().collect();
    let Ok(successors) = steps.successors(&clauses, cell, &rows) else { return false };
    steps.are_safe(cell, &rows)
        && successors.iter().all(|it| regions.get(&it.cell).is_some_and(|region| contains(steps, region, &it.rows)))
}

/// States that the row is in one of some regions.
pub(super) fn condition_of(steps: &Steps<'_>, regions: &CellRegions) -> Expr {
    let mut states_of: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for (cell, region) in merged(regions) {
        let values: Vec<_> =
            cell.flags.iter().map(|value| usize::try_from(*value).expect("flags count from 0")).collect();
        let mut parts = Vec::new();
        // The first flag is the state. Cells that differ only in their state share one case.
        for (flag, value) in steps.precision.flags.iter().zip(&values).skip(1) {
            if let Meaning::Cases(conditions) = &steps.tuple.variables[*flag].meaning {
                parts.push(conditions[*value].clone());
            }
        }
        for (sum, interval) in intervals_of(steps, &cell, region) {
            parts.extend(
                without_absent(steps, &cell, &sum).iter().flat_map(|sum| comparisons(steps.tuple, sum, interval)),
            );
        }
        states_of.entry(parts).or_default().insert(StateId(values[0]));
    }

    let cases = states_of.into_iter().map(|(parts, states)| [vec![Expr::In(Root::Bound(0), states)], parts].concat());
    let mut cases: Vec<_> = cases.map(conjunction).collect();
    if cases.len() == 1 { cases.remove(0) } else { any(cases) }
}

/// Drops the terms of a sum that are absent in a cell, and so count as 0. Returns `None` if none is left.
fn without_absent(steps: &Steps<'_>, cell: &RowCell, sum: &Direction) -> Option<Direction> {
    let mut rest = sum.clone();
    for (variable, factor) in sum.terms() {
        let presences = steps.tuple.presences_for(variable);
        if steps.precision.flags.iter().zip(&cell.flags).any(|(flag, value)| presences.contains(flag) && *value == 0) {
            rest = rest.plus_times(factor.checked_neg()?, &Direction::variable(variable))?;
        }
    }
    if rest.terms().count() == 0 { None } else { Some(rest) }
}

/// Joins the neighbouring cells that have the same region.
fn merged(regions: &CellRegions) -> Vec<(RowCell, &Region)> {
    let mut merged: Vec<(RowCell, &Region)> = Vec::new();
    for (cell, region) in regions {
        let mut cell = cell.clone();
        while let Some((index, both)) = neighbour(&merged, &cell, region) {
            merged.remove(index);
            cell = both;
        }
        merged.push((cell, region));
    }
    merged
}

/// Finds a cell with the same region that ends where another begins. Returns its position, and the cell of both.
fn neighbour(earlier: &[(RowCell, &Region)], cell: &RowCell, region: &Region) -> Option<(usize, RowCell)> {
    let alike =
        earlier.iter().enumerate().filter(|(_, (other, limits))| other.flags == cell.flags && *limits == region);
    for (index, (other, _)) in alike {
        let differing: Vec<_> =
            (0..cell.intervals.len()).filter(|it| other.intervals[*it] != cell.intervals[*it]).collect();
        if let [partition] = differing[..]
            && other.intervals[partition].1.checked_add(1) == Some(cell.intervals[partition].0)
        {
            let mut both = other.clone();
            both.intervals[partition].1 = cell.intervals[partition].1;
            return Some((index, both));
        }
    }
    None
}

/// Returns the interval of each sum that a cell or its region limits.
fn intervals_of(steps: &Steps<'_>, cell: &RowCell, region: &Region) -> BTreeMap<Direction, Interval> {
    let sums = steps.precision.partitions.iter().map(|partition| partition.sum.clone());
    let mut intervals: BTreeMap<_, _> = sums.zip(cell.intervals.iter().copied()).collect();
    for (direction, limit) in region {
        let opposite = direction.negated();
        let (low, high) = intervals.entry(direction.max(&opposite).clone()).or_insert((i64::MIN, i64::MAX));
        if *direction > opposite {
            *high = (*high).min(*limit);
        } else {
            *low = (*low).max(limit.saturating_neg());
        }
    }
    intervals
}

/// States that a sum lies in an interval, as far as a type does not say so.
pub(super) fn comparisons(tuple: &RowTuple<'_>, sum: &Direction, (low, high): Interval) -> Vec<Expr> {
    let variables = &tuple.variables;
    let (least, greatest) = match sum.terms().collect::<Vec<_>>()[..] {
        [(variable, 1)] => variables[variable].range,
        _ => (i64::MIN.into(), i64::MAX.into()),
    };
    let mut limits = Vec::new();
    if low == high {
        limits.push((Comparison::Eq, low));
    } else {
        limits.extend((i128::from(low) > least).then_some((Comparison::Ge, low)));
        limits.extend((i128::from(high) < greatest).then_some((Comparison::Le, high)));
    }

    let mut factors = BTreeMap::new();
    for (variable, factor) in sum.terms() {
        if let Meaning::Number(number) = &variables[variable].meaning {
            factors.insert(number.clone(), factor);
        }
    }
    // `sum <= limit` is written as `sum - limit <= 0`.
    let excess = |limit: i64| Linear { factors: factors.clone(), constant: limit.saturating_neg() };
    limits.into_iter().map(|(order, limit)| excess(limit).compared_with_zero(order)).collect()
}
