//! Splits a log into records: its lines, or the elements of JSON arrays.
//!
//! A *record* is here a piece of bytes that should be UTF-8. One that is not makes only its own line unreadable.
//!
//! The caller numbers the records by counting them. So a record over several lines, such as an indented object or a
//! quoted cell, is followed by one empty record for each further line. The elements of an array count one each.

mod array;
mod csv_lines;

pub(crate) use array::DamagedArray;
pub(crate) use csv_lines::table;

use super::csv::Header;
use super::gzip::Expanded;
use encoding_rs::Encoding;
use encoding_rs_io::DecodeReaderBytesBuilder;
use std::io::{self, BufRead, BufReader, Read};

/// The greatest length of a record in bytes.
pub(crate) const LONGEST: usize = 1 << 20;

/// The greatest number of lines, without empty ones, among which the header of a CSV file is sought.
pub(crate) const MAX_TITLE_LINES: usize = 10;

/// Reads a line if it is the header of a CSV file. Its second argument is true for the first line.
type ReadHeader<'a> = &'a dyn Fn(&[u8], bool) -> Option<Header<'a>>;

const GZIP_MAGIC: [u8; 2] = [0x1f, 0x8b];

/// The way in which a record ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RecordEnd {
    /// Its separator follows, such as the end of its line.
    Whole,
    /// The log ends before the separator.
    Cut,
    TooLong,
    /// It is no record, but the header of a CSV file.
    Header,
}

/// Calls `each` with every record, including empty ones. An empty record stands for each further line of a record.
pub(crate) fn read(
    mut log: impl BufRead,
    header_of: ReadHeader,
    each: &mut dyn FnMut(&[u8], RecordEnd),
) -> io::Result<()> {
    let start = first_bytes(&mut log)?;
    let mut log = start.as_slice().chain(log);
    if start.starts_with(&GZIP_MAGIC) {
        transcode(&mut Expanded::new(log), header_of, each)
    } else {
        transcode(&mut log, header_of, each)
    }
}

/// Reads the bytes that can be the mark of gzip or UTF-16.
fn first_bytes(log: &mut dyn Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    log.take(2).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Splits a log as UTF-8 without a byte order mark.
fn transcode(log: &mut dyn Read, header_of: ReadHeader, each: &mut dyn FnMut(&[u8], RecordEnd)) -> io::Result<()> {
    let start = first_bytes(log)?;
    let decoder = DecodeReaderBytesBuilder::new().utf8_passthru(true).strip_bom(true).build(start.chain(log));
    let mut text = BufReader::new(decoder);

    let is_utf_16 = Encoding::for_bom(&start).is_some();
    if !is_utf_16 {
        return split(&mut text, header_of, each);
    }
    split(&mut text, header_of, &mut |record, end| each(&without_replacements(record), end))
}

/// Puts an invalid byte for each replacement character. The decoder writes that for all invalid UTF-16, so two damaged
/// keys could pass for one.
fn without_replacements(record: &[u8]) -> Vec<u8> {
    const INVALID_BYTE: u8 = 0xff;

    let text = String::from_utf8_lossy(record);
    let valid_parts: Vec<&[u8]> = text.split(char::REPLACEMENT_CHARACTER).map(str::as_bytes).collect();
    valid_parts.join(&INVALID_BYTE)
}

/// Calls `each` with the elements of the arrays at the start of a log, and then with its lines.
fn split(mut log: &mut dyn BufRead, header_of: ReadHeader, each: &mut dyn FnMut(&[u8], RecordEnd)) -> io::Result<()> {
    let mut start = beginning(log)?;
    // The first two visible characters tell an array from a line such as `[info] started`.
    while matches!(start.visible[..], [b'[', b'{' | b']']) {
        array::elements(&mut start.bytes.chain(&mut log), each)?;
        start = beginning(log)?;
        // The line end after an array is no line of its own.
        start.bytes = start.bytes.trim_ascii_start().to_vec();
    }

    let mut log = start.bytes.chain(log);
    let mut first_line = Vec::new();
    log.by_ref().take(LONGEST as u64).read_until(b'\n', &mut first_line)?;
    let mut log = first_line.chain(log);
    if first_line.contains(&b'\r') && !first_line.ends_with(b"\n") {
        lines(&mut BufReader::new(CrAsLf(&mut log)), header_of, each)
    } else {
        lines(&mut log, header_of, each)
    }
}

/// A log whose lines end with CR alone, as in the "CSV (Macintosh)" of spreadsheets, with LF instead.
struct CrAsLf<'a>(&'a mut dyn Read);

impl Read for CrAsLf<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.0.read(buffer)?;
        for byte in buffer[..count].iter_mut().filter(|byte| **byte == b'\r') {
            *byte = b'\n';
        }
        Ok(count)
    }
}

/// The bytes that were read to recognise the format.
struct Lookahead {
    bytes: Vec<u8>,
    /// The bytes among them that are not white space.
    visible: Vec<u8>,
}

/// Reads up to the second visible character.
fn beginning(mut log: &mut dyn BufRead) -> io::Result<Lookahead> {
    let mut start = Vec::new();
    let mut visible = Vec::new();
    while visible.len() < 2 && start.len() < LONGEST && (&mut log).take(1).read_to_end(&mut start)? == 1 {
        visible.extend(start.last().filter(|byte| !byte.is_ascii_whitespace()));
    }
    Ok(Lookahead { bytes: start, visible })
}

/// Calls `each` with every record of a log that is no array. From a header on, it reads the log as CSV.
fn lines(mut log: &mut dyn BufRead, header_of: ReadHeader, each: &mut dyn FnMut(&[u8], RecordEnd)) -> io::Result<()> {
    let mut bytes = Vec::new();
    let mut tried_as_header = 0;

    loop {
        bytes.clear();
        let (end, further) = next_record(&mut log, &mut bytes)?;
        if bytes.is_empty() {
            return Ok(());
        }

        let is_first = tried_as_header == 0;
        if tried_as_header < MAX_TITLE_LINES && !bytes.trim_ascii().is_empty() {
            let header = header_of(&bytes, is_first);
            // Lines that end with CR alone would all pass for the names of one header, and so for an empty table.
            if header.is_some() && bytes.trim_ascii().contains(&b'\r') {
                return Err(io::Error::other(r"some of its lines end with CR alone; pipe it through `tr '\r' '\n'`"));
            }

            tried_as_header += 1;
            if let Some(header) = header {
                each(&bytes, RecordEnd::Header);
                return table(&mut log, &header, each);
            }
        }
        each(&bytes, end);
        (0..further).for_each(|_| each(&[], RecordEnd::Whole));
    }
}

/// Appends a line to a record.
fn next_line(log: &mut impl BufRead, bytes: &mut Vec<u8>) -> io::Result<RecordEnd> {
    let count = log.by_ref().take((LONGEST - bytes.len()) as u64).read_until(b'\n', bytes)?;
    if count > 0 && bytes.ends_with(b"\n") {
        Ok(RecordEnd::Whole)
    } else if bytes.len() == LONGEST {
        log.skip_until(b'\n').map(|_| RecordEnd::TooLong)
    } else {
        Ok(RecordEnd::Cut)
    }
}

/// Reads a line, and those that continue it in an indented object. Also returns the number of further lines.
fn next_record(log: &mut impl BufRead, bytes: &mut Vec<u8>) -> io::Result<(RecordEnd, usize)> {
    let mut further = 0;
    loop {
        let start = bytes.len();
        let end = next_line(log, bytes)?;
        if end != RecordEnd::Whole {
            return Ok((end, further));
        }

        // An indented object begins with `{` alone, and ends with the first line that is not indented.
        let continues = if further == 0 { bytes.trim_ascii_end() == b"{" } else { bytes[start].is_ascii_whitespace() };
        if !continues {
            return Ok((end, further));
        }
        further += 1;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::{Value, json};

    #[test]
    fn lines_and_arrays_give_the_same_records_with_any_buffer() {
        for seed in 0..500 {
            let mut random = fastrand::Rng::with_seed(seed);
            let count = random.usize(..5);
            let mut text = || {
                (0..6)
                    .filter_map(|_| random.choice(['"', '\\', ',', '[', ']', '{', '}', '\n', 'é']))
                    .collect::<String>()
            };
            let values: Vec<Value> = (0..count).map(|_| json!({ text(): [text(), { text(): [] }] })).collect();
            let lines: String = values.iter().map(|value| format!("{value}\r\n")).collect();
            for log in [
                format!("\u{feff}{lines}"),
                lines.replace("\r\n", "\r"),
                lines,
                json!(values).to_string(),
                format!("\u{feff} {:#}\n", json!(values)),
            ] {
                let mut found: Vec<Value> = Vec::new();
                let log = BufReader::with_capacity(random.usize(1..9), log.as_bytes());
                read(log, &|_, _| None, &mut |bytes, _| found.extend(serde_json::from_slice(bytes).ok())).unwrap();
                assert_eq!(found, values, "seed {seed}");
            }
        }
    }
}
