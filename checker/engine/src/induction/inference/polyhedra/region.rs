//! Sets of rows that are given by linear inequalities, and their conversion to polyhedra.

use super::affine::Direction;
use super::applied_clause::RowCell;
use super::cone::Generators;
use super::directions::weight;
use super::polyhedron::Polyhedron;
use super::steps::Steps;
use std::collections::{BTreeMap, BTreeSet};

/// The upper limits of some sums.
pub(super) type Region = BTreeMap<Direction, i64>;

pub(super) type CellRegions = BTreeMap<RowCell, Region>;

/// Returns true if some rows satisfy all inequalities of a region.
pub(super) fn contains(steps: &Steps<'_>, region: &Region, rows: &Generators) -> bool {
    region.iter().all(|(direction, limit)| rows.range(direction, steps.work).1 <= *limit)
}

/// Returns the rows of a cell that lie in a region and satisfy the known facts; `None` if there are none.
pub(super) fn rows_of<'a>(steps: &Steps<'a>, cell: &RowCell, region: &Region) -> Option<Polyhedron<'a>> {
    let mut rows = polyhedron(steps, region);
    for (partition, interval) in steps.precision.partitions.iter().zip(&cell.intervals) {
        rows = rows.within(&partition.sum, *interval)?;
    }
    steps.with_known_facts(cell, rows)
}

/// Returns the polyhedron of some inequalities.
pub(super) fn polyhedron<'a, 'r>(
    steps: &Steps<'a>,
    limits: impl IntoIterator<Item = (&'r Direction, &'r i64)>,
) -> Polyhedron<'a> {
    // A polyhedron ignores further inequalities once it is too complex, so the simplest go first.
    let by_weight: BTreeSet<_> =
        limits.into_iter().map(|(direction, limit)| (weight(direction), direction, limit)).collect();
    let mut rows = steps.whole();
    for (_, direction, limit) in by_weight {
        rows.keep_at_most(direction, *limit);
    }
    rows
}
