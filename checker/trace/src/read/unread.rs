//! Finds a reply or a state under a key that the check does not read. To ignore it could hide a fault.
//!
//! The check normally ignores unknown keys, but not these:
//!
//! - A command has `"response": {"outcome": "paid"}`, where the check expects the key `reply`.
//! - A row has `state=Open new_state=Paid`. So `state` is from before the change, and the check needs the one after.

use super::members::{Member, Members};
use super::spelling::{is_field, is_same_name};
use selvedge_spec::ir::{Entity, StateId, System};
use serde_json::Value as Json;

/// The keys under which a feed of changes or a history table has the result of a change.
pub(crate) const RESULTS: [&str; 8] =
    ["after", "new", "new_state", "new_status", "next_state", "next_status", "to_state", "to_status"];

/// Returns true for an object with an outcome.
pub(crate) fn is_reply(member: &Member) -> bool {
    member.object().is_some_and(|text| Members::of_json(&text).is_ok_and(|(inner, _)| inner.get("outcome").is_some()))
}

/// Refuses members that have a declared outcome under a key `outcome`, at any depth.
pub(crate) fn refuse_outcome(system: &System, members: &Members) -> Result<(), String> {
    if members.0.iter().any(|(key, member)| has_outcome(system, key, member)) {
        return Err("its `outcome` is outside a reply: put the whole reply under `reply`".to_owned());
    }
    Ok(())
}

fn has_outcome(system: &System, key: &str, member: &Member) -> bool {
    match member {
        Member::Json(raw) => serde_json::from_str(raw.get()).is_ok_and(|json| leads_to_outcome(system, key, &json)),
        Member::Cell(text, _) => leads_to_outcome(system, key, &Json::from(&**text)),
    }
}

fn leads_to_outcome(system: &System, key: &str, value: &Json) -> bool {
    match value {
        Json::Object(members) => members.iter().any(|(key, value)| leads_to_outcome(system, key, value)),
        Json::Array(elements) => elements.iter().any(|element| leads_to_outcome(system, key, element)),
        Json::String(text) if text.starts_with('{') => {
            serde_json::from_str(text).is_ok_and(|object| leads_to_outcome(system, key, &object))
        }
        Json::String(name) if is_same_name(key, "outcome") => system
            .commands
            .iter()
            .flat_map(|command| &command.outcomes)
            .any(|outcome| is_same_name(name, &outcome.wire)),
        _ => false,
    }
}

/// Fails if a member such as `new_state` names a declared state other than `state`, which was read for the row.
pub(crate) fn refuse_later_state(entity: &Entity, state: StateId, members: &Members) -> Result<(), String> {
    for (key, member) in members.0.iter().filter(|(key, _)| is_result(entity, key)) {
        let name = members.at_path(&format!("{key}.state")).unwrap_or_else(|| member.clone()).text();
        if entity.state_ids().any(|other| other != state && is_same_name(&name, &entity.state(other).wire)) {
            let part = if member.object().is_some() { "row" } else { "state" };
            return Err(format!(
                "`{key}` has another state than the row: read the row as it is after the change, with `--column {part}={key}`"
            ));
        }
    }
    Ok(())
}

/// Returns true if a key is one of [`RESULTS`], and no field.
fn is_result(entity: &Entity, key: &str) -> bool {
    RESULTS.iter().any(|result| is_same_name(key, result)) && !entity.fields.iter().any(|field| is_field(key, field))
}
