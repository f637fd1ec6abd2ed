//! Makes the guesses about the order of the lines, and finds out whether the newest line comes first.
//!
//! The best evidence is how the time changes from one line of a row to the next. If it falls more often than it rises,
//! as here, the log gets `--newest-first`.
//!
//! ```text
//! id,state,at
//! 1,Paid,2026-01-02
//! 1,Open,2026-01-01
//! ```
//!
//! `layout.pairs` are the pairs of consecutive lines of each row. A *doubt* keeps the check from establishing anything.

use super::column::LinePair;
use super::hints::Hints;
use super::instants::{self, Trend};
use super::layout::{Layout, RowKey};
use super::log::Log;
use super::names::SERIALS;
use super::sequence::Sequence;
use super::time::{self, TimeColumn};

/// The direction of a log, compared with that in which the check has read it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Direction {
    /// Nothing speaks against the way in which it was read.
    AsRead,
    /// Within rows the time falls, but it rises at least as often.
    MostlyAsRead,
    /// Within rows the time rises, but it falls more often.
    MostlyBackwards,
    /// Within rows the time falls, and never rises.
    Backwards,
    /// The rows show nothing, but the time or a serial number falls from line to line of the whole log.
    SeemsBackwards,
}

impl Direction {
    fn needs_reversing(self) -> bool {
        matches!(self, Self::MostlyBackwards | Self::Backwards | Self::SeemsBackwards)
    }
}

/// Guesses the time of a line, the form of all instants, the direction of the log, and the need to sort. Returns the
/// layout, reversed if the log gets `--newest-first`.
pub(super) fn guess_order<'a>(log: &Log<'a>, layout: Layout<'a>, hints: &mut Hints) -> Layout<'a> {
    let time = time::guess_time(log, &layout, hints);
    let with_instants: Vec<_> = layout.instant_fields.iter().copied().chain(time.map(|time| time.column)).collect();
    instants::guess_form_of_instants(log, &with_instants, hints);

    // With `--reordered`, the user has said that lines are out of order, so falling times show nothing.
    if log.given.reordered > 0 {
        return layout;
    }

    let direction = direction_of(log, &layout, time);
    let layout = if direction.needs_reversing() {
        hints.propose_flag("--newest-first");
        layout.reversed()
    } else {
        layout
    };

    if let Some(time) = time {
        doubt_falling_time(direction, time, hints);
        let sequence = Sequence::new(log, &layout, time);
        sequence.doubt_reordered_ties(hints);
        // A log that runs strictly backwards needs only to be reversed.
        if !log.reading.mapping.sorts && direction != Direction::Backwards {
            sequence.suggest_sorting(hints);
            sequence.doubt_deviations(hints);
        }
    }
    layout
}

fn direction_of(log: &Log, layout: &Layout, time: Option<TimeColumn>) -> Direction {
    // `--newest-first` and `--sort` both settle the direction.
    if log.reading.mapping.is_newest_first || log.reading.mapping.sorts {
        return Direction::AsRead;
    }

    // In a long log, the first lines may all be of different rows. Then neighbouring lines have to do.
    let neighbours: Vec<_> = log.lines().skip(1).map(|line| LinePair { older: line - 1, newer: line }).collect();
    let is_within_rows = !layout.pairs.is_empty();
    let pairs = if is_within_rows { &layout.pairs } else { &neighbours };
    let trend = time.map(|time| Trend::of_instants(log, time.column, pairs)).unwrap_or_default();

    let has_changing_time = trend.rises > 0 || trend.falls > 0;
    if has_changing_time && is_within_rows {
        return direction_within_rows(trend);
    }

    // Lines of different rows are weaker evidence, so no pair may disagree.
    let seems_backwards =
        if has_changing_time { trend.rises == 0 } else { has_falling_serial(log, &layout.key, &neighbours) };
    if seems_backwards { Direction::SeemsBackwards } else { Direction::AsRead }
}

fn direction_within_rows(trend: Trend) -> Direction {
    match trend {
        Trend { falls: 0, .. } => Direction::AsRead,
        Trend { rises: 0, .. } => Direction::Backwards,
        Trend { rises, falls } if falls > rises => Direction::MostlyBackwards,
        Trend { .. } => Direction::MostlyAsRead,
    }
}

/// Returns true if a column that numbers the lines falls from each line to the next.
fn has_falling_serial(log: &Log, key: &RowKey, neighbours: &[LinePair]) -> bool {
    if neighbours.is_empty() || key.columns().is_empty() {
        return false;
    }
    let mut serials = log.columns.iter().filter(|column| column.is_called_any(&SERIALS) && !key.includes(column));
    serials.any(|serial| Trend::of(neighbours, |line| serial.at(line)?.parse().ok()).falls == neighbours.len())
}

/// Keeps the check from establishing anything if the time goes back within a row.
fn doubt_falling_time(direction: Direction, time: TimeColumn, hints: &mut Hints) {
    let name = time.column.name.escape_debug();
    match direction {
        Direction::Backwards => {
            hints.suspect_backwards_reading();
            hints.overriding_doubt(format!(
                "by `{name}` the newest line comes first: add `--newest-first`, or `--column at=` if that is not the time of a line"
            ));
        }
        Direction::MostlyAsRead | Direction::MostlyBackwards => {
            // The check itself reports a time that goes back, but only in a column that it has read.
            if !time.is_read_already {
                hints.overriding_doubt(format!(
                    "`{name}` goes back within a row: sort the log, or add `--column at=` if that is not the time of a line"
                ));
            }
        }
        Direction::AsRead | Direction::SeemsBackwards => {}
    }
}
