//! Paths through the state graph.

use crate::state_graph::{Action, PathStep, StateGraph, Witness, WorldId};

impl StateGraph {
    /// Returns the steps of a shortest path from a first world to a witness, each with the world before it.
    #[must_use]
    pub fn path(&self, witness: Witness) -> Vec<(WorldId, Action)> {
        let mut path: Vec<(WorldId, Action)> =
            witness.action.map(|action| (witness.world, action)).into_iter().collect();
        let mut world = witness.world;
        while let Some((parent, action)) = self.entries[world as usize].parent {
            path.push((parent, action));
            world = parent;
        }
        path.reverse();
        path
    }

    /// Returns the same path with the rows of its worlds. It ends early at a world whose rows could not be read.
    #[must_use]
    pub fn path_steps(&self, witness: Witness) -> Vec<PathStep> {
        let path = self.path(witness);
        let steps = path.iter().enumerate().map_while(|(index, (world, action))| {
            let after = match path.get(index + 1) {
                Some((next, _)) => self.rows(*next),
                None if witness.action.is_none() => self.rows(witness.world),
                None => None,
            };
            Some(PathStep { before: self.rows(*world)?, action: *action, after })
        });
        steps.collect()
    }
}
