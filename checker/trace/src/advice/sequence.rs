//! Guesses what to do about single lines that may be out of order: sort them, or keep the order of a tie.
//!
//! A *tie* is a run of lines with one instant, which the check may reorder to explain them. A *serial* is a column such
//! as `rev` that orders lines more finely than their time. A row *deviates* if the check cannot explain it, or finds
//! that it breaks a rule. A *doubt* keeps the check from establishing anything.
//!
//! The three guesses are independent of each other. Their examples show lines of one row, which is `Paid` before it is
//! `Shipped`.

use super::column::{LinePair, LogColumn};
use super::hints::{Hints, column_option};
use super::instants::{Trend, instants_of};
use super::layout::{Layout, RowKey};
use super::log::Log;
use super::names::SERIALS;
use super::time::TimeColumn;
use std::collections::BTreeSet;

/// The evidence on the order of the lines.
pub(super) struct Sequence<'a> {
    log: &'a Log<'a>,
    key: &'a RowKey<'a>,
    /// The pairs of consecutive lines of each row.
    pairs: &'a [LinePair],
    time: TimeColumn<'a>,
    serial: Option<&'a LogColumn>,
}

impl<'a> Sequence<'a> {
    pub(super) fn new(log: &'a Log<'a>, layout: &'a Layout<'a>, time: TimeColumn<'a>) -> Self {
        Self { log, key: &layout.key, pairs: &layout.pairs, time, serial: find_serial(log, &layout.key, time.column) }
    }

    /// Objects that the check has reordered ties, although a serial seems to give their order.
    ///
    /// The check explains these lines by exchanging them. But `rev` rises, so the log probably has their true order,
    /// and the exchange may hide a fault. It gets `--ties ordered`.
    ///
    /// ```text
    /// rev=2 at=2026-01-05 state=Shipped
    /// rev=3 at=2026-01-05 state=Paid
    /// ```
    pub(super) fn doubt_reordered_ties(&self, hints: &mut Hints) {
        let Some(serial) = self.serial else { return };
        let has_reordered_ties = self.log.coverage.assumptions.reordered.count > 0;
        if !has_reordered_ties || self.log.reading.mapping.ties.is_some() {
            return;
        }

        let ties: Vec<_> = self.pairs.iter().copied().filter(|pair| !self.time.column.changes_in(*pair)).collect();
        if never_falls(serial, &ties) {
            hints.propose("--ties", "ordered");
        }
        hints.doubt(format!(
            "`{}` seems to order the lines of one instant: with the log in that order, add `--ties ordered`; if it does not, `--ties unordered`",
            serial.name.escape_debug()
        ));
    }

    /// Proposes `--sort` if the check has seen that sorting may change a finding, as it may for these lines. If a serial
    /// supports the present order, the option is only mentioned.
    ///
    /// ```text
    /// at=2026-01-01 state=Open
    /// at=2026-01-06 state=Shipped
    /// at=2026-01-05 state=Paid
    /// ```
    pub(super) fn suggest_sorting(&self, hints: &mut Hints) {
        if !self.log.coverage.needs_sorting {
            return;
        }

        match self.serial.filter(|serial| never_falls(serial, self.pairs)) {
            Some(serial) => hints.note(format!(
                "the lines are in the order of `{}`: add `--sort` if `{}` has their true order",
                serial.name.escape_debug(),
                self.time.column.name.escape_debug()
            )),
            None => hints.propose_flag("--sort"),
        }
    }

    /// Doubts the unexplained lines if another order may explain every row that deviates.
    ///
    /// That order may be the sorted one. Or the check has not read the time, and so has not seen a tie such as this:
    ///
    /// ```text
    /// id,state,changed_on
    /// 1,Shipped,2026-01-05
    /// 1,Paid,2026-01-05
    /// ```
    pub(super) fn doubt_deviations(&self, hints: &mut Hints) {
        // With a serial, the log may well have the true order, so its deviations stand.
        if self.serial.is_some() {
            return;
        }

        let sorting_may_explain_all = self.log.coverage.deviates_only_unsorted;
        let may_have_unseen_ties = !self.time.is_read_already && self.log.reading.mapping.ties.is_none();
        if sorting_may_explain_all {
            hints.doubt_unexplained_lines(
                "the rows that do not fit have their lines out of order: add `--sort`".to_owned(),
            );
        } else if may_have_unseen_ties && self.deviates_only_where_time_stalls() {
            let option = column_option("at", &self.time.column.name);
            hints.doubt_unexplained_lines(format!(
                "the lines that do not fit may have another order: add {option}, or `--column at=` if that is not the time of a line"
            ));
        }
    }

    /// Returns true if some rows deviate, and each has a pair of lines in which the time does not advance.
    fn deviates_only_where_time_stalls(&self) -> bool {
        // A service writes its lines in their true order. Only an export, such as that of a table, can lose it.
        let deviating = &self.log.coverage.deviating_keys;
        if !self.log.coverage.has_exported_lines || deviating.is_empty() {
            return false;
        }

        let instants = instants_of(self.log, self.time.column);
        let stalls = |pair: &&LinePair| instants[pair.newer].is_some() && instants[pair.older] >= instants[pair.newer];
        let stalled_keys: BTreeSet<_> = self.pairs.iter().filter(stalls).map(|pair| self.key_at(pair.older)).collect();

        // The lines of one machine have no key to compare.
        let is_one_machine = matches!(self.key, RowKey::OneMachine);
        !stalled_keys.is_empty() && (is_one_machine || deviating.iter().all(|key| stalled_keys.contains(key)))
    }

    /// The key in a line, with `/` between its columns.
    fn key_at(&self, line: usize) -> String {
        self.key.columns().iter().filter_map(|column| column.at(line)).collect::<Vec<_>>().join("/")
    }
}

/// Finds a column that numbers the lines, or has their time of day.
fn find_serial<'a>(log: &Log<'a>, key: &RowKey, time: &LogColumn) -> Option<&'a LogColumn> {
    log.columns.iter().find(|column| {
        let is_free = !key.includes(column) && column.name != time.name;
        let is_order = column.is_called_any(&SERIALS) || column.mostly(|text| text.contains(':'));
        is_free && is_order && column.counts.len() > 1 && column.mostly(|text| ordinal(text).is_some())
    })
}

/// Reads a number, or a time of day as its seconds.
fn ordinal(text: &str) -> Option<i128> {
    let whole = text.split(['.', ' ']).next()?;
    whole.split(':').try_fold(0_i128, |sum, part| sum.checked_mul(60)?.checked_add(part.parse().ok()?))
}

fn never_falls(serial: &LogColumn, pairs: &[LinePair]) -> bool {
    Trend::of(pairs, |line| ordinal(serial.at(line)?)).falls == 0
}
