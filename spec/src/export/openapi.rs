//! `OpenAPI` 3.1 description of an HTTP service, with a path for each command and each view.
//!
//! A declaration does not define an HTTP interface, so the mapping is fixed. `docs/exports.md` describes it.

use super::Unexportable;
use super::required::with_required_fields;
use super::schema::{Schema, closed, documented};
use crate::ir::{Command, Effect, Outcome, System, View};
use serde_json::{Map, Value, json};

/// The prefix of references to components.
const COMPONENTS: &str = "#/components/schemas/";

/// Describes an HTTP service that accepts the system's commands and returns its views.
///
/// # Errors
/// Returns an error if the declaration has no version, which is a required member.
pub fn openapi(system: &System) -> Result<Value, Unexportable> {
    let system = &*system.service();
    let version = system.version.as_deref().ok_or_else(|| {
        let words = "an OpenAPI description requires a version: declare one behind the name, such as `@ \"1\"`";
        Unexportable::new(format!("context {}", system.name), words)
    })?;
    refuse_names(system)?;
    let system = &with_required_fields(system);
    let schema = Schema { system, place: COMPONENTS };
    let mut components = schema.definitions();
    let mut paths = Map::new();
    // Timers and events send their commands, so those need no endpoint.
    for command in system.commands.iter().filter(|command| command.due.is_none() && command.from.is_none()) {
        let name = &command.name.text;
        components
            .insert(format!("inputs.{name}"), documented(schema.object(command.inputs.iter(), None), &command.docs));
        paths.insert(format!("/commands/{name}"), json!({ "post": post(&schema, command) }));
    }
    for view in &system.views {
        paths.insert(format!("/views/{}", view.name), json!({ "get": get(view) }));
    }
    let info = documented(json!({ "title": system.name.text, "version": version }), &system.docs);
    Ok(json!({ "openapi": "3.1.0", "info": info, "paths": paths, "components": { "schemas": components } }))
}

/// Refuses names that the keys of components cannot have.
fn refuse_names(system: &System) -> Result<(), Unexportable> {
    let types = system.types.iter().map(|def| ("type", &def.name));
    let entities = system.entities.iter().map(|entity| ("entity", &entity.name));
    let commands = system.commands.iter().map(|command| ("command", &command.name));
    let views = system.views.iter().map(|view| ("view", &view.name));
    match types.chain(entities).chain(commands).chain(views).find(|(_, name)| !name.text.is_ascii()) {
        None => Ok(()),
        Some((kind, name)) => {
            let words = "a name in an OpenAPI description has only letters and digits of ASCII: choose another one";
            Err(Unexportable::new(format!("{kind} {name}"), words))
        }
    }
}

fn post(schema: &Schema<'_>, command: &Command) -> Value {
    let (rejections, acceptances): (Vec<&Outcome>, Vec<&Outcome>) =
        command.outcomes.iter().partition(|outcome| outcome.is_rejection());
    let mut responses = Map::new();
    for (status, outcomes) in [("200", acceptances), ("409", rejections)] {
        if !outcomes.is_empty() {
            let names: Vec<&str> = outcomes.iter().map(|outcome| outcome.wire.as_str()).collect();
            responses.insert(status.to_owned(), content(&names.join(", "), &reply(schema, command, &outcomes)));
        }
    }
    let body = json!({ "$ref": format!("{COMPONENTS}inputs.{}", command.name) });
    let operation = json!({
        "operationId": command.name.text,
        "requestBody": { "required": true, "content": { "application/json": { "schema": body } } },
        "responses": responses,
    });
    documented(operation, &command.docs)
}

/// The schema of a command's replies with these outcomes.
fn reply(schema: &Schema<'_>, command: &Command, outcomes: &[&Outcome]) -> Value {
    let answer = |outcome: &&Outcome| {
        let mut properties: Map<String, Value> = Map::new();
        properties.insert("command".to_owned(), json!({ "const": command.name.text }));
        properties.insert("outcome".to_owned(), documented(json!({ "const": outcome.wire }), &outcome.docs));
        let mut required = vec!["command".to_owned(), "outcome".to_owned()];
        let payload = match (&outcome.effect, &outcome.emits) {
            (Effect::Reject { error, .. }, _) => Some(("error", &schema.system.errors[error.0])),
            (_, Some(emission)) => Some(("event", &schema.system.events[emission.event.0])),
            _ => None,
        };
        if let Some((key, payload)) = payload {
            properties.insert(key.to_owned(), schema.payload(payload));
            required.push(key.to_owned());
        }
        if outcome.has_more_events() {
            properties.insert("more_events".to_owned(), schema.more_events());
        }
        closed(properties, &required)
    };
    json!({ "anyOf": outcomes.iter().map(answer).collect::<Vec<_>>() })
}

fn get(view: &View) -> Value {
    let rows = json!({ "type": "array", "items": { "$ref": format!("{COMPONENTS}view.{}", view.name) } });
    let operation = json!({
        "operationId": view.name.text,
        "responses": { "200": content("The rows, in no promised order", &rows) },
    });
    documented(operation, &view.docs)
}

fn content(description: &str, schema: &Value) -> Value {
    json!({ "description": description, "content": { "application/json": { "schema": schema } } })
}
