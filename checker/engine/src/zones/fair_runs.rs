//! Presents a [`RunGraph`] to the search for fair cycles.
//!
//! A node of the graph is a set of worlds that differ only in `now` and in their *slots*, the stored values that depend
//! on the clock. An edge is a step, or one millisecond that passes. The *sides* of a node are the constraints that hold
//! while a run stays in it. A *duty* is a set of steps of which a fair run takes one.
//!
//! Nodes and edges both become worlds of that search, so that each demand on a run is a [`Recurrence`]: if the run
//! visits a request again and again, it also visits a response again and again. A real run in which time passes without
//! end meets all of them, so a graph without such a cycle proves the rule.
//!
//! For example, take a cycle whose nodes all have `now <= expires`. Each is a request of the demand for `expires`, and
//! a step that changes `expires` is a response. Without such a step the cycle does not count: a run that stays on it
//! would have to stop time (a Zeno run).
//!
//! The nodes are numbered first, and the edges after them. A demand that some fair real run fails would be unsound;
//! a missing demand only adds cycles.

use super::branch::Branch;
use super::duties::{Duty, duties};
use super::model::TimedModel;
use super::run_graph::{RunGraph, RunNode};
use super::shape::SlotId;
use super::zone::{Offset, ZERO, ZoneVariable};
use crate::liveness::{Recurrence, WorldGraph};
use crate::state_graph::{Action, Edge, PathStep, WorldId, world_id};
use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::{EntityId, RunBody, StateId};
use std::collections::BTreeSet;
use std::sync::Arc;

impl RunGraph {
    /// Returns the edge that a world stands for, if it is none of the nodes.
    pub(super) fn edge_of(&self, world: WorldId) -> Option<usize> {
        (world as usize).checked_sub(self.nodes.len())
    }

    /// Returns the node of a world, or the one to which its edge leads.
    pub(super) fn node_of(&self, world: WorldId) -> usize {
        self.edge_of(world).map_or(world as usize, |edge| self.edges[edge].to)
    }

    /// Creates a demand from its request and response in each node, and its responses among the edges. `on_edge` gets
    /// the node at which an edge starts, and its step, or `None` if time passes.
    fn demand(
        &self,
        in_node: impl Fn(&RunNode) -> Recurrence,
        on_edge: impl Fn(&RunNode, Option<&Branch>) -> bool,
    ) -> Vec<Recurrence> {
        let nodes = self.nodes.iter().map(in_node);
        let edges = self.edges.iter().map(|edge| {
            let is_response = on_edge(&self.nodes[edge.from], edge.branch.as_deref());
            Recurrence { is_request: false, is_response }
        });
        nodes.chain(edges).collect()
    }

    /// Lists the demands on a run in which time passes without end, and which is fair to timers and as a rule assumes.
    pub(super) fn demands(&self, model: &TimedModel<'_>, rule: &RunBody) -> Vec<Vec<Recurrence>> {
        // The search lets a run stay in one world. That must not be an edge, and in a node it must let time pass.
        let visits_nodes = self.demand_to_visit_nodes();
        let time_passes = self.demand(|_| request_if(true), |_, step| step.is_none());
        // `now` cannot stay before a fixed instant.
        let passes_constants = self.demand(|node| request_if(limits_now(node, ZERO)), |_, _| false);
        let mut demands = vec![visits_nodes, time_passes, passes_constants];

        let slots: BTreeSet<SlotId> =
            self.nodes.iter().flat_map(|node| model.shapes.get(node.shape).slots.clone()).collect();
        for slot in slots {
            demands.push(self.slot_demand(model, slot));
        }
        for duty in duties(model, rule) {
            demands.push(self.duty_demand(model, &duty));
        }

        // Every run meets a demand without a request.
        demands.retain(|demand| demand.iter().any(|it| it.is_request));
        demands
    }

    fn demand_to_visit_nodes(&self) -> Vec<Recurrence> {
        let worlds = 0..self.size();
        worlds.map(|world| Recurrence { is_request: true, is_response: self.edge_of(world).is_none() }).collect()
    }

    /// Demands that a slot which keeps limiting `now` also keeps changing or disappearing: `now` cannot stay within a
    /// constant of a value that never changes again.
    fn slot_demand(&self, model: &TimedModel<'_>, slot: SlotId) -> Vec<Recurrence> {
        self.demand(
            |node| slot_recurrence(model, node, slot),
            |from, step| step.is_some_and(|step| changes_slot(model, from, step, slot)),
        )
    }

    /// Demands that a duty which keeps being enabled keeps being done. A weak one is excused where it is disabled.
    fn duty_demand(&self, model: &TimedModel<'_>, duty: &Duty<'_>) -> Vec<Recurrence> {
        self.demand(
            |node| duty.recurrence_in(model, node),
            |_, step| step.is_some_and(|step| duty.is_done_by(model, step)),
        )
    }

    /// Returns true if zones say exactly which of a rule's fair commands are enabled in a node.
    pub(super) fn knows_enabled(&self, model: &TimedModel<'_>, rule: &RunBody, node: usize) -> bool {
        let node = &self.nodes[node];
        duties(model, rule).iter().all(|duty| duty.is_known_in(model, node))
    }
}

fn request_if(is_request: bool) -> Recurrence {
    Recurrence { is_request, is_response: false }
}

/// Returns a request where a slot limits `now`, and a response where the slot does not exist.
fn slot_recurrence(model: &TimedModel<'_>, node: &RunNode, slot: SlotId) -> Recurrence {
    match model.shapes.get(node.shape).variable(slot) {
        Some(variable) => request_if(limits_now(node, variable)),
        None => Recurrence { is_request: false, is_response: true },
    }
}

/// Returns true if a step from a node creates, removes or overwrites a slot.
fn changes_slot(model: &TimedModel<'_>, from: &RunNode, step: &Branch, slot: SlotId) -> bool {
    let Some(arrival) = &step.result.arrival else { return false };

    // An arrival gives each variable after the step as a variable before it plus a constant. If `expires` is `x`, then
    // keeping it gives `x + 0`, and `expires = now + 5s` gives `now + 5s`.
    let old_value = model.shapes.get(from.shape).variable(slot).map(Offset::from);
    let new_value = model.shapes.get(arrival.shape).variable(slot).map(|variable| arrival.values[variable]);
    new_value != old_value
}

/// Returns true if a run can stay in a node only while `now <= variable + c`, for some constant `c`.
fn limits_now(node: &RunNode, variable: ZoneVariable) -> bool {
    node.sides.iter().any(|side| side.limits_now_by(variable))
}

impl WorldGraph for RunGraph {
    fn size(&self) -> u32 {
        world_id(self.nodes.len() + self.edges.len())
    }

    fn is_first(&self, id: WorldId) -> bool {
        self.nodes.get(id as usize).is_some_and(|node| node.first.is_some())
    }

    /// A node that was not expanded has no edges, so no cycle goes through it.
    fn is_expanded(&self, _: WorldId) -> bool {
        true
    }

    fn edge(&self, from: WorldId, index: usize) -> Option<Edge> {
        let to = match self.edge_of(from) {
            Some(edge) if index == 0 => self.edges[edge].to,
            Some(_) => return None,
            None => self.nodes.len() + self.nodes[from as usize].edges.get(index)?,
        };
        // The action is a dummy: routes are built from the edges of the `RunGraph` itself.
        Some(Edge { to: world_id(to), act: Action::wait(0), answer: None })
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
