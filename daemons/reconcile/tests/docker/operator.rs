//! An operator's tasks with the agent, and the agent's reports.

use crate::docker::agent::{Scenario, under_each_policy};
use selvedge_reconcile::Policy;
use serde_json::json;
use std::collections::BTreeSet;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::Path;
use std::process::Output;

fn printed(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

/// Asks for a page of the agent.
fn get(address: &str, path: &str) -> String {
    let mut stream = TcpStream::connect(address).expect("the agent listens");
    write!(stream, "GET {path} HTTP/1.1\r\nHost: {address}\r\nConnection: close\r\n\r\n").expect("it reads");
    let mut answer = String::new();
    stream.read_to_string(&mut answer).expect("it answers");
    answer
}

#[test]
#[ignore = "slow: needs Docker"]
fn health_and_metrics_are_served_where_they_are_asked_for() {
    let Some(mut scenario) = Scenario::new("metrics", Policy::Published) else { return };
    scenario.want("app:1", 2);
    let mut command = scenario.command();
    command.args(["--listen", "127.0.0.1:0"]);
    let agent = scenario.spawn(command);
    scenario.wait_for_goal();
    scenario.wait_for_rounds(2);
    let log = scenario.log();
    let address = log.split("\"address\":\"").nth(1).and_then(|rest| rest.split('"').next()).expect(&log);
    let health = get(address, "/healthz");
    assert!(health.starts_with("HTTP/1.1 200 OK\r\n") && health.ends_with("\r\n\r\nok\n"), "{health}");
    let metrics = get(address, "/metrics");
    for line in [
        "content-type: application/openmetrics-text; version=1.0.0",
        "\n# TYPE selvedge_reconcile_steps counter\n",
        "\nselvedge_reconcile_steps_total{action=\"start\",result=\"done\"} 2\n",
        "\nselvedge_reconcile_replicas_wanted{workload=\"web\"} 2\n",
        "\nselvedge_reconcile_replicas_serving{workload=\"web\"} 2\n",
    ] {
        assert!(metrics.contains(line), "{line:?} is not in {metrics}");
    }
    scenario.want("localhost:1/NONE:1", 3);
    scenario.wait_for("counted", |_| {
        let metrics = get(address, "/metrics");
        let lines = [
            "\nselvedge_reconcile_problems 3\n",
            "{action=\"start\",result=\"skipped\"}",
            "\"start\",result=\"done\"} 2\n",
        ];
        lines.iter().all(|line| metrics.contains(line)).then_some(())
    });
    scenario.want("app:1", 2);
    // A file that cannot be followed is no good health.
    let whole = std::fs::read_to_string(scenario.file("desired.json")).unwrap();
    scenario.write("{");
    let health = scenario.wait_for("known to be wrong", |_| {
        Some(get(address, "/healthz")).filter(|health| health.starts_with("HTTP/1.1 503 "))
    });
    assert!(health.contains("desired.json: at line 1 column"), "{health}");
    scenario.write(&whole);
    scenario.end(agent);
}

#[test]
#[ignore = "slow: needs Docker"]
fn sighup_begins_a_round_and_the_log_begins_with_the_policy_and_its_cost() {
    let Some(mut scenario) = Scenario::new("reload", Policy::Published) else { return };
    scenario.want("app:1", 1);
    let mut command = scenario.command();
    command.args(["--poll", "86400"]);
    let agent = scenario.spawn(command);
    scenario.wait_for_goal();
    let rounds = scenario.checked().rounds;
    agent.signal("HUP");
    // The round may be over before `wait_for_rounds` would begin to count.
    scenario.wait_for("a round", |scenario| Some(scenario.checked()).filter(|checked| checked.rounds > rounds));
    assert_eq!(scenario.checked().rounds, rounds + 1);
    let log = scenario.log();
    let first = log.lines().next().unwrap_or_default();
    for words in ["\"policy\":\"published\"", "so it is down for that time"] {
        assert!(first.contains(words), "{first}");
    }
    agent.signal("HUP");
    scenario.end(agent);
}

/// Two agents with one prefix would each undo what the other does.
#[test]
#[ignore = "slow: needs Docker"]
fn a_second_agent_is_refused() {
    let Some(mut scenario) = Scenario::new("second", Policy::Steady) else { return };
    scenario.want("app:1", 1);
    let agent = scenario.start();
    scenario.wait_for_goal();
    let output = scenario.run("--once");
    assert_eq!(output.status.code(), Some(1));
    assert!(
        printed(&output).contains("another agent already uses the prefix `second-steady` on "),
        "{}",
        printed(&output)
    );
    scenario.end(agent);
    // The system lets go of the place of an agent that has ended.
    scenario.want("app:1", 0);
    assert!(scenario.run("--once").status.success());
}

#[test]
#[ignore = "slow: needs Docker"]
fn the_file_of_another_host_ends_nothing() {
    let Some(mut scenario) = Scenario::new("host", Policy::Steady) else { return };
    scenario.want("app:1", 1);
    assert!(scenario.run("--once").status.success());
    let before = scenario.containers();
    let other = json!({ "host": "there", "version": "1", "workloads": [] }).to_string();
    scenario.write(&other);
    let output = scenario.run("--once");
    assert_eq!(output.status.code(), Some(1));
    let words = "the file is for the host `there`, but the containers here were made for `here`: nothing is changed; if the host was renamed, use --host there";
    assert!(printed(&output).contains(words), "{}", printed(&output));
    assert_eq!(scenario.containers().len(), before.len());
    let output = scenario.run("--dry-run");
    assert!(output.status.code() == Some(1) && output.stdout.is_empty() && printed(&output).contains(words));
    let output = scenario.command().args(["--once", "--host", "there"]).output().unwrap();
    assert!(output.status.success(), "{}", printed(&output));
    assert!(scenario.containers().is_empty());
    scenario.clean();
}

#[test]
#[ignore = "slow: needs Docker"]
fn the_volume_of_an_image_outlasts_its_containers_and_returns_with_its_slot() {
    let Some(mut scenario) = Scenario::new("image-volume", Policy::Steady) else { return };
    let data = |scenario: &mut Scenario| scenario.inspect().mounts.unwrap().remove(0).source.unwrap();
    scenario.want("db:1", 1);
    assert!(scenario.run("--once").status.success());
    let before = data(&mut scenario);
    scenario.want("db:1", 0);
    let log = printed(&scenario.run("--once"));
    assert!(log.contains("any more; it keeps the data of `/data`") && Path::new(&before).exists(), "{log}");
    scenario.want("db:2", 1);
    assert!(scenario.run("--once").status.success());
    assert_eq!(data(&mut scenario), before);
    scenario.clean();
}

/// A database writes down what it has for three seconds, and may need longer than the engine would give it.
#[test]
#[ignore = "slow: needs Docker"]
fn a_container_has_the_time_to_end_that_it_needs() {
    under_each_policy(|policy| {
        let Some(mut scenario) = Scenario::new("timeout", policy) else { return };
        let volume = json!({ "stopTimeout": 77, "volumes": [{ "name": "data", "target": "/data" }] });
        scenario.want_with("app:slow", 1, &volume);
        assert!(scenario.run("--once").status.success());
        let inspected = scenario.inspect();
        assert_eq!(inspected.config.unwrap().stop_timeout, Some(77));
        let data = inspected.mounts.unwrap().remove(0).source.expect("it is a folder of this machine");
        assert!(!Path::new(&data).join("clean").exists());
        scenario.want_with("app:1", 1, &volume);
        assert!(scenario.run("--once").status.success());
        assert!(Path::new(&data).join("clean").exists(), "it was killed");
        scenario.clean();
    });
}

/// Nobody has to count a version up, and whoever wants a new container of the same kind says so.
#[test]
#[ignore = "slow: needs Docker"]
fn each_change_of_a_workload_replaces_its_container_though_the_version_stays() {
    under_each_policy(|policy| {
        let Some(mut scenario) = Scenario::new("changed", policy) else { return };
        let mut seen = BTreeSet::new();
        for changed in [json!({}), json!({ "limits": { "memoryMb": 64 } }), json!({ "revision": "2" })] {
            let mut web = json!({ "id": "web", "image": "app:1", "replicas": 1 });
            web.as_object_mut().unwrap().extend(changed.as_object().unwrap().clone());
            scenario.write(&json!({ "host": "here", "version": "1", "workloads": [web] }).to_string());
            let output = scenario.run("--once");
            assert!(output.status.success(), "{}", printed(&output));
            let now: BTreeSet<_> = scenario.containers().into_iter().map(|container| container.id).collect();
            assert!(!now.is_subset(&seen), "{changed} changed nothing");
            seen.extend(now);
        }
        scenario.clean();
    });
}

#[test]
#[ignore = "slow: needs Docker"]
fn what_the_file_says_in_vain_is_reported() {
    let Some(mut scenario) = Scenario::new("vain", Policy::Steady) else { return };
    scenario.want_with("app:1", 1, &json!({ "env": ["SURELY_NOT_SET", "A=1"], "hostnames": ["web.example"] }));
    let output = scenario.run("--once");
    assert!(output.status.success(), "{}", printed(&output));
    let words = [
        "web: the agent has no environment variable `SURELY_NOT_SET` to pass on: write `SURELY_NOT_SET=value`, or set it",
        "web: `hostnames` have no effect: they need a --network of your own (`docker network create`)",
    ];
    for words in words {
        assert!(printed(&output).contains(words), "{}", printed(&output));
    }
    scenario.clean();
}
