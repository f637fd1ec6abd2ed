//! Presents a [`RunGraph`] to the search for fair cycles.
//!
//! That search can only demand that a run visits certain worlds, whereas fairness also speaks of steps. So each node
//! and each edge becomes a world of its own, a *vertex*:
//!
//! ```text
//! run graph   node 0 ----- edge 0 -----> node 1
//! worlds      world 0 --> world 2 --> world 1
//! ```

use super::RunGraph;
use crate::liveness::WorldGraph;
use crate::state_graph::{Action, Edge, PathStep, WorldId, world_id};
use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::{EntityId, RunBody, StateId};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The node or the edge with this index.
#[derive(Clone, Copy)]
pub(in crate::zones) enum Vertex {
    Node(usize),
    Edge(usize),
}

impl RunGraph {
    /// Returns the number of a vertex. The nodes come first, and the edges after them.
    fn world_of(&self, vertex: Vertex) -> WorldId {
        match vertex {
            Vertex::Node(node) => world_id(node),
            Vertex::Edge(edge) => world_id(self.nodes.len() + edge),
        }
    }

    fn vertex_of(&self, world: WorldId) -> Vertex {
        let number = world as usize;
        number.checked_sub(self.nodes.len()).map_or(Vertex::Node(number), Vertex::Edge)
    }

    /// Iterates over all vertices, in the order of their numbers.
    pub(in crate::zones) fn vertices(&self) -> impl Iterator<Item = Vertex> {
        (0..self.size()).map(|world| self.vertex_of(world))
    }

    /// Returns the node of a world, or the one to which its edge leads.
    pub(in crate::zones) fn node_of(&self, world: WorldId) -> usize {
        match self.vertex_of(world) {
            Vertex::Node(node) => node,
            Vertex::Edge(edge) => self.edges[edge].to,
        }
    }

    pub(in crate::zones) fn nodes_among(&self, worlds: &[WorldId]) -> impl Iterator<Item = usize> {
        worlds
            .iter()
            .filter_map(|world| if let Vertex::Node(node) = self.vertex_of(*world) { Some(node) } else { None })
    }

    pub(in crate::zones) fn edges_among(&self, worlds: &[WorldId]) -> Vec<usize> {
        let edge_of = |world: &WorldId| if let Vertex::Edge(edge) = self.vertex_of(*world) { Some(edge) } else { None };
        worlds.iter().filter_map(edge_of).collect()
    }
}

impl WorldGraph for RunGraph {
    fn size(&self) -> u32 {
        world_id(self.nodes.len() + self.edges.len())
    }

    fn is_first(&self, id: WorldId) -> bool {
        matches!(self.vertex_of(id), Vertex::Node(node) if self.nodes[node].first.is_some())
    }

    /// A node that was not expanded has no edges, so no cycle goes through it.
    fn is_expanded(&self, _: WorldId) -> bool {
        true
    }

    fn edge(&self, from: WorldId, index: usize) -> Option<Edge> {
        let to = match self.vertex_of(from) {
            Vertex::Node(node) => Vertex::Edge(*self.nodes[node].edges.get(index)?),
            Vertex::Edge(edge) if index == 0 => Vertex::Node(self.edges[edge].to),
            Vertex::Edge(_) => return None,
        };
        // The action is a dummy: routes are built from the edges of the `RunGraph` itself.
        Some(Edge { to: self.world_of(to), action: Action::wait(0), answer: None })
    }

    fn rows(&self, id: WorldId) -> Option<Arc<World>> {
        Some(Arc::clone(&self.nodes[self.node_of(id)].sample_rows))
    }

    fn now(&self, id: WorldId) -> i64 {
        self.nodes[self.node_of(id)].sample_now
    }

    /// Samples of neighbouring nodes are no real path: see [`RunGraph::route_to`].
    fn path_to(&self, _: WorldId) -> Vec<PathStep> {
        Vec::new()
    }

    fn keys(&self, entity: EntityId) -> BTreeSet<Value> {
        self.nodes.iter().flat_map(|node| node.sample_rows.rows(entity)).map(|row| row.key.clone()).collect()
    }

    fn states_of(&self, entity: EntityId, key: &Value) -> Vec<Option<StateId>> {
        (0..self.size()).map(|id| Some(self.rows(id)?.row(entity, key)?.state)).collect()
    }

    /// The conditions of a rule have equal values in the worlds of a class. An edge has the rows and the instant of the
    /// node to which it leads, so the two share a class.
    fn classes(&self, _: &RunBody, _: Option<&Value>) -> Option<Vec<u32>> {
        Some((0..self.size()).map(|id| world_id(self.node_of(id))).collect())
    }
}
