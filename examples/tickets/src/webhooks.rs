//! Turns the provider's webhooks into the commands that come `from` its events.

use super::Database;
use super::credentials::{Trust, optional};
use axum::extract::{State, rejection::StringRejection};
use axum::http::{HeaderMap, StatusCode};
use axum::response::Response;
use selvedge::{Json, wire};
use selvedge_example_tickets::{Command, TicketsStore};
use selvedge_http::{Problem, StartError, respond};
use serde_json::{Map, Value, json};

/// The commands that the provider may cause, each with its inputs and the default type of its event.
const COMMANDS: [(&str, &[&str], &str); 3] = [
    ("ChargeSucceeded", &["charge", "booking"], "charge.succeeded"),
    ("ChargeFailed", &["booking"], "charge.failed"),
    ("RefundAnswered", &["id", "ok"], "refund.answered"),
];

/// The settings that describe the events of the provider.
pub(crate) struct Events {
    type_pointer: String,
    /// The command of each type in its wire format, with JSON Pointers in the place of values.
    patterns: Map<String, Value>,
}

/// Executes the command of an event. The provider repeats it unless the status is 200.
pub(crate) async fn webhook(
    State((trust, events, database)): State<(&Trust, &Events, Database)>,
    headers: HeaderMap,
    body: Result<String, StringRejection>,
) -> Result<Response, Problem> {
    let body = body.map_err(|error| {
        refused("its body is too long, incomplete or not UTF-8", Problem::new(error.status(), error.body_text()))
    })?;
    trust.provider(&headers, &body)?;

    let reply = database.run(events.command(&body)?).await.map_err(|error| refused("its command has failed", error))?;
    Ok(respond::<TicketsStore>(&reply))
}

/// Logs a refusal, which may be a payment that is lost. The reason is a fixed text, so it quotes nothing of the request.
pub(crate) fn refused(reason: &'static str, problem: impl Into<Problem>) -> Problem {
    tracing::warn!("refused a webhook: {reason}");
    problem.into()
}

impl Events {
    pub(crate) fn from_env() -> Result<Self, StartError> {
        let type_pointer = optional("WEBHOOK_TYPE").unwrap_or_else(|| "/type".to_owned());
        if !type_pointer.starts_with('/') {
            return Err(StartError::new("use `WEBHOOK_TYPE`", "write a JSON Pointer such as /type"));
        }

        let patterns = optional("WEBHOOK_EVENTS").map_or_else(|| Ok(default_patterns()), |text| read_patterns(&text));
        let patterns = patterns.map_err(|remedy| StartError::new("use `WEBHOOK_EVENTS`", remedy))?;
        Ok(Self { type_pointer, patterns })
    }

    /// Reads an envelope, or a command in its wire format.
    fn command(&self, body: &str) -> Result<Command, Problem> {
        let Json(body) = wire::from_str(body).map_err(|error| refused("its body is no JSON", error))?;
        let json = match body.pointer(&self.type_pointer).and_then(Value::as_str) {
            Some(kind) => self.open_envelope(kind, &body)?,
            None => body,
        };
        let command = wire::from_value(&json).map_err(|error| refused("its data do not fit a command", error))?;

        if COMMANDS.iter().all(|(name, ..)| json.get(name).is_none()) {
            let problem = Problem::forbidden("this route is for the events of the provider");
            return Err(refused("its command is not in COMMANDS", problem));
        }
        Ok(command)
    }

    fn open_envelope(&self, kind: &str, envelope: &Value) -> Result<Value, Problem> {
        let Some(pattern) = self.patterns.get(kind) else {
            let known = self.patterns.keys().map(String::as_str).collect::<Vec<_>>().join(", ");
            let problem = Problem::new(StatusCode::UNPROCESSABLE_ENTITY, format!("send only the types {known}"));
            return Err(refused("its type is not in WEBHOOK_EVENTS", problem));
        };
        Ok(fill(pattern, envelope))
    }
}

fn default_patterns() -> Map<String, Value> {
    let patterns = COMMANDS.into_iter().map(|(name, inputs, kind)| {
        let inputs: Value = inputs.iter().map(|input| (*input, format!("/data/{input}"))).collect();
        (kind.to_owned(), json!({ name: inputs }))
    });
    patterns.collect()
}

fn read_patterns(text: &str) -> Result<Map<String, Value>, String> {
    const REMEDY: &str = "write a JSON object with a command for each type of event";
    let patterns: Map<String, Value> = serde_json::from_str(text).map_err(|error| format!("{error}: {REMEDY}"))?;
    for (kind, pattern) in &patterns {
        check_pattern(pattern).map_err(|remedy| format!("for `{kind}`, {remedy}"))?;
    }
    if patterns.is_empty() { Err(REMEDY.to_owned()) } else { Ok(patterns) }
}

fn check_pattern(pattern: &Value) -> Result<(), String> {
    let Some((name, inputs, _)) = COMMANDS.into_iter().find(|(name, ..)| has_exactly(pattern, &[name])) else {
        return Err(format!("write an object with one of the commands {}", COMMANDS.map(|(name, ..)| name).join(", ")));
    };
    if !has_exactly(&pattern[name], inputs) {
        return Err(format!("give `{name}` exactly the inputs {}", inputs.join(", ")));
    }
    check_pointers(pattern)
}

/// If a misspelled pointer counted as a constant, all charges would get one name, and only the first would be noted.
fn check_pointers(pattern: &Value) -> Result<(), String> {
    match pattern {
        Value::String(text) if !text.starts_with('/') => {
            Err(format!(r#"replace {pattern} by a JSON Pointer such as "/data/id", or by {{"const": {pattern}}}"#))
        }
        Value::Object(members) if !has_exactly(pattern, &["const"]) => members.values().try_for_each(check_pointers),
        _ => Ok(()),
    }
}

fn has_exactly(value: &Value, names: &[&str]) -> bool {
    value.as_object().is_some_and(|it| it.len() == names.len() && names.iter().all(|name| it.contains_key(*name)))
}

/// Replaces each pointer by its value in the envelope. A member without a value is left out, as in the wire format.
fn fill(pattern: &Value, envelope: &Value) -> Value {
    match pattern {
        Value::String(pointer) => {
            // Standard Webhooks also allows the data at the top level.
            let is_flat = envelope.get("data").is_none() && pointer.starts_with("/data/");
            envelope.pointer(if is_flat { &pointer["/data".len()..] } else { pointer }).cloned().unwrap_or_default()
        }
        Value::Object(_) if has_exactly(pattern, &["const"]) => pattern["const"].clone(),
        Value::Object(members) => {
            let filled = members.iter().map(|(name, member)| (name, fill(member, envelope)));
            filled.filter(|(_, value)| !value.is_null()).collect()
        }
        constant => constant.clone(),
    }
}
