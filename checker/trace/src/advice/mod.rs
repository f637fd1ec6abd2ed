//! Looks at the first lines of a log, and proposes the options that it needs. The reader itself never guesses.
//!
//! People follow a proposal without a second look, so it must not hide a fault. `hints` defines proposals, doubts and
//! questions.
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
//! | `results` | the results of commands without a reply |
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

/// The number of values of a column that a report shows.
const SHOWN_VALUES: usize = 3;

/// Adds the advice to the result of a check. The sample of a log that needs no options may be empty.
pub(crate) fn advise(
    sample: &Sample,
    reading: Reading,
    options: TraceOptions,
    coverage: &LogCoverage,
    traced: &mut Traced,
) {
    let all_lines_parse = traced.read > 0 && traced.unreadable.is_empty();
    let (format, columns) = sample.columns(reading, traced.read > 0);
    let log = Log { reading, given: options, coverage, all_lines_parse, columns: &columns };
    let mut hints = Hints::new(reading.mapping);
    if let Some(damage) = &coverage.damaged_key {
        hints.doubt_unexplained_lines(format!("{damage}: mend the export, or add `--exact-keys` if the key is right"));
    }
    guess(&log, &mut hints);
    time::doubt_ignored_times(&log, &mut hints);
    if !hints.proposals.is_empty() && hints.doubts.is_empty() && all_lines_parse {
        hints.doubt("the log seems to need further options".to_owned());
    }

    // A line that may only have been misread is not held against the system, unless a rule is broken too.
    if hints.doubts_unexplained_lines && traced.broken.is_empty() {
        traced.withdraw_unexplained();
    }
    traced.summary.notes.extend(hints.notes);
    traced.summary.doubts = hints.doubts;

    if (!all_lines_parse && traced.lines > 0) || !traced.summary.doubts.is_empty() {
        let shown = columns.iter().map(|column| {
            let values = column.values().take(SHOWN_VALUES).map(str::to_owned).collect();
            ColumnValues { name: column.name.clone(), values }
        });
        traced.summary.advice = Some(Advice { columns: shown.collect(), options: hints.proposals, format });
    }
}

/// Makes the guesses for the kind of the log.
fn guess(log: &Log, hints: &mut Hints) {
    match LogKind::of(log) {
        LogKind::Commands { command, likeliest_state } => {
            return commands::guess_log_of_commands(log, command, likeliest_state, hints);
        }
        LogKind::Rows { entity, likeliest_state } => rows::guess_log_of_rows(log, entity, likeliest_state, hints),
        LogKind::FineAsItIs => {}
        LogKind::Unknown => _ = order::guess_order(log, Layout::without_key(Unassigned::all_of(log)), hints),
    }
    // A log of any kind may have some commands.
    if log.coverage.without_reply > 0 {
        results::guess_results(log, &Unassigned::all_of(log), hints);
    }
}
