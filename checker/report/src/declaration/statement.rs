//! Cuts a statement out of the text of a declaration, for a report to quote.

use super::Declaration;
use selvedge_spec::ir::SpanId;
use selvedge_spec::source;

/// The way in which a statement ends. Each also ends before the brace that closes the block around it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Ending {
    /// With the first semicolon outside its own braces.
    Semicolon,
    /// Also before the first block that contains a semicolon: of `Door { initial Open; }` only `Door` remains.
    BeforeBody,
}

impl Declaration {
    /// Returns the text from a span to the end of the file. A span without a position gives the whole text.
    fn text_from(&self, at: SpanId) -> &str {
        // Lines count from 1. Columns count characters, from 0.
        let (line, column) = self.positions.get(at.0 as usize).copied().unwrap_or((1, 0));
        let line_start: usize = self.text.split_inclusive('\n').take(line.saturating_sub(1)).map(str::len).sum();
        let from_line = &self.text[line_start..];
        from_line.char_indices().nth(column).map_or("", |(index, _)| &from_line[index..])
    }

    /// Returns the text from a span to the end of its statement, on one line and without comments.
    pub(crate) fn statement(&self, at: SpanId) -> String {
        let text = self.text_from(at);
        // An outcome that the user has not written, such as a timer's `not_due`, has the span of a `due` clause or of
        // the name of a machine. These have no semicolon of their own.
        let is_heading = text.starts_with("due ") || self.lowered.entities.iter().any(|entity| entity.name.at == at);
        let length = statement_length(text, if is_heading { Ending::BeforeBody } else { Ending::Semicolon });

        let is_comment = |token: &str| token.starts_with("//") || token.starts_with("/*");
        let code: String = tokens(&text[..length]).map(|token| if is_comment(token) { " " } else { token }).collect();
        code.split_whitespace().collect::<Vec<_>>().join(" ")
    }
}

/// Returns the length in bytes of the statement with which a text begins.
fn statement_length(text: &str, ending: Ending) -> usize {
    let mut offset = 0;
    let mut depth = 0_usize;
    let mut outer_block_start = 0;
    for token in tokens(text) {
        match (token, depth) {
            ("{", 0) => {
                outer_block_start = offset;
                depth = 1;
            }
            ("{", _) => depth += 1,
            ("}", 0) => return offset,
            ("}", _) => depth -= 1,
            (";", 0) => return offset + token.len(),
            (";", _) if ending == Ending::BeforeBody => return outer_block_start,
            _ => {}
        }
        offset += token.len();
    }
    text.len()
}

/// Splits a text into comments, strings and single other characters.
fn tokens(mut text: &str) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        let (token, rest) = text.split_at(token_length(text));
        text = rest;
        if token.is_empty() { None } else { Some(token) }
    })
}

/// Returns the length of the comment or the string with which a text begins, or else of its first character.
fn token_length(text: &str) -> usize {
    source::opaque_length(text).max(text.chars().next().map_or(0, char::len_utf8))
}
