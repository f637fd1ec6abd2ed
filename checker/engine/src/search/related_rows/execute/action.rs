//! Names a step in a way that is valid in every world which shares its cached answer.
//!
//! An [`Action`] names a command in flight by its position among all commands in flight, which depends on other rows.
//! For example, if `Book(1)`, `Book(2)` and `Book(2)` are in flight, the last has the position 2. Here it is the copy 1
//! of `Book(2)`, whether or not `Book(1)` is in flight.

use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery, InFlightCommand};

/// An [`Action`] in a form that does not depend on other rows. It sorts as
/// [`Lockstep::actions`](crate::step::Lockstep::actions) lists actions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::search::related_rows) enum LocalAction {
    AtOnce(CommandIndex),
    Issued(CommandIndex),
    /// A command, and the index among its copies in flight.
    Late(CommandIndex, usize),
}

impl LocalAction {
    pub(in crate::search::related_rows) fn new(action: Action, in_flight: &[InFlightCommand]) -> Self {
        let command = action.command_index();
        match action.way {
            Delivery::Late(index) => Self::Late(command, index - first_copy(command, in_flight)),
            Delivery::Issued => Self::Issued(command),
            // Of these, only `AtOnce` occurs: this search has no time and no lagging views, and an execution starts in
            // a given world.
            Delivery::AtOnce | Delivery::Start | Delivery::Projected | Delivery::Wait(_) | Delivery::Skewed(_) => {
                Self::AtOnce(command)
            }
        }
    }

    pub(in crate::search::related_rows) fn command(self) -> CommandIndex {
        match self {
            Self::AtOnce(command) | Self::Issued(command) | Self::Late(command, _) => command,
        }
    }

    /// Returns the action in a world with these commands in flight.
    pub(in crate::search::related_rows) fn action(self, in_flight: impl FnOnce() -> Vec<InFlightCommand>) -> Action {
        match self {
            Self::AtOnce(command) => Action::send(command, Delivery::AtOnce),
            Self::Issued(command) => Action::send(command, Delivery::Issued),
            Self::Late(command, copy) => {
                Action::send(command, Delivery::Late(first_copy(command, &in_flight()) + copy))
            }
        }
    }
}

/// Returns the position of a command's first copy among the commands in flight, which are sorted.
fn first_copy(command: CommandIndex, in_flight: &[InFlightCommand]) -> usize {
    in_flight.partition_point(|issued| issued.command_index() < command)
}
