//! The policy `Steady` keeps a whole workload available.

use crate::support::{desired, lines};
use selvedge_reconcile::{Container, ContainerState, DesiredState, Memory, Policy, Volume, WorkloadSpec};

fn state(replicas: i32, give: fn(&mut WorkloadSpec)) -> DesiredState {
    let mut state = desired(&[("a", replicas)]);
    give(&mut state.workloads[0]);
    state
}

fn with_volume(spec: &mut WorkloadSpec) {
    spec.volumes = vec![Volume { name: "data".into(), target: "/data".into() }];
}

fn with_port(spec: &mut WorkloadSpec) {
    (spec.port, spec.publish_port) = (Some(80), Some(8080));
}

fn with_name(spec: &mut WorkloadSpec) {
    spec.container_name = Some("web".into());
}

/// A container of the workload, whose id is that of its slot.
fn container(state: &DesiredState, replica: i32, is: ContainerState) -> Container {
    let spec = &state.workloads[0];
    let healthy = is == ContainerState::Running;
    let id = format!("{replica}").as_str().into();
    Container { state: is, healthy, ..Container::created(id, spec, &spec.version(), replica) }
}

fn old(container: Container) -> Container {
    Container { id: format!("old-{}", container.id).as_str().into(), version: Some("old".into()), ..container }
}

#[track_caller]
fn plan(state: &DesiredState, listed: &[Container]) -> Vec<String> {
    let (plan, _) = Policy::Steady.plan(state, listed, &Memory::default());
    Policy::Steady.check_plan(state, listed, &plan).unwrap();
    lines(&plan)
}

use ContainerState::{Crashed, Running, Starting};

/// Only one container can hold a port of the host, a name or a volume, so a successor could not start while the old
/// container runs.
#[test]
fn an_exclusive_resource_is_released_before_the_new_container_starts() {
    for give in [with_port, with_name, with_volume] {
        let state = state(1, give);
        assert_eq!(plan(&state, &[old(container(&state, 0, Running))]), ["roll a/0 (old-0)"]);
        assert_eq!(plan(&state, &[]), ["start a/0"]);
    }
    // The old container may hold the port in any slot.
    let state = state(1, with_port);
    assert_eq!(plan(&state, &[old(container(&state, 1, Running))]), ["roll a/1 (old-1)"]);
}

#[test]
fn replicas_with_volumes_are_replaced_one_by_one() {
    let state = state(3, with_volume);
    let of = |replica, is| container(&state, replica, is);
    let olds = [0, 1, 2].map(|replica| old(of(replica, Running)));
    assert_eq!(plan(&state, &olds), ["roll a/0 (old-0)"]);
    let [_, one, two] = olds;
    assert_eq!(plan(&state, &[one.clone(), two.clone()]), ["start a/0"]);
    assert!(plan(&state, &[of(0, Starting), one.clone(), two.clone()]).is_empty());
    assert_eq!(plan(&state, &[of(0, Running), one.clone(), two.clone()]), ["roll a/1 (old-1)"]);
    // A container that is down anyway is replaced first, because that does not reduce availability.
    let down = Container { state: Crashed, healthy: false, ..two };
    assert_eq!(plan(&state, &[of(0, Running), one, down]), ["roll a/2 (old-2)"]);
}

#[test]
fn scaling_in_keeps_serving_containers_until_the_others_serve() {
    for give in [with_volume, |_: &mut WorkloadSpec| {}] {
        let state = state(1, give);
        let surplus = container(&state, 1, Running);
        assert_eq!(plan(&state, &[container(&state, 0, Crashed), surplus.clone()]), ["restart a/0 (0)"]);
        assert!(plan(&state, &[container(&state, 0, Starting), surplus.clone()]).is_empty());
        assert_eq!(plan(&state, &[container(&state, 0, Running), surplus.clone()]), ["stop a/1 (1)"]);
        let none =
            DesiredState { workloads: vec![WorkloadSpec { replicas: 0, ..state.workloads[0].clone() }], ..state };
        assert_eq!(plan(&none, &[surplus]), ["stop a/1 (1)"]);
    }
}

/// A user may pause a container, for example for a snapshot.
#[test]
fn a_paused_container_is_left_alone() {
    for give in [with_volume, |_: &mut WorkloadSpec| {}] {
        let state = state(1, give);
        let paused = Container { paused: true, ..container(&state, 0, ContainerState::Unknown) };
        let mut memory = Memory::default();
        for _ in 0..100 {
            let (plan, next) = Policy::Steady.plan(&state, std::slice::from_ref(&paused), &memory);
            assert!(plan.is_empty(), "{plan}");
            memory = next;
        }
        let nothing = DesiredState { workloads: Vec::new(), ..state.clone() };
        assert!(plan(&nothing, std::slice::from_ref(&paused)).is_empty());
        let remarks = Policy::Steady.remarks(&state, &[paused], &memory);
        assert_eq!(remarks[0].to_string(), "a/0 (0) is paused, and left alone until somebody resumes it");
    }
}

#[test]
fn an_unhealthy_container_is_restarted_and_reported() {
    let state = state(1, |_| {});
    let trouble = Some("its health check ended with exit code 1: refused".into());
    let unhealthy = Container { healthy: false, trouble, ..container(&state, 0, Running) };
    for policy in Policy::ALL {
        let (plan, memory) = policy.plan(&state, std::slice::from_ref(&unhealthy), &Memory::default());
        assert_eq!(lines(&plan), ["restart a/0 (0)"]);
        let remarks = policy.remarks(&state, std::slice::from_ref(&unhealthy), &memory);
        let expected = "a/0 (0) is unhealthy: its health check ended with exit code 1: refused; restarts of late: 1, the next \
                        one in 1 rounds at the earliest";
        assert_eq!((remarks[0].to_string().as_str(), remarks[0].is_problem), (expected, true));
    }
}

#[test]
fn an_update_that_does_not_start_is_reported_each_round() {
    let state = state(1, |_| {});
    let listed = [container(&state, 0, Starting), old(container(&state, 0, Running))];
    assert!(plan(&state, &listed).is_empty());
    let remarks = Policy::Steady.remarks(&state, &listed, &Memory::default());
    let told: Vec<_> = remarks.iter().map(ToString::to_string).collect();
    assert_eq!(
        told,
        [
            "a/0 (0) does not serve yet; the update waits for it, and the old container serves on",
            "a/0 (old-0) is of an earlier version, and is to be replaced",
        ]
    );
}
