//! The endpoints for Resources and Operations.

use super::super::accept::Accepted;
use super::super::forms::DEPLOYMENT_FORMS;
use super::super::principal::Principal;
use super::super::refusal::Refusal;
use super::super::request::Request;
use super::answer::{accepted, json_of, of_operation};
use super::host_thread::{HostThread, Served, SharedHost};
use super::read;
use super::routes::PathParts;
use axum::Extension;
use axum::body::Body;
use axum::extract::{RawQuery, State};
use axum::http::HeaderMap;
use axum::response::Response;
use selvedge_model::worker_deployment::Uid;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::future::{Ready, ready};
use std::sync::Arc;
use tracing::info;

/// The client, which the authentication layer has identified.
type Who = Extension<Arc<Principal>>;

/// Returns the Forms of this host. The host fetches none of their URLs (HA-15).
pub(super) fn forms(RawQuery(query): RawQuery) -> Ready<Result<Response, Refusal>> {
    let items: Vec<Value> = DEPLOYMENT_FORMS.iter().map(|(form, _)| json!({ "form": form })).collect();
    ready(read::none(query.as_deref()).map(|()| json_of(&json!({ "items": items }))))
}

pub(super) async fn list(
    State(served): State<Served>,
    Extension(principal): Who,
    RawQuery(query): RawQuery,
) -> Result<Response, Refusal> {
    let query = read::list(query.as_deref())?;
    let page = served.ask(move |thread| thread.host.list(&principal, &query)).await?;
    Ok(json_of(&page.to_value()))
}

pub(super) async fn read(
    State(served): State<Served>,
    Extension(principal): Who,
    PathParts(uid): PathParts<String>,
    RawQuery(query): RawQuery,
) -> Result<Response, Refusal> {
    read::none(query.as_deref())?;
    let found = served.ask(move |thread| {
        thread.host.permits(&principal, &uid)?;
        Ok(with_problems(thread.host.deployment(&uid)?.to_value(), thread))
    });
    Ok(json_of(&found.await?))
}

/// Adds the faults of the requested and the weighted Versions to a Deployment, if there are any.
fn with_problems(mut deployment: Value, thread: &HostThread) -> Value {
    let items = |path| deployment.pointer(path).and_then(Value::as_array).into_iter().flatten();
    let references = items("/spec/versions").map(|it| &it["workerVersion"]).chain(items("/observed/selectedVersions"));
    let versions: BTreeSet<Uid> = references.filter_map(|it| it["resourceUid"].as_str()).map(Uid::new).collect();

    let problem = |version| Some(json!({ "resourceUid": version, "detail": thread.problem(version)? }));
    let problems: Vec<Value> = versions.iter().filter_map(problem).collect();
    if !problems.is_empty() {
        deployment["problems"] = problems.into();
    }
    deployment
}

pub(super) async fn operation(
    State(served): State<Served>,
    Extension(principal): Who,
    PathParts(id): PathParts<String>,
    RawQuery(query): RawQuery,
) -> Result<Response, Refusal> {
    read::none(query.as_deref())?;
    let found = move |host: &SharedHost| {
        host.permits(&principal, &id)?;
        host.operation(&id)
    };
    Ok(of_operation(&served.ask(move |thread| found(&thread.host)).await?))
}

pub(super) async fn create(
    State(served): State<Served>,
    Extension(principal): Who,
    RawQuery(query): RawQuery,
    headers: HeaderMap,
    body: Body,
) -> Result<Response, Refusal> {
    change(&served, principal, query.as_deref(), &headers, body, SharedHost::create).await
}

pub(super) async fn update(
    State(served): State<Served>,
    Extension(principal): Who,
    PathParts(uid): PathParts<String>,
    RawQuery(query): RawQuery,
    headers: HeaderMap,
    body: Body,
) -> Result<Response, Refusal> {
    change(&served, principal, query.as_deref(), &headers, body, move |host, request| host.update(&uid, request)).await
}

pub(super) async fn delete(
    State(served): State<Served>,
    Extension(principal): Who,
    PathParts(uid): PathParts<String>,
    RawQuery(query): RawQuery,
    headers: HeaderMap,
    body: Body,
) -> Result<Response, Refusal> {
    change(&served, principal, query.as_deref(), &headers, body, move |host, request| host.delete(&uid, request)).await
}

/// Reads a request, passes it to the host, and returns its Operation.
async fn change(
    served: &Served,
    principal: Arc<Principal>,
    query: Option<&str>,
    headers: &HeaderMap,
    body: Body,
    ask: impl FnOnce(&mut SharedHost, &Request<'_>) -> Result<Accepted, Refusal> + Send + 'static,
) -> Result<Response, Refusal> {
    let body = read::text(headers, body).await?;
    read::none(query)?;
    let expected = read::generation(headers)?;
    let key = read::key(headers)?;
    let status = served.ask(move |thread| {
        let request = Request { principal: &principal, key: &key, expected, body: &body };
        thread.check_versions()?;
        let accepted = ask(&mut thread.host, &request)?;
        if !accepted.replayed {
            info!(operation = %accepted.operation, principal = principal.name(), key, "accepted");
        }
        thread.settle()?;
        thread.host.operation(accepted.operation.as_str())
    });
    Ok(accepted(&status.await?))
}
