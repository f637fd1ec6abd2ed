//! Guesses what to do about lines that are not in the order of their steps: sort them, or keep the order of a tie.
//!
//! For example, the check has explained two lines of one day by exchanging them, but their column `rev` rises. So the
//! log probably has their true order, and the exchange may hide a fault. It gets `--ties ordered`.
//!
//! A *tie* is a run of lines with one instant, a *step* a pair of consecutive lines of one row, and a *serial* a column
//! such as `rev` that orders lines more finely than their time. A *doubt* keeps the check from establishing anything.

use super::order::{SERIALS, TimeColumn, Trend};
use super::sample::{LinePair, LogColumn};
use super::{Guess, column_option};
use std::collections::BTreeSet;

impl<'a> Guess<'a> {
    /// Proposes `--ties` or `--sort`, and doubts the unexplained lines if another order may explain them.
    pub(super) fn guess_sequence(&mut self, TimeColumn { column: time, is_read_already }: TimeColumn<'a>) {
        let mapping = self.reading.mapping;
        let steps = self.steps();
        let serial = self.find_serial(time);

        if self.coverage.assumptions.reordered.count > 0
            && mapping.ties.is_none()
            && let Some(serial) = serial
        {
            self.doubt_reordered_ties(time, serial, &steps);
        }

        if mapping.sorts || self.is_read_backwards {
            return;
        }
        if self.coverage.needs_sorting {
            self.suggest_sorting(time, serial, &steps);
        }

        // With a serial, the log may well have the true order, so its deviations stand.
        if serial.is_some() {
            return;
        }

        if self.coverage.deviates_only_unsorted {
            self.doubt_unexplained_lines(
                "the rows that do not fit have their lines out of order: add `--sort`".to_owned(),
            );
        } else if !is_read_already && mapping.ties.is_none() && self.deviates_only_where_time_stalls(time, &steps) {
            let option = column_option("at", &time.name);
            self.doubt_unexplained_lines(format!(
                "the lines that do not fit may have another order: add {option}, or `--column at=` if that is not the time of a line"
            ));
        }
    }

    /// Objects that the check has reordered ties, although a serial seems to give their order.
    fn doubt_reordered_ties(&mut self, time: &LogColumn, serial: &LogColumn, steps: &[LinePair]) {
        let ties: Vec<_> = steps.iter().copied().filter(|step| !time.changes_in(*step)).collect();
        if never_falls(serial, &ties) {
            self.propose("--ties", "ordered");
        }
        self.doubt.get_or_insert(format!(
                "`{}` seems to order the lines of one instant: with the log in that order, add `--ties ordered`; if it does not, `--ties unordered`",
                serial.name.escape_debug()
            ));
    }

    /// Proposes `--sort`, or only mentions it if a serial supports the present order.
    fn suggest_sorting(&mut self, time: &LogColumn, serial: Option<&LogColumn>, steps: &[LinePair]) {
        match serial.filter(|serial| never_falls(serial, steps)) {
            Some(serial) => self.notes.push(format!(
                "the lines are in the order of `{}`: add `--sort` if `{}` has their true order",
                serial.name.escape_debug(),
                time.name.escape_debug()
            )),
            None => self.options.push("--sort".to_owned()),
        }
    }

    /// Finds a column that numbers the lines, or has their time of day.
    fn find_serial(&self, time: &LogColumn) -> Option<&'a LogColumn> {
        self.all.iter().find(|column| {
            let is_free = !self.is_part_of_key(column) && column.name != time.name;
            let is_order = column.is_called_any(&SERIALS) || column.mostly(|text| text.contains(':'));
            is_free && is_order && column.counts.len() > 1 && column.mostly(|text| ordinal(text).is_some())
        })
    }

    /// Returns true if some rows deviate, and each has a step in which the time does not advance.
    fn deviates_only_where_time_stalls(&self, time: &LogColumn, steps: &[LinePair]) -> bool {
        let instants = self.instants_of(time);
        let stalled =
            steps.iter().filter(|step| instants[step.newer].is_some() && instants[step.older] >= instants[step.newer]);
        let stalled_keys: BTreeSet<_> = stalled.map(|step| self.key_at(step.older)).collect();

        // The lines of one machine have no key to compare.
        let deviating = &self.coverage.deviating_keys;
        let all_stall = self.is_one_machine || deviating.iter().all(|key| stalled_keys.contains(key));
        self.coverage.has_exported_lines && !deviating.is_empty() && !stalled_keys.is_empty() && all_stall
    }

    /// The key in a line, with `/` between its columns.
    fn key_at(&self, line: usize) -> String {
        self.key.iter().filter_map(|column| column.at(line)).collect::<Vec<_>>().join("/")
    }
}

/// Reads a number, or a time of day as its seconds.
fn ordinal(text: &str) -> Option<i128> {
    let whole = text.split(['.', ' ']).next()?;
    whole.split(':').try_fold(0_i128, |sum, part| sum.checked_mul(60)?.checked_add(part.parse().ok()?))
}

fn never_falls(serial: &LogColumn, steps: &[LinePair]) -> bool {
    Trend::of(steps, |line| ordinal(serial.at(line)?)).falls == 0
}
