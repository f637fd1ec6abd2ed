//! Turns regions into a short condition. People read it, and Z3 has to prove it.
//!
//! `steps.precision` lists the flags and partitions of the cells, and `steps.tuple` says what each variable means in a
//! row.

use super::affine::Direction;
use super::applied_clause::RowCell;
use super::generators::Interval;
use super::region::{CellRegions, Region};
use super::steps::Steps;
use selvedge_smt::guesses::horn::{Meaning, RowTuple};
use selvedge_smt::guesses::linear::compared_with_zero;
use selvedge_smt::guesses::terms::conjunction;
use selvedge_spec::ir::build::any;
use selvedge_spec::ir::{Comparison, Expr, Root, StateId};
use selvedge_spec::linear::Linear;
use std::collections::{BTreeMap, BTreeSet};

/// The interval of a sum without limits.
const UNLIMITED: Interval = (i64::MIN, i64::MAX);

/// States that the row is in one of some regions.
pub(super) fn condition_of(steps: &Steps<'_>, regions: &CellRegions) -> Expr {
    // Cells that differ only in their state share one case.
    let mut states_by_parts: BTreeMap<Vec<Expr>, BTreeSet<StateId>> = BTreeMap::new();
    for (cell, region) in merged(regions) {
        let mut parts = conditions_on_flags(steps, &cell);
        parts.extend(conditions_on_numbers(steps, &cell, region));
        states_by_parts.entry(parts).or_default().insert(state_of(&cell));
    }

    let mut cases = Vec::new();
    for (parts, states) in states_by_parts {
        let is_in_states = Expr::In(Root::Bound(0), states);
        cases.push(conjunction([vec![is_in_states], parts].concat()));
    }
    if cases.len() == 1 { cases.remove(0) } else { any(cases) }
}

/// Returns the state of a cell, which is its first flag.
fn state_of(cell: &RowCell) -> StateId {
    StateId(as_index(cell.flags[0]))
}

fn as_index(value_of_flag: i64) -> usize {
    value_of_flag.try_into().expect("flags count from 0")
}

/// States that the flags after the state have the values of a cell.
fn conditions_on_flags(steps: &Steps<'_>, cell: &RowCell) -> Vec<Expr> {
    let mut parts = Vec::new();
    for (flag, value) in steps.precision.flags.iter().zip(&cell.flags).skip(1) {
        if let Meaning::Cases(conditions) = &steps.tuple.variables[*flag].meaning {
            parts.push(conditions[as_index(*value)].clone());
        }
    }
    parts
}

/// States that the numbers lie in the intervals of a cell, and in its region.
fn conditions_on_numbers(steps: &Steps<'_>, cell: &RowCell, region: &Region) -> Vec<Expr> {
    let mut parts = Vec::new();
    for (sum, interval) in intervals_of(steps, cell, region) {
        if let Some(sum) = without_absent(steps, cell, &sum) {
            parts.extend(comparisons(steps.tuple, &sum, interval));
        }
    }
    parts
}

/// Drops the terms of a sum that are absent in a cell, and so count as 0. Returns `None` if none is left.
fn without_absent(steps: &Steps<'_>, cell: &RowCell, sum: &Direction) -> Option<Direction> {
    let mut rest = sum.clone();
    for (variable, factor) in sum.terms() {
        if is_absent(steps, cell, variable) {
            rest = rest.plus_times(factor.checked_neg()?, &Direction::variable(variable))?;
        }
    }
    if rest.terms().count() == 0 { None } else { Some(rest) }
}

/// Returns true if a flag of a cell says that an optional number has no value.
fn is_absent(steps: &Steps<'_>, cell: &RowCell, variable: usize) -> bool {
    let presences = steps.tuple.presences_for(variable);
    let mut flags = steps.precision.flags.iter().zip(&cell.flags);
    flags.any(|(flag, value)| presences.contains(flag) && *value == 0)
}

/// Joins the neighbouring cells that have the same region.
fn merged(regions: &CellRegions) -> Vec<(RowCell, &Region)> {
    let mut merged: Vec<(RowCell, &Region)> = Vec::new();
    for (cell, region) in regions {
        let mut cell = cell.clone();
        while let Some((index, both)) = find_neighbour(&merged, &cell, region) {
            merged.remove(index);
            cell = both;
        }
        merged.push((cell, region));
    }
    merged
}

/// Finds an earlier cell with the same region that can be joined with a cell. Returns its position, and their union.
fn find_neighbour(earlier: &[(RowCell, &Region)], cell: &RowCell, region: &Region) -> Option<(usize, RowCell)> {
    for (index, (other_cell, other_region)) in earlier.iter().enumerate() {
        if *other_region == region
            && let Some(both) = union(other_cell, cell)
        {
            return Some((index, both));
        }
    }
    None
}

/// Joins two cells that differ only in one interval, if the `upper` one begins right after the `lower`. So
/// "`fill` in 0..=55" and "`fill` in 56..=56" give "`fill` in 0..=56".
fn union(lower: &RowCell, upper: &RowCell) -> Option<RowCell> {
    if lower.flags != upper.flags {
        return None;
    }
    let differing: Vec<_> =
        (0..upper.intervals.len()).filter(|it| lower.intervals[*it] != upper.intervals[*it]).collect();
    let [partition] = differing[..] else { return None };

    let (start, end_of_lower) = lower.intervals[partition];
    let (start_of_upper, end) = upper.intervals[partition];
    if end_of_lower.checked_add(1) != Some(start_of_upper) {
        return None;
    }

    let mut both = lower.clone();
    both.intervals[partition] = (start, end);
    Some(both)
}

/// Returns the interval of each sum that a cell or its region limits. The inequalities `x - y <= 8` and `y - x <= -2`
/// give the interval 2..=8 for `x - y`.
fn intervals_of(steps: &Steps<'_>, cell: &RowCell, region: &Region) -> BTreeMap<Direction, Interval> {
    let sums = steps.precision.partitions.iter().map(|partition| partition.sum.clone());
    let mut intervals: BTreeMap<_, _> = sums.zip(cell.intervals.iter().copied()).collect();
    for (direction, limit) in region {
        // Of a direction and its opposite, the greater one has a positive first factor. It stands for both.
        let opposite = direction.negated();
        if *direction > opposite {
            let (_, high) = intervals.entry(direction.clone()).or_insert(UNLIMITED);
            *high = (*high).min(*limit);
        } else {
            let (low, _) = intervals.entry(opposite).or_insert(UNLIMITED);
            *low = (*low).max(limit.saturating_neg());
        }
    }
    intervals
}

/// States that a sum lies in an interval, as far as a type does not say so.
pub(super) fn comparisons(tuple: &RowTuple<'_>, sum: &Direction, interval: Interval) -> Vec<Expr> {
    let (low, high) = interval;
    if low == high {
        return vec![comparison(tuple, sum, Comparison::Eq, low)];
    }

    let (least, greatest) = match sum.terms().collect::<Vec<_>>()[..] {
        [(variable, 1)] => tuple.variables[variable].range,
        _ => (i64::MIN.into(), i64::MAX.into()),
    };
    let mut parts = Vec::new();
    if i128::from(low) > least {
        parts.push(comparison(tuple, sum, Comparison::Ge, low));
    }
    if i128::from(high) < greatest {
        parts.push(comparison(tuple, sum, Comparison::Le, high));
    }
    parts
}

/// Compares a sum with a limit, in terms of the numbers of the row.
fn comparison(tuple: &RowTuple<'_>, sum: &Direction, order: Comparison, limit: i64) -> Expr {
    let mut terms = Vec::new();
    for (variable, factor) in sum.terms() {
        if let Meaning::Number(number) = &tuple.variables[variable].meaning {
            terms.push((number.clone(), factor.into()));
        }
    }
    compared_with_zero(&Linear::new(terms, -i128::from(limit)), order)
}
