//! Guesses which commands of an event log took place. Without replies, a rejection would explain any line.
//!
//! A log with the columns `id,command` probably lists only what happened, so it gets `--succeeded`. In one with
//! `id,command,result`, that option would accuse each line that says `refused`, so it also gets
//! `--where result!=refused`. Only the `unassigned` columns are read, to which no earlier guess has given a meaning.

use super::column::LogColumn;
use super::hints::Hints;
use super::layout::Unassigned;
use super::log::Log;
use crate::read::spelling::is_same_name;
use selvedge_spec::ir::{Outcome, System};

/// The usual results of a command that has changed nothing.
const REFUSALS: [&str; 10] =
    ["refused", "rejected", "denied", "forbidden", "conflict", "invalid", "error", "fail", "failed", "failure"];

/// Words in the names of columns that say whether a command took place.
const SUCCESSES: [&str; 5] = ["ok", "success", "successful", "succeeded", "accepted"];
/// Words in the names of columns with any other result of a command.
const RESULTS: [&str; 7] = ["result", "outcome", "status", "response", "reply", "verdict", "http"];

/// The usual spellings of Booleans in exports.
const YES: [&str; 5] = ["true", "t", "yes", "y", "1"];
const NO: [&str; 5] = ["false", "f", "no", "n", "0"];

/// Proposes the options that tell the commands which took place from the others.
pub(super) fn guess_results(log: &Log, unassigned: &Unassigned, hints: &mut Hints) {
    let coverage = log.coverage;
    let has_replies = coverage.without_reply < coverage.commands;
    // The guess is only for exports, such as that of a table of events.
    let has_form_of_service_log = !coverage.has_exported_lines;
    if has_replies || has_form_of_service_log {
        return;
    }

    let exclusions = exclusions(log.reading.system, unassigned);
    // `rejected` counts the commands without a reply that the check has explained as rejections.
    let is_needed = coverage.assumptions.rejected.count > 0 || !exclusions.is_empty();
    if is_needed && !log.reading.mapping.has_only_successes {
        hints.propose_flag("--succeeded");
    }
    for exclusion in exclusions {
        hints.propose("--where", &exclusion);
    }
}

/// Lists the arguments of `--where` that leave out the lines which report a refusal.
fn exclusions(system: &System, unassigned: &Unassigned) -> Vec<String> {
    let mut exclusions = Vec::new();
    for column in unassigned.iter() {
        let refusals = column.values().filter(|value| is_refusal(system, column, value));
        exclusions.extend(refusals.map(|value| format!("{}!={value}", column.name)));
    }
    exclusions
}

/// Returns true if a value says that its command was refused, as `refused=true`, `ok=false` and `result=denied` do.
fn is_refusal(system: &System, column: &LogColumn, value: &str) -> bool {
    if column.has_word(&REFUSALS) {
        is_one_of(&YES, value) || names_refusal(system, value)
    } else if column.has_word(&SUCCESSES) {
        is_one_of(&NO, value)
    } else {
        // `result=0` is a success for a program, and a failure for a Boolean.
        column.has_word(&RESULTS) && (names_refusal(system, value) || is_http_error(column, value))
    }
}

/// The declaration decides what its own names mean: a payment that ends in the state `Failed` did take place.
fn names_refusal(system: &System, value: &str) -> bool {
    let mut states = system.entities.iter().flat_map(|entity| &entity.states);
    if states.any(|state| is_same_name(&state.wire, value)) {
        return false;
    }

    let outcomes = system.commands.iter().flat_map(|command| &command.outcomes);
    let namesakes: Vec<_> = outcomes.filter(|outcome| is_same_name(&outcome.wire, value)).collect();
    if !namesakes.is_empty() {
        return namesakes.into_iter().all(Outcome::is_rejection);
    }

    is_one_of(&REFUSALS, value) || system.errors.iter().any(|error| is_same_name(error.name.as_str(), value))
}

fn is_one_of(words: &[&str], value: &str) -> bool {
    words.iter().any(|word| is_same_name(word, value))
}

/// Returns true for a status from 400 on, in a column that has only HTTP statuses.
fn is_http_error(column: &LogColumn, value: &str) -> bool {
    let is_status = |text: &str| text.len() == 3 && matches!(text.parse::<u16>(), Ok(100..600));
    // Texts of three digits are ordered as their numbers are.
    column.values().all(is_status) && value >= "400"
}
