//! A fake container engine that records the agent's calls as commands of the declaration.
//!
//! For example, the call `create` becomes `CreateContainer` and `StartContainer`. Types with the prefix `declared::`
//! are those of the declaration, and their namesakes without it are the agent's.

use selvedge_model::container::{
    self as declared, Command, CreateContainer, DrainContainer, RestartContainer, StartContainer, StopContainer,
};
use selvedge_reconcile::{Container, ContainerId, Engine, ImageRef, Order};
use std::fmt;

/// The image that the engine has to build before a container starts. All others are ready.
const UNBUILT_IMAGE: &str = "b";

/// An id that a new container of a workload can take.
pub(super) struct FreeId {
    pub(super) workload: &'static str,
    pub(super) id: &'static str,
}

pub(super) struct Recorder {
    /// In the order in which they are taken.
    free: Vec<FreeId>,
    commands: Vec<Command>,
}

impl Recorder {
    pub(super) fn new(free: Vec<FreeId>) -> Self {
        Self { free, commands: Vec::new() }
    }

    /// Returns the commands that were recorded since the last call.
    pub(super) fn take_commands(&mut self) -> Vec<Command> {
        std::mem::take(&mut self.commands)
    }
}

/// The error of a creation for which no id is free.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct NoRoom;

impl fmt::Display for NoRoom {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the bound has no room for another container")
    }
}

impl std::error::Error for NoRoom {}

impl Engine for Recorder {
    type Error = NoRoom;

    /// Lists nothing. The recorder only carries out a plan, which was made from the rows of the declaration.
    fn list(&mut self) -> Result<Vec<Container>, NoRoom> {
        Ok(Vec::new())
    }

    fn ensure_image(&mut self, _: &ImageRef) -> Result<(), NoRoom> {
        Ok(())
    }

    /// Records the creation and the start of a container.
    fn create(&mut self, order: &Order<'_>) -> Result<ContainerId, NoRoom> {
        let first_fitting = self.free.iter().position(|free| free.workload == order.spec.id.as_str()).ok_or(NoRoom)?;
        let id = self.free.remove(first_fitting).id;

        self.commands.push(Command::CreateContainer(CreateContainer {
            id: declared::ContainerId::new(id),
            workload: declared::WorkloadId::new(order.spec.id.as_str()),
            replica: order.replica.into(),
            image: declared::ImageRef::new(order.spec.image.as_str()),
            version: declared::Version::new(order.version.as_str()),
        }));
        let start =
            StartContainer { id: declared::ContainerId::new(id), built: order.spec.image.as_str() != UNBUILT_IMAGE };
        self.commands.push(Command::StartContainer(start));
        Ok(id.into())
    }

    fn stop(&mut self, container: &ContainerId) -> Result<(), NoRoom> {
        self.commands.push(Command::StopContainer(StopContainer { id: declared_id(container) }));
        Ok(())
    }

    fn drain(&mut self, container: &ContainerId) -> Result<(), NoRoom> {
        self.commands.push(Command::DrainContainer(DrainContainer { id: declared_id(container) }));
        Ok(())
    }

    fn restart(&mut self, container: &ContainerId) -> Result<(), NoRoom> {
        self.commands.push(Command::RestartContainer(RestartContainer { id: declared_id(container) }));
        Ok(())
    }
}

fn declared_id(container: &ContainerId) -> declared::ContainerId {
    declared::ContainerId::new(container.as_str())
}
