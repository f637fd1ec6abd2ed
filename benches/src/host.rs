//! A host with many workloads of ten containers each, as input for the container agent.

use selvedge_reconcile::{Container, ContainerState, DesiredState, Policy, WorkloadSpec};

/// The number of containers of each workload.
pub const REPLICAS: i32 = 10;

/// Creates this many workloads with all their containers. Nearly all are as desired; of one workload in a hundred, one
/// container has crashed, one is a duplicate and one is outdated.
#[must_use]
pub fn host(policy: Policy, workloads: usize) -> (DesiredState, Vec<Container>) {
    let names = (0..workloads).map(|index| format!("workload-{index}"));
    let workloads = names.map(|name| WorkloadSpec::new(&name, "image:1", REPLICAS)).collect();
    let desired = DesiredState { host: "host".into(), version: "v1".into(), workloads };
    let mut actual = Vec::new();
    for (index, spec) in desired.workloads.iter().enumerate() {
        let version = policy.version(&desired, spec);
        actual.extend((0..REPLICAS).map(|replica| {
            let id = format!("container-{index}-{replica}").as_str().into();
            let created = Container::created(id, spec, &version, replica);
            Container { state: ContainerState::Running, healthy: true, ..created }
        }));
        if index % 100 == 0 {
            let [.., stale, duplicate, crashed] = actual.as_mut_slice() else { continue };
            stale.image = Some("image:0".into());
            duplicate.replica -= 1;
            (crashed.state, crashed.healthy) = (ContainerState::Crashed, false);
        }
    }
    (desired, actual)
}
