//! The graph of zones on which liveness is checked.
//!
//! Each zone lies on one side of every *cut*: a comparison that decides a step or a condition of a rule. So these have
//! one value in a node, and time passing across a cut is an edge of its own. No zone is dropped for a larger one,
//! because that would close cycles which no run takes. Every real run follows a path of the graph.
//!
//! For example, a timer that is due at `x` cuts its shape in two. The timer is enabled in all of the second node and
//! nowhere in the first, so fairness can be judged node by node:
//!
//! ```text
//! [now < x] --1 ms passes--> [now >= x] --the timer fires--> ...
//! ```

mod builder;
mod vertices;

pub(super) use vertices::Vertex;

use super::branch::{Branch, DeclinedItem};
use super::drift::LAST_CLOCK;
use super::route::{Leg, Route};
use super::shape::ShapeId;
use super::zone::{Constraint, Zone, ZoneVariable};
use crate::limits::Stop;
use selvedge_spec::interpret::World;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

pub(super) struct RunNode {
    pub(super) shape: ShapeId,
    zone: Zone,
    /// The constraints that hold as long as a run stays here: the limits of the assumed delays, and each cut or its
    /// negation.
    pub(super) sides: Vec<Constraint>,
    /// The rows at one point of the zone.
    pub(super) sample_rows: Arc<World>,
    /// The value of `now` at that point, in milliseconds since 1970.
    pub(super) sample_now: i64,
    /// The index of a first world that lies in the node.
    pub(super) first: Option<usize>,
    /// The edge by which the search came here.
    parent: Option<usize>,
    depth: u32,
    pub(super) edges: Vec<usize>,
    /// The branches that commands can take here, in the order of the commands.
    pub(super) possible: Vec<Rc<Branch>>,
}

impl RunNode {
    /// Returns true if a run has to leave the node once `now` passes a variable by some constant, unless that instant
    /// lies beyond the end of the clock in the whole node.
    pub(super) fn limits_now_by(&self, variable: ZoneVariable) -> bool {
        self.sides.iter().any(|side| side.limits_now_by(variable) && !self.is_beyond_clock(*side))
    }

    /// Returns true if some deadline lies beyond the end of the clock in the whole node.
    pub(super) fn waits_beyond_clock(&self) -> bool {
        self.sides.iter().any(|side| side.limits_now_by(side.right) && self.is_beyond_clock(*side))
    }

    fn is_beyond_clock(&self, limit: Constraint) -> bool {
        self.zone.least(limit.right).saturating_add(limit.most) >= LAST_CLOCK
    }

    /// Iterates over the steps that are possible here, each as the branches that it can take.
    pub(super) fn steps(&self) -> impl Iterator<Item = &[Rc<Branch>]> {
        self.possible.chunk_by(|one, next| one.is_alternative_to(next))
    }
}

pub(super) struct RunEdge {
    pub(super) from: usize,
    pub(super) to: usize,
    /// The step; `None` if one millisecond passes.
    pub(super) branch: Option<Rc<Branch>>,
}

/// The precision of a graph.
#[derive(Clone, Copy)]
pub(super) struct GraphPrecision {
    /// Zones forget distances beyond this multiple of the largest constant.
    pub(super) reach: i64,
    /// True if the limits of zones are rounded up by `Widening::round`, which gives fewer nodes.
    pub(super) rounds_limits: bool,
}

#[derive(Default)]
pub(super) struct RunGraph {
    pub(super) nodes: Vec<RunNode>,
    pub(super) edges: Vec<RunEdge>,
    /// The expressions that zones cannot decide, in words.
    pub(super) declined: BTreeMap<DeclinedItem, String>,
    pub(super) stop: Option<Stop>,
}

impl RunGraph {
    /// Returns some edges as *legs*: the waits, conditions and steps of a run whose instants are yet to be chosen.
    /// Time may pass in each node after them.
    pub(super) fn legs(&self, edges: &[usize]) -> Vec<Leg> {
        let legs = edges.iter().map(|edge| &self.edges[*edge]).flat_map(|edge| {
            std::iter::once(edge.branch.clone().map_or(Leg::Tick, Leg::Take)).chain(self.stay(edge.to))
        });
        legs.collect()
    }

    /// Returns the legs of a stay in a node. If its sides hold before and after a wait, they hold throughout.
    fn stay(&self, node: usize) -> [Leg; 3] {
        let sides = Leg::Require(self.nodes[node].sides.clone());
        [sides.clone(), Leg::Wait, sides]
    }

    /// Returns the route along some edges. `start` must be a node in which a first world lies.
    pub(super) fn route(&self, start: usize, edges: &[usize]) -> Route {
        let legs = self.stay(start).into_iter().chain(self.legs(edges)).collect();
        Route { first: self.nodes[start].first.unwrap_or(0), legs }
    }

    /// Returns a shortest route to a node.
    pub(super) fn route_to(&self, mut node: usize) -> Route {
        let mut edges = Vec::new();
        while let Some(edge) = self.nodes[node].parent {
            edges.push(edge);
            node = self.edges[edge].from;
        }
        edges.reverse();
        self.route(node, &edges)
    }
}
