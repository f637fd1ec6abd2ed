//! Lets the pages of chosen origins call a service from a browser (CORS).

use crate::start_error::{StartError, variable};
use axum::Router;
use axum::extract::{Request, State};
use axum::http::header::{ACCESS_CONTROL_EXPOSE_HEADERS, ACCESS_CONTROL_REQUEST_METHOD, ORIGIN, VARY};
use axum::http::{HeaderValue, Method};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::Response;
use std::sync::Arc;
use std::time::Duration;
use tower::{Layer, ServiceExt};
use tower_http::cors::CorsLayer;

const VARIABLE: &str = "SELVEDGE_CORS_ORIGINS";
/// The time for which a browser may keep the answer to a preflight, and so for which a removed origin can still send.
const PREFLIGHT_AGE: Duration = Duration::from_mins(10);

/// Opens routes to the origins that the environment lists. Without any, the routes stay as they are.
pub(crate) fn allow_listed(routes: Router) -> Result<Router, StartError> {
    let list = variable(VARIABLE, "")?;
    let entries = list.split(',').map(str::trim).filter(|entry| !entry.is_empty());
    let origins: Arc<[String]> = entries.map(str::to_ascii_lowercase).collect();
    if origins.is_empty() {
        return Ok(routes);
    }

    if let Some(wrong) = origins.iter().find(|origin| !is_origin(origin)) {
        let problem = format!(
            "no browser sends the origin `{wrong}`: write each like `https://shop.example.com` or \
             `http://localhost:5173`, without `*`, a path or the default port"
        );
        return Err(StartError::new(format!("use `{VARIABLE}`"), problem));
    }

    Ok(routes.layer(from_fn_with_state(origins, answer)))
}

/// Refuses `*` and `null` too: with these, any page could act with the cookies of its visitor.
fn is_origin(text: &str) -> bool {
    let Some((scheme, address)) = text.split_once("://") else { return false };
    let is_made_of = |part: &str, signs: &str| {
        !part.is_empty() && part.chars().all(|letter| letter.is_ascii_alphanumeric() || signs.contains(letter))
    };
    let has_default_port =
        matches!((scheme, address.rsplit_once(':')), ("http", Some((_, "80"))) | ("https", Some((_, "443"))));

    is_made_of(scheme, "+-.") && is_made_of(address, "-._:[]") && !has_default_port
}

/// Shows `CorsLayer` only the requests of listed origins, and of their `OPTIONS` only preflights. It would answer every
/// `OPTIONS` itself, also that of a user's route.
async fn answer(State(origins): State<Arc<[String]>>, request: Request, next: Next) -> Response {
    let headers = request.headers();
    let is_listed = headers.get(ORIGIN).is_some_and(|sent| origins.iter().any(|listed| sent == listed));
    let is_plain_options = request.method() == Method::OPTIONS && !headers.contains_key(ACCESS_CONTROL_REQUEST_METHOD);

    let mut response = if is_listed && !is_plain_options {
        // It allows all that the browser asks for: only `identify` knows which headers it reads.
        let cors = CorsLayer::very_permissive().max_age(PREFLIGHT_AGE).vary([]);
        let Ok(response) = cors.layer(next).oneshot(request).await;
        response
    } else {
        next.run(request).await
    };

    // A cache must not give one origin the response to another, or to a request without one.
    let headers = response.headers_mut();
    headers.append(VARY, HeaderValue::from_static("origin"));
    if is_listed {
        // The layer would replace the names that a user's route exposes.
        headers.append(ACCESS_CONTROL_EXPOSE_HEADERS, HeaderValue::from_static("retry-after, www-authenticate"));
    }
    response
}
