//! The graph on which liveness is checked: a state graph, or the product of the state graphs of independent rows.

use crate::liveness::budget::SearchBudget;
use crate::liveness::world_graph::{WorldGraph, edges};
use crate::state_graph::{Edge, WorldId};
use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::{CLOCK_START, EntityId, RunBody, System};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The maximum number of worlds. The module `stems` needs two 32-bit numbers for each world, and one more as a mark.
const MAX_WORLDS: u32 = u32::MAX / 2 - 1;

/// The product of some state graphs, its *parts*. A world of the product is one world of each part, numbered as a
/// mixed-radix number with one digit for each part. A step changes one digit. With parts of 3 and of 5
/// worlds, their worlds 2 and 4 give the world `2 * 1 + 4 * 3`.
pub(super) struct ProductGraph<'a> {
    parts: &'a [&'a dyn WorldGraph],
    budget: &'a SearchBudget<'a>,
    /// For each part, the value of the digit 1.
    strides: Vec<u32>,
    size: u32,
}

/// A step to another world.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct GraphStep {
    pub(super) from: u32,
    pub(super) to: u32,
    /// The part whose world changes.
    pub(super) part: usize,
    /// The step in that part.
    pub(super) edge: Edge,
}

impl<'a> ProductGraph<'a> {
    /// Creates the product; `None` if it has too many worlds. Once the budget is over, its iterators return nothing
    /// more.
    pub(super) fn new(parts: &'a [&'a dyn WorldGraph], budget: &'a SearchBudget<'a>) -> Option<Self> {
        let mut strides = Vec::new();
        let mut size: u32 = 1;
        for part in parts {
            strides.push(size);
            size = size.checked_mul(part.size())?;
        }
        if size <= MAX_WORLDS { Some(Self { parts, budget, strides, size }) } else { None }
    }

    /// Returns the number of worlds.
    pub(super) fn size(&self) -> usize {
        self.size as usize
    }

    /// Iterates over all worlds.
    pub(super) fn worlds(&self) -> impl Iterator<Item = u32> {
        (0..self.size).take_while(|_| self.budget.admit_visit())
    }

    /// Returns true if runs start in a world.
    pub(super) fn is_first(&self, world: u32) -> bool {
        (0..self.parts.len()).all(|part| self.parts[part].is_first(self.world_of_part(world, part)))
    }

    /// Returns the world of each part.
    pub(super) fn worlds_of_parts(&self, world: u32) -> Vec<WorldId> {
        (0..self.parts.len()).map(|part| self.world_of_part(world, part)).collect()
    }

    /// Returns the world of one part.
    fn world_of_part(&self, world: u32, part: usize) -> WorldId {
        if self.parts.len() == 1 { world } else { world / self.strides[part] % self.parts[part].size() }
    }

    /// Iterates over the steps to other worlds.
    pub(super) fn steps(&self, world: u32) -> impl Iterator<Item = GraphStep> {
        let parts = if self.budget.admit_visit() { self.parts } else { &[] };
        parts.iter().enumerate().flat_map(move |(part, graph)| {
            let from = self.world_of_part(world, part);
            edges(*graph, from).map(move |edge| {
                let other_digits = world - from * self.strides[part];
                let to = other_digits + edge.to * self.strides[part];
                GraphStep { from: world, to, part, edge }
            })
        })
    }

    /// Appends the targets of the [`steps`](Self::steps) from a world. A single part lists them directly.
    pub(super) fn add_successors(&self, world: u32, successors: &mut Vec<u32>) {
        match self.parts {
            [part] if self.budget.admit_visit() => part.add_successors(world, successors),
            _ => successors.extend(self.steps(world).map(|step| step.to)),
        }
    }

    /// Returns keys of an entity, at least those whose rows exist in some world.
    fn keys(&self, entity: EntityId) -> BTreeSet<Value> {
        self.parts.iter().flat_map(|part| part.keys(entity)).collect()
    }

    /// Lists the keys for which a rule is checked: each key of its entity, or a single `None` if it is not about rows.
    pub(super) fn keys_to_check(&self, rule: &RunBody) -> Vec<Option<Value>> {
        match rule.entity {
            Some(entity) => self.keys(entity).into_iter().map(Some).collect(),
            None => vec![None],
        }
    }

    /// Returns a number for each world, such that the rule's conditions for a key have the same values in worlds with
    /// the same number. Only a graph of one part may know such classes.
    pub(super) fn classes(&self, rule: &RunBody, key: Option<&Value>) -> Option<Vec<u32>> {
        if let [part] = self.parts { part.classes(rule, key) } else { None }
    }

    /// Returns the true time in a world. Only a graph of one part has a clock.
    pub(super) fn now(&self, world: u32) -> i64 {
        if let [part] = self.parts { part.now(world) } else { CLOCK_START }
    }

    /// Returns true if the search executed every step from a world.
    pub(super) fn is_expanded(&self, world: u32) -> bool {
        (0..self.parts.len()).all(|part| self.parts[part].is_expanded(self.world_of_part(world, part)))
    }

    /// Returns the rows of a world; `None` if some cannot be read.
    pub(super) fn rows(&self, system: &System, world: u32) -> Option<Arc<World>> {
        if let [part] = self.parts {
            return part.rows(world);
        }
        let rows = (0..self.parts.len()).map(|part| self.parts[part].rows(self.world_of_part(world, part)));
        let rows: Vec<_> = rows.collect::<Option<_>>()?;
        Some(Arc::new(World::merge(system, rows.iter().map(|rows| &**rows))))
    }
}
