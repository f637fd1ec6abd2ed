//! Converts between three ways to name a place in a text.
//!
//! | used by | line | column |
//! |---|---|---|
//! | editors ([`Position`]) | from 0 | from 0, in units of UTF-16 |
//! | the language | from 1 | from 0, in characters |
//! | offsets | none | from the start of the text, in bytes |

use super::protocol::{Position, Range};
use line_index::{LineCol, LineIndex, TextSize, WideEncoding, WideLineCol};

/// A text with an index of its lines.
pub(super) struct IndexedText {
    text: String,
    index: LineIndex,
}

impl IndexedText {
    pub(super) fn new(text: String) -> Self {
        Self { index: LineIndex::new(&text), text }
    }

    pub(super) fn as_str(&self) -> &str {
        &self.text
    }

    pub(super) fn slice(&self, range: Range) -> &str {
        &self.text[self.offset(range.start)..self.offset(range.end)]
    }

    /// Converts a position of the language.
    pub(super) fn editor_position(&self, (line, column): (usize, usize)) -> Position {
        let place = WideLineCol { line: small(line.saturating_sub(1)), col: small(column) };
        let in_bytes = self.index.to_utf8(WideEncoding::Utf32, place);
        self.in_editor_units(in_bytes.unwrap_or(LineCol { line: place.line, col: place.col }))
    }

    /// The position of a byte offset.
    pub(super) fn position_of(&self, offset: usize) -> Position {
        let offset = TextSize::new(small(self.text.floor_char_boundary(offset)));
        self.in_editor_units(self.index.line_col(offset))
    }

    fn in_editor_units(&self, place: LineCol) -> Position {
        let character = self.index.to_wide(WideEncoding::Utf16, place).map_or(place.col, |wide| wide.col);
        Position { line: place.line, character }
    }

    /// The byte offset of a position, or of the end of its line if the position is behind that.
    pub(super) fn offset(&self, position: Position) -> usize {
        let Some(range) = self.index.line(position.line) else { return self.text.len() };
        let line = self.text[range].trim_end_matches(['\n', '\r']);

        let place = WideLineCol { line: position.line, col: position.character };
        let column = self.index.to_utf8(WideEncoding::Utf16, place).map_or(line.len(), |place| place.col as usize);
        usize::from(range.start()) + line.floor_char_boundary(column)
    }
}

fn small(count: usize) -> u32 {
    u32::try_from(count).unwrap_or(u32::MAX)
}
