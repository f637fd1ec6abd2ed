//! Updates as a client in the same network sees them.

use crate::docker::agent::Scenario;
use crate::docker::replace::once;
use bollard::models::{
    ContainerConfig, ContainerCreateBody, HostConfig, NetworkCreateRequest, NetworkDisconnectRequest,
};
use bollard::query_parameters::CommitContainerOptionsBuilder;
use futures_util::StreamExt;
use selvedge_reconcile::{Engine, Policy};
use serde_json::json;
use std::pin::pin;

/// A network in which no other test takes or frees an address.
const NETWORK: &str = "shops";

/// Returns true if the host name leads to one address only, and a request to it succeeds.
fn is_served(scenario: &Scenario) -> bool {
    let script =
        "[ $(busybox nslookup -type=a shop. | busybox grep -c ^Name) = 1 ] && wget -qO- http://shop:8080/healthy";
    let body = ContainerCreateBody {
        image: Some("app:1".to_owned()),
        cmd: Some(["sh", "-c", script].map(str::to_owned).into()),
        host_config: Some(HostConfig { network_mode: Some(NETWORK.to_owned()), ..HostConfig::default() }),
        ..ContainerCreateBody::default()
    };
    scenario.raw().with(|docker| async move {
        let id = docker.create_container(None, body).await?.id;
        docker.start_container(&id, None).await?;
        Ok(matches!(pin!(docker.wait_container(&id, None)).next().await, Some(Ok(_))))
    })
}

#[test]
#[ignore = "slow: needs Docker"]
fn a_host_name_leads_to_a_successor_only_once_it_is_healthy() {
    let Some(mut scenario) = Scenario::new("names", Policy::Steady) else { return };
    let network = NetworkCreateRequest { name: NETWORK.to_owned(), ..NetworkCreateRequest::default() };
    scenario.raw().with(|docker| async move { docker.create_network(network).await });
    let want = |scenario: &mut Scenario, image| {
        scenario.want_with(image, 1, &json!({ "hostnames": ["shop"], "healthCheckPath": "/healthy" }));
        let mut command = scenario.command();
        command.args(["--network", NETWORK]);
        command
    };
    once(want(&mut scenario, "app:1"), true);

    let command = want(&mut scenario, "app:mute");
    let agent = scenario.spawn(command);
    scenario.wait("started", |all| all.iter().filter(|it| it.runs()).count() == 2);
    assert!(is_served(&scenario));
    agent.terminate();

    once(want(&mut scenario, "app:2"), true);
    assert!(is_served(&scenario));
    let state = scenario.inspect().state.unwrap();
    assert!(state.finished_at.unwrap().starts_with("0001"), "it has kept its address, and needs no restart");

    // An agent was killed between its two calls, and the program may have exited for lack of a network.
    let id = scenario.containers()[0].id.to_string();
    for has_exited in [false, true] {
        let started = scenario.raw().running_since(&id);
        let request = NetworkDisconnectRequest { container: id.clone(), force: None };
        scenario.raw().with(|docker| async move { docker.disconnect_network(NETWORK, request).await });
        if has_exited {
            scenario.raw().stop(&id);
            scenario.engine().restart(&id.as_str().into()).unwrap();
            assert!(scenario.inspect().network_settings.unwrap().networks.unwrap().contains_key(NETWORK));
        }

        let log = once(want(&mut scenario, "app:2"), true);
        assert_eq!(log.matches("before it gets its host names").count(), usize::from(!has_exited), "{log}");
        assert!(is_served(&scenario));
        assert_ne!(scenario.raw().running_since(&id), started, "its connections are dead");
    }
    scenario.clean();
}

#[test]
#[ignore = "slow: needs Docker"]
fn the_check_of_an_image_gets_the_start_period_of_the_file_and_otherwise_keeps_its_own() {
    let Some(mut scenario) = Scenario::new("image-check", Policy::Published) else { return };
    let options = CommitContainerOptionsBuilder::new().container(&scenario.bystander).repo("checked").pause(false);
    let options = options.changes("HEALTHCHECK --interval=1s --start-period=300s CMD true").build();
    scenario.raw().with(|docker| async move { docker.commit_container(options, ContainerConfig::default()).await });

    for (fields, seconds) in [(json!({}), 300), (json!({ "startPeriod": 600 }), 600), (json!({ "startPeriod": 0 }), 0)]
    {
        scenario.want_with("checked", 1, &fields);
        once(scenario.command(), true);

        let check = scenario.inspect().config.unwrap().healthcheck.unwrap();
        assert_eq!(check.test.unwrap(), ["CMD-SHELL", "true"]);
        assert_eq!(check.start_period.unwrap() / 1_000_000_000, seconds);
    }
    scenario.clean();
}
