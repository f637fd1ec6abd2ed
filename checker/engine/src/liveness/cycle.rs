//! Searches for a fair cycle through a given world.
//!
//! Finding the shortest one is NP-hard in the number of fairness constraints. [`greedy`] always finds some cycle, and
//! [`shortest`] may give up.
//!
//! A fair component is given as a sorted list of its worlds. The *status* of a path says, for each fairness constraint,
//! whether repeating these worlds and steps forever would violate it.

use crate::liveness::fairness::{FairnessConstraints, FairnessStatus};
use crate::liveness::graph::{GraphStep, ProductGraph};
use crate::support::fast_map::Set;
use std::collections::{BTreeMap, VecDeque};

/// A step in the search tree of [`shortest`].
#[derive(Clone, Copy)]
struct TreeStep {
    step: GraphStep,
    /// The index of the step before it.
    previous: Option<usize>,
}

/// A path that [`shortest`] has yet to extend.
struct CyclePrefix {
    /// The world in which it ends.
    world: u32,
    /// The status of its steps, and of its worlds before that one.
    status: FairnessStatus,
    /// The index of its last step in the search tree.
    last_step: Option<usize>,
    length: usize,
}

/// Finds a shortest fair cycle through `start` inside a fair component, with at least one step and fewer than `max`.
///
/// The search is breadth-first, over pairs of a world and a status. It gives up when no `steps_left` remain.
pub(super) fn shortest(
    graph: &ProductGraph<'_>,
    component: &[u32],
    start: u32,
    constraints: &FairnessConstraints<'_>,
    max: usize,
    steps_left: &mut usize,
) -> Option<Vec<GraphStep>> {
    let mut visited = Set::default();
    let mut tree: Vec<TreeStep> = Vec::new();
    let empty = CyclePrefix { world: start, status: FairnessStatus::new(constraints), last_step: None, length: 0 };
    let mut queue = VecDeque::from([empty]);

    loop {
        let CyclePrefix { world, mut status, last_step, length } = queue.pop_front()?;
        if length + 1 >= max {
            return None;
        }

        status.visit(constraints, graph, world);
        for step in graph.steps(world) {
            *steps_left = steps_left.checked_sub(1)?;
            if component.binary_search(&step.to).is_err() {
                continue;
            }

            let mut after = status.clone();
            after.execute(constraints, step);
            if step.to == start && after.is_fair() {
                return Some(path_ending_with(&tree, TreeStep { step, previous: last_step }));
            }

            if visited.insert((step.to, after.clone())) {
                queue.push_back(CyclePrefix {
                    world: step.to,
                    status: after,
                    last_step: Some(tree.len()),
                    length: length + 1,
                });
                tree.push(TreeStep { step, previous: last_step });
            }
        }
    }
}

/// Returns the steps from the root of a search tree up to and including `last`.
fn path_ending_with(tree: &[TreeStep], last: TreeStep) -> Vec<GraphStep> {
    let mut path = vec![last.step];
    let mut previous = last.previous;
    while let Some(index) = previous {
        path.push(tree[index].step);
        previous = tree[index].previous;
    }
    path.reverse();
    path
}

/// Finds a fair cycle through `start` inside a fair component, with fewer steps than `max`.
///
/// The search is greedy: it goes to the nearest step that satisfies one more constraint, until all are satisfied, and
/// then back to `start`.
pub(super) fn greedy(
    graph: &ProductGraph<'_>,
    component: &[u32],
    start: u32,
    constraints: &FairnessConstraints<'_>,
    max: usize,
) -> Option<Vec<GraphStep>> {
    let mut status = FairnessStatus::new(constraints);
    status.visit(constraints, graph, start);
    let mut cycle: Vec<GraphStep> = Vec::new();
    while cycle.len() < max {
        let current = cycle.last().map_or(start, |step| step.to);
        let is_fair = status.is_fair();
        if is_fair && current == start {
            return Some(cycle);
        }

        let is_target = |step: GraphStep| {
            if is_fair { step.to == start } else { status.is_improved_by(constraints, graph, step) }
        };
        for step in shortest_path(graph, component, current, max - cycle.len(), is_target)? {
            status.execute(constraints, step);
            status.visit(constraints, graph, step.to);
            cycle.push(step);
        }
    }
    None
}

/// Finds a shortest path inside a component whose last step is a target, with fewer steps than `max`, by breadth-first
/// search.
fn shortest_path(
    graph: &ProductGraph<'_>,
    component: &[u32],
    start: u32,
    max: usize,
    is_target: impl Fn(GraphStep) -> bool,
) -> Option<Vec<GraphStep>> {
    let mut parents: BTreeMap<u32, GraphStep> = BTreeMap::new();
    let mut queue = VecDeque::from([(start, 1)]);
    let last = 'search: loop {
        let (world, length) = queue.pop_front().filter(|(_, length)| *length < max)?;
        for step in graph.steps(world).filter(|step| component.binary_search(&step.to).is_ok()) {
            if is_target(step) {
                break 'search step;
            }
            if step.to != start && !parents.contains_key(&step.to) {
                parents.insert(step.to, step);
                queue.push_back((step.to, length + 1));
            }
        }
    };

    let mut steps = vec![last];
    let mut world = last.from;
    while world != start {
        let step = parents[&world];
        steps.push(step);
        world = step.from;
    }
    steps.reverse();
    Some(steps)
}
