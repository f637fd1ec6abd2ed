//! The HTTP interface of the explorer: valid requests, and requests that it rejects.

use crate::commands::support::run_in_root;
use crate::explorer::support::Explorer;
use selvedge_tests::Ran;
use std::net::TcpListener;

#[test]
fn every_answer_guards_against_being_misread() {
    let explorer = small_explorer();
    let first = explorer.first();
    for target in [first.as_str(), "/style.css", "/keys.js", "/icon.svg", "/search", "/nowhere", "/w/x"] {
        let answer = explorer.get(target);
        let header = |name: &str| answer.headers.get(name).map_or("", String::as_str);
        assert!(header("content-security-policy").starts_with("default-src 'none'; style-src 'self'"), "{target}");
        assert!(header("content-security-policy").contains("frame-ancestors 'none'"), "{target}");
        assert_eq!(header("x-content-type-options"), "nosniff", "{target}");
        assert_eq!(header("referrer-policy"), "no-referrer", "{target}");
        assert_eq!(header("cache-control"), "no-store", "{target}");
        assert_eq!(header("content-length"), answer.body.len().to_string(), "{target}");
    }
    assert_eq!(explorer.get("/style.css").headers["content-type"], "text/css; charset=utf-8");
    assert_eq!(explorer.get(&first).headers["content-type"], "text/html; charset=utf-8");
}

#[test]
fn the_pages_hold_no_inline_style_or_script() {
    let explorer = Explorer::start(&[]);
    let page = explorer.get(&format!("{}0.3", explorer.first())).body;
    for mark in ["<style", " style=", "<script>", " onclick", "javascript:"] {
        assert!(!page.contains(mark), "{mark}");
    }
}

#[test]
fn head_is_get_without_the_body() {
    let explorer = small_explorer();
    let first = explorer.first();
    let (get, head) = (explorer.get(&first), explorer.send(&request("HEAD", &first, &local(&explorer), "")));
    assert_eq!((head.status, head.body.as_str()), (200, ""));
    assert_eq!(head.headers["content-length"], get.body.len().to_string());
}

#[test]
fn only_requests_to_this_server_are_answered() {
    let explorer = small_explorer();
    let (first, port) = (explorer.first(), explorer.port);
    let status = |method: &str, host: &str, more: &str| explorer.send(&request(method, &first, host, more)).status;
    assert_eq!(status("GET", &format!("localhost:{port}"), ""), 200);
    assert_eq!(status("GET", "rebound.example", ""), 421);
    assert_eq!(status("GET", &format!("rebound.example:{port}"), ""), 421);
    assert_eq!(status("GET", &local(&explorer), "Origin: http://evil.example\r\n"), 403);
    assert_eq!(status("GET", &local(&explorer), "Origin: null\r\n"), 403);
    assert_eq!(status("GET", &local(&explorer), &format!("Origin: http://127.0.0.1:{port}\r\n")), 200);
}

#[test]
fn nothing_can_be_changed() {
    let explorer = small_explorer();
    for method in ["POST", "PUT", "DELETE", "OPTIONS", "TRACE"] {
        let answer = explorer.send(&(request(method, "/", &local(&explorer), "Content-Length: 3\r\n") + "a=1"));
        assert_eq!((answer.status, answer.headers["allow"].as_str()), (405, "GET, HEAD"), "{method}");
    }
}

#[test]
fn invalid_requests_are_rejected_without_harm() {
    let explorer = small_explorer();
    let host = local(&explorer);
    let cases = [
        (request("GET", &format!("/{}", "w".repeat(10_000)), &host, ""), 414),
        (format!("GET /\r\nHost: {host}\r\n\r\n"), 400),
        (format!("GET / HTTP/3\r\nHost: {host}\r\n\r\n"), 400),
        ("GET / HTTP/1.1\r\nConnection: close\r\n\r\n".to_owned(), 400),
        ("\r\n\r\n".to_owned(), 400),
        (request("GET", "http://127.0.0.1/", &host, ""), 400),
        (request("GET", "//evil.example/", &host, ""), 404),
        (request("GET", "/../Cargo.toml", &host, ""), 404),
        (request("GET", "/%2e%2e/Cargo.toml", &host, ""), 404),
    ];
    for (request, status) in cases {
        assert_eq!(explorer.send(&request).status, status, "{:?}", &request[..request.len().min(60)]);
    }
    assert_eq!(explorer.get(&explorer.first()).status, 200);
}

#[test]
fn a_port_in_use_is_a_clear_error() {
    let taken = TcpListener::bind("127.0.0.1:0").expect("some port is free");
    let port = taken.local_addr().expect("it has an address").port().to_string();
    let Ran { exit, out, err: complaint } = run_in_root(&["explore", "--port", &port]);
    assert_eq!(exit, 2);
    assert!(complaint.contains(&format!("port {port} is in use")) && complaint.contains("--port"), "{complaint}");
    assert!(out.is_empty());
}

#[test]
fn an_unexplorable_target_is_a_clear_error() {
    for (arguments, code, words) in [
        (&["explore", "loom_agnt"][..], 2, "did you mean `loom_agent`"),
        (&["explore", "--bound", "x"], 2, "has no bound `x`"),
        (&["explore", "no/such.life"], 2, "cannot read"),
        (&["explore", "--port", "70000"], 2, "70000"),
    ] {
        let Ran { exit, out, err: complaint } = run_in_root(arguments);
        assert_eq!((exit, out.as_str()), (code, ""), "{arguments:?}");
        assert!(complaint.contains(words), "{complaint}");
    }
}

/// Starts an explorer whose first page waits for no long check.
fn small_explorer() -> Explorer {
    Explorer::start(&["checker/tests/reports/race.life"])
}

fn local(explorer: &Explorer) -> String {
    format!("127.0.0.1:{}", explorer.port)
}

fn request(method: &str, target: &str, host: &str, more: &str) -> String {
    format!("{method} {target} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n{more}\r\n")
}
