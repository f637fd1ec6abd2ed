//! Finds the straight lines that bound some points from above.
//!
//! For `(0, 6)`, `(1, 4)`, `(2, 1)` and `(3, 0)`, the upper convex hull leaves out `(2, 1)`. The three other points lie
//! on `y == -2 * x + 6`, so that is an edge.

use super::templates::MAX_FACTOR;
use std::collections::BTreeMap;

/// The number of points that make a pattern more than an accident.
pub(super) const MIN_POINTS: usize = 3;

/// The line `y == slope * x + offset`.
#[derive(Debug, PartialEq)]
pub(super) struct UpperEdge {
    pub(super) slope: i64,
    pub(super) offset: i64,
}

#[derive(Clone, Copy)]
struct Point {
    x: i128,
    y: i128,
}

impl Point {
    /// Returns true if the point lies strictly below the line between a point to its left and one to its right.
    fn is_below(self, left: Self, right: Self) -> bool {
        // This compares the slopes from `left` to the two others, without a division.
        (self.y - left.y).saturating_mul(right.x - left.x) < (right.y - left.y).saturating_mul(self.x - left.x)
    }
}

/// Lists the edges of the upper convex hull that have a whole slope, and at least [`MIN_POINTS`] points on them. `points`
/// has the `y` for each `x`.
pub(super) fn upper_edges(points: &BTreeMap<i64, i64>) -> Vec<UpperEdge> {
    let mut edges: Vec<_> = upper_hull(points).windows(MIN_POINTS).filter_map(line_through).collect();
    edges.dedup();
    edges
}

/// Lists the points on the hull from left to right, also those within an edge (Andrew's monotone chain).
fn upper_hull(points: &BTreeMap<i64, i64>) -> Vec<Point> {
    let mut hull: Vec<Point> = Vec::new();
    for (&x, &y) in points {
        let next = Point { x: x.into(), y: y.into() };
        while let [.., previous, last] = hull[..]
            && last.is_below(previous, next)
        {
            hull.pop();
        }
        hull.push(next);
    }
    hull
}

/// Returns the line through all of some points, if there is one with a small whole slope.
fn line_through(points: &[Point]) -> Option<UpperEdge> {
    let [first, second, ..] = *points else { return None };
    let slope = (second.y - first.y) / (second.x - first.x);
    if slope.abs() > MAX_FACTOR.into() {
        return None;
    }

    // If the division has rounded the slope, the second point fails this test.
    let offset = first.y - slope * first.x;
    if points.iter().any(|point| point.y != slope * point.x + offset) {
        return None;
    }
    Some(UpperEdge { slope: slope.try_into().ok()?, offset: offset.try_into().ok()? })
}

#[cfg(test)]
mod tests {
    use super::{UpperEdge, upper_edges};
    use std::collections::BTreeMap;

    #[test]
    fn a_planted_edge_is_found_and_no_edge_cuts_off_a_point() {
        let mut random = fastrand::Rng::with_seed(1);
        for _ in 0..200 {
            let planted = UpperEdge { slope: random.i64(-300..300), offset: random.i64(-1000..1000) };
            let mut gap = |x: i64| if x % 7 == 0 { 0 } else { random.i64(0..5) };
            let points: BTreeMap<_, _> = (-10..12).map(|x| (x, planted.slope * x + planted.offset - gap(x))).collect();

            let edges = upper_edges(&points);
            assert!(edges.contains(&planted), "{points:?}");
            assert!(edges.iter().all(|edge| points.iter().all(|(x, y)| *y <= edge.slope * x + edge.offset)));
        }
        assert_eq!(upper_edges(&[(i64::MIN, i64::MAX), (0, i64::MIN), (i64::MAX, i64::MAX)].into()), []);
    }
}
