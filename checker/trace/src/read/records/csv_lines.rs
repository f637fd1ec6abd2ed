//! Splits the lines below the header of a CSV file into records. A quoted cell may continue over several lines.
//!
//! Lines are joined only if they make one whole record, so a stray quote harms only its own line. The parser alone would
//! let it take in all lines up to the next quote, and hide their faults. With the header
//! `note,id,state`, the first two of these lines are one record, and the others are one each:
//!
//! ```text
//! "a note in
//! two lines",1,Paid
//! "stray quote,2,Open
//! fine,3,Paid
//! ```

use super::{LONGEST, RecordEnd, next_line};
use crate::read::csv::Header;
use csv_core::{ReadRecordResult, Reader, ReaderBuilder, Terminator};
use std::io::{self, BufRead};

/// Calls `each` with every record, and with an empty one for each further line of a record. So there is one call for
/// each line, by which the caller can number them.
pub(crate) fn table(log: &mut impl BufRead, header: &Header, each: &mut dyn FnMut(&[u8], RecordEnd)) -> io::Result<()> {
    let parser = ReaderBuilder::new().delimiter(header.separator()).terminator(Terminator::Any(b'\n')).build();
    let mut held = HeldLines { header, parser, lines: Vec::new(), length: 0 };
    let mut line = Vec::new();

    loop {
        line.clear();
        let end = match next_line(log, &mut line) {
            Ok(end) if !line.is_empty() => end,
            ended => {
                held.pass_on(each);
                return ended.map(drop);
            }
        };

        if held.has_stray_quote_before(&line) {
            held.pass_on_singly(each);
        }
        if held.lines.is_empty() && !line.contains(&b'"') {
            each(&line, end);
        } else if held.add(&line, end) == Quote::Closed {
            held.pass_on(each);
        }
    }
}

/// The state of the last quote at the end of a line.
#[derive(PartialEq, Eq)]
enum Quote {
    Open,
    Closed,
}

/// The lines since a quote was opened.
struct HeldLines<'h> {
    header: &'h Header<'h>,
    parser: Reader,
    lines: Vec<(Vec<u8>, RecordEnd)>,
    /// The number of bytes in all lines.
    length: usize,
}

impl HeldLines<'_> {
    /// Returns true if the next line cannot continue the open quote.
    fn has_stray_quote_before(&self, line: &[u8]) -> bool {
        !self.lines.is_empty()
            && (self.length + line.len() > LONGEST || self.header.is_whole_record(&String::from_utf8_lossy(line)))
    }

    fn add(&mut self, line: &[u8], end: RecordEnd) -> Quote {
        self.lines.push((line.to_vec(), end));
        self.length += line.len();

        // The parser knows no padding, and would not see a quote behind it. Spaces do not move the end of a record.
        let visible: Vec<u8> = line.iter().copied().filter(|byte| *byte != b' ' || !self.header.is_padded()).collect();
        let mut rest = &visible[..];
        while !rest.is_empty() {
            // The cells are not needed yet, so they overwrite each other.
            let (result, read, ..) = self.parser.read_record(rest, &mut [0; 256], &mut [0; 32]);
            if result == ReadRecordResult::Record {
                return Quote::Closed;
            }
            rest = &rest[read..];
        }
        Quote::Open
    }

    /// Passes the lines on as one record if they make a whole one, and else singly.
    fn pass_on(&mut self, each: &mut dyn FnMut(&[u8], RecordEnd)) {
        if let [_, .., (_, end)] = self.lines[..] {
            let record: Vec<u8> = self.lines.iter().flat_map(|(line, _)| line).copied().collect();
            if self.header.has_all_cells(&String::from_utf8_lossy(&record)) {
                self.lines.fill((Vec::new(), RecordEnd::Whole));
                self.lines[0] = (record, end);
            }
        }
        self.pass_on_singly(each);
    }

    fn pass_on_singly(&mut self, each: &mut dyn FnMut(&[u8], RecordEnd)) {
        for (line, end) in self.lines.drain(..) {
            each(&line, end);
        }
        self.length = 0;
        self.parser.reset();
    }
}
