//! Sends saved requests to the routes of a service, and receives its messages.

use crate::sample;
use axum::Router;
use axum::body::{Body, to_bytes};
use axum::http::{Request, request::Parts};
use selvedge::storage::Persistent;
use selvedge::wire::Decode;
use selvedge_http::{AnyDatabase, Message, Problem};
use serde_json::{Value, json};
use std::{future, io};
use tower::ServiceExt;

pub(super) struct Answer {
    pub(super) status: u16,
    content_type: String,
    /// The body without the `detail` of a problem, which is for people and may be reworded.
    pub(super) body: Value,
}

impl Answer {
    /// Returns the form in which answers are saved next to a dump.
    pub(super) fn status_and_body(&self) -> Value {
        json!([self.status, self.body])
    }
}

/// Sends a request with a `path`, `headers` and, for a command, a `body`.
pub(super) async fn send(routes: &Router, saved: &Value) -> Answer {
    let mut request = Request::builder().uri(saved["path"].as_str().unwrap());
    for (name, value) in saved["headers"].as_object().unwrap() {
        request = request.header(name, value.as_str().unwrap());
    }
    let request = match saved.get("body") {
        Some(body) => request.method("POST").header("content-type", "application/json").body(body.to_string().into()),
        None => request.body(Body::empty()),
    };

    let (head, body) = routes.clone().oneshot(request.unwrap()).await.unwrap().into_parts();
    let bytes = to_bytes(body, usize::MAX).await.unwrap();
    let body = if bytes.is_empty() { Value::Null } else { serde_json::from_slice(&bytes).unwrap() };
    let content_type = header(&head.headers, "content-type").unwrap_or_default().to_owned();
    Answer { status: head.status.as_u16(), content_type, body: without_detail(body) }
}

/// Sends the request in each line of a sample, which also has the expected `status`, `type` and `answer`.
pub(super) async fn assert_saved_answers(routes: &Router, file: &str) {
    let lines = sample(file);
    assert!(!lines.is_empty());
    for line in lines.lines() {
        let saved: Value = line.parse().unwrap();
        let Answer { status, content_type, body } = send(routes, &saved).await;
        let expected = json!([saved["status"], saved["type"], without_detail(saved["answer"].clone())]);
        assert_eq!(json!([status, content_type, body]), expected, "{}", saved["about"]);
    }
}

fn without_detail(mut answer: Value) -> Value {
    if let Some(fields) = answer.as_object_mut() {
        fields.remove("detail");
    }
    answer
}

/// Reads a header that says who calls.
pub(super) fn identity_header<'a>(head: &'a Parts, name: &str) -> Result<&'a str, Problem> {
    header(&head.headers, name).ok_or_else(|| Problem::unauthorized("Gateway"))
}

fn header<'a>(headers: &'a axum::http::HeaderMap, name: &str) -> Option<&'a str> {
    headers.get(name)?.to_str().ok()
}

/// Accepts all messages of the outbox. Returns the names of their events, in the order in which they came.
pub(super) async fn receive_events<S: Persistent<Reply: Decode>>(database: &AnyDatabase<S>) -> Vec<String> {
    let mut names = Vec::new();
    let mut accept = |message: Message| {
        names.extend(message.event.as_object().unwrap().keys().cloned());
        future::ready(Ok::<_, io::Error>(()))
    };
    while database.deliver(100, &mut accept).await.unwrap() > 0 {}
    names
}
