//! The endpoints for new work of a Worker. The output of the selected Version is the response.

use super::super::principal::Principal;
use super::super::refusal::{Code, Refusal};
use super::cgi;
use super::host_thread::{NewWork, Served};
use super::output::Written;
use super::read;
use super::routes::Place;
use crate::worker_deployment::ContextKind;
use axum::Extension;
use axum::body::Body;
use axum::extract::{RawQuery, Request, State};
use axum::http::{HeaderValue, Method};
use axum::response::{IntoResponse, Response};
use std::sync::Arc;
use tracing::{debug, warn};

/// The names of the kinds of work in paths (WD-17).
const KINDS: [(&str, ContextKind); 5] = [
    ("http", ContextKind::Http),
    ("scheduled", ContextKind::Scheduled),
    ("queue", ContextKind::Queue),
    ("actor-event", ContextKind::ActorEvent),
    ("workflow", ContextKind::Workflow),
];

/// Starts a context with an event.
pub(super) async fn event(
    State(served): State<Served>,
    Extension(principal): Extension<Arc<Principal>>,
    Place((worker, kind)): Place<(String, String)>,
    RawQuery(query): RawQuery,
    event: Body,
) -> Result<Response, Refusal> {
    read::none(query.as_deref())?;
    let Some((_, kind)) = KINDS.into_iter().find(|(name, _)| *name == kind) else {
        let kinds = KINDS.map(|(name, _)| name).join(", ");
        return Err(Refusal::new(Code::NotFound, format!("there is no such work: expected one of {kinds}")));
    };
    let event = read::bytes(event).await?.into();
    begin(&served, principal, NewWork { worker, kind, event, environment: Vec::new() }, false).await
}

/// Starts a context for an HTTP request. Its method, path, query and headers are in the environment of the program, as
/// CGI defines.
pub(super) async fn http(
    State(served): State<Served>,
    Extension(principal): Extension<Arc<Principal>>,
    request: Request,
) -> Result<Response, Refusal> {
    let (parts, body) = request.into_parts();
    let (worker, path) = cgi::split(parts.uri.path())
        .ok_or_else(|| Refusal::new(Code::NotFound, "the name of the Worker cannot be read"))?;
    let event: Vec<u8> = read::bytes(body).await?.into();
    let environment = cgi::environment(&parts, &worker, path, event.len())?;
    begin(
        &served,
        principal,
        NewWork { worker, kind: ContextKind::Http, event, environment },
        parts.method == Method::HEAD,
    )
    .await
}

/// Starts a context. The response starts with the first output and ends with the last, and its headers name the context
/// and the Version. If the Version fails before its first output, the status is 502. If it fails later, or is asked to
/// stop, the connection is closed before the response is complete.
async fn begin(served: &Served, principal: Arc<Principal>, work: NewWork, is_head: bool) -> Result<Response, Refusal> {
    let (worker, kind) = (work.worker.clone(), work.kind);
    let (started, output, awaited) = served.ask(move |thread| thread.begin(&principal, &work)).await?;
    debug!(worker, ?kind, context = %started.context, version = %started.version, "started");
    let is_cgi = output.cgi;
    let lost =
        |error| Refusal::new(Code::Internal, format!("what `{}` writes cannot be read: {error}", started.context));
    let mut written = Written::new(output, awaited, served.metrics().clone(), &started).map_err(lost)?;
    let first = written.first().await;
    if is_head {
        written.ends_after(0);
    }
    let answer = match first {
        Err(failure) => Err(failure),
        Ok(()) if is_cgi => cgi::answer(written).await,
        Ok(()) => Ok(written.into_response()),
    };
    let mut response = answer.unwrap_or_else(|failure| {
        warn!(worker, context = %started.context, version = %started.version, %failure, "a Version failed");
        let detail = format!("the Version `{}` failed: {failure}", started.version);
        Refusal::new(Code::VersionFailed, detail).into_response()
    });
    for (name, value) in [("takoform-version", &started.version), ("takoform-context", &started.context)] {
        if let Ok(value) = HeaderValue::from_str(value.as_str()) {
            response.headers_mut().insert(name, value);
        }
    }
    Ok(response)
}
