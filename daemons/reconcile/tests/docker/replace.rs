//! Updates that go wrong, and settings that only a real engine shows.

use crate::docker::agent::{Scenario, under_each_policy};
use crate::docker::dockerd::NETWORK;
use bollard::models::NetworkCreateRequest;
use selvedge_reconcile::{DesiredState, Policy};
use serde_json::json;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

/// Runs the agent with `--once`, checks its exit code, and returns its log.
#[track_caller]
pub(super) fn once(mut command: Command, succeeds: bool) -> String {
    let output = command.arg("--once").output().expect("the agent runs");
    let log = String::from_utf8_lossy(&output.stderr).into_owned();
    assert_eq!(output.status.success(), succeeds, "{log}");
    log
}

/// A file in the volume of the first container.
fn in_volume(scenario: &mut Scenario, name: &str) -> PathBuf {
    PathBuf::from(scenario.inspect().mounts.unwrap().remove(0).source.unwrap()).join(name)
}

/// The file, and the version that the agent of commit 30538c1 wrote into the labels of its container.
const EARLIER: (&str, &str) = (
    r#"{"host":"here","version":"1","workloads":[{"id":"db","image":"db:1","replicas":1,"port":8080,"stopTimeout":20,
        "env":{"TZ":"UTC","A":"1"},"limits":{"pidsLimit":100}}]}"#,
    "688b1fb4ceffeb966f736fdd626da2b9",
);

#[test]
fn the_version_of_a_workload_is_that_of_earlier_releases() {
    let desired = DesiredState::from_json(EARLIER.0).unwrap();
    assert_eq!(desired.workloads[0].version().as_str(), EARLIER.1);
}

#[test]
#[ignore = "slow: needs Docker"]
fn a_container_of_an_earlier_release_stays_until_its_workload_changes_and_passes_its_data_on() {
    under_each_policy(|policy| {
        let Some(mut scenario) = Scenario::new("upgrade", policy) else { return };
        let (file, version) = EARLIER;
        scenario.write(file);
        scenario.run_as_earlier_agent(&DesiredState::from_json(file).unwrap().workloads[0], version);
        let earlier = scenario.containers().remove(0);
        assert_eq!(earlier.version, Some(version.into()));
        let id = earlier.id.to_string();
        let started = scenario.raw().running_since(&id);
        fs::write(in_volume(&mut scenario, "rows"), "kept").unwrap();
        for file in [file, &file.replace(r#""TZ":"UTC","A":"1""#, r#""A":"1","TZ":"UTC""#)] {
            scenario.write(file);
            once(scenario.command(), true);
            assert_eq!(scenario.raw().running_since(&id), started);
        }
        scenario.write(&file.replace("db:1", "db:2"));
        once(scenario.command(), true);
        assert_ne!(scenario.containers()[0].id.as_str(), id);
        assert_eq!(fs::read_to_string(in_volume(&mut scenario, "rows")).unwrap(), "kept");
        scenario.clean();
    });
}

#[test]
#[ignore = "slow: needs Docker"]
fn a_refused_or_failed_update_leaves_the_old_container_in_service_and_names_its_cause() {
    under_each_policy(|policy| {
        let Some(mut scenario) = Scenario::new("undone", policy) else { return };
        scenario.want("db:1", 1);
        once(scenario.command(), true);
        let id = scenario.containers().remove(0).id;
        let started = scenario.raw().running_since(id.as_str());
        for (limits, cause) in
            [(json!({ "cpuBurst": 4_000_000 }), "CPUs"), (json!({ "droppedCaps": ["NET_RAWW"] }), "NET_RAWW")]
        {
            scenario.want_with("db:2", 1, &json!({ "limits": limits }));
            assert!(once(scenario.command(), false).contains(cause));
            assert_eq!(scenario.raw().running_since(id.as_str()), started);
        }
        scenario.want("db:crash", 1);
        let log = once(scenario.command(), false);
        assert!(log.contains("it ended with exit code 1; the previous container runs again"), "{log}");
        let started = scenario.raw().running_since(id.as_str());
        let log = once(scenario.command(), false);
        assert!(log.contains("the update failed and was undone: it ended with exit code 1"), "{log}");
        assert!(started.is_some() && scenario.raw().running_since(id.as_str()) == started);
        scenario.want("db:crash", 0);
        once(scenario.command(), true);
        scenario.clean();
    });
}

/// The network `none` has its own driver, `host` discards ports, and the last one does not exist.
#[test]
#[ignore = "slow: needs Docker"]
fn a_port_that_the_network_cannot_publish_replaces_nothing() {
    let Some(mut scenario) = Scenario::new("unpublished", Policy::Published) else { return };
    scenario.want("app:1", 1);
    once(scenario.command(), true);
    let before = scenario.containers();
    scenario.want_with("app:mute", 1, &json!({ "publishPort": 18084, "publishAddress": "127.0.0.1" }));
    for network in ["none", "host", "container:other", "missing"] {
        let mut command = scenario.command();
        command.args(["--network", network]);
        assert!(once(command, false).contains(&format!("the network `{network}` cannot publish the port 18084")));
        assert_eq!(scenario.containers(), before);
    }
    scenario.clean();
}

/// The engine reports the port of a stopped container elsewhere than that of a running one.
#[test]
#[ignore = "slow: needs Docker"]
fn a_renamed_workload_that_crashes_within_its_start_period_gives_the_port_back() {
    let Some(mut scenario) = Scenario::new("renamed", Policy::Published) else { return };
    let run = |scenario: &mut Scenario, id: &str, start_period: u32, succeeds| {
        scenario.want_with(
            "app:1",
            1,
            &json!({ "id": id, "publishPort": 18085, "publishAddress": "127.0.0.1", "startPeriod": start_period }),
        );
        let mut command = scenario.command();
        command.args(["--network", NETWORK]);
        once(command, succeeds);
        scenario.containers().remove(0).id
    };
    let first = run(&mut scenario, "first", 3600, true);
    let second = run(&mut scenario, "second", 3600, true);
    scenario.raw().kill(second.as_str());
    scenario.wait("crashed", |containers| containers[0].failed());
    assert_eq!(run(&mut scenario, "second", 3600, false), first);
    scenario.wait("healthy", |containers| containers[0].serves());
    // After its start period, a crash undoes nothing.
    let third = run(&mut scenario, "third", 0, true);
    scenario.raw().kill(third.as_str());
    scenario.wait("crashed", |containers| containers[0].failed());
    assert_eq!(run(&mut scenario, "third", 0, true), third);
    scenario.clean();
}

#[test]
#[ignore = "slow: needs Docker"]
fn a_program_that_starts_slowly_behind_a_proxy_is_not_restarted() {
    let Some(mut scenario) = Scenario::new("late", Policy::Published) else { return };
    scenario.want_with(
        "app:late",
        1,
        &json!({ "healthCheckPath": "/healthy", "env": ["http_proxy=http://127.0.0.1:1"] }),
    );
    once(scenario.command(), true);
    assert_eq!(scenario.checked().calls, 1);
    scenario.clean();
}

#[test]
#[ignore = "slow: needs Docker"]
fn another_network_or_inherited_variable_is_reported_and_replaces_nothing() {
    let Some(mut scenario) = Scenario::new("drift", Policy::Published) else { return };
    scenario.want_with("app:1", 1, &json!({ "env": ["INHERITED"] }));
    once(scenario.command(), true);
    let before = scenario.containers();
    let mut command = scenario.command();
    command.env("INHERITED", "a-secret");
    let log = once(command, false);
    assert!(log.contains("does not have the agent's value of `INHERITED`") && !log.contains("a-secret"), "{log}");
    let mut command = scenario.command();
    command.args(["--network", NETWORK]);
    assert!(once(command, false).contains("is in the network `none`, not in `bridged`"));
    assert_eq!(scenario.containers(), before);
    scenario.clean();
}

#[test]
#[ignore = "slow: needs Docker"]
fn no_container_loses_an_inherited_variable() {
    under_each_policy(|policy| {
        let Some(mut scenario) = Scenario::new("inherited", policy) else { return };
        let with_value = |scenario: &Scenario, value| {
            let mut command = scenario.command();
            command.env("API_KEY", value);
            command
        };
        let fields = json!({ "env": ["A=1", "API_KEY"] });
        scenario.want_with("app:1", 1, &fields);
        once(with_value(&scenario, "key"), true);
        let before = scenario.containers();

        for (image, replicas) in [("app:1", 2), ("app:2", 1)] {
            scenario.want_with(image, replicas, &fields);
            assert!(once(scenario.command(), false).contains("`API_KEY` to pass on: set it"));
            assert_eq!(scenario.containers(), before);
        }

        // An empty value is a value.
        once(with_value(&scenario, ""), true);
        scenario.clean();
    });
}

#[test]
#[ignore = "slow: needs Docker"]
fn an_update_waits_until_a_foreign_container_has_freed_its_port() {
    let Some(mut holder) = Scenario::new("holder", Policy::Published) else { return };
    let Some(mut scenario) = Scenario::new("waiter", Policy::Published) else { return };
    let run = |scenario: &mut Scenario, port: u16, succeeds| {
        scenario.want_with("app:1", 1, &json!({ "publishPort": port, "publishAddress": "127.0.0.1" }));
        let mut command = scenario.command();
        command.args(["--network", NETWORK]);
        once(command, succeeds)
    };
    run(&mut holder, 18091, true);
    run(&mut scenario, 18092, true);
    let id = scenario.containers().remove(0).id;
    let started = scenario.raw().running_since(id.as_str());

    assert!(run(&mut scenario, 18091, false).contains("`holder-published-web-0` holds the port 18091"));
    assert_eq!(scenario.raw().running_since(id.as_str()), started);

    holder.clean();
    run(&mut scenario, 18091, true);
    scenario.clean();
}

#[test]
#[ignore = "slow: needs Docker"]
fn a_stopped_container_joins_its_recreated_network_with_its_host_names() {
    let Some(mut scenario) = Scenario::new("recreated", Policy::Steady) else { return };
    let raw = scenario.raw();
    let create_network = || {
        let request = NetworkCreateRequest { name: "recreated".to_owned(), ..NetworkCreateRequest::default() };
        raw.with(|docker| async move { docker.create_network(request).await });
    };
    let run = |scenario: &Scenario, succeeds| {
        let mut command = scenario.command();
        command.args(["--network", "recreated"]);
        once(command, succeeds)
    };
    create_network();
    scenario.want_with("app:1", 1, &json!({ "hostnames": ["web.example"] }));
    run(&scenario, true);
    let id = scenario.containers().remove(0).id;

    raw.stop(id.as_str());
    raw.with(|docker| async move { docker.remove_network("recreated").await });
    assert!(run(&scenario, false).contains("not found"));

    create_network();
    run(&scenario, true);
    let inspected = scenario.inspect();
    assert_eq!(inspected.id.as_deref(), Some(id.as_str()));
    let aliases = inspected.network_settings.unwrap().networks.unwrap()["recreated"].aliases.clone().unwrap();
    assert!(aliases.contains(&"web.example".to_owned()), "{aliases:?}");
    scenario.clean();
}

#[test]
#[ignore = "slow: needs Docker"]
fn the_update_that_raises_the_time_to_stop_already_grants_it() {
    let Some(mut scenario) = Scenario::new("raised", Policy::Published) else { return };
    scenario.want_with("db:slow", 1, &json!({ "stopTimeout": 0 }));
    once(scenario.command(), true);
    scenario.want_with("db:1", 1, &json!({ "stopTimeout": 60 }));
    once(scenario.command(), true);
    assert!(in_volume(&mut scenario, "clean").exists(), "it was killed");
    scenario.clean();
}

/// Replica 0 of `a` with the volume `1-data` and replica 1 of `a-0` with the volume `data` have the same volume.
#[test]
#[ignore = "slow: needs Docker"]
fn a_volume_is_not_used_before_the_container_of_another_workload_has_stopped() {
    let Some(mut scenario) = Scenario::new("shared", Policy::Steady) else { return };
    let file = |id: &str, replicas: i32, volume: &str| {
        let workload = json!({ "id": id, "image": "app:1", "replicas": replicas, "volumes": [{ "name": volume, "target": "/data" }] });
        json!({ "host": "here", "version": "1", "workloads": [workload] }).to_string()
    };
    scenario.write(&file("a", 1, "1-data"));
    once(scenario.command(), true);
    // This policy does not stop a paused container, so it stands for one that stops slowly.
    let id = scenario.containers().remove(0).id;
    scenario.raw().pause(id.as_str());
    scenario.write(&file("a-0", 2, "data"));
    assert!(once(scenario.command(), false).contains("holds the volume `shared-steady-a-0-1-data`"));
    scenario.raw().remove(id.as_str());
    once(scenario.command(), true);
    scenario.clean();
}
