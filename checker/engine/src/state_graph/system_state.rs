//! A world: the store and the commands in flight.
//!
//! A command can be issued in one step and executed in a later one, as in a system that reads a view, decides, and
//! sends a command. Other commands may execute in between. Such a command is *in flight*, and the row on which it was
//! issued is its *basis*.

use crate::state_graph::CommandIndex;
use crate::subject::OpaqueWorld;
use selvedge_spec::interpret::Row;
use selvedge_spec::ir::{CLOCK_START, System};
use std::sync::Arc;

/// A world (system state): everything that the next step depends on.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SystemState {
    /// The store of the system under check.
    pub store: OpaqueWorld,
    /// The commands in flight, sorted, so that worlds which differ only in the order of issue are equal.
    pub in_flight: Vec<InFlightCommand>,
    /// The clock; `None` as long as it is at [`CLOCK_START`], where it always is in a system without time.
    pub clock: Option<Arc<Clock>>,
}

/// The time of a world. Instants are milliseconds since 1970.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Clock {
    /// The true time.
    pub now: i64,
    /// For each timer with a `delay`, the index of its command and the instant from which it is due.
    pub due_since: Vec<(usize, i64)>,
}

/// A command that was issued and not yet executed.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct InFlightCommand {
    /// The command's index in the bound.
    pub command: u32,
    /// The addressed row at the time of issue; `None` if there was none.
    pub basis: Option<Arc<Row>>,
    /// True if that row has been deleted since.
    pub is_gone: bool,
}

impl InFlightCommand {
    /// Creates a command that has just been issued.
    pub(crate) fn new(command: CommandIndex, basis: Option<Arc<Row>>) -> Self {
        Self { command: command.0, basis, is_gone: false }
    }

    pub(crate) fn command_index(&self) -> CommandIndex {
        CommandIndex(self.command)
    }
}

impl SystemState {
    /// Creates a world with no command in flight.
    #[must_use]
    pub fn idle(store: OpaqueWorld) -> Self {
        Self { store, in_flight: Vec::new(), clock: None }
    }

    /// Creates such a world at the start of a system's clock.
    pub(crate) fn first(store: OpaqueWorld, system: &System) -> Self {
        if system.clock_start == CLOCK_START { Self::idle(store) } else { Self::at(store, system.clock_start) }
    }

    /// Creates such a world at an instant.
    pub(crate) fn at(store: OpaqueWorld, now: i64) -> Self {
        Self { clock: Some(Arc::new(Clock { now, due_since: Vec::new() })), ..Self::idle(store) }
    }

    /// Returns the true time.
    #[must_use]
    pub fn now(&self) -> i64 {
        self.clock.as_ref().map_or(CLOCK_START, |clock| clock.now)
    }
}
