//! Converts the rows of the declaration to the containers that the agent would get from a real engine.

use selvedge_model::container::{ContainerState as Declared, Containers, ContainersRow};
use selvedge_reconcile::{Container, ContainerState};

/// Converts the listed rows to the agent's containers.
pub(super) fn containers(listed: &Containers) -> Vec<Container> {
    listed.view().map(|row| listed_container(&row)).collect()
}

fn listed_container(row: &ContainersRow) -> Container {
    let workload = row.workload.as_ref().map_or("", |workload| workload.as_str());
    let replica = row.replica.and_then(|replica| i32::try_from(replica).ok());
    Container {
        id: row.id.as_str().into(),
        workload: workload.into(),
        // `egg` and `blob` name the content of a container. The name of its workload stands in for both.
        egg: workload.into(),
        blob: workload.into(),
        image: row.image.as_ref().map(|image| image.as_str().into()),
        version: row.version.as_ref().map(|version| version.as_str().into()),
        state: state(row.state),
        healthy: row.healthy,
        restart_count: 0,
        replica: replica.unwrap_or(0),
        published_port: None,
        // A container of an old agent has no label with its replica.
        legacy: replica.is_none(),
        // In this loop, only paused containers are in state `Unknown`.
        paused: row.state == Declared::Unknown,
        trouble: None,
        has_image_volumes: false,
        drift: None,
    }
}

fn state(state: Declared) -> ContainerState {
    match state {
        Declared::Pending => ContainerState::Pending,
        Declared::Building => ContainerState::Building,
        Declared::Starting => ContainerState::Starting,
        Declared::Running => ContainerState::Running,
        Declared::Stopped => ContainerState::Stopped,
        Declared::Crashed => ContainerState::Crashed,
        Declared::Unknown => ContainerState::Unknown,
    }
}
