//! Validates a request: it must be addressed to this server, and come from no other origin.

use tiny_http::{Header, Method};

/// The greatest length of a path with its query, in bytes. It limits the steps that one request executes.
const MAX_TARGET_BYTES: usize = 8 << 10;

/// A valid request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct PageRequest {
    /// The path, before `?`.
    pub(super) path: String,
    /// The query after `?`, not decoded.
    pub(super) query: String,
}

/// The reason why a request is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Refusal {
    /// The path with its query is too long.
    TooLong,
    /// The request has no `Host`, or its target is no path.
    Malformed,
    /// The `Host` is another server: a page may have pointed its own name at this one (DNS rebinding).
    OtherHost,
    /// The request comes from a page of another origin.
    OtherOrigin,
    /// The method is neither GET nor HEAD.
    OtherMethod,
}

/// Accepts a request to the server at this port.
pub(super) fn validate(method: &Method, target: &str, headers: &[Header], port: u16) -> Result<PageRequest, Refusal> {
    require_own_origin(headers, port)?;
    if !matches!(method, Method::Get | Method::Head) {
        return Err(Refusal::OtherMethod);
    }
    if target.len() > MAX_TARGET_BYTES {
        return Err(Refusal::TooLong);
    }
    if !target.starts_with('/') || target.contains(char::is_control) {
        return Err(Refusal::Malformed);
    }

    let (path, query) = target.split_once('?').unwrap_or((target, ""));
    Ok(PageRequest { path: path.to_owned(), query: query.to_owned() })
}

/// Checks that the request is addressed to this server and comes from no other origin.
fn require_own_origin(headers: &[Header], port: u16) -> Result<(), Refusal> {
    let named =
        |name| headers.iter().filter(move |header| header.field.equiv(name)).map(|header| header.value.as_str());
    let hosts: Vec<&str> = named("host").collect();
    match hosts[..] {
        [host] if is_here(host, port) => {}
        [] => return Err(Refusal::Malformed),
        _ => return Err(Refusal::OtherHost),
    }

    let is_ours = |origin: &str| origin.strip_prefix("http://").is_some_and(|host| is_here(host, port));
    // Links from other sites are allowed, but other sites may not embed these pages as images or scripts.
    let is_embedded = named("sec-fetch-site").any(|site| site == "cross-site")
        && named("sec-fetch-mode").all(|mode| mode != "navigate");
    if is_embedded || !named("origin").all(is_ours) { Err(Refusal::OtherOrigin) } else { Ok(()) }
}

fn is_here(host: &str, port: u16) -> bool {
    let (name, given_port) = host.rsplit_once(':').unwrap_or((host, "80"));
    (name == "127.0.0.1" || name.eq_ignore_ascii_case("localhost")) && given_port == port.to_string()
}

/// The decoded value of a form field.
pub(super) fn field(query: &str, name: &str) -> Option<String> {
    let (_, value) = form_urlencoded::parse(query.as_bytes()).find(|(key, _)| key == name)?;
    Some(value.into_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn asked(head: &str) -> Result<PageRequest, Refusal> {
        let mut lines = head.lines();
        let words: Vec<&str> = lines.next().unwrap().split(' ').collect();
        let headers: Vec<Header> = lines.map(|line| line.parse().unwrap()).collect();
        validate(&words[0].parse().unwrap(), words[1], &headers, 7878)
    }

    #[test]
    fn only_this_server_is_meant() {
        for host in ["127.0.0.1:7878", "localhost:7878", "LOCALHOST:7878"] {
            assert!(asked(&format!("GET / HTTP/1.1\r\nHost: {host}")).is_ok(), "{host}");
        }
        for host in ["127.0.0.1", "127.0.0.1:80", "evil.example:7878", "127.0.0.1:7878@evil.example", ""] {
            assert_eq!(asked(&format!("GET / HTTP/1.1\r\nHost: {host}")), Err(Refusal::OtherHost), "{host}");
        }
        for host in ["127.0.0.1", "localhost", "LOCALHOST", "LOCALHOST:80"] {
            assert!(is_here(host, 80), "{host}");
        }
        let twice = "GET / HTTP/1.1\r\nHost: 127.0.0.1:7878\r\nHost: evil.example";
        assert_eq!(asked(twice), Err(Refusal::OtherHost));
        assert_eq!(asked("GET / HTTP/1.1"), Err(Refusal::Malformed));
    }

    #[test]
    fn only_pages_of_this_server_may_ask() {
        let from = |origin: &str| asked(&format!("GET / HTTP/1.1\r\nHost: localhost:7878\r\nOrigin: {origin}"));
        assert!(from("http://localhost:7878").is_ok());
        for origin in ["null", "https://localhost:7878", "http://localhost:7879", "http://evil.example"] {
            assert_eq!(from(origin), Err(Refusal::OtherOrigin), "{origin}");
        }
        let fetched = |mode: &str| {
            let site = "Sec-Fetch-Site: cross-site\r\nSec-Fetch-Mode";
            asked(&format!("GET / HTTP/1.1\r\nHost: localhost:7878\r\n{site}: {mode}"))
        };
        assert!(fetched("navigate").is_ok());
        assert_eq!(fetched("no-cors"), Err(Refusal::OtherOrigin));
    }

    #[test]
    fn invalid_requests_are_rejected() {
        assert_eq!(asked("GET http://x/ HTTP/1.1\r\nHost: localhost:7878"), Err(Refusal::Malformed));
        assert_eq!(asked("POST / HTTP/1.1\r\nHost: localhost:7878"), Err(Refusal::OtherMethod));
    }

    #[test]
    fn fields_of_a_form_are_decoded() {
        assert_eq!(field("at=1&q=a+in+%7BA%7D", "q").as_deref(), Some("a in {A}"));
        assert_eq!(field("q=%C3%A4", "q").as_deref(), Some("ä"));
        for query in ["", "qq=1"] {
            assert_eq!(field(query, "q"), None, "{query}");
        }
    }
}
