//! The interface to a container engine.

use super::{Container, ContainerId, DesiredState, ImageRef, Version, WorkloadSpec};
use std::error::Error;

/// A container engine. The agent sees and changes only containers with its labels (RC-31).
///
/// Every call can be repeated: it succeeds if the desired result already exists.
pub trait Engine {
    /// The error of a call.
    type Error: Error + 'static;

    /// Lists the managed containers in every state.
    ///
    /// # Errors
    /// If the engine does not answer.
    fn list(&mut self) -> Result<Vec<Container>, Self::Error>;

    /// Begins a round for this state, and lists the containers. An engine that keeps containers of its own during a
    /// replacement removes those that it no longer needs.
    ///
    /// # Errors
    /// If the engine does not answer.
    fn begin_round(&mut self, _: &DesiredState) -> Result<Vec<Container>, Self::Error> {
        self.list()
    }

    /// Makes sure that an image is available.
    ///
    /// # Errors
    /// If it is missing and cannot be fetched.
    fn ensure_image(&mut self, image: &ImageRef) -> Result<(), Self::Error>;

    /// Creates and starts a container, or starts the existing one of the same slot, version and image (RC-27).
    ///
    /// # Errors
    /// If the container cannot be created or started, or if the one that it replaces cannot be removed.
    fn create(&mut self, order: &Order<'_>) -> Result<ContainerId, Self::Error>;

    /// Stops and removes a container. Succeeds if it does not exist (RC-26).
    ///
    /// # Errors
    /// If the container still exists.
    fn stop(&mut self, container: &ContainerId) -> Result<(), Self::Error>;

    /// Like [`stop`](Self::stop), for a container whose successor is already healthy.
    ///
    /// # Errors
    /// If the container still exists.
    fn drain(&mut self, container: &ContainerId) -> Result<(), Self::Error>;

    /// Restarts a container in place, or starts one that was only created. Succeeds if it does not exist (RC-26); the
    /// next round then finds its slot empty.
    ///
    /// # Errors
    /// If the container does not start.
    fn restart(&mut self, container: &ContainerId) -> Result<(), Self::Error>;

    /// Makes independent calls, and returns their results in the same order. By default, makes them one after another.
    fn make_all(&mut self, calls: &[Call<'_>]) -> Vec<Result<(), Self::Error>> {
        calls.iter().map(|call| call.make(self)).collect()
    }
}

/// The engine call for a step of a plan.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Call<'a> {
    /// Makes sure that the image is available, then creates and starts a container.
    Start(Order<'a>),
    /// Stops and removes a container.
    Stop(&'a ContainerId),
    /// Makes sure that the image of the successor is available, then stops and removes a container.
    Roll {
        /// The container.
        container: &'a ContainerId,
        /// The image of its successor.
        image: Option<&'a ImageRef>,
        /// True if the successor is already healthy.
        drains: bool,
    },
    /// Restarts a container in place.
    Restart(&'a ContainerId),
}

impl Call<'_> {
    /// Makes this call.
    ///
    /// # Errors
    /// If the call fails.
    pub fn make<E: Engine + ?Sized>(&self, engine: &mut E) -> Result<(), E::Error> {
        match self {
            Self::Start(order) => {
                engine.ensure_image(&order.spec.image)?;
                engine.create(order).map(drop)
            }
            Self::Stop(container) => engine.stop(container),
            Self::Roll { container, image, drains } => {
                image.map_or(Ok(()), |image| engine.ensure_image(image))?;
                if *drains { engine.drain(container) } else { engine.stop(container) }
            }
            Self::Restart(container) => engine.restart(container),
        }
    }
}

/// A container to create.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Order<'a> {
    /// Its settings.
    pub spec: &'a WorkloadSpec,
    /// The version for its label.
    pub version: Version,
    /// The slot.
    pub replica: i32,
    /// The treatment of other containers in the slot.
    pub others: Others,
}

/// The treatment of containers in the same slot with another version or image.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Others {
    /// Removes them first.
    Replace,
    /// Keeps them.
    Keep,
}

impl Order<'_> {
    /// Returns true if the container satisfies the order.
    #[must_use]
    pub fn is_met_by(&self, container: &Container) -> bool {
        self.is_for_slot_of(container)
            && container.image.as_ref() == Some(&self.spec.image)
            && container.version.as_ref() == Some(&self.version)
    }

    /// Returns true if the container is in the same slot.
    #[must_use]
    pub fn is_for_slot_of(&self, container: &Container) -> bool {
        container.workload == self.spec.id && container.replica == self.replica && !container.legacy
    }
}
