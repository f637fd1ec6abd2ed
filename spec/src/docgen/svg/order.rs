//! Orders the cells of each column to reduce edge crossings.

use super::sheet::{Link, Sheet};

/// The number of sweeps over all columns. The order is usually stable after five.
const SWEEPS: usize = 24;

/// Orders the cells of each column. Ties keep the declared order, so the result is deterministic.
pub(super) fn arrange(sheet: &mut Sheet) {
    let links = sheet.links();
    let by_cell = sheet.by_cell(&links);
    let mut best = sheet.columns.clone();
    let mut fewest = crossings(sheet, &links);
    for sweep in 0..SWEEPS {
        let count = sheet.columns.len();
        for step in 1..count {
            let (column, neighbours) = match sweep % 4 {
                0 => (step, Neighbours::Left),
                1 => (count - 1 - step, Neighbours::Right),
                2 => (step, Neighbours::Both),
                _ => (count - 1 - step, Neighbours::Both),
            };
            sort_column(sheet, &by_cell, column, neighbours);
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
fn sort_column(sheet: &mut Sheet, by_cell: &[Vec<Link>], column: usize, neighbours: Neighbours) {
    let places = places(sheet);
    let mean = |cell: usize| {
        let neighbours = by_cell[cell].iter().filter_map(|link| match neighbours {
            Neighbours::Left | Neighbours::Both if link.right == cell => Some(places[link.left]),
            Neighbours::Right | Neighbours::Both if link.left == cell => Some(places[link.right]),
            _ => None,
        });
        let places: Vec<f64> = neighbours.collect();
        if places.is_empty() { None } else { Some(places.iter().sum::<f64>() / to_f64(places.len())) }
    };
    // A cell without neighbours on this side keeps its position.
    let mut keyed: Vec<_> =
        sheet.columns[column].iter().map(|cell| (mean(*cell).unwrap_or(places[*cell]), *cell)).collect();
    keyed.sort_by(|a, b| a.0.total_cmp(&b.0));
    sheet.columns[column] = keyed.into_iter().map(|(_, cell)| cell).collect();
}

/// Swaps adjacent cells of a column as long as that removes a crossing.
fn exchange_neighbours(sheet: &mut Sheet, by_cell: &[Vec<Link>]) {
    let mut places = places(sheet);
    let mut is_improved = true;
    while std::mem::take(&mut is_improved) {
        for column in &mut sheet.columns {
            for index in 1..column.len() {
                let upper = column[index - 1];
                let lower = column[index];
                // A swap changes only whether a link of one cell crosses a link of the other.
                let between = |places: &[f64]| -> usize {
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
    }
}

/// The number of pairs of links that cross.
fn crossings(sheet: &Sheet, links: &[Link]) -> usize {
    let places = places(sheet);
    let mut gaps = vec![Vec::new(); sheet.columns.len()];
    let mut count = 0;
    for link in links {
        let gap: &mut Vec<&Link> = &mut gaps[sheet.cells[link.left].column];
        count += gap.iter().filter(|other| cross(link, other, &places)).count();
        gap.push(link);
    }
    count
}

/// Returns true if two links between the same columns cross.
fn cross(a: &Link, b: &Link, places: &[f64]) -> bool {
    (places[a.left] - places[b.left]) * (places[a.right] - places[b.right]) < 0.0
}

/// The position of each cell in its column.
fn places(sheet: &Sheet) -> Vec<f64> {
    let mut places = vec![0.0; sheet.cells.len()];
    for column in &sheet.columns {
        for (place, cell) in column.iter().enumerate() {
            places[*cell] = to_f64(place);
        }
    }
    places
}

fn to_f64(count: usize) -> f64 {
    f64::from(u32::try_from(count).unwrap_or(u32::MAX))
}
