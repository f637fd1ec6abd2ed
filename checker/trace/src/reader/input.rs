//! Hands the records of a log to the reader, the oldest first.
//!
//! To *settle* a line is to explain it and report its findings. With `--reordered N`, that waits for N further lines.
//! A *tie* is a run of lines with one instant, which are checked together.
//!
//! With `--newest-first`, all records are *kept* until the log ends, and are then checked from the last to the first.

use super::LogReader;
use crate::follow::LogFinding;
use crate::read::csv::Header;
use crate::read::reading::Reading;
use crate::read::records::{self, RecordEnd};
use selvedge_engine::progress::Watch;
use std::io::{self, BufRead, ErrorKind};

/// A record of a log whose newest line comes first. It waits until the older ones are read.
struct KeptRecord {
    number: u64,
    bytes: Box<[u8]>,
    end: RecordEnd,
}

impl LogReader<'_> {
    /// Checks the records of a log until it ends, is cut, or `watch` is interrupted.
    pub(super) fn read_all(
        &mut self,
        log: &mut dyn BufRead,
        watch: &Watch,
        notify: &mut dyn FnMut(&LogFinding),
    ) -> io::Result<()> {
        let reading = Reading::new(self.setup.system, self.mapping);
        let reordered = self.setup.options.reordered;
        let mut last_number = 0;
        let mut kept = Vec::new();

        let ending = records::read(log, &|line, is_first| Header::of(reading, line, is_first), &mut |bytes, end| {
            if watch.is_interrupted() {
                return;
            }

            last_number += 1;
            if end == RecordEnd::Header {
                // The lines above a header are not read by its columns.
                self.take_backwards(std::mem::take(&mut kept), watch, notify);
                self.sample.add(bytes);
                self.header = Header::of(reading, bytes, self.traced.lines == 0);
            } else if end == RecordEnd::TooLong || !bytes.trim_ascii().is_empty() {
                self.sample.add(bytes);
                if reading.mapping.is_newest_first {
                    kept.push(KeptRecord { number: last_number, bytes: Box::from(bytes), end });
                } else {
                    self.take_record(last_number, bytes, end);
                }
            }
            self.settle(last_number.saturating_sub(reordered), notify);
        });

        self.end_input(ending, kept, last_number, watch, notify)
    }

    /// Checks the lines that are still held back, or notes why the check stops early. `ending` is that of the input.
    fn end_input(
        &mut self,
        ending: io::Result<()>,
        kept: Vec<KeptRecord>,
        last_number: u64,
        watch: &Watch,
        notify: &mut dyn FnMut(&LogFinding),
    ) -> io::Result<()> {
        let reordered = self.setup.options.reordered;
        // `settled` is the last line that counts as checked if the log stops early. With `--reordered`, the lines after
        // it may depend on lines that were not read.
        let mut settled = last_number.saturating_sub(reordered);
        if ending.is_ok() {
            settled = self.take_backwards(kept, watch, notify).unwrap_or(settled);
            self.take_sorted(watch, notify);
        }

        // If the log stops early, its last tie may lack lines, and is not checked. A single line does not count as a tie.
        let is_read_to_end = ending.is_ok() && !watch.is_interrupted();
        if self.tie.len() == 1 || is_read_to_end {
            self.end_tie();
            self.settle(settled, notify);
        } else if let Some(first) = self.tie.first().or(self.unsorted.first()) {
            settled = first.number - 1;
        }

        match ending {
            // An interruption cuts compressed data, which is no fault of the log.
            _ if watch.is_interrupted() => self.coverage.stop = Some(format!("interrupted after line {settled}")),
            Err(error) if error.kind() == ErrorKind::UnexpectedEof && self.traced.read > 0 => {
                self.coverage.stop = Some(format!("the log is cut after line {settled}"));
                self.search.findings.push(LogFinding::Unchecked(last_number + 1, error.to_string()));
                self.settle(settled, notify);
            }
            Err(error) => return Err(error),
            Ok(()) => self.finish(last_number, notify),
        }
        Ok(())
    }

    /// Checks records from the last to the first. Returns the number of the record that was checked last.
    fn take_backwards(
        &mut self,
        records: Vec<KeptRecord>,
        watch: &Watch,
        notify: &mut dyn FnMut(&LogFinding),
    ) -> Option<u64> {
        let mut reached = None;
        for KeptRecord { number, bytes, end } in records.into_iter().rev().take_while(|_| !watch.is_interrupted()) {
            self.take_record(number, &bytes, end);
            self.settle(number, notify);
            reached = Some(number);
        }
        reached
    }
}
