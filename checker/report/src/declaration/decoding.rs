//! Turns the bytes of a file into text.
//!
//! A file is UTF-8, unless its byte order mark says UTF-16. Only the command reads that, by the feature `utf-16`:
//! `encoding_rs` would add seven crates and 2 CPU seconds to the first build of a test.

use std::fmt;

/// The place at which a file stops being text. Both numbers count from 1, the column in characters.
///
/// It is displayed as the rest of a sentence that begins with the file, and has the remedy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotText {
    line: usize,
    column: usize,
}

impl NotText {
    fn after(valid: &str) -> Self {
        let last_line = valid.rsplit('\n').next().unwrap_or_default();
        Self { line: valid.matches('\n').count() + 1, column: last_line.chars().count() + 1 }
    }
}

impl fmt::Display for NotText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { line, column } = self;
        write!(f, "is not UTF-8 text: line {line} has an invalid byte in column {column}; save the file as UTF-8")
    }
}

/// Decodes the content of a file, without its byte order mark.
///
/// # Errors
/// If a byte is invalid in the encoding, or the text has a zero character, as binary data does.
pub fn decode_text(bytes: &[u8]) -> Result<String, NotText> {
    let ValidStart { text, is_whole } = valid_start(bytes);
    match text.split_once('\0') {
        Some((before, _)) => Err(NotText::after(before)),
        None if is_whole => Ok(text),
        None => Err(NotText::after(&text)),
    }
}

/// The text before the first invalid byte.
struct ValidStart {
    text: String,
    /// True if no byte is invalid.
    is_whole: bool,
}

#[cfg(feature = "utf-16")]
fn valid_start(bytes: &[u8]) -> ValidStart {
    let mut decoder = encoding_rs::UTF_8.new_decoder();
    let capacity = decoder.max_utf8_buffer_length_without_replacement(bytes.len());
    let mut text = String::with_capacity(capacity.unwrap_or_default());

    let is_last = true;
    let (result, _) = decoder.decode_to_string_without_replacement(bytes, &mut text, is_last);
    ValidStart { text, is_whole: result == encoding_rs::DecoderResult::InputEmpty }
}

#[cfg(not(feature = "utf-16"))]
fn valid_start(bytes: &[u8]) -> ValidStart {
    let valid = bytes.utf8_chunks().next().map_or("", |chunk| chunk.valid());
    let text = valid.strip_prefix('\u{feff}').unwrap_or(valid).to_owned();
    ValidStart { text, is_whole: valid.len() == bytes.len() }
}
