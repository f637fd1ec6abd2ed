//! The finished search as a graph: shortest paths, and the edges that liveness checking follows.
//!
//! Worlds are stored as bits, and are *unpacked* to read their rows. The search keeps the parent of each world, but the
//! edges only if a rule needs them; [`WorldGraph::edge`] and [`WorldGraph::path_to`] are of use only then.

use crate::liveness::WorldGraph;
use crate::search::related_rows::RelatedRows;
use crate::search::related_rows::diagram::DecisionDiagram;
use crate::search::related_rows::edges::PackedEdge;
use crate::search::related_rows::execute::LocalAction;
use crate::search::related_rows::ground::Grounder;
use crate::search::related_rows::layout::Unpacked;
use crate::search::related_rows::terms::{Terms, narrow};
use crate::state_graph::{Action, Edge, PathStep, WorldId};
use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::{EntityId, RunBody, StateId};
use std::collections::BTreeSet;
use std::sync::Arc;

impl RelatedRows<'_> {
    pub(super) fn unpacked(&self, id: WorldId) -> Unpacked {
        self.cache.identities().unpack(self.worlds.get(id))
    }

    pub(super) fn rows_of(&self, id: WorldId) -> Arc<World> {
        Arc::new(self.cache.identities().rows(&self.task.system, &self.unpacked(id)))
    }

    pub(super) fn action_in(&self, id: WorldId, action: LocalAction) -> Action {
        action.action(|| self.cache.identities().in_flight(&self.unpacked(id)))
    }

    /// Returns the steps of a shortest path to a world, each as the worlds before and after it.
    pub(super) fn steps_to(&self, id: WorldId) -> Vec<(WorldId, WorldId)> {
        let step_to = |to| Some((self.worlds.parent(to)?, to));
        let mut steps: Vec<_> = std::iter::successors(step_to(id), |(from, _)| step_to(*from)).collect();
        steps.reverse();
        steps
    }

    pub(super) fn path_step(&self, from: WorldId, action: LocalAction, to: Option<WorldId>) -> PathStep {
        PathStep {
            before: self.rows_of(from),
            action: self.action_in(from, action),
            after: to.map(|to| self.rows_of(to)),
        }
    }

    /// Returns the steps from a world. There are none if it was not expanded, or if the search keeps no edges.
    fn edges_from(&self, id: WorldId) -> &[PackedEdge] {
        self.edges.as_ref().map_or(&[], |edges| edges.of(id))
    }

    /// Computes a value for each world.
    fn map_worlds<T>(&self, mut value: impl FnMut(&Unpacked) -> T) -> Vec<T> {
        // One buffer, which begins as the empty world, serves all of them.
        let mut world = self.cache.identities().unpack(&[]);
        let values = (0..self.worlds.len()).map(|id| {
            self.cache.identities().unpack_into(self.worlds.get(id), &mut world);
            value(&world)
        });
        values.collect()
    }
}

impl WorldGraph for RelatedRows<'_> {
    fn size(&self) -> u32 {
        self.worlds.len()
    }

    fn is_first(&self, id: WorldId) -> bool {
        self.worlds.is_first(id)
    }

    fn is_expanded(&self, id: WorldId) -> bool {
        id < self.expanded
    }

    fn edge(&self, from: WorldId, index: usize) -> Option<Edge> {
        let PackedEdge { to, transition } = *self.edges_from(from).get(index)?;
        let transition = &self.executor().transitions[transition];
        Some(Edge { to, action: self.action_in(from, transition.action), answer: transition.answer })
    }

    fn add_successors(&self, from: WorldId, successors: &mut Vec<WorldId>) {
        successors.extend(self.edges_from(from).iter().map(|edge| edge.to));
    }

    fn rows(&self, id: WorldId) -> Option<Arc<World>> {
        Some(self.rows_of(id))
    }

    fn path_to(&self, id: WorldId) -> Vec<PathStep> {
        let steps = self.steps_to(id).into_iter().filter_map(|(from, to)| {
            let edge = self.edges_from(from).iter().find(|edge| edge.to == to)?;
            let transition = &self.executor().transitions[edge.transition];
            Some(self.path_step(from, transition.action, Some(to)))
        });
        steps.collect()
    }

    fn keys(&self, entity: EntityId) -> BTreeSet<Value> {
        let identities = self.cache.identities();
        identities.of_entity(entity).into_iter().map(|identity| identities.key_value(identity).clone()).collect()
    }

    /// Returns the state of one row in each world. The search knows a row by its *identity*, such as `Seat[1]`, and a
    /// world holds only the number of the row's *content*.
    fn states_of(&self, entity: EntityId, key: &Value) -> Vec<Option<StateId>> {
        let identities = self.cache.identities();
        let identity = identities.find(entity, key);
        self.map_worlds(|world| {
            let identity = identity?;
            let row = identities.row(identity, world.content(identity))?;
            Some(row.state)
        })
    }

    /// Gives two worlds the same number if the conditions of the rule have the same values in both. The number is that
    /// of a leaf in the decision diagram of these conditions. Returns `None` if the search knows no row with the key.
    fn classes(&self, rule: &RunBody, key: Option<&Value>) -> Option<Vec<u32>> {
        let identities = self.cache.identities();
        let mut terms = Terms::new();
        let row = match rule.entity.zip(key) {
            Some((entity, key)) => Some(identities.find(entity, key)?),
            None => None,
        };
        let conditions = Grounder::new(&self.task.system, identities, &mut terms).obligation_key(rule, row);
        let mut diagram = DecisionDiagram::new(&terms, conditions);
        Some(self.map_worlds(|world| narrow(diagram.insert(&mut terms, identities, world))))
    }
}
