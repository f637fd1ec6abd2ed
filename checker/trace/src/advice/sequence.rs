//! Guesses what to do about lines that are not in the order of their steps: sort them, or keep the order of a tie.

use super::order::{SERIALS, Trend};
use super::sample::Column;
use super::{Guess, column_option};
use std::collections::BTreeSet;

impl<'a> Guess<'a> {
    /// `is_read` is true if the check has taken `time` for `at`.
    pub(super) fn sequence(&mut self, time: &Column, is_read: bool) {
        let mapping = self.reading.mapping;
        let steps = self.steps();
        let serial = self.finer_order(time);
        let rises =
            |column: &Column, steps: &[[usize; 2]]| Trend::of(steps, |line| ordinal(column.at(line)?)).falls == 0;

        if self.coverage.assumptions.reordered.count > 0
            && mapping.ties.is_none()
            && let Some(serial) = serial
        {
            let ties: Vec<_> = steps.iter().copied().filter(|[one, other]| time.at(*one) == time.at(*other)).collect();
            if rises(serial, &ties) {
                self.propose("--ties", "ordered");
            }
            self.doubt.get_or_insert(format!(
                "`{}` seems to order the lines of one instant: with the log in that order, add `--ties ordered`; if it does not, `--ties unordered`",
                serial.name.escape_debug()
            ));
        }

        if mapping.sorts || self.is_read_backwards {
            return;
        }
        if self.coverage.needs_sorting {
            match serial.filter(|serial| rises(serial, &steps)) {
                Some(serial) => self.notes.push(format!(
                    "the lines are in the order of `{}`: add `--sort` if `{}` has their true order",
                    serial.name.escape_debug(),
                    time.name.escape_debug()
                )),
                None => self.options.push("--sort".to_owned()),
            }
        }
        if serial.is_some() {
            return;
        }

        if self.coverage.deviates_only_unsorted {
            self.withdraw("the rows that do not fit have their lines out of order: add `--sort`".to_owned());
        } else if !is_read && mapping.ties.is_none() && self.deviates_only_without(time, &steps) {
            let option = column_option("at", &time.name);
            self.withdraw(format!(
                "the lines that do not fit may have another order: add {option}, or `--column at=` if that is not the time of a line"
            ));
        }
    }

    /// Finds a column that numbers the lines, or has their time of day.
    fn finer_order(&self, time: &Column) -> Option<&'a Column> {
        self.all.iter().find(|column| {
            let is_free = self.key.iter().chain([&time]).all(|other| other.name != column.name);
            let is_order = SERIALS.iter().any(|it| column.is_called(it)) || column.mostly(|text| text.contains(':'));
            is_free && is_order && column.counts.len() > 1 && column.mostly(|text| ordinal(text).is_some())
        })
    }

    /// Returns true if some rows deviate, and each has a step in which the time does not advance.
    fn deviates_only_without(&self, time: &Column, steps: &[[usize; 2]]) -> bool {
        let instants = self.instants_of(time);
        let stalls = |[older, newer]: &&[usize; 2]| instants[*newer].is_some() && instants[*older] >= instants[*newer];
        let key = |[line, _]: &[usize; 2]| self.key.iter().filter_map(|it| it.at(*line)).collect::<Vec<_>>().join("/");
        let keys: BTreeSet<_> = steps.iter().filter(stalls).map(key).collect();

        let deviating = &self.coverage.deviating_keys;
        let is_covered = self.is_one_machine || deviating.iter().all(|key| keys.contains(key));
        self.coverage.has_exported_lines && !deviating.is_empty() && !keys.is_empty() && is_covered
    }
}

/// Reads a number, or a time of day as its seconds.
fn ordinal(text: &str) -> Option<i128> {
    let whole = text.split(['.', ' ']).next()?;
    whole.split(':').try_fold(0_i128, |sum, part| sum.checked_mul(60)?.checked_add(part.parse().ok()?))
}
