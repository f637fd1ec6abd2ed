//! Assigns nodes to columns, in linear time.

use crate::docgen::diagram::{Diagram, NodeKind};
use std::collections::VecDeque;

/// The neighbours of each node.
type Adjacent = Vec<Vec<usize>>;

/// The rank of each node.
///
/// An edge leads at least one rank to the right, except on a cycle: there, the node that a breadth-first search finds
/// first gets the lower rank. Two nodes of the same rank are therefore never connected.
pub(super) fn ranks(diagram: &Diagram) -> Vec<usize> {
    let count = diagram.nodes.len();
    let edges = || diagram.edges.iter().map(|edge| (edge.from, edge.to)).filter(|(from, to)| from != to);
    let successors = adjacent(count, edges());
    let order = discovery(diagram, &successors);
    let component = components(&successors, &adjacent(count, edges().map(|(from, to)| (to, from))));
    let leads_back = |from: usize, to: usize| component[from] == component[to] && order[to] < order[from];
    let rightwards =
        adjacent(count, edges().map(|(from, to)| if leads_back(from, to) { (to, from) } else { (from, to) }));
    let mut ranks = vec![0; count];
    // These edges have no cycle, so each node comes after all that lead to it.
    for left in postorder(&rightwards).into_iter().rev() {
        for right in &rightwards[left] {
            ranks[*right] = ranks[*right].max(ranks[left] + 1);
        }
    }
    ranks
}

fn adjacent(count: usize, edges: impl Iterator<Item = (usize, usize)>) -> Adjacent {
    let mut adjacent = vec![Vec::new(); count];
    edges.for_each(|(from, to)| adjacent[from].push(to));
    adjacent
}

/// The order in which a breadth-first search finds the nodes.
fn discovery(diagram: &Diagram, successors: &Adjacent) -> Vec<usize> {
    let first = |kind| diagram.nodes.iter().position(|node| node.kind == kind);
    let roots = [NodeKind::Start, NodeKind::Initial].into_iter().filter_map(first);
    let mut order = vec![usize::MAX; diagram.nodes.len()];
    let mut next = 0;
    for root in roots.chain(0..diagram.nodes.len()) {
        let mut queue = VecDeque::from([root]);
        while let Some(node) = queue.pop_front() {
            if order[node] == usize::MAX {
                order[node] = next;
                next += 1;
                queue.extend(&successors[node]);
            }
        }
    }
    order
}

/// The nodes in the order in which a depth-first search leaves them.
fn postorder(successors: &Adjacent) -> Vec<usize> {
    let mut is_seen = vec![false; successors.len()];
    let mut order = Vec::new();
    // Each node comes with true when the search returns to it.
    let mut open: Vec<(usize, bool)> = (0..successors.len()).map(|node| (node, false)).collect();
    while let Some((node, is_left)) = open.pop() {
        if is_left {
            order.push(node);
        } else if !std::mem::replace(&mut is_seen[node], true) {
            open.push((node, true));
            open.extend(successors[node].iter().map(|next| (*next, false)));
        }
    }
    order
}

/// One node of each node's strongly connected component (Kosaraju's algorithm).
fn components(successors: &Adjacent, predecessors: &Adjacent) -> Vec<Option<usize>> {
    let mut component = vec![None; successors.len()];
    for root in postorder(successors).into_iter().rev() {
        let mut open = vec![root];
        while let Some(node) = open.pop() {
            if component[node].is_none() {
                component[node] = Some(root);
                open.extend(&predecessors[node]);
            }
        }
    }
    component
}
