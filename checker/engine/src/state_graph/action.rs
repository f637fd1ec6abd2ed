//! Typed construction of actions.
//!
//! [`Action::command`] is a plain `u32`, like a [`WorldId`], and its meaning depends on the delivery. The engine builds
//! actions with [`ActionExt`], so that the index of a world cannot be sent as a command.

use crate::state_graph::{Action, Delivery, WorldId};

/// The index of a command, with its inputs, among the commands of a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct CommandIndex(pub(super) u32);

impl CommandIndex {
    /// Converts an index.
    ///
    /// # Panics
    /// If the bound has 2^32 commands or more; the limit on its size excludes that.
    pub(crate) fn new(index: usize) -> Self {
        Self(u32::try_from(index).expect("a bound has fewer than 2^32 commands"))
    }

    pub(crate) fn get(self) -> usize {
        self.0 as usize
    }
}

/// Methods of [`Action`] that are private to the engine. Another crate defines the type.
pub(crate) trait ActionExt {
    /// Creates the step that issues or executes a command.
    fn send(command: CommandIndex, way: Delivery) -> Self;

    /// Creates the step that chooses a first world.
    fn start_in(first: WorldId) -> Self;

    /// Creates the step that updates the view with this index.
    fn project(view: usize) -> Self;

    /// Returns the command of a step that issues or executes one.
    fn command_index(self) -> CommandIndex;
}

impl ActionExt for Action {
    fn send(command: CommandIndex, way: Delivery) -> Self {
        Self { command: command.0, way }
    }

    fn start_in(first: WorldId) -> Self {
        Self { command: first, way: Delivery::Start }
    }

    fn project(view: usize) -> Self {
        Self { command: u32::try_from(view).expect("fewer than 2^32 views"), way: Delivery::Projected }
    }

    fn command_index(self) -> CommandIndex {
        CommandIndex(self.command)
    }
}
