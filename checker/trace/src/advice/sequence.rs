//! Guesses what to do about single lines that may be out of order: sort them, or keep the order of a tie.
//!
//! A *serial* is a column such as `rev` that orders lines more finely than their time.

use super::column::{LinePair, LogColumn};
use super::hints::{Hints, column_option};
use super::instants::Trend;
use super::layout::Layout;
use super::log::Log;
use super::names::SERIALS;
use super::time::may_reorder_deviations;

/// Objects that the check has reordered ties, although a serial seems to give their order. The exchange may hide a
/// fault, as it does for `rev=2 state=Shipped` and `rev=3 state=Paid` on one day.
pub(super) fn doubt_reordered_ties(log: &Log, layout: &Layout, time: &LogColumn, hints: &mut Hints) {
    let Some(serial) = find_serial(log, layout) else { return };
    if log.coverage.assumptions.reordered.count == 0 || log.reading.mapping.ties.is_some() {
        return;
    }

    let ties: Vec<_> = layout.pairs.iter().copied().filter(|pair| !time.changes_in(*pair)).collect();
    if never_falls(serial, &ties) {
        hints.propose("--ties", "ordered");
    }
    hints.doubt(format!(
        "`{}` seems to order the lines of one instant: with the log in that order, add `--ties ordered`; if it does not, `--ties unordered`",
        serial.name.escape_debug()
    ));
}

/// Proposes `--sort` if the check has seen that sorting may change a finding, and doubts the unexplained lines if
/// another order may explain every row that deviates. With a serial, the log may well have the true order.
pub(super) fn guess_sorting(log: &Log, layout: &Layout, time: &LogColumn, hints: &mut Hints) {
    let coverage = log.coverage;
    let serial = find_serial(log, layout);
    match serial.filter(|serial| never_falls(serial, &layout.pairs)) {
        _ if !coverage.needs_sorting => {}
        Some(serial) => hints.note(format!(
            "the lines are in the order of `{}`: add `--sort` if `{}` has their true order",
            serial.name.escape_debug(),
            time.name.escape_debug()
        )),
        None => hints.propose_flag("--sort"),
    }
    if serial.is_some() {
        return;
    }

    // If the check has not read the time, it has not seen the ties either.
    let unread = coverage.ignored_times.iter().find(|ignored| ignored.name == time.name);
    if coverage.deviates_only_unsorted {
        hints
            .doubt_unexplained_lines("the rows that do not fit have their lines out of order: add `--sort`".to_owned());
    } else if log.reading.mapping.ties.is_none() && unread.is_some_and(|unread| may_reorder_deviations(log, unread)) {
        let option = column_option("at", &time.name);
        hints.doubt_unexplained_lines(format!(
            "the lines that do not fit may have another order: add {option}, or `--column at=` if that is not the time of a line"
        ));
    }
}

fn find_serial<'a>(log: &Log<'a>, layout: &Layout) -> Option<&'a LogColumn> {
    log.columns.iter().find(|column| {
        let has_numbers = column.counts.len() > 1 && column.mostly(|text| text.parse::<i128>().is_ok());
        !layout.key.includes(column) && column.is_called_any(&SERIALS) && has_numbers
    })
}

fn never_falls(serial: &LogColumn, pairs: &[LinePair]) -> bool {
    Trend::of(pairs, |line| serial.at(line)?.parse().ok()).falls == 0
}
