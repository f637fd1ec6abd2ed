//! Workloads stay available, or come back.

use crate::docker::agent::{Scenario, under_each_policy};
use crate::docker::dockerd::NETWORK;
use selvedge_reconcile::{ImageRef, Memory, Policy};
use serde_json::json;

#[test]
#[ignore = "slow: needs Docker"]
fn an_unhealthy_container_is_restarted() {
    under_each_policy(|policy| {
        let Some(mut scenario) = Scenario::new("unhealthy", policy) else { return };
        scenario.want_checked("app:1", 1);
        let agent = scenario.start();
        let before = scenario.wait_for_goal();
        let id = before[0].id.as_str();
        scenario.raw().exec(id, &["busybox", "rm", "/www/healthy"]);
        scenario.wait_for_log("is unhealthy: its health check ended with exit code 1", 1);
        // A container writes the file anew when it starts.
        let checked = scenario.end(agent);
        assert_eq!((checked.end[0].id.as_str(), checked.calls), (id, 2), "the start, and the restart in place");
    });
}

/// The port has room for one container.
#[test]
#[ignore = "slow: needs Docker"]
fn a_workload_with_a_published_port_is_updated() {
    under_each_policy(|policy| {
        let Some(mut scenario) = Scenario::new("port", policy) else { return };
        let port = if policy == Policy::Steady { 18081 } else { 18082 };
        scenario.want_with("app:1", 1, &json!({ "publishPort": port, "publishAddress": "127.0.0.1" }));
        let mut command = scenario.command();
        command.args(["--network", NETWORK]);
        let agent = scenario.spawn(command);
        scenario.wait_for_goal();
        scenario.want_with("app:2", 1, &json!({ "publishPort": port, "publishAddress": "127.0.0.1" }));
        let checked = scenario.end(agent);
        let end = &checked.end[0];
        assert_eq!((&end.image, end.published_port), (&Some(ImageRef::new("app:2")), Some(port)));
    });
}

/// The health check of the new version never passes.
#[test]
#[ignore = "slow: needs Docker"]
fn an_update_that_does_not_come_up_is_reported_while_the_old_container_serves_on() {
    let Some(mut scenario) = Scenario::new("stuck", Policy::Steady) else { return };
    scenario.want("app:1", 1);
    let agent = scenario.start();
    let before = scenario.wait_for_goal();
    scenario.want_with("app:2", 1, &json!({ "healthCheckPath": "/missing" }));
    scenario.wait_for_log("does not serve yet; the update waits for it, and the old container serves on", 2);
    assert!(scenario.containers().contains(&before[0]));
    scenario.want("app:2", 1);
    scenario.end(agent);
}

#[test]
#[ignore = "slow: needs Docker"]
fn three_replicas_with_volumes_are_updated_one_by_one() {
    let Some(mut scenario) = Scenario::new("volumes", Policy::Steady) else { return };
    let volume = json!({ "volumes": [{ "name": "data", "target": "/data" }], "healthCheckPath": "/healthy" });
    scenario.want_with("app:1", 3, &volume);
    let agent = scenario.start();
    scenario.wait_for_goal();
    scenario.wait_for_rounds(1);
    let begun = scenario.listings().len();
    scenario.want_with("app:2", 3, &volume);
    scenario.end(agent);
    let listings = scenario.listings();
    let serving = |listed: &Vec<serde_json::Value>| listed.iter().filter(|one| one["healthy"] == true).count();
    let least = listings[begun..].iter().map(serving).min();
    assert_eq!(least, Some(2), "of three replicas so many serve all the while");
}

/// A dependency of a container is down for longer than ten restarts take, after which agents once gave up.
#[test]
#[ignore = "slow: needs Docker"]
fn a_long_outage_is_survived() {
    let Some(mut scenario) = Scenario::new("outage", Policy::Steady) else { return };
    scenario.want_with("app:needs", 1, &json!({}));
    let agent = scenario.start();
    let container = scenario.wait("made", |now| !now.is_empty()).remove(0).id;
    let restarts = usize::from(Memory::RESTARTS);
    let words = format!("restarts of late: {restarts}");
    scenario.hurry(&words, &agent, &container, |scenario| scenario.log().contains(&words));
    let raw = scenario.raw();
    raw.put(container.as_str(), "/www", "needed");
    scenario.hurry("restarted", &agent, &container, |_| raw.running_since(container.as_str()).is_some());
    let checked = scenario.end(agent);
    assert_eq!(checked.end[0].id, container);
    assert!(scenario.trace().matches(r#""call":"restart""#).count() > restarts);
}

/// Somebody makes a snapshot.
#[test]
#[ignore = "slow: needs Docker"]
fn a_paused_container_is_left_alone_and_reported() {
    let Some(mut scenario) = Scenario::new("paused", Policy::Steady) else { return };
    scenario.want_with("app:1", 1, &json!({}));
    let agent = scenario.start();
    let before = scenario.wait_for_goal();
    let id = before[0].id.clone();
    scenario.raw().pause(id.as_str());
    scenario.wait_for_log("is paused, and left alone until somebody resumes it", 4);
    let paused = id.clone();
    scenario.raw().with(|docker| async move { docker.unpause_container(paused.as_str()).await });
    let checked = scenario.end(agent);
    assert_eq!((&checked.end[0].id, checked.calls), (&before[0].id, 1));
}

#[test]
#[ignore = "slow: needs Docker"]
fn a_published_port_listens_only_on_its_address() {
    let Some(mut scenario) = Scenario::new("address", Policy::Steady) else { return };
    for address in ["127.0.0.1", "127.0.0.2"] {
        scenario.want_with("app:1", 1, &json!({ "publishPort": 18086, "publishAddress": address, "startPeriod": 0 }));
        let mut command = scenario.command();
        command.args(["--network", NETWORK]);
        super::replace::once(command, true);

        let ports = scenario.inspect().network_settings.unwrap().ports.unwrap();
        let addresses: Vec<_> = ports.into_values().flatten().flatten().filter_map(|binding| binding.host_ip).collect();
        assert_eq!(addresses, [address]);
    }
    scenario.clean();
}
