//! Drops the inequalities that a proof does not need, so that its invariant is short.

use super::affine::Direction;
use super::applied_clause::RowCell;
use super::directions::weight;
use super::region::{CellRegions, Region, contains, rows_of};
use super::steps::Steps;
use std::collections::BTreeSet;

/// The number of passes over the directions. The first may keep a limit for the sake of another, and then drop that
/// other one. The second pass drops what has thus become needless.
const PASSES: usize = 2;

/// Drops the limits that neither the goal nor another limit needs, until the budget `steps.work` is used up.
pub(super) fn weaken(steps: &Steps<'_>, regions: &mut CellRegions) {
    let directions = regions.values().flat_map(Region::keys);
    let by_weight: BTreeSet<_> = directions.map(|direction| (weight(direction), direction.clone())).collect();
    for _ in 0..PASSES {
        // The directions that are hardest to read, those of the greatest weight, are tried first.
        for (_, direction) in by_weight.iter().rev() {
            drop_where_needless(steps, regions, direction);
        }
    }
}

/// Drops the limit in a direction from all regions at once, since these limits may only be needed to keep each other.
/// Then restores it in each region that is not closed without it.
fn drop_where_needless(steps: &Steps<'_>, regions: &mut CellRegions, direction: &Direction) {
    let mut dropped = Vec::new();
    for (cell, region) in regions.iter_mut() {
        if let Some(limit) = region.remove(direction) {
            dropped.push((cell.clone(), limit));
        }
    }

    // A restored limit shrinks its region, so the steps from another region may lead out of it again.
    let mut has_restored = true;
    while has_restored {
        has_restored = false;
        for (cell, limit) in std::mem::take(&mut dropped).into_iter().rev() {
            if is_closed(steps, regions, &cell) {
                dropped.push((cell, limit));
            } else {
                regions.entry(cell).or_default().insert(direction.clone(), limit);
                has_restored = true;
            }
        }
    }
}

/// Returns true if the rows of a region satisfy the goal, and no step leads from them out of the regions. Returns
/// false if it cannot tell, as when the budget is used up, so that the limit in question stays.
fn is_closed(steps: &Steps<'_>, regions: &CellRegions, cell: &RowCell) -> bool {
    if steps.work.is_used_up() {
        return false;
    }
    // A region without rows is closed.
    let Some(rows) = rows_of(steps, cell, &regions[cell]) else { return true };

    let changing_clauses: Vec<usize> = steps.changing.values().flatten().copied().collect();
    let Ok(successors) = steps.successors(&changing_clauses, cell, &rows) else { return false };
    steps.are_safe(cell, &rows)
        && successors.iter().all(|it| regions.get(&it.cell).is_some_and(|region| contains(steps, region, &it.rows)))
}
