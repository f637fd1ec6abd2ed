//! Enlarges a region for each cell, until no step leads out of the regions.
//!
//! Each dart adds 1 to `darts`, and up to 60 to `score`. After one dart, the convex hull has the facets `score <= 60 * darts` and
//! `darts <= 1`. After two, the first is the same, and the second has moved. *Widening* keeps what is stable, and lets the rest
//! jump to the next *threshold*. Here that is `darts <= 3`, which holds after any step with the guard `darts < 3`.
//!
//! The analysis divides the rows into *cells*, such as "in `Open` with `fill < 56`". The *region* of a cell is a set of
//! linear inequalities, such as `padding - fill <= 8`, whose left side is a *direction* and whose right side is a
//! *limit*. A *clause* is the Horn clause for an outcome, or for a violation of the *goal*, the rule to prove. The
//! result is only a guess, which the induction has to prove.

use super::affine::{Affine, Direction};
use super::cone::Generators;
use super::directions::{simple_facets, thresholds, weight};
use super::polyhedron::Polyhedron;
use super::steps::{RowCell, StepImage, Steps};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of cells of an analysis.
const MAX_CELLS: usize = 600;

/// The number of times that a back edge enlarges a region from one widening to the next. In between, the hull shows new
/// facets.
const WIDENING_PERIOD: usize = 3;

/// The number of enlargements after which a back edge always widens, so that the analysis ends.
const MAX_JOINS: usize = 12;

/// The least limit that a hull ignores. It is the end of a type, and would only give facets with huge factors.
const FAR: i64 = 1 << 30;

/// The upper limits of some sums.
pub(super) type Region = BTreeMap<Direction, i64>;

pub(super) type CellRegions = BTreeMap<RowCell, Region>;

/// A cell that some step has reached.
struct Reached<'a> {
    cell: RowCell,
    region: Region,
    /// The rows of the region; `None` if the known facts leave none.
    rows: Option<Polyhedron<'a>>,
}

/// The clauses with the same number of resets, applied to one region. A *reset* is an assignment such as `count = 0`.
///
/// Those with fewer resets go first. They are the inner loops, and the facet `total <= 300 * rounds` shows only after a round
/// has got to 300.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Expansion {
    resets: usize,
    /// The position of the region in `Fixpoint::reached`.
    source: usize,
}

/// A clause of an expansion, with the position of a cell to which it leads.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct CellEdge {
    expansion: Expansion,
    clause: usize,
    target: usize,
}

struct Fixpoint<'s, 'a> {
    steps: &'s Steps<'a>,
    thresholds: BTreeMap<Direction, BTreeSet<i64>>,
    /// The numbers after each case of each step.
    updates: BTreeSet<Vec<Affine>>,
    /// In the order of their discovery.
    reached: Vec<Reached<'a>>,
    positions: BTreeMap<RowCell, usize>,
    open: BTreeSet<Expansion>,
    /// The number of times that each back edge has enlarged the region of its target.
    growths: BTreeMap<CellEdge, usize>,
}

/// Returns regions with all reachable rows; `None` if they include a row that breaks the goal, or take too much work.
pub(super) fn reachable(steps: &Steps<'_>) -> Option<CellRegions> {
    let (reached, positions, open, growths) = Default::default();
    let postconditions = steps.postconditions()?;
    let thresholds = thresholds(steps, &postconditions);
    let updates = postconditions.into_iter().map(|postcondition| postcondition.after).collect();
    let mut fixpoint = Fixpoint { steps, thresholds, updates, reached, positions, open, growths };
    fixpoint.add_all(None, steps.first_rows()?)?;
    while let Some(expansion) = fixpoint.open.pop_first() {
        if let Reached { cell, rows: Some(rows), .. } = &fixpoint.reached[expansion.source] {
            fixpoint.add_all(Some(expansion), steps.successors(&steps.changing[&expansion.resets], cell, rows)?)?;
        }
    }
    Some(fixpoint.reached.into_iter().map(|reached| (reached.cell, reached.region)).collect())
}

impl Fixpoint<'_, '_> {
    /// Adds the rows to which an expansion leads, or the newly created rows if there is no expansion. Returns `None` if
    /// the analysis fails: a region may break the goal, or a budget is used up.
    fn add_all(&mut self, expansion: Option<Expansion>, successors: Vec<StepImage>) -> Option<()> {
        let mut grown = BTreeSet::new();
        for StepImage { clause, cell, rows } in successors {
            if self.reached.len() > MAX_CELLS || self.steps.work.is_used_up() {
                return None;
            }

            let target = *self.positions.entry(cell.clone()).or_insert(self.reached.len());
            match self.reached.get(target).map(|reached| &reached.region) {
                None => self.reached.push(Reached { cell, region: self.region_of(&rows), rows: None }),
                Some(region) if contains(self.steps, region, &rows) => continue,
                Some(region) => {
                    self.reached[target].region = match expansion {
                        Some(expansion) if self.should_widen(CellEdge { expansion, clause, target }, &rows) => {
                            self.widened(region, &rows, &self.utmost(expansion.source, clause, &cell)?)
                        }
                        _ => self.joined(region, &rows),
                    };
                }
            }
            grown.insert((clause, target));
        }

        // Each cycle has a step that does not lead to a later cell, so it is enough to widen there.
        for (clause, target) in grown.iter().copied() {
            if let Some(expansion) = expansion.filter(|expansion| target <= expansion.source) {
                *self.growths.entry(CellEdge { expansion, clause, target }).or_default() += 1;
            }
        }
        let targets: BTreeSet<_> = grown.into_iter().map(|(_, target)| target).collect();
        targets.into_iter().try_for_each(|target| self.reopen(target))
    }

    /// Returns true if an edge should add rows to the region of its target by widening, and not by the convex hull.
    fn should_widen(&self, edge: CellEdge, rows: &Generators) -> bool {
        let count = 1 + self.growths.get(&edge).unwrap_or(&0);
        let region = &self.reached[edge.target].region;
        count.is_multiple_of(WIDENING_PERIOD) && self.keep_equations(region, rows) || count > MAX_JOINS
    }

    /// Plans the steps from a region that has grown. Returns `None` if it may break the goal.
    fn reopen(&mut self, source: usize) -> Option<()> {
        self.open.extend(self.steps.changing.keys().map(|resets| Expansion { resets: *resets, source }));
        let Reached { cell, region, rows } = &mut self.reached[source];
        *rows = rows_of(self.steps, cell, region);
        rows.iter().all(|rows| self.steps.are_safe(cell, rows)).then_some(())
    }

    /// Returns true if some rows satisfy the equations of a region. Only the hull can replace a broken one.
    fn keep_equations(&self, region: &Region, rows: &Generators) -> bool {
        let mut equations =
            region.iter().filter(|(sum, limit)| region.get(&sum.negated()) == limit.checked_neg().as_ref());
        equations.all(|(sum, limit)| rows.range(sum, self.steps.work).1 <= *limit)
    }

    /// Returns true if some step changes numbers of a sum, but not the sum. Such a sum is likely to stay within a limit.
    fn is_conserved(&self, sum: &Direction) -> bool {
        self.steps.work.add(8 * self.updates.len());
        self.updates.iter().any(|after| {
            let changes_part = sum.terms().any(|(variable, _)| after[variable] != Affine::variable(variable));
            changes_part && sum.substituted(after).as_ref() == Some(sum)
        })
    }

    fn region_of(&self, rows: &Generators) -> Region {
        self.limits(rows, simple_facets(self.steps, rows))
    }

    /// Returns the limits of some rows in some directions, and in those of the thresholds.
    fn limits(&self, rows: &Generators, mut directions: BTreeSet<Direction>) -> Region {
        directions.extend(self.thresholds.keys().cloned());
        let limits = directions.into_iter().map(|direction| (rows.range(&direction, self.steps.work).1, direction));
        limits.filter(|(limit, _)| *limit < i64::MAX).map(|(limit, direction)| (direction, limit)).collect()
    }

    /// Returns the convex hull, without the facets that are not simple.
    fn joined(&self, region: &Region, rows: &Generators) -> Region {
        let added = self.region_of(rows);
        let [old, new] =
            [region, &added].map(|it| polyhedron(self.steps, it.iter().filter(|(_, limit)| **limit < FAR)));
        let mut directions = simple_facets(self.steps, &old.generators().hull(new.generators()));

        let stable = region.iter().filter(|(direction, limit)| rows.range(direction, self.steps.work).1 <= **limit);
        let stable: Region = stable.map(|(direction, limit)| (direction.clone(), *limit)).collect();
        // The facet that replaces an earlier one is often not simple. Without the earlier one, nothing would be left of either.
        let earlier = region.iter().chain(&added).filter(|(it, limit)| **limit >= FAR || self.is_conserved(it));
        directions.extend(earlier.map(|(direction, _)| direction.clone()));
        directions.extend(directions.clone().iter().filter(|it| self.is_conserved(it)).map(Direction::negated));

        let mut joined = self.limits(&polyhedron(self.steps, region).generators().hull(rows), directions);
        joined.extend(stable);
        joined
    }

    /// Returns all rows of `target` to which a clause can lead from the cell `source`, however far the region of
    /// `source` grows.
    fn utmost(&self, source: usize, clause: usize, target: &RowCell) -> Option<Generators> {
        let cell = &self.reached[source].cell;
        let successors = self.steps.successors(&[clause], cell, &rows_of(self.steps, cell, &Region::new())?)?;
        Some(
            successors.iter().filter(|it| it.cell == *target).fold(Generators::default(), |all, it| all.hull(&it.rows)),
        )
    }

    /// Moves each limit that some rows exceed to the next threshold, to 0 or to that of the `utmost` rows, or else drops it.
    fn widened(&self, region: &Region, rows: &Generators, utmost: &Generators) -> Region {
        let mut widened = Region::new();
        for (direction, limit) in region {
            let (_, needed) = rows.range(direction, self.steps.work);
            // A limit that comes from the ends of types would only add vertices.
            let last = Some(utmost.range(direction, self.steps.work).1).filter(|it| *it < i16::MAX.into());
            let thresholds = self.thresholds.get(direction).into_iter().flatten().chain([limit, &0]).chain(&last);
            if let Some(next) = thresholds.filter(|it| **it >= needed.max(*limit)).min() {
                widened.insert(direction.clone(), *next);
            }
        }
        widened
    }
}

pub(super) fn contains(steps: &Steps<'_>, region: &Region, rows: &Generators) -> bool {
    region.iter().all(|(direction, limit)| rows.range(direction, steps.work).1 <= *limit)
}

pub(super) fn rows_of<'a>(steps: &Steps<'a>, cell: &RowCell, region: &Region) -> Option<Polyhedron<'a>> {
    let mut rows = polyhedron(steps, region);
    for (partition, interval) in steps.precision.partitions.iter().zip(&cell.intervals) {
        rows = rows.within(&partition.sum, *interval)?;
    }
    steps.with_known_facts(cell, rows)
}

fn polyhedron<'a, 'r>(steps: &Steps<'a>, limits: impl IntoIterator<Item = (&'r Direction, &'r i64)>) -> Polyhedron<'a> {
    // If some limits are too costly, the plain ones should not be among them.
    let by_weight: BTreeSet<_> =
        limits.into_iter().map(|(direction, limit)| (weight(direction), direction, limit)).collect();
    let mut rows = steps.whole();
    for (_, direction, limit) in by_weight {
        rows.cut(direction, *limit);
    }
    rows
}
