//! Guesses the column with the time of a line, which the reader calls `at`.
//!
//! For example, `changed_at` has instants and a name that suggests a change, so the log gets `--column at=changed_at`.
//!
//! A column *goes back* if the newer line of a pair has an earlier instant than the older one. A `Trend` counts these
//! pairs as `falls`, and the opposite ones as `rises`.

use super::column::{LinePair, LogColumn};
use super::hints::{Hints, column_option};
use super::instants::{Trend, has_dates, in_any_order};
use super::layout::Layout;
use super::log::Log;
use super::names::{EARLIER, STATE_NAMES};
use crate::read::ignored_times::IgnoredTimes;
use crate::read::quoting::quoted_value;
use crate::read::spelling::words;
use crate::read::times::time_of_day;

/// Words in the name of a column with the time of a change.
const CHANGE_WORDS: [&str; 9] =
    ["changed", "updated", "modified", "occurred", "logged", "recorded", "timestamp", "ts", "when"];
/// Words in the name of a column that suggest a time, but not the time of what.
const TIME_WORDS: [&str; 9] = ["day", "at", "on", "time", "date", "datetime", "created", "event", "utc"];

/// Returns the column with the time of a line, which may be joined from two, and proposes it unless it is read.
pub(super) fn guess_time(log: &Log, layout: &Layout, hints: &mut Hints) -> Option<LogColumn> {
    if log.reading.mapping.column("at").is_some() {
        return LogColumn::joined(&log.named_by_user("at"));
    }

    let called_at = layout.unassigned.iter().find(|column| column.is_called("at"));
    let is_time_of_day = |text: &str| time_of_day(text).is_some_and(|(_, rest)| rest.is_empty());
    let clock = layout.unassigned.iter().find(|column| suggests_line_time(column) && column.mostly(is_time_of_day));
    let best = called_at.or_else(|| choose(log, layout, clock.is_some(), hints))?;
    let clock = if has_dates(log, best) { clock } else { None };

    let column = LogColumn::joined(&[&[best], clock.as_slice()].concat())?;
    if called_at.is_none() || clock.is_some() {
        hints.propose_column("at", &column.name);
        hints.has_time = true;
    }
    Some(column)
}

/// Chooses among the columns with instants, or asks the user if they disagree on the order of the lines.
fn choose<'a>(log: &Log, layout: &Layout<'a>, has_clock: bool, hints: &mut Hints) -> Option<&'a LogColumn> {
    // A column such as `old_updated_at` has a value from before the change.
    let has_instants = |it: &&LogColumn| !it.has_word(&EARLIER) && it.mostly(|text| in_any_order(log, text).is_some());
    let with_instants: Vec<_> = layout.unassigned.iter().filter(has_instants).collect();
    let mut candidates = likely_times(log, &with_instants, &layout.pairs);
    // An unlikely column is better than none for a declaration that reads `now`, and next to a time of day.
    if candidates.is_empty() && (log.reading.reads_clock || has_clock) {
        candidates = with_instants;
    }

    let best = *candidates.iter().find(|column| column.has_word(&CHANGE_WORDS)).or(candidates.first())?;
    let falls = |column: &LogColumn| Trend::of_instants(log, column, &layout.pairs).falls;
    if candidates.iter().any(|other| falls(other) != falls(best)) {
        hints.ask_which_column("at", &candidates);
        return None;
    }
    Some(best)
}

/// The columns that probably have the time of a line, among those with instants. Of these four, the last remains:
///
/// | column | is ruled out because |
/// |---|---|
/// | `due_at` | its name suggests the time of something else |
/// | `created_at` | it is the same in all lines of a row |
/// | `changed_on` | it has only dates |
/// | `changed_at` | |
fn likely_times<'a>(log: &Log, with_instants: &[&'a LogColumn], pairs: &[LinePair]) -> Vec<&'a LogColumn> {
    // An event of Kubernetes has no time of its own. Its instants are those of the resource.
    if log.is_kubernetes_watch() {
        return Vec::new();
    }

    let mut likely: Vec<_> = with_instants.iter().copied().filter(|column| suggests_line_time(column)).collect();
    if likely.iter().any(|column| varies(column, pairs)) {
        likely.retain(|column| varies(column, pairs));
    } else if with_instants.iter().any(|column| varies(column, pairs)) {
        // Time passes between the lines of a row, but no likely column shows it.
        likely.clear();
    } else {
        // Perhaps all changes of each row had one instant. So a column named like `changed_at` can still be right.
        likely.retain(|column| column.has_word(&CHANGE_WORDS));
    }

    // A date would leave open an order that a time settles.
    if likely.iter().any(|column| !has_dates(log, column)) {
        likely.retain(|column| !has_dates(log, column));
    }
    likely
}

/// Doubts the order of the lines if a column that the check has ignored speaks against it, or may do so.
pub(super) fn doubt_ignored_times(log: &Log, hints: &mut Hints) {
    let coverage = log.coverage;
    if let Some(line) = coverage.prefix_goes_back {
        hints.doubt(format!(
            "the time before the record goes back at line {line}: sort the lines by it, or add `--column at=` if their order is right"
        ));
    }
    for column in &coverage.ignored_times {
        // Another column, such as `created_at`, need not advance from row to row.
        let needs_one_order = coverage.are_rows_related && coverage.has_exported_lines && column.varies;
        let goes_back =
            if needs_one_order { column.goes_back.or(column.goes_back_among_rows) } else { column.goes_back };
        let (fault, format) = if let Some(line) = goes_back {
            (format!("goes back at line {line}"), "")
        } else if let Some(text) = &column.unreadable
            && !hints.has_time
        {
            (format!("has times such as {}, which cannot be read", quoted_value(text)), " and `--time-format PATTERN`")
        } else if column.varies && coverage.assumptions.reordered.count > 0 {
            ("orders the lines of one date".to_owned(), "")
        } else {
            continue;
        };

        let name = column.name.escape_debug();
        let option = column_option("at", &column.name);
        let otherwise = if column.is_beside_date { "`--ties ordered` or `--ties unordered`" } else { "`--column at=`" };
        let joined = if format.is_empty() { "" } else { " (`at=DATE+TIME` joins two columns)" };
        let doubt =
            format!("`{name}` {fault}: if it is the time of a line, add {option}{format}{joined}; if not, {otherwise}");
        if goes_back.is_some() && may_reorder_deviations(log, column) {
            hints.doubt_unexplained_lines(doubt);
        } else {
            hints.doubt(doubt);
        }
    }
}

/// Returns true if some rows deviate, and reading a column as `at` could give the lines of each another order.
pub(super) fn may_reorder_deviations(log: &Log, column: &IgnoredTimes) -> bool {
    // A service writes its lines in their true order. Only an export, such as that of a table, can lose it.
    let deviating = &log.coverage.deviating_rows;
    log.coverage.has_exported_lines && !deviating.is_empty() && deviating.iter().all(|row| column.stalls_in(row))
}

/// Returns true unless the pairs show that a column is constant within each row.
fn varies(column: &LogColumn, pairs: &[LinePair]) -> bool {
    pairs.is_empty() || pairs.iter().any(|pair| column.changes_in(*pair))
}

/// Returns true if the name of a column suggests the time of a line, as `changed_on` and `status_date` do.
fn suggests_line_time(column: &LogColumn) -> bool {
    let names_change = column.has_word(&CHANGE_WORDS) && !column.has_word(&["by"]);
    names_change || words(column.own_name()).iter().all(|word| is_neutral(word))
}

/// Returns true for a word that, unlike `due` or `birth`, does not suggest the time of something else.
fn is_neutral(word: &str) -> bool {
    TIME_WORDS.contains(&word) || STATE_NAMES.contains(&word) || word == "change"
}
