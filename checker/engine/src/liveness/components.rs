//! Strongly connected components, by Tarjan's algorithm.

use crate::liveness::graph::ProductGraph;

/// Finds strongly connected components. It uses an explicit stack instead of recursion, so deep graphs do not overflow
/// the thread's stack.
pub(super) struct Components<'g, 'a> {
    graph: &'g ProductGraph<'a>,
    /// For each world, its position in the order of the depth-first search, from 1. [`UNVISITED`] and [`EXCLUDED`] are
    /// special.
    order: Vec<u32>,
    /// For each world, the smallest position on the component stack that is known to be reachable from it.
    low_link: Vec<u32>,
    is_on_stack: Vec<bool>,
    /// The visited worlds whose component is not complete.
    stack: Vec<u32>,
    /// The path of the depth-first search.
    path: Vec<PathEntry>,
    /// The successors of these worlds that are still to be followed.
    successors: Vec<u32>,
    visited: u32,
}

/// The frame that a recursive search would have for a world.
#[derive(Clone, Copy)]
struct PathEntry {
    world: u32,
    /// The index in `successors` at which those of this world begin.
    first_successor: usize,
}

/// The world was not visited yet.
const UNVISITED: u32 = 0;

/// The world does not belong to the subgraph under search.
const EXCLUDED: u32 = u32::MAX;

impl<'g, 'a> Components<'g, 'a> {
    pub(super) fn new(graph: &'g ProductGraph<'a>) -> Self {
        let size = graph.size();
        Self {
            graph,
            order: vec![EXCLUDED; size],
            low_link: vec![0; size],
            is_on_stack: vec![false; size],
            stack: Vec::new(),
            path: Vec::new(),
            successors: Vec::new(),
            visited: 0,
        }
    }

    /// Passes each component of the subgraph of these worlds to `found`. Each component is sorted.
    pub(super) fn for_each(&mut self, worlds: &[u32], mut found: impl FnMut(&[u32])) {
        worlds.iter().for_each(|world| self.order[*world as usize] = UNVISITED);
        self.visited = 0;
        for world in worlds {
            if self.order[*world as usize] == UNVISITED {
                self.search_from(*world, &mut found);
            }
        }
        worlds.iter().for_each(|world| self.order[*world as usize] = EXCLUDED);
    }

    /// Runs a depth-first search.
    fn search_from(&mut self, root: u32, found: &mut impl FnMut(&[u32])) {
        self.visit(root);
        while let Some(&PathEntry { world, first_successor }) = self.path.last() {
            if self.successors.len() > first_successor
                && let Some(next) = self.successors.pop()
            {
                self.follow_step(world, next);
            } else {
                self.leave(world, found);
            }
        }
    }

    /// Follows a step from the last world of the path. An excluded world is neither unvisited nor on the stack, so it
    /// is passed over.
    fn follow_step(&mut self, from: u32, to: u32) {
        if self.order[to as usize] == UNVISITED {
            self.visit(to);
        } else if self.is_on_stack[to as usize] {
            self.lower(from, self.order[to as usize]);
        }
    }

    /// Returns from the last world of the path, whose successors have all been followed.
    fn leave(&mut self, world: u32, found: &mut impl FnMut(&[u32])) {
        self.path.pop();
        let low_link = self.low_link[world as usize];
        if let Some(parent) = self.path.last() {
            self.lower(parent.world, low_link);
        }

        let is_root_of_component = low_link == self.order[world as usize];
        if is_root_of_component {
            self.take_component(world, found);
        }
    }

    /// Marks a world as visited, and appends it to the path.
    fn visit(&mut self, world: u32) {
        self.visited += 1;
        self.order[world as usize] = self.visited;
        self.low_link[world as usize] = self.visited;
        self.is_on_stack[world as usize] = true;
        self.stack.push(world);
        self.path.push(PathEntry { world, first_successor: self.successors.len() });
        self.graph.add_successors(world, &mut self.successors);
    }

    fn lower(&mut self, world: u32, low_link: u32) {
        let current = &mut self.low_link[world as usize];
        *current = low_link.min(*current);
    }

    /// Removes the component whose first visited world is `root` from the stack, and passes it to `found`.
    fn take_component(&mut self, root: u32, found: &mut impl FnMut(&[u32])) {
        let start = self.stack.iter().rposition(|other| *other == root).expect("the root is on the stack");
        let component = &mut self.stack[start..];
        component.iter().for_each(|world| self.is_on_stack[*world as usize] = false);
        component.sort_unstable();
        found(component);
        self.stack.truncate(start);
    }
}
