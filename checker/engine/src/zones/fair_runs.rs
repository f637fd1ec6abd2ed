//! Presents a [`RunGraph`] to the search for fair cycles.
//!
//! Nodes and edges both become its worlds, so that each demand on a run is a [`Recurrence`]: if the run visits a request
//! again and again, it also visits a response again and again. A real run in which time passes without end meets all
//! of them, so a graph without such a cycle proves the rule.

use super::branch::{Branch, BranchOf};
use super::model::TimedModel;
use super::run_graph::{RunGraph, RunNode};
use super::shape::SlotId;
use super::zone::{NOW, ZERO};
use crate::liveness::{Recurrence, WorldGraph, fair_row};
use crate::state_graph::{Action, Edge, PathStep, WorldId, world_id};
use selvedge_spec::interpret::internal::is_in_transaction;
use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::{EntityId, RunBody, StateId};
use std::collections::{BTreeMap, BTreeSet};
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

    /// Creates a demand from its request and response in each node, and its responses among the edges.
    fn demand(
        &self,
        in_node: impl Fn(&RunNode) -> (bool, bool),
        on_edge: impl Fn(&RunNode, Option<&Branch>) -> bool,
    ) -> Vec<Recurrence> {
        let nodes = self.nodes.iter().map(in_node);
        let edges = self.edges.iter().map(|edge| (false, on_edge(&self.nodes[edge.from], edge.branch.as_deref())));
        nodes.chain(edges).map(|(is_request, is_response)| Recurrence { is_request, is_response }).collect()
    }

    /// Lists the demands on a run in which time passes without end, and which is fair to timers and as a rule assumes.
    pub(super) fn demands(&self, model: &TimedModel<'_>, rule: &RunBody) -> Vec<Vec<Recurrence>> {
        // The search lets a run stay in one world. That must not be an edge, and in a node it must let time pass.
        let is_node = |world| Recurrence { is_request: true, is_response: self.edge_of(world).is_none() };
        let mut demands =
            vec![(0..self.size()).map(is_node).collect(), self.demand(|_| (true, false), |_, step| step.is_none())];
        // `now` cannot stay within a constant of a value that never changes again.
        demands.push(self.demand(|node| (is_limited(node, ZERO), false), |_, _| false));
        let slots: BTreeSet<SlotId> =
            self.nodes.iter().flat_map(|node| model.shapes.get(node.shape).slots.clone()).collect();
        for slot in slots {
            let variable = |shape| model.shapes.get(shape).variable(slot);
            let in_node =
                |node: &RunNode| variable(node.shape).map_or((false, true), |own| (is_limited(node, own), false));
            demands.push(self.demand(in_node, |from, step| {
                step.and_then(|step| step.result.arrival.as_ref()).is_some_and(|arrival| {
                    variable(arrival.shape).map(|own| arrival.values[own]) != variable(from.shape).map(Into::into)
                })
            }));
        }
        for duty in duties(model, rule) {
            let in_node = |node: &RunNode| {
                let is_enabled = duty.is_enabled(model, node);
                // An open transaction only lets other commands wait. It does not excuse them.
                let is_excused = !is_enabled && !is_in_transaction(&model.input.task.system, &node.sample.0);
                (is_enabled, is_excused && !duty.is_strong)
            };
            demands.push(self.demand(in_node, |_, step| step.is_some_and(|step| duty.is_done_by(model, step))));
        }
        demands.retain(|demand| demand.iter().any(|it| it.is_request));
        demands
    }

    /// Returns true if zones say exactly which of a rule's fair commands are enabled in a node.
    pub(super) fn knows_enabled(&self, model: &TimedModel<'_>, rule: &RunBody, node: usize) -> bool {
        let node = &self.nodes[node];
        let is_vague = |duty: &Duty<'_>| {
            let mut commands = node.possible.chunk_by(|one, next| one.is_alternative_to(next));
            commands
                .any(|all| all.iter().any(|it| duty.is_done_by(model, it)) && all.iter().any(|it| !it.guard.is_exact()))
        };
        let is_declined = |duty: &Duty<'_>| {
            let mut own =
                node.possible.iter().filter(|it| duty.commands.iter().any(|own| it.of == BranchOf::Command(*own)));
            own.any(|it| it.result.declined.iter().any(|(rule, _)| rule.is_none()))
        };
        duties(model, rule).iter().all(|duty| duty.is_enabled(model, node) || !(is_vague(duty) || is_declined(duty)))
    }
}

/// Returns true if `now` is at most a constant after a variable.
fn is_limited(node: &RunNode, variable: usize) -> bool {
    node.sides.iter().any(|side| (side.left, side.right) == (NOW, variable))
}

/// Steps of which a fair run takes one: those of a timer of one row, or of a fairness assumption.
struct Duty<'a> {
    /// The indices of the commands in the bound.
    commands: Vec<usize>,
    /// The assumption; `None` for a timer.
    assumption: Option<&'a selvedge_spec::ir::Fairness>,
    is_strong: bool,
}

impl Duty<'_> {
    fn is_done_by(&self, model: &TimedModel<'_>, step: &Branch) -> bool {
        let BranchOf::Command(index) = step.of else { return false };
        let Some(outcome) = step.result.outcome.filter(|_| self.commands.contains(&index)) else { return false };
        let id = model.input.task.commands[index].0;
        let Some(assumption) = self.assumption else { return model.input.task.system.command(id).fires(outcome) };
        step.result.arrival.as_ref().is_some_and(|arrival| arrival.changes_row)
            && assumption.commands().any(|(own, named)| own == id && named.is_none_or(|named| named == outcome))
    }

    /// Returns true if some command does the duty at every point of a node, whatever a skewed clock shows. Demanding
    /// less only adds runs.
    fn is_enabled(&self, model: &TimedModel<'_>, node: &RunNode) -> bool {
        let mut commands = node.possible.chunk_by(|one, next| one.is_alternative_to(next));
        commands.any(|branches| branches.iter().all(|branch| self.is_done_by(model, branch)))
    }
}

fn duties<'a>(model: &TimedModel<'_>, rule: &'a RunBody) -> Vec<Duty<'a>> {
    let task = model.input.task;
    let commands = || model.input.commands.iter().map(|index| (*index, &task.commands[*index]));
    let timers = commands().filter(|(_, (id, _))| task.system.command(*id).due.is_some());
    let mut duties: Vec<_> =
        timers.map(|(index, _)| Duty { commands: vec![index], assumption: None, is_strong: false }).collect();
    for assumption in &rule.fair {
        let mut rows: BTreeMap<_, Vec<usize>> = BTreeMap::new();
        for (index, (id, input)) in commands().filter(|(_, (id, _))| assumption.commands().any(|(own, _)| own == *id)) {
            let Some(row) = fair_row(task.system.command(*id), input) else { continue };
            rows.entry((!assumption.any_row).then_some(row)).or_default().push(index);
        }
        let duty = |commands| Duty { commands, assumption: Some(assumption), is_strong: assumption.strong };
        duties.extend(rows.into_values().map(duty));
    }
    duties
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
            Some(edge) => (index == 0).then_some(self.edges[edge].to)?,
            None => self.nodes.len() + self.nodes[from as usize].edges.get(index)?,
        };
        Some(Edge { to: world_id(to), act: Action::wait(0), answer: None })
    }

    fn rows(&self, id: WorldId) -> Option<Arc<World>> {
        Some(Arc::clone(&self.nodes[self.node_of(id)].sample.0))
    }

    fn now(&self, id: WorldId) -> i64 {
        self.nodes[self.node_of(id)].sample.1
    }

    /// Samples of neighbouring nodes are no real path: see [`RunGraph::route_to`].
    fn path_to(&self, _: WorldId) -> Vec<PathStep> {
        Vec::new()
    }

    fn keys(&self, entity: EntityId) -> BTreeSet<Value> {
        self.nodes.iter().flat_map(|node| node.sample.0.rows(entity)).map(|row| row.key.clone()).collect()
    }

    fn states_of(&self, entity: EntityId, key: &Value) -> Vec<Option<StateId>> {
        (0..self.size()).map(|id| Some(self.rows(id)?.row(entity, key)?.state)).collect()
    }

    fn classes(&self, _: &RunBody, _: Option<&Value>) -> Option<Vec<u32>> {
        Some((0..self.size()).map(|id| world_id(self.node_of(id))).collect())
    }
}
