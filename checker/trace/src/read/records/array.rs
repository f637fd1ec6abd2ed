//! Splits a JSON array into its elements. Unlike a JSON parser, it continues after an invalid one.

use super::{LONGEST, RecordEnd};
use std::io::{self, BufRead};

/// Calls `each` with every element up to the end of an array, whose `[` has been read.
pub(super) fn elements(log: impl BufRead, each: &mut dyn FnMut(&[u8], RecordEnd)) -> io::Result<()> {
    let mut element = Vec::new();
    let mut scanner = Scanner { depth: 0, place: Place::OutsideString };
    for byte in log.bytes() {
        let byte = byte?;
        if !scanner.is_end_of_element(byte) {
            scanner.advance(byte);
            if element.len() < LONGEST {
                element.push(byte);
            }
            continue;
        }

        each(&element, if element.len() < LONGEST { RecordEnd::Whole } else { RecordEnd::TooLong });
        if byte == b']' {
            return Ok(());
        }
        element.clear();
    }
    each(&element, RecordEnd::Cut);
    Ok(())
}

/// The position within an element.
struct Scanner {
    /// The number of its objects and arrays that are open.
    depth: u64,
    place: Place,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    OutsideString,
    InString,
    AfterBackslash,
}

impl Scanner {
    fn is_end_of_element(&self, byte: u8) -> bool {
        self.place == Place::OutsideString && self.depth == 0 && matches!(byte, b',' | b']')
    }

    fn advance(&mut self, byte: u8) {
        match (self.place, byte) {
            (Place::OutsideString, b'{' | b'[') => self.depth += 1,
            (Place::OutsideString, b'}' | b']') => self.depth = self.depth.saturating_sub(1),
            (Place::OutsideString, b'"') | (Place::AfterBackslash, _) => self.place = Place::InString,
            (Place::InString, b'\\') => self.place = Place::AfterBackslash,
            (Place::InString, b'"') => self.place = Place::OutsideString,
            (Place::OutsideString | Place::InString, _) => {}
        }
    }
}
