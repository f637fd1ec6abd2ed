//! `selvedge-host` from an operator's view: changed files, failing programs, and a store that is moved, copied and
//! monitored.

use super::client::{ANN, Client, digest, until};
use super::command::created;
use super::place::{FORM, Place, version};
use crate::support::{alive, create_body, spec, update_body};
use rustix::process::Signal;
use selvedge_host::http::ROOT;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::os::unix::fs::MetadataExt;
use std::path::PathBuf;

fn work(client: &Client) -> super::client::Answer {
    client.send("POST", "/work/w/http", &[], "")
}

/// The process in the first line of a response.
fn process(client: &Client) -> (PathBuf, impl Read) {
    let mut answer = BufReader::new(client.begin("w", "").into_body().into_reader());
    let mut line = String::new();
    answer.read_line(&mut line).unwrap();
    (PathBuf::from(format!("/proc/{}", line.trim())), answer)
}

#[test]
fn wd_58_running_work_is_found_after_the_store_was_moved() {
    let place = Place::new("echo $$; exec sleep 90");
    let (host, client) = place.start();
    created(&client);
    let (process, _answer) = process(&client);
    host.kill();
    fs::create_dir(place.path("data")).unwrap();
    fs::rename(place.path("store"), place.path("data/store")).unwrap();
    let (_host, client) = place.start_with(&["--store", "data/store"]);
    let deletion = client.delete("wd-1", "away", 1);
    assert_eq!(client.settled(&deletion)["status"], "succeeded");
    assert!(!alive(&process));
}

#[test]
fn a_host_with_a_copied_store_leaves_running_work_alone() {
    let place = Place::new("echo $$; exec sleep 90");
    let (_host, client) = place.start();
    created(&client);
    let (process, _answer) = process(&client);
    let copied = place.command(&["--backup", "copy"]).output().unwrap();
    assert!(copied.status.success(), "{}", String::from_utf8_lossy(&copied.stderr));
    let (_second, copy) = place.start_with(&["--store", "copy"]);
    assert_eq!(copy.get("/resources/wd-1").value["spec"], client.get("/resources/wd-1").value["spec"]);
    let deletion = copy.delete("wd-1", "away", 1);
    assert_eq!(copy.settled(&deletion)["status"], "succeeded");
    assert!(alive(&process), "it belongs to the first host");
}

#[test]
fn wd_23_a_version_is_ready_only_if_its_program_starts() {
    let place = Place::new("echo fine");
    let (program, script) = (place.path("program"), "#!/bin/sh\necho fine\n");
    fs::write(&program, script).unwrap();
    let named = |uid: &str, program: &str| {
        format!(r#"{{ "uid": "{uid}", "form": "{FORM}", "provides": ["fetch"], "program": ["{program}"] }}"#)
    };
    let path = program.display().to_string();
    place
        .write_workers(&[version("v1", "echo fine", ""), named("typo", "/no/such/program"), named("later", &path)], "");
    let (host, client) = place.start();
    for missing in ["typo", "later"] {
        let refused = client.create("create", &create_body("main", &spec(&[("v1", 1), (missing, 9_999)])));
        assert_eq!(refused.refusal(), (409, "dependency_conflict"), "one is not there, the other may not be executed");
    }
    let detail = client.create("create", &create_body("main", &spec(&[("typo", 10_000)]))).value["detail"].to_string();
    assert!(detail.contains("`typo`") && detail.contains("/no/such/program: there is no such program"), "{detail}");
    fs::set_permissions(&program, std::os::unix::fs::PermissionsExt::from_mode(0o755)).unwrap();
    assert_eq!(client.create("create", &create_body("main", &spec(&[("later", 10_000)]))).status, 200);
    assert_eq!(work(&client).value, "fine\n");
    // WD-36: the program is deleted.
    fs::remove_file(&program).unwrap();
    until("it is seen", || (client.get("/resources/wd-1").value["observed"]["ready"] == false).then_some(()));
    assert_eq!(work(&client).refusal(), (503, "unavailable"));
    // The kernel cannot execute the file, which shows only when a start fails.
    fs::write(&program, "\x7fELF\0").unwrap();
    fs::set_permissions(&program, std::os::unix::fs::PermissionsExt::from_mode(0o755)).unwrap();
    until("it is tried again", || (client.get("/resources/wd-1").value["observed"]["ready"] == true).then_some(()));
    assert_eq!(work(&client).refusal(), (503, "unavailable"));
    assert_eq!(client.get("/resources/wd-1").value["observed"]["ready"], false);
    host.signal(Signal::HUP);
    until("the files are read", || place.log().contains("read again").then_some(()));
    assert_eq!(client.get("/resources/wd-1").value["observed"]["ready"], false);
}

#[test]
fn wd_20_the_client_sees_the_failure_of_a_version() {
    let place = Place::new("exit 3");
    let (host, client) = place.start();
    created(&client);
    let failed = work(&client);
    assert_eq!(failed.refusal(), (502, "version_failed"));
    assert!(failed.value["detail"].as_str().unwrap().contains("exit status: 3"), "{}", failed.value);
    assert!(failed.header("takoform-version").starts_with('v'));
    assert!(place.log().contains("a Version failed"), "{}", place.log());
    // After the first output, the status cannot change any more, so the connection is closed early.
    place.write_workers(
        &[
            version("v1", "exit 3", ""),
            version("v2", "exit 3", ""),
            version("late", "echo begun; sleep 0.2; exit 3", ""),
        ],
        "",
    );
    host.signal(Signal::HUP);
    until("the Version is there", || {
        (client.update("wd-1", "late", 1, &update_body(&[("late", 10_000)])).status == 200).then_some(())
    });
    let mut answer = client.begin("w", "").into_body().into_reader();
    assert!(answer.read_to_end(&mut Vec::new()).is_err());
}

#[test]
fn wd_25_a_version_gets_no_work_without_a_handler() {
    let place = Place::new("cat");
    place.write_workers(&[version("v1", "cat", r#", "provides": ["queue", "actor Room"]"#)], "");
    let (_host, client) = place.start();
    assert_eq!(client.create("create", &create_body("main", &spec(&[("v1", 10_000)]))).status, 200);
    for (kind, status) in [("http", 404), ("scheduled", 404), ("queue", 200), ("actor-event", 200), ("workflow", 404)] {
        assert_eq!(client.send("POST", &format!("/work/w/{kind}"), &[], "event").status, status, "{kind}");
    }
}

#[test]
fn wd_26_an_attachment_needs_a_handler_in_each_version() {
    let place = Place::new("cat");
    let plain = version("plain", "cat", "");
    let timed = version("timed", "cat", r#", "provides": ["fetch", "scheduled"]"#);
    let nightly = r#"{ "uid": "site", "kind": "endpoint" }, { "uid": "nightly", "kind": "cron" }"#;
    place.write_workers(&[plain.clone(), timed.clone()], nightly);
    let (host, client) = place.start();
    let lacking = client.create("create", &create_body("main", &spec(&[("plain", 5_000), ("timed", 5_000)])));
    assert_eq!(lacking.refusal(), (409, "dependency_conflict"));
    assert!(lacking.value["detail"].as_str().unwrap().contains("`plain`"), "{}", lacking.value);
    assert_eq!(client.create("create", &create_body("main", &spec(&[("timed", 10_000)]))).status, 200);
    // WD-29: a new attachment must not break the allocation in force.
    place.write_workers(&[plain.clone(), timed.clone()], r#"{ "uid": "mail", "kind": "queue-consumer" }"#);
    host.signal(Signal::HUP);
    until("it is refused", || place.log().contains("not attached").then_some(()));
    // The cron is detached, so a Version without its handler can get weight.
    assert_eq!(client.update("wd-1", "to-plain", 1, &update_body(&[("plain", 10_000)])).status, 200);
    host.kill();
    // Then it is attached again with the same name.
    place.write_workers(&[plain, timed], nightly);
    let (_host, client) = place.start();
    assert!(place.log().matches("not attached").count() >= 2, "`plain` has weight: {}", place.log());
    assert_eq!(client.update("wd-1", "to-timed", 2, &update_body(&[("timed", 10_000)])).status, 200);
    // That rollout has attached the cron.
    assert_eq!(client.update("wd-1", "plain-again", 3, &update_body(&[("plain", 10_000)])).refusal().0, 409);
}

#[test]
fn a_reload_adds_versions_and_tokens_or_changes_nothing() {
    let place = Place::new("cat");
    let (host, client) = place.start();
    created(&client);
    let reload = |said: &str| {
        let before = place.log().matches(said).count();
        host.signal(Signal::HUP);
        until(said, || (place.log().matches(said).count() > before).then_some(()));
    };
    let known = [version("v1", "cat", ""), version("v2", "cat", "")];
    place.write_workers(&[known[0].clone(), known[1].clone(), version("v3", "echo new", "")], "");
    reload("the files were read again");
    assert_eq!(client.update("wd-1", "to-v3", 1, &update_body(&[("v3", 10_000)])).status, 200);
    assert_eq!(work(&client).value, "new\n");
    // A Version is immutable. A file with another definition changes nothing.
    place.write_workers(&[version("v1", "echo changed", ""), version("v4", "cat", "")], "");
    reload("nothing changed");
    assert!(place.log().contains("a Version never changes"), "{}", place.log());
    assert_eq!(client.update("wd-1", "to-v4", 2, &update_body(&[("v4", 10_000)])).refusal().0, 409);
    assert_eq!(work(&client).value, "new\n", "also `v3` is as it was");
    fs::write(place.path("workers"), "{").unwrap();
    reload("nothing changed");
    place.write_workers(&[version("v3", "echo new", "")], "");
    fs::write(place.path("tokens"), super::client::tokens().replace(&digest(ANN), &digest("another-token-0123")))
        .unwrap();
    reload("the files were read again");
    assert_eq!(client.get("/resources").refusal(), (401, "unauthorized"));
    let other = [("authorization", "Bearer another-token-0123")];
    assert_eq!(client.send("GET", &format!("{ROOT}/resources"), &other, "").status, 200);
}

#[test]
fn ha_12_duplicate_and_invalid_entries_of_workers_are_rejected_with_a_position() {
    let place = Place::new("cat");
    let one = |uid: &str, versions: &str| format!(r#"{{ "uid": "{uid}", "space": "s", "versions": [{versions}] }}"#);
    let v1 = version("v1", "cat", "");
    for (workers, expected) in [
        (one("w", &format!("{v1}, {v1}")), "at `workers[0].versions[1].uid`: the uid `v1` already belongs to"),
        (format!("{}, {}", one("w", ""), one("w", "")), "at `workers[1].uid`: the uid `w` already belongs to"),
        (one("v1", &v1), "at `workers[0].versions[0].uid`: the uid `v1` already belongs to"),
        (one("w w/é", ""), "at `workers[0].uid`: \"w w/é\" cannot be used: expected a letter or digit"),
        ("// ours".to_owned(), "(JSON has no comments, and no comma behind the last item)"),
    ] {
        fs::write(place.path("workers"), format!(r#"{{ "workers": [{workers}] }}"#)).unwrap();
        let said = place.refused(&["--check"]);
        assert!(said.contains(expected), "{said}");
    }
    fs::write(place.path("workers"), format!("\u{feff}{{ \"workers\": [{}] }}", one("w", &v1))).unwrap();
    assert!(place.command(&["--check"]).status().unwrap().success(), "a byte order mark is no fault");
}

#[test]
fn a_file_that_is_empty_or_in_another_encoding_is_rejected_with_a_remedy() {
    for file in ["tokens", "workers"] {
        let place = Place::new("cat");
        for (bytes, remedy) in
            [(&b""[..], "empty or cut off"), (b"{", "empty or cut off"), (b"{\"\xe9\"}", "UTF-8: save it as such")]
        {
            fs::write(place.path(file), bytes).unwrap();
            let said = place.refused(&["--check"]);
            assert!(said.contains(file) && said.contains(remedy), "{said}");
        }
    }
}

#[test]
fn events_of_workers_are_private_to_the_user() {
    let place = Place::new("echo; exec sleep 60");
    let (_host, client) = place.start();
    created(&client);
    let (_, _answer) = process(&client);
    let events: Vec<_> = fs::read_dir(place.path("store.events")).unwrap().map(|event| event.unwrap().path()).collect();
    assert_eq!(events.len(), 4, "{events:?}");
    for path in [place.path("store"), place.path("store.events")].into_iter().chain(events) {
        let mode = fs::metadata(&path).unwrap().mode();
        assert_eq!(mode & 0o077, 0, "{}: {mode:o}", path.display());
    }
}

#[test]
fn a_program_receives_the_complete_request_and_can_set_headers() {
    let place = Place::new("cat");
    let say = r#"echo "$REQUEST_METHOD $PATH_INFO $QUERY_STRING $CONTENT_TYPE $HTTP_X_TRACE ${HTTP_AUTHORIZATION-none}"; cat"#;
    let cgi = format!("printf 'Status: 201 Created\\r\\nContent-Type: text/x-ours\\r\\n\\r\\n'; {say}");
    place.write_workers(&[version("v1", &cgi, r#", "cgi": true"#)], "");
    let (_host, client) = place.start();
    assert_eq!(client.create("create", &create_body("main", &spec(&[("v1", 10_000)]))).status, 200);
    let headers = [("content-type", "text/plain"), ("x-trace", "7")];
    let answer = client.send("PUT", "/work/w/http/a%20b/c?x=1", &headers, "body");
    assert_eq!((answer.status, answer.header("content-type")), (201, "text/x-ours"));
    assert_eq!(answer.value, "PUT /a b/c x=1 text/plain 7 none\nbody");
    assert_eq!(client.send("GET", "/work/w/http?x=1", &[], "").value, "GET  x=1   none\n");
}

#[test]
fn health_and_metrics_describe_the_host() {
    let place = Place::new("exit 3");
    let (_host, client) = place.start();
    let anonymous = [("authorization", "")];
    assert_eq!(client.send("GET", "/healthz", &anonymous, "").value["status"], "ok");
    assert_eq!(client.send("GET", "/metrics", &anonymous, "").status, 401);
    created(&client);
    assert_eq!(work(&client).status, 502);
    let answer = client.send("GET", "/metrics", &[], "");
    assert!(answer.header("content-type").starts_with("application/openmetrics-text"));
    let metrics = answer.value.as_str().unwrap();
    for line in [
        "selvedge_host_operations_total{action=\"create\",status=\"succeeded\"} 1\n",
        "result=\"failed\"} 1\n",
        "selvedge_host_version_ready{worker=\"w\",version=\"v1\"} 1\n",
        "selvedge_host_http_requests_total{method=\"POST\",route=\"/work/{worker}/http\",status=\"502\"} 1\n",
        "selvedge_host_http_request_duration_seconds_bucket{le=\"0.001\",route=\"/healthz\"}",
    ] {
        assert!(metrics.contains(line), "{line}\n{metrics}");
    }
    for said in ["accepted", "settled Succeeded", "operation=op-1", "principal=\"ann\"", "a Version failed"] {
        assert!(place.log().contains(said), "{said}\n{}", place.log());
    }
}

#[test]
fn the_api_matches_its_description() {
    let place = Place::new("cat");
    let (_host, client) = place.start();
    let described = client.get("").value;
    let paths: BTreeMap<&str, BTreeSet<String>> = described["paths"]
        .as_object()
        .unwrap()
        .iter()
        .map(|(path, methods)| {
            let methods = methods.as_object().unwrap().keys().filter(|key| *key != "parameters");
            (path.as_str(), methods.map(|method| method.to_uppercase()).collect())
        })
        .collect();
    let served: Vec<String> = selvedge_host::http::paths().iter().map(|path| path.replace('*', "")).collect();
    assert_eq!(paths.keys().copied().collect::<BTreeSet<_>>(), served.iter().map(String::as_str).collect());
    for (path, methods) in paths {
        // The response to an unsupported method lists the supported ones.
        let asked = path.replace("{worker}", "none").replace("{kind}", "queue").replace(['{', '}'], "");
        let refused = client.send("PATCH", &asked, &[], "");
        let allowed = refused.header("allow").split(',').filter(|method| !method.is_empty()).map(str::to_owned);
        let allowed: BTreeSet<String> = allowed.filter(|method| method != "HEAD" || methods.contains("HEAD")).collect();
        let expected = if path.starts_with("/work/{worker}/http") { BTreeSet::new() } else { methods };
        assert_eq!(allowed, expected, "{path}: {}", refused.status);
    }
    assert_eq!(references(&described), Vec::<String>::new(), "all of them lead somewhere");
}

/// The references in a document without a target.
fn references(document: &Value) -> Vec<String> {
    fn collect(value: &Value, found: &mut Vec<String>) {
        match value {
            Value::Object(map) => {
                found.extend(map.get("$ref").and_then(Value::as_str).map(str::to_owned));
                map.values().for_each(|value| collect(value, found));
            }
            Value::Array(items) => items.iter().for_each(|value| collect(value, found)),
            _ => {}
        }
    }
    let mut found = Vec::new();
    collect(document, &mut found);
    assert!(found.len() > 20);
    found.retain(|reference| document.pointer(reference.trim_start_matches('#')).is_none());
    found
}

#[test]
fn requests_of_other_clients_are_accepted() {
    let place = Place::new("cat");
    let (_host, client) = place.start_with(&["--listen", "localhost:0"]);
    let body = create_body("main", &spec(&[("v1", 10_000)]));
    let quoted = [("idempotency-key", "\"8e03978e-40d5-43e8\""), ("content-type", "application/json")];
    let created = client.send("POST", &format!("{ROOT}/resources"), &quoted, &body);
    assert_eq!(created.status, 200, "{}", created.value);
    let bare = [("idempotency-key", "8e03978e-40d5-43e8"), ("content-type", "application/json")];
    assert_eq!(client.send("POST", &format!("{ROOT}/resources"), &bare, &body).value["id"], created.value["id"]);
    let second = client.create("second", &body.replace("\"main\"", "\"other\""));
    assert!(second.value["detail"].as_str().unwrap().contains("the Worker `w` has the Deployment `wd-1`"));
    let keyless = client.send("POST", &format!("{ROOT}/resources"), &[("content-type", "application/json")], &body);
    assert!(keyless.value["detail"].as_str().unwrap().starts_with("send an Idempotency-Key"), "{}", keyless.value);
    assert_eq!(client.send("POST", "/work/nobody/http", &[], "").refusal(), (404, "not_found"));
    // RFC 9112, 3.2.
    let mut nameless = TcpStream::connect(client.origin.trim_start_matches("http://")).unwrap();
    nameless.write_all(b"GET /healthz HTTP/1.1\r\nconnection: close\r\n\r\n").unwrap();
    let mut answer = String::new();
    nameless.read_to_string(&mut answer).unwrap();
    assert!(answer.starts_with("HTTP/1.1 400"), "{answer}");
    let deletion = client.change("DELETE", "/resources/wd-1", "away", "1", "{}");
    assert_eq!(deletion.status, 200, "{}", deletion.value);
}
