//! Enlarges a region for each cell, until no step leads out of the regions.
//!
//! The analysis starts with the rows that are created. Whenever a region grows, it applies the clauses to it again, and
//! adds the resulting rows to the regions of their cells. Usually it joins them. A counter would then grow by one step
//! at a time, so on a cycle it sometimes widens.

use super::applied_clause::RowCell;
use super::cone::Generators;
use super::failure::Failure;
use super::join::Joiner;
use super::polyhedron::Polyhedron;
use super::region::{CellRegions, Region, contains, rows_of};
use super::steps::{StepImage, Steps};
use super::thresholds::Thresholds;
use super::widening::{should_widen, widened};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of cells of an analysis.
const MAX_CELLS: usize = 600;

/// The number of a cell in the order of discovery, which is its index in `Fixpoint::reached`.
type Position = usize;

/// A cell that some step has reached.
struct Reached<'a> {
    cell: RowCell,
    region: Region,
    /// The rows of the region, as `reopen` has last computed them; `None` before that, or if the known facts leave none.
    rows: Option<Polyhedron<'a>>,
}

/// The task of applying to one region all clauses with a certain number of *resets*, such as `count = 0`.
///
/// Tasks with fewer resets go first, because these clauses are the inner loops. The inequality `total <= 300 * rounds`
/// shows only after one round has got to 300.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct RegionTask {
    resets: usize,
    source: Position,
}

/// A step by a clause to its own cell or an earlier one. Each cycle has such a step, so it is enough to widen there.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct BackEdge {
    source: Position,
    clause: usize,
    target: Position,
}

impl BackEdge {
    /// Returns `None` if the step leads to a later cell.
    fn new(source: Position, clause: usize, target: Position) -> Option<Self> {
        if target <= source { Some(Self { source, clause, target }) } else { None }
    }
}

/// The state of an analysis.
struct Fixpoint<'s, 'a> {
    steps: &'s Steps<'a>,
    /// The limits to which widening jumps.
    thresholds: &'s Thresholds,
    joiner: Joiner<'s, 'a>,
    reached: Vec<Reached<'a>>,
    positions: BTreeMap<RowCell, Position>,
    open: BTreeSet<RegionTask>,
    /// For each back edge, the number of tasks in which it has enlarged the region of its target.
    growths: BTreeMap<BackEdge, usize>,
}

/// Returns regions that contain all reachable rows, and none that breaks the goal.
pub(super) fn reachable(steps: &Steps<'_>) -> Result<CellRegions, Failure> {
    let postconditions = steps.postconditions()?;
    let thresholds = Thresholds::new(steps, &postconditions);
    let mut fixpoint = Fixpoint {
        steps,
        thresholds: &thresholds,
        joiner: Joiner::new(steps, &thresholds, postconditions),
        reached: Vec::new(),
        positions: BTreeMap::new(),
        open: BTreeSet::new(),
        growths: BTreeMap::new(),
    };

    fixpoint.add_all(None, steps.first_rows()?)?;
    while let Some(RegionTask { resets, source }) = fixpoint.open.pop_first() {
        if let Reached { cell, rows: Some(rows), .. } = &fixpoint.reached[source] {
            let clauses_of_task = &steps.changing[&resets];
            let successors = steps.successors(clauses_of_task, cell, rows)?;
            fixpoint.add_all(Some(source), successors)?;
        }
    }
    Ok(fixpoint.reached.into_iter().map(|reached| (reached.cell, reached.region)).collect())
}

impl Fixpoint<'_, '_> {
    /// Adds the rows to which steps lead from the cell at `source`. Newly created rows have no source.
    fn add_all(&mut self, source: Option<Position>, images: Vec<StepImage>) -> Result<(), Failure> {
        let mut grown_cells = BTreeSet::new();
        let mut growing_edges = BTreeSet::new();
        for StepImage { clause, cell, rows } in images {
            if self.reached.len() > MAX_CELLS {
                return Err(Failure::TooManyCells);
            }
            if self.steps.work.is_used_up() {
                return Err(Failure::OutOfWork);
            }

            let Some(&target) = self.positions.get(&cell) else {
                grown_cells.insert(self.discover(cell, &rows));
                continue;
            };
            let region = &self.reached[target].region;
            if contains(self.steps, region, &rows) {
                continue;
            }

            let back_edge = source.and_then(|source| BackEdge::new(source, clause, target));
            self.reached[target].region = self.enlarged(region, &rows, back_edge)?;
            grown_cells.insert(target);
            growing_edges.extend(back_edge);
        }

        for edge in growing_edges {
            *self.growths.entry(edge).or_default() += 1;
        }
        grown_cells.into_iter().try_for_each(|position| self.reopen(position))
    }

    /// Adds a cell with its first rows, and returns its position.
    fn discover(&mut self, cell: RowCell, rows: &Generators) -> Position {
        let position = self.reached.len();
        self.positions.insert(cell.clone(), position);
        self.reached.push(Reached { cell, region: self.joiner.region_of(rows), rows: None });
        position
    }

    /// Adds rows to a region. It widens if they come by a back edge that is due for that, and else it joins.
    fn enlarged(&self, region: &Region, rows: &Generators, back_edge: Option<BackEdge>) -> Result<Region, Failure> {
        let work = self.steps.work;
        if let Some(edge) = back_edge {
            let growths = self.growths.get(&edge).copied().unwrap_or(0);
            if should_widen(growths, region, rows, work) {
                return Ok(widened(region, rows, &self.utmost_rows(edge)?, self.thresholds, work));
            }
        }
        Ok(self.joiner.joined(region, rows))
    }

    /// Returns all rows to which a back edge can lead, however far the region of its source grows.
    fn utmost_rows(&self, edge: BackEdge) -> Result<Generators, Failure> {
        let source = &self.reached[edge.source].cell;
        let target = &self.reached[edge.target].cell;
        let whole_cell = rows_of(self.steps, source, &Region::new()).ok_or(Failure::NoRows)?;
        let images = self.steps.successors(&[edge.clause], source, &whole_cell)?;
        let in_target = images.iter().filter(|image| image.cell == *target);
        Ok(in_target.fold(Generators::default(), |all, image| all.hull(&image.rows)))
    }

    /// Plans the steps from a region that has grown, renews its rows, and checks them against the goal.
    fn reopen(&mut self, source: Position) -> Result<(), Failure> {
        self.open.extend(self.steps.changing.keys().map(|resets| RegionTask { resets: *resets, source }));

        let Reached { cell, region, rows } = &mut self.reached[source];
        *rows = rows_of(self.steps, cell, region);
        match rows {
            Some(rows) if !self.steps.are_safe(cell, rows) => Err(Failure::GoalMayBreak),
            _ => Ok(()),
        }
    }
}
