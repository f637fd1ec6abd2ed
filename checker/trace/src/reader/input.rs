//! Hands the records of a log to the reader, the oldest first, and ends the check in the way in which the log ends.
//!
//! A record can wait in four places, in this order:
//!
//! | place | when | until |
//! |---|---|---|
//! | `kept` | with `--newest-first` | the log ends; lines 1, 2, 3 are then taken as 3, 2, 1 |
//! | `sorting` | with `--sort` | the log ends |
//! | `tie` | if lines with one instant may have happened in any order | another instant comes |
//! | `search` | with `--reordered N`, which excludes the other three | N further lines are read |
//!
//! If the log is cut or the check is interrupted, the lines that wait stay unchecked, and the report names the last
//! line before them. For example, if lines 8 and 9 wait in a tie when the data ends, "the log is cut after line 7".

use super::LogReader;
use crate::follow::LogFinding;
use crate::read::csv::Header;
use crate::read::reading::Reading;
use crate::read::records::{self, DamagedArray, RecordEnd};
use selvedge_engine::__private::progress::Watch;
use std::io::{self, BufRead, ErrorKind};

/// A record of a log whose newest line comes first. It waits until the older ones are read.
struct KeptRecord {
    number: u64,
    bytes: Box<[u8]>,
    end: RecordEnd,
}

/// The records that were read so far.
#[derive(Default)]
struct Intake {
    last_number: u64,
    kept: Vec<KeptRecord>,
}

impl<'a> LogReader<'a> {
    /// Checks the records of a log until it ends, is cut, or `watch` is interrupted.
    pub(super) fn read_all(
        &mut self,
        log: &mut dyn BufRead,
        watch: &Watch,
        notify: &mut dyn FnMut(&LogFinding),
    ) -> io::Result<()> {
        let reading = Reading::new(self.setup.system, self.mapping);
        let mut intake = Intake::default();
        let read = records::read(log, &|line, is_first| Header::of(reading, line, is_first), &mut |bytes, end| {
            if watch.is_interrupted() {
                return;
            }

            intake.last_number += 1;
            if end == RecordEnd::Header {
                // The lines above a header are not read by its columns.
                self.take_backwards(std::mem::take(&mut intake.kept), watch, notify);
                self.take_header(reading, bytes);
            } else {
                self.take_or_keep(bytes, end, &mut intake);
            }
            self.settle(self.last_to_settle(intake.last_number), notify);
        });
        let Intake { last_number, kept } = intake;

        // The user can also interrupt the check of the held lines, so the ending is known only after that.
        let last_checked = if read.is_ok() {
            self.check_held_lines(kept, last_number, watch, notify)
        } else {
            self.stop_early(self.last_to_settle(last_number), notify)
        };

        match read {
            // An interruption cuts compressed data, which is no fault of the log.
            _ if watch.is_interrupted() => self.coverage.stop = Some(self.interruption(last_checked)),
            // The data ends too early, as a truncated gzip file or a damaged array does, but after some valid lines.
            Err(error) if ends_data(&error) && self.traced.read > 0 => {
                self.coverage.stop = Some(format!("the log is cut after line {last_checked}"));
                self.search.findings.push(LogFinding::unchecked(last_number + 1, error.to_string()));
                self.settle(last_checked, notify);
            }
            Err(error) => return Err(error),
            Ok(()) => self.finish(last_number, notify),
        }
        Ok(())
    }

    /// Says how far an interrupted check has come. No number says that if the lines are checked in another order.
    fn interruption(&self, last_checked: u64) -> String {
        if self.mapping.sorts || self.mapping.is_newest_first {
            return "interrupted before all lines were checked".to_owned();
        }
        format!("interrupted after line {last_checked}")
    }

    fn take_header(&mut self, reading: Reading<'a>, bytes: &[u8]) {
        self.sample.add(bytes);
        let is_first = self.traced.lines == 0;
        self.header = Header::of(reading, bytes, is_first);
    }

    /// Checks the latest record, or keeps it if older ones are still to come. An empty one is skipped.
    fn take_or_keep(&mut self, bytes: &[u8], end: RecordEnd, intake: &mut Intake) {
        if end != RecordEnd::TooLong && bytes.trim_ascii().is_empty() {
            return;
        }

        let is_sampled = self.sample.add(bytes);
        let known_keys = self.lines.passed_over.keys.len();
        let number = intake.last_number;
        if self.mapping.is_newest_first {
            intake.kept.push(KeptRecord { number, bytes: Box::from(bytes), end });
        } else {
            self.take_record(number, bytes, end);
        }
        if !is_sampled && self.lines.passed_over.keys.len() > known_keys {
            self.sample.add_with_new_key(bytes);
        }
    }

    /// The last line that can be settled once the line of this number is read. Later ones may depend on unread lines.
    fn last_to_settle(&self, last_read: u64) -> u64 {
        last_read.saturating_sub(self.setup.options.reordered)
    }

    /// Checks the lines that have waited for the end of the log, unless `watch` interrupts that. Returns the number of
    /// the last line that counts as checked. With `--newest-first` or `--sort`, that number does not say which other
    /// lines are checked, so the report does not use it.
    fn check_held_lines(
        &mut self,
        kept: Vec<KeptRecord>,
        last_read: u64,
        watch: &Watch,
        notify: &mut dyn FnMut(&LogFinding),
    ) -> u64 {
        // Each of these two calls does nothing without its option.
        let last_taken_backwards = self.take_backwards(kept, watch, notify);
        self.take_sorted(watch, notify);

        let reached = last_taken_backwards.unwrap_or(self.last_to_settle(last_read));
        if watch.is_interrupted() {
            return self.stop_early(reached, notify);
        }

        self.end_tie();
        self.settle(reached, notify);
        reached
    }

    /// Ends a check that has only reached the line of this number. Returns the last line that counts as checked.
    fn stop_early(&mut self, reached: u64, notify: &mut dyn FnMut(&LogFinding)) -> u64 {
        // A single line does not count as a tie.
        if self.tie.len() == 1 {
            self.end_tie();
            self.settle(reached, notify);
            return reached;
        }

        // The lines of a tie, and those that wait for `--sort`, stay unchecked: a missing line may belong among them.
        let first_unchecked = self.tie.first().or(self.sorting.first_held());
        first_unchecked.map_or(reached, |line| line.number - 1)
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

/// Returns true if an error hides the rest of the log, and casts no doubt on the lines before it.
fn ends_data(error: &io::Error) -> bool {
    error.kind() == ErrorKind::UnexpectedEof || matches!(error.get_ref(), Some(cause) if cause.is::<DamagedArray>())
}
