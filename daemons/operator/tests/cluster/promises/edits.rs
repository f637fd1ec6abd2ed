//! Edits of one field of a spec. The fields come from the CRD, so a new one cannot be forgotten.

use super::world::SHARED;
use fastrand::Rng;
use selvedge_operator::manifests::shared;
use serde_json::{Value, json};
use std::sync::LazyLock;

/// The path of each field of a spec, and of each field of its schedule and its workspace, which decide about updates.
static FIELDS: LazyLock<Vec<Vec<String>>> = LazyLock::new(|| {
    let manifests = shared();
    let spec = &manifests["items"][0]["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"];
    let names =
        |schema: &Value| schema["properties"].as_object().expect("a record").keys().cloned().collect::<Vec<_>>();

    let mut fields: Vec<_> = names(spec).into_iter().map(|name| vec![name]).collect();
    for record in ["schedule", "workspace"] {
        fields.extend(names(&spec["properties"][record]).into_iter().map(|name| vec![record.to_owned(), name]));
    }
    fields
});

/// A merge patch that adds, removes or changes one field; `None` if the spec lacks the record of the chosen field.
pub(super) fn edit(spec: &Value, random: &mut Rng) -> Option<Value> {
    let path = random.choice(FIELDS.iter())?;
    let field = path.last()?.as_str();
    let record = if path.len() == 1 { spec } else { spec.get(&path[0])? };

    let present = &record[field];
    let value = match field {
        "routes" => json!([present]),
        "cron" => json!(if present == "@daily" { "@hourly" } else { "@daily" }),
        "mountPath" => json!(if present == "/w" { "/other" } else { "/w" }),
        _ if present.is_null() => example(field),
        _ => Value::Null,
    };
    Some(path.iter().rev().fold(value, |value, name| json!({ name: value })))
}

/// A valid value of an optional field.
fn example(field: &str) -> Value {
    match field {
        "agent" | "command" => json!({}),
        "appArmorProfile" | "seccompProfile" => json!({ "type": "RuntimeDefault" }),
        "boundary" => json!({ "model": { "upstream": "model.example", "audience": "model" } }),
        "claimName" => json!(SHARED),
        "configFiles" => json!([{ "name": "file", "content": "text" }]),
        "connectorsConfig" => json!("text"),
        "env" => json!([{ "name": "A", "value": "1" }]),
        "image" => json!({ "repository": "agent", "tag": "1" }),
        "input" => json!({ "text": "text" }),
        "schedule" => json!({ "cron": "@daily" }),
        "secretFiles" => json!({ "name": SHARED, "mountPath": "/secrets" }),
        "secretRef" => json!({ "name": SHARED }),
        "startingDeadlineSeconds" => json!(1_000_000),
        "suspend" => json!(true),
        "timeZone" => json!("Etc/UTC"),
        "workspace" => json!({ "mountPath": "/w" }),
        _ => panic!("the histories have no value for the field `{field}`"),
    }
}
