//! Versions that are web servers, as their clients see them.

use super::client::{BOB, Client, until};
use super::place::{Place, Running, server, server_with, version};
use super::server::Server;
use crate::support::{alive, create_body, spec, update_body};
use rustix::process::{Pid, Resource, Rlimit, prlimit};
use selvedge_host::program::{Occasion, Workers};
use selvedge_host::{GRACE, RETIREMENT};
use selvedge_tests::need;
use serde_json::{Value, json};
use std::fs;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::path::PathBuf;
use std::thread::{self, JoinHandle};

const TRAFFIC: [&str; 2] = ["--traffic", "w=127.0.0.1:0"];

/// A host whose first Version, `v1`, has all weight.
pub(super) fn deployed(versions: &[String]) -> (Place, Running, Client) {
    let place = Place::new("");
    place.write_workers(versions, "");
    let (host, client) = place.start_with(&TRAFFIC);
    let created = client.create("create", &create_body("main", &spec(&[("v1", 10_000)])));
    assert_eq!(client.settled(&created)["status"], "succeeded", "{}", place.log());
    (place, host, client)
}

/// A host in this process, whose time passes only on demand. The Version `old` has all weight.
pub(super) fn with_clock(versions: &[String]) -> Server {
    let place = Place::new("");
    place.write_workers(versions, "");
    let workers = Workers::from_json(&fs::read_to_string(place.path("workers")).unwrap()).unwrap();
    let host = Server::start();
    host.ask(move |thread| workers.serve(thread, Occasion::Reload)).unwrap();
    host.client.settled(&host.client.create("create", &create_body("main", &spec(&[("old", 10_000)]))));
    host
}

pub(super) fn stream(client: &Client) -> (PathBuf, impl BufRead + use<>) {
    let mut stream = BufReader::new(client.open("GET", "/work/w/http/stream", &[], "").into_body().into_reader());
    let mut line = String::new();
    stream.read_line(&mut line).unwrap();
    (PathBuf::from(format!("/proc/{}", line.trim())), stream)
}

fn connect(place: &Place, request: &str) -> TcpStream {
    let mut stream = TcpStream::connect(place.visitor().origin.trim_start_matches("http://")).unwrap();
    stream.write_all(request.as_bytes()).unwrap();
    stream
}

/// The request as the server has received it.
fn received(place: &Place, request: &str) -> Value {
    let response = io::read_to_string(connect(place, request)).unwrap();
    let (head, body) = response.split_once("\r\n\r\n").unwrap();
    assert!(!head.contains("x-hop"), "{head}");
    let mut seen: Value = serde_json::from_str(body).unwrap();
    seen.as_object_mut().unwrap().remove("pid");
    seen
}

#[test]
fn a_server_gets_the_request_with_true_forwarding_headers() {
    need!(Python);
    let (place, host, client) = deployed(&[server("v1", "none")]);
    let request = "GET /metrics?a=%20 HTTP/1.1\r\nHost: shop\r\nAuthorization: Basic own\r\nUpgrade: websocket\r\n\
        Connection: close, X-Hop, Host\r\nX-Hop: 1\r\nVia: 1.0 edge\r\nX-Forwarded-For: 127.0.0.9\r\nX_Forwarded_For: 127.0.0.8\r\n\
        X-Forwarded-Proto: https\r\nForwarded: for=x\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nab\r\n0\r\n\r\n";
    let mut expected = json!({
        "path": "/metrics?a=%20", "size": 2, "host": "shop", "authorization": "Basic own", "transfer-encoding": "chunked",
        "x-forwarded-for": "127.0.0.1", "x-forwarded-host": "shop", "x-forwarded-proto": "http",
        "via": "1.0 edge, 1.1 selvedge-host"
    });
    assert_eq!(received(&place, request), expected);
    for (request, field, value) in [
        ("GET /a//../b HTTP/1.0\r\n\r\n", "path", "/a//../b"),
        ("GET / HTTP/1.0\r\n\r\n", "via", "1.0 selvedge-host"),
        ("GET http://localhost/a HTTP/1.0\r\n\r\n", "path", "/a"),
        ("GET / HTTP/1.1\r\nConnection: close\r\n\r\n", "code", "invalid_request"),
        ("GET / HTTP/1.0\r\nHost: a\r\nHost: b\r\n\r\n", "code", "invalid_request"),
    ] {
        assert_eq!(received(&place, request)[field], value, "{request}");
    }
    assert!(place.visitor().send("HEAD", "/", &[], "").header("content-length").parse::<u32>().unwrap() > 0);

    let seen = client.send("GET", "/work/w/http?a", &[], "").value;
    assert_eq!(
        json!([seen["path"], seen["x-forwarded-prefix"], seen["authorization"]]),
        json!(["/?a", "/work/w/http", null])
    );
    assert_eq!(client.send("GET", "/work/w/http", &[("authorization", &format!("Bearer {BOB}"))], "").status, 403);
    assert_eq!(client.send("POST", "/work/w/queue", &[], "").status, 404);

    host.kill();
    let _host = place.start_with(&[TRAFFIC, ["--trusted-proxy", "127.0.0.1"]].concat());
    expected["x-forwarded-for"] = json!("127.0.0.9, 127.0.0.1");
    expected["x-forwarded-proto"] = json!("https");
    expected["forwarded"] = json!("for=x");
    assert_eq!(received(&place, request), expected);
}

#[test]
fn a_program_gets_the_credentials_and_the_address_of_a_visitor() {
    let program = "echo $HTTP_AUTHORIZATION $REMOTE_ADDR http://$SERVER_NAME:$SERVER_PORT$SCRIPT_NAME$PATH_INFO";
    let (place, _host, _) = deployed(&[version("v1", program, "")]);
    let answer = place.visitor().send("GET", "/healthz", &[("authorization", "own")], "");
    assert_eq!(answer.value, format!("own 127.0.0.1 {}/healthz\n", place.visitor().origin));
}

#[test]
fn no_request_fails_because_a_server_closes_a_used_connection() {
    need!(Python);
    let (place, _host, _) = deployed(&[server("v1", "impatient")]);
    for (method, body) in [("GET", ""), ("GET", ""), ("POST", "body"), ("POST", ""), ("HEAD", "")] {
        assert_eq!(place.visitor().send(method, "/", &[], body).status, 200, "{method}");
    }
}

fn send_aside(client: &Client, method: &'static str, path: &'static str) -> JoinHandle<u16> {
    let client = client.clone();
    thread::spawn(move || client.send(method, &format!("/work/w/http{path}"), &[], "").status)
}

#[test]
fn an_unused_connection_does_not_keep_a_post_from_a_server_with_one_thread() {
    need!(Python);
    let host = with_clock(&[server("old", "single")]);
    let client = host.client.clone();

    // This occupies the thread of the host, which would otherwise close the connection after a while.
    let answered = host.ask(move |_| {
        let first = client.send("GET", "/work/w/http", &[], "").status;
        let post = send_aside(&client, "POST", "/");
        until("the POST is answered", || post.is_finished().then_some(()));
        Ok([first, post.join().unwrap()])
    });
    assert_eq!(answered.unwrap(), [200, 200]);
    host.client.settled(&host.client.delete("wd-1", "away", 1));
}

#[test]
fn a_connection_in_constant_use_keeps_no_request_from_a_server_with_one_thread() {
    need!(Python);
    let (place, _host, client) = deployed(&[server("v1", "single")]);
    for method in ["POST", "GET"] {
        let holder = send_aside(&client, "GET", "/hold");
        until("the connection is in use", || fs::remove_file(place.path("holding")).ok());
        let waiting = send_aside(&client, method, "/");
        assert_eq!(holder.join().unwrap(), 200);

        until("the waiting request is answered", || {
            assert_eq!(client.send("GET", "/work/w/http", &[], "").status, 200);
            waiting.is_finished().then_some(())
        });
        assert_eq!(waiting.join().unwrap(), 200);
    }
}

#[test]
fn a_server_gets_its_time_to_finish_after_a_rollout_and_in_a_deletion() {
    need!(Python);
    let host = with_clock(&["old", "new"].map(|uid| server_with(uid, "stubborn", r#""stopSeconds": 90"#)));
    let client = &host.client;
    let sweep = || host.ask(|thread| Ok(thread.settle().and_then(|()| thread.host.sweep(&mut thread.processes))?));

    for is_deletion in [false, true] {
        let answer = client.send("GET", "/work/w/http", &[], "");
        let process = PathBuf::from(format!("/proc/{}", answer.value["pid"]));
        let port = answer.header("takoform-context").split('-').nth(1).unwrap();
        if is_deletion {
            assert_eq!(client.delete("wd-1", "away", 2).status, 202);
        } else {
            assert_eq!(client.roll_out(&[("new", 10_000)]), "succeeded");
        }

        sweep().unwrap();
        host.hands.pass(89_999);
        sweep().unwrap();
        assert_eq!(Client::new(format!("http://127.0.0.1:{port}")).send("GET", "/", &[], "").status, 200);

        host.hands.pass(1);
        until("it is killed", || (!alive(&process)).then_some(()));
    }
}

#[test]
fn the_log_names_a_server_that_is_killed() {
    need!(Python);
    let (place, _host, client) = deployed(&[server_with("v1", "stubborn", r#""stopSeconds": 1"#)]);
    client.settled(&client.delete("wd-1", "away", 1));
    assert_eq!(place.log().matches("see `stopSeconds` version=v1").count(), 1, "{}", place.log());
}

#[test]
fn an_upload_that_either_side_ends_early_is_no_failure_of_the_server() {
    need!(Python);
    let (place, _host, client) = deployed(&[server("v1", "none")]);
    let body = vec![0; 5_000_000];
    let begin = |path| connect(&place, &format!("POST {path} HTTP/1.0\r\nContent-Length: {}\r\n\r\n", body.len()));
    for _ in 0..30 {
        let mut stream = begin("/refuse");
        let _ = stream.write_all(&body);
        let line = BufReader::new(stream).lines().next().unwrap().unwrap();
        assert!(line.contains(" 413 "), "{line}");
    }

    begin("/").write_all(&body[1..]).unwrap();
    client.await_metric(r#"result="abandoned"} 1"#);
}

#[test]
fn a_body_of_100_megabytes_passes_each_way_in_constant_memory() {
    const SIZE: u64 = 100_000_000;
    need!(Python);
    let (place, host, _) = deployed(&[server("v1", "none")]);
    let peak = || {
        let status = fs::read_to_string(format!("/proc/{}/status", host.0.id())).unwrap();
        status.split_whitespace().skip_while(|word| *word != "VmHWM:").nth(1).unwrap().parse::<u64>().unwrap()
    };
    let before = peak();

    let mut stream = connect(&place, &format!("POST /large HTTP/1.0\r\nContent-Length: {SIZE}\r\n\r\n"));
    let part = vec![0; 100_000];
    (0..SIZE / 100_000).for_each(|_| stream.write_all(&part).unwrap());
    let mut response = BufReader::new(stream);
    response.by_ref().lines().find(|line| line.as_ref().unwrap().is_empty());
    assert_eq!(io::copy(&mut response, &mut io::sink()).unwrap(), SIZE);

    println!("the peak grew from {before} to {} KiB", peak());
    assert!(peak() < before + 16 * 1024);
}

#[test]
fn wd_44_a_server_that_never_gets_ready_gets_no_traffic_and_the_status_says_why() {
    need!(Python);
    let deaf = version("deaf", "exec sleep 90", r#", "server": { "startSeconds": 1 }"#);
    let (place, host, client) =
        deployed(&[version("v1", "true", ""), server("exiting", "exiting"), deaf, server("late", "unready")]);
    let says = |reason: &str| client.get("/resources/wd-1").value["problems"].to_string().contains(reason);
    for (version, reason) in [("exiting", "exit status: 3"), ("deaf", "not ready within 1 s")] {
        assert_eq!(client.roll_out(&[(version, 10_000)]), "failed");
        assert!(says(reason), "{}", place.log());
        until("it is gone", || place.processes().is_empty().then_some(()));
    }

    let waiting = client.update("wd-1", "late", 3, &update_body(&[("late", 10_000)]));
    until("it says why", || says("GET /ready has the status 503").then_some(()));
    host.kill();
    let (_host, client) = place.start_with(&TRAFFIC);
    assert_eq!(place.visitor().send("GET", "/", &[], "").header("takoform-version"), "v1");
    fs::write(place.path("ready"), "").unwrap();
    assert_eq!(client.settled(&waiting)["status"], "succeeded");
    assert_eq!(place.processes().len(), 1);
}

#[test]
fn a_rollback_to_a_draining_server_waits_until_it_is_ready_again() {
    need!(Python);
    let (place, _host, client) = deployed(&[version("v1", "true", ""), server("v2", "unready")]);
    fs::write(place.path("ready"), "").unwrap();
    assert_eq!(client.roll_out(&[("v2", 10_000)]), "succeeded");
    let _request = stream(&client);
    assert_eq!(client.roll_out(&[("v1", 10_000)]), "succeeded");
    fs::remove_file(place.path("ready")).unwrap();

    let waiting = client.update("wd-1", "back", 3, &update_body(&[("v2", 10_000)]));
    until("it says why", || client.get("/resources/wd-1").value["problems"].to_string().contains("503").then_some(()));
    assert_eq!(place.visitor().send("GET", "/", &[], "").header("takoform-version"), "v1");
    fs::write(place.path("ready"), "").unwrap();
    assert_eq!(client.settled(&waiting)["status"], "succeeded");
}

#[test]
fn wd_20_a_request_for_a_dead_server_fails_until_it_runs_again() {
    need!(Python);
    let (place, _host, client) = deployed(&[version("v1", "true", ""), server("v2", "unready")]);
    fs::write(place.path("ready"), "").unwrap();
    assert_eq!(client.roll_out(&[("v1", 5_000), ("v2", 5_000)]), "succeeded");
    fs::remove_file(place.path("ready")).unwrap();
    let status = |version: &str, path: &str| {
        let send = || place.visitor().send("POST", path, &[], "");
        until("it is drawn", || Some(send()).filter(|it| it.header("takoform-version") == version)).status
    };
    let is_ready = || client.get("/resources/wd-1").value["observed"]["ready"] == true;

    assert_eq!(status("v2", "/die"), 502);
    until("it is seen", || (!is_ready()).then_some(()));
    assert_eq!([status("v1", "/"), status("v2", "/")], [200, 503]);
    client.await_metric(r#"version_responses_total{version="v2",status="503"}"#);

    fs::write(place.path("ready"), "").unwrap();
    until("it runs again", || is_ready().then_some(()));
    assert_eq!(status("v2", "/"), 200);
}

#[test]
fn wd_55_the_next_host_keeps_the_servers_with_weight_and_stops_all_others() {
    need!(Python);
    let (place, host, client) = deployed(&[server("v1", "none"), server("v2", "none")]);
    let (old, _stream) = stream(&client);
    assert_eq!(client.roll_out(&[("v2", 10_000)]), "succeeded");
    let (new, _) = stream(&client);
    host.kill();
    assert!(alive(&old));

    let (host, client) = place.start();
    assert_eq!(stream(&client).0, new);
    assert_eq!(client.send("GET", "/work/w/http/shout", &[], "").status, 200);
    until("more output than a pipe holds is in the log", || place.log().contains("shouted").then_some(()));
    until("the old one is gone", || (!alive(&old)).then_some(()));

    host.kill();
    fs::remove_dir_all(place.path("store.events")).unwrap();
    let (_host, client) = place.start();
    assert_eq!(client.settled(&client.delete("wd-1", "away", 2))["status"], "succeeded");
    assert_eq!(place.processes(), []);
}

#[test]
fn a_full_server_leaves_room_for_another_and_ends_when_its_clients_leave() {
    need!(Python);
    let (place, host, client) = deployed(&[server("v1", "none"), server("v2", "none")]);
    prlimit(Some(Pid::from_child(&host.0)), Resource::Nofile, Rlimit { current: Some(80), maximum: Some(80) }).unwrap();
    assert_eq!(client.roll_out(&[("v1", 10_000)]), "succeeded");
    let streams: Vec<_> = (0..20).map(|_| stream(&client)).collect();
    assert_eq!(place.visitor().send("GET", "/", &[], "").status, 429);
    until("it warns", || place.log().contains("as many requests as it may").then_some(()));

    assert_eq!(client.roll_out(&[("v2", 10_000)]), "succeeded");
    assert_eq!(place.visitor().send("GET", "/", &[], "").status, 200);
    place.write_workers(&[server("v2", "none")], "");
    assert!(place.refused(&["--check"]).contains("`v1` in the file until its work has ended"));
    assert!(!place.reload(&host));

    drop(streams);
    client.await_metric(r#"work_total{version="v1",result="abandoned"} 20"#);
    client.await_metric("contexts_running 1\n");
    assert!(place.reload(&host));
}

#[test]
fn wd_52_the_streams_of_a_server_end_after_15_minutes_or_with_a_deletion() {
    need!(Python);
    let host = with_clock(&[server("old", "stubborn"), server("new", "none")]);
    let client = &host.client;
    let settle = || host.ask(|thread| Ok(thread.settle()?)).unwrap();

    let (old, mut lines) = stream(client);
    assert_eq!(client.roll_out(&[("new", 10_000)]), "succeeded");
    settle();
    host.hands.pass(RETIREMENT);
    settle();
    assert!(!client.send("GET", "/metrics", &[], "").value.to_string().contains("cancelled"));

    host.hands.pass(1);
    assert!(lines.read_to_end(&mut Vec::new()).is_err(), "it does not look complete");
    client.await_metric(r#"work_total{version="old",result="cancelled"} 1"#);
    assert!(alive(&old));
    until("it is killed", || {
        host.hands.pass(GRACE);
        (!alive(&old)).then_some(())
    });

    let (new, mut lines) = stream(client);
    assert_eq!(client.settled(&client.delete("wd-1", "away", 2))["status"], "succeeded");
    assert!(lines.read_to_end(&mut Vec::new()).is_err() && !alive(&new));
}

#[test]
fn wrong_settings_of_servers_and_listeners_are_refused_with_a_remedy() {
    let place = Place::new("");
    assert!(place.refused(&["--check", "--traffic", "x=127.0.0.1:0"]).contains("needs the Worker `x`"));
    assert!(place.refused(&["--check", "--traffic", "w=0.0.0.0:0"]).contains("--allow-remote"));
    for (more, expected) in [
        (r#"{}, "cgi": true"#, "server`: a server only answers HTTP"),
        (r#"{}, "provides": ["queue"]"#, "server`: a server only answers HTTP"),
        (r#"{ "readyPath": "/a b" }"#, "server.readyPath`: expected"),
        (r#"{ "startSeconds": 0 }"#, "server.startSeconds`: expected"),
        (r#"{ "stopSeconds": 601 }"#, "server.stopSeconds`: expected"),
    ] {
        place.write_workers(&[version("v1", "true", &format!(r#", "server": {more}"#))], "");
        assert!(place.refused(&["--check"]).contains(expected), "{more}");
    }
}
