//! Guesses where a log without replies has the results of its commands. Without them, a refusal would explain any line.
//!
//! A log with the columns `id,command,http_status` gets `--column reply=http_status`. One with only `id,command` gets
//! `--succeeded`, if the declaration may refuse some line.

use super::column::LogColumn;
use super::hints::{Hints, column_option};
use super::layout::Unassigned;
use super::log::Log;
use crate::read::relevance::is_ignored;
use crate::read::results::{REFUSAL, REFUSALS, SUCCESS, SUCCESSES, is_result_key, result, usual_result};
use crate::read::spelling::words;

/// The names of columns with any result of a command.
const RESULTS: [&str; 7] = ["result", "outcome", "status", "response", "reply", "verdict", "http"];

/// Further words in the names of columns that tell of a failure.
const FAILURES: [&str; 6] = ["err", "errno", "errors", "exception", "code", "rc"];

/// The usual spellings of Booleans in exports. A column such as `error` is empty after a success.
const YES: [&str; 5] = ["true", "t", "yes", "y", "1"];
const NO: [&str; 6] = ["false", "f", "no", "n", "0", ""];

/// Proposes the column of the results, or else `--succeeded`.
pub(super) fn guess_results(log: &Log, unassigned: &Unassigned, hints: &mut Hints) {
    let coverage = log.coverage;
    let mapping = log.reading.mapping;
    let has_replies = coverage.without_reply < coverage.commands;
    let is_read = |column: &LogColumn| column.is_called("reply") || is_result_key(log.reading, &column.name);
    if mapping.column("reply").is_none() {
        let ignored: Vec<_> =
            unassigned.iter().filter(|it| is_ignored(log.reading, &it.name) && !is_read(it)).collect();
        let read = log.columns.iter().find(|column| is_read(column));
        if has_replies || read.is_some() {
            doubt_second_column(&ignored, read.map_or("reply", |column| &column.name), hints);
        } else if propose_column(log, &ignored, hints) {
            return;
        }
    }

    let assumed = coverage.assumptions;
    if let Some(line) = assumed.maybe_refused.first
        && !mapping.has_attempts
    {
        let verb = if assumed.rejected.first == Some(line) { "rejects" } else { "may refuse" };
        hints.propose_flag("--succeeded");
        hints.doubt(format!(
            "the declaration {verb} line {line}, which has no reply: add `--succeeded` if every command took place, or `--attempted` if refused ones are logged too"
        ));
    }
}

/// Points out a column that may have the results of the commands for which the column `read` has none.
fn doubt_second_column(ignored: &[&LogColumn], read: &str, hints: &mut Hints) {
    if let Some(column) = ignored.iter().find(|column| may_have_results(column)) {
        let name = column.name.escape_debug();
        let option = column_option("reply", read);
        hints.doubt(format!(
            "some commands have no reply: if `{name}` has their results, log all results under one key; if not, add {option}"
        ));
    }
}

/// Proposes or points out a column with results, and returns true if there is one.
fn propose_column(log: &Log, columns: &[&LogColumn], hints: &mut Hints) -> bool {
    let is_result = |text: &str| log.reading.system.commands.iter().any(|it| result(log.reading, it, text).is_ok());
    // Under any other name, a number is no HTTP status.
    let is_usual_word = |text: &str| text.starts_with(char::is_alphabetic) && usual_result(text).is_some();
    let has_results = |column: &LogColumn| {
        if ends_with(column, &RESULTS) {
            column.mostly(is_result)
        } else {
            column.count(is_usual_word) == column.lines().len()
        }
    };

    let flag = columns.iter().find_map(|column| Some((*column, meanings_of_flag(column)?)));
    if let Some(column) = columns.iter().find(|column| has_results(column)) {
        hints.propose_column("reply", &column.name);
    } else if let Some((column, [yes, no])) = flag {
        hints.propose_column("reply", &column.name);
        let is_ever_empty = column.count(|_| true) < column.lines().len();
        for value in column.values().chain((is_ever_empty && no == SUCCESS).then_some("")) {
            let word = value.to_lowercase();
            if YES.contains(&word.as_str()) || NO.contains(&word.as_str()) {
                hints.propose("--value", &format!("{}={value}", if YES.contains(&word.as_str()) { yes } else { no }));
            }
        }
    } else if let Some(column) = columns.iter().find(|column| may_have_results(column)) {
        let name = column.name.escape_debug();
        let option = column_option("reply", &column.name);
        hints.doubt(format!("if `{name}` has the result of each command, add {option}; if not, `--column reply=`"));
    } else {
        return false;
    }
    true
}

/// Returns true if a column has values, and any word of its name suggests a result, as in `error_message` or `exit_code`.
fn may_have_results(column: &LogColumn) -> bool {
    let has_word = [&RESULTS[..], &SUCCESSES, &REFUSALS, &FAILURES].into_iter().any(|words| column.has_word(words));
    has_word && !column.has_word(&["count"]) && column.values().any(|value| !value.is_empty())
}

/// The meanings of yes and no in a column such as `is_accepted` or `error`.
fn meanings_of_flag(column: &LogColumn) -> Option<[&'static str; 2]> {
    if ends_with(column, &SUCCESSES) {
        Some([SUCCESS, REFUSAL])
    } else if ends_with(column, &REFUSALS) {
        Some([REFUSAL, SUCCESS])
    } else {
        None
    }
}

/// Returns true if the name of a column ends with one of some words. `error_code` ends with `error`, and `error_count`
/// does not.
fn ends_with(column: &LogColumn, wanted: &[&str]) -> bool {
    words(column.own_name()).iter().rfind(|word| *word != "code").is_some_and(|word| wanted.contains(&word.as_str()))
}
