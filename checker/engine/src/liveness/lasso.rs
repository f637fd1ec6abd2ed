//! Lassos: infinite runs that violate a liveness rule, given as a finite stem and a cycle that repeats forever.
//!
//! An *obligation* starts in a world that satisfies the premise of the rule, and is *pending* until its goal is met. A
//! *fair component* is a strongly connected set of worlds in which a fair run can stay forever.
//!
//! The search finds the fair components among the worlds in which an obligation is pending, then the shortest stems to
//! them, and then a cycle from the end of a stem. [`Lasso::is_valid`] checks the result against the definition.
//!
//! In this lasso for `P leads to Q`, the obligation starts in the world 1, and neither that nor a later world satisfies
//! `Q`:
//!
//! ```text
//! 0 --> 1 (P) --> 2 --> 3      stem: 0 to 1, 1 to 2
//!                 ^-----'      cycle: 2 to 3, 3 to 2
//! ```

use crate::liveness::cycle;
use crate::liveness::fairness::{FairnessConstraints, FairnessStatus, fair_components};
use crate::liveness::graph::{GraphStep, ProductGraph};
use crate::liveness::obligations::Obligations;
use std::collections::VecDeque;

/// An infinite run.
#[derive(Clone, Debug, Default)]
pub(super) struct Lasso {
    /// The world in which the run starts.
    pub(super) start: u32,
    /// The steps from there to the cycle.
    pub(super) stem: Vec<GraphStep>,
    /// The steps that repeat forever. If there are none, the run stutters in the last world of the stem.
    pub(super) cycle: Vec<GraphStep>,
}

/// No world: the mark for a missing entry in a list of indices.
const NONE: u32 = u32::MAX;

/// The number of worlds from which the search tries to close a cycle, nearest first, to find a short lasso.
const MAX_CYCLE_STARTS: usize = 10_000;

/// The number of steps that the search tries in order to shorten a lasso.
const MAX_SHORTENING_STEPS: usize = 200_000;

impl Lasso {
    /// Returns the length by which lassos are compared: all steps, then those of the stem.
    pub(super) fn length(&self) -> (usize, usize) {
        (self.stem.len() + self.cycle.len(), self.stem.len())
    }

    /// Finds a short fair run on which an obligation stays pending forever; `None` if there is no such run.
    ///
    /// # Errors
    /// If the run found does not satisfy this definition, which would be a fault of the search.
    pub(super) fn find(
        graph: &ProductGraph<'_>,
        obligations: &Obligations,
        constraints: &FairnessConstraints<'_>,
    ) -> Result<Option<Self>, String> {
        let constraints = &constraints.with_recurrences(&obligations.recurrences);
        // The commands enabled in an unexpanded world are unknown, so no run through it can be proved fair.
        let is_known = |world: u32| constraints.command_constraint_count() == 0 || graph.is_expanded(world);
        let is_allowed: Vec<bool> =
            graph.worlds().map(|world| obligations.pending[world as usize] && is_known(world)).collect();
        let components = fair_components(graph, &is_allowed, constraints);
        if components.is_empty() {
            return Ok(None);
        }

        let mut component_numbers = vec![NONE; graph.size()];
        for (number, component) in (0u32..).zip(&components) {
            component.iter().for_each(|world| component_numbers[*world as usize] = number);
        }
        // `NONE` is beyond the end of `components`, so a world outside them has none.
        let component_of = |world: u32| components.get(component_numbers[world as usize] as usize);

        match Self::shortest(graph, obligations, constraints, component_of) {
            Some(lasso) if !lasso.is_valid(graph, obligations, constraints) => {
                Err("the search found an invalid counterexample".to_owned())
            }
            lasso => Ok(lasso),
        }
    }

    /// Returns a lasso through one of the nearest worlds of fair components. No shorter one exists, unless the search
    /// reaches [`MAX_CYCLE_STARTS`] or [`MAX_SHORTENING_STEPS`].
    fn shortest<'s>(
        graph: &ProductGraph<'_>,
        obligations: &Obligations,
        constraints: &FairnessConstraints<'_>,
        component_of: impl Fn(u32) -> Option<&'s Vec<u32>>,
    ) -> Option<Self> {
        let stems = StemSearch::run(graph, obligations);
        let mut shortest: Option<Self> = None;
        let cycle_starts =
            stems.pending.iter().filter_map(|(world, depth)| Some((*world, *depth, component_of(*world)?)));
        let mut steps_left = MAX_SHORTENING_STEPS;

        // The greedy pass comes first, because its result limits the depth of the exact one.
        for is_greedy in [true, false] {
            for (cycle_start, depth, component) in cycle_starts.clone().take(MAX_CYCLE_STARTS) {
                let length_to_beat = shortest.as_ref().map_or(usize::MAX, |lasso| lasso.length().0);
                if depth >= length_to_beat || steps_left == 0 {
                    break;
                }

                let max_cycle = length_to_beat - depth;
                let found = if is_greedy {
                    cycle::greedy(graph, component, cycle_start, constraints, max_cycle)
                } else {
                    cycle::shortest(graph, component, cycle_start, constraints, max_cycle, &mut steps_left)
                };
                if let Some(cycle) = found {
                    let (start, stem) = stems.stem_to(graph, cycle_start)?;
                    shortest = Some(Self { start, stem, cycle });
                }
            }
        }
        shortest
    }

    /// Checks a lasso against the definition: it is a path of the graph that ends in a fair cycle, and an obligation
    /// starts on it and stays pending.
    fn is_valid(
        &self,
        graph: &ProductGraph<'_>,
        obligations: &Obligations,
        constraints: &FairnessConstraints<'_>,
    ) -> bool {
        let steps = || self.stem.iter().chain(&self.cycle);
        let worlds: Vec<u32> = std::iter::once(self.start).chain(steps().map(|step| step.to)).collect();
        let is_path =
            steps().zip(&worlds).all(|(step, from)| step.from == *from && graph.steps(*from).any(|real| real == *step));

        let stays_pending = |from: usize| worlds[from..].iter().all(|world| obligations.pending[*world as usize]);
        let is_violation =
            (0..=self.stem.len()).any(|index| obligations.starts[worlds[index] as usize] && stays_pending(index));

        let cycle = &worlds[self.stem.len()..];
        let mut status = FairnessStatus::new(constraints);
        cycle.iter().for_each(|world| status.visit(constraints, graph, *world));
        self.cycle.iter().for_each(|step| status.execute(constraints, *step));
        graph.is_first(self.start) && is_path && is_violation && cycle.first() == cycle.last() && status.is_fair()
    }
}

/// A node of the search for stems: a world, and in the lowest bit a flag that is set once an obligation is pending.
#[derive(Clone, Copy, PartialEq, Eq)]
struct StemNode(u32);

impl StemNode {
    /// The parent of a node that was not reached. [`ProductGraph::new`] keeps this number free.
    const UNREACHED: Self = Self(NONE);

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
struct StemSearch {
    /// For each node, the node from which the search reached it; for one in which it started, that node itself.
    parents: Vec<StemNode>,
    /// The worlds that were reached with a pending obligation, with their depth, nearest first.
    pending: Vec<(u32, usize)>,
}

impl StemSearch {
    fn run(graph: &ProductGraph<'_>, obligations: &Obligations) -> Self {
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

    /// Enqueues a node unless it was visited. Where an obligation starts, the node with the flag has the same depth.
    fn visit(
        &mut self,
        queue: &mut VecDeque<(StemNode, usize)>,
        obligations: &Obligations,
        node: StemNode,
        depth: usize,
        parent: StemNode,
    ) {
        if self.parents[node.index()] != StemNode::UNREACHED {
            return;
        }

        self.parents[node.index()] = parent;
        queue.push_back((node, depth));
        if node.is_pending() {
            self.pending.push((node.world(), depth));
        } else if obligations.starts[node.world() as usize] {
            self.visit(queue, obligations, StemNode::new(node.world(), true), depth, node);
        }
    }

    /// Returns the first world and the steps of a shortest stem to a world, on which an obligation starts and stays
    /// pending.
    fn stem_to(&self, graph: &ProductGraph<'_>, world: u32) -> Option<(u32, Vec<GraphStep>)> {
        let mut steps = Vec::new();
        let mut node = StemNode::new(world, true);
        loop {
            let parent = *self.parents.get(node.index())?;
            if parent == StemNode::UNREACHED {
                return None;
            }
            if parent == node {
                steps.reverse();
                return Some((node.world(), steps));
            }

            // Setting the flag takes no step.
            if parent.world() != node.world() {
                steps.push(graph.steps(parent.world()).find(|step| step.to == node.world())?);
            }
            node = parent;
        }
    }
}

/// Returns the first world and the steps of a shortest path to a world.
pub(super) fn path_to(graph: &ProductGraph<'_>, world: u32) -> (u32, Vec<GraphStep>) {
    // With an obligation that is pending everywhere, every path is a stem.
    let obligations = Obligations::unfulfillable(graph.size());
    StemSearch::run(graph, &obligations).stem_to(graph, world).unwrap_or((world, Vec::new()))
}

#[cfg(test)]
mod tests;
