//! Helpers to define desired states and listings.

use selvedge_reconcile::{Container, ContainerState, DesiredState, Plan, WorkloadSpec};

pub(crate) const IMAGE: &str = "image:1";

/// A workload of [`desired`].
pub(crate) fn workload(id: &str, replicas: i32) -> WorkloadSpec {
    WorkloadSpec { blob: format!("blob-{id}").as_str().into(), ..WorkloadSpec::new(id, IMAGE, replicas) }
}

/// The desired state of version `v1` with these workloads and replicas.
pub(crate) fn desired(workloads: &[(&str, i32)]) -> DesiredState {
    let workloads = workloads.iter().map(|(id, replicas)| workload(id, *replicas)).collect();
    DesiredState { host: "host".into(), version: "v1".into(), workloads }
}

/// The same desired state, with a new revision of every workload.
pub(crate) fn revised(state: &DesiredState) -> DesiredState {
    let revised = |spec: &WorkloadSpec| WorkloadSpec { revision: Some("2".into()), ..spec.clone() };
    DesiredState { version: "v2".into(), workloads: state.workloads.iter().map(revised).collect(), ..state.clone() }
}

/// A container of [`desired`], in this state; a running one is healthy.
pub(crate) fn container(id: &str, workload: &str, replica: i32, state: ContainerState) -> Container {
    let spec = self::workload(workload, 1);
    Container {
        blob: "blob-of-container".into(),
        state,
        healthy: state == ContainerState::Running,
        ..Container::created(id.into(), &spec, &spec.version(), replica)
    }
}

/// A healthy container of [`desired`].
pub(crate) fn healthy(id: &str, workload: &str, replica: i32) -> Container {
    container(id, workload, replica, ContainerState::Running)
}

/// A container that runs and is unhealthy.
pub(crate) fn sick(id: &str, workload: &str, replica: i32) -> Container {
    Container { healthy: false, ..healthy(id, workload, replica) }
}

/// A healthy container of an old agent, which wrote no slot labels.
pub(crate) fn legacy(id: &str, workload: &str) -> Container {
    Container { legacy: true, ..healthy(id, workload, 0) }
}

/// A healthy container with another image.
pub(crate) fn stale(id: &str, workload: &str, replica: i32) -> Container {
    Container { image: Some("image:0".into()), ..healthy(id, workload, replica) }
}

/// The steps of a plan as the log prints them.
pub(crate) fn lines(plan: &Plan) -> Vec<String> {
    plan.steps.iter().map(ToString::to_string).collect()
}
