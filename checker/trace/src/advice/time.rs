//! Guesses the column with the time of a line, which the reader calls `at`.
//!
//! For example, `changed_at` has instants and a name that suggests a change, so the log gets `--column at=changed_at`.
//!
//! `pairs` are the pairs of consecutive lines of each row. A column *goes back* if the newer line of a pair has an
//! earlier instant than the older one. A `Trend` counts these pairs as `falls`, and the opposite ones as `rises`.
//!
//! The results go to `hints`. `ask` puts a question to the user, and withdraws all proposed options. `doubt` keeps the
//! check from establishing anything.

use super::column::{LinePair, LogColumn, words};
use super::hints::{Hints, column_option};
use super::instants::{Trend, goes_back_in_some_date_order, is_date, may_be_instant};
use super::layout::Layout;
use super::log::Log;
use super::names::{EARLIER, STATE_NAMES};
use crate::read::dates;
use std::ops::Range;

/// Words in the name of a column with the time of a change.
const CHANGE_WORDS: [&str; 9] =
    ["changed", "updated", "modified", "occurred", "logged", "recorded", "timestamp", "ts", "when"];
/// Words in the name of a column that suggest a time, but not the time of what.
const TIME_WORDS: [&str; 9] = ["day", "at", "on", "time", "date", "datetime", "created", "event", "utc"];

/// The days from 2000 to 2050, as spreadsheets number them.
const SPREADSHEET_DAYS: Range<u32> = 36_526..55_000;

/// The column that is presumed to have the time of a line.
#[derive(Clone, Copy)]
pub(super) struct TimeColumn<'a> {
    pub(super) column: &'a LogColumn,
    /// True if the check has taken it for `at`. Otherwise it is only proposed.
    pub(super) is_read_already: bool,
}

/// The result of the search for the time of a line.
enum TimeChoice<'a> {
    /// The check has taken this column for `at`, by its name or because the user has said so.
    ReadAlready(&'a LogColumn),
    /// This column is the best candidate, and the others go back just as often.
    Best(&'a LogColumn),
    /// These candidates disagree on the order of the lines.
    Disagreeing(Vec<&'a LogColumn>),
    /// The declaration needs no time, and none of these columns with instants is likely to be that of a line.
    Unlikely(Vec<&'a LogColumn>),
    /// There is no candidate, or the user has said that no column has the time.
    Absent,
}

/// Returns the column with the time of a line, and proposes it unless the check has read it already.
pub(super) fn guess_time<'a>(log: &Log<'a>, layout: &Layout<'a>, hints: &mut Hints) -> Option<TimeColumn<'a>> {
    match choose(log, layout) {
        TimeChoice::ReadAlready(column) => Some(TimeColumn { column, is_read_already: true }),
        TimeChoice::Best(column) => {
            hints.propose_column("at", &column.name);
            doubt_ambiguous_dates(log, column, &layout.pairs, hints);
            Some(TimeColumn { column, is_read_already: false })
        }
        TimeChoice::Disagreeing(candidates) => {
            hints.ask_which_column("at", &candidates);
            None
        }
        // Such columns matter only where they may show that the lines are out of order.
        TimeChoice::Unlikely(candidates) => {
            ask_about_column_that_goes_back(log, &candidates, &layout.pairs, hints);
            doubt_unreadable_dates(log, layout, hints);
            None
        }
        TimeChoice::Absent => None,
    }
}

fn choose<'a>(log: &Log<'a>, layout: &Layout<'a>) -> TimeChoice<'a> {
    if log.reading.mapping.column("at").is_some() {
        // The list is empty after `--column at=`, or if the log lacks the column. Of `at=a+b`, the last one counts.
        return log.named_by_user("at").pop().map_or(TimeChoice::Absent, TimeChoice::ReadAlready);
    }
    if let Some(column) = layout.unassigned.iter().find(|column| column.is_called("at")) {
        return TimeChoice::ReadAlready(column);
    }

    // A column such as `old_updated_at` has a value from before the change.
    let with_instants: Vec<_> =
        layout.unassigned.iter().filter(|column| !column.has_word(&EARLIER) && column.mostly(may_be_instant)).collect();
    let likely = likely_times(log, &with_instants, &layout.pairs);
    let candidates = if !likely.is_empty() {
        likely
    } else if log.reading.reads_clock {
        // A declaration that reads `now` needs a time, so for it an unlikely column is better than none.
        with_instants
    } else {
        return TimeChoice::Unlikely(with_instants);
    };

    let Some(&best) = candidates.iter().find(|column| column.has_word(&CHANGE_WORDS)).or(candidates.first()) else {
        return TimeChoice::Absent;
    };
    let falls = |column: &LogColumn| Trend::of_instants(log, column, &layout.pairs).falls;
    if candidates.iter().any(|other| falls(other) != falls(best)) {
        TimeChoice::Disagreeing(candidates)
    } else {
        TimeChoice::Best(best)
    }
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
    if likely.iter().any(|column| !column.mostly(is_date)) {
        likely.retain(|column| !column.mostly(is_date));
    }
    likely
}

/// A date such as `03/04/2026` has two readings, so it adds nothing to a trend. It may go back all the same.
fn doubt_ambiguous_dates(log: &Log, time: &LogColumn, pairs: &[LinePair], hints: &mut Hints) {
    let neither_rises_nor_falls = Trend::of_instants(log, time, pairs) == Trend::default();
    let is_ambiguous = neither_rises_nor_falls && log.reading.mapping.date_order.is_none();
    if is_ambiguous && goes_back_in_some_date_order(time, pairs) && log.all_lines_parse {
        // Lines in the wrong order could also be the cause of unexplained ones.
        hints.doubt_unexplained_lines(format!("the dates in `{}` {}", time.name.escape_debug(), dates::AMBIGUOUS));
    }
}

/// Asks whether the first candidate that goes back is the time of a line. In an event of Kubernetes, none is.
fn ask_about_column_that_goes_back(log: &Log, candidates: &[&LogColumn], pairs: &[LinePair], hints: &mut Hints) {
    if log.is_kubernetes_watch() {
        return;
    }
    let mut trends = candidates.iter().map(|column| (column, Trend::of_instants(log, column, pairs)));
    let Some((column, trend)) = trends.find(|(_, trend)| trend.falls > 0) else { return };

    // With `--reordered`, the user has said that lines are out of order.
    if trend.rises == 0 && log.given.reordered == 0 {
        hints.suspect_backwards_reading();
    }
    let option = column_option("at", &column.name);
    let name = column.name.escape_debug();
    hints.ask(format!("if `{name}` is the time of a line, add {option}; if not, `--column at=`"));
}

/// Points out a column that seems to have the time of a line, in a form that cannot be read.
fn doubt_unreadable_dates(log: &Log, layout: &Layout, hints: &mut Hints) {
    let mut times =
        layout.unassigned.iter().filter(|column| suggests_line_time(column) && varies(column, &layout.pairs));
    let Some(column) = times.find(|column| column.mostly(is_unclear_date)) else { return };

    let words = format!(
        "the dates in `{}` cannot be read: write them as `2026-01-31`, or add `--column at=` to trust the order of the lines",
        column.name.escape_debug()
    );
    // A report shows no doubts once some row is unexplained or breaks a rule, so a note has to say it then.
    if log.coverage.deviating_keys.is_empty() {
        hints.doubt(words);
    } else {
        hints.note(words);
    }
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

/// Returns true for a date with a short year, and for the number of a day as spreadsheets count them.
fn is_unclear_date(text: &str) -> bool {
    let parts: Vec<_> = text.split(' ').take(1).flat_map(|date| date.split(['-', '/', '.'])).collect();
    match parts[..] {
        // In `03/04/26`, neither end is a year of four digits.
        [first, _, last] => first.parse::<u8>().is_ok() && last.parse::<u8>().is_ok(),
        // `46053`, or `46053.5` with a fraction of the day.
        [days] | [days, _] => days.parse::<u32>().is_ok_and(|days| SPREADSHEET_DAYS.contains(&days)),
        _ => false,
    }
}
