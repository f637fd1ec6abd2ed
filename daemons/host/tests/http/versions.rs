//! The life of a Version in the file with Workers: its handlers, its metrics, and its removal.

use super::command::created;
use super::place::{FORM, Place, version};
use crate::support::{create_body, spec, uid};
use selvedge_host::{Host, Redb, WallClock};
use selvedge_model::worker_deployment::{VersionState, WorkerState};
use serde_json::json;
use std::fs;
use std::os::unix::fs::PermissionsExt;

#[test]
fn wd_17_a_program_learns_the_kind_and_the_class_of_its_work() {
    let place = Place::new("");
    let provides = r#", "provides": ["fetch", "scheduled", "queue", "actor Room", "actor User", "workflow Order"]"#;
    place.write_workers(&["v1", "v2"].map(|uid| version(uid, "printf $SELVEDGE_KIND/$SELVEDGE_CLASS", provides)), "");
    let (_host, client) = place.start();
    created(&client);

    let send = |path| client.send("POST", &format!("/work/w/{path}"), &[], "");
    assert_eq!(
        ["http", "scheduled", "queue", "actor-event", "actor-event?class=User", "workflow"].map(|it| send(it).value),
        ["http/", "scheduled/", "queue/", "actor-event/", "actor-event/User", "workflow/Order"]
    );
    assert_eq!(["workflow?class=Room", "queue?class=Room", "workflow?a=b"].map(|it| send(it).status), [404, 400, 400]);
}

#[test]
fn the_metrics_judge_a_program_by_what_its_client_gets() {
    let cases = [
        ("v1", r"Content-Length: 2\n\nok", 200, "succeeded"),
        ("v2", r"Status: 204\n\n", 204, "succeeded"),
        ("v3", r"Status: 404\n\nnothing", 404, "succeeded"),
        ("v4", r"Status: 500\n\nno database", 500, "failed"),
        ("v5", r"no headers\n", 502, "failed"),
        ("v6", "", 502, "failed"),
    ];
    let place = Place::new("");
    place
        .write_workers(&cases.map(|(uid, text, ..)| version(uid, &format!("printf '{text}'"), r#", "cgi": true"#)), "");
    let (_host, client) = place.start();
    created(&client);

    for (uid, _, status, result) in cases {
        client.roll_out(&[(uid, 10_000)]);
        assert_eq!(["GET", "HEAD"].map(|method| client.send(method, "/work/w/http", &[], "").status), [status; 2]);
        client.await_metric(&format!(r#"work_total{{version="{uid}",result="{result}"}} 2"#));
        client.await_metric(&format!(r#"version_responses_total{{version="{uid}",status="{status}"}} 2"#));
        client.await_metric(&format!(r#"version_response_duration_seconds_count{{version="{uid}"}} 2"#));
    }
}

#[test]
fn wd_29_a_file_with_an_unfit_namespace_or_workflow_is_refused() {
    let place = Place::new("cat");
    let (host, client) = place.start();
    created(&client);

    for kind in ["actor-namespace", "durable-workflow"] {
        let attachment = json!({ "uid": "rooms", "kind": kind, "class": "Room" }).to_string();
        place.write_workers(&["v1", "v2", "v3"].map(|uid| version(uid, "cat", "")), &attachment);
        assert!(place.refused(&["--check"]).contains("dependency_conflict: add `rooms` only when"));
        assert!(!place.reload(&host));
        assert!(!client.send("GET", "/metrics", &[], "").value.to_string().contains("v3"));
    }
}

#[test]
fn wd_68_a_reload_deletes_versions_and_workers_only_in_the_order_of_a_teardown() {
    let program = "echo; exec sleep 90";
    let place = Place::new(program);
    let complete = fs::read(place.path("workers")).unwrap();
    let (host, client) = place.start();
    client.create("create", &create_body("main", &spec(&[("v1", 10_000)])));
    let request = client.begin("w", "");
    let is_refused = |until: &str| place.refused(&["--check"]).contains(until) && !place.reload(&host);

    client.roll_out(&[("v1", 1), ("v2", 9_999)]);
    place.write_workers(&[version("v2", program, "")], "");
    assert!(is_refused("`v1` in the file until a rollout has moved its weight"));
    client.roll_out(&[("v2", 10_000)]);
    assert!(is_refused("`v1` in the file until its work has ended"));
    drop(request);
    client.await_metric("contexts_running 0\n");
    assert!(place.reload(&host));

    fs::write(place.path("workers"), r#"{ "workers": [] }"#).unwrap();
    assert!(is_refused("`w` in the file until its Deployment is deleted"));
    client.settled(&client.delete("wd-1", "away", 3));
    assert!(place.reload(&host));
    host.kill();

    let stored = Host::open(Redb::read(place.path("store")).unwrap(), WallClock::new()).unwrap();
    assert!(stored.store().iter_version().all(|row| row.state() == VersionState::VersionDeleted));
    assert_eq!(stored.store().get_worker(&uid("w")).unwrap().state(), WorkerState::WorkerDeleted);

    place.write_workers(&[version("v1", "another", "")], "");
    assert!(place.refused(&["--check"]).contains("a Version never changes"));
    fs::write(place.path("workers"), complete).unwrap();
    let (_host, client) = place.start();
    assert_eq!(client.create("again", &create_body("main", &spec(&[("v1", 10_000)]))).value["status"], "succeeded");
}

#[test]
fn an_overwritten_program_fails_the_check_until_it_is_restored() {
    let place = Place::new("");
    let write = |word: &str| fs::write(place.path("app"), format!("#!/bin/sh\necho {word}\n")).unwrap();
    write("draft");
    fs::set_permissions(place.path("app"), fs::Permissions::from_mode(0o700)).unwrap();
    let entry = |uid| json!({ "uid": uid, "form": FORM, "provides": ["fetch"], "program": ["./app"] }).to_string();
    place.write_workers(&["v1", "v2"].map(entry), "");
    let (host, client) = place.start();
    write("one");
    created(&client);

    write("two");
    assert!(place.refused(&["--check"]).contains("its program file has changed"));
    assert!(place.reload(&host), "a successor can be added");
    assert!(client.get("/resources/wd-1").value["problems"].to_string().contains("has changed"));

    write("one");
    assert!(place.command(&["--check"]).status().unwrap().success());
}
