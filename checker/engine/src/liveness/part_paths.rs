//! Paths through a system whose state graph is a product of parts. They name one world of each part, so unlike a
//! [`GraphStep`] they need no numbering of the product.

use crate::liveness::graph::{GraphStep, ProductGraph};
use crate::liveness::lasso::{Lasso, LassoLength};
use crate::liveness::stems::GraphPath;
use crate::liveness::world_graph::WorldGraph;
use crate::state_graph::{Edge, PathStep, WorldId};
use selvedge_spec::interpret::World;
use selvedge_spec::ir::System;
use std::sync::Arc;

/// A world in which runs of any part start, since worlds are numbered breadth-first.
const FIRST_WORLD: WorldId = 0;

/// A step of the part with this index.
#[derive(Clone, Copy)]
struct PartStep {
    part: usize,
    edge: Edge,
}

/// Converts steps of the product of all parts.
fn steps_in_product(steps: &[GraphStep]) -> Vec<PartStep> {
    steps.iter().map(|step| PartStep { part: step.part, edge: step.edge }).collect()
}

/// Converts steps that were found in the graph of one part alone.
fn steps_in_part(part: usize, steps: &[GraphStep]) -> impl Iterator<Item = PartStep> {
    steps.iter().map(move |step| PartStep { part, edge: step.edge })
}

pub(super) struct PartPath {
    /// The world of each part in which the path starts.
    first: Vec<WorldId>,
    steps: Vec<PartStep>,
}

impl PartPath {
    pub(super) fn in_product(graph: &ProductGraph<'_>, path: &GraphPath) -> Self {
        Self { first: graph.worlds_of_parts(path.start), steps: steps_in_product(&path.steps) }
    }

    /// Converts a path of one part. The others take no step.
    pub(super) fn in_part(part: usize, part_count: usize, path: &GraphPath) -> Self {
        let mut first = vec![FIRST_WORLD; part_count];
        first[part] = path.start;
        Self { first, steps: steps_in_part(part, &path.steps).collect() }
    }

    pub(super) fn len(&self) -> usize {
        self.steps.len()
    }

    pub(super) fn first_rows(&self, system: &System, parts: &[&dyn WorldGraph]) -> Arc<World> {
        merged_rows(system, parts, &self.first)
    }

    /// Lists the steps with the rows before and after each.
    pub(super) fn with_rows(&self, system: &System, parts: &[&dyn WorldGraph]) -> Vec<PathStep> {
        let mut worlds = self.first.clone();
        let mut steps = Vec::new();
        for &PartStep { part, edge } in &self.steps {
            let before = merged_rows(system, parts, &worlds);
            worlds[part] = edge.to;
            steps.push(PathStep { before, action: edge.action, after: Some(merged_rows(system, parts, &worlds)) });
        }
        steps
    }
}

/// Returns the rows of a world, given by the world of each part.
fn merged_rows(system: &System, parts: &[&dyn WorldGraph], worlds: &[WorldId]) -> Arc<World> {
    let rows: Vec<_> = parts.iter().zip(worlds).filter_map(|(part, world)| part.rows(*world)).collect();
    Arc::new(World::merge(system, rows.iter().map(|rows| &**rows)))
}

/// An infinite run: a stem, and a cycle that repeats forever.
pub(super) struct PartLasso {
    /// The world of each part in which the run starts.
    first: Vec<WorldId>,
    stem: Vec<PartStep>,
    cycle: Vec<PartStep>,
}

impl PartLasso {
    pub(super) fn in_product(graph: &ProductGraph<'_>, lasso: &Lasso) -> Self {
        Self {
            first: graph.worlds_of_parts(lasso.start),
            stem: steps_in_product(&lasso.stem),
            cycle: steps_in_product(&lasso.cycle),
        }
    }

    /// Joins one lasso of each part, given with the index of the part. Their steps follow each other in this order.
    pub(super) fn join(lassos: &[(usize, &Lasso)]) -> Self {
        let mut joined = Self { first: vec![FIRST_WORLD; lassos.len()], stem: Vec::new(), cycle: Vec::new() };
        for &(part, lasso) in lassos {
            joined.first[part] = lasso.start;
            joined.stem.extend(steps_in_part(part, &lasso.stem));
            joined.cycle.extend(steps_in_part(part, &lasso.cycle));
        }
        joined
    }

    pub(super) fn length(&self) -> LassoLength {
        LassoLength::of(&self.stem, &self.cycle)
    }

    pub(super) fn stem_length(&self) -> usize {
        self.stem.len()
    }

    /// Returns the stem, followed by the cycle once.
    pub(super) fn into_path(self) -> PartPath {
        PartPath { first: self.first, steps: [self.stem, self.cycle].concat() }
    }
}
