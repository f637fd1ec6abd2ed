//! The steps of which paths consist.

use selvedge_spec::interpret::World;
use selvedge_spec::ir::{CommandId, OutcomeId, StateId};
use std::sync::Arc;

/// A possible step. `way` is its kind, and determines the meaning of `command`:
///
/// | `way` | `command` |
/// |---|---|
/// | `AtOnce`, `Skewed`, `Issued`, `Late` | the index of a command with its input, among those of the bound |
/// | `Projected` | the index of a view |
/// | `Start` | the index of a first world |
/// | `Wait` | unused, and 0 |
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Action {
    /// The index of the command, the view or the first world.
    pub command: u32,
    /// The kind of the step.
    pub way: Delivery,
}

/// The kind of a step: one of four ways to issue or execute a command, or one of three steps without a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Delivery {
    /// Issues and executes the command in one step.
    AtOnce,
    /// Issues the command, which is in flight from then on.
    Issued,
    /// Executes the command at this index of the commands in flight.
    Late(usize),
    /// Executes no command: chooses the world in which a path starts, by its index. Only an interactive session has this
    /// step, before all others, if a bound has several first worlds.
    Start,
    /// Executes no command: updates a view that lags behind the rows, by one step of its projection.
    Projected,
    /// Executes no command: this number of milliseconds passes.
    Wait(i64),
    /// As [`Delivery::AtOnce`], but the clock of the command's actor is this number of milliseconds ahead.
    Skewed(i64),
}

impl Delivery {
    /// Returns the delivery of a command that is executed at once, with a clock that is this many milliseconds ahead.
    #[inline]
    #[must_use]
    pub fn with_skew(ahead: i64) -> Self {
        if ahead == 0 { Self::AtOnce } else { Self::Skewed(ahead) }
    }
}

impl Action {
    /// Creates the step in which this number of milliseconds passes.
    #[inline]
    #[must_use]
    pub fn wait(time: i64) -> Self {
        Self { command: 0, way: Delivery::Wait(time) }
    }

    /// Returns the instant that the command of this step reads, given the true time.
    #[inline]
    #[must_use]
    pub fn reading(self, now: i64) -> i64 {
        if let Delivery::Skewed(ahead) = self.way { now.saturating_add(ahead) } else { now }
    }

    /// Returns the true time after this step, given that before it.
    #[inline]
    #[must_use]
    pub fn time_after(self, now: i64) -> i64 {
        if let Delivery::Wait(time) = self.way { now.saturating_add(time) } else { now }
    }
}

/// One step of a path, with the rows before and after it.
#[derive(Clone, Debug)]
pub struct PathStep {
    /// The rows before the step.
    pub before: Arc<World>,
    /// The step.
    pub action: Action,
    /// The rows after the step; `None` if the path ends with the step itself as the witness.
    pub after: Option<Arc<World>>,
}

/// A triple of command, state of the addressed row (`None` if it is absent) and outcome. Coverage counts them.
pub type Cell = (CommandId, Option<StateId>, OutcomeId);
