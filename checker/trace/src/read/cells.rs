//! Splits a record of CSV into cells.
//!
//! This uses `csv-core`, the parser of the crate `csv`, because only that shows the bytes from which a cell was read.
//! They say whether it had quotes, which is how databases tell the empty text from an absent value. They also show
//! misplaced quotes, which the parser accepts.

use super::members::{Member, Quotes};
use csv_core::{ReadFieldResult, Reader, ReaderBuilder, Terminator};
use std::borrow::Cow;
use std::cell::RefCell;

/// A byte that UTF-8 never has. As the terminator, it lets the parser take a whole text for one record.
const NO_TERMINATOR: u8 = 0xff;

/// The way in which a file separates its cells.
#[derive(Clone, Copy)]
pub(super) struct Dialect {
    pub(super) separator: u8,
    /// True if spaces around a cell are no part of it.
    pub(super) is_padded: bool,
}

/// A fault in the quotes of a cell.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Misquoted {
    /// The quote is not closed in this record.
    Open,
    /// The cell at this position has text outside its quotes.
    Partly(usize),
}

/// Splits the records of one file.
pub(super) struct CellSplitter {
    pub(super) dialect: Dialect,
    /// Building a parser takes longer than reading a record, so it is kept.
    parser: RefCell<Reader>,
}

impl CellSplitter {
    pub(super) fn new(dialect: Dialect) -> Self {
        let terminator = Terminator::Any(NO_TERMINATOR);
        let parser = ReaderBuilder::new().delimiter(dialect.separator).terminator(terminator).build();
        Self { dialect, parser: RefCell::new(parser) }
    }

    /// Passes the wanted cells of a record to a function, and counts all.
    pub(super) fn visit<'r>(
        &self,
        record: &'r str,
        is_wanted: impl Fn(usize) -> bool,
        mut each: impl FnMut(usize, Member<'r>),
    ) -> Result<usize, Misquoted> {
        let mut parser = self.parser.borrow_mut();
        parser.reset();
        // Files that were joined repeat their header with its byte order mark.
        let mut rest = record.trim_start_matches('\u{feff}');
        let mut buffer = vec![0; rest.len()];
        let mut index = 0;

        loop {
            if self.dialect.is_padded {
                rest = rest.trim_start_matches(' ');
            }
            let (result, read, written) = parser.read_field(rest.as_bytes(), &mut buffer);
            let has_separator = result == ReadFieldResult::Field { record_end: false };
            let spelling = &rest[..read - usize::from(has_separator)];
            let unpadded = if self.dialect.is_padded { spelling.trim_end_matches(' ') } else { spelling };

            if unpadded.starts_with('"') {
                let padding = spelling.len() - unpadded.len();
                let content = quoted_content(unpadded, &buffer[..written - padding], index)?;
                if is_wanted(index) {
                    each(index, Member::Cell(content, Quotes::Own));
                }
            } else if is_wanted(index) {
                // In `1, "Paid"`, the space keeps the quote from opening the cell, so the quotes would become a part of
                // its value. That does no harm in a cell that is skipped or only counted.
                if unpadded.starts_with(" \"") {
                    return Err(Misquoted::Partly(index));
                }
                each(index, Member::Cell(unpadded.into(), Quotes::None));
            }

            index += 1;
            if !has_separator {
                return Ok(index);
            }
            rest = &rest[read..];
        }
    }
}

/// Accepts what the parser has made of a cell that begins with a quote, if its spelling is just that content in quotes.
fn quoted_content<'r>(spelling: &'r str, parsed: &[u8], index: usize) -> Result<Cow<'r, str>, Misquoted> {
    let content = String::from_utf8_lossy(parsed);
    match spelling[1..].strip_suffix('"') {
        Some(inner) if inner == content && !inner.contains('"') => Ok(inner.into()),
        Some(inner) if inner == content.replace('"', "\"\"") => Ok(content.into_owned().into()),
        _ if spelling.matches('"').count() % 2 == 1 => Err(Misquoted::Open),
        _ => Err(Misquoted::Partly(index)),
    }
}
