//! The search for all reachable worlds.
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
