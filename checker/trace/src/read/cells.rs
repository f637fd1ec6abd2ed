//! Splits a line of CSV into cells.
//!
//! The crate `csv` does not say whether a cell had quotes, which is how databases tell the empty text from an absent
//! value. And it lets a quote that is not closed take in the rest of the file.

use super::members::{Member, Quotes};
use std::borrow::Cow;

/// The way in which a file separates its cells.
#[derive(Clone, Copy)]
pub(super) struct Dialect {
    pub(super) separator: char,
    /// True if spaces around a cell are no part of it.
    pub(super) is_padded: bool,
}

/// A fault in the quotes of a cell, with the position of that cell.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Misquoted {
    /// The quote is not closed in this line.
    Open(usize),
    /// The cell has text outside its quotes.
    Partly(usize),
}

/// Passes the wanted cells of a line to a function, and counts all. A quote opens a cell only at its start. Such a cell
/// may have separators and line ends, and `""` for a quote.
pub(super) fn visit_cells<'l>(
    line: &'l str,
    Dialect { separator, is_padded }: Dialect,
    is_wanted: impl Fn(usize) -> bool,
    mut each: impl FnMut(usize, Member<'l>),
) -> Result<usize, Misquoted> {
    let mut rest = line;
    let mut index = 0;
    loop {
        if is_padded {
            rest = rest.trim_start_matches(' ');
        }
        let mut quoted = None;
        if rest.starts_with('"') {
            let (text, after) = unquoted(rest).ok_or(Misquoted::Open(index))?;
            quoted = Some(text);
            rest = after;
        }

        let end = rest.bytes().position(|byte| char::from(byte) == separator).unwrap_or(rest.len());
        let plain = if is_padded { rest[..end].trim_end_matches(' ') } else { &rest[..end] };
        match quoted {
            Some(_) if !plain.is_empty() => return Err(Misquoted::Partly(index)),
            _ if !is_wanted(index) => {}
            Some(text) => each(index, Member::Cell(text, Quotes::Own)),
            // In `1, "Paid"`, the space keeps the quote from opening the cell, so the quotes would become a part of its
            // value. That does no harm in a cell that is skipped or only counted.
            None if plain.starts_with(" \"") => return Err(Misquoted::Partly(index)),
            None => each(index, Member::Cell(plain.into(), Quotes::None)),
        }

        index += 1;
        let Some(after) = rest.get(end + 1..) else { return Ok(index) };
        rest = after;
    }
}

/// The content of the quotes with which a text begins, and all that follows them.
fn unquoted(text: &str) -> Option<(Cow<'_, str>, &str)> {
    let (first, mut rest) = text[1..].split_once('"')?;
    let mut content = Cow::Borrowed(first);
    while let Some(inner) = rest.strip_prefix('"') {
        let (part, after) = inner.split_once('"')?;
        content.to_mut().extend(["\"", part]);
        rest = after;
    }
    Some((content, rest))
}
