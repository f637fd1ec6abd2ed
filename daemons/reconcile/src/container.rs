//! A container as an engine lists it.

use super::{BlobId, ContainerId, EggId, ImageRef, Version, WorkloadId, WorkloadSpec};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// A managed container in a listing. Containers without the agent's labels are never listed (RC-31).
///
/// Its JSON is that of a trace, which has neither `blob` (RC-22) nor `drift`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[expect(clippy::struct_excessive_bools, reason = "independent facts that the engine reports")]
pub struct Container {
    /// The engine's id of the container.
    pub id: ContainerId,
    /// The workload for which it was created.
    pub workload: WorkloadId,
    /// The name of its content for customers.
    pub egg: EggId,
    /// The internal name of its content.
    #[serde(skip, default = "unknown_blob")]
    pub blob: BlobId,
    /// The image from which it was created; `None` if the label is absent or empty.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub image: Option<ImageRef>,
    /// The version for which it was created; `None` if the label is absent or empty.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub version: Option<Version>,
    /// Its state.
    pub state: ContainerState,
    /// True if the container is healthy. Only a running one can be.
    pub healthy: bool,
    /// The number of restarts by the engine.
    pub restart_count: u32,
    /// The slot for which it was created; 0 if that is unknown.
    pub replica: i32,
    /// The host's port that is forwarded to it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub published_port: Option<u16>,
    /// True if the slot's label is missing, because an old agent created the container.
    pub legacy: bool,
    /// True if a user has paused it. Its state is then [`Unknown`](ContainerState::Unknown).
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub paused: bool,
    /// The engine's reason for an unhealthy container: the last output of its health check, or its exit status.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub trouble: Option<Arc<str>>,
    /// True if its image declares a volume. Its successor gets that volume, so both cannot run at once.
    #[serde(rename = "imageVolumes", default, skip_serializing_if = "std::ops::Not::not")]
    pub has_image_volumes: bool,
    /// A difference from the desired settings that its version does not cover, such as its network.
    #[serde(skip)]
    pub drift: Option<Arc<str>>,
}

fn unknown_blob() -> BlobId {
    BlobId::new("")
}

/// The state of a container.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ContainerState {
    /// Created and not started.
    Pending,
    /// Its image is being built.
    Building,
    /// Started, and not healthy yet.
    Starting,
    /// It runs.
    Running,
    /// It exited successfully, or was stopped.
    Stopped,
    /// It exited with an error.
    Crashed,
    /// The engine reports another state.
    Unknown,
}

impl ContainerState {
    /// Every state, in the order of the lifecycle.
    pub const ALL: [Self; 7] =
        [Self::Pending, Self::Building, Self::Starting, Self::Running, Self::Stopped, Self::Crashed, Self::Unknown];

    /// The name in traces.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Pending => "pending",
            Self::Building => "building",
            Self::Starting => "starting",
            Self::Running => "running",
            Self::Stopped => "stopped",
            Self::Crashed => "crashed",
            Self::Unknown => "unknown",
        }
    }
}

impl Container {
    /// A container as an engine creates it for a slot of a workload: pending.
    #[must_use]
    pub fn created(id: ContainerId, spec: &WorkloadSpec, version: &Version, replica: i32) -> Self {
        Self {
            id,
            workload: spec.id.clone(),
            egg: spec.egg.clone(),
            blob: spec.blob.clone(),
            image: Some(spec.image.clone()),
            version: Some(version.clone()),
            state: ContainerState::Pending,
            healthy: false,
            restart_count: 0,
            replica,
            published_port: spec.publish_port,
            legacy: false,
            paused: false,
            trouble: None,
            has_image_volumes: false,
            drift: None,
        }
    }

    /// Returns true if the container runs and is healthy.
    #[must_use]
    pub fn serves(&self) -> bool {
        self.state == ContainerState::Running && self.healthy
    }

    /// Returns true if the container runs, healthy or not.
    #[must_use]
    pub fn runs(&self) -> bool {
        matches!(self.state, ContainerState::Running | ContainerState::Starting)
    }

    /// Returns true if a restart in place is due: the container has exited, or is unhealthy (RC-16).
    #[must_use]
    pub fn failed(&self) -> bool {
        match self.state {
            ContainerState::Crashed | ContainerState::Stopped => true,
            ContainerState::Running => !self.healthy,
            _ => false,
        }
    }

    /// Returns true if the container was created from another image or version. A missing label does not count as a
    /// difference (RC-13).
    #[must_use]
    pub fn is_stale(&self, image: &ImageRef, version: &Version) -> bool {
        self.image.as_ref().is_some_and(|mine| mine != image)
            || self.version.as_ref().is_some_and(|mine| mine != version)
    }
}
