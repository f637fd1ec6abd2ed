//! The routes. Each `POST` is one command.

use crate::{AnyPayment, Command, PaymentStore};
use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use axum::{Json, Router};
use selvedge_sql::{Backend, Database, Error};

/// The routes of the service.
pub fn router<B: Backend>(database: Database<PaymentStore, B>) -> Router {
    Router::new().route("/commands", post(execute)).route("/payments/{id}", get(payment)).with_state(database)
}

async fn execute<B: Backend>(
    State(database): State<Database<PaymentStore, B>>,
    headers: HeaderMap,
    Json(command): Json<Command>,
) -> Result<Response, Failure> {
    let reply = match headers.get("idempotency-key").map(|key| key.to_str()) {
        None => database.run(command).await?,
        Some(Ok(key)) => database.run_once(key, command).await?,
        Some(Err(_)) => return Ok((StatusCode::BAD_REQUEST, "the idempotency key must be ASCII").into_response()),
    };
    let status = if reply.outcome.is_rejection() { StatusCode::CONFLICT } else { StatusCode::OK };
    Ok((status, Json(reply)).into_response())
}

async fn payment<B: Backend>(
    State(database): State<Database<PaymentStore, B>>,
    Path(id): Path<String>,
) -> Result<Response, Failure> {
    let payment: Option<AnyPayment> = database.get("Payment", id).await?;
    Ok(payment.map(Json).ok_or(StatusCode::NOT_FOUND).into_response())
}

struct Failure(Error);

impl From<Error> for Failure {
    fn from(error: Error) -> Self {
        Self(error)
    }
}

impl IntoResponse for Failure {
    fn into_response(self) -> Response {
        if let Error::KeyReused(_) | Error::Value { .. } = self.0 {
            return (StatusCode::UNPROCESSABLE_ENTITY, self.0.to_string()).into_response();
        }
        eprintln!("error: {}", self.0);
        if !self.0.is_transient() {
            return StatusCode::INTERNAL_SERVER_ERROR.into_response();
        }
        (StatusCode::SERVICE_UNAVAILABLE, "repeat the request with the same idempotency key").into_response()
    }
}
