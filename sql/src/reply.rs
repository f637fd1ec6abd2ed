//! Reads the parts of a reply that the database acts on.

use selvedge::storage::Persistent;
use selvedge::wire;
use serde_json::Value;

/// The events of an encoded reply in order, each with the entity and the key of its row unless that is the addressed one.
pub(crate) fn events(reply: &Value) -> impl Iterator<Item = (Option<(&str, &Value)>, &Value)> {
    std::iter::once(reply).chain(reply["more_events"].as_array().into_iter().flatten()).filter_map(|holder| {
        let row = holder["row"].as_object().and_then(|row| row.iter().next());
        Some((row.map(|(entity, key)| (entity.as_str(), key)), holder.get("event")?))
    })
}

/// Returns true if the reply to a command with `due` is `not_due`. A system spells that outcome in one way.
pub(crate) fn is_not_due<S: Persistent>(reply: &S::Reply) -> bool {
    wire::to_value(reply).is_ok_and(|reply| S::timer_views().iter().any(|view| reply["outcome"] == view.not_due))
}
