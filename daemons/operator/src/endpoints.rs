//! The HTTP endpoints for probes and for Prometheus.

use crate::operator::Operator;
use axum::extract::State;
use axum::response::IntoResponse;
use axum::routing::get;
use http::{StatusCode, header};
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

async fn readiness(State(operator): State<Arc<Operator>>) -> (StatusCode, &'static str) {
    let version = tokio::time::timeout(Duration::from_secs(3), operator.client.apiserver_version()).await;
    match version {
        Ok(Ok(_)) if operator.caches.are_filled() => (StatusCode::OK, "ok\n"),
        Ok(Ok(_)) => (StatusCode::SERVICE_UNAVAILABLE, "a watch has not started: are the manifests applied?\n"),
        _ => (StatusCode::SERVICE_UNAVAILABLE, "the API server does not answer\n"),
    }
}

async fn metrics(State(operator): State<Arc<Operator>>) -> impl IntoResponse {
    let format = [(header::CONTENT_TYPE, "application/openmetrics-text; version=1.0.0; charset=utf-8")];
    let text = operator.metrics.text(operator.memories().values().filter_map(|memory| memory.state));
    text.map(|text| (format, text)).map_err(|_| StatusCode::INTERNAL_SERVER_ERROR)
}
