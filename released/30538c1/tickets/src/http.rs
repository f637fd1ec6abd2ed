//! The routes of `selvedge export openapi`, with a tenant, an actor and the server's clock.

use crate::queries::{Filter, Queries};
use crate::{AnyBooking, Command, Db, now};
use axum::extract::{Path, Query, State};
use axum::http::{HeaderMap, StatusCode};
use axum::routing::{get, post};
use axum::{Json, Router};
use selvedge::{ActorOf, Authorize};
use selvedge_sql::Error;
use serde_json::{Value, json};

type Failure = (StatusCode, String);

pub fn router<B: Queries>(db: Db<B>) -> Router {
    Router::new().route("/commands/{name}", post(command)).route("/views/Bookings", get(bookings)).with_state(db)
}

fn header<'a>(headers: &'a HeaderMap, name: &str) -> Result<&'a str, Failure> {
    headers.get(name).and_then(|value| value.to_str().ok()).ok_or((StatusCode::UNAUTHORIZED, format!("no {name}")))
}

fn failure(error: Error) -> Failure {
    let status = match error {
        Error::KeyReused { .. } | Error::Value { .. } => StatusCode::UNPROCESSABLE_ENTITY,
        Error::Conflict { .. } | Error::Database { .. } | Error::CommitUnknown { .. } => {
            StatusCode::SERVICE_UNAVAILABLE
        }
        _ => StatusCode::INTERNAL_SERVER_ERROR,
    };
    (status, error.to_string())
}

async fn command<B: Queries>(
    State(db): State<Db<B>>,
    Path(name): Path<String>,
    headers: HeaderMap,
    Json(mut input): Json<serde_json::Map<String, Value>>,
) -> Result<(StatusCode, Json<crate::Reply>), Failure> {
    let tenant = header(&headers, "x-tenant")?;
    let actor = match header(&headers, "x-role")? {
        "staff" => ActorOf::<Command>::Staff,
        "provider" => ActorOf::<Command>::Provider,
        _ => ActorOf::<Command>::Customer,
    };
    // The client must choose neither the tenant nor the time.
    for key in ["id", "show", "booking"] {
        if let Some(Value::String(text)) = input.get_mut(key) {
            *text = format!("{tenant}/{text}");
        }
    }
    if matches!(name.as_str(), "OpenShow" | "Book" | "JoinWaitingList") {
        input.insert("tenant".into(), tenant.into());
    }
    if matches!(name.as_str(), "Book" | "JoinWaitingList" | "Pay") {
        input.insert("now".into(), now().get().into());
    }
    let command: Command = selvedge::wire::from_str(&json!({ name: input }).to_string())
        .map_err(|error| (StatusCode::BAD_REQUEST, error.to_string()))?;
    let command = command.issued_by(actor).map_err(|error| (StatusCode::FORBIDDEN, error.to_string()))?;
    let reply = match header(&headers, "idempotency-key") {
        Ok(key) => db.run_once(&format!("{tenant}/{key}"), command).await,
        Err(_) => db.run(command).await,
    }
    .map_err(failure)?;
    Ok((if reply.outcome.is_rejection() { StatusCode::CONFLICT } else { StatusCode::OK }, Json(reply)))
}

/// One query for the keys, then one `get` for each: no function decodes a row of our own query.
async fn bookings<B: Queries>(
    State(db): State<Db<B>>,
    headers: HeaderMap,
    Query(filter): Query<Filter>,
) -> Result<Json<Vec<AnyBooking>>, Failure> {
    let keys = B::bookings(db.pool(), header(&headers, "x-tenant")?, &filter)
        .await
        .map_err(|error| (StatusCode::SERVICE_UNAVAILABLE, error.to_string()))?;
    let mut rows = Vec::new();
    for key in keys {
        rows.extend(db.get("Booking", key).await.map_err(failure)?);
    }
    Ok(Json(rows))
}
