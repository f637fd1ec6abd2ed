//! Reads the *result* of a command: a word or an HTTP status that a log has in the place of a reply.

use super::quoting::{for_shell, quoted_value};
use super::reading::Reading;
use super::spelling::is_same_name;
use crate::line::CommandResult;
use selvedge_spec::ir::{Command, ErrorId, OutcomeId};

/// The keys that have the result without any option.
pub(crate) const RESULT_KEYS: [&str; 2] = ["result", "outcome"];

/// The names with which `--value` says what a result means.
pub(crate) const SUCCESS: &str = "success";
pub(crate) const REFUSAL: &str = "refusal";

/// The usual words for the two. Booleans and exit codes are not among them, because `0` and `true` can mean either.
pub(crate) const SUCCESSES: [&str; 5] = ["ok", "success", "successful", "succeeded", "accepted"];
pub(crate) const REFUSALS: [&str; 10] =
    ["refused", "rejected", "denied", "forbidden", "conflict", "invalid", "error", "fail", "failed", "failure"];

/// Returns true if the reader takes the value under a key for the result, although no option says so.
pub(crate) fn is_result_key(reading: Reading, key: &str) -> bool {
    reading.has_result_keys && RESULT_KEYS.iter().any(|name| is_same_name(name, key))
}

/// Reads a result: as `--value` says, else as a declared name, else in its usual meaning.
pub(crate) fn result(reading: Reading, command: &Command, text: &str) -> Result<CommandResult, String> {
    let Reading { system, mapping, .. } = reading;
    let outcomes = command.outcomes.iter().map(|outcome| outcome.wire.as_str());
    match mapping.meaning(text, outcomes.clone().chain([SUCCESS, REFUSAL])) {
        Some(name) if outcomes.clone().any(|outcome| outcome == name) => {}
        Some(SUCCESS) => return Ok(CommandResult::Success),
        Some(_) => return Ok(CommandResult::Refusal),
        None => {}
    }

    if let Some(index) = reading.position(text, &outcomes, &[]) {
        return Ok(CommandResult::Outcome(OutcomeId(index)));
    }
    // `refused` may stand for any error, even if one is called `Refused`.
    let error = reading.position(text, &system.errors.iter().map(|error| error.name.as_str()), &[]);
    if let Some(index) = error.filter(|index| system.errors[*index].name.text == text || usual_result(text).is_none()) {
        return Ok(CommandResult::Error(ErrorId(index)));
    }

    // A payment whose result is its state `Failed` may well have taken place.
    let is_state = system.entities.iter().any(|entity| reading.state(entity, text).is_some());
    let usual = if is_state { None } else { usual_result(text) };
    usual.ok_or_else(|| {
        let [success, refusal] = [SUCCESS, REFUSAL].map(|name| for_shell(&format!("{name}={}", text.escape_debug())));
        format!(
            "its result {} is no outcome of `{}`: add `--value {success}` or `--value {refusal}`, or `--column reply=` if it is no result",
            quoted_value(text),
            command.name
        )
    })
}

pub(crate) fn usual_result(text: &str) -> Option<CommandResult> {
    let is_one_of = |words: &[&str]| words.iter().any(|word| is_same_name(word, text));
    match text.parse::<u16>() {
        Ok(200..400) => Some(CommandResult::Success),
        Ok(400..500) => Some(CommandResult::Refusal),
        Ok(500..600) => Some(CommandResult::UnknownEffect),
        _ if is_one_of(&SUCCESSES) => Some(CommandResult::Success),
        _ if is_one_of(&REFUSALS) => Some(CommandResult::Refusal),
        _ => None,
    }
}
