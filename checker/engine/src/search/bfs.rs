//! Breadth-first search over worlds.
//!
//! It assumes nothing about the system, so the faster searches are tested against it. The set of visited
//! worlds compares whole worlds, so a hash collision cannot hide one.

use crate::explored::{Explored, Method};
use crate::progress::Stage;
use crate::state_graph::{SystemState, WorldId, world_id};
use crate::step::Lockstep;
use crate::task::Task;
use std::collections::VecDeque;
use std::sync::Arc;

/// The engine `walk`: breadth-first search over worlds.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct BreadthFirst;

/// The worlds that a breadth-first search found.
pub(super) struct VisitedStates {
    /// The worlds in the order of discovery.
    pub(super) worlds: Vec<Arc<SystemState>>,
    /// For each world, the distinct worlds after one step, without itself.
    pub(super) successors: Vec<Vec<WorldId>>,
}

impl BreadthFirst {
    /// Searches from the worlds in `first`, which are distinct, with these commands only, given by their indices in
    /// ascending order.
    pub(super) fn from(
        lockstep: &Lockstep,
        first: impl IntoIterator<Item = SystemState>,
        commands: &[usize],
    ) -> VisitedStates {
        let mut worlds: Vec<Arc<SystemState>> = first.into_iter().map(Arc::new).collect();
        worlds.iter().for_each(|world| lockstep.start_at(world));
        let mut successors = Vec::new();
        let mut queue: VecDeque<WorldId> = (0..world_id(worlds.len())).collect();
        while let Some(id) = queue.pop_front() {
            let world = Arc::clone(&worlds[id as usize]);
            let mut targets = Vec::new();
            if lockstep.may_expand(&world) {
                for action in lockstep.actions(&world, commands) {
                    let Some(successor) = lockstep.step_from(id, &world, action) else { continue };
                    if successor.is_new {
                        worlds.push(successor.world);
                        queue.push_back(successor.number);
                    }
                    if successor.number != id && !targets.contains(&successor.number) {
                        targets.push(successor.number);
                    }
                }
            }
            successors.push(targets);
        }
        VisitedStates { worlds, successors }
    }

    /// Searches a system without time.
    pub(crate) fn search(task: &Task) -> Result<Explored, String> {
        task.watch.begin(Stage::Worlds, None);
        let lockstep = Lockstep::new(task);
        let commands: Vec<usize> = (0..task.commands.len()).collect();
        Self::from(&lockstep, task.first_states(), &commands);
        let (graph, stop) = lockstep.finish();
        Explored::from_graph(task, &graph, stop, Method::WorldByWorld)
    }
}
