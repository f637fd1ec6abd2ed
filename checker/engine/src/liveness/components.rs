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
    /// The path of the depth-first search. Each world has the index at which its part of `successors` begins.
    path: Vec<(u32, usize)>,
    /// The successors of these worlds that are still to be followed.
    successors: Vec<u32>,
    visited: u32,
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

    /// Runs a depth-first search. An excluded world is neither unvisited nor on the stack, so it is passed over.
    fn search_from(&mut self, root: u32, found: &mut impl FnMut(&[u32])) {
        self.visit(root);
        while let Some(&(world, start)) = self.path.last() {
            let next = if self.successors.len() > start { self.successors.pop() } else { None };
            match next {
                Some(next) if self.order[next as usize] == UNVISITED => self.visit(next),
                Some(next) if self.is_on_stack[next as usize] => self.lower(world, self.order[next as usize]),
                Some(_) => {}
                None => {
                    self.path.pop();
                    if let Some((parent, _)) = self.path.last() {
                        self.lower(*parent, self.low_link[world as usize]);
                    }
                    if self.low_link[world as usize] == self.order[world as usize] {
                        self.take_component(world, found);
                    }
                }
            }
        }
    }

    /// Marks a world as visited, and appends it to the path.
    fn visit(&mut self, world: u32) {
        self.visited += 1;
        self.order[world as usize] = self.visited;
        self.low_link[world as usize] = self.visited;
        self.is_on_stack[world as usize] = true;
        self.stack.push(world);
        self.path.push((world, self.successors.len()));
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
