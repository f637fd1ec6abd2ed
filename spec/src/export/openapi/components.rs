//! The named schemas of an `OpenAPI` description.

use super::problems;
use crate::export::schema::{Schema, SchemaUse, closed, documented};
use crate::interface::{Action, Operation};
use crate::ir::{Command, Effect, Emission, Expr, Name, Outcome, Root, Slot, StateId, System, View};
use serde_json::{Map, Value, json};
use std::collections::BTreeSet;

/// The prefix of references to schemas.
pub(super) const COMPONENTS: &str = "#/components/schemas/";

pub(super) fn reference(name: &str) -> Value {
    json!({ "$ref": format!("{COMPONENTS}{name}") })
}

/// The definitions of the JSON Schema, and those that the operations need.
pub(super) fn schemas(system: &System, operations: &[Operation<'_>]) -> Map<String, Value> {
    let schema = Schema { system, place: COMPONENTS, used_for: SchemaUse::Whole };
    let request = Schema { used_for: SchemaUse::Request, ..schema };
    let mut schemas = schema.definitions();
    // Generators of clients expect an object for each schema.
    schemas.values_mut().filter(|schema| **schema == false).for_each(|schema| *schema = json!({ "not": {} }));
    name_alternatives("command", system.commands.iter().map(|it| &it.name), &mut schemas);
    name_alternatives("event", system.events.iter().map(|it| &it.name), &mut schemas);
    remove_internal_events(system, &mut schemas);
    name_alternatives("error", system.errors.iter().map(|it| &it.name), &mut schemas);
    for entity in &system.entities {
        name_alternatives(&format!("row.{}", entity.name), entity.states.iter().map(|it| &it.name), &mut schemas);
    }
    schemas.insert("problem".to_owned(), problems::schema());
    for (ty, def) in system.named_types() {
        if request.lacks_tenant(&ty) {
            schemas
                .insert(format!("request.{}", def.name), documented(request.definition(&ty, def), &def.description()));
        }
    }
    for operation in operations {
        let name = operation.name();
        match operation.action {
            Action::Command(command) => {
                let inputs = command.declared_inputs();
                let sent = inputs.iter().filter(|input| system.supplier(input).is_none());
                schemas.insert(format!("inputs.{name}"), documented(request.object(sent, None), &command.docs));
                for (index, outcome) in command.outcomes.iter().enumerate() {
                    schemas.insert(outcome_name(command, index), reply(&schema, command, outcome));
                }
            }
            Action::Rows(view) => narrow_by_state(&schema, view, &mut schemas),
            Action::Page(view) => {
                narrow_by_state(&schema, view, &mut schemas);
                let rows = json!({ "type": "array", "items": reference(&format!("view.{name}")) });
                let next =
                    json!({ "type": "string", "description": "The cursor of the next page; absent on the last" });
                let properties = [("rows".to_owned(), rows), ("next".to_owned(), next)];
                schemas.insert(format!("page.{name}"), closed(properties.into_iter().collect(), &["rows".to_owned()]));
            }
            Action::Row(_) => {}
        }
    }
    schemas
}

/// Makes each alternative of an `anyOf` a schema of its own, such as `event.Paid`. Generators of clients name their types
/// after these, and `openapi-python-client` fails on objects within an unnamed alternative.
fn name_alternatives<'s>(union: &str, names: impl Iterator<Item = &'s Name>, schemas: &mut Map<String, Value>) {
    let Some(Value::Array(alternatives)) = schemas[union].get("anyOf").cloned() else { return };
    let mut references = Vec::new();
    for (index, (name, alternative)) in names.zip(alternatives).enumerate() {
        let name = format!("{union}.{}", name_or_index(name.as_str(), index));
        references.push(reference(&name));
        schemas.insert(name, alternative);
    }
    schemas[union]["anyOf"] = any_of(references);
}

/// Removes the schemas of the events that no response contains, and their places in the union of all events.
fn remove_internal_events(system: &System, schemas: &mut Map<String, Value>) {
    if !system.events.iter().any(|event| event.is_internal) {
        return;
    }

    let mut references = Vec::new();
    for (index, event) in system.events.iter().enumerate() {
        let name = format!("event.{}", name_or_index(event.name.as_str(), index));
        if event.is_internal {
            schemas.retain(|other, _| *other != name);
        } else {
            references.push(reference(&name));
        }
    }

    schemas["event"] =
        if references.is_empty() { json!({ "not": {} }) } else { json!({ "anyOf": any_of(references) }) };
}

/// The alternatives of an `anyOf`. `openapi-python-client` fails on a schema that refers to just one other, and naming
/// that twice means the same.
fn any_of(mut references: Vec<Value>) -> Value {
    if let [only] = &references[..] {
        references.push(only.clone());
    }
    references.into()
}

/// The name of the schema of an outcome's replies.
pub(super) fn outcome_name(command: &Command, index: usize) -> String {
    format!("outcome.{}.{}", command.name, name_or_index(command.outcomes[index].name.as_str(), index))
}

/// The key of a component has only characters of ASCII.
fn name_or_index(name: &str, index: usize) -> String {
    if name.is_ascii() { name.to_owned() } else { index.to_string() }
}

fn reply(schema: &Schema<'_>, command: &Command, outcome: &Outcome) -> Value {
    let mut properties: Map<String, Value> = Map::new();
    properties.insert("command".to_owned(), json!({ "const": command.name.text }));
    properties.insert("outcome".to_owned(), json!({ "const": outcome.wire }));
    let mut required = vec!["command".to_owned(), "outcome".to_owned()];
    let is_shown = |emission: &Emission| !schema.system.events[emission.event.0].is_internal;
    let payload = match (&outcome.effect, outcome.emits.first()) {
        (Effect::Reject { error, .. }, _) => Some(("error", &schema.system.errors, error.0)),
        (_, Some(emission)) if is_shown(emission) => Some(("event", &schema.system.events, emission.event.0)),
        _ => None,
    };
    if let Some((key, payloads, index)) = payload {
        let name = name_or_index(payloads[index].name.as_str(), index);
        properties.insert(key.to_owned(), reference(&format!("{key}.{name}")));
        required.push(key.to_owned());
    }
    if outcome.emissions().skip(usize::from(!outcome.emits.is_empty())).any(is_shown) {
        properties.insert("more_events".to_owned(), schema.more_events());
    }
    documented(closed(properties, &required), &outcome.docs)
}

/// If a view shows the state, replaces the schema of its rows by one for each state that its filter admits.
fn narrow_by_state(schema: &Schema<'_>, view: &View, schemas: &mut Map<String, Value>) {
    let entity = schema.system.entity(view.entity);
    let is_admitted = |state: &StateId| view.filter.as_ref().is_none_or(|filter| truth(filter, *state) != Some(false));
    let states: Vec<_> = entity.state_ids().filter(is_admitted).collect();
    if states.is_empty() || !view.fields.iter().any(|shown| shown.slot == Slot::State) {
        return;
    }
    let row = |id: &StateId| documented(schema.view_row(view, Some(*id)), &entity.state(*id).docs);
    let union = format!("view.{}", view.name);
    schemas[&union] = documented(json!({ "anyOf": states.iter().map(row).collect::<Vec<_>>() }), &view.docs);
    name_alternatives(&union, states.iter().map(|id| &entity.state(*id).name), schemas);
}

/// The value of a filter, if it is the same for all rows in a state.
fn truth(filter: &Expr, state: StateId) -> Option<bool> {
    // One part with the value `decisive` decides the whole.
    let combined = |parts: &[Expr], decisive: bool| {
        let parts: Vec<_> = parts.iter().map(|part| truth(part, state)).collect();
        if parts.contains(&Some(decisive)) { Some(decisive) } else { (!parts.contains(&None)).then_some(!decisive) }
    };
    match filter {
        Expr::In(Root::Row, states) => Some(states.contains(&state)),
        Expr::Not(inner) => truth(inner, state).map(|truth| !truth),
        Expr::All(parts) => combined(parts, false),
        Expr::Any(parts) => combined(parts, true),
        _ => None,
    }
}

/// Removes the components to which no path leads.
pub(super) fn remove_unused(description: &mut Value) {
    let (mut used, mut open) = (BTreeSet::new(), vec![&description["paths"]]);
    while let Some(value) = open.pop() {
        if let Some(Value::String(place)) = value.get("$ref")
            && used.insert(place.clone())
        {
            open.extend(description.pointer(place.trim_start_matches('#')));
        }
        open.extend(value.as_object().into_iter().flat_map(Map::values));
        open.extend(value.as_array().into_iter().flatten());
    }
    for kind in ["schemas", "responses"] {
        if let Some(components) = description["components"][kind].as_object_mut() {
            components.retain(|name, _| used.contains(&format!("#/components/{kind}/{name}")));
        }
    }
}
