//! Orders the cells of each column to reduce edge crossings.

use super::sheet::{Link, Sheet};

/// The number of sweeps over all columns. The order is usually stable after five.
const SWEEPS: usize = 24;

/// The most passes over all columns that swap adjacent cells after a sweep.
const PASSES: usize = 8;

/// Orders the cells of each column. Ties keep the declared order, so the result is deterministic.
pub(super) fn arrange(sheet: &mut Sheet) {
    let links = sheet.links();
    let by_cell = sheet.by_cell(&links);
    let mut best = sheet.columns.clone();
    let mut fewest = crossings(sheet, &links);
    for sweep in 0..SWEEPS {
        let count = sheet.columns.len();
        let mut places = sheet.places();
        for step in 1..count {
            let (column, neighbours) = match sweep % 4 {
                0 => (step, Neighbours::Left),
                1 => (count - 1 - step, Neighbours::Right),
                2 => (step, Neighbours::Both),
                _ => (count - 1 - step, Neighbours::Both),
            };
            sort_column(&mut sheet.columns[column], &mut places, &by_cell, neighbours);
        }
        exchange_neighbours(sheet, &by_cell);
        let now = crossings(sheet, &links);
        if now < fewest {
            fewest = now;
            best.clone_from(&sheet.columns);
        }
    }
    sheet.columns = best;
}

/// The neighbours that determine the position of a cell.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Neighbours {
    Left,
    Right,
    Both,
}

/// Sorts a column by the mean position of each cell's neighbours.
fn sort_column(column: &mut Vec<usize>, places: &mut [usize], by_cell: &[Vec<Link>], neighbours: Neighbours) {
    let mean = |cell: usize| {
        let neighbours = by_cell[cell].iter().filter_map(|link| match neighbours {
            Neighbours::Left | Neighbours::Both if link.right == cell => Some(places[link.left]),
            Neighbours::Right | Neighbours::Both if link.left == cell => Some(places[link.right]),
            _ => None,
        });
        let (sum, count) = neighbours.fold((0, 0), |(sum, count), place| (sum + place, count + 1));
        // A cell without neighbours on this side keeps its position.
        if count == 0 { to_f64(places[cell]) } else { to_f64(sum) / to_f64(count) }
    };
    let mut keyed: Vec<_> = column.iter().map(|cell| (mean(*cell), *cell)).collect();
    keyed.sort_by(|a, b| a.0.total_cmp(&b.0));
    *column = keyed.into_iter().map(|(_, cell)| cell).collect();
    column.iter().enumerate().for_each(|(place, cell)| places[*cell] = place);
}

/// Swaps adjacent cells of a column as long as that removes a crossing.
fn exchange_neighbours(sheet: &mut Sheet, by_cell: &[Vec<Link>]) {
    let mut places = sheet.places();
    for _ in 0..PASSES {
        let mut is_improved = false;
        for column in &mut sheet.columns {
            for index in 1..column.len() {
                let upper = column[index - 1];
                let lower = column[index];
                // A swap changes only whether a link of one cell crosses a link of the other.
                let between = |places: &[usize]| -> usize {
                    let on_same_side = |a: &Link, b: &Link| (a.left == upper) == (b.left == lower);
                    let crossed =
                        |a| by_cell[lower].iter().filter(|b| on_same_side(a, b) && cross(a, b, places)).count();
                    by_cell[upper].iter().map(crossed).sum()
                };
                let before = between(&places);
                places.swap(upper, lower);
                if between(&places) < before {
                    column.swap(index - 1, index);
                    is_improved = true;
                } else {
                    places.swap(upper, lower);
                }
            }
        }
        if !is_improved {
            return;
        }
    }
}

/// The number of pairs of links that cross.
fn crossings(sheet: &Sheet, links: &[Link]) -> usize {
    let places = sheet.places();
    let ends = links.iter().map(|link| (sheet.cells[link.left].column, places[link.left], places[link.right]));
    let mut ends: Vec<_> = ends.collect();
    ends.sort_unstable();
    let mut count = 0;
    for gap in ends.chunk_by(|one, other| one.0 == other.0) {
        // A link crosses those that start above it and end below it. These are their right ends, sorted.
        let mut earlier: Vec<usize> = Vec::new();
        for (.., right) in gap {
            let above = earlier.partition_point(|other| other <= right);
            count += earlier.len() - above;
            earlier.insert(above, *right);
        }
    }
    count
}

/// Returns true if two links between the same columns cross.
fn cross(a: &Link, b: &Link, places: &[usize]) -> bool {
    let left = places[a.left].cmp(&places[b.left]);
    left.is_ne() && left == places[b.right].cmp(&places[a.right])
}

fn to_f64(count: usize) -> f64 {
    f64::from(u32::try_from(count).unwrap_or(u32::MAX))
}
