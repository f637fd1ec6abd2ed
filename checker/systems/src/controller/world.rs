//! The state of a controller's loop in compact form.
//!
//! In each *round*, the controller reads the rows (its *listing*), makes a plan, and issues the plan's commands. A plan
//! is a list of *steps*, each a list of commands. The *loop* is the controller together with the rows and other actors.
//!
//! Contents of rows, desired states, memories and plans are kept in tables elsewhere, and a world has only their
//! numbers. So `rows: [2, 0, ...]` says that the first row has its content number 2, and the second does not exist.

/// The maximum number of rows of a loop.
pub(super) const MAX_ROWS: usize = 8;

/// The number of the content of one row.
pub(super) type Code = u8;

/// For each row, the number of its content.
pub(super) type Codes = [Code; MAX_ROWS];

/// The number of a command with its input.
pub(super) type CommandNumber = u16;

/// The code of a row that does not exist.
pub(super) const ABSENT: Code = 0;

/// The number of the controller's memory at the start and after a crash.
pub(super) const EMPTY_MEMORY: u32 = 0;

/// One world of a loop.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct World {
    pub(super) rows: Codes,
    /// The index of the desired state.
    pub(super) wanted: u8,
    /// The number of faults so far, if the bound limits it.
    pub(super) faults: u8,
    /// The number of the controller's memory.
    pub(super) memory: u32,
    /// The controller's position in its plan; `None` between two rounds.
    pub(super) position: Option<Position>,
    /// The listing of the previous round, if the bound allows stale listings.
    pub(super) previous_listing: Option<Codes>,
    /// The stale listing on which the current plan is based, if a rule about the controller reads it.
    pub(super) planned_on: Option<Codes>,
}

/// The next command of a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub(super) struct Position {
    /// The number of the plan.
    pub(super) plan: u32,
    /// The index of the step in the plan.
    pub(super) step: u16,
    /// The index of the command in that step.
    pub(super) command: u16,
}

/// One transition between worlds. A step of a plan takes up to one for each of its commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum LoopStep {
    /// Another actor issues the command with this number.
    Happens(CommandNumber),
    /// The desired state changes.
    Wants(u8),
    /// The controller lists the rows and plans.
    List,
    /// The controller plans with the listing of the previous round.
    ListStale,
    /// The controller's next command is executed.
    Issues,
    /// The controller's next command fails: nothing changes, and the rest of that step of the plan is skipped.
    Fails,
    /// The controller crashes and restarts without its memory.
    Crash,
}

/// The part of a world between two rounds that decides *convergence*: whether the loop comes to rest once faults stop.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct IdleState {
    pub(super) rows: Codes,
    pub(super) wanted: u8,
    pub(super) memory: u32,
}

impl IdleState {
    /// The world with this state, before any fault and without an earlier listing.
    pub(super) fn world(self) -> World {
        World { rows: self.rows, wanted: self.wanted, memory: self.memory, ..World::default() }
    }
}

impl World {
    /// The same world with the controller at this position of its plan. `None` ends the plan, and so forgets the listing
    /// on which it was based.
    pub(super) fn at(self, position: Option<Position>) -> Self {
        let planned_on = if position.is_some() { self.planned_on } else { None };
        Self { position, planned_on, ..self }
    }

    /// The state from which convergence is computed.
    pub(super) fn idle(&self) -> IdleState {
        IdleState { rows: self.rows, wanted: self.wanted, memory: self.memory }
    }
}
