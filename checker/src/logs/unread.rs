//! Finds parts of a record under keys that are not read. To pass over them could hide a fault.

use super::lenient::PassedOver;
use super::spelling::is_same_name;
use selvedge_spec::ir::{Entity, System};
use serde_json::Value as Json;

/// The keys under which a feed of changes or a history table has the result of a change.
const RESULTS: [&str; 4] = ["after", "new", "new_state", "to_state"];

/// Returns true if a line has a declared outcome under a key `outcome`, at any depth outside its command.
pub(super) fn has_outcome(system: &System, unknown: &PassedOver, text: &str) -> bool {
    if unknown.keys.is_empty() || !mentions_outcome(text) {
        return false;
    }
    let Ok(Json::Object(line)) = serde_json::from_str(text) else { return false };
    line.iter().any(|(key, value)| !is_same_name(key, "command") && leads_to_outcome(system, key, value))
}

/// Returns true if a text has the word `outcome`. Most lines lack it, and need not be parsed again.
pub(super) fn mentions_outcome(text: &str) -> bool {
    text.as_bytes().windows("outcome".len()).any(|word| word.eq_ignore_ascii_case(b"outcome"))
}

fn leads_to_outcome(system: &System, key: &str, value: &Json) -> bool {
    match value {
        Json::Object(members) => members.iter().any(|(key, value)| leads_to_outcome(system, key, value)),
        Json::Array(elements) => elements.iter().any(|element| leads_to_outcome(system, key, element)),
        Json::String(text) if text.starts_with('{') => {
            serde_json::from_str(text).is_ok_and(|object| leads_to_outcome(system, key, &object))
        }
        Json::String(name) if is_same_name(key, "outcome") => {
            system.commands.iter().flat_map(|command| &command.outcomes).any(|own| is_same_name(name, &own.wire))
        }
        _ => false,
    }
}

/// The unknown key under which a line has a later state than `state`, that of its row.
pub(super) fn later_state<'k>(entity: &Entity, state: &str, unknown: &'k PassedOver, text: &str) -> Option<&'k String> {
    let is_other = |value: &Json| {
        let name = value.as_str().or_else(|| value["state"].as_str());
        name.is_some_and(|name| {
            !is_same_name(name, state) && entity.states.iter().any(|own| is_same_name(name, &own.wire))
        })
    };
    unknown.keys.iter().filter(|key| RESULTS.iter().any(|result| is_same_name(key, result))).find(|key| {
        let line: Json = serde_json::from_str(text).unwrap_or_default();
        is_other(&line[key]) || is_other(&line["row"][key])
    })
}
