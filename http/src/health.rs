//! The route that tells whether a process runs, and whether it can serve.

use crate::{AnyDatabase, Problem};
use axum::http::{StatusCode, Uri};
use axum::routing::{MethodRouter, get};
use selvedge::storage::Persistent;
use selvedge::wire::Decode;
use std::time::Duration;

/// The time in which the database must answer a probe.
pub(crate) const PROBE_TIMEOUT: Duration = Duration::from_secs(2);

/// A route for `GET` that answers 204 if the database [is ready](selvedge_sql::Database::check_ready) within two seconds,
/// and otherwise 503. With the query `?live` it answers 204 without asking the database.
pub fn health<S: Persistent<Reply: Decode> + 'static>(database: impl Into<AnyDatabase<S>>) -> MethodRouter {
    let database = database.into().with_timeout(PROBE_TIMEOUT);
    get(async move |uri: Uri| {
        // A path of its own could collide with a route that the program already has.
        if uri.query() != Some("live") {
            database.check_ready().await.map_err(|error| Problem::unavailable(&error))?;
        }
        Ok::<_, Problem>(StatusCode::NO_CONTENT)
    })
}
