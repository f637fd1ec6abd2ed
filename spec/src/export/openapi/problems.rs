//! The responses without a reply: the problem details of RFC 9457.

use super::components::reference;
use crate::export::schema::closed;
use crate::interface::Action;
use serde_json::{Map, Value, json};

/// The status, the name of the component, and the cause.
const PROBLEMS: [(u16, &str, &str); 10] = [
    (400, "BadRequest", "The body is no JSON, or a header, a parameter or the cursor is wrong"),
    (401, "Unauthorized", "The caller is unknown"),
    (403, "Forbidden", "The caller may not do this"),
    (404, "NotFound", "The view has no such row for this caller"),
    (408, "RequestTimeout", "The body came too slowly"),
    (413, "ContentTooLarge", "The body is larger than the limit, by default 1 MiB"),
    (415, "UnsupportedMediaType", "The body is not declared as JSON"),
    (422, "UnprocessableContent", "A value is wrong, or the idempotency key belongs to another command"),
    (500, "InternalServerError", "The service has failed"),
    (503, "ServiceUnavailable", "The database is unavailable. Repeat a command with the same idempotency key"),
];

/// The responses of an operation, by status.
pub(super) fn of(action: Action<'_>) -> Map<String, Value> {
    let can_occur = |status: u16| match status {
        404 => matches!(action, Action::Row(_)),
        408 | 413 | 415 => matches!(action, Action::Command(_)),
        422 => !matches!(action, Action::Rows(_)),
        _ => true,
    };
    let problems = PROBLEMS.iter().filter(|(status, ..)| can_occur(*status));
    problems
        .map(|(status, name, _)| (status.to_string(), json!({ "$ref": format!("#/components/responses/{name}") })))
        .collect()
}

/// The components of all these responses.
pub(super) fn responses() -> Map<String, Value> {
    let content = json!({ "application/problem+json": { "schema": reference("problem") } });
    let response = |cause: &str| json!({ "description": cause, "content": content });
    PROBLEMS.iter().map(|(_, name, cause)| ((*name).to_owned(), response(cause))).collect()
}

/// The schema of their body.
pub(super) fn schema() -> Value {
    let members = [("title", "string"), ("status", "integer"), ("detail", "string")];
    let properties = members.iter().map(|(name, ty)| ((*name).to_owned(), json!({ "type": ty })));
    let mut schema = closed(properties.collect(), &members.map(|(name, _)| name.to_owned()));
    // RFC 9457 lets a later version add members.
    schema["additionalProperties"] = true.into();
    schema
}
