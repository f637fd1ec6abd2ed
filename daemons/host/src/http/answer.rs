//! Builds responses: Operations with their `Location`, Resources, and errors as Problem Details (HA-01, HA-13).

use super::super::refusal::Refusal;
use super::super::status::Status;
use super::routes::ROOT;
use axum::body::Body;
use axum::http::header::{CONTENT_TYPE, LOCATION, RETRY_AFTER, WWW_AUTHENTICATE};
use axum::http::{HeaderMap, HeaderValue, StatusCode};
use axum::response::{IntoResponse, Response};
use serde_json::{Value, json};

/// The number of seconds that a client should wait before it asks for an unfinished Operation again, or repeats a
/// request.
const WAIT: HeaderValue = HeaderValue::from_static("1");

impl IntoResponse for Refusal {
    /// Converts the error to Problem Details (RFC 9457), with the code of the Host API and the path to the wrong value
    /// in the body.
    fn into_response(self) -> Response {
        let status = StatusCode::from_u16(self.code.status()).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
        let mut problem = json!({
            "type": "about:blank", "title": status.canonical_reason(), "status": status.as_u16(), "code": self.code.name(),
            "detail": self.detail
        });
        if !self.path.is_empty() {
            problem["path"] = self.path.into();
        }
        let mut response = response_of(status, &problem, "application/problem+json");
        let headers = response.headers_mut();
        match status {
            StatusCode::UNAUTHORIZED => headers.insert(WWW_AUTHENTICATE, HeaderValue::from_static("Bearer")),
            StatusCode::TOO_MANY_REQUESTS | StatusCode::SERVICE_UNAVAILABLE => headers.insert(RETRY_AFTER, WAIT),
            _ => None,
        };
        response
    }
}

/// The response to an accepted request: 202 while it is unfinished, 200 after it is settled; never 201 or 204 (HA-01).
pub(super) fn accepted(operation: &Status) -> Response {
    let mut response = of_operation(operation);
    if !operation.is_settled() {
        *response.status_mut() = StatusCode::ACCEPTED;
    }
    if let Ok(location) = HeaderValue::from_str(&format!("{ROOT}/operations/{}", operation.id)) {
        response.headers_mut().insert(LOCATION, location);
    }
    response
}

/// The response to a read of an Operation.
pub(super) fn of_operation(operation: &Status) -> Response {
    let mut response = json_of(&operation.to_value());
    if !operation.is_settled() {
        response.headers_mut().insert(RETRY_AFTER, WAIT);
    }
    response
}

/// The response to a read.
pub(super) fn json_of(value: &Value) -> Response {
    response_of(StatusCode::OK, value, "application/json")
}

fn response_of(status: StatusCode, value: &Value, kind: &'static str) -> Response {
    let headers = HeaderMap::from_iter([(CONTENT_TYPE, HeaderValue::from_static(kind))]);
    (status, headers, Body::from(value.to_string())).into_response()
}
