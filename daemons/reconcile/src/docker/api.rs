//! The single calls of a Docker Engine, from which a [`Driver`](super::Driver) composes the steps of a plan.

use super::DockerError;
use crate::{Container, ContainerId, HostId, ImageRef, Order};
use std::collections::BTreeMap;

/// Volumes by the path at which a container mounts them.
pub type Mounts = BTreeMap<String, String>;

/// The calls of an engine. Each is atomic, and the agent can be killed between any two.
///
/// No call deletes a volume. A call about a container that does not exist succeeds, except [`start`](Self::start) and
/// [`rename`](Self::rename). Every call fails if the engine refuses it or does not answer.
#[expect(async_fn_in_trait, reason = "the driver awaits the calls on its own thread")]
pub trait Api {
    /// Lists the containers that have the agent's labels, in every state.
    async fn list(&self) -> Result<Vec<Inspected>, DockerError>;

    /// Returns true if a container has this name, with or without the agent's labels.
    async fn has_name(&self, name: &str) -> Result<bool, DockerError>;

    /// Returns true if containers in this network can have ports of the host.
    async fn publishes_ports(&self, network: &str) -> Result<bool, DockerError>;

    /// Lists the ids and names of the containers that hold this TCP port of the host now, with or without the agent's
    /// labels. By default the engine is taken to have none.
    async fn port_holders(&self, _port: u16) -> Result<Vec<(ContainerId, String)>, DockerError> {
        Ok(Vec::new())
    }

    /// Fetches an image unless it is available.
    async fn ensure_image(&self, image: &ImageRef) -> Result<(), DockerError>;

    /// Lists the paths that an available image declares as `VOLUME`.
    async fn image_volumes(&self, image: &ImageRef) -> Result<Vec<String>, DockerError>;

    /// Creates a container with the volumes of its workload and these further ones, and does not start it.
    async fn create(&self, order: &Order<'_>, name: &str, mounts: &Mounts) -> Result<ContainerId, DockerError>;

    /// Starts a container, unless it runs.
    async fn start(&self, container: &ContainerId) -> Result<(), DockerError>;

    /// Stops a container, and kills it after these seconds; by default after those that it was created with.
    async fn stop(&self, container: &ContainerId, seconds: Option<u32>) -> Result<(), DockerError>;

    /// Gives a container these seconds to exit, because an earlier agent may have begun to stop it, and then stops it.
    async fn finish_stop(&self, container: &ContainerId, seconds: Option<u32>) -> Result<(), DockerError>;

    /// Stops a container in the same way, and starts it again.
    async fn restart(&self, container: &ContainerId, seconds: Option<u32>) -> Result<(), DockerError>;

    /// Stops a container in the same way, and removes it.
    async fn remove(&self, container: &ContainerId, seconds: Option<u32>) -> Result<(), DockerError>;

    /// Gives a container another name.
    async fn rename(&self, container: &ContainerId, name: &str) -> Result<(), DockerError>;

    /// Takes its host names from a container that was never started. By default it keeps them.
    async fn withhold_hostnames(&self, _container: &ContainerId) -> Result<(), DockerError> {
        Ok(())
    }

    /// Returns true if, in the last listing, a container lacked the host names that it was created with.
    fn lacks_hostnames(&self, _container: &ContainerId) -> bool {
        false
    }

    /// Gives those names back. Neither change is atomic: an interrupted one may leave the container without a network
    /// until it is repeated, or the container is started. A container whose address changes is restarted instead, and
    /// still lacks its names.
    async fn grant_hostnames(&self, _container: &ContainerId) -> Result<(), DockerError> {
        Ok(())
    }
}

/// A container with the agent's labels, as the engine describes it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Inspected {
    /// The part that plans depend on.
    pub container: Container,
    /// Its current name.
    pub name: String,
    /// The name in its labels. Agents of earlier releases wrote none.
    pub labelled_name: Option<String>,
    /// The host in its labels.
    pub host: Option<HostId>,
    /// The image that it runs. For a copy of a container, this is not the image in the labels.
    pub image: String,
    /// Its volumes.
    pub mounts: Mounts,
    /// Its environment, as `NAME=value`, in the order given at its creation.
    pub env: Vec<String>,
    /// The network given at its creation; `None` for the engine's default one.
    pub network: Option<String>,
    /// The port of the host given at its creation. It does not hold the port while it is stopped.
    pub port: Option<u16>,
    /// The seconds that it has to stop, if they were given at its creation.
    pub stop_timeout: Option<u32>,
    /// True while a call of this agent that stops it is in progress.
    pub is_stopping: bool,
    /// The evidence that it works, or worked until it stopped.
    pub evidence: Evidence,
    /// True if it was created for another workload than the one whose slot it fills.
    pub is_inherited: bool,
}

/// The evidence that a container works, from the weakest to the strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Evidence {
    /// It was never healthy.
    None,
    /// It has no health check, and has run for long enough to count as healthy.
    ShortRun,
    /// It has passed its health check.
    PassedCheck,
    /// It has no health check, and has run for its whole start period.
    LongRun,
}

/// The seconds that the engine gives a container to stop, unless it was created with others.
pub(super) const DEFAULT_STOP_TIMEOUT: u32 = 10;

/// The end of the name of a live container that an agent has decided to stop. The engine does not show that a stop has
/// begun, so without it the next agent would count the container as healthy.
const STOPPING: &str = ".selvedge-stopping";

/// The part that a container has in the replacement of its slot's container.
///
/// The end of the name shows the role. A name is the only thing about a container that the engine changes atomically,
/// so the next agent finds each replacement exactly where the last one left it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    /// It fills the slot. Plans see no other containers.
    Live,
    /// A successor that the engine has accepted, and that was never started.
    Next,
    /// A stopped predecessor, kept until its successor has shown that it works.
    Previous,
    /// A successor that failed. While it exists, no container is stopped for the same settings again.
    Failed,
}

impl Role {
    /// The name of a container in this role.
    pub(super) fn name(self, live_name: &str) -> String {
        format!("{live_name}{}", self.suffix())
    }

    fn suffix(self) -> &'static str {
        match self {
            Self::Live => "",
            Self::Next => ".selvedge-next",
            Self::Previous => ".selvedge-previous",
            Self::Failed => ".selvedge-failed",
        }
    }

    /// Determines the role from a name.
    pub(super) fn of(name: &str) -> Self {
        let hidden = [Self::Next, Self::Previous, Self::Failed];
        hidden.into_iter().find(|role| name.ends_with(role.suffix())).unwrap_or(Self::Live)
    }
}

impl Inspected {
    pub(super) fn id(&self) -> &ContainerId {
        &self.container.id
    }

    pub(super) fn role(&self) -> Role {
        Role::of(&self.name)
    }

    /// The name that it has while it fills its slot.
    pub(super) fn live_name(&self) -> &str {
        self.name.strip_suffix(STOPPING).or(self.name.strip_suffix(self.role().suffix())).unwrap_or(&self.name)
    }

    /// The name that marks it before it is stopped.
    pub(super) fn marked_name(&self) -> String {
        format!("{}{STOPPING}", self.live_name())
    }

    pub(super) fn is_marked(&self) -> bool {
        self.name.ends_with(STOPPING)
    }

    /// Returns true if it still runs, although an earlier agent decided to stop it.
    pub(super) fn has_unfinished_stop(&self) -> bool {
        self.is_marked() && self.container.runs() && !self.is_stopping
    }

    /// Returns true if it is healthy, and nobody is stopping it.
    pub(super) fn is_in_service(&self) -> bool {
        self.role() == Role::Live && self.container.serves() && !self.is_stopping && !self.is_marked()
    }

    /// Returns true if it fills its slot, or may do so again.
    pub(super) fn may_run(&self) -> bool {
        matches!(self.role(), Role::Live | Role::Previous)
    }

    /// Returns true if both need the same name or the same port of the host.
    pub(super) fn competes_with(&self, other: &Self) -> bool {
        self.live_name() == other.live_name() || (self.port.is_some() && self.port == other.port)
    }

    /// Returns true if it has exactly the settings of the order.
    pub(super) fn fulfils(&self, order: &Order<'_>) -> bool {
        order.is_met_by(&self.container) && self.container.drift.is_none()
    }
}
