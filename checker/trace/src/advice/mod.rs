//! Looks at the first lines of a log, and proposes the options that it needs. The reader itself never guesses.
//!
//! People follow a proposal without a second look, so it must not hide a fault. Where the lines allow two readings, a
//! question names both and nothing is proposed.
//!
//! Each guess reads the [`Log`], returns what later guesses need, and writes what the user should know to the
//! [`Hints`]. No guess reads those.
//!
//! | module | has or finds |
//! |---|---|
//! | `sample`, `column` | the format and the columns of the first lines; one such column |
//! | `log`, `hints` | the input of all guesses, and their output |
//! | `layout` | the meanings that the columns have been given |
//! | `names`, `instants` | the usual names of columns; the instants in a column |
//! | `kind` | whether the log has rows or commands |
//! | `rows`, `commands` | the order of the guesses for each of these kinds |
//! | `states` | the state after a change and before it |
//! | `row_object` | the nested object that has the row |
//! | `fields`, `field_column` | the columns of all fields or inputs; that of one |
//! | `key`, `key_column` | the columns of the key; the likeliest single one |
//! | `machines` | whether a log without a key is that of one machine |
//! | `time`, `order` | the time of a line; the direction of the log |
//! | `sequence` | the need to sort, and the order of ties |
//! | `deletions` | the mark of a deletion |
//! | `results` | the commands that took place |
//! | `values` | other spellings of names |
//! | `related` | the lines that are about something else |
//! | `watch` | what only a stream of events from Kubernetes needs |

mod column;
mod commands;
mod deletions;
mod field_column;
mod fields;
mod hints;
mod instants;
mod key;
mod key_column;
mod kind;
mod layout;
mod log;
mod machines;
mod names;
mod order;
mod related;
mod results;
mod row_object;
mod rows;
mod sample;
mod sequence;
mod states;
mod time;
mod values;
mod watch;

pub(crate) use sample::Sample;

use crate::findings::Traced;
use crate::findings::advice::{Advice, ColumnValues};
use crate::findings::coverage::LogCoverage;
use crate::options::TraceOptions;
use crate::read::reading::Reading;
use hints::Hints;
use kind::LogKind;
use layout::{Layout, Unassigned};
use log::Log;
use related::RelatedLines;

/// The number of values of a column that a report shows.
const SHOWN_VALUES: usize = 3;

/// Adds the advice to the result of a check, if there is any.
pub(crate) fn advise(
    sample: &Sample,
    reading: Reading,
    options: TraceOptions,
    coverage: &LogCoverage,
    traced: &mut Traced,
) {
    let all_lines_parse = traced.read > 0 && traced.unreadable.is_empty();
    let (format, columns) = sample.columns(reading);
    let log = Log { reading, given: options, coverage, all_lines_parse, columns: &columns };
    let conclusion = hints_for(&log).conclude(all_lines_parse, traced.unexplained.is_some());

    // A line that may only have been misread is not held against the system, unless a rule is broken too.
    if conclusion.may_be_misread && traced.broken.is_empty() {
        traced.withdraw_unexplained();
    }
    traced.summary.notes.extend(conclusion.notes);

    if !all_lines_parse || !conclusion.options.is_empty() || conclusion.doubt.is_some() {
        let shown = columns.iter().map(|column| {
            let values = column.values().take(SHOWN_VALUES).map(str::to_owned).collect();
            ColumnValues { name: column.name.clone(), values }
        });
        traced.summary.advice =
            Some(Advice { columns: shown.collect(), options: conclusion.options, doubt: conclusion.doubt, format });
    }
}

/// Makes all guesses. Lines about something else blur them, so if there are any, it starts again without those.
fn hints_for<'a>(log: &Log<'a>) -> Hints<'a> {
    let mut hints = Hints::new(log.reading.mapping);
    let Some(related) = guess(log, &mut hints) else { return hints };

    let columns: Vec<_> = log.columns.iter().map(|column| column.only(&related.is_selected)).collect();
    let mut hints = Hints::new(log.reading.mapping);
    guess(&Log { columns: &columns, ..*log }, &mut hints);
    hints.propose("--where", &related.condition);
    hints
}

/// Makes the guesses for the kind of the log. Returns the lines to keep, if others seem to be about something else.
fn guess(log: &Log, hints: &mut Hints) -> Option<RelatedLines> {
    match LogKind::of(log) {
        LogKind::Rows { entity, likeliest_state } => rows::guess_log_of_rows(log, entity, likeliest_state, hints),
        LogKind::Commands { command, likeliest_state } => {
            commands::guess_log_of_commands(log, command, likeliest_state, hints)
        }
        LogKind::FineAsItIs => None,
        LogKind::Unknown => {
            order::guess_order(log, Layout::without_key(Unassigned::all_of(log)), hints);
            None
        }
    }
}
