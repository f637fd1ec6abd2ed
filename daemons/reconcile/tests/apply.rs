//! RC-23 to RC-29, and the cases of RC-33 about whole rounds: carrying out plans.

use crate::in_memory::{InMemory, Planted};
use crate::support::{container, desired, healthy, legacy, lines, revised, sick, stale};
use selvedge_reconcile::{
    Action, Agent, Container, ContainerState, DesiredState, Plan, Policy, RoundError, Step, Version, diff,
};

fn apply(plan: &Plan, state: &DesiredState, engine: &mut InMemory) -> Result<(), String> {
    Policy::Published.apply(plan, state, engine).map_err(|failures| failures.to_string())
}

#[test]
fn rc_23_each_action_is_one_call() {
    let state = desired(&[("a", 2), ("b", 1)]);
    let mut engine = InMemory::with(&[stale("old", "a", 0), sick("sick", "a", 1), healthy("extra", "x", 0)]);
    apply(&diff(&state, &engine.containers), &state, &mut engine).unwrap();
    let create = |place: usize| {
        let spec = &state.workloads[place];
        format!("create {}/0 {}", spec.id, spec.version())
    };
    assert_eq!(engine.calls, ["stop old", "stop extra", &create(0), "restart sick", &create(1)]);
}

#[test]
fn rc_23_steady_drains_rolled_containers_and_sets_the_version_label() {
    let state = desired(&[("a", 1)]);
    let version = state.workloads[0].version();
    let plan = Plan { steps: vec![Step::roll(&healthy("old", "a", 0)), Step::start(&state.workloads[0], 0)] };
    let mut engine = InMemory::default();
    Policy::Steady.apply(&plan, &state, &mut engine).unwrap();
    assert_eq!(engine.calls, ["drain old".to_owned(), format!("create a/0 {version}")]);
}

#[test]
fn rc_24_steps_without_a_container_or_a_desired_workload_are_skipped() {
    let state = desired(&[("a", 1)]);
    let nameless = |action| Step { action, ..Step::start(&state.workloads[0], 0) };
    let gone = Step { workload: "gone".into(), ..Step::start(&state.workloads[0], 0) };
    let steps = vec![nameless(Action::Stop), nameless(Action::Roll), nameless(Action::Restart), gone];
    let mut engine = InMemory::default();
    assert_eq!(apply(&Plan { steps }, &state, &mut engine), Ok(()));
    assert!(engine.calls.is_empty(), "{:?}", engine.calls);
}

/// Any subset of the three steps fails. All of them are tried, and the result names each failed one.
#[test]
fn rc_25_the_other_steps_run_after_a_failed_one() {
    let state = desired(&[("a", 2)]);
    let actual = [healthy("extra", "x", 0), sick("sick", "a", 1)];
    let words = ["stop x/0 (extra): planted", "start a/0: planted", "restart a/1 (sick): planted"];
    for subset in 0..8_u32 {
        let failing: Vec<usize> = (0..3).filter(|bit| subset & (1 << bit) != 0).collect();
        let mut engine = InMemory { failing: failing.iter().copied().collect(), ..InMemory::with(&actual) };
        let told = apply(&diff(&state, &actual), &state, &mut engine);
        assert_eq!(engine.calls.len(), 3, "{failing:?}");
        let expected = match failing[..] {
            [] => Ok(()),
            [one] => Err(words[one].to_owned()),
            _ => {
                let list: Vec<_> = failing.iter().map(|step| words[*step]).collect();
                Err(format!("{} steps failed\n- {}", failing.len(), list.join("\n- ")))
            }
        };
        assert_eq!(told, expected);
    }
}

#[test]
fn rc_25_a_start_fails_without_its_image() {
    let state = desired(&[("a", 1)]);
    let mut engine = InMemory { without_images: true, ..InMemory::with(&[healthy("extra", "x", 0)]) };
    let told = apply(&diff(&state, &engine.containers), &state, &mut engine);
    assert_eq!(told, Err("start a/0: no such image".to_owned()));
    assert_eq!(engine.calls, ["stop extra"]);
}

/// RD-3: a healthy container is not stopped if the new image is unavailable. RD-9: a container that could not be
/// stopped gets no successor.
#[test]
fn a_container_is_replaced_only_if_its_successor_can_start() {
    let state = desired(&[("a", 1), ("b", 1)]);
    let listed = [stale("1", "a", 0)];
    let mut engine = InMemory { without_images: true, ..InMemory::with(&listed) };
    let told = apply(&diff(&state, &listed), &state, &mut engine).unwrap_err();
    assert_eq!(told, "2 steps failed\n- roll a/0 (1): no such image\n- start b/0: no such image");
    assert!(engine.calls.is_empty() && engine.containers == listed);
    let mut engine = InMemory { failing: [0].into(), ..InMemory::with(&listed) };
    assert_eq!(apply(&diff(&state, &listed), &state, &mut engine), Err("roll a/0 (1): planted".to_owned()));
    let started = format!("create b/0 {}", state.workloads[1].version());
    assert_eq!(engine.calls, ["stop 1", &started]);
}

#[test]
fn rc_26_stopping_or_restarting_a_removed_container_succeeds() {
    let state = desired(&[("a", 2)]);
    let plan = diff(&state, &[stale("1", "a", 0), sick("2", "a", 1), healthy("3", "x", 0)]);
    let mut engine = InMemory::default();
    assert_eq!(apply(&plan, &state, &mut engine), Ok(()));
    // A container that was to be restarted, and is gone, is not created again. The next round finds its slot empty.
    assert_eq!(lines(&diff(&state, &engine.containers)), ["start a/1"]);
}

#[test]
fn rc_27_create_is_idempotent_per_slot() {
    let state = desired(&[("a", 1)]);
    let start = Plan { steps: vec![Step::start(&state.workloads[0], 0)] };
    let mut engine = InMemory::default();
    for _ in 0..2 {
        apply(&start, &state, &mut engine).unwrap();
        assert_eq!(engine.containers.len(), 1);
    }
    let revised = revised(&state);
    apply(&start, &revised, &mut engine).unwrap();
    assert_eq!(engine.containers.len(), 1);
    assert_eq!(engine.containers[0].version, Some(revised.workloads[0].version()));
}

#[test]
fn rc_28_a_round_without_a_listing_does_nothing() {
    let mut agent = Agent::new(Policy::Published);
    let mut engine = InMemory { unreachable: true, ..InMemory::with(&[healthy("1", "x", 0)]) };
    let round = agent.converge(&desired(&[("a", 1)]), &mut engine);
    assert!(round.plan.is_empty() && engine.calls.is_empty());
    assert_eq!(round.result, Err(RoundError::List(Planted("no such socket"))));
    let words = round.result.unwrap_err().to_string();
    assert_eq!(words, "the containers cannot be listed: no such socket");
}

#[test]
fn rc_28_a_round_returns_its_plan_even_if_steps_fail() {
    let mut agent = Agent::new(Policy::Published);
    let mut engine = InMemory { failing: [0].into(), ..InMemory::default() };
    let round = agent.converge(&desired(&[("a", 1)]), &mut engine);
    assert_eq!(lines(&round.plan), ["start a/0"]);
    assert!(matches!(round.result, Err(RoundError::Apply(failures)) if failures.as_slice().len() == 1));
}

#[test]
fn the_applied_version_advances_only_after_a_successful_round() {
    let state = desired(&[("a", 1)]);
    let mut agent = Agent::new(Policy::Published);
    let mut engine = InMemory { failing: [0].into(), ..InMemory::default() };
    for (unreachable, applied) in [(false, None), (true, None), (false, Some("v1"))] {
        engine.unreachable = unreachable;
        let _ = agent.converge(&state, &mut engine);
        assert_eq!(agent.applied().map(Version::as_str), applied);
    }
}

/// For every listing of up to two containers in one or two slots, in every state, one round is enough, and the next one
/// plans nothing.
#[test]
fn rc_29_the_plan_after_a_successful_round_is_empty() {
    let mut listings = 0;
    for replicas in -1..=2 {
        let state = desired(&[("a", replicas)]);
        for first in kinds("1") {
            for second in kinds("2").into_iter().chain([healthy("2", "x", 0)]) {
                let mut engine = InMemory::with(&[first.clone(), second]);
                apply(&diff(&state, &engine.containers), &state, &mut engine).unwrap();
                assert!(diff(&state, &engine.containers).is_empty(), "{replicas} replicas: {:?}", engine.containers);
                listings += 1;
            }
        }
    }
    assert_eq!(listings, 4 * 49 * 50);
}

/// A container of `a` in each state, healthy or not, current or outdated, in three slots; and one without a slot label.
fn kinds(id: &str) -> Vec<Container> {
    let mut kinds = vec![legacy(id, "a")];
    for replica in 0..3 {
        for state in ContainerState::ALL {
            let fresh = container(id, "a", replica, state);
            kinds.push(Container { image: Some("image:0".into()), ..fresh.clone() });
            kinds.push(fresh);
        }
        kinds.extend([sick(id, "a", replica), stale(id, "a", replica)]);
    }
    kinds
}

#[test]
fn rc_33_converge_is_idempotent() {
    let state = desired(&[("a", 2), ("b", 1)]);
    let (mut agent, mut engine) = (Agent::new(Policy::Published), InMemory::default());
    assert_eq!(agent.converge(&state, &mut engine).plan.steps.len(), 3);
    let before = engine.containers.clone();
    let round = agent.converge(&state, &mut engine);
    assert!(round.plan.is_empty() && round.result.is_ok());
    assert_eq!(engine.containers, before);
}

#[test]
fn rc_33_converge_starts_and_stops() {
    let (mut agent, mut engine) = (Agent::new(Policy::Published), InMemory::with(&[healthy("1", "x", 0)]));
    let round = agent.converge(&desired(&[("a", 1)]), &mut engine);
    assert_eq!(lines(&round.plan), ["stop x/0 (1)", "start a/0"]);
    assert_eq!(engine.containers.iter().map(|left| left.workload.as_str()).collect::<Vec<_>>(), ["a"]);
}

#[test]
fn rc_33_converge_scales_up_and_then_plans_nothing() {
    let (mut agent, mut engine) = (Agent::new(Policy::Published), InMemory::with(&[healthy("1", "a", 0)]));
    let state = desired(&[("a", 3)]);
    assert_eq!(lines(&agent.converge(&state, &mut engine).plan), ["start a/1", "start a/2"]);
    assert!(agent.converge(&state, &mut engine).plan.is_empty());
}
