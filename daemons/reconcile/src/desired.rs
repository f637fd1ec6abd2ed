//! The desired state of a host.

use super::{BlobId, Container, EggId, HostId, ImageRef, Version, WorkloadId};
use std::collections::BTreeSet;
use std::net::IpAddr;
use std::sync::Arc;

/// The desired state of one host.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct DesiredState {
    /// The host.
    pub host: HostId,
    /// A hash of the whole state, which changes with every part of it.
    pub version: Version,
    /// The workloads, in the order of planning.
    pub workloads: Vec<WorkloadSpec>,
}

/// One workload: the settings of its containers, and their number.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct WorkloadSpec {
    /// The name of the workload.
    pub id: WorkloadId,
    /// The name of its content for customers.
    pub egg: EggId,
    /// The internal name of its content.
    pub blob: BlobId,
    /// The image of its containers.
    pub image: ImageRef,
    /// The number of containers, which fill the slots `0..replicas`. A negative number counts as 0 (RC-05).
    pub replicas: i32,
    /// The port on which a container listens.
    pub port: Option<u16>,
    /// The port of the host that is forwarded to [`port`](Self::port).
    pub publish_port: Option<u16>,
    /// The address of the host on which that port listens. `None` is all addresses, for which a file has to say `all`.
    pub publish_address: Option<IpAddr>,
    /// The host names of its containers in their network.
    pub hostnames: Vec<Arc<str>>,
    /// The environment variables of its containers: `NAME=value`, or `NAME` alone for the value in the agent's
    /// environment.
    pub env: Vec<Arc<str>>,
    /// The path of the health check, on [`port`](Self::port). Without one, every running container is healthy.
    pub health_check_path: Option<Arc<str>>,
    /// The limits of each container.
    pub limits: Limits,
    /// The volumes, whose content survives a container. A workload with volumes is stateful.
    pub volumes: Vec<Volume>,
    /// The name of its container, instead of a generated one.
    pub container_name: Option<Arc<str>>,
    /// The seconds that a container has to stop before it is killed. By default the image decides, or 10.
    pub stop_timeout: Option<u32>,
    /// The seconds that a container has to pass its first health check. Without a check, an update is undone if the
    /// container exits within them. By default 120.
    pub start_period: Option<u32>,
    /// An arbitrary text. Changing it replaces the containers, even if nothing else has changed.
    pub revision: Option<Arc<str>>,
}

/// The limits of a container. `None` is no limit.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Limits {
    /// Memory, in mebibytes.
    pub memory_mb: Option<u32>,
    /// Guaranteed processor time, in thousandths of a processor.
    pub cpu_floor: Option<u32>,
    /// Maximum processor time, in thousandths of a processor.
    pub cpu_burst: Option<u32>,
    /// The maximum number of processes and threads.
    pub pids_limit: Option<u32>,
    /// Makes the container's own file system read-only.
    pub read_only_rootfs: bool,
    /// Kernel capabilities to remove.
    pub dropped_caps: Vec<Arc<str>>,
}

/// A directory whose content survives the container.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Volume {
    /// The engine's name of the volume.
    pub name: Arc<str>,
    /// The absolute path in the container.
    pub target: Arc<str>,
}

impl DesiredState {
    /// The workloads. If several have the same name, only the first one counts (RD-8).
    pub fn distinct(&self) -> impl Iterator<Item = &WorkloadSpec> {
        let mut seen = BTreeSet::new();
        self.workloads.iter().filter(move |spec| seen.insert(&spec.id))
    }
}

impl WorkloadSpec {
    /// A stateless workload without port, health check and limits. Its egg and its blob have the name of the workload.
    #[must_use]
    pub fn new(id: &str, image: &str, replicas: i32) -> Self {
        Self {
            id: id.into(),
            egg: id.into(),
            blob: id.into(),
            image: image.into(),
            replicas,
            port: None,
            publish_port: None,
            publish_address: None,
            hostnames: Vec::new(),
            env: Vec::new(),
            health_check_path: None,
            limits: Limits::default(),
            volumes: Vec::new(),
            container_name: None,
            stop_timeout: None,
            start_period: None,
            revision: None,
        }
    }

    /// Returns true if the workload has volumes.
    #[must_use]
    pub fn is_stateful(&self) -> bool {
        !self.volumes.is_empty()
    }

    /// Returns true if the workload needs something that only one container of a slot can hold: a port of the host, a
    /// volume or a name. The old container then has to end before the new one starts.
    #[must_use]
    pub fn is_exclusive(&self) -> bool {
        self.is_stateful() || self.is_single()
    }

    /// The same for a workload with these containers, whose image may declare volumes.
    pub(crate) fn is_exclusive_with(&self, containers: &[&Container]) -> bool {
        self.is_exclusive() || containers.iter().any(|container| container.has_image_volumes)
    }

    /// Returns true if only one container of the workload can run at a time, because it needs a port of the host or a
    /// name.
    #[must_use]
    pub fn is_single(&self) -> bool {
        self.publish_port.is_some() || self.container_name.is_some()
    }

    /// The number of slots: [`replicas`](Self::replicas), or 0 if that is negative (RC-05).
    #[must_use]
    pub fn slots(&self) -> usize {
        usize::try_from(self.replicas).unwrap_or(0)
    }
}
