//! `OpenAPI` 3.1 description of the [operations](crate::interface) that `selvedge-http` serves.
//! `docs/reference/services.md` describes them.

mod components;
mod problems;

use super::Unexportable;
use super::required::with_required_fields;
use super::schema::{Schema, SchemaUse, documented};
use crate::interface::{Action, Operation, UrlForm, UrlParameter, operations};
use crate::ir::{ActorId, Command, System};
use components::{COMPONENTS, reference};
use serde_json::{Map, Value, json};

/// Describes an HTTP service that accepts the system's commands and returns its views.
///
/// # Errors
/// Returns an error if the declaration has no version, which is a required member.
pub fn openapi(system: &System) -> Result<Value, Unexportable> {
    describe(system, None)
}

/// Describes only the operations that an actor may call, and the schemas that these need.
///
/// # Errors
/// As [`openapi`], and if no actor has the name.
pub fn openapi_for_actor(system: &System, actor: &str) -> Result<Value, Unexportable> {
    let Some((id, _)) = system.actors_with_ids().find(|(_, declared)| declared.name.text == actor) else {
        let names: Vec<_> = system.actors.iter().map(|actor| format!("`{}`", actor.name)).collect();
        let remedy = if names.is_empty() {
            "it declares none".to_owned()
        } else {
            format!("choose one of {}", names.join(", "))
        };
        return Err(Unexportable::new(
            format!("context {}", system.name),
            format!("no actor is called `{actor}`: {remedy}"),
        ));
    };
    describe(system, Some(id))
}

fn describe(whole: &System, actor: Option<ActorId>) -> Result<Value, Unexportable> {
    let system = &*whole.service();
    let version = system.version.as_deref().ok_or_else(|| {
        let words = "an OpenAPI description requires a version: declare one behind the name, such as `@ \"1\"`";
        Unexportable::new(format!("context {}", system.name), words)
    })?;
    refuse_names(system)?;
    let system = &with_required_fields(system);
    let mut operations = operations(system);
    operations.retain(|operation| actor.is_none_or(|actor| actor.is_permitted(operation.by)));
    let paths: Map<_, _> = operations.iter().map(|operation| (operation.path(), path(system, operation))).collect();
    let info = documented(json!({ "title": system.name.text, "version": version }), &system.docs);
    let mut description = json!({
        "openapi": "3.1.0",
        "info": info,
        "paths": paths,
        "components": { "schemas": components::schemas(system, &operations), "responses": problems::responses() },
    });
    if actor.is_some() {
        components::remove_unused(&mut description);
    }
    Ok(description)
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

fn path(system: &System, operation: &Operation<'_>) -> Value {
    let name = operation.name();
    let mut parameters: Vec<Value> = operation.parameters.iter().map(|it| url_parameter(system, it)).collect();
    let mut responses = problems::of(operation.action);
    let mut answer = |words: &str, schema: Value| responses.insert("200".to_owned(), content(words, &schema));
    let mut described = json!({ "operationId": name.text });

    let (method, docs) = match operation.action {
        Action::Command(command) => {
            parameters.push(idempotency_key());
            responses.extend(replies(command));
            let body = json!({ "application/json": { "schema": reference(&format!("inputs.{name}")) } });
            described["requestBody"] = json!({ "required": true, "content": body });
            ("post", &command.docs)
        }
        Action::Rows(view) => {
            let rows = json!({ "type": "array", "items": reference(&format!("view.{name}")) });
            answer("The rows, in no promised order", rows);
            ("get", &view.docs)
        }
        Action::Page(view) => {
            parameters.extend(page_parameters());
            answer("A page of rows, in the declared order", reference(&format!("page.{name}")));
            ("get", &view.docs)
        }
        Action::Row(view) => {
            described["operationId"] = format!("{name}Row").into();
            answer("The row of the view with this key", reference(&format!("view.{name}")));
            ("get", &view.docs)
        }
    };

    described["responses"] = responses.into();
    if !parameters.is_empty() {
        described["parameters"] = parameters.into();
    }
    let actors = system.actor_names(operation.by);
    if let Some(first) = actors.first() {
        described["x-actor"] = (*first).into();
    }
    if actors.len() > 1 {
        described["x-actors"] = actors.into();
    }
    json!({ method: documented(described, docs) })
}

/// The responses 200 and 409, each if some outcome has it.
fn replies(command: &Command) -> impl Iterator<Item = (String, Value)> {
    [("200", false), ("409", true)].into_iter().filter_map(|(status, is_rejection)| {
        let outcomes = command.outcomes.iter().enumerate().filter(|(_, it)| it.is_rejection() == is_rejection);
        let (names, schemas): (Vec<&str>, Vec<Value>) = outcomes
            .map(|(index, outcome)| (outcome.wire.as_str(), reference(&components::outcome_name(command, index))))
            .unzip();
        (!names.is_empty()).then(|| (status.to_owned(), content(&names.join(", "), &json!({ "anyOf": schemas }))))
    })
}

fn url_parameter(system: &System, parameter: &UrlParameter<'_>) -> Value {
    let schema = Schema { system, place: COMPONENTS, used_for: SchemaUse::Request }.ty(&parameter.field.ty);
    let mut described = json!({ "name": parameter.path.join("."), "in": "query", "required": parameter.is_required });
    match parameter.form {
        UrlForm::Text | UrlForm::Scalar => described["schema"] = schema,
        UrlForm::Json => described["content"] = json!({ "application/json": { "schema": schema } }),
    }
    documented(described, &parameter.field.docs)
}

fn idempotency_key() -> Value {
    json!({
        "name": "Idempotency-Key",
        "in": "header",
        "description": "A repeat of the request by the same caller with the same key gets the first reply",
        "schema": { "type": "string", "minLength": 1, "maxLength": 255, "pattern": "^[!-~]([\\t -~]*[!-~])?$" },
    })
}

fn page_parameters() -> [Value; 2] {
    let limit = json!({ "type": "integer", "minimum": 1, "maximum": 1000, "default": 100 });
    let cursor = "The member `next` of the page before, which had the same parameters";
    [
        json!({ "name": "limit", "in": "query", "description": "The greatest number of rows", "schema": limit }),
        json!({ "name": "cursor", "in": "query", "description": cursor, "schema": { "type": "string" } }),
    ]
}

fn content(description: &str, schema: &Value) -> Value {
    json!({ "description": description, "content": { "application/json": { "schema": schema } } })
}
