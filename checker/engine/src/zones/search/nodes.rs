//! The nodes of a breadth-first search over zones, as a tree from the first worlds.
//!
//! A node is *maximal* if no later one of its shape includes its zone. A new zone only has to be compared with these.
//!
//! For example, once a shape has a node with `x - now <= 10s`, an arrival there with `x - now <= 5s` is included. In
//! the opposite order both become nodes, and only the larger one stays maximal.

use crate::zones::branch::Branch;
use crate::zones::model::TimedModel;
use crate::zones::route::{Leg, Route};
use crate::zones::shape::ShapeId;
use crate::zones::zone::Zone;
use std::rc::Rc;

/// The first world or the step by which the search came to a node.
pub(super) enum NodeOrigin {
    /// The first world with this index.
    First(usize),
    /// A branch from the node with this index.
    Step(usize, Rc<Branch>),
}

pub(super) struct ZoneNode {
    pub(super) shape: ShapeId,
    pub(super) zone: Zone,
    pub(super) depth: u32,
    origin: NodeOrigin,
    /// True if a later node of the same depth includes this one, which then need not be expanded.
    pub(super) is_subsumed: bool,
}

#[derive(Default)]
pub(super) struct Nodes {
    /// The nodes in the order in which they were found.
    all: Vec<ZoneNode>,
    /// For each shape, the indices of its maximal nodes.
    maximal: Vec<Vec<usize>>,
}

impl Nodes {
    pub(super) fn get(&self, index: usize) -> &ZoneNode {
        &self.all[index]
    }

    pub(super) fn count(&self) -> usize {
        self.all.len()
    }

    pub(super) fn count_maximal(&self) -> usize {
        self.maximal.iter().map(Vec::len).sum()
    }

    /// Returns the greatest depth of a node.
    pub(super) fn depth(&self) -> u32 {
        self.all.last().map_or(0, |node| node.depth)
    }

    fn maximal_of(&self, shape: ShapeId) -> &[usize] {
        self.maximal.get(shape).map_or(&[], Vec::as_slice)
    }

    pub(super) fn has_shape(&self, shape: ShapeId) -> bool {
        !self.maximal_of(shape).is_empty()
    }

    /// Returns true if one node of a shape has every point of a zone.
    pub(super) fn includes(&self, shape: ShapeId, zone: &Zone) -> bool {
        self.maximal_of(shape).iter().any(|known| self.all[*known].zone.includes(zone))
    }

    /// Adds a node, and returns it. The nodes that it includes stop being maximal.
    pub(super) fn add(&mut self, shape: ShapeId, zone: Zone, origin: NodeOrigin) -> &ZoneNode {
        let depth = match origin {
            NodeOrigin::First(_) => 0,
            NodeOrigin::Step(parent, _) => self.all[parent].depth + 1,
        };

        self.maximal.resize(self.maximal.len().max(shape + 1), Vec::new());
        self.maximal[shape].retain(|known| {
            let earlier = &mut self.all[*known];
            let is_included = zone.includes(&earlier.zone);
            // A nearer node is still expanded, so that paths stay the shortest.
            earlier.is_subsumed = is_included && earlier.depth == depth;
            !is_included
        });

        let index = self.all.len();
        self.maximal[shape].push(index);
        self.all.push(ZoneNode { shape, zone, depth, origin, is_subsumed: false });
        &self.all[index]
    }

    /// Returns the route from a first world to a node. In each node on it, time passes as far as the delays allow.
    pub(super) fn route_to(&self, model: &mut TimedModel<'_>, index: usize) -> Route {
        let mut reversed_legs = Vec::new();
        let mut node = &self.all[index];
        loop {
            let location = model.location(node.shape);
            reversed_legs.push(Leg::Require(location.limits.clone()));
            if location.lets_time_pass {
                reversed_legs.push(Leg::Wait);
            }

            match &node.origin {
                NodeOrigin::First(first) => {
                    return Route { first: *first, legs: reversed_legs.into_iter().rev().collect() };
                }
                NodeOrigin::Step(parent, branch) => {
                    reversed_legs.push(Leg::Take(Rc::clone(branch)));
                    node = &self.all[*parent];
                }
            }
        }
    }
}
