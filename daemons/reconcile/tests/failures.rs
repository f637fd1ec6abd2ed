//! RC-30: after any failure, further rounds lead to the same final state.

use crate::in_memory::InMemory;
use crate::support::{container, desired, healthy, legacy, sick, stale};
use selvedge_reconcile::{Agent, Container, ContainerState, DesiredState, Policy};

/// The final state if these steps of the first round fail, or the steps that are still planned after two more rounds.
fn end(state: &DesiredState, actual: &[Container], failing: u32) -> Vec<Container> {
    let mut agent = Agent::new(Policy::Published);
    let failing = (0..32).filter(|bit| failing & (1 << bit) != 0).collect();
    let mut engine = InMemory { failing, ..InMemory::with(actual) };
    let _ = agent.converge(state, &mut engine);
    engine.failing.clear();
    for _ in 0..2 {
        assert!(agent.converge(state, &mut engine).result.is_ok());
    }
    assert!(agent.converge(state, &mut engine).plan.is_empty());
    engine.end()
}

/// The possible contents of a slot.
fn slot(replica: i32) -> Vec<Option<Container>> {
    let id = format!("in-{replica}");
    let state = |state| Some(container(&id, "a", replica, state));
    vec![
        None,
        Some(healthy(&id, "a", replica)),
        Some(sick(&id, "a", replica)),
        Some(stale(&id, "a", replica)),
        state(ContainerState::Crashed),
        state(ContainerState::Stopped),
        state(ContainerState::Starting),
        state(ContainerState::Pending),
        state(ContainerState::Unknown),
    ]
}

/// Three slots with at most one container each, an optional container without a slot label, an additional one, and up
/// to two replicas. Every subset of the steps fails.
#[test]
fn rc_30_any_subset_of_steps_may_fail() {
    let mut runs = 0;
    for (zero, one, two) in product() {
        for old in [None, Some(legacy("legacy", "a"))] {
            let extra = Some(healthy("extra", "x", 0));
            let actual: Vec<_> = [&zero, &one, &two, &old, &extra].into_iter().flatten().cloned().collect();
            for replicas in 0..=2 {
                let state = desired(&[("a", replicas)]);
                let undisturbed = end(&state, &actual, 0);
                let steps =
                    Policy::Published.plan(&state, &actual, &selvedge_reconcile::Memory::default()).0.steps.len();
                for failing in 1..1 << steps {
                    assert_eq!(end(&state, &actual, failing), undisturbed, "{replicas} of {actual:?}, {failing:b}");
                    runs += 1;
                }
            }
        }
    }
    assert_eq!(runs, 14_634);
}

fn product() -> impl Iterator<Item = (Option<Container>, Option<Container>, Option<Container>)> {
    let with_two = |zero: Option<Container>, one: Option<Container>| {
        [None, Some(healthy("in-2", "a", 2))].map(|two| (zero.clone(), one.clone(), two))
    };
    slot(0)
        .into_iter()
        .flat_map(move |zero| slot(1).into_iter().flat_map(move |one| with_two(zero.clone(), one)).collect::<Vec<_>>())
}

/// If a slot has two containers at first, the final state can differ: the start finds the container that should have
/// been stopped, in a state that needs no action.
#[test]
fn rc_30_the_final_state_can_differ_with_duplicates() {
    let state = desired(&[("a", 1)]);
    let actual = [stale("1", "a", 0), container("2", "a", 0, ContainerState::Starting)];
    let states = |end: Vec<Container>| end.into_iter().map(|container| container.state).collect::<Vec<_>>();
    assert_eq!(states(end(&state, &actual, 0b000)), [ContainerState::Running]);
    assert_eq!(states(end(&state, &actual, 0b001)), [ContainerState::Starting]);
}
