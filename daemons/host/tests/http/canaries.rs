//! A new Version can neither displace nor crowd out the one that works, and its failures show.

use super::client::{Client, until};
use super::place::{Place, server, server_with, version};
use super::servers::{deployed, stream, with_clock};
use crate::support::{create_body, spec, update_body};
use selvedge_tests::need;

fn await_problem(client: &Client, words: &str) {
    until(words, || client.get("/resources/wd-1").value["problems"].to_string().contains(words).then_some(()));
}

#[test]
fn a_server_that_only_listens_fails_its_rollout_with_its_last_output() {
    need!(Python);
    let host = with_clock(&[
        version("old", "true", ""),
        server_with("mute", "mute", ""),
        server_with("bad", "unloadable", ""),
    ]);
    let client = &host.client;

    let rollout = client.update("wd-1", "mute", 1, &update_body(&[("mute", 10_000)]));
    let cause = "it listens, but has not answered GET /; its last output: waiting for the database";
    await_problem(client, &format!("not ready yet: {cause}"));
    host.hands.pass(60_001);
    assert_eq!(client.settled(&rollout)["status"], "failed");
    await_problem(client, &format!("not ready within 60 s: {cause}"));

    assert_eq!(client.roll_out(&[("bad", 10_000)]), "failed");
    await_problem(client, "exit status: 1; its last output: no module named shop");
    assert_eq!(client.send("GET", "/work/w/http", &[], "").header("takoform-version"), "old");
    client.settled(&client.delete("wd-1", "away", 3));
}

#[test]
fn a_status_without_a_valid_head_is_no_response() {
    need!(Python);
    let faults = [("garbling", "it does not speak HTTP/1"), ("breaking", "it closed the connection")];
    let mut versions = vec![version("old", "true", "")];
    versions.extend(faults.map(|(fault, _)| server_with(fault, fault, "")));
    let host = with_clock(&versions);
    let client = &host.client;

    for (fault, cause) in faults {
        let rollout = client.update("wd-1", fault, client.generation(), &update_body(&[(fault, 10_000)]));
        await_problem(client, cause);
        host.hands.pass(60_001);
        assert_eq!(client.settled(&rollout)["status"], "failed");
    }
    client.settled(&client.delete("wd-1", "away", client.generation()));
}

#[test]
fn a_rollback_to_a_busy_server_cuts_no_request() {
    need!(Python);
    let host = with_clock(&[server_with("old", "single", ""), version("new", "true", "")]);
    let client = &host.client;
    let (process, download) = stream(client);
    assert_eq!(client.roll_out(&[("new", 10_000)]), "succeeded");

    let rollback = client.update("wd-1", "back", client.generation(), &update_body(&[("old", 10_000)]));
    await_problem(client, "has not answered");
    host.hands.pass(60_001);
    assert_eq!(client.settled(&rollback)["status"], "failed");

    // The next rollback finds the same process, which answers once its request is over.
    let rollback = client.update("wd-1", "again", client.generation(), &update_body(&[("old", 10_000)]));
    host.ask(|thread| Ok(thread.settle()?)).unwrap();
    drop(download);
    assert_eq!(client.settled(&rollback)["status"], "succeeded");
    assert!(process.ends_with(client.send("GET", "/work/w/http", &[], "").value["pid"].to_string()));
    client.settled(&client.delete("wd-1", "away", client.generation()));
}

#[test]
fn without_a_ready_path_any_final_response_is_enough() {
    need!(Python);
    let faults = ["failing", "hinting", "streaming"];
    let mut versions = vec![version("v1", "true", "")];
    versions.extend(faults.map(|fault| server_with(fault, fault, "")));

    let (place, _host, client) = deployed(&versions);
    for fault in faults {
        assert_eq!(client.roll_out(&[(fault, 10_000)]), "succeeded", "{}", place.log());
    }
}

#[test]
fn the_host_raises_its_limit_of_files_and_no_canary_lowers_the_capacity_of_a_server() {
    need!(Python);
    let place = Place::new("");
    place.write_workers(&["stable", "a", "b"].map(|uid| server(uid, "none")), "");
    let (_host, client) = place.start_with_files(50, 100);
    assert!(place.log().contains("raise `ulimit -Hn` files=100 requests=25"), "{}", place.log());
    client.settled(&client.create("create", &create_body("main", &spec(&[("stable", 10_000)]))));
    let _streams: Vec<_> = (0..20).map(|_| stream(&client)).collect();

    for weights in [&[("stable", 9_900), ("a", 100)][..], &[("stable", 2_000), ("a", 4_000), ("b", 4_000)]] {
        assert_eq!(client.roll_out(weights), "succeeded");
        until("the stable Version answers", || {
            let answer = client.send("GET", "/work/w/http", &[], "");
            assert_eq!(answer.status, 200, "{weights:?}");
            (answer.header("takoform-version") == "stable").then_some(())
        });
    }
}

fn assert_unanswered_request_counts(version: String) {
    let (place, _host, client) = deployed(&[version]);
    assert!(place.give_up_on_request(&client));
    client.await_metric("version_responses_total{version=\"v1\",status=\"499\"} 1\n");
    client.await_metric("version_response_duration_seconds_count{version=\"v1\"} 1\n");
}

#[test]
fn a_request_that_a_server_never_answers_counts_with_its_duration() {
    need!(Python);
    assert_unanswered_request_counts(server("v1", "hanging"));
}

#[test]
fn a_request_that_a_program_never_answers_counts_with_its_duration() {
    assert_unanswered_request_counts(version("v1", ": >hanging; exec sleep 600", ""));
    assert_unanswered_request_counts(version("v1", "echo Status: 200; : >hanging; exec sleep 600", r#", "cgi": true"#));
}
