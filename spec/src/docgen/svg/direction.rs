//! The direction of a layered drawing.
//!
//! The layout always works from left to right, and its names assume that. A downward drawing is such a layout with the
//! axes exchanged: a column becomes a row, and the space above a line is at its left. Text stays horizontal, so the
//! sizes of cells depend on the direction.

use super::label::{LOOP, Label, UP};
use super::sheet::{LANE, node_size};
use crate::docgen::diagram::Node;

/// The straight part of an edge at a state in a downward drawing. An arrowhead would look askew on its flat curves.
const STUB: f64 = 7.0;

/// The direction in which the ranks follow each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Direction {
    Rightward,
    Downward,
}

/// The space that a cell needs in the layout: along its line, above it and below it.
pub(super) struct Footprint {
    pub(super) width: f64,
    pub(super) up: f64,
    pub(super) down: f64,
}

impl Direction {
    /// Converts a point or a size of the layout to one of the picture.
    pub(super) fn orient(self, (x, y): (f64, f64)) -> (f64, f64) {
        match self {
            Self::Rightward => (x, y),
            Self::Downward => (y, x),
        }
    }

    /// The distance between the two sides of a node at which edges end.
    pub(super) fn node_length(self, node: &Node) -> f64 {
        let (width, half_height) = node_size(node);
        match self {
            Self::Rightward => width,
            Self::Downward => 2.0 * half_height,
        }
    }

    /// The space for a node and its self-loops, which have the labels `loops`.
    pub(super) fn node_footprint(self, node: &Node, loops: &[&Label]) -> Footprint {
        let (width, half_height) = node_size(node);
        let labels_height: f64 = loops.iter().map(|label| label.height()).sum();
        let labels_width = loops.iter().map(|label| label.width()).fold(0.0, f64::max);
        let arc = if loops.is_empty() { 0.0 } else { LOOP };
        match self {
            Self::Rightward => {
                Footprint { width: width.max(labels_width), up: half_height + labels_height + arc, down: half_height }
            }
            Self::Downward => Footprint {
                width: labels_height.max(2.0 * (half_height + STUB)),
                up: width / 2.0 + labels_width + arc,
                down: width / 2.0,
            },
        }
    }

    /// The space for a label: around a horizontal line, or at the right of a vertical one.
    pub(super) fn label_footprint(self, label: &Label) -> Footprint {
        match self {
            Self::Rightward => Footprint { width: label.width(), up: UP, down: label.down() },
            Self::Downward => Footprint { width: label.height(), up: LANE, down: label.width() },
        }
    }
}
