//! Lets the pages of chosen origins call a service from a browser (CORS).

use crate::start_error::{StartError, variable};
use axum::Router;
use axum::extract::{Request, State};
use axum::http::header::{
    ACCESS_CONTROL_ALLOW_CREDENTIALS, ACCESS_CONTROL_ALLOW_HEADERS, ACCESS_CONTROL_ALLOW_METHODS,
    ACCESS_CONTROL_ALLOW_ORIGIN, ACCESS_CONTROL_EXPOSE_HEADERS, ACCESS_CONTROL_MAX_AGE, ACCESS_CONTROL_REQUEST_HEADERS,
    ACCESS_CONTROL_REQUEST_METHOD, ORIGIN, VARY,
};
use axum::http::{HeaderValue, Method, StatusCode};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{IntoResponse, Response};
use std::sync::Arc;

const VARIABLE: &str = "SELVEDGE_CORS_ORIGINS";
/// The seconds for which a browser may keep the answer to a preflight, and so for which a removed origin can still send.
const PREFLIGHT_AGE: u32 = 600;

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

async fn answer(State(origins): State<Arc<[String]>>, request: Request, next: Next) -> Response {
    let origin = request.headers().get(ORIGIN).filter(|sent| origins.iter().any(|listed| *sent == listed)).cloned();
    let mut response = match origin.as_ref().and_then(|_| preflight(&request)) {
        Some(response) => response,
        None => next.run(request).await,
    };

    // A cache must not give one origin the response to another, or to a request without one.
    let headers = response.headers_mut();
    headers.append(VARY, HeaderValue::from_static("origin"));
    if let Some(origin) = origin {
        headers.insert(ACCESS_CONTROL_ALLOW_ORIGIN, origin);
        headers.insert(ACCESS_CONTROL_ALLOW_CREDENTIALS, HeaderValue::from_static("true"));
        headers.append(ACCESS_CONTROL_EXPOSE_HEADERS, HeaderValue::from_static("retry-after, www-authenticate"));
    }
    response
}

/// The answer to a browser that asks whether it may send a request. It sends no credentials with that question, so
/// `identify` judges only the request itself.
fn preflight(request: &Request) -> Option<Response> {
    let asked = request.headers();
    let method = asked.get(ACCESS_CONTROL_REQUEST_METHOD).filter(|_| request.method() == Method::OPTIONS)?;

    let mut response = StatusCode::NO_CONTENT.into_response();
    let headers = response.headers_mut();
    headers.insert(ACCESS_CONTROL_ALLOW_METHODS, method.clone());
    headers.insert(ACCESS_CONTROL_MAX_AGE, PREFLIGHT_AGE.into());

    // Only `identify` knows which headers it reads.
    for names in asked.get_all(ACCESS_CONTROL_REQUEST_HEADERS) {
        headers.append(ACCESS_CONTROL_ALLOW_HEADERS, names.clone());
    }
    Some(response)
}
