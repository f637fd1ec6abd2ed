//! Completion: the document is analysed with an unknown name at the cursor, and the analysis lists the valid names
//! there.

use super::document::Document;
use super::protocol::Position;

/// A name that no declaration contains.
const UNKNOWN: &str = "selvedge_completes_here";

/// The valid names at the cursor, in place of the word that it is in.
pub(super) fn complete(document: &Document, position: Position) -> Vec<String> {
    let is_letter = |letter: char| letter.is_alphanumeric() || letter == '_';
    let cursor = document.offset(position);
    let before = &document.text[..cursor];
    let start = before
        .rfind(|letter| !is_letter(letter))
        .map_or(0, |index| index + before[index..].chars().next().map_or(1, char::len_utf8));
    let rest = &document.text[cursor..];
    let end = cursor + rest.find(|letter| !is_letter(letter)).unwrap_or(rest.len());
    let text = [&document.text[..start], UNKNOWN, &document.text[end..]].concat();
    let begun = u32::try_from(document.text[start..cursor].encode_utf16().count()).unwrap_or(0);
    let start = Position { character: position.character.saturating_sub(begun), ..position };
    Document::new(text, document.is_rust).candidates(start)
}
