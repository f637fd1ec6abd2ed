//! Health check, metrics and the description of the API.

use super::super::refusal::{Code, Refusal};
use super::answer::json_of;
use super::host_thread::Served;
use super::read;
use crate::Principal;
use axum::Extension;
use axum::extract::{MatchedPath, RawQuery, Request, State};
use axum::http::header::{CONTENT_TYPE, HOST};
use axum::http::{HeaderValue, Version};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use serde_json::{Value, json};
use std::future::{Ready, ready};
use std::sync::Arc;
use std::time::{Duration, Instant};
use tracing::debug;

/// The time limit for the host to respond to a health check.
const PATIENCE: Duration = Duration::from_secs(5);

/// The `OpenAPI` 3.1 description of all endpoints.
pub const OPENAPI: &str = include_str!("openapi.json");

/// Returns 200 if the host can accept and store requests. This endpoint needs no token, and reveals nothing else.
pub(super) async fn health(State(served): State<Served>) -> Result<Response, Refusal> {
    let asked = served.ask(|thread| thread.can_store());
    match tokio::time::timeout(PATIENCE, asked).await {
        Ok(Ok(())) => Ok(json_of(&json!({ "status": "ok" }))),
        Ok(Err(refusal)) => Err(Refusal { code: Code::Unavailable, ..refusal }),
        Err(_) => Err(Refusal::new(Code::Unavailable, format!("no answer within {} s", PATIENCE.as_secs()))),
    }
}

/// Returns the metrics of the principal's Spaces.
pub(super) async fn metrics(
    State(served): State<Served>,
    Extension(principal): Extension<Arc<Principal>>,
) -> Result<Response, Refusal> {
    let text = served.ask(move |thread| Ok(thread.metrics_for(&principal))).await?;
    let text = text.map_err(|_| Refusal::new(Code::Internal, "the metrics cannot be written"))?;
    let kind = HeaderValue::from_static("application/openmetrics-text; version=1.0.0; charset=utf-8");
    Ok(([(CONTENT_TYPE, kind)], text).into_response())
}

/// Returns the description of the API.
pub(super) fn openapi(RawQuery(query): RawQuery) -> Ready<Result<Response, Refusal>> {
    let document: Result<Value, _> = serde_json::from_str(OPENAPI);
    let document = document.map_err(|error| Refusal::new(Code::Internal, format!("the description: {error}")));
    ready(read::none(query.as_deref()).and(document).map(|document| json_of(&document)))
}

/// Counts and logs each response, and rejects requests that violate HTTP/1.1 (RFC 9112, 3.2).
pub(super) async fn observe(State(served): State<Served>, request: Request, next: Next) -> Response {
    let begun = Instant::now();
    let (method, path) = (request.method().clone(), request.uri().path().to_owned());
    let route = request.extensions().get::<MatchedPath>().map_or("none", MatchedPath::as_str).to_owned();
    let is_nameless = request.version() == Version::HTTP_11 && !request.headers().contains_key(HOST);
    let response = if is_nameless {
        Refusal::new(Code::InvalidRequest, "HTTP/1.1 needs the header Host").into_response()
    } else {
        next.run(request).await
    };
    let (status, time) = (response.status().as_u16(), begun.elapsed());
    served.metrics().answered(method.as_str(), &route, status, time);
    debug!(%method, path, status, milliseconds = time.as_millis(), "answered");
    response
}
