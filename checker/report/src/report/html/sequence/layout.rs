//! The horizontal layout of a sequence diagram, in SVG pixels: where its lanes lie, and how much room a text has.

use super::lanes::Lane;
use super::monospace::{chars_in, width_of};

/// The space for the numbers of the steps, left of the lanes.
pub(super) const GUTTER: usize = 24;
/// The width that up to `FEW_LANES` lanes share, and the width of each if there are more.
const NARROW: usize = 368;
const FEW_LANES: usize = 4;
const LANE: usize = 124;
/// Many lanes shrink to share the width of the page, as far as their headings stay legible.
const WIDE: usize = 1_080;
const NARROWEST_LANE: usize = 72;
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
            NARROW / lanes.len().max(1)
        } else {
            (WIDE / lanes.len()).clamp(NARROWEST_LANE, LANE)
        };
        Self { lanes, lane_width }
    }

    /// Returns true if the diagram has too many lanes for a phone.
    pub(super) fn is_wide(&self) -> bool {
        self.lanes.len() > FEW_LANES
    }

    pub(super) fn width(&self) -> usize {
        GUTTER + (self.lane_width * self.lanes.len()).max(NARROW) + PADDING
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

    /// Writes the keys that are records as the headings of their lanes do.
    pub(super) fn with_plain_keys(&self, content: &str) -> String {
        let mut rows = Vec::new();
        for lane in &self.lanes {
            if let Lane::Row(row) = lane
                && row.wire.starts_with('{')
            {
                rows.push(row);
            }
        }

        // A key can contain another.
        rows.sort_by_key(|row| std::cmp::Reverse(row.wire.len()));
        rows.iter().fold(content.to_owned(), |content, row| content.replace(&row.wire, &row.key))
    }
}
