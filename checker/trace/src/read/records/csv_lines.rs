//! Splits the lines below the header of a CSV file into records. A quoted cell may continue over several lines.
//!
//! Lines are joined only if they make one whole record, so a stray quote harms only its own line. With the header
//! `note,id,state`, the first two of these lines are one record, and the others are one each:
//!
//! ```text
//! "a note in
//! two lines",1,Paid
//! "stray quote,2,Open
//! fine,3,Paid
//! ```

use super::{LONGEST, RecordEnd, next_line};
use crate::read::cells::Misquoted;
use crate::read::csv::Header;
use std::collections::VecDeque;
use std::io::{self, BufRead};

/// Calls `each` with every record, and with an empty one for each further line of a record. So there is one call for
/// each line, by which the caller can number them.
pub(crate) fn table(log: &mut impl BufRead, header: &Header, each: &mut dyn FnMut(&[u8], RecordEnd)) -> io::Result<()> {
    let mut lines = Lines { log, ahead: VecDeque::new() };
    let mut record = Vec::new();
    loop {
        record.clear();
        let mut end = lines.append_next(&mut record)?;
        if record.is_empty() {
            return Ok(());
        }

        let further = if record.contains(&b'"') { count_further_lines(&mut lines, header, &record)? } else { 0 };
        for _ in 0..further {
            end = lines.append_next(&mut record)?;
        }
        each(&record, end);
        (0..further).for_each(|_| each(&[], RecordEnd::Whole));
    }
}

/// Counts the lines over which quoted cells continue the `first` one. That is 0 unless they make one whole record.
fn count_further_lines(lines: &mut Lines<impl BufRead>, header: &Header, first: &[u8]) -> io::Result<usize> {
    // `Open` has the index of the cell whose quote is not closed, which is the number of cells before it.
    let Err(Misquoted::Open(mut closed_cells)) = header.count_cells(&String::from_utf8_lossy(first)) else {
        return Ok(0);
    };
    let mut length = first.len();
    let mut further = 0;

    while closed_cells < header.columns.len() {
        let line = String::from_utf8_lossy(lines.peek(further)?);
        length += line.len();
        further += 1;
        // If the log ends, or a line is a record by itself, the open quote was a stray one.
        if line.is_empty() || length > LONGEST || header.is_whole_record(&line) {
            break;
        }

        // The line begins inside the open cell, so it is read with a quote before it.
        match header.count_cells(&format!("\"{line}")) {
            Err(Misquoted::Open(more)) => closed_cells += more,
            Ok(more) if closed_cells + more == header.columns.len() => return Ok(further),
            Ok(_) | Err(Misquoted::Partly(_)) => break,
        }
    }
    Ok(0)
}

/// The lines of a log, with a way to look ahead. After its end, they are empty.
struct Lines<R> {
    log: R,
    /// The lines that were only looked at so far.
    ahead: VecDeque<(Vec<u8>, RecordEnd)>,
}

impl<R: BufRead> Lines<R> {
    fn append_next(&mut self, record: &mut Vec<u8>) -> io::Result<RecordEnd> {
        let Some((line, end)) = self.ahead.pop_front() else { return next_line(&mut self.log, record) };
        record.extend(line);
        Ok(end)
    }

    /// The line that comes after this number of others.
    fn peek(&mut self, skipped: usize) -> io::Result<&[u8]> {
        while self.ahead.len() <= skipped {
            let mut line = Vec::new();
            let end = next_line(&mut self.log, &mut line)?;
            self.ahead.push_back((line, end));
        }
        let (line, _) = &self.ahead[skipped];
        Ok(line)
    }
}
