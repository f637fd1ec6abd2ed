//! The search for all reachable worlds of one bound.
//!
//! Take three doors, each with 7 worlds of its own. A plain breadth-first search executes each command in each of the
//! 343 worlds. The other searches find the same with less work, by what the declaration says about its rows. If no door
//! reads another, each is explored alone. If some do, a step is executed once for all worlds that agree in what it
//! reads.
//!
//! A *level* is the worlds at one distance from the first worlds. A world *exercises* a rule if the rule's premise
//! holds in it. A *witness*, or *finding*, is a world or a step that *decides* a rule, as its counterexample or as the
//! example that it asks for, or at which the rule cannot be evaluated. A command is *in flight* if it is sent, but not
//! yet executed.
//!
//! | module | search |
//! |---|---|
//! | `bfs` | breadth-first search over worlds; assumes nothing |
//! | `stateright` | the same by stateright's checker (feature `stateright`) |
//! | `independent_rows` | explores each row alone, then enumerates the product in a bitmap |
//! | `related_rows` | breadth-first search over packed worlds, with a cached result for each read set |
//! | `groups` | one of these for each group of entities that has nothing to do with the others |
//!
//! All of them execute their steps through [`Lockstep`], which also evaluates the rules. They know no time: as an
//! [`Engine`], each leaves that to the zones.

mod bfs;
mod groups;
mod independent_rows;
mod observation;
pub(crate) mod related_rows;
#[cfg(test)]
mod schedules;
#[cfg(feature = "stateright")]
mod stateright;

pub(crate) use bfs::BreadthFirst;
pub(crate) use groups::InGroups;
pub(crate) use independent_rows::{Exact, is_decided_by_single_rows};
pub(crate) use observation::Observation;
pub(crate) use related_rows::{ExampleSearch, ExampleWorld, Examples, Goal, RowSorter, have_same_symmetries, nearest};
pub use related_rows::{ReachableRows, StepAt};
#[cfg(feature = "stateright")]
pub(crate) use stateright::Stateright;

use crate::explored::Explored;
use crate::task::Task;

/// A search. It decides the order in which worlds are expanded, and executes every command in every world that the
/// limits allow. [`Lockstep`] evaluates the steps.
pub(crate) trait Engine {
    /// Searches from the initial world until no new world is found or a limit is reached.
    ///
    /// # Errors
    /// If the engine contradicts itself, for example if two of its counts of worlds differ.
    fn explore(&self, task: &Task) -> Result<Explored, String>;
}
