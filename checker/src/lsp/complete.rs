//! Completion: the document is analysed with an unknown name at the cursor, and the analysis lists the valid names
//! there.

use super::document::Document;
use super::protocol::Position;

/// A name that no declaration contains.
const UNKNOWN: &str = "selvedge_completes_here";

/// The valid names at the cursor, in place of the word that it is in.
pub(super) fn complete(document: &Document, position: Position) -> Vec<String> {
    let is_letter = |letter: char| letter.is_alphanumeric() || letter == '_';
    let (before, after) = document.text.as_str().split_at(document.text.offset(position));
    let before_word = before.trim_end_matches(is_letter);
    let after_word = after.trim_start_matches(is_letter);

    let typed = &before[before_word.len()..];
    let typed_units = u32::try_from(typed.encode_utf16().count()).unwrap_or(0);
    let word_start = Position { character: position.character.saturating_sub(typed_units), ..position };

    Document::new([before_word, UNKNOWN, after_word].concat(), document.is_rust).candidates(word_start)
}
