//! Places cells: vertical positions that keep edges straight, and column widths with space for their curves.

use super::direction::Direction;
use super::sheet::{Content, Link, Sheet};
use super::{PAGE_WIDTH, straighten};

/// The number of rounds that move cells towards their neighbours. Positions are stable much earlier.
const ROUNDS: usize = 120;
/// The minimum distance between two cells of a column.
const GAP: f64 = 12.0;
/// The minimum distance between a state and another cell.
const STATE_GAP: f64 = 22.0;
/// The space for curves between two columns: minimum, maximum, and share of the curves' height.
const BEND: (f64, f64, f64) = (26.0, 70.0, 0.3);
/// The same for a downward drawing, whose curves lead around whole lines of text and would make it very long.
const DOWNWARD_BEND: (f64, f64, f64) = (10.0, 64.0, 0.2);

/// Computes the preferred vertical position of a cell.
type Wish = fn(&Sheet, &[Link], usize) -> f64;

/// The left and right border of every column, and the size of the diagram.
pub(super) struct Frame {
    pub(super) columns: Vec<(f64, f64)>,
    pub(super) width: f64,
    pub(super) height: f64,
}

/// Computes the vertical position of every cell and the borders of every column.
pub(super) fn place(sheet: &mut Sheet, margin: f64) -> Frame {
    let links = sheet.links();
    let by_cell = sheet.by_cell(&links);
    let unlinked = sheet.by_cell(&[]);
    let reach = reach(sheet, margin);
    for column in 0..sheet.columns.len() {
        settle(sheet, &unlinked, column, balanced, reach);
    }
    for round in 0..ROUNDS {
        let count = sheet.columns.len();
        for step in 0..count {
            settle(sheet, &by_cell, if round % 2 == 0 { step } else { count - 1 - step }, balanced, reach);
        }
    }
    for column in (1..sheet.columns.len()).step_by(2) {
        settle(sheet, &by_cell, column, straight, reach);
    }
    if sheet.direction == Direction::Downward {
        straighten::routes(sheet, reach);
        straighten::leaves(sheet, &by_cell, reach);
    }
    let top = sheet.cells.iter().map(|cell| cell.y - cell.up).fold(f64::INFINITY, f64::min);
    for cell in &mut sheet.cells {
        cell.y += margin - top;
    }
    let height = sheet.cells.iter().map(|cell| cell.y + cell.down).fold(0.0, f64::max) + margin;
    let columns = borders(sheet, &by_cell, margin);
    let width = columns.last().map_or(0.0, |column| column.1) + margin;
    Frame { columns, width, height }
}

/// The distance from position 0 within which all cells stay. It keeps a downward drawing as narrow as a page, or as its
/// fullest column.
fn reach(sheet: &Sheet, margin: f64) -> f64 {
    if sheet.direction == Direction::Rightward {
        return f64::INFINITY;
    }
    let heights = sheet.columns.iter().map(|cells| packed_height(sheet, cells));
    heights.fold(PAGE_WIDTH - 2.0 * margin, f64::max) / 2.0
}

/// The height of a column whose cells are as close as possible.
fn packed_height(sheet: &Sheet, cells: &[usize]) -> f64 {
    let (Some(first), Some(last)) = (cells.first(), cells.last()) else { return 0.0 };
    let between: f64 = cells.windows(2).map(|pair| distance(sheet, pair[0], pair[1])).sum();
    sheet.cells[*first].up + between + sheet.cells[*last].down
}

/// Moves the cells of a column to the positions closest to their preferred ones that keep their order and distances.
fn settle(sheet: &mut Sheet, by_cell: &[Vec<Link>], column: usize, wish: Wish, reach: f64) {
    let cells = &sheet.columns[column];
    let (Some(first), Some(last)) = (cells.first(), cells.last()) else { return };
    let mut shift = 0.0;
    let mut shifts = Vec::with_capacity(cells.len());
    let mut wishes = Vec::with_capacity(cells.len());
    for (index, cell) in cells.iter().enumerate() {
        if index > 0 {
            shift += distance(sheet, cells[index - 1], *cell);
        }
        shifts.push(shift);
        wishes.push(wish(sheet, &by_cell[*cell], *cell) - shift);
    }
    let least = sheet.cells[*first].up - reach;
    let most = reach - sheet.cells[*last].down - shift;
    for ((cell, at), shift) in cells.clone().into_iter().zip(ascending(&wishes)).zip(shifts) {
        sheet.cells[cell].y = at.max(least).min(most) + shift;
    }
}

/// The position at which a cell's edges would be straight on average.
fn balanced(sheet: &Sheet, links: &[Link], cell: usize) -> f64 {
    mean(pulls(sheet, links, cell).map(|(height, _)| height)).unwrap_or(sheet.cells[cell].y)
}

/// The position at which a label's edge would be straight at the end that fewer edges share. Edges that fan out from a
/// state cannot all be straight there, but each can be straight at its other end.
fn straight(sheet: &Sheet, links: &[Link], cell: usize) -> f64 {
    let least = pulls(sheet, links, cell).map(|(_, share)| share).min();
    let quiet = pulls(sheet, links, cell).filter(|(_, share)| Some(*share) == least);
    mean(quiet.map(|(height, _)| height)).unwrap_or(sheet.cells[cell].y)
}

/// For each link of a cell: the position that would make it straight, and the number of edges that share its other
/// end.
fn pulls(sheet: &Sheet, links: &[Link], cell: usize) -> impl Iterator<Item = (f64, usize)> {
    links.iter().filter_map(move |link| {
        if cell == link.left {
            Some((sheet.cells[link.right].y + link.right_offset - link.left_offset, link.right_share))
        } else if cell == link.right {
            Some((sheet.cells[link.left].y + link.left_offset - link.right_offset, link.left_share))
        } else {
            None
        }
    })
}

fn mean(heights: impl Iterator<Item = f64>) -> Option<f64> {
    let (sum, count) = heights.fold((0.0, 0.0), |(sum, count), height| (sum + height, count + 1.0));
    (count > 0.0).then(|| sum / count)
}

/// The minimum distance between the positions of two adjacent cells.
pub(super) fn distance(sheet: &Sheet, upper: usize, lower: usize) -> f64 {
    let is_state = |cell: usize| matches!(sheet.cells[cell].content, Content::Node(_));
    let gap = if is_state(upper) || is_state(lower) { STATE_GAP } else { GAP };
    sheet.cells[upper].down + gap + sheet.cells[lower].up
}

/// The ascending sequence closest to `wishes` (isotonic regression by least squares).
fn ascending(wishes: &[f64]) -> Vec<f64> {
    let mut blocks: Vec<(f64, usize)> = Vec::new();
    for wish in wishes {
        let (mut sum, mut count) = (*wish, 1);
        while let Some((last, size)) = blocks.last().copied() {
            if last / to_f64(size) <= sum / to_f64(count) {
                break;
            }
            blocks.pop();
            sum += last;
            count += size;
        }
        blocks.push((sum, count));
    }
    blocks.into_iter().flat_map(|(sum, count)| std::iter::repeat_n(sum / to_f64(count), count)).collect()
}

/// The left and right border of each column: the width of its widest cell, and space for the highest curve between two
/// columns.
fn borders(sheet: &Sheet, by_cell: &[Vec<Link>], margin: f64) -> Vec<(f64, f64)> {
    let mut left = margin;
    let mut borders = Vec::with_capacity(sheet.columns.len());
    for cells in &sheet.columns {
        let width = cells.iter().map(|cell| sheet.cells[*cell].width).fold(0.0, f64::max);
        borders.push((left, left + width));
        let links = cells.iter().flat_map(|cell| by_cell[*cell].iter().filter(move |link| link.left == *cell));
        let rises = links.map(|link| {
            (sheet.cells[link.left].y + link.left_offset - sheet.cells[link.right].y - link.right_offset).abs()
        });
        let (least, most, share) = match sheet.direction {
            Direction::Rightward => BEND,
            Direction::Downward => DOWNWARD_BEND,
        };
        left += width + (least + share * rises.fold(0.0, f64::max)).min(most);
    }
    borders
}

fn to_f64(count: usize) -> f64 {
    f64::from(u32::try_from(count).unwrap_or(u32::MAX))
}

#[cfg(test)]
mod tests {
    use super::ascending;

    #[test]
    fn neighbours_out_of_order_share_their_mean() {
        assert_eq!(ascending(&[1.0, 5.0, 3.0, 10.0]), [1.0, 4.0, 4.0, 10.0]);
        assert_eq!(ascending(&[3.0, 2.0, 1.0]), [2.0, 2.0, 2.0]);
        assert_eq!(ascending(&[1.0, 2.0, 3.0]), [1.0, 2.0, 3.0]);
    }
}
