//! The demands that a cycle of a [`RunGraph`] must meet to count as a fair run in which time passes without end.
//!
//! An edge of the graph is a step, or one millisecond that passes. The *sides* of a node are the constraints that hold
//! while a run stays in it. A *duty* is a set of steps of which a fair run takes one.
//!
//! Each demand is a [`Recurrence`] on the nodes and edges: if the run visits a *request* again and again, it also
//! visits a *response* again and again. Every fair real run meets all of them, so a graph without such a cycle proves
//! the rule.
//!
//! For example, take a cycle whose nodes all have `now <= expires`. Each is a request of the demand for `expires`, and
//! a step that changes `expires` is a response. Without such a step the cycle does not count: a run that stays on it
//! would have to stop time (a Zeno run).
//!
//! A demand that some fair real run fails would be unsound; a missing demand only adds cycles.

use super::branch::Branch;
use super::duties::{Duty, duties};
use super::model::TimedModel;
use super::run_graph::{RunEdge, RunGraph, RunNode, Vertex};
use super::shape::SlotId;
use super::zone::{Offset, ZERO};
use crate::liveness::Recurrence;
use selvedge_spec::ir::RunBody;
use std::collections::BTreeSet;

/// A property of every fair run in which time passes without end.
enum FairDemand<'a> {
    /// The run does not stay on an edge. The search for cycles treats both nodes and edges as *vertices*, and would
    /// let a run stay in any of them.
    VisitsNodes,
    /// A millisecond passes again and again.
    TimePasses,
    /// `now` does not stay before a fixed instant, unless that lies beyond the end of the clock.
    PassesConstants,
    /// A slot that keeps limiting `now` keeps changing or disappearing: `now` cannot stay within a constant of a value
    /// that never changes again.
    SlotChanges(SlotId),
    /// A duty that keeps being enabled keeps being done. A weak one is excused where it is disabled.
    Duty(Duty<'a>),
}

impl FairDemand<'_> {
    fn in_node(&self, model: &TimedModel<'_>, node: &RunNode) -> Recurrence {
        match self {
            Self::VisitsNodes => Recurrence { is_request: true, is_response: true },
            Self::TimePasses => request_if(true),
            Self::PassesConstants => request_if(node.limits_now_by(ZERO)),
            Self::SlotChanges(slot) => match model.shapes.get(node.shape).variable(*slot) {
                Some(variable) => request_if(node.limits_now_by(variable)),
                None => response_if(true),
            },
            Self::Duty(duty) => duty.recurrence_in(model, node),
        }
    }

    fn on_edge(&self, model: &TimedModel<'_>, graph: &RunGraph, edge: &RunEdge) -> Recurrence {
        let step = edge.branch.as_deref();
        match self {
            Self::VisitsNodes => request_if(true),
            Self::TimePasses => response_if(step.is_none()),
            Self::PassesConstants => response_if(false),
            Self::SlotChanges(slot) => {
                response_if(step.is_some_and(|step| changes_slot(model, &graph.nodes[edge.from], step, *slot)))
            }
            Self::Duty(duty) => response_if(step.is_some_and(|step| duty.is_done_by(model, step))),
        }
    }
}

impl RunGraph {
    /// Lists the demands on a run in which time passes without end, and which is fair to timers and as a rule assumes.
    /// Each has a `Recurrence` for each vertex.
    pub(super) fn demands(&self, model: &TimedModel<'_>, rule: &RunBody) -> Vec<Vec<Recurrence>> {
        let slots: BTreeSet<SlotId> =
            self.nodes.iter().flat_map(|node| model.shapes.get(node.shape).slots.clone()).collect();
        let mut demands = vec![FairDemand::VisitsNodes, FairDemand::TimePasses, FairDemand::PassesConstants];
        demands.extend(slots.into_iter().map(FairDemand::SlotChanges));
        demands.extend(duties(model, rule).into_iter().map(FairDemand::Duty));

        // Every run meets a demand without a request.
        let all = demands.iter().map(|demand| self.recurrences(model, demand));
        all.filter(|recurrences| recurrences.iter().any(|it| it.is_request)).collect()
    }

    fn recurrences(&self, model: &TimedModel<'_>, demand: &FairDemand<'_>) -> Vec<Recurrence> {
        let each = self.vertices().map(|vertex| match vertex {
            Vertex::Node(node) => demand.in_node(model, &self.nodes[node]),
            Vertex::Edge(edge) => demand.on_edge(model, self, &self.edges[edge]),
        });
        each.collect()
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

fn response_if(is_response: bool) -> Recurrence {
    Recurrence { is_request: false, is_response }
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
