//! The engines as a user chooses them. Each leaves a declaration with time to the zones.

use crate::explored::Explored;
#[cfg(feature = "stateright")]
use crate::search::Stateright;
use crate::search::{BreadthFirst, Engine, Exact};
use crate::task::Task;
use crate::zones::{self, Shortcuts};

impl Engine for BreadthFirst {
    fn explore(&self, task: &Task) -> Result<Explored, String> {
        if task.system.uses_time() { zones::explore(task, Shortcuts::None) } else { Self::search(task) }
    }
}

impl Engine for Exact {
    fn explore(&self, task: &Task) -> Result<Explored, String> {
        // The faster searches never see a whole world, so they cannot tell where the `until` of a bound ends a run.
        if task.system.end_of_runs(task.bound).is_some() {
            return BreadthFirst.explore(task);
        }
        if task.system.uses_time() { zones::explore(task, Shortcuts::Usual) } else { Self::search(task) }
    }
}

#[cfg(feature = "stateright")]
impl Engine for Stateright {
    fn explore(&self, task: &Task) -> Result<Explored, String> {
        if task.system.uses_time() { zones::explore(task, Shortcuts::None) } else { Self::search(task) }
    }
}
