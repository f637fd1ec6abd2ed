//! Splits a log into records: its lines, or the elements of JSON arrays.

use super::gzip::Expanded;
use std::io::{self, BufRead, BufReader, Read};

/// The greatest length of a record in bytes.
pub(super) const LONGEST: usize = 1 << 20;

/// The greatest number of lines, without empty ones, among which the header of a CSV file is sought.
pub(super) const MOST_TITLE_LINES: usize = 10;

/// Tells whether a line is the header of a CSV file. Its second argument is true for the first line.
type IsHeader<'a> = &'a dyn Fn(&[u8], bool) -> bool;

/// The way in which a record ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RecordEnd {
    Whole,
    /// The log ends before the separator.
    Cut,
    TooLong,
    /// It is no record, but the header of a CSV file.
    Header,
}

/// Calls `each` with every record, including empty ones. An empty record stands for each further line of a record.
pub(super) fn read(
    mut log: impl BufRead,
    is_header: IsHeader,
    each: &mut dyn FnMut(&[u8], RecordEnd),
) -> io::Result<()> {
    let mut magic = Vec::new();
    log.by_ref().take(2).read_to_end(&mut magic)?;
    let mut log = magic.as_slice().chain(log);
    if magic == [0x1f, 0x8b] {
        split(&mut BufReader::new(Expanded::new(log)), is_header, each)
    } else {
        split(&mut log, is_header, each)
    }
}

fn split(mut log: &mut dyn BufRead, is_header: IsHeader, each: &mut dyn FnMut(&[u8], RecordEnd)) -> io::Result<()> {
    let (mut start, mut visible) = beginning(log)?;
    // The first two visible characters tell an array from a line such as `[info] started`.
    while matches!(visible[..], [b'[', b'{' | b']']) {
        elements(visible[1..].chain(&mut log), each)?;
        (start, visible) = beginning(log)?;
        // The line end after an array is no line of its own.
        start = start.trim_ascii_start().to_vec();
    }
    lines(start.chain(log), is_header, each)
}

/// Reads up to the second visible character. Returns all that was read, and the visible characters.
fn beginning(mut log: &mut dyn BufRead) -> io::Result<(Vec<u8>, Vec<u8>)> {
    let (mut start, mut visible) = (Vec::new(), Vec::new());
    while visible.len() < 2 && start.len() < LONGEST && (&mut log).take(1).read_to_end(&mut start)? == 1 {
        match start[..] {
            [0xff, 0xfe] | [0xfe, 0xff] => return Err(io::Error::other("it is UTF-16; convert it to UTF-8")),
            [0x1f, 0x8b] => return Err(io::Error::other("it is compressed twice; pipe it through `zcat`")),
            [b'(', 0xb5] | [0xfd, b'7'] => return Err(io::Error::other("it is compressed, not with gzip; expand it")),
            [0xef] | [0xef, 0xbb] => {}
            [0xef, 0xbb, 0xbf] => start.clear(),
            _ => visible.extend(start.last().filter(|byte| !byte.is_ascii_whitespace())),
        }
    }
    Ok((start, visible))
}

fn lines(mut log: impl BufRead, is_header: IsHeader, each: &mut dyn FnMut(&[u8], RecordEnd)) -> io::Result<()> {
    let mut bytes = Vec::new();
    let mut is_csv = false;
    let mut titles = 0;

    loop {
        bytes.clear();
        let (mut end, further) = next_record(&mut log, &mut bytes, is_csv)?;
        if bytes.is_empty() {
            return Ok(());
        }

        if !is_csv && titles < MOST_TITLE_LINES && !bytes.trim_ascii().is_empty() {
            is_csv = is_header(&bytes, titles == 0);
            let is_whole_file = titles == 0 && end != RecordEnd::Whole && bytes.ends_with(b"\r");
            if (is_csv || is_whole_file) && bytes.trim_ascii().contains(&b'\r') {
                return Err(io::Error::other(r"its lines end with CR alone; pipe it through `tr '\r' '\n'`"));
            }

            titles += 1;
            if is_csv {
                end = RecordEnd::Header;
            }
        }
        each(&bytes, end);
        (0..further).for_each(|_| each(&[], RecordEnd::Whole));
    }
}

/// Reads a line, and those that continue it: in an indented object, or in a quoted cell. Returns their number too.
fn next_record(log: &mut impl BufRead, bytes: &mut Vec<u8>, is_csv: bool) -> io::Result<(RecordEnd, usize)> {
    let mut further = 0;
    let mut continues = false;
    loop {
        let start = bytes.len();
        log.by_ref().take((LONGEST - start) as u64).read_until(b'\n', bytes)?;
        let line = &bytes[start..];
        if !line.ends_with(b"\n") && bytes.len() == LONGEST {
            return log.skip_until(b'\n').map(|_| (RecordEnd::TooLong, further));
        } else if !line.ends_with(b"\n") {
            return Ok((RecordEnd::Cut, further));
        }
        continues = match further {
            _ if is_csv => line.iter().fold(continues, |is_quoted, byte| is_quoted ^ (*byte == b'"')),
            0 => line.trim_ascii_end() == b"{",
            _ => line[0].is_ascii_whitespace(),
        };
        if !continues {
            return Ok((RecordEnd::Whole, further));
        }
        further += 1;
    }
}

/// Reads up to the end of an array. Unlike a JSON parser, it continues after an invalid element.
fn elements(log: impl BufRead, each: &mut dyn FnMut(&[u8], RecordEnd)) -> io::Result<()> {
    let (mut bytes, mut depth, mut in_string, mut is_escaped) = (Vec::new(), 0_u64, false, false);
    for byte in log.bytes() {
        let byte = byte?;
        match byte {
            _ if is_escaped => is_escaped = false,
            b'"' => in_string = !in_string,
            _ if in_string => is_escaped = byte == b'\\',
            b',' | b']' if depth == 0 => {
                each(&bytes, if bytes.len() < LONGEST { RecordEnd::Whole } else { RecordEnd::TooLong });
                if byte == b']' {
                    return Ok(());
                }
                bytes.clear();
                continue;
            }
            b'{' | b'[' => depth += 1,
            b'}' | b']' => depth = depth.saturating_sub(1),
            _ => {}
        }
        if bytes.len() < LONGEST {
            bytes.push(byte);
        }
    }
    each(&bytes, RecordEnd::Cut);
    Ok(())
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
                lines,
                json!(values).to_string(),
                format!("\u{feff} {:#}\n", json!(values)),
            ] {
                let mut found: Vec<Value> = Vec::new();
                let log = BufReader::with_capacity(random.usize(1..9), log.as_bytes());
                read(log, &|_, _| false, &mut |bytes, _| found.extend(serde_json::from_slice(bytes).ok())).unwrap();
                assert_eq!(found, values, "seed {seed}");
            }
        }
    }
}
