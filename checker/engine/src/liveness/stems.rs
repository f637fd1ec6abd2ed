//! Finds the shortest stems: paths from a first world on which an obligation starts, and from then on stays pending.
//!
//! The search visits each world at most twice: on a path that has not taken on an obligation yet, and on one that has.
//!
//! The graph has a *budget*: once a limit such as that of time is reached, `graph.steps` yields no more steps.

use crate::liveness::graph::{GraphStep, ProductGraph};
use crate::liveness::obligations::Obligations;
use std::collections::VecDeque;

/// Steps from a first world.
pub(super) struct GraphPath {
    pub(super) start: u32,
    pub(super) steps: Vec<GraphStep>,
}

/// A world in which a stem ends.
#[derive(Clone, Copy)]
pub(super) struct PendingWorld {
    pub(super) world: u32,
    /// The number of steps of the shortest such stem.
    pub(super) depth: usize,
}

/// A node of the search for stems: a world, and in the lowest bit a flag that is set once an obligation is pending.
#[derive(Clone, Copy, PartialEq, Eq)]
struct StemNode(u32);

impl StemNode {
    /// The parent of a node that was not reached. [`ProductGraph::new`] keeps this number free.
    const UNREACHED: Self = Self(u32::MAX);

    fn new(world: u32, is_pending: bool) -> Self {
        Self(world * 2 + u32::from(is_pending))
    }

    fn world(self) -> u32 {
        self.0 / 2
    }

    fn is_pending(self) -> bool {
        self.0 % 2 == 1
    }

    fn index(self) -> usize {
        self.0 as usize
    }
}

/// A breadth-first search for stems. Once an obligation is pending, it follows only worlds in which it stays pending.
pub(super) struct StemSearch {
    /// For each node, the node from which the search reached it; for one in which it started, that node itself.
    parents: Vec<StemNode>,
    pending: Vec<PendingWorld>,
}

impl StemSearch {
    pub(super) fn run(graph: &ProductGraph<'_>, obligations: &Obligations) -> Self {
        let mut search = Self { parents: vec![StemNode::UNREACHED; graph.size() * 2], pending: Vec::new() };
        let mut queue = VecDeque::new();
        for first in graph.worlds().filter(|world| graph.is_first(*world)) {
            let root = StemNode::new(first, false);
            search.visit(&mut queue, obligations, root, 0, root);
        }

        while let Some((node, depth)) = queue.pop_front() {
            for step in graph.steps(node.world()) {
                if !node.is_pending() || obligations.pending[step.to as usize] {
                    search.visit(&mut queue, obligations, StemNode::new(step.to, node.is_pending()), depth + 1, node);
                }
            }
        }
        search
    }

    /// Lists the worlds that were reached with a pending obligation, nearest first.
    pub(super) fn pending_worlds(&self) -> &[PendingWorld] {
        &self.pending
    }

    /// Enqueues a node unless it was visited, or no obligation can follow it. Where an obligation starts, the node with
    /// the flag has the same depth.
    fn visit(
        &mut self,
        queue: &mut VecDeque<(StemNode, usize)>,
        obligations: &Obligations,
        node: StemNode,
        depth: usize,
        parent: StemNode,
    ) {
        if self.parents[node.index()] != StemNode::UNREACHED || obligations.discharges[node.world() as usize] {
            return;
        }

        self.parents[node.index()] = parent;
        queue.push_back((node, depth));
        if node.is_pending() {
            self.pending.push(PendingWorld { world: node.world(), depth });
        } else if obligations.starts[node.world() as usize] {
            self.visit(queue, obligations, StemNode::new(node.world(), true), depth, node);
        }
    }

    /// Returns a shortest stem to a world; `None` if the search has found none, or the budget of the graph is over.
    pub(super) fn stem_to(&self, graph: &ProductGraph<'_>, world: u32) -> Option<GraphPath> {
        let mut steps = Vec::new();
        let mut node = StemNode::new(world, true);
        loop {
            let parent = *self.parents.get(node.index())?;
            if parent == StemNode::UNREACHED {
                return None;
            }
            if parent == node {
                steps.reverse();
                return Some(GraphPath { start: node.world(), steps });
            }

            // Setting the flag takes no step. The graph lists only steps to other worlds, so none is skipped here.
            if parent.world() != node.world() {
                steps.push(graph.steps(parent.world()).find(|step| step.to == node.world())?);
            }
            node = parent;
        }
    }
}

/// Returns a shortest path to a world. Once the budget of the graph is over, it may lack all its steps.
pub(super) fn path_to(graph: &ProductGraph<'_>, world: u32) -> GraphPath {
    // With an obligation that is pending everywhere, every path is a stem.
    let obligations = Obligations::unfulfillable(graph.size());
    StemSearch::run(graph, &obligations).stem_to(graph, world).unwrap_or(GraphPath { start: world, steps: Vec::new() })
}
