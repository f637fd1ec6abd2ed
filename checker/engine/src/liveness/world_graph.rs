//! The interface through which liveness checking reads the result of a search.

use crate::state_graph::{Edge, PathStep, StateGraph, Witness, WorldId};
use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::{CLOCK_START, EntityId, RunBody, StateId};
use std::collections::BTreeSet;
use std::sync::Arc;

/// Worlds, numbered in the order of a breadth-first search, and the steps between them.
pub(crate) trait WorldGraph {
    /// Returns the number of worlds.
    fn size(&self) -> u32;

    /// Returns true if runs start in a world.
    fn is_first(&self, id: WorldId) -> bool;

    /// Returns true if the search executed every step from a world.
    fn is_expanded(&self, id: WorldId) -> bool;

    /// Returns the step with this index among those from a world to other worlds; `None` after the last.
    fn edge(&self, from: WorldId, index: usize) -> Option<Edge>;

    /// Appends the targets of these steps.
    fn add_successors(&self, from: WorldId, successors: &mut Vec<WorldId>) {
        successors.extend((0..usize::MAX).map_while(|index| self.edge(from, index)).map(|edge| edge.to));
    }

    /// Returns the rows of a world, if they could be read.
    fn rows(&self, id: WorldId) -> Option<Arc<World>>;

    /// Returns the true time in a world.
    fn now(&self, _: WorldId) -> i64 {
        CLOCK_START
    }

    /// Returns a shortest path to a world.
    fn path_to(&self, id: WorldId) -> Vec<PathStep>;

    /// Returns keys of an entity, at least those whose rows exist in some world.
    fn keys(&self, entity: EntityId) -> BTreeSet<Value>;

    /// Returns the state of a row in each world.
    fn states_of(&self, entity: EntityId, key: &Value) -> Vec<Option<StateId>>;

    /// Returns a class for each world. The conditions of the rule, for the row with this key, have the same values in
    /// all worlds of a class. Returns `None` if the graph knows no such classes.
    fn classes(&self, rule: &RunBody, key: Option<&Value>) -> Option<Vec<u32>>;
}

/// Iterates over the steps from a world to other worlds.
pub(super) fn edges(graph: &dyn WorldGraph, from: WorldId) -> impl Iterator<Item = Edge> {
    (0..usize::MAX).map_while(move |index| graph.edge(from, index))
}

// `is_first`, `is_expanded` and `rows` call the inherent methods of these names, which take precedence.
impl WorldGraph for StateGraph {
    fn size(&self) -> u32 {
        self.ids().end
    }

    fn is_first(&self, id: WorldId) -> bool {
        self.is_first(id)
    }

    fn is_expanded(&self, id: WorldId) -> bool {
        self.is_expanded(id)
    }

    fn edge(&self, from: WorldId, index: usize) -> Option<Edge> {
        self.edges(from).get(index).copied()
    }

    fn rows(&self, id: WorldId) -> Option<Arc<World>> {
        self.rows(id)
    }

    fn path_to(&self, id: WorldId) -> Vec<PathStep> {
        self.path_steps(Witness { world: id, action: None })
    }

    fn keys(&self, entity: EntityId) -> BTreeSet<Value> {
        let mut keys = BTreeSet::new();
        for rows in self.ids().filter_map(|id| self.rows(id)) {
            keys.extend(rows.rows(entity).map(|row| row.key.clone()));
        }
        keys
    }

    fn states_of(&self, entity: EntityId, key: &Value) -> Vec<Option<StateId>> {
        self.ids().map(|id| Some(self.rows(id)?.row(entity, key)?.state)).collect()
    }

    fn classes(&self, _: &RunBody, _: Option<&Value>) -> Option<Vec<u32>> {
        None
    }
}
