//! Finds the sets of worlds in which a fair run can stay forever.
//!
//! Say that the worlds A and B form a component, in which no step executes the strongly fair command C. Only B enables
//! C. Then a fair run cannot keep visiting B, so the search removes B, and goes on in the rest.

use crate::liveness::components::Components;
use crate::liveness::fairness::{FairnessConstraints, FairnessStatus};
use crate::liveness::graph::ProductGraph;

/// Returns the maximal strongly connected sets of the allowed worlds in which a fair run can visit every world
/// infinitely often. A set of one world is one in which a fair run can stutter.
///
/// A strongly connected component that violates a weak constraint contains no fair cycle, because each part of it
/// violates the constraint too. If it violates only strong constraints, a part without the worlds that enable their
/// commands may be fair, so the search continues there. This is the usual emptiness check for Streett automata.
pub(super) fn fair_components(
    graph: &ProductGraph<'_>,
    is_allowed: &[bool],
    constraints: &FairnessConstraints<'_>,
) -> Vec<Vec<u32>> {
    let mut fair = Vec::new();
    let mut components = Components::new(graph);
    let mut open: Vec<Vec<u32>> = vec![graph.worlds().filter(|world| is_allowed[*world as usize]).collect()];
    while let Some(worlds) = open.pop() {
        components.for_each(&worlds, |component| {
            if is_unfair_stuttering(graph, component, constraints) {
                return;
            }
            let violated: Vec<usize> = status_of(graph, component, constraints).violated().collect();
            if violated.is_empty() {
                fair.push(component.to_vec());
            } else if violated.iter().all(|index| constraints.is_strong(*index)) {
                let rest = component.iter().filter(|world| !constraints.enables_any(graph, **world, &violated));
                open.push(rest.copied().collect());
            }
        });
    }
    fair
}

/// A shortcut for the most common component, a single world. The graph has only steps to other worlds, so a run that
/// stays there takes none. It is unfair if the world enables the command of any constraint.
fn is_unfair_stuttering(graph: &ProductGraph<'_>, component: &[u32], constraints: &FairnessConstraints<'_>) -> bool {
    let [world] = *component else { return false };
    graph.steps(world).any(|step| constraints.executed_by(step).next().is_some())
}

/// Returns the status of a cycle through all worlds and all inner steps of a component, whose worlds are sorted.
fn status_of(graph: &ProductGraph<'_>, component: &[u32], constraints: &FairnessConstraints<'_>) -> FairnessStatus {
    let mut status = FairnessStatus::new(constraints);
    if constraints.is_empty() {
        return status;
    }
    for world in component {
        status.visit(constraints, graph, *world);
        let inner = graph.steps(*world).filter(|step| component.binary_search(&step.to).is_ok());
        inner.for_each(|step| status.execute(constraints, step));
    }
    status
}
