//! The HTTP endpoints for probes and for Prometheus.

use crate::api::Kind;
use crate::operator::Operator;
use crate::watch::{CHILDREN, watched};
use axum::extract::State;
use axum::response::IntoResponse;
use axum::routing::get;
use futures_util::future::join_all;
use http::{StatusCode, header};
use kube::api::ListParams;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;

pub(crate) async fn serve(listener: TcpListener, operator: Arc<Operator>) {
    let routes = axum::Router::new()
        .route("/healthz", get(async || "ok\n"))
        .route("/readyz", get(readiness))
        .route("/metrics", get(metrics));
    if let Err(error) = axum::serve(listener, routes.with_state(operator)).await {
        tracing::error!(%error, "cannot serve health and metrics");
    }
}

/// Lists an object of each watched kind, because a watch that has started outlives the right to it.
async fn readiness(State(operator): State<Arc<Operator>>) -> (StatusCode, String) {
    let kinds = [Kind::LoomAgent].into_iter().chain(CHILDREN);
    let problems = join_all(kinds.map(|kind| problem_of_list(&operator, kind))).await;
    let problem = match problems.into_iter().flatten().next() {
        Some(problem) => problem,
        None if operator.caches.are_filled() => return (StatusCode::OK, "ok\n".to_owned()),
        None => "a watch has not started: are the manifests applied?".to_owned(),
    };
    (StatusCode::SERVICE_UNAVAILABLE, problem + "\n")
}

/// The reason why the operator cannot list a kind now; `None` if it can.
async fn problem_of_list(operator: &Operator, kind: Kind) -> Option<String> {
    let objects = watched(operator, kind);
    let first = ListParams::default().limit(1);
    match tokio::time::timeout(Duration::from_secs(3), objects.list(&first)).await {
        Ok(Ok(_)) => None,
        Ok(Err(kube::Error::Api(status))) => {
            Some(format!("the API server answers {} to a list of {kind}s: are the manifests applied?", status.code))
        }
        _ => Some("the API server does not answer".to_owned()),
    }
}

async fn metrics(State(operator): State<Arc<Operator>>) -> impl IntoResponse {
    let format = [(header::CONTENT_TYPE, "application/openmetrics-text; version=1.0.0; charset=utf-8")];
    let text = operator.metrics.text(operator.memories().values().filter_map(|memory| memory.state));
    text.map(|text| (format, text)).map_err(|_| StatusCode::INTERNAL_SERVER_ERROR)
}
