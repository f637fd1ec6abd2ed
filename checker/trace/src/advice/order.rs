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

use super::column::{LinePair, LogColumn};
use super::hints::Hints;
use super::instants::{self, Trend};
use super::layout::{Layout, RowKey};
use super::log::Log;
use super::names::SERIALS;
use super::sequence;
use super::time;

/// The direction of a log, compared with that in which the check has read it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Direction {
    AsRead,
    /// Within rows the time falls more often than it rises. Or the rows show nothing, but the time or a serial number
    /// falls from line to line of the whole log.
    SeemsBackwards,
    /// Within rows the time falls, and never rises.
    Backwards,
}

/// Guesses the time of a line, the form of all instants, the direction of the log, and the need to sort. Returns the
/// layout, reversed if the log gets `--newest-first`.
pub(super) fn guess_order<'a>(log: &Log<'a>, layout: Layout<'a>, hints: &mut Hints) -> Layout<'a> {
    let time = time::guess_time(log, &layout, hints);
    let with_instants: Vec<_> = layout.instant_fields.iter().copied().chain(time.as_ref()).collect();
    instants::guess_form_of_instants(log, &with_instants, hints);

    // With `--reordered`, the user has said that lines are out of order, so falling times show nothing.
    if log.given.reordered > 0 {
        return layout;
    }

    let direction = direction_of(log, &layout, time.as_ref());
    let layout = if direction == Direction::AsRead {
        layout
    } else {
        hints.propose_flag("--newest-first");
        layout.reversed()
    };

    let Some(time) = time else { return layout };
    sequence::doubt_reordered_ties(log, &layout, &time, hints);
    // A log that runs strictly backwards needs only to be reversed.
    if direction == Direction::Backwards {
        hints.doubt_unexplained_lines(format!(
            "by `{}` the newest line comes first: add `--newest-first`, or `--column at=` if that is not the time of a line",
            time.name.escape_debug()
        ));
    } else if !log.reading.mapping.sorts {
        sequence::guess_sorting(log, &layout, &time, hints);
    }
    layout
}

fn direction_of(log: &Log, layout: &Layout, time: Option<&LogColumn>) -> Direction {
    // Each of these options settles the direction. With `--column at=`, the user trusts the order of the lines.
    let mapping = log.reading.mapping;
    if mapping.is_newest_first || mapping.sorts || mapping.denies_column("at") {
        return Direction::AsRead;
    }

    // In a long log, the first lines may all be of different rows. Then neighbouring lines have to do.
    let neighbours: Vec<_> = log.lines().skip(1).map(|line| LinePair { older: line - 1, newer: line }).collect();
    let is_within_rows = !layout.pairs.is_empty();
    let pairs = if is_within_rows { &layout.pairs } else { &neighbours };
    let trend = time.map(|time| Trend::of_instants(log, time, pairs)).unwrap_or_default();

    match trend {
        Trend { rises: 0, falls: 0 } if has_falling_serial(log, &layout.key, &neighbours) => Direction::SeemsBackwards,
        Trend { rises: 0, falls: 1.. } if is_within_rows => Direction::Backwards,
        // Lines of different rows are weaker evidence, so no pair may disagree.
        Trend { rises, falls } if falls > rises && (is_within_rows || rises == 0) => Direction::SeemsBackwards,
        Trend { .. } => Direction::AsRead,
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
