//! The horizontal layout of a sequence diagram, in SVG pixels: where its lanes lie, and how much room a text has.

use super::lanes::Lane;
use super::monospace::{chars_in, width_of};

/// The space for the numbers of the steps, left of the lanes.
pub(super) const GUTTER: usize = 24;

/// Up to this many lanes share `PHONE_WIDTH`. More lanes share `PAGE_WIDTH`, within the limits for one lane.
const FEW_LANES: usize = 4;
const PHONE_WIDTH: usize = 368;
const PAGE_WIDTH: usize = 1_080;
/// The limits for one of many lanes. The lower one keeps its heading legible.
const NARROWEST_LANE: usize = 72;
const WIDEST_LANE: usize = 124;

/// The space between an element and its neighbour or the edge.
pub(super) const PADDING: usize = 4;
/// The least x of a text.
pub(super) const LEFT_MARGIN: usize = GUTTER + PADDING;
/// The least and the greatest number of characters in a line next to an arrow.
pub(super) const MIN_CHARS: usize = 32;
pub(super) const MAX_CHARS: usize = 52;

/// The lanes from left to right. They are equally wide.
pub(super) struct Layout<'a> {
    pub(super) lanes: Vec<Lane<'a>>,
    pub(super) lane_width: usize,
}

/// The room for a text.
pub(super) struct TextRoom {
    /// Its left edge.
    pub(super) x: usize,
    /// The number of characters in each line.
    pub(super) max_chars: usize,
}

impl<'a> Layout<'a> {
    pub(super) fn new(lanes: Vec<Lane<'a>>) -> Self {
        let lane_width = if lanes.len() <= FEW_LANES {
            PHONE_WIDTH / lanes.len().max(1)
        } else {
            (PAGE_WIDTH / lanes.len()).clamp(NARROWEST_LANE, WIDEST_LANE)
        };
        Self { lanes, lane_width }
    }

    /// Returns true if the diagram has too many lanes for a phone.
    pub(super) fn is_wide(&self) -> bool {
        self.lanes.len() > FEW_LANES
    }

    pub(super) fn width(&self) -> usize {
        GUTTER + (self.lane_width * self.lanes.len()).max(PHONE_WIDTH) + PADDING
    }

    /// The position of a lane. One that the diagram lacks lies to the right of all others.
    pub(super) fn x(&self, lane: Lane) -> usize {
        let index = self.lanes.iter().position(|other| *other == lane).unwrap_or(self.lanes.len());
        GUTTER + self.lane_width * index + self.lane_width / 2
    }

    /// Returns the room of a text that begins at `left`, or further left if its `wanted` characters would not fit.
    pub(super) fn room(&self, left: usize, wanted: usize) -> TextRoom {
        let right = self.width() - 2 * PADDING;
        let x = left.clamp(LEFT_MARGIN, right - width_of(wanted.clamp(1, MIN_CHARS)));
        TextRoom { x, max_chars: chars_in(right - x).min(MAX_CHARS) }
    }

    /// Replaces in a text each key that is a record by the form in the heading of its lane. So the JSON (`row.wire`)
    /// `{"tenant":"acme","id":7}` becomes `acme/7` (`row.key`).
    pub(super) fn with_plain_keys(&self, content: &str) -> String {
        let mut rows = Vec::new();
        for lane in &self.lanes {
            if let Lane::Row(row) = lane
                && row.wire.starts_with('{')
            {
                rows.push(row);
            }
        }

        // A key can contain another, so the longest is replaced first.
        rows.sort_by_key(|row| std::cmp::Reverse(row.wire.len()));
        rows.iter().fold(content.to_owned(), |content, row| content.replace(&row.wire, &row.key))
    }
}
