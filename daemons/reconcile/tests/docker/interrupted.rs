//! The agent dies.

use crate::docker::agent::{Scenario, under_each_policy};
use selvedge_reconcile::{ContainerState, Policy};

/// Killed in the middle of a round, and the next one soon after its start: the third reaches what an undisturbed one reaches.
#[test]
#[ignore = "slow: needs Docker"]
fn an_agent_that_is_killed_in_a_round_is_taken_up_by_the_next() {
    let Some(mut scenario) = Scenario::new("killed", Policy::Steady) else { return };
    scenario.want("app:1", 10);
    for _ in 0..2 {
        let rounds = scenario.checked().rounds;
        let agent = scenario.start();
        scenario.wait_for("in a round", |scenario| (scenario.checked().rounds > rounds).then_some(()));
        agent.kill();
    }
    let agent = scenario.start();
    let checked = scenario.end(agent);
    assert_eq!(checked.end.len(), 10);
    assert!(checked.broken_off > 0, "no agent was killed in a round");
}

#[test]
#[ignore = "slow: needs Docker"]
fn the_next_agent_finishes_a_stop_before_it_reports_success() {
    let Some(mut scenario) = Scenario::new("resumed", Policy::Published) else { return };
    scenario.want("db:slow", 1);
    assert!(scenario.run("--once").status.success());
    let id = scenario.containers().remove(0).id.to_string();
    let raw = scenario.raw();
    let started = raw.running_since(&id);
    scenario.want("db:slow", 0);
    let agent = scenario.start();
    scenario.wait("being stopped", |containers| containers.iter().all(|it| !it.serves()));
    agent.kill();
    scenario.want("db:slow", 1);
    assert!(scenario.run("--once").status.success());
    let now = raw.running_since(scenario.containers()[0].id.as_str());
    assert!(now.is_some() && now != started, "{now:?}");
    scenario.clean();
}

/// RD-1, on a real engine: an agent dies between creating a container and starting it.
#[test]
#[ignore = "slow: needs Docker"]
fn a_container_that_was_created_and_not_started_is_started_or_replaced() {
    under_each_policy(|policy| {
        let Some(mut scenario) = Scenario::new("wedge", policy) else { return };
        scenario.want("app:1", 1);
        let agent = scenario.start();
        let before = scenario.wait_for_goal();
        agent.terminate();
        let (image, version) = (before[0].image.clone().unwrap(), before[0].version.clone().unwrap());
        scenario.raw().remove(before[0].id.as_str());
        let labels = [
            (scenario.label("managed"), "true"),
            (scenario.label("workload"), "web"),
            (scenario.label("replica"), "0"),
            (scenario.label("imageref"), image.as_str()),
            (scenario.label("version"), version.as_str()),
        ];
        let wedged = scenario.raw().create(&scenario.label("wedged"), &labels);
        assert_eq!(scenario.containers()[0].state, ContainerState::Pending);
        let agent = scenario.start();
        let checked = scenario.end(agent);
        assert_eq!(checked.end[0].id.as_str() == wedged, policy == Policy::Published);
    });
}
