//! Converts between three ways to name a place in a text.
//!
//! | used by | line | column |
//! |---|---|---|
//! | editors ([`Position`]) | from 0 | from 0, in units of UTF-16 |
//! | the language | from 1 | from 0, in characters |
//! | offsets | none | from the start of the text, in bytes |

use super::protocol::{Position, Range};

/// A text with an index of its lines.
pub(super) struct IndexedText {
    text: String,
    /// The byte offset of each line.
    line_starts: Vec<usize>,
    /// True if each character is one unit of UTF-16, so that editors count columns as the language does.
    has_single_units: bool,
}

impl IndexedText {
    pub(super) fn new(text: String) -> Self {
        let line_starts = std::iter::once(0).chain(text.match_indices('\n').map(|(end, _)| end + 1)).collect();
        let has_single_units = text.is_ascii() || text.chars().all(|letter| letter.len_utf16() == 1);
        Self { text, line_starts, has_single_units }
    }

    pub(super) fn as_str(&self) -> &str {
        &self.text
    }

    pub(super) fn slice(&self, range: Range) -> &str {
        &self.text[self.offset(range.start)..self.offset(range.end)]
    }

    /// Converts a position of the language.
    pub(super) fn editor_position(&self, (line, column): (usize, usize)) -> Position {
        let row = line.saturating_sub(1);
        if self.has_single_units {
            return position_at(row, column);
        }

        let (_, text) = self.line(row);
        position_at(row, text.chars().take(column).map(char::len_utf16).sum())
    }

    /// The offset and the text of a line, without its end. Behind the last line, that is the end of the text.
    fn line(&self, row: usize) -> (usize, &str) {
        let start_of = |row: usize| self.line_starts.get(row).copied().unwrap_or(self.text.len());
        let start = start_of(row);
        (start, self.text[start..start_of(row.saturating_add(1))].trim_end_matches(['\n', '\r']))
    }

    /// The position of a byte offset.
    pub(super) fn position_of(&self, offset: usize) -> Position {
        let offset = self.text.floor_char_boundary(offset);
        let row = self.line_starts.partition_point(|start| *start <= offset) - 1;
        position_at(row, self.text[self.line_starts[row]..offset].encode_utf16().count())
    }

    /// The byte offset of a position, or of the end of its line if the position is behind that.
    pub(super) fn offset(&self, position: Position) -> usize {
        let (start, line) = self.line(position.line as usize);
        let mut units = 0;
        for (index, letter) in line.char_indices() {
            units += letter.len_utf16();
            if units > position.character as usize {
                return start + index;
            }
        }
        start + line.len()
    }
}

fn position_at(line: usize, character: usize) -> Position {
    let small = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
    Position { line: small(line), character: small(character) }
}
