//! Faults that the agent once had, seeded again: each violates a rule, with a shortest path of known length.

use super::{checked, rule};
use selvedge_reconcile::{Action, Container, ContainerState, DesiredState, Memory, Plan, Step};
use selvedge_report::verdict::Verdict;
use selvedge_systems::controller::reconcile::{Planner, Policy};

/// Makes the plan that the fault would make.
type Fault = fn(Policy, &DesiredState, &[Container], &Memory) -> (Plan, Memory);

/// The description of a fault, its policy, the bound, the fault, the rule that detects it, and the length of the path.
struct Old(&'static str, Policy, &'static str, Fault, &'static str, usize);

const FAULTS: [Old; 10] = [
    Old("unhealthy containers count as starting", Policy::Published, "small", boots, "eventually_stable", 5),
    Old("unhealthy containers count as starting", Policy::Steady, "small", boots, "eventually_stable", 5),
    Old(
        "a successor is started together with the old one",
        Policy::Steady,
        "exclusive",
        ignore_exclusive,
        "eventually_stable",
        11,
    ),
    Old(
        "a successor starts while its resource may be in use",
        Policy::Steady,
        "exclusive",
        ignore_exclusive,
        "breaks_the_rules_of_plans",
        2,
    ),
    Old("all replicas are replaced at once", Policy::Steady, "replicas", at_once, "takes_down_two_at_once", 7),
    Old("scaling in ends the only healthy container", Policy::Steady, "replicas", scales_in, "scales_in_the_last", 7),
    Old("paused containers are removed", Policy::Steady, "small", unpaused, "touches_the_paused", 7),
    Old("restarts end after ten", Policy::Steady, "outage", gives_up, "eventually_stable", 231),
    Old("restarts are not remembered", Policy::Published, "small", forgets, "repairs_without_bound", 7),
    Old("a change of another workload counts", Policy::Published, "small", host_wide, "rolls_the_unchanged", 6),
];

fn boots(policy: Policy, desired: &DesiredState, actual: &[Container], memory: &Memory) -> (Plan, Memory) {
    let booting = |container: &Container| match container.state {
        ContainerState::Running if !container.healthy => ContainerState::Starting,
        state => state,
    };
    let seen: Vec<_> = actual.iter().map(|it| Container { state: booting(it), ..it.clone() }).collect();
    policy.model().plan(desired, &seen, memory)
}

/// Plans as if no container held exclusive resources.
fn ignore_exclusive(policy: Policy, desired: &DesiredState, actual: &[Container], memory: &Memory) -> (Plan, Memory) {
    let (mut plain, mut seen) = (desired.clone(), actual.to_vec());
    for spec in &mut plain.workloads {
        let version = spec.version();
        (spec.publish_port, spec.container_name) = (None, None);
        spec.volumes.clear();
        let current = seen.iter_mut().filter(|it| it.version.as_ref() == Some(&version));
        current.for_each(|it| it.version = Some(spec.version()));
    }
    policy.model().plan(&plain, &seen, memory)
}

/// Adds steps that end these containers, unless the plan already has a step for them.
fn end(plan: &mut Plan, containers: &[Container], is_such: impl Fn(&Container) -> bool) {
    for container in containers.iter().filter(|it| is_such(it)) {
        if !plan.steps.iter().any(|step| step.container.as_ref() == Some(&container.id)) {
            plan.steps.insert(0, Step::roll(container));
        }
    }
}

fn at_once(policy: Policy, desired: &DesiredState, actual: &[Container], memory: &Memory) -> (Plan, Memory) {
    let (mut plan, memory) = policy.model().plan(desired, actual, memory);
    let spec = &desired.workloads[0];
    end(&mut plan, actual, |it| spec.is_stateful() && it.is_stale(&spec.image, &spec.version()));
    (plan, memory)
}

fn scales_in(policy: Policy, desired: &DesiredState, actual: &[Container], memory: &Memory) -> (Plan, Memory) {
    let (mut plan, memory) = policy.model().plan(desired, actual, memory);
    end(&mut plan, actual, |it| it.replica >= desired.workloads[0].replicas);
    (plan, memory)
}

fn unpaused(policy: Policy, desired: &DesiredState, actual: &[Container], memory: &Memory) -> (Plan, Memory) {
    let seen: Vec<_> = actual.iter().map(|it| Container { paused: false, ..it.clone() }).collect();
    policy.model().plan(desired, &seen, memory)
}

fn gives_up(policy: Policy, desired: &DesiredState, actual: &[Container], memory: &Memory) -> (Plan, Memory) {
    let (mut plan, next) = policy.model().plan(desired, actual, memory);
    let is_spent = |step: &Step| memory.failing().any(|id| step.container.as_ref() == Some(id));
    plan.steps.retain(|step| step.action != Action::Restart || !is_spent(step));
    (plan, next)
}

fn forgets(policy: Policy, desired: &DesiredState, actual: &[Container], _: &Memory) -> (Plan, Memory) {
    (policy.model().plan(desired, actual, &Memory::default()).0, Memory::default())
}

/// The version of the host becomes part of each container's version.
fn host_wide(policy: Policy, desired: &DesiredState, actual: &[Container], memory: &Memory) -> (Plan, Memory) {
    let mut changed = desired.clone();
    if desired.version.as_str() != "1" {
        changed.workloads.iter_mut().for_each(|spec| spec.revision = Some(desired.version.as_str().into()));
    }
    policy.model().plan(&changed, actual, memory)
}

#[test]
fn each_earlier_fault_violates_a_rule_by_its_shortest_path() {
    assert_found(|bound| bound == "small");
}

/// In larger bounds, where the code is optimised: otherwise they take a minute.
#[cfg_attr(feature = "test-large-bounds", test)]
#[cfg_attr(not(feature = "test-large-bounds"), allow(dead_code, reason = "it needs an optimised build"))]
fn each_earlier_fault_is_found_in_larger_bounds() {
    assert_found(|bound| bound != "small");
}

#[track_caller]
fn assert_found(is_meant: fn(&str) -> bool) {
    let mut wrong = Vec::new();
    for Old(what, policy, bound, fault, name, steps) in FAULTS.into_iter().filter(|fault| is_meant(fault.2)) {
        let plan =
            move |desired: &DesiredState, actual: &[Container], memory: &Memory| fault(policy, desired, actual, memory);
        let report = checked(Planner { policy: policy.model(), plan: Box::new(plan) }, policy, bound);
        let found = rule(&report, name);
        let path: Vec<_> = found.path.as_deref().unwrap_or_default().iter().map(|step| step.outcome.as_str()).collect();
        if (found.verdict, path.len()) != (Verdict::Violated, steps) {
            wrong.push(format!("{what}: {name} {:?} in {} steps: {path:?}", found.verdict, path.len()));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
