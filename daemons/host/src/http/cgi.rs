//! Converts HTTP requests and responses to the Common Gateway Interface 1.1 (RFC 3875).

use super::output::{Failure, Written};
use axum::http::header::{AUTHORIZATION, CONTENT_LENGTH, CONTENT_TYPE, PROXY_AUTHORIZATION};
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderName, HeaderValue, StatusCode};
use axum::response::{IntoResponse, Response};
use percent_encoding::percent_decode_str;

/// The maximum number of headers in a response, and their maximum total length.
const MOST_HEADERS: usize = 64;
const LONGEST: usize = 16 * 1024;

/// Splits a path below `/work/{worker}/http` into the Worker and the rest.
pub(super) fn split(path: &str) -> Option<(String, &str)> {
    let (worker, rest) = path.strip_prefix("/work/")?.split_once('/')?;
    // UIDs contain no characters that need escaping in a path.
    Some((worker.to_owned(), rest.strip_prefix("http")?))
}

/// Builds the environment of the program. It does not contain the client's token.
pub(super) fn environment(parts: &Parts, worker: &str, path: &str, length: usize) -> Vec<(String, String)> {
    let header = |name| parts.headers.get(name).and_then(|value: &HeaderValue| value.to_str().ok()).unwrap_or_default();
    let mut variables: Vec<(String, String)> = [
        ("GATEWAY_INTERFACE", "CGI/1.1"),
        ("SERVER_PROTOCOL", "HTTP/1.1"),
        ("SERVER_SOFTWARE", concat!("selvedge-host/", env!("CARGO_PKG_VERSION"))),
        ("REQUEST_METHOD", parts.method.as_str()),
        ("SCRIPT_NAME", &format!("/work/{worker}/http")),
        ("PATH_INFO", &percent_decode_str(path).decode_utf8_lossy()),
        ("QUERY_STRING", parts.uri.query().unwrap_or_default()),
        ("CONTENT_TYPE", header(CONTENT_TYPE)),
        ("CONTENT_LENGTH", &length.to_string()),
    ]
    .map(|(name, value)| (name.to_owned(), value.to_owned()))
    .into();
    let kept = parts.headers.keys();
    let kept = kept.filter(|name| ![AUTHORIZATION, PROXY_AUTHORIZATION, CONTENT_TYPE, CONTENT_LENGTH].contains(name));
    // Programs would interpret `HTTP_PROXY` as a setting.
    for name in kept.filter(|name| name.as_str() != "proxy") {
        let values: Vec<&str> = parts.headers.get_all(name).iter().filter_map(|value| value.to_str().ok()).collect();
        variables.push((format!("HTTP_{}", name.as_str().to_uppercase().replace('-', "_")), values.join(", ")));
    }
    variables
}

/// Reads the headers at the start of an output, and returns a response with them and the rest of the output.
pub(super) async fn answer(mut written: Written) -> Result<Response, Failure> {
    let (length, status, headers) = loop {
        if let Some(found) = read_headers(written.read())? {
            break found;
        }
        if written.read().len() > LONGEST || !written.more().await? {
            return Err(Failure::NoCgi("it begins with no headers"));
        }
    };
    written.read().drain(..length);
    let mut response = written.into_response();
    *response.status_mut() = status;
    response.headers_mut().extend(headers);
    Ok(response)
}

/// Parses the status and the headers once they are complete. Returns them with their length.
fn read_headers(output: &[u8]) -> Result<Option<(usize, StatusCode, HeaderMap)>, Failure> {
    let mut found = [httparse::EMPTY_HEADER; MOST_HEADERS];
    let wrong = |_| Failure::NoCgi("a header cannot be read");
    let (length, found) = match httparse::parse_headers(output, &mut found).map_err(wrong)? {
        httparse::Status::Complete(found) => found,
        httparse::Status::Partial => return Ok(None),
    };
    let (mut status, mut headers) = (None, HeaderMap::new());
    for header in found {
        if header.name.eq_ignore_ascii_case("status") {
            let code = header.value.split(|byte| *byte == b' ').next().unwrap_or_default();
            status = Some(StatusCode::from_bytes(code).map_err(|_| Failure::NoCgi("the status is none"))?);
            continue;
        }
        let name = HeaderName::from_bytes(header.name.as_bytes());
        let value = HeaderValue::from_bytes(header.value);
        let (Ok(name), Ok(value)) = (name, value) else { return Err(Failure::NoCgi("a header cannot be read")) };
        headers.append(name, value);
    }
    let moved = if headers.contains_key("location") { StatusCode::FOUND } else { StatusCode::OK };
    Ok(Some((length, status.unwrap_or(moved), headers)))
}
